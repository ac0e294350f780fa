"""Fault injection: nodes, components, links and the cloud."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
