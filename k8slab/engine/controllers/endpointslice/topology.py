"""Topology aware routing (`service.kubernetes.io/topology-mode: Auto`): endpoints per zone in proportion to CPU.

Follows staging/src/k8s.io/endpointslice/topologycache. Ready endpoints first get a hint for their own zone; surplus
endpoints are then reassigned to zones that have too few. If any zone would be overloaded by 20% or more, no hints are
set.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from math import ceil
from typing import Any, NamedTuple

from k8slab.base.sim.decisions import N_, Rule
from k8slab.engine.controllers.attachdetach.nodes import is_ready
from k8slab.engine.controllers.endpointslice.plan import without_hints
from k8slab.kube.api.core_v1 import Node, Service
from k8slab.kube.api.discovery_v1 import Endpoint, EndpointHints, EndpointSlice, ForZone
from k8slab.kube.api.quantity import nano
from k8slab.kube.client import Request

ANNOTATIONS = ("service.kubernetes.io/topology-aware-hints", "service.kubernetes.io/topology-mode")
ZONE_LABEL = "topology.kubernetes.io/zone"
CONTROL_PLANE = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")
OVERLOAD = 0.2
DISABLED, ENABLED = "TopologyAwareHintsDisabled", "TopologyAwareHintsEnabled"
_NO_CPU = "Insufficient Node information: allocatable CPU or zone not specified on one or more nodes"
_TOO_FEW = "Insufficient number of endpoints"
_TOO_UNEVEN = "Unable to allocate minimum required endpoints to each zone without exceeding overload threshold"
_NO_ZONE = "One or more endpoints do not have a zone specified"

UNWANTED = Rule(
    "topology/unwanted",
    N_("the Service's annotations no longer set the topology mode to Auto"),
    writes="Event",
)
NO_ZONES = Rule(
    "topology/no-zones",
    N_(
        "hints need ready worker nodes in at least two zones, and each of them must have a zone label and allocatable"
        " CPU"
    ),
    writes="Event",
)
TOO_FEW = Rule(
    "topology/too-few",
    N_("the Service has fewer ready endpoints than the {zones} zones"),
    writes="Event",
)
TOO_UNEVEN = Rule(
    "topology/too-uneven",
    N_(
        "its ready endpoints cannot be divided among the {zones} zones by their CPU without overloading one by more "
        "than 20%"
    ),
    writes="Event",
)
NO_ZONE = Rule(
    "topology/no-zone",
    N_("one of its endpoints is on a node without the label topology.kubernetes.io/zone"),
    writes="Event",
)


class Share(NamedTuple):
    """The desired and maximum number of endpoints for a zone."""

    desired: float
    maximum: int


class Refused(Exception):
    """Raised when hints cannot be allocated, with the reason."""

    def __init__(self, message: str, rule: Rule) -> None:
        super().__init__(message)
        self.rule = rule


def is_wanted(service: Service) -> bool:
    """Return whether a Service enables topology aware hints. The older annotation takes precedence."""
    annotations = service.metadata.annotations or {}
    value = next((annotations[name] for name in ANNOTATIONS if name in annotations), "")
    return value in ("Auto", "auto")


class Topology:
    """Cache of each zone's share of the CPUs, and of the Services that have hints."""

    def __init__(self) -> None:
        self.ratios: dict[str, float] = {}
        self.hinted: dict[Request, Counter[str]] = {}

    def learn(self, nodes: Iterable[Node]) -> list[Request]:
        """Recompute the zones' shares from the nodes, and return the Services whose hints are now outdated."""
        cpus: dict[str, int] = {}
        for node in nodes:
            labels = node.metadata.labels or {}
            if any(name in labels for name in CONTROL_PLANE) or not is_ready(node):
                continue
            zone, cpu = labels.get(ZONE_LABEL), nano((node.status.allocatable or {}).get("cpu", 0))
            if not zone or not cpu:
                cpus.clear()
                break
            cpus[zone] = cpus.get(zone, 0) + cpu
        total = sum(cpus.values())
        self.ratios = {zone: cpus[zone] / total for zone in sorted(cpus)} if len(cpus) > 1 else {}
        return [request for request, zones in self.hinted.items() if self._is_overloaded(zones)]

    def _is_overloaded(self, zones: Counter[str]) -> bool:
        total = sum(zones.values())
        return not self.ratios or any(
            zone not in zones or zones[zone] < ceil(total * ratio / (1 + OVERLOAD))
            for zone, ratio in self.ratios.items()
        )

    def forget(self, request: Request) -> bool:
        """Drop a Service's hint record, and return whether it had one."""
        return self.hinted.pop(request, None) is not None

    def hint(self, request: Request, plan: Any) -> tuple[str, str, Rule | None]:
        """Add hints to a plan's slices. Return an Event's reason and message (or ""), and a refusal's rule."""
        try:
            zones = self._allocate(plan)
        except Refused as refused:
            self.forget(request)
            plan.rewrite(without_hints)
            return DISABLED, f"{refused}, addressType: {plan.address_type}", refused.rule
        had, self.hinted[request] = request in self.hinted, zones
        text = f"Topology Aware Hints has been enabled, addressType: {plan.address_type}"
        return ("", "", None) if had else (ENABLED, text, None)

    def _allocate(self, plan: Any) -> Counter[str]:
        pieces = [*plan.create, *plan.update, *plan.unchanged]
        shares = self._shares(sum(_is_served(each) for piece in pieces for each in piece.endpoints or ()))
        zones: Counter[str] = Counter()
        for piece in list(plan.unchanged):
            found = _hints_of(piece, shares, zones)
            if found is None:
                plan.unchanged.remove(piece)
                plan.update.append(piece)
            else:
                zones += found
        changing = [
            each for piece in (*plan.create, *plan.update) for each in piece.endpoints or () if _is_served(each)
        ]
        if any(not each.zone for each in changing):
            raise Refused(_NO_ZONE, NO_ZONE)
        zones.update(each.zone for each in changing)
        moves = _moves(shares, zones)
        chosen: dict[int, str] = {}
        for each in changing:
            targets = moves.get(each.zone)
            chosen[id(each)] = targets.pop(0) if targets else each.zone
            zones[each.zone] -= 1
            zones[chosen[id(each)]] += 1
        plan.rewrite(lambda each: _hinted(each, chosen.get(id(each))), unchanged=False)
        return zones

    def _shares(self, count: int) -> dict[str, Share]:
        if not self.ratios:
            raise Refused(_NO_CPU, NO_ZONES)
        size = f"({count} endpoints, {len(self.ratios)} zones)"
        if len(self.ratios) > count:
            raise Refused(f"{_TOO_FEW} {size}", TOO_FEW)
        least = {zone: ceil(ratio * count / (1 + OVERLOAD)) for zone, ratio in self.ratios.items()}
        spare = count - sum(least.values())
        if spare < 0:
            raise Refused(f"{_TOO_UNEVEN} {size}", TOO_UNEVEN)
        return {
            zone: Share(max(ratio * count, least[zone]), least[zone] + spare) for zone, ratio in self.ratios.items()
        }


