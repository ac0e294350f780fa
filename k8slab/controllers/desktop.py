"""The controller of a desktop cluster that publishes LoadBalancer Services on localhost, as Docker Desktop does."""

from __future__ import annotations

from k8slab.api.balancing import LOCALHOST, PORT_IN_USE, is_on_localhost
from k8slab.api.core_v1 import Service
from k8slab.client import Request, Result
from k8slab.controllers.controller import Controller
from k8slab.controllers.manager import ControllerManager

NODE_PORTS = (2379, 2380, 2381, 6443, 10248, 10249, 10250, 10256, 10257, 10259)
"""The ports of the node's own components, which the terminal must still reach at localhost."""
ALL = Request("", "load balancers")
"""The only key of the queue. Services compete for ports, so each change concerns all of them."""


class LocalhostController(Controller):
    """Controller that gives a LoadBalancer Service the address `localhost` if all of its ports are free."""

    name = "localhost-lb-controller"
    about = "publishes the ports of LoadBalancer Services on localhost"

    def setup(self) -> None:
        """Watch Services."""
        self.services = self.informer("services")
        self.services.add_handler(self._changed, self._changed, self._changed)

    def _changed(self, *versions: Service) -> None:
        if any(each.spec and each.spec.type == "LoadBalancer" for each in versions):
            self.queue.add(ALL)

    def reconcile(self, request: Request) -> Result | None:
        """Assign the ports: first to the Services that are published, and then to the oldest."""
        owners = {(port, "TCP"): "the node" for port in NODE_PORTS}
        for service in sorted(filter(_is_mine, self.services.items()), key=_rank):
            name, namespace = service.metadata.name or "", service.metadata.namespace or ""
            ports = [(each.port or 0, each.protocol or "TCP") for each in (service.spec and service.spec.ports) or ()]
            taken = next((port for port in ports if port in owners), None)
            if taken is None:
                owners |= dict.fromkeys(ports, f"the Service {namespace}/{name}")
            else:
                # i18n: engine
                message = f"port {taken[0]} of localhost is in use by {owners[taken]}"
                self.recorder.event(service, "Warning", PORT_IN_USE, message)
            if is_on_localhost(service) != (taken is None):
                self.say(f"the ports of {name} are in use" if taken else f"the ports of {name} are free on localhost")
                status = {"loadBalancer": {"ingress": None if taken else [{"hostname": LOCALHOST}]}}
                self.client.patch("services", name, {"status": status}, namespace, subresource="status")
        return None


def _is_mine(service: Service) -> bool:
    """Return whether a Service needs a load balancer that no other controller, such as MetalLB, provides."""
    spec, balancer = service.spec, service.status and service.status.loadBalancer
    is_wanted = spec is not None and spec.type == "LoadBalancer" and not spec.loadBalancerClass
    return is_wanted and (is_on_localhost(service) or not (balancer and balancer.ingress))


def _rank(service: Service) -> tuple[bool, str, str, str]:
    about = service.metadata
    return not is_on_localhost(service), about.creationTimestamp or "", about.namespace or "", about.name or ""


class DesktopControllerManager(ControllerManager):
    """The kube-controller-manager of a desktop cluster, which also runs `LocalhostController`."""

    known = (*ControllerManager.known, LocalhostController)
