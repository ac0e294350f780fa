"""Node-pressure eviction."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
