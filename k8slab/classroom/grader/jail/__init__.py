"""The jail, and the worker that runs a learner's cells in it. None of its output is trusted."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
