"""The process that runs the cloud's controllers (cmd/cloud-controller-manager)."""

from __future__ import annotations

from k8slab.engine.controllers.cloud.lifecycle import CloudNodeLifecycleController
from k8slab.engine.controllers.cloud.node import CloudNodeController
from k8slab.engine.controllers.cloud.route import RouteController
from k8slab.engine.controllers.cloud.service import ServiceLoadBalancerController
from k8slab.engine.controllers.manager import ControllerManager


class CloudControllerManager(ControllerManager):
    """cloud-controller-manager: runs the node, node lifecycle, route and service controllers under leader election."""

    name = "cloud-controller-manager"
    lease = "cloud-controller-manager"
    known = (CloudNodeController, CloudNodeLifecycleController, ServiceLoadBalancerController, RouteController)
