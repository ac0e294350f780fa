"""The results that `lab.sweep` measures itself: lost requests, latency, ready replicas and restarts."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.sim.clock import MILLISECOND
from k8slab.errors import CommandError
from k8slab.explain.views.charts.model import STEP, Chart, Line, seconds, thin
from k8slab.explain.views.charts.requests import load_chart
from k8slab.kube.api.selector import from_label_selector

MEASURES = ("lost", "p99_ms", "min_ready", "ready", "pending", "restarts")
_WORKLOADS = ("Deployment", "StatefulSet")


class Measurement:
    """A measurement of a lab from now on. ``workload`` is ``kind/name``, or "" for all workloads."""

    def __init__(self, lab: Any, workload: str) -> None:
        self._lab, self._workload = lab, workload
        self._began, self._revision = lab.clock.now, lab.history.revision
        self._lost_before = [load.result().lost for load in lab.cluster.senders.loads]
        self._answered_before = [(load, _answered(load)) for load in lab.cluster.senders.loads]
        self._stopped = [load for load in lab.cluster.senders.loads if load.ended is not None]
        self._workloads_before = [one for kind in _WORKLOADS for one in lab.list(f"{kind.lower()}s.apps")]

    def results(self, names: Sequence[str]) -> dict[str, float | None]:
        """Return the named results, or the default ones. Raises CommandError if there is nothing to measure."""
        if not self._loads and {"lost", "p99_ms"} & set(names):
            raise CommandError("there are no requests to measure: add a line such as `traffic svc/web rps=50`")
        default = ("lost", "min_ready", "ready") if self._loads else ("min_ready", "ready")
        return {name: getattr(self, f"_{name}")() for name in names or default}

    def chart(self) -> Chart:
        """Chart the newest load's requests, or else the ready replicas. Times count from the start."""
        began, now = seconds(self._began), self._lab.clock.now
        if self._loads:
            load = self._loads[-1]
            chart = load_chart(load.result(), _("Requests per second"), load.ended or now)
        else:
            chart = Chart(_("Ready replicas"), "replicas", STEP, (Line(_("ready"), thin(self._ready_over_time)),), 0)
        lines = (one._replace(points=tuple((x - began, y) for x, y in one.points if x >= began)) for one in chart.lines)
        return chart._replace(lines=tuple(lines), begin=0.0, end=max(seconds(now) - began, 1.0))

    @property
    def _loads(self) -> list[Any]:
        return [load for load in self._lab.cluster.senders.loads if load not in self._stopped]

    @cached_property
    def _target(self) -> Any:
        found = self._lab.get(self._workload)
        if found.kind not in _WORKLOADS:
            raise CommandError(f"workload must be a Deployment or a StatefulSet, not {self._workload!r}")
        return found

    def _includes(self, workload: Any) -> bool:
        if self._workload:
            return bool(_key(workload) == _key(self._target))
        return workload.kind in _WORKLOADS and workload.metadata.namespace != "kube-system"

    def _includes_pod(self, pod: Any) -> bool:
        if self._workload:
            is_near = pod.metadata.namespace == self._target.metadata.namespace
            return is_near and from_label_selector(self._target.spec.selector).matches(pod.metadata.labels)
        return bool(pod.metadata.namespace != "kube-system")

    @cached_property
    def _ready_over_time(self) -> list[tuple[float, float]]:
        ready = {_key(one): _ready_replicas(one) for one in self._workloads_before if self._includes(one)}
        points = [(seconds(self._began), float(sum(ready.values())))]
        for change in self._lab.history.changes(self._revision):
            if getattr(change.object, "kind", "") in _WORKLOADS and self._includes(change.object):
                ready[_key(change.object)] = _ready_replicas(change.after)
                points.append((seconds(change.write.time), sum(ready.values())))
        return points

    def _lost(self) -> int:
        return int(sum(load.result().lost for load in self._lab.cluster.senders.loads) - sum(self._lost_before))

    def _p99_ms(self) -> float | None:
        load = self._loads[-1]
        if _answered(load) == next((count for one, count in self._answered_before if one is load), 0):
            return None
        return float(round(load.result().percentiles(99)[0] / MILLISECOND, 1))

    def _min_ready(self) -> int:
        return int(min(count for _time, count in self._ready_over_time))

    def _ready(self) -> int:
        return int(self._ready_over_time[-1][1])

    def _pending(self) -> int:
        return sum(pod.status.phase == "Pending" for pod in self._lab.list("pods") if self._includes_pod(pod))

    def _restarts(self) -> int:
        return sum(
            max(_restart_count(change.after) - _restart_count(change.before), 0)
            for change in self._lab.history.changes(self._revision)
            if getattr(change.after, "kind", "") == "Pod" and self._includes_pod(change.after)
        )


def _answered(load: Any) -> int:
    return int(sum(load.result().answered.values()))


def _key(workload: Any) -> tuple[str, str, str]:
    return workload.kind, workload.metadata.namespace, workload.metadata.name


def _ready_replicas(workload: Any) -> int:
    return (workload and workload.status and workload.status.readyReplicas) or 0


def _restart_count(pod: Any) -> int:
    return sum(one.restartCount or 0 for one in (pod and pod.status and pod.status.containerStatuses) or ())
