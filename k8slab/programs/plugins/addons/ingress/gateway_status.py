"""Status updates of a Gateway API controller: acceptance and addresses of Gateways and routes."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.activity import subject_of
from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import Namespace, Secret, Service
from k8slab.kube.client import Informer
from k8slab.kube.client.informer import revision_of
from k8slab.programs.plugins.addons.ingress.attachment import CLASSES, GATEWAYS, GRANTS, ROUTES
from k8slab.programs.plugins.addons.ingress.conditions import Reporter
from k8slab.programs.plugins.addons.ingress.controller import Controller
from k8slab.programs.plugins.addons.ingress.gateway_decisions import decide
from k8slab.programs.runtime.api_client import ClientInput

ACTOR = "gateway-controller"
PAUSE = 200 * MILLISECOND
"""The delay after a change, in microseconds, so that related changes are handled together."""


class GatewayReports:
    """The status updater for GatewayClasses, Gateways and HTTPRoutes.

    Args:
        task: the controller's task.
        settings: the controller's settings from its command line.
    """

    def __init__(self, task: ClientInput, settings: Controller) -> None:
        self.client, self.clock, self.settings = task.client, task.client.clock, settings
        self._due: Any = None
        kinds = (CLASSES, GATEWAYS, ROUTES, GRANTS, "services", "secrets", "namespaces")
        self._informers = {kind: Informer(self.client, self.clock, kind) for kind in kinds}
        for informer in self._informers.values():
            informer.add_handler(self._changed, self._updated, self._deleted)

    def start(self) -> None:
        """Start the informers."""
        for informer in self._informers.values():
            informer.start()

    def stop(self) -> None:
        """Stop the informers and the timer when the container exits."""
        self.clock.cancel(self._due)
        self.client.trace.end_waits_of(ACTOR)
        for informer in self._informers.values():
            informer.stop()

    # -- object lookup ------------------------------------------------------------------------------------------------

    def objects(self, kind: str) -> tuple[Any, ...]:
        """Return the cached objects of a kind."""
        return tuple(self._informers[kind].items())

    def service(self, namespace: str, name: str) -> Service | None:
        """Return a Service by name, or None."""
        found: Service | None = self._informers["services"].get(namespace, name)
        return found

    def secret(self, namespace: str, name: str) -> Secret | None:
        """Return a Secret by name, or None."""
        found: Secret | None = self._informers["secrets"].get(namespace, name)
        return found

    def namespace(self, name: str) -> Namespace | None:
        """Return a namespace by name, or None."""
        found: Namespace | None = self._informers["namespaces"].get(None, name)
        return found

    # -- event handling -----------------------------------------------------------------------------------------------

    def _updated(self, old: Any, new: Any) -> None:
        self._changed(new)

    def _deleted(self, obj: Any) -> None:
        with self.client.trace.acting(ACTOR):
            self.client.trace.release(subject_of(obj))
        self._changed(obj)

    def _changed(self, obj: Any) -> None:
        if self._due is None:
            self._due = self.clock.call_after(PAUSE, self._look)

    def _look(self) -> None:
        self._due = None
        now, settings, trace = rfc3339(self.clock.unix_us), self.settings, self.client.trace
        reporter = Reporter(self, settings.gateways, settings.ports, self._addresses(), now)
        self._record_holds()
        for obj, status in list(reporter.reports()):
            wanted = {**(obj.status or {}), **status}
            if wanted != obj.status:
                # A Gateway's count of routes and its addresses also change, which is no new decision.
                is_news = any(wanted.get(part) != (obj.status or {}).get(part) for part in ("conditions", "parents"))
                trace.decision = decide(self, obj, settings.gateways, settings.ports) if is_news else None
                try:
                    self.client.update_status(obj.with_fields(status=wanted))
                except ApiError:
                    continue  # another writer updated the object first, and its change triggers a new pass
                finally:
                    trace.decision = None

    def _record_holds(self) -> None:
        """Record the first fault of each Gateway and route, for as long as it lasts."""
        trace = self.client.trace
        for obj in (*self.objects(GATEWAYS), *self.objects(ROUTES)):
            because = decide(self, obj, self.settings.gateways, self.settings.ports)
            with trace.acting(ACTOR, (revision_of(obj),)):
                if because is not None and because.rule.until:
                    # A write to the status of a route's Gateway is no new decision.
                    values = {name: value for name, value in because.values.items() if name != "host"}
                    trace.hold(subject_of(obj), because, repr((obj.metadata.generation, values)))
                else:
                    trace.release(subject_of(obj))

    def _addresses(self) -> list[dict[str, str]]:
        """Return the Gateways' addresses: the one on the command line, or those of the Service that it names."""
        if self.settings.gateway_address:
            return [{"type": "IPAddress", "value": self.settings.gateway_address}]
        namespace, _, name = self.settings.gateway_service.partition("/")
        service = self.service(namespace, name) if name else None
        balancer = service.status.loadBalancer if service is not None and service.status is not None else None
        given = (balancer.ingress if balancer is not None else None) or ()
        return [
            {"type": "IPAddress", "value": each.ip} if each.ip else {"type": "Hostname", "value": each.hostname or ""}
            for each in given
        ]
