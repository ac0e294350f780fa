"""Incrementally updated Pod counts for each controller, so that a reconcile need not iterate over all Pods."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from msgspec import Struct

from k8slab.engine.controllers.pods import is_ready, is_terminal
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.client import Informer

TALLY = "tally"

Labels = tuple[tuple[str, str], ...]
Key = tuple[str, str]


class Group(Struct):
    """The counts of the Pods that have the same controller (or none) and the same labels.

    `active` counts Pods that are neither finished nor terminating, and `ready` those of them that are ready.
    `terminating` counts unfinished Pods that are being deleted. `metadata` holds the shared labels, for matching
    selectors.
    """

    metadata: ObjectMeta
    active: int = 0
    ready: int = 0
    terminating: int = 0
    total: int = 0

    def add(self, kind: str, ready: bool, by: int) -> None:
        """Adjust the counts for one added or removed Pod."""
        self.total += by
        if kind == "active":
            self.active += by
            self.ready += by if ready else 0
        elif kind == "terminating":
            self.terminating += by


class Tally:
    """Pod groups by controller: an informer index that holds counts instead of objects."""

    def __init__(self) -> None:
        self._groups: dict[Key, dict[Labels, Group]] = {}

    def change(self, key: Any, old: Pod | None, new: Pod | None) -> None:
        """Replace `old` with `new` in the counts; either may be None."""
        before = _facts(old) if old is not None else None
        after = _facts(new) if new is not None else None
        if before == after:
            return
        if before is not None:
            self._count(*before, -1)
        if after is not None:
            self._count(*after, 1)

    def of(self, uid: str) -> list[Group]:
        """Return the groups of the Pods controlled by the object with this UID."""
        return list(self._groups.get((uid, ""), {}).values())

    def orphans(self, namespace: str) -> list[Group]:
        """Return the groups of a namespace's Pods that have no controller."""
        return list(self._groups.get(("", namespace), {}).values())

    def clear(self) -> None:
        """Reset all counts."""
        self._groups.clear()

    def counts(self) -> Iterator[tuple[Key, Labels, tuple[int, int, int, int]]]:
        """Yield each group's key, labels and counts (active, ready, terminating, total), for comparisons."""
        for key, groups in self._groups.items():
            for labels, group in groups.items():
                yield key, labels, (group.active, group.ready, group.terminating, group.total)

    def _count(self, key: Key, labels: Labels, kind: str, ready: bool, by: int) -> None:
        groups = self._groups.setdefault(key, {})
        group = groups.get(labels)
        if group is None:
            group = groups[labels] = Group(ObjectMeta(labels=dict(labels)))
        group.add(kind, ready, by)
        if not group.total:
            del groups[labels]
            if not groups:
                del self._groups[key]


def add_tally(pods: Informer) -> Tally:
    """Return a Pod informer's shared tally, adding it on first use."""
    return pods.add_view(TALLY, Tally())


def includes(metadata: ObjectMeta, wanted: Mapping[str, str]) -> bool:
    """Return whether the metadata has all the wanted labels."""
    return wanted.items() <= (metadata.labels or {}).items()


def _facts(pod: Pod) -> tuple[Key, Labels, str, bool]:
    reference = controller_of(pod)
    key = (reference.uid, "") if reference is not None else ("", pod.metadata.namespace or "")
    labels = tuple((pod.metadata.labels or {}).items())
    if is_terminal(pod):
        return key, labels, "finished", False
    if pod.metadata.deletionTimestamp is not None:
        return key, labels, "terminating", False
    return key, labels, "active", is_ready(pod)
