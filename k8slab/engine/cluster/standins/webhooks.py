"""The servers behind webhooks. A stand-in among them allows every request, with a warning.

Without this, a chart that installs a webhook would block every later write, because its server is not simulated. An
unreachable webhook still fails, as in a real cluster.
"""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.engine.cluster.parts import System
from k8slab.engine.kubelet.pod.worker import PodWorker
from k8slab.kube.api.codec import from_dict
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.registry import server_spec

WARNING = "{} is a k8slab placeholder: it allows every request, also those that the real webhook would reject or change"


class Networked(System, Protocol):
    """A cluster with a Pod network."""

    cni: Any


class WebhookServers:
    """Lookup of the in-cluster server behind a webhook.

    Args:
        cluster: provides the Services and Pods.
    """

    _is_posting = False

    def __init__(self, cluster: Networked) -> None:
        self._cluster = cluster

    def find(self, config: Any) -> StandInWebhook | None:
        """Return the stand-in that a webhook's `clientConfig` points to, or None."""
        service = config.service
        servers = self._behind(service)
        nginx = next((server for server in servers if server.program.client == "ingress"), None)
        if nginx is not None:
            return IngressWebhook(service.name, nginx, self._cluster.cni.view)
        return StandInWebhook(service.name) if any(server.program.stand_in for server in servers) else None

    def post(self, config: Any, review: dict[str, Any], timeout: int) -> dict[str, Any] | None:
        """Send a review through the network and return the response, or None if no simulated HTTPS server listens."""
        from k8slab.engine.cluster import webhook_client

        programs = [server.program for server in self._behind(config.service)]
        # A server whose own requests need a webhook would otherwise call itself without end.
        if self._is_posting or not any(program.tls and program.server is not None for program in programs):
            return None
        address, now = self._cluster_ip(config.service), self._cluster.clock.unix_us
        self._is_posting = True
        try:
            return webhook_client.post(self._node(), address, config, review, timeout, now)
        finally:
            self._is_posting = False

    def _node(self) -> Any:
        """Return the network stack of the node from which the API server connects."""
        return next(iter(self._cluster.kubelets.values())).world

    def _cluster_ip(self, service: Any) -> str:
        found = self._cluster.cni.view.service(service.namespace, service.name)
        return (found.spec.clusterIP or "") if found is not None else ""

    def _behind(self, service: Any) -> list[Process]:
        """Return the processes that the API server can reach through a webhook's Service, if it has one."""
        if service is None or not self._cluster.kubelets or (address := self._cluster_ip(service)) in ("", "None"):
            return []
        node = self._node()
        targets = node.behind((address,), service.port or 443)
        return [server for target in targets if node.reaches(*target) for server in self._servers(*target)]

    def _servers(self, address: str, port: int) -> list[Process]:
        """Return the processes that listen on an IP address and port."""
        workers = [each for each in self._cluster.cni.at(address) if isinstance(each, PodWorker)]
        found = [worker.listener(port) for worker in workers]
        return [container.process for container in found if container is not None]


class StandInWebhook:
    """A webhook that responds to reviews in place of a server that is not simulated.

    Args:
        name: the name of the webhook's Service.
    """

    latency = 0

    def __init__(self, name: str) -> None:
        self.name = name

    def answer(self, review: dict[str, Any]) -> dict[str, Any]:
        """Respond to a review: allow the write unchanged, or convert objects by changing only their apiVersion."""
        request = review["request"]
        head = {"apiVersion": review["apiVersion"], "kind": review["kind"]}
        if review["kind"] == "ConversionReview":
            version = request["desiredAPIVersion"]
            converted = [{**each, "apiVersion": version} for each in request["objects"]]
            return head | {
                "response": {"uid": request["uid"], "result": {"status": "Success"}, "convertedObjects": converted}
            }
        return head | {"response": {"uid": request["uid"], "allowed": True, "warnings": [WARNING.format(self.name)]}}


class IngressWebhook(StandInWebhook):
    """The validating webhook of ingress-nginx.

    Args:
        name: the name of the webhook's Service.
        server: the controller's process.
        known: the view of the cluster's objects.
    """

    def __init__(self, name: str, server: Process, known: Any) -> None:
        super().__init__(name)
        self._server, self._known = server, known

    def answer(self, review: dict[str, Any]) -> dict[str, Any]:
        """Respond to a review, denying an Ingress whose host and path another Ingress already uses."""
        request = review["request"]
        verdict: dict[str, Any] = {"uid": request["uid"], "allowed": True}
        made = request.get("object")
        if made and made.get("kind") == "Ingress":
            text = server_spec("ingress").admit(from_dict(made), self._known, self._server.image, self._server.argv)
            if text:
                verdict |= {"allowed": False, "status": {"code": 400, "reason": "BadRequest", "message": text}}
        return {"apiVersion": review["apiVersion"], "kind": review["kind"], "response": verdict}
