"""Listing and claiming of a ReplicaSet's Pods.

The real controller inspects every Pod whenever one changes. With thousands of Pods that would dominate the run time,
and the counts from `tally` nearly always suffice. Individual Pods are inspected only for adoption, release, or
minReadySeconds.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import Any

from k8slab.engine.controllers.ownership import OWNER_INDEX, Claims, candidates
from k8slab.engine.controllers.pods import is_active
from k8slab.engine.controllers.tally import Group, Tally
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.client import Informer


class OwnedPods:
    """The Pods of one owner in one reconcile.

    Args:
        pods: the informer, with its owner indexes.
        tally: the Pod counts by owner.
        owner: ReplicaSet or ReplicationController.
        matches: tests an object against the owner's selector.
        claims: adopts and releases Pods for the owner.

    Raises ApiError if adopting or releasing a Pod fails.
    """

    def __init__(
        self, pods: Informer, tally: Tally, owner: Any, matches: Callable[[Any], bool], claims: Claims
    ) -> None:
        self._pods = pods
        self._owner = owner
        self._matches = matches
        self._groups = tally.of(owner.metadata.uid)
        orphans = tally.orphans(owner.metadata.namespace or "")
        wrong = [group for group in self._groups if group.active and not matches(group)]
        self.counted = not owner.spec.minReadySeconds
        """True if the group counts suffice, so that no individual Pod has to be inspected."""
        if wrong or any(group.active and matches(group) for group in orphans):
            self.counted = False
            self.active = claims.claim(pod for pod in candidates(pods, owner) if is_active(pod))

    @cached_property
    def active(self) -> list[Pod]:
        """The owner's Pods that are neither finished nor terminating."""
        owned = self._pods.by_index(OWNER_INDEX, self._owner.metadata.uid)
        return [pod for pod in owned if is_active(pod) and self._matches(pod)]

    @property
    def groups(self) -> list[Group]:
        """The counts of the owner's Pods, grouped by labels."""
        return [group for group in self._groups if self._matches(group)]

    @property
    def terminating(self) -> int:
        """The number of terminating Pods."""
        return sum(group.terminating for group in self.groups)
