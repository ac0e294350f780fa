"""The experiments: the targets that each one tries, and what it does to a fork."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from math import inf
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.engine.network.load import Load
from k8slab.errors import CommandError
from k8slab.explain.analysis.behaviour.requests import stop_loads
from k8slab.explain.analysis.commands import compact
from k8slab.explain.analysis.fields import condition, field
from k8slab.explain.analysis.graph import Key
from k8slab.explain.analysis.template import ROLLED_OUT, ZONE, is_control_plane, is_ready
from k8slab.explain.analysis.workloads import pods_of
from k8slab.explain.chaos import options
from k8slab.explain.chaos.application import Application
from k8slab.explain.chaos.forks import Lab, advance, wait_for, workload_graph
from k8slab.explain.chaos.traffic import client_node
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import Container, Pod

#: In seconds: the time that an operation may take, and how long a bad version stays, a drained node stays cordoned,
#: and a failed node stays off at least and at most. Its Pods are evicted after 350 seconds.
DEADLINE, BAD_VERSION, MAINTENANCE, OUTAGE, LONGEST_OUTAGE = 600, 60, 120, 420, 3600
#: Errors have ended if no request was lost for this many seconds.
QUIET = 30
_CRASHES, _HANGS = Program(ready_after="1h", runs_for="5s", exit_code=1), Program(ready_after="24h")


class Disruption(NamedTuple):
    """One run of an experiment.

    Attributes:
        workloads: The workloads that it disrupts.
        pods: The Pods that it stops.
        nodes: The nodes that it drains or powers off.
        obstacle: Why it cannot be run, or "".
    """

    experiment: str
    target: str
    workloads: tuple[Key, ...] = ()
    pods: tuple[Any, ...] = ()
    nodes: tuple[str, ...] = ()
    obstacle: str = ""


class Unfinished(NamedTuple):
    """A workload for which an operation did not end as it should, and a sentence that says so."""

    key: Key
    text: str
    blocks_drain: bool = False


def zones(app: Application) -> dict[str, list[str]]:
    """Return the names of the worker nodes in each zone."""
    found: dict[str, list[str]] = {}
    for node in app.graph.all("Node"):
        if (zone := (node.metadata.labels or {}).get(ZONE)) and not is_control_plane(node):
            found.setdefault(zone, []).append(node.metadata.name)
    return found


def disruptions(app: Application, name: str) -> list[Disruption]:
    """Return the runs of an experiment. There is at least one, which may say why the experiment cannot be run."""
    if name == options.DELETE_POD:
        return [Disruption(name, app.name(key), (key,), (pod,)) for key in app.pods for pod in _distinct_pods(app, key)]
    if name in options.ROLLOUTS:
        return [
            Disruption(name, app.name(key), (key,), tuple(pods), obstacle=_rollout_obstacle(app, key))
            for key, pods in app.pods.items()
        ]
    if name not in options.EXPERIMENTS:
        return [Disruption(name, "cluster", tuple(app.pods))]
    if name == options.ZONE_FAILURE:
        groups = {f"zone/{zone}": nodes for zone, nodes in zones(app).items()}
        obstacle = _("The application's nodes have no zones.")
    else:
        groups = {f"node/{one.metadata.name}": [one.metadata.name] for one in app.graph.all("Node")}
        obstacle = _("The application runs on no worker node.")
    return list(_on_nodes(app, name, groups)) or [Disruption(name, "cluster", obstacle=obstacle)]


def _distinct_pods(app: Application, key: Key) -> list[Any]:
    """Return all Pods of a workload if they can differ in their data or clients, or else one of them."""
    services = (app.graph.objects[one.service] for one in app.served_by(key) if one.service)
    policies = {policy for one in services for policy in (one.spec.sessionAffinity, one.spec.internalTrafficPolicy)}
    can_differ = key.kind == "StatefulSet" or app.records.get(key) or app.files[key] or policies & {"ClientIP", "Local"}
    return app.pods[key] if can_differ else app.pods[key][:1]


def _rollout_obstacle(app: Application, key: Key) -> str:
    obj = app.graph.objects[key]
    strategy = field(obj, "spec.updateStrategy")
    if key.kind not in ROLLED_OUT:
        text = _("`{name}` has no rollouts, because it is not a Deployment, StatefulSet or DaemonSet.")
    elif field(obj, "spec.paused"):
        text = _("`{name}` is paused, so a new version would not replace its Pods.")
    elif field(strategy, "type") == "OnDelete" or field(strategy, "rollingUpdate.partition"):
        text = _("The `updateStrategy` of `{name}` keeps a new version from replacing all its Pods.")
    else:
        return ""
    return text.format(name=app.name(key))


def _on_nodes(app: Application, name: str, groups: dict[str, list[str]]) -> Iterator[Disruption]:
    for target, nodes in groups.items():
        hit = [(key, pod) for key, pods in app.pods.items() for pod in pods if pod.spec.nodeName in nodes]
        keys, has_client = tuple(dict(hit)), client_node(app.lab) in nodes
        if has_client and any(key.kind != "DaemonSet" for key in keys):
            text = _(
                "This node also runs the control plane and the test's client. Run the application on worker nodes."
            )
            yield Disruption(name, target, keys, obstacle=text)
        elif keys and not has_client:
            pods = tuple(pod for key, pod in hit if name != options.DRAIN or key.kind != "DaemonSet")
            yield Disruption(name, target, keys, pods, tuple(nodes))


def disrupt(fork: Lab, app: Application, run: Disruption) -> list[Unfinished]:
    """Disrupt a fork, and wait until the application has recovered."""
    if function := app.options.experiments.get(run.experiment):
        _call(function, fork)
        # The function may leave a node off for good, so the requests and the data decide, not the number of replicas.
        advance(fork, 60)
        wait_for(fork, app.pods, DEADLINE)
        return []
    if unfinished := _ACTIONS[run.experiment](fork, app, run):
        return unfinished
    is_rollout = run.experiment == options.ROLLOUT
    waiting = wait_for(fork, app.pods, DEADLINE + 60 * len(run.pods), run.pods if is_rollout else ())
    text = _("The rollout of `{name}` did not finish.") if is_rollout else _("`{name}` did not recover.")
    return [Unfinished(key, text.format(name=app.name(key))) for key in waiting]


def is_quiet(fork: Lab, load: Load) -> bool:
    """Return whether a load has lost no request recently."""
    return all(one.last < (load.ended or fork.cluster.clock.now) - QUIET * SECOND for one in load.result().losses)


def _call(function: Callable[..., Any], fork: Lab) -> None:
    """Run a user's experiment. Raises CommandError if it leaves nothing to measure."""
    cluster = fork.cluster
    loads, inputs, writes = cluster.senders.running, len(cluster.journal), len(cluster.trace.writes)
    if getattr(output := function(fork), "exit_code", 0):
        raise CommandError(output.stderr.strip())
    if any(load not in fork.cluster.senders.running for load in loads):
        raise CommandError(_("The experiment stopped the test traffic."))
    kinds = {entry.kind for entry in cluster.journal.entries[inputs:]} - {"advance"}
    if not kinds or (kinds == {"request"} and len(cluster.trace.writes) == writes):
        raise CommandError(_("The experiment changed nothing on its fork."))


