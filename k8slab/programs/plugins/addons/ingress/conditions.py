"""The status of GatewayClasses, Gateways and HTTPRoutes: the Gateway API's conditions, with Traefik's messages."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any

from k8slab.programs.plugins.addons.ingress import attachment, listeners
from k8slab.programs.plugins.addons.ingress.attachment import CLASSES, GROUP, ROUTES, Spec
from k8slab.programs.plugins.addons.ingress.references import Condition, backend_problem
from k8slab.programs.plugins.addons.ingress.routing import Objects

Status = dict[str, Any]
SCHEDULED = "Gateway successfully scheduled"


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
        own = gateway.spec.get("listeners") or ()
        states = [listeners.conditions(self.known, gateway, each, self.ports) for each in own]
        found: Status = {
            "conditions": self._written(gateway, gateway.status, *_summary(gateway, states)),
            "listeners": [self._listener(gateway, each, state) for each, state in zip(own, states, strict=True)],
        }
        return {"addresses": list(self.addresses), **found} if self.addresses else found

    def _listener(self, gateway: Any, listener: Spec, state: list[Condition]) -> Status:
        name, routes = listener.get("name"), self.known.objects(ROUTES)
        before = next(
            (each for each in (gateway.status or {}).get("listeners") or () if each.get("name") == name), None
        )
        return {
            "name": name,
            "attachedRoutes": sum(attachment.is_attached(self.known, gateway, listener, each) for each in routes),
            "supportedKinds": [{"group": GROUP, "kind": "HTTPRoute"}] if attachment.takes_http_routes(listener) else [],
            "conditions": self._written(gateway, before, *state),
        }

    # -- routes -------------------------------------------------------------------------------------------------------

    def _parent(self, route: Any, parent: Spec, own: Sequence[Any]) -> Iterator[Status]:
        """Yield a route's status for one parent, if that parent is a Gateway of this controller."""
        gateway = next((each for each in own if attachment.is_parent(each, route, parent)), None)
        if gateway is None:
            return
        named = attachment.named(gateway, route, parent)
        reasons = {attachment.refusal(self.known, gateway, each, route) for each in named}
        # The listener that comes closest to accepting the route gives the reason.
        order = ("", attachment.OTHER_HOSTS, attachment.NOT_ALLOWED)
        reason = next((each for each in order if each in reasons), "NoMatchingParent") or "Accepted"
        before = next(
            (each for each in (route.status or {}).get("parents") or () if each.get("parentRef") == parent), None
        )
        accepted = Condition("Accepted", reason, holds=reason == "Accepted")
        conditions = self._written(route, before, accepted, self._resolved(route))
        yield {"parentRef": parent, "controllerName": self.controller, "conditions": conditions}

    def _resolved(self, route: Any) -> Condition:
        """Return the ResolvedRefs condition: whether all of a route's Services exist and may be referenced."""
        backends = (each for rule in route.spec.get("rules") or () for each in rule.get("backendRefs") or ())
        problems = (backend_problem(self.known, route, each) for each in backends)
        return next(filter(None, problems), Condition("ResolvedRefs", "ResolvedRefs"))


def _summary(gateway: Any, states: list[list[Condition]]) -> list[Condition]:
    """Return a Gateway's conditions from those of its listeners. One listener that works is enough."""
    works = any(map(listeners.is_programmed, states))
    if problem := listeners.parameters_problem(gateway):
        accepted = problem
    elif all(each.holds for state in states for each in state):
        accepted = Condition("Accepted", "Accepted", SCHEDULED)
    else:
        accepted = Condition("Accepted", "ListenersNotValid", "All Listeners must be valid", works)
    if works:
        return [accepted, Condition("Programmed", "Programmed", SCHEDULED)]
    return [accepted, Condition("Programmed", "Invalid", accepted.message, False)]
