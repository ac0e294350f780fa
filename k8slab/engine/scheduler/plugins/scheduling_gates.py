"""SchedulingGates: a Pod with `spec.schedulingGates` is not scheduled (plugins/schedulinggates)."""

from __future__ import annotations

from typing import Any

from k8slab.engine.scheduler.events import UNSCHEDULED_POD, Action, EventHint
from k8slab.engine.scheduler.framework import Plugin, Status, unresolvable
from k8slab.kube.api.core_v1 import Pod


class SchedulingGates(Plugin):
    """Keeps gated Pods out of the active queue."""

    def pre_enqueue(self, pod: Pod) -> Status | None:
        """Reject a Pod that has scheduling gates."""
        gates = pod.spec.schedulingGates
        if not gates:
            return None
        names = " ".join(gate.name for gate in gates)
        return unresolvable(f"waiting for scheduling gates: [{names}]")

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Return the event that may help: the removal of the Pod's scheduling gates."""
        return (EventHint(UNSCHEDULED_POD, Action.UPDATE_POD_GATES_ELIMINATED, self.ungated),)

    def ungated(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the Pod whose gates were removed is the pending Pod."""
        return new.metadata.uid == pod.metadata.uid