def _hints_of(piece: EndpointSlice, shares: dict[str, Share], zones: Counter[str]) -> Counter[str] | None:
    """Count an unchanged slice's hints by zone. Return None if they are no longer valid."""
    found: Counter[str] = Counter()
    for endpoint in filter(_is_served, piece.endpoints or ()):
        names = [each.name for each in (endpoint.hints.forZones if endpoint.hints is not None else None) or ()]
        if not names or any(name not in shares for name in names):
            return None
        found.update(names)
    return None if any(count + zones[zone] > shares[zone].maximum for zone, count in found.items()) else found


def _moves(shares: dict[str, Share], zones: Counter[str]) -> dict[str, list[str]]:
    """Map each zone with surplus endpoints to the zones that those endpoints are reassigned to."""
    giving = {zone: zones[zone] - share.desired for zone, share in shares.items() if zones[zone] > share.desired}
    taking = {zone: share.desired - zones[zone] for zone, share in shares.items() if zones[zone] < share.desired}
    moves: dict[str, list[str]] = {}
    while giving and taking:
        giver, taker = _most(giving), _most(taking)
        most, wanted = giving[giver], taking[taker]
        if (most < 1 and wanted < 1) or min(most, wanted) < 0.5:
            break
        moves.setdefault(giver, []).append(taker)
        giving[giver] -= 1
        taking[taker] -= 1
    return moves


def _most(zones: dict[str, float]) -> str:
    return max(zones, key=zones.__getitem__)


def _is_served(endpoint: Endpoint) -> bool:
    return endpoint.conditions is not None and bool(endpoint.conditions.ready)


def _hinted(endpoint: Endpoint, zone: str | None) -> Endpoint:
    return endpoint.replace(hints=EndpointHints(forZones=(ForZone(name=zone),)) if zone else None)
