"""The steps of this stage. They are in the package, so that exercises can import them."""

from k8slab.course.stages.website_operator import *  # noqa: F403
