"""Volumes on a node: set-up, mounts and their data."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
