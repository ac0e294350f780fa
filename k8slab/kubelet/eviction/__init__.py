"""Node-pressure eviction."""

from k8slab.moved import forward

__getattr__ = forward(__name__)
