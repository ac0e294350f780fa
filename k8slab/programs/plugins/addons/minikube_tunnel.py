"""The controller behind `minikube tunnel`, which gives each LoadBalancer Service its cluster IP as external IP."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import LoadBalancerIngress, LoadBalancerStatus, Service, ServiceStatus
from k8slab.kube.client import Informer
from k8slab.programs.runtime.api_client import ClientInput, Work


def tunnel(task: ClientInput) -> Work:
    """Return the controller's work, which runs for as long as its container does."""
    return Work(stays=Tunnel(task))


class Tunnel:
    """A controller that watches Services, and updates the status of pending load balancers."""

    def __init__(self, task: ClientInput) -> None:
        self._client, self._is_running = task.client, False
        self._services = Informer(task.client, task.client.clock, "services")
        self._services.add_handler(self._changed, self._changed, self._changed)

    def start(self) -> None:
        """Start the Service informer."""
        self._is_running = True
        self._services.start()

    def stop(self) -> None:
        """Stop the informer when the container exits."""
        self._is_running = False
        self._services.stop()

    def _changed(self, *versions: Service) -> None:
        if _is_pending(versions[-1]):
            self._client.clock.call_after(SECOND, self._assign)

    def _assign(self) -> None:
        for service in filter(_is_pending, self._services.items() if self._is_running else ()):
            given = LoadBalancerStatus(ingress=(LoadBalancerIngress(ip=service.spec.clusterIP),))
            try:
                self._client.update_status(service.replace(status=ServiceStatus(loadBalancer=given)))
            except ApiError:
                self._changed(service)
                return


def _is_pending(service: Service) -> bool:
    balancer = service.status.loadBalancer if service.status else None
    return service.spec.type == "LoadBalancer" and not (balancer and balancer.ingress)
