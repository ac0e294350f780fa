"""Resource metrics, custom metrics and traffic."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
