"""A reduced recording: the history of the nodes and Pods that a check's picture shows, and nothing else.

A full replay would reveal more of a hidden check than its picture. A reduced one has no Events, summaries, causes,
workloads, components or timers, and it leaves out each name, taint, status reason and command that the picture does
not have.
"""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable
from html import unescape
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.explain.views.board.cells import Requests, app_name
from k8slab.explain.views.board.page import MAX_ROWS
from k8slab.explain.views.charts.marks import marks_of
from k8slab.explain.views.state import STATES, pod_state
from k8slab.notebook.export.frames import RecordedFeed
from k8slab.notebook.export.moment import Moment, changes_between, inputs_of, moment_at
from k8slab.notebook.export.options import time_range
from k8slab.widgets.encoder import NODES, PODS, Filter
from k8slab.widgets.marks import Mark

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.views.board.overview import FactChange
    from k8slab.kube.etcd.store import Event
    from k8slab.notebook.export.parts import Lab
    from k8slab.widgets.message import Message

#: The maximum number of revisions in a lab that is recorded. It limits the time that recording takes.
MAX_REVISIONS = 200_000
#: The taints that only repeat a node's status.
_STATUS_TAINTS = tuple(f"node.kubernetes.io/{name}" for name in ("unreachable", "not-ready", "unschedulable"))


def reduced_parts(lab: Lab, picture: str) -> list[dict[str, Any]]:
    """Return the parts of a lab's reduced recording. ``picture`` is its ``Case.picture()``, in the current language.

    Return no parts if the history is too long, or if the lab has more nodes or Pods than the picture lists.
    """
    with lab.lock:
        cluster = lab.cluster
        if cluster.store.revision - cluster.store.compacted > MAX_REVISIONS:
            return []
        first, last = (moment_at(cluster, time) for time in time_range(cluster, None, None))
        pictured = _Pictured(cluster, unescape(picture))
        if max(len(pictured.nodes), len(pictured.pods)) > MAX_ROWS:
            return []
        feed, inputs = RecordedFeed(cluster, shown=_PictureFilter(pictured)), inputs_of(cluster)
        changes = [(time, change) for time, change in changes_between(cluster, first, last) if pictured.has(change)]
        start = _part(first, feed.begin(first, inputs[: first.inputs]), [])
        return [start, _part(last, feed.advance(changes, inputs[first.inputs :], last), pictured.marks())]


def _part(end: Moment, messages: Iterable[Message], marks: list[Mark]) -> dict[str, Any]:
    encoded = [[one.content, [b64encode(each).decode() for each in one.buffers]] for one in messages]
    return {"time": end.time, "messages": encoded, "marks": marks}


class _Pictured:
    """What a picture shows: the final nodes and Pods, and the workloads and marks in its charts."""

    def __init__(self, cluster: Cluster, picture: str) -> None:
        self._cluster, self._picture = cluster, picture
        self.nodes = {kv.value.metadata.name: kv.value for kv in cluster.store.range(NODES)}
        self.pods = {kv.value.metadata.uid: kv.value for kv in cluster.store.range(PODS)}
        self.reasons = {pod_state(pod)[1] for pod in self.pods.values()}
        self._workloads = {(pod.metadata.namespace, app_name(pod)): True for pod in self.pods.values()}

    def has(self, change: Event) -> bool:
        """Return whether a change belongs to a node or Pod that may be shown."""
        key, value = change.kv.key, change.kv.value
        if key.startswith(PODS):
            # The feed ignores the deletion of a Pod that it does not know.
            return value is None or self.has_pod(value)
        return key.startswith(NODES) and key.removeprefix(NODES) in self.nodes

    def has_pod(self, pod: Any) -> bool:
        """Return whether the picture shows a Pod, or the workload of which it was a replica."""
        if pod.metadata.uid in self.pods:
            return True
        namespace, name = workload = pod.metadata.namespace, app_name(pod)
        if workload not in self._workloads:
            line = _("{name} desired").format(name=name if namespace == "default" else f"{namespace}/{name}")
            self._workloads[workload] = f">{line}<" in self._picture
        return self._workloads[workload]

    def marks(self) -> list[Mark]:
        """Return the marks of the commands and faults that the charts' legend names."""
        named = (one for one in marks_of(self._cluster) if one.text in self._picture)
        return [Mark(round(one.time * 1e6), "fault" if one.fault else "command", one.text, one.text) for one in named]


class _FinalRequests(Requests):
    """Pods' resource requests. Amounts that no Pod has at the end count as zero, because a check may have set them."""

    def __init__(self, pods: Iterable[Any]) -> None:
        super().__init__()
        self._final = set(map(super().of, pods))

    def of(self, pod: Any) -> tuple[int, int]:
        """Return a Pod's requests in millicores and bytes, or zeros."""
        requests = super().of(pod)
        return requests if requests in self._final else (0, 0)


class _PictureFilter(Filter):
    """Shows only what a picture shows of each node and Pod."""

    def __init__(self, pictured: _Pictured) -> None:
        super().__init__(_FinalRequests(pictured.pods.values()))
        self._pictured = pictured

    def pod(self, pod: Any) -> Any:
        return _without_images(pod) if self._pictured.has_pod(pod) else None

    def reason(self, state: int, reason: str) -> str:
        return reason if reason in self._pictured.reasons else STATES[state].name

    def node(self, node: Any) -> Any:
        # The board does not draw a node whose name it never gets.
        final = self._pictured.nodes.get(node.metadata.name)
        if final is None:
            return None
        kept = {(one.key, one.value, one.effect) for one in final.spec.taints or ()}
        taints = tuple(
            one
            for one in node.spec.taints or ()
            if (one.key, one.value, one.effect) in kept or (one.key in _STATUS_TAINTS and not one.value)
        )
        return final.replace(spec=final.spec.replace(taints=taints))

    def facts(self, changes: Iterable[FactChange]) -> list[FactChange]:
        return []


def _without_images(pod: Any) -> Any:
    containers = tuple(one.replace(image="") for one in pod.spec.containers or ())
    return pod.replace(spec=pod.spec.replace(containers=containers))
