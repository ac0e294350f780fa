"""Stand-ins for webhooks and operators that are not simulated."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
