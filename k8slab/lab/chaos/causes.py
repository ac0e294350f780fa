"""The causes of failed runs, each with the change that should remove it. A rule needs evidence from the run."""

from __future__ import annotations

import posixpath
import shlex
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any, NamedTuple

from k8slab.api.codec import to_dict
from k8slab.containers.assumptions import Fact
from k8slab.diagnosis import assumptions
from k8slab.diagnosis.fields import field
from k8slab.diagnosis.graph import POD_SPECS, Key, key_of
from k8slab.i18n import _, translate_engine
from k8slab.lab.chaos import measurement, options
from k8slab.lab.chaos.application import Application
from k8slab.lab.chaos.experiments import Disruption
from k8slab.lab.chaos.measurement import Failure, Outcome, place_of
from k8slab.lab.chaos.workloads import HOSTNAME, ZONE, is_control_plane
from k8slab.network.load import TIMED_OUT
from k8slab.network.request_trace import parse

#: The new values of fields by their paths, for each object. None removes a field, or a whole object.
Edits = Mapping[Key, Mapping[str, Any] | None]
#: The seconds for which a suggested preStop hook waits.
PRE_STOP = 5
_GENERATED = ("nodeName", "priority", "preemptionPolicy", "serviceAccount", "terminationMessagePath")


class Cause(NamedTuple):
    """Why a run failed, the lesson about it, what to do, and the edits that do it if they are known."""

    text: str
    lesson: str = ""
    advice: str = ""
    edits: Edits = {}
    name: str = ""
    question: str = ""

    @property
    def sentence(self) -> str:
        """The cause with the name of its workload."""
        return self.text.replace("{name}", self.name)


def causes_of(app: Application, outcome: Outcome) -> list[Cause]:
    """Return the causes of a run's failures, the most serious first."""
    found = []
    # The fix for a workload's most serious failure often changes its other failures, so only that one is explained.
    first = {one.key: one.kind for one in reversed(outcome.failures)}
    for failure in (one for one in outcome.failures if one.kind == first[one.key]):
        for one in _Rules(app, outcome.run, failure, failure.key).causes() if failure.key else ():
            found.append(one._replace(name=app.name(failure.key)))
    losses = [loss for one in outcome.failures for loss in one.losses]
    if losses and not found:
        most = max(losses, key=lambda one: one.requests)
        text = _("Most of the lost requests failed at `{place}` ({reason}).")
        return [Cause(text.format(place=most.place or "DNS", reason=translate_engine(most.why)), "debugging")]
    return found


