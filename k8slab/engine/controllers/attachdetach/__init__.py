"""The attach/detach controller, which attaches volumes to the nodes whose Pods need them."""

from k8slab.engine.controllers.attachdetach.attachdetach import AttachDetachController

__all__ = ["AttachDetachController"]
