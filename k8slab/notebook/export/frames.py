"""The board's messages for a range of a lab's history, in the protocol of the live view."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any

from k8slab.engine.cluster.faults.power import off_after
from k8slab.notebook.export.namespace import is_within
from k8slab.notebook.export.other_pods import OtherPods
from k8slab.widgets.encoder import EVENTS, PODS, Encoder, Filter

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.views.board.overview import FactChange
    from k8slab.kube.etcd.store import Event
    from k8slab.notebook.export.moment import Moment
    from k8slab.widgets.message import Message


class NamespaceFilter(Filter):
    """Shows one namespace, or with "" all. Of the other Pods it keeps only what fills the nodes' bars.

    ``mask`` converts the taints, which are the only free text in the board's binary messages.
    """

    def __init__(self, namespace: str, mask: Callable[[str], str] = str) -> None:
        super().__init__()
        self._namespace, self._mask = namespace, mask
        self._keys: set[str] = set()  # the facts that are recorded
        self.others = OtherPods(namespace)

    def pod(self, pod: Any) -> Any:
        """Return what is recorded of a Pod."""
        if is_within(pod.metadata.namespace, self._namespace) or not pod.metadata.name:
            return pod
        return self.others.at_start(pod)

    def node(self, node: Any) -> Any:
        """Return what is recorded of a node."""
        if not any(one.value for one in node.spec.taints or ()):
            return node
        masked = (self._mask(f"{one.key}={one.value or ''}").partition("=")[2] for one in node.spec.taints)
        taints = tuple(one.replace(value=value) for one, value in zip(node.spec.taints, masked, strict=True))
        return node.replace(spec=node.spec.replace(taints=taints))

    def facts(self, changes: Iterable[FactChange]) -> list[FactChange]:
        """Return the changes of the facts about the namespace and the cluster."""
        kept = []
        for change in changes:
            _time, key, fact = change
            if fact is not None and is_within(getattr(fact, "namespace", ""), self._namespace):
                self._keys.add(key)
            # A key has the names of a namespace and an object.
            kept += [change] if key in self._keys else []
        return kept


class RecordedFeed:
    """A feed that starts at any moment, and is given its changes instead of following the present.

    ``shown`` replaces the filter for the ``namespace``.
    """

    def __init__(
        self, cluster: Cluster, namespace: str = "", shows_causes: bool = False, shown: Filter | None = None
    ) -> None:
        shown = shown or NamespaceFilter(namespace)
        self._encoder = Encoder(cluster, 0, shows_causes, shown)
        self._others = shown.others if namespace and isinstance(shown, NamespaceFilter) else None
        self._store, self._namespace, self._start = cluster.store, namespace, 0

    def begin(self, moment: Moment, earlier: Iterable[Entry]) -> list[Message]:
        """Return the snapshot of a moment. The ``earlier`` inputs tell which nodes were powered off."""
        off: Any = {}
        for entry in earlier:
            if entry.kind == "fault":
                off = dict.fromkeys(off_after(entry, off))
        self._start = moment.time
        if self._others:
            self._others.begin(self._store.range(PODS, revision=moment.revision))
        snapshot = self._encoder.snapshot(moment.revision, moment.time, off, moment.records)
        return [self._within_namespace(snapshot), self._encoder.names()]

    def advance(self, changes: Iterable[tuple[int, Event]], inputs: Iterable[Entry], end: Moment) -> list[Message]:
        """Return the message for changes and inputs, which moves the clock to ``end``."""
        changes = self._others.summed(changes) if self._others else changes
        without_events = ((time, change) for time, change in changes if not change.kv.key.startswith(EVENTS))
        out = self._encoder.frame(without_events, inputs, self._start)
        out.at(end.time)
        self._encoder.add_facts(out, end.time, end.records)
        return [self._within_namespace(self._encoder.delta(out, end.time))]

    def _within_namespace(self, message: Message) -> Message:
        if usage := message.content.get("usage"):
            pods = usage["overloaded"].items()
            usage["overloaded"] = {pod: rows for pod, rows in pods if is_within(pod.split("/")[0], self._namespace)}
        return message