class _Rules:
    """The rules for one failure of one workload. In their texts, ``{name}`` stands for the workload."""

    def __init__(self, app: Application, run: Disruption, failure: Failure, key: Key) -> None:
        self.app, self.run, self.failure, self.key = app, run, failure, key
        self.obj, self.pods, self.prefix = app.graph.objects[key], app.pods[key], POD_SPECS[key.kind]
        self.data = to_dict(self.obj)
        self.spec = field(self.data, self.prefix)
        self.index, self.port = app.server(key)
        self.container = self.pods[0].spec.containers[self.index].name
        self.survivors = [pod for pod in self.pods if pod not in run.pods]
        claims = (app.graph.get("PersistentVolumeClaim", key.namespace, name) for name in app.claims(key))
        has_disk = any({"ReadWriteOnce", "ReadWriteOncePod"} & {*field(one, "spec.accessModes", ())} for one in claims)
        self.has_data = (key in app.databases and key not in app.followers) or has_disk or bool(app.files[key])
        self.has_data |= app.is_placeholder(key) and app.has_data_volume(key)

    def causes(self) -> Iterator[Cause]:
        """Yield the causes of the failure."""
        kind = self.failure.kind
        if self.key.kind == "Pod" and self.run.pods:
            yield self._bare_pod()
        elif kind == measurement.DATA:
            yield self._assuming(Fact.KIND, self._volume()) if self.key in self.app.databases else self._volume()
        elif kind == measurement.UNREPLICATED:
            text = _("`{name}` does not replicate its data, so each replica is a separate database.")
            advice = _("Run one replica of `{name}`, or set up the database's own replication.")
            yield self._assuming(Fact.KIND, Cause(text, "storage", advice))
        elif kind == measurement.BLOCKED:
            yield self._budget() or self._unfinished()
        elif kind == measurement.UNFINISHED:
            is_bad = self.run.experiment == options.BAD_ROLLOUT
            yield (self._no_replica_left() or self._readiness()) if is_bad else self._unfinished()
        elif cause := self._no_replica_left() or self._single_route() or self._unready_endpoints():
            yield cause
        else:
            # If some loss is allowed, the removal of the main cause may be enough.
            is_strict = not self.app.objective(self.run.experiment, self.key).lost
            yield from islice(self._lost_at_pods(), None if is_strict else 1)

    def _template(self, changes: Mapping[str, Any]) -> Edits:
        return {self.key: {f"{self.prefix}.{path}": value for path, value in changes.items()}}

    def _assuming(self, fact: Fact, cause: Cause) -> Cause:
        """Return a cause that rests on a fact about the server. If that is assumed, its fix is a question."""
        known = self.app.table.view.knowledge(self.pods[0], self.container)
        if known is None or not known.assumes(fact):
            return cause
        remark = {
            Fact.START_UP: _("This rests on the assumed start-up time."),
            Fact.SHUTDOWN: _("This rests on the assumed shutdown."),
            Fact.CPU: _("This rests on the assumed CPU time per request."),
            Fact.KIND: _("This rests on the assumed behaviour of its image."),
        }[fact]
        return cause._replace(text=f"{cause.text} {remark}", question=assumptions.question(fact))

    def _new_key(self, kind: str, name: str) -> Key:
        key = Key(kind, self.key.namespace, name)
        return self._new_key(kind, f"{name}-2") if key in self.app.graph.objects else key

    def _scaled(self, text: str, lesson: str) -> Cause:
        """Return a cause whose fix is one more replica, unless the replicas would not share their data."""
        if self.has_data or self.key.kind == "DaemonSet":
            return Cause(text, lesson)
        count, scalers = len(self.pods) + 1, self.app.graph.all("HorizontalPodAutoscaler", self.key.namespace)
        edits: Edits = {self.key: {"spec.replicas": count}}
        for one in scalers:
            if (one.spec.scaleTargetRef.kind, one.spec.scaleTargetRef.name) == (self.key.kind, self.key.name):
                edits = {key_of(one): {"spec.minReplicas": count, "spec.maxReplicas": max(count, one.spec.maxReplicas)}}
        question = _("Can `{name}` run as several replicas?") if self.app.is_placeholder(self.key) else ""
        return Cause(text, lesson, _("Run more replicas of `{name}`."), edits, question=question)

    def _bare_pod(self) -> Cause:
        text = _("`{name}` has no controller, so nothing replaces it.")
        advice, labels = (
            _("Replace `{name}` with a Deployment."),
            self.data["metadata"].get("labels") or {"app": self.key.name},
        )
        template = {"metadata": {"labels": labels}, "spec": written_pod_spec(self.spec) | {"restartPolicy": "Always"}}
        created = {
            "apiVersion": "apps/v1",
            "spec": {"replicas": 1, "selector": {"matchLabels": labels}, "template": template},
        }
        return Cause(text, "controllers", advice, {self._new_key("Deployment", self.key.name): created, self.key: None})

    def _budget(self) -> Cause | None:
        graph = self.app.graph
        budgets = [
            one for one in graph.all("PodDisruptionBudget", self.key.namespace) if self.pods[0] in graph.pods(one)
        ]
        if budgets[1:]:
            text = _(
                "Several PodDisruptionBudgets select the Pods of `{name}`, so the API server refuses to evict them."
            )
            return Cause(
                text, "nodes", _("Keep one PodDisruptionBudget for `{name}`."), dict.fromkeys(map(key_of, budgets[1:]))
            )
        if not budgets or field(budgets[0], "status.disruptionsAllowed"):
            return None
        text = _("The PodDisruptionBudget of `{name}` allows no eviction, even when all replicas are ready.")
        if budgets[0].spec.minAvailable == 1 and not self.has_data:
            return self._scaled(text, "nodes")
        edits = {key_of(budgets[0]): {"spec.minAvailable": None, "spec.maxUnavailable": 1}}
        return Cause(text, "nodes", _("Let the budget of `{name}` allow one unavailable Pod."), edits)

    def _unfinished(self) -> Cause:
        text = self.failure.diagnosed or _("The Pods of `{name}` were not replaced by ready ones in time.")
        if self.run.experiment != options.ROLLOUT or self.key.kind != "Deployment" or self._unavailable():
            return Cause(text, "debugging")
        advice = _("Let a rollout of `{name}` stop one old Pod before it starts a new one.")
        return Cause(text, "rollouts", advice, self._strategy(surge=0, unavailable=1))

    def _unavailable(self) -> int:
        """Return the number of replicas that a rollout may stop before a new one is ready."""
        strategy = field(self.obj, "spec.strategy") or field(self.obj, "spec.updateStrategy")
        value = "100%" if strategy.type == "Recreate" else field(strategy, "rollingUpdate.maxUnavailable", 1)
        count = int(value[:-1]) * len(self.pods) // 100 if isinstance(value, str) else int(value)
        return count or int(field(strategy, "rollingUpdate.maxSurge") in (0, "0%"))

    def _strategy(self, surge: int, unavailable: int) -> Edits:
        path = "spec.strategy" if self.key.kind == "Deployment" else "spec.updateStrategy"
        if surge and (present := field(self.obj, f"{path}.rollingUpdate.maxSurge", 0)) not in (0, "0%"):
            surge = present
        return {
            self.key: {
                path: {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}
            }
        }

    def _no_replica_left(self) -> Cause | None:
        is_rollout = self.run.experiment in options.ROLLOUTS
        if self.survivors or (is_rollout and self._unavailable() < len(self.pods)):
            return None
        if len(self.pods) == 1 and self.has_data:
            return self._single_instance()
        if is_rollout and self.key.kind != "StatefulSet":
            text = _("The update strategy of `{name}` stops all old Pods before a new one is ready.")
            advice = _("Use a rolling update with `maxUnavailable: 0` for `{name}`.")
            is_open = field(self.obj, "spec.strategy.type") == "Recreate" and self.app.is_placeholder(self.key)
            question = _("Can two versions of `{name}` run at the same time?") if is_open else ""
            return Cause(text, "rollouts", advice, self._strategy(surge=1, unavailable=0), question=question)
        if self.run.nodes and (cause := self._nowhere_else()):
            return cause
        if len(self.pods) == 1:
            text = _("`{name}` has one replica, so nothing answers until its replacement is ready.")
            return self._scaled(
                text, "node-failure" if self.run.experiment in options.OUTAGES else "scaling-and-updates"
            )
        return self._spread() if self.run.nodes else None

    def _single_instance(self) -> Cause:
        text = _("`{name}` is a single instance with its own data, so it is unavailable while its Pod is replaced.")
        return Cause(
            text,
            "storage",
            _("Allow `{name}` a downtime in the objectives, or set up replication with failover."),
        )

    def _nowhere_else(self) -> Cause | None:
        others = [one for one in self.app.graph.all("Node") if one.metadata.name not in self.run.nodes]
        others = [one for one in others if not is_control_plane(one) and not field(one, "spec.unschedulable")]
        if not others:
            return Cause(
                _("The cluster has no other worker node for the Pods of `{name}`."), "nodes", _("Add a worker node.")
            )
        selector = self.spec.get("nodeSelector", {}).items()
        if self.spec.get("nodeName") or not any(selector <= dict(one.metadata.labels or {}).items() for one in others):
            text = _("The `nodeSelector` or `nodeName` of `{name}` allows no other node.")
            edits = self._template({"nodeSelector": None, "nodeName": None})
            return Cause(text, "placement-and-limits", _("Let `{name}` run on other nodes."), edits)
        return None

    def _spread(self) -> Cause:
        is_zone = self.run.experiment == options.ZONE_FAILURE
        text = (
            _("All replicas of `{name}` run in one zone.")
            if is_zone
            else _("All replicas of `{name}` run on one node.")
        )
        constraint = {
            "maxSkew": 1,
            "topologyKey": ZONE if is_zone else HOSTNAME,
            "whenUnsatisfiable": "DoNotSchedule",
            "nodeTaintsPolicy": "Honor",
            "labelSelector": self.data["spec"]["selector"],
        } | ({"matchLabelKeys": ["pod-template-hash"]} if self.key.kind == "Deployment" else {})
        present = self.spec.get("topologySpreadConstraints", [])
        kept = [one for one in present if one["topologyKey"] != constraint["topologyKey"]]
        changes: dict[str, Any] = {"topologySpreadConstraints": [*kept, constraint]}
        advice = _("Spread the replicas of `{name}` with a topology spread constraint.")
        required = (
            f"affinity.{kind}.requiredDuringSchedulingIgnoredDuringExecution"
            for kind in ("podAffinity", "nodeAffinity")
        )
        # A node affinity may allow enough nodes, so it is removed only after the constraint has not helped.
        if paths := [one for one in required if field(self.spec, one) and ("pod" in one or constraint in present)]:
            changes, advice = dict.fromkeys(paths), _("Let `{name}` run on other nodes.")
        return Cause(text, "outage-zone" if is_zone else "placement-and-limits", advice, self._template(changes))

    def _single_route(self) -> Cause | None:
        """Explain a loss by a Service or an address that does not lead to the remaining replicas."""
        graph, stacks = self.app.graph, self.app.lab.cluster.cni.stacks
        failed = self.run.nodes if self.run.experiment in options.OUTAGES else ()
        for one in self.app.served_by(self.key):
            if any(parse(one.url).hostname in (node, stacks[node].address) for node in failed):
                return Cause(_("The entry point is the address of the node that failed."), "services")
            selected = graph.pods(graph.objects[one.service]) if one.service else []
            if len(selected) == 1 and selected[0] in self.run.pods and self.pods[1:]:
                return Cause(
                    _("A Service selects only one Pod of `{name}`, and no other replica takes over."), "services"
                )
        return None

    def _unready_endpoints(self) -> Cause | None:
        for one in self.app.served_by(self.key):
            if one.service and self.app.graph.objects[one.service].spec.publishNotReadyAddresses:
                text = _("The Service of `{name}` also sends requests to Pods that are not ready.")
                edits = {one.service: {"spec.publishNotReadyAddresses": None}}
                return Cause(
                    text, "services", _("Remove `publishNotReadyAddresses` from the Service of `{name}`."), edits
                )
        return None

    def _lost_at_pods(self) -> Iterator[Cause]:
        """Yield the causes of the losses at Pods that start, stop or stay, starting with the most requests."""
        old, staying = ({place_of(pod) for pod in each} for each in (self.pods, self.survivors))
        has_probe = field(self.spec, f"containers[{self.index}].readinessProbe")
        for loss in sorted(self.failure.losses, key=lambda one: -one.requests):
            if not loss.place.startswith("pod/"):
                continue
            if loss.place in staying:
                if loss.why == TIMED_OUT and self.run.pods:
                    text = _("The remaining replicas of `{name}` cannot handle the load.")
                    yield self._assuming(Fact.CPU, self._scaled(text, "scaling-and-updates"))
            elif any(one.why == loss.why and one.place in staying for one in self.failure.losses):
                continue  # the Pods that stayed failed in the same way, so starting or stopping is not the cause
            # A StatefulSet's new Pod has the name of the old one.
            elif loss.place not in old or (self.key.kind == "StatefulSet" and not has_probe):
                # The lab defines the bad version, so its start is known.
                is_bad = self.run.experiment == options.BAD_ROLLOUT
                yield self._readiness() if is_bad else self._assuming(Fact.START_UP, self._readiness())
            elif self.run.experiment not in options.OUTAGES:
                yield self._assuming(Fact.SHUTDOWN, self._termination())

    def _readiness(self) -> Cause:
        path = f"containers[{self.index}].readinessProbe"
        if not self.port:
            text = _(
                "A new Pod of `{name}` counts as available as soon as it starts, so the rollout stops the old ones."
            )
            return Cause(
                text, "rollouts", _("Set `minReadySeconds` for `{name}`."), {self.key: {"spec.minReadySeconds": 10}}
            )
        url = parse(self.app.served_by(self.key)[0].url)
        probe: dict[str, Any] = {"tcpSocket": {"port": self.port}}
        # An HTTP probe of a page that calls a back end would turn the back end's outage into one of this workload.
        if url.scheme == "http" and any(one.why.startswith("status") for one in self.failure.losses):
            probe = {"httpGet": {"path": url.path or "/", "port": self.port}}
        if field(self.spec, path):
            text = _("The readiness probe of `{name}` succeeds while a new Pod cannot answer requests.")
        else:
            text = _("`{name}` has no readiness probe, so a new Pod gets requests before it can answer them.")
        return Cause(
            text,
            "rollouts",
            _("Give `{name}` a readiness probe on the serving port."),
            self._template({path: probe}),
        )

    def _termination(self) -> Cause:
        path, changes = f"containers[{self.index}].lifecycle.preStop", dict[str, Any]()
        hook = field(self.spec, path)
        # The hook must leave the application half of the remaining grace period for its shutdown.
        spare = self.spec.get("terminationGracePeriodSeconds", 30) - field(hook, "sleep.seconds", 0)
        if (delay := min(PRE_STOP, spare // 2)) < 1:
            text = _("The grace period of `{name}` is so short that a Pod is killed while it still gets requests.")
            return Cause(
                text,
                "rollouts",
                _("Give `{name}` a longer grace period."),
                self._template({"terminationGracePeriodSeconds": 30}),
            )
        text = _("A terminating Pod of `{name}` stops answering before its clients have stopped sending it requests.")
        view, command = self.app.table.view, field(hook, "exec.command", ())
        delayed = ["sh", "-c", f"sleep {delay}; {shlex.join(command)}"]
        if missing := view.missing_program(self.pods[0], self.container, command):
            return self._failed_hook(path, missing, delay)
        # The user's own hook may do necessary work, so it is not replaced.
        if not hook or "sleep" in hook:
            changes[path] = {"sleep": {"seconds": field(hook, "sleep.seconds", 0) + delay}}
        elif command and not view.missing_program(self.pods[0], self.container, delayed):
            changes[f"{path}.exec.command"] = delayed
        return Cause(
            text,
            "rollouts",
            _("Delay the shutdown of `{name}` with a `preStop` hook."),
            self._template(changes) if changes else {},
        )

    def _failed_hook(self, path: str, program: str, delay: int) -> Cause:
        text = _("The `preStop` hook of `{name}` fails, because `{program}` is not found, so it delays nothing.")
        advice = _("Give `{name}` a `preStop` hook with the `sleep` action, which needs no program.")
        edits = self._template({path: {"sleep": {"seconds": delay}}})
        cause = Cause(text.replace("{program}", program), "rollouts", advice, edits)
        known = self.app.table.view.knowledge(self.pods[0], self.container)
        if known is None or not known.assumes(Fact.PROGRAMS, program):
            return cause
        assumed = assumptions.statement([known], [Fact.PROGRAMS], self.pods[0], program)
        return cause._replace(text=f"{cause.text} {assumed}", question=assumptions.question(Fact.PROGRAMS))

    def _volume(self) -> Cause:
        database = self.app.databases.get(self.key)
        paths = database.paths(self.app.lab, self.pods[0]) if database else list(self.app.files[self.key])
        usual = database.client.directory if database and database.client else ""
        path = paths[-1] if paths else f"{usual}/"
        if path.startswith("/run/"):
            text = _("`{name}` keeps its data only in memory.")
            return Cause(
                text,
                "storage",
                _("Turn on persistence in `{name}`. For a cache, set the objective `keep_data` to false."),
            )
        names = [one["name"] for one in self.spec["containers"]]
        index = names.index(database.container) if database and database.container in names else self.index
        directory = usual if usual and path.startswith(f"{usual}/") else posixpath.dirname(path)
        cause = self._mount(f"containers[{index}].volumeMounts", path, directory)
        return cause._replace(text=cause.text.replace("{path}", directory))

    def _mount(self, place: str, path: str, directory: str) -> Cause:
        """Explain why the file at a path was lost, given the place of its container's volume mounts."""
        mounts, volumes = field(self.spec, place, []), self.spec.get("volumes", [])
        sources = {one.name: one for one in self.pods[0].spec.volumes or ()}
        covering = [one for one in mounts if path.startswith(one["mountPath"].rstrip("/") + "/")]
        mount = max(covering, key=lambda one: len(one["mountPath"]), default=None)
        claimed = [one for one in mounts if sources[one["name"]].persistentVolumeClaim]
        if mount in claimed:
            return Cause(
                _("The new Pod of `{name}` did not find the earlier data on its volume at `{path}`."), "storage"
            )
        if claimed and not mount:
            text = _("`{name}` writes its data to `{path}`, but its persistent volume is mounted elsewhere.")
            edits = self._template({f"{place}[{mounts.index(claimed[0])}].mountPath": directory})
            return Cause(text, "storage", _("Mount the volume of `{name}` at its data directory."), edits)
        if not mount:
            text = _("`{name}` keeps `{path}` in the container's file system, which is deleted with the container.")
        elif sources[mount["name"]].hostPath:
            text = _("`{name}` keeps `{path}` on a `hostPath` volume, which stays behind on the old node.")
        else:
            text = _(
                "`{name}` keeps `{path}` on an ephemeral volume such as `emptyDir`, which is deleted with the Pod."
            )
        if self.pods[1:] or directory == "/":
            return Cause(
                text,
                "storage",
                _("Keep the data of `{name}` in a database, or in a StatefulSet with `volumeClaimTemplates`."),
            )
        claim = self._new_key("PersistentVolumeClaim", f"{self.key.name}-data")
        volume = {"name": mount["name"] if mount else claim.name, "persistentVolumeClaim": {"claimName": claim.name}}
        changes = {"volumes": [*(one for one in volumes if one["name"] != volume["name"]), volume]}
        changes |= {} if mount else {place: [*mounts, {"name": claim.name, "mountPath": directory}]}
        return Cause(
            text,
            "storage",
            _("Keep the data of `{name}` on a PersistentVolumeClaim."),
            self._with_claim(claim, changes),
        )

    def _with_claim(self, claim: Key, changes: Mapping[str, Any]) -> Edits:
        spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        # A rolling update would run two servers on the same files.
        strategy = {"spec.strategy": {"type": "Recreate"}} if self.key.kind == "Deployment" else {}
        return {claim: {"apiVersion": "v1", "spec": spec}, self.key: {**self._template(changes)[self.key], **strategy}}


def written_pod_spec(value: Any) -> Any:
    """Return a Pod's spec without the node, the token volume and the tolerations that Kubernetes has added."""
    if isinstance(value, list):
        added = ("kube-api-access-", "node.kubernetes.io/")
        return [
            written_pod_spec(one) for one in value if not str(field(one, "name") or field(one, "key")).startswith(added)
        ]
    if isinstance(value, dict):
        kept = {name: written_pod_spec(one) for name, one in value.items() if name not in _GENERATED}
        return {name: one for name, one in kept.items() if one != []}
    return value
