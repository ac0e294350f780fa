"""DefaultPreemption: makes room for a Pod by evicting lower-priority Pods (plugins/defaultpreemption)."""

from __future__ import annotations

from typing import Any

from k8slab.engine.scheduler.events import ASSIGNED_POD, Action, EventHint
from k8slab.engine.scheduler.framework import CycleState, Plugin, PostFilterResult, Status, unresolvable
from k8slab.engine.scheduler.preemption import Evaluator
from k8slab.kube.api.core_v1 import Pod


class DefaultPreemption(Plugin):
    """PostFilter plugin for preemption. Args: `minCandidateNodesPercentage` (10), `minCandidateNodesAbsolute` (100)."""

    def __init__(self) -> None:
        self.evaluator: Any = None

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Create the preemption evaluator."""
        self.evaluator = Evaluator(
            handle,
            percentage=int(args.get("minCandidateNodesPercentage", 10)),
            absolute=int(args.get("minCandidateNodesAbsolute", 100)),
        )

    def pre_enqueue(self, pod: Pod) -> Status | None:
        """Keep a Pod out of the queue while its victims are being deleted."""
        if pod.metadata.uid in self.evaluator.preempting:
            return unresolvable("waiting for the preemption for this pod to be finished")
        return None

    def post_filter(self, state: CycleState, pod: Pod, statuses: Any) -> tuple[PostFilterResult | None, Status]:
        """Choose a node and victims."""
        result, status = self.evaluator.preempt(state, statuses)
        if status.message:
            return result, Status(status.code, f"preemption: {status.message}")
        return result, status

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to Pod deletions, since the deleted Pod may be a victim."""
        return (EventHint(ASSIGNED_POD, Action.DELETE, self.after_pod_deleted),)

    def after_pod_deleted(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the Pod's preemption has finished, so that it can be retried."""
        return pod.metadata.uid not in self.evaluator.preempting