def _kubectl(fork: Lab, *words: str) -> None:
    if (output := fork.kubectl(list(words), echo=False)).exit_code:
        raise CommandError(output.stderr.strip())


def _delete(fork: Lab, pod: Pod, *flags: str) -> None:
    where = pod.metadata.name or "", "-n", pod.metadata.namespace or ""
    _kubectl(fork, "delete", "pod", *where, "--wait=false", "--ignore-not-found", *flags)


def _delete_pod(fork: Lab, _app: Application, run: Disruption) -> list[Unfinished]:
    _delete(fork, run.pods[0])
    return []


def _rollout(fork: Lab, _app: Application, run: Disruption) -> list[Unfinished]:
    key = run.workloads[0]
    _kubectl(fork, "rollout", "restart", str(key).lower(), "-n", key.namespace)
    return []


def _bad_rollout(fork: Lab, app: Application, run: Disruption) -> list[Unfinished]:
    """Roll out a version that crashes, then one that runs and never serves, and roll back."""
    key = run.workloads[0]
    pod = run.pods[0]
    end = fork.now + BAD_VERSION
    name, view = pod.spec.containers[app.server(key)[0]].name, app.table.view
    specs = app.graph.objects[key].spec.template.spec.containers
    container = next((one for one in specs if one.name == name), specs[0])
    # A bad version must get as much time to become ready as the good one took, or a late probe would pass.
    start_up = view.age(pod.metadata.creationTimestamp) - view.age(condition(pod, "Ready", "True").lastTransitionTime)
    versions = {"broken": _CRASHES, "hanging": _HANGS} if app.served_by(key) else {"broken": _CRASHES}
    for suffix, program in versions.items():
        # The image keeps its registry, because an admission policy may allow only that one.
        image = re.sub(r"(:[^/@]*)?(@.*)?$", "", container.image, count=1) + f"-{suffix}:2"
        fork.images[image] = program
        _roll_out(fork, key, container.replace(image=image, imagePullPolicy="IfNotPresent", command=None, args=None))
        advance(fork, BAD_VERSION / 2)
        advance(fork, min(start_up + 15, DEADLINE) - BAD_VERSION / 2 if _old_pods(fork, run) else 0)
        if len(_old_pods(fork, run)) == len(pods_of(workload_graph(fork), key)) == len(run.pods):
            raise CommandError(_("No Pod of the new version was created."))
        if not _old_pods(fork, run):
            break
    advance(fork, end - fork.now)
    has_old = bool(_old_pods(fork, run))
    _roll_out(fork, key, container)
    if has_old or app.served_by(key) or app.objective(run.experiment, key).downtime >= BAD_VERSION:
        return []
    return [Unfinished(key, _("No Pod of the old version of `{name}` kept running.").format(name=app.name(key)))]


