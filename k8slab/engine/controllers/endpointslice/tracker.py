"""Tracking of the controller's own slice writes, so that it ignores their events and detects a stale cache.

Follows staging/src/k8s.io/endpointslice/util/endpointslice_tracker.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.kube.api.discovery_v1 import EndpointSlice
from k8slab.kube.client import Request

DELETED = -1
"""Sentinel generation of a slice whose deletion is expected."""


class Tracker:
    """The generation that the controller last wrote for each slice, by Service and slice UID."""

    def __init__(self) -> None:
        self._known: dict[Request, dict[str, int]] = {}

    def note(self, request: Request, written: Iterable[EndpointSlice], deleted: Iterable[EndpointSlice]) -> None:
        """Record the slices that were just written and deleted."""
        known = self._known.setdefault(request, {})
        known.update({piece.metadata.uid: piece.metadata.generation or 0 for piece in written})
        known.update({piece.metadata.uid: DELETED for piece in deleted})

    def is_news(self, request: Request, piece: EndpointSlice) -> bool:
        """Return whether a slice was changed by another writer."""
        known = self._known.get(request, {}).get(piece.metadata.uid)
        return known is None or (piece.metadata.generation or 0) > known

    def went(self, request: Request, piece: EndpointSlice) -> bool:
        """Handle a slice's deletion, and return whether it was expected."""
        return self._known.get(request, {}).pop(piece.metadata.uid, None) == DELETED

    def is_ahead(self, request: Request, seen: Iterable[EndpointSlice]) -> bool:
        """Return whether the informer cache is still missing some of the controller's own writes."""
        generations = {piece.metadata.uid: piece.metadata.generation or 0 for piece in seen}
        for uid, known in self._known.get(request, {}).items():
            if (known == DELETED) == (uid in generations) or generations.get(uid, 0) < known:
                return True
        return False

    def forget(self, request: Request) -> None:
        """Drop the state of a deleted Service."""
        self._known.pop(request, None)
