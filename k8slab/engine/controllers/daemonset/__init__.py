"""The DaemonSet controller: runs one Pod on every eligible node."""

from k8slab.engine.controllers.daemonset.daemonset import DaemonSetController

__all__ = ["DaemonSetController"]
