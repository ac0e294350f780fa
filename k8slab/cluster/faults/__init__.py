"""Fault injection: nodes, components, links and the cloud."""

from k8slab.moved import forward

__getattr__ = forward(__name__)