def _old_pods(fork: Lab, run: Disruption) -> list[Any]:
    """Return the Pods of a run that are still ready."""
    old = {pod.metadata.uid for pod in run.pods}
    return [pod for pod in pods_of(workload_graph(fork), run.workloads[0]) if pod.metadata.uid in old and is_ready(pod)]


def _roll_out(fork: Lab, key: Key, container: Container) -> None:
    fields = {name: getattr(container, name) for name in ("name", "image", "imagePullPolicy", "command", "args")}
    patch = compact({"spec": {"template": {"spec": {"containers": [fields]}}}})
    _kubectl(fork, "patch", str(key).lower(), "-n", key.namespace, "-p", patch)
    # A StatefulSet does not replace a Pod that is not ready, even after a rollback.
    for pod in pods_of(workload_graph(fork), key) if key.kind == "StatefulSet" else ():
        if any(one.image.endswith(("-broken:2", "-hanging:2")) for one in pod.spec.containers):
            _delete(fork, pod)


def _drain(fork: Lab, app: Application, run: Disruption) -> list[Unfinished]:
    flags = ("--ignore-daemonsets", "--delete-emptydir-data", "--force", f"--timeout={DEADLINE}s")
    fork.kubectl(["drain", *run.nodes, *flags], echo=False)
    # The exit code is not used, because the Pods of another application can block the drain too.
    graph, evicted = workload_graph(fork), {pod.metadata.uid for pod in run.pods}
    if left := [key for key in run.workloads if any(pod.metadata.uid in evicted for pod in pods_of(graph, key))]:
        text = _("The drain did not finish: a Pod of `{name}` was still on the node after 10 minutes.")
        return [Unfinished(key, text.format(name=app.name(key)), blocks_drain=True) for key in left]
    wait_for(fork, app.pods, MAINTENANCE)
    _kubectl(fork, "uncordon", *run.nodes)
    return []


def _outage(fork: Lab, app: Application, run: Disruption) -> list[Unfinished]:
    """Power off nodes for longer than any objective allows errors, so that their return cannot make a run pass."""
    cluster, objectives = fork.cluster, {key: app.objective(run.experiment, key) for key in run.workloads}
    allowed = max([OUTAGE, *(one.downtime for one in objectives.values() if one.downtime < inf)])
    end, latest = fork.now + min(allowed, LONGEST_OUTAGE) + QUIET, fork.now + OUTAGE + DEADLINE
    for node in run.nodes:
        cluster.faults.fail_node(node)
    advance(fork, OUTAGE)
    graph = workload_graph(fork)
    for pod in (pod for key, one in objectives.items() if one.force_delete for pod in pods_of(graph, key)):
        if pod.spec.nodeName in run.nodes and pod.metadata.deletionTimestamp:
            _delete(fork, pod, "--force")
    while fork.now < end and not all(is_quiet(fork, load) for load in cluster.senders.running):
        advance(fork, QUIET / 3)
        # A replacement that is still starting may end the errors, so it gets time for that.
        pods = (pod for key in run.workloads for pod in pods_of(workload_graph(fork), key))
        if any(pod.spec.nodeName not in (None, *run.nodes) and not is_ready(pod) for pod in pods):
            end = max(end, min(fork.now + 2 * QUIET, latest))
    stop_loads(fork)
    for node in run.nodes:
        cluster.faults.recover_node(node)
    return []


_ACTIONS = {
    options.DELETE_POD: _delete_pod,
    options.ROLLOUT: _rollout,
    options.BAD_ROLLOUT: _bad_rollout,
    options.DRAIN: _drain,
    options.NODE_FAILURE: _outage,
    options.ZONE_FAILURE: _outage,
}
