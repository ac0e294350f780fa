"""The control plane as programs on nodes: static Pods, flags, certificates, logs and etcd."""

from k8slab.base.moved import forward

__getattr__ = forward(__name__)
