"""The steps of this stage. They are in the package, so that exercises can import them."""

from k8slab.course.stages.node_controller import *  # noqa: F403
