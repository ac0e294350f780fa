"""Conditions that Traefik sets on GatewayClasses, Gateways and HTTPRoutes (pkg/provider/kubernetes/gateway)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any, NamedTuple

from k8slab.programs.plugins.addons.ingress import attachment
from k8slab.programs.plugins.addons.ingress.attachment import CLASSES, GROUP, ROUTES, Spec
from k8slab.programs.plugins.addons.ingress.routing import Objects

Status = dict[str, Any]
FINE = "No error found"
KINDS = [{"group": GROUP, "kind": kind} for kind in ("HTTPRoute", "GRPCRoute")]


class Condition(NamedTuple):
    """A status condition, without its transition time."""

    type: str
    reason: str
    message: str = ""
    holds: bool = True


class Reporter:
    """The calculator of the desired status for a controller's Gateway API objects.

    Args:
        known: the watched objects.
        controller: the `spec.controllerName` of its GatewayClasses.
        ports: the ports on which the controller listens.
        addresses: the addresses to list in each Gateway's status.
        now: the current time as an RFC 3339 string.
    """

    def __init__(
        self, known: Objects, controller: str, ports: Collection[int], addresses: Sequence[Status], now: str
    ) -> None:
        self.known, self.controller, self.ports = known, controller, ports
        self.addresses, self.now = addresses, now

    def reports(self) -> Iterator[tuple[Any, Status]]:
        """Yield each object with its desired status."""
        for each in self.known.objects(CLASSES):
            if (each.spec or {}).get("controllerName") == self.controller:
                accepted = Condition("Accepted", "Handled", "Handled by Traefik controller")
                yield each, {"conditions": self._written(each, each.status, accepted)}
        own = attachment.gateways(self.known, self.controller)
        for gateway in own:
            yield gateway, self._gateway(gateway)
        for route in self.known.objects(ROUTES):
            parents = [
                each for parent in route.spec.get("parentRefs") or () for each in self._parent(route, parent, own)
            ]
            before = (route.status or {}).get("parents") or ()
            others = [each for each in before if each.get("controllerName") != self.controller]
            if parents or len(others) < len(before):
                yield route, {"parents": [*others, *parents]}

    def _written(self, obj: Any, before: Spec | None, *conditions: Condition) -> list[Status]:
        """Return conditions in API form. A condition whose status is unchanged keeps its transition time."""
        known = {each.get("type"): each for each in (before or {}).get("conditions") or ()}
        found = []
        for each in conditions:
            status, old = str(each.holds), known.get(each.type) or {}
            since = old.get("lastTransitionTime") if old.get("status") == status else None
            found.append({
                "type": each.type, "status": status, "reason": each.reason, "message": each.message,
                "observedGeneration": obj.metadata.generation, "lastTransitionTime": since or self.now,
            })  # fmt: skip
        return found

    # -- Gateways -----------------------------------------------------------------------------------------------------

    def _gateway(self, gateway: Any) -> Status:
        before = {each.get("name"): each for each in (gateway.status or {}).get("listeners") or ()}
        listeners, wrong = [], 0
        for listener in gateway.spec.get("listeners") or ():
            problem = self._problem(listener)
            wrong += problem is not None
            fine = [Condition(each, each, FINE) for each in ("Accepted", "ResolvedRefs", "Programmed")]
            conditions = self._written(gateway, before.get(listener.get("name")), *([problem] if problem else fine))
            listeners.append({
                "name": listener.get("name"), "attachedRoutes": self._attached(gateway, listener),
                "supportedKinds": [] if problem else KINDS, "conditions": conditions,
            })  # fmt: skip
        if wrong:
            state = [Condition("Accepted", "ListenersNotValid", "All Listeners must be valid", False)]
        else:
            state = [Condition(each, each, "Gateway successfully scheduled") for each in ("Accepted", "Programmed")]
        found: Status = {"conditions": self._written(gateway, gateway.status, *state), "listeners": listeners}
        return {"addresses": list(self.addresses), **found} if self.addresses else found

    def _problem(self, listener: Spec) -> Condition | None:
        port, protocol = listener.get("port"), listener.get("protocol")
        if protocol not in ("HTTP", "HTTPS"):
            return Condition("Accepted", "UnsupportedProtocol", f'Unsupported listener protocol "{protocol}"', False)
        if port not in self.ports:
            text = (
                f'Cannot find entryPoint for Gateway: no matching entryPoint for port {port} and protocol "{protocol}"'
            )
            return Condition("Accepted", "PortUnavailable", text, False)
        return None

    def _attached(self, gateway: Any, listener: Spec) -> int:
        """Return the number of routes attached to a listener."""
        return sum(
            any(each is listener for parent in route.spec.get("parentRefs") or ()
                for each in attachment.named(gateway, route, parent))
            and not attachment.refusal(self.known, gateway, listener, route)
            for route in self.known.objects(ROUTES)
        )  # fmt: skip

    # -- routes -------------------------------------------------------------------------------------------------------

    def _parent(self, route: Any, parent: Spec, own: Sequence[Any]) -> Iterator[Status]:
        """Yield a route's status for one parent, if that parent is a Gateway of this controller."""
        place = parent.get("namespace") or route.metadata.namespace, parent.get("name")
        gateway = next((each for each in own if (each.metadata.namespace, each.metadata.name) == place), None)
        if gateway is None:
            return
        listeners = attachment.named(gateway, route, parent)
        reasons = [attachment.refusal(self.known, gateway, each, route) for each in listeners]
        reason = "Accepted" if "" in reasons else next(iter(reasons), "NoMatchingParent")
        before = next(
            (each for each in (route.status or {}).get("parents") or () if each.get("parentRef") == parent), None
        )
        accepted = Condition("Accepted", reason, holds=reason == "Accepted")
        conditions = self._written(route, before, accepted, self._resolved(route))
        yield {"parentRef": parent, "controllerName": self.controller, "conditions": conditions}

    def _resolved(self, route: Any) -> Condition:
        """Return the ResolvedRefs condition: whether all of a route's Services exist and may be referenced."""
        for rule in route.spec.get("rules") or ():
            for backend in rule.get("backendRefs") or ():
                problem = self._missing(route, backend)
                if problem is not None:
                    return problem
        return Condition("ResolvedRefs", "ResolvedRefs")

    def _missing(self, route: Any, backend: Spec) -> Condition | None:
        name, space = backend.get("name") or "", backend.get("namespace") or route.metadata.namespace
        if not attachment.is_granted(self.known, route, backend):
            text = f"Cannot load HTTPBackendRef core/Service/{space}/{name}: missing ReferenceGrant"
            return Condition("ResolvedRefs", "RefNotPermitted", text, False)
        service, why = self.known.service(space, name), ""
        if service is None:
            why = f'getting service: service "{name}" not found'
        elif backend.get("port") not in [each.port for each in service.spec.ports or ()]:
            why = "service port not found"
        text = f"Cannot load HTTPBackendRef {space}/{name}: {why}"
        return Condition("ResolvedRefs", "BackendNotFound", text, False) if why else None
