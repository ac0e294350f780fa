"""Record the decisions of a real kube-scheduler that runs with only an API server."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.kube.client import Client
from tests.golden.record import Case, Line, Settings
from tests.golden.record.cluster import RealCluster
from tests.golden.record.scheduler_log import FLAGS, SchedulerLog
from tests.golden.scheduler import ADMISSION_OFF, NAMESPACES, Player, key_of, shown

INPUTS = ("id", "seed", "features", "objects", "pods", "actions", "victimTermination", "settle", "timeout")
SHARED = ("Namespace", "PriorityClass", "RuntimeClass")
"""The kinds whose objects are the same in all scenarios, and always exist."""
DECISIVE = ("outcome", "node", "condition", "nominatedNode", "victims", "feasible", "total")
QUIET = 150 * MILLISECOND


def record(cases: list[Case], settings: Settings) -> Iterator[Line]:
    """Yield each scenario with its new results."""
    scenarios = [{key: line[key] for key in INPUTS if key in line} for case in cases for line in case]
    flags = {"kube-apiserver": f"--disable-admission-plugins={','.join(ADMISSION_OFF)}", "kube-scheduler": FLAGS}
    with RealCluster(settings.programs, flags, controllers=False) as cluster:
        log = cluster.enter_context((cluster.folder / "kube-scheduler.log").open())
        run = Run({}, cluster.client, SchedulerLog(log))
        run.create_shared(scenarios)

        def pass_to_current_run(event: Any) -> None:
            run.see(event)

        for resource in ("pods", "events"):
            cluster.client.watch(resource, pass_to_current_run)
        for scenario in scenarios:
            runs = []
            for _ in range(settings.runs):
                run = Run(scenario, cluster.client, SchedulerLog(log))
                runs.append(run.play())
                run.clean_up()
            yield scenario | {"kubernetes": cluster.version} | merged(runs)


class Run(Player):
    """One run of a scenario on the real scheduler."""

    def __init__(self, scenario: Line, client: Client, log: SchedulerLog) -> None:
        super().__init__(scenario, client)
        self.log = log
        self.collections: set[tuple[str, str | None]] = set()
        self.pods: dict[str, str] = {}
        """The `namespace/name` of each Pod, by uid."""
        self.nominated: dict[str, str] = {}
        self.events: dict[str, Any] = {}
        self.changed_at = 0

    def create_shared(self, scenarios: list[Line]) -> None:
        """Create the shared objects, and give admission's informers time to see them."""
        objects = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in NAMESPACES]
        objects += [obj for scenario in scenarios for obj in scenario["objects"] if obj["kind"] in SHARED]
        for obj in {(obj["kind"], obj["metadata"]["name"]): obj for obj in objects}.values():
            self.create(obj)
        self.clock.run_for(2 * SECOND)

    def create(self, manifest: dict[str, Any]) -> None:
        super().create(manifest)
        if manifest["kind"] not in SHARED:
            self.collections.add(
                (self.client.scheme.of(manifest).group_resource, manifest["metadata"].get("namespace"))
            )

    def see(self, event: Any) -> None:
        obj, self.changed_at = event.object, self.clock.now
        if obj.kind == "Event":
            self.events[obj.metadata.uid] = obj
            return
        key = f"{obj.metadata.namespace}/{obj.metadata.name}"
        if event.type == "ADDED":
            self.pods[obj.metadata.uid] = key
        # A late event may be about a Pod of the previous run that had the same name.
        if obj.metadata.uid in self.pods:
            super().see(event)
            if obj.status.nominatedNodeName and key in self.conditions:
                self.nominated.setdefault(key, obj.status.nominatedNodeName)

    def rest(self, quiet: int) -> None:
        """Wait until no Pod or Event has changed for `quiet` microseconds."""
        self.clock.run_for(quiet)
        self._wait("the scheduler to finish", lambda: self.clock.now - self.changed_at >= quiet)

    def _wait(self, what: str, condition: Any) -> None:
        self.clock.wait_for(f"{what} in {self.scenario['id']}", condition)

    def play(self) -> Line:
        """Run the scenario, and return the fields that describe what happened."""
        self._create_objects()
        results = [self._result(manifest) for manifest in self.scenario["pods"]]
        self.rest(QUIET)
        removed: set[str] = set()
        while victims := sorted(set(self.preempted()) - removed):
            self.remove(victims)
            removed.update(victims)
            self.rest(SECOND)
        found = {"results": results, "final": {result["pod"]: self.node_of(result["pod"]) for result in results}}
        for action in self.scenario.get("actions", ()):
            self.act(action)
            self.rest(SECOND)
            found.setdefault("actionResults", []).append(self.placements())
        for result in results:
            result["events"] = self._events_of(result["pod"])
        others = sorted(set(self.pods.values()) - found["final"].keys())
        events = [{"pod": key} | event for key in others for event in self._events_of(key)]
        return found | {"victimEvents": events} if events else found

    def _create_objects(self) -> None:
        names = set()
        for obj in self.scenario["objects"]:
            self.create(obj)
            if obj["kind"] == "Node":
                names.add(obj["metadata"]["name"])
            # The scheduler does not watch Pods that have finished.
            elif obj["kind"] == "Pod" and obj.get("status", {}).get("phase") not in ("Succeeded", "Failed"):
                names.add(key_of(obj))
        self._wait("the scheduler to log all nodes and bound Pods", lambda: self.log.has_cached(names))
        self.rest(QUIET)

    def _result(self, manifest: dict[str, Any]) -> Line:
        key = key_of(manifest)
        self.create(manifest)
        outcome = self._outcome(key, manifest["spec"])
        details = self._preemption(key) if outcome == "preempting" else {}
        if outcome == "unschedulable":
            details["feasible"] = []
        elif self.log.has_bound(key):
            details |= self.log.decision(key)
        condition = shown(self.conditions.get(key))
        return {"pod": key, "outcome": outcome, "node": self.node_of(key), "condition": condition, **details}

    def _outcome(self, key: str, spec: dict[str, Any]) -> str:
        def is_decided() -> bool:
            return key in self.conditions or self.log.has_bound(key)

        is_for_others = spec.get("nodeName") or spec.get("schedulerName") not in (None, "default-scheduler")
        if is_for_others and not self.clock.becomes_true(is_decided, SECOND):
            return "preassigned" if self.node_of(key) else "ignored"
        self._wait(f"a decision on {key}", is_decided)
        if key in self.conditions and self.conditions[key].reason == "SchedulingGated":
            return "gated"
        self._wait(f"an Event about {key}", lambda: self._events_of(key))
        if key in self.nominated:
            return "preempting"
        if self.conditions:
            # The scheduler may now try the waiting Pods again, and must do so before the next Pod arrives.
            self.rest(QUIET)
        return "unschedulable" if key in self.conditions else "scheduled"

    def _preemption(self, key: str) -> Line:
        """Wait for the scheduler's asynchronous deletions, and remove the victims as a kubelet would."""
        self.rest(SECOND // 2)
        uid = next(uid for uid, pod in self.pods.items() if pod == key)
        victims = sorted(set(self.preempted(uid)))
        if self.scenario.get("victimTermination") != "atEnd":
            self.remove(victims)
            self.clock.becomes_true(lambda: self.log.has_bound(key), 15 * SECOND)
        return {"nominatedNode": self.nominated[key], "victims": victims}

    def _events_of(self, key: str) -> list[Line]:
        found = []
        for event in sorted(self.events.values(), key=lambda event: event.eventTime or ""):
            if self.pods.get(event.involvedObject.uid) != key:
                continue
            message = event.message
            for uid, pod in self.pods.items():
                message = message.replace(uid, f"<uid of {pod}>")
            series = {"seriesCount": event.series.count} if event.series else {}
            found.append(
                {"type": event.type, "reason": event.reason, "action": event.action, "message": message} | series
            )
        return found

    def clean_up(self) -> None:
        """Empty the cluster. The scenario's own Pods go first, so that a waiting one cannot take a freed node."""
        self.remove(list(self.conditions))
        for resource, namespace in sorted(self.collections, key=lambda each: each[0] != "pods"):
            self.client.delete_collection(resource, namespace, grace_period_seconds=0)
        for namespace in {key.partition("/")[0] for key in self.pods.values()}:
            self.client.delete_collection("events", namespace)


def merged(runs: list[Line]) -> Line:
    """Return the first run, with how many runs agree with each result, and what the others did instead."""
    first, comparable = runs[0], runs
    for index, result in enumerate(first["results"]):
        changes = [_changes(result, run["results"][index]) for run in comparable]
        others = [each for each in changes if each and not (each.keys() == {"node"} and "tied" in result)]
        result["runs"] = {"comparable": len(comparable), "same": len(comparable) - len(others)}
        if others:
            result["alternatives"] = _distinct(others)
        comparable = [run for run, changed in zip(comparable, changes, strict=True) if not changed]
    for field, name in (("final", "finalAlternatives"), ("actionResults", "actionAlternatives")):
        if others := [run[field] for run in comparable if run.get(field) != first.get(field)]:
            first[name] = _distinct(others)
    return first


def _changes(result: Line, other: Line) -> Line:
    return {field: other.get(field) for field in DECISIVE if other.get(field) != result.get(field)}


def _distinct(values: list[Any]) -> list[Any]:
    return [value for index, value in enumerate(values) if value not in values[:index]]
