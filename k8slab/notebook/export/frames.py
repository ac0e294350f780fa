"""The board's messages for a range of a lab's history, in the protocol of the live view."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from k8slab.explain.views.board.pod_index import Roster
from k8slab.kube.api.core_v1 import PodStatus
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.notebook.export.namespace import is_within
from k8slab.widgets.feed import EVENTS, PODS, Feed
from k8slab.widgets.message import Frame, Message

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.views.board.overview import FactChange
    from k8slab.kube.etcd.store import Event
    from k8slab.notebook.export.moment import Moment

_UNCOUNTED = "kube-system"


class RecordedFeed(Feed):
    """A feed that starts at any moment, and is given its changes instead of following the present.

    With a ``namespace``, the Pods of the others are anonymous. They stay, because their requests fill the nodes' bars.
    """

    def __init__(self, cluster: Cluster, namespace: str = "", shows_causes: bool = False) -> None:
        super().__init__(cluster, shows_causes=shows_causes)
        self._namespace = namespace
        self._keys: set[str] = set()  # the facts that are recorded

    def begin(self, moment: Moment, earlier: Iterable[Entry]) -> list[Message]:
        """Return the snapshot of a moment. The ``earlier`` inputs tell which nodes were powered off."""
        for entry in earlier:
            if entry.kind == "fault":
                self._take_fault(Frame(), entry)
        snapshot = self._snapshot(moment.revision, moment.time, self._off, moment.records)
        return [snapshot, self.names()]

    def advance(self, changes: Iterable[tuple[int, Event]], inputs: Iterable[Entry], end: Moment) -> list[Message]:
        """Return the message for changes and inputs, which moves the clock to ``end``."""
        known = len(self._reasons), len(self._sizes), len(self._spaces)
        faults = deque(entry for entry in inputs if entry.kind == "fault")
        out = Frame()
        for time, change in changes:
            while faults and faults[0].time <= time:
                self._take_fault(out, faults.popleft())
            if not change.kv.key.startswith(EVENTS) and (take := self._taker(change.kv.key)):
                out.at(time)
                take(out, change)
        for fault in faults:
            self._take_fault(out, fault)
        out.at(end.time)
        out.facts = self._overview.advance(end.time, end.records) if self._overview else []
        return [self._delta(out, known, end.time)]

    def _encoded(self, changes: Iterable[FactChange]) -> dict[str, Any]:
        kept = []
        for change in changes:
            _time, key, fact = change
            if fact is not None and is_within(getattr(fact, "namespace", ""), self._namespace):
                self._keys.add(key)
            # A key has the names of a namespace and an object.
            kept += [change] if key in self._keys else []
        return super()._encoded(kept)

    def _recorded(self, pod: Any) -> Any:
        """Return what is recorded of a Pod."""
        if is_within(pod.metadata.namespace, self._namespace):
            return pod
        # The board's summary counts all Pods except those of kube-system, and should count only those that it shows.
        namespace = "" if self._namespace == _UNCOUNTED else _UNCOUNTED
        status = pod.status and PodStatus(phase=pod.status.phase, conditions=pod.status.conditions)
        return pod.replace(metadata=ObjectMeta(name="", namespace=namespace), status=status)

    def _roster_at(self, revision: int) -> tuple[int, list[str], Roster]:
        found = self._cluster.store.range(PODS, revision=revision)
        return revision, [kv.key for kv in found], Roster([self._recorded(kv.value) for kv in found], self._requests)

    def _take_pod(self, out: Frame, event: Any) -> None:
        if event.kv.value is not None and (pod := self._recorded(event.kv.value)) is not event.kv.value:
            event = replace(event, kv=replace(event.kv, value=pod))
        super()._take_pod(out, event)

    def _message(self, kind: str, buffers: list[Any], extra: dict[str, Any]) -> Message:
        message = super()._message(kind, buffers, extra)
        if usage := message.content.get("usage"):
            pods = usage["overloaded"].items()
            usage["overloaded"] = {pod: rows for pod, rows in pods if is_within(pod.split("/")[0], self._namespace)}
        return message
