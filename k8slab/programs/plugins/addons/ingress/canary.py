"""Canary Ingresses of ingress-nginx, which take a share of the requests for another Ingress's host and path."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.booleans import TRUE
from k8slab.programs.plugins.addons.ingress import routing
from k8slab.programs.plugins.addons.ingress.routing import Known, Route

CANARY = "nginx.ingress.kubernetes.io/canary"
_GOLDEN_RATIO = 0.6180339887498949
"""The fractional parts of its multiples are spread evenly, so any run of requests comes close to the weight."""


def is_canary(ingress: Any) -> bool:
    """Return whether an Ingress is a canary, which has no routes of its own."""
    return (ingress.metadata.annotations or {}).get(CANARY) in TRUE


def find(known: Known, main: Route, canaries: list[Route]) -> tuple[Route | None, float]:
    """Return the canary of a route, or None, and its share of the requests.

    `canaries` are the canary routes of the main route's host. One without endpoints gets no requests.
    """
    canary = next((each for each in canaries if (each.path, each.kind) == (main.path, main.kind)), None)
    if canary is None or not routing.endpoints(known, canary.namespace, canary.service):
        return None, 0
    share = min(_number(canary, "weight") / max(_number(canary, "weight-total"), 100), 1)
    # A canary inherits the annotations of the main Ingress, such as `rewrite-target`.
    return canary._replace(notes=main.notes), share


def is_chosen(share: float, turn: int) -> bool:
    """Return whether a canary with this share gets the request with this sequence number."""
    return turn * _GOLDEN_RATIO % 1 < share


def _number(route: Route, name: str) -> int:
    text = route.notes.get(f"{CANARY}-{name}", "")
    return int(text) if text.isdecimal() and len(text) < 10 else 0
