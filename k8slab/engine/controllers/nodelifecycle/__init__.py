"""The node lifecycle controller, which detects and taints nodes that stop sending heartbeats."""

from k8slab.engine.controllers.nodelifecycle.nodelifecycle import NodeLifecycleController

__all__ = ["NodeLifecycleController"]
