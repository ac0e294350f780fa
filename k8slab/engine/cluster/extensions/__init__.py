"""Learners' own scheduler plugins, schedulers, controllers and webhooks."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
