"""The experiments: the targets that each one tries, and what it does to a fork."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from k8slab.diagnosis.fields import field
from k8slab.diagnosis.graph import Key
from k8slab.diagnosis.rules.template import ROLLED_OUT, is_ready
from k8slab.errors import CommandError
from k8slab.i18n import _
from k8slab.lab.chaos import options
from k8slab.lab.chaos.application import Application
from k8slab.lab.chaos.traffic import client_node
from k8slab.lab.chaos.workloads import ZONE, advance, is_control_plane, pods_of, wait_for, workload_graph
from k8slab.runtime.program import Program
from k8slab.sim.clock import SECOND

#: In seconds: the time that an operation may take, and how long a bad version stays, a drained node stays cordoned,
#: and a failed node stays off. The last exceeds the 350 seconds after which Pods are evicted.
DEADLINE, BAD_VERSION, MAINTENANCE, OUTAGE = 600, 60, 120, 420
#: Errors have ended if no request was lost for this many seconds.
QUIET = 30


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
    is_sticky = any(
        one.spec.sessionAffinity == "ClientIP" or one.spec.internalTrafficPolicy == "Local" for one in services
    )
    can_differ = key.kind == "StatefulSet" or app.records.get(key) or app.files[key] or is_sticky
    return app.pods[key] if can_differ else app.pods[key][:1]


def _rollout_obstacle(app: Application, key: Key) -> str:
    obj = app.graph.objects[key]
    if key.kind not in ROLLED_OUT:
        text = _("`{name}` has no rollouts, because it is not a Deployment, StatefulSet or DaemonSet.")
    elif field(obj, "spec.paused"):
        text = _("`{name}` is paused, so a new version would not replace its Pods.")
    elif field(obj, "spec.updateStrategy.type") == "OnDelete" or field(
        obj, "spec.updateStrategy.rollingUpdate.partition"
    ):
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


def disrupt(fork: Any, app: Application, run: Disruption) -> list[Unfinished]:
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


def is_quiet(fork: Any, load: Any) -> bool:
    """Return whether a load has lost no request recently."""
    return all(one.last < (load.ended or fork.clock.now) - QUIET * SECOND for one in load.result().losses)


def _call(function: Callable[..., Any], fork: Any) -> None:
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


def _kubectl(fork: Any, *words: str) -> None:
    if (output := fork.kubectl(list(words), echo=False)).exit_code:
        raise CommandError(output.stderr.strip())


def _delete(fork: Any, pod: Any) -> None:
    _kubectl(
        fork, "delete", "pod", pod.metadata.name, "-n", pod.metadata.namespace, "--wait=false", "--ignore-not-found"
    )


def _delete_pod(fork: Any, _app: Application, run: Disruption) -> list[Unfinished]:
    _delete(fork, run.pods[0])
    return []


def _rollout(fork: Any, _app: Application, run: Disruption) -> list[Unfinished]:
    key = run.workloads[0]
    _kubectl(fork, "rollout", "restart", str(key).lower(), "-n", key.namespace)
    return []


def _bad_rollout(fork: Any, app: Application, run: Disruption) -> list[Unfinished]:
    """Roll out an image that exits before it listens, and roll it back."""
    key = run.workloads[0]
    container, where = run.pods[0].spec.containers[app.server(key)[0]], (str(key).lower(), "-n", key.namespace)
    # The image keeps its registry, because an admission policy may allow only that one.
    image = re.sub(r"(:[^/@]*)?(@.*)?$", "", container.image, count=1) + "-broken:2"
    fork.images[image] = Program(ready_after="1h", runs_for="5s", exit_code=1)
    broken = {"name": container.name, "image": image, "imagePullPolicy": "IfNotPresent", "command": None, "args": None}
    _kubectl(fork, "patch", *where, "-p", json.dumps({"spec": {"template": {"spec": {"containers": [broken]}}}}))
    advance(fork, BAD_VERSION)
    pods = pods_of(workload_graph(fork), key)
    new = [pod for pod in pods if any(one.image == image for one in pod.spec.containers)]
    has_old = any(is_ready(pod) for pod in pods if pod not in new)
    if not new and sum(map(is_ready, pods)) == len(run.pods):
        raise CommandError(_("No Pod of the new version was created."))
    _kubectl(fork, "rollout", "undo", *where)
    # A StatefulSet does not replace a Pod that has never become ready, even after a rollback.
    for pod in new if key.kind == "StatefulSet" else ():
        _delete(fork, pod)
    if has_old or app.served_by(key) or app.objective(run.experiment, key).downtime >= BAD_VERSION:
        return []
    return [Unfinished(key, _("No Pod of the old version of `{name}` kept running.").format(name=app.name(key)))]


def _drain(fork: Any, app: Application, run: Disruption) -> list[Unfinished]:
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


def _outage(fork: Any, _app: Application, run: Disruption) -> list[Unfinished]:
    for node in run.nodes:
        fork.faults.fail_node(node)
    advance(fork, OUTAGE)
    # The return of a node is not the subject, so it is measured only where the errors have lasted until then.
    for load in fork.cluster.senders.running:
        if is_quiet(fork, load):
            fork.cluster.senders.stop(load)
    for node in run.nodes:
        fork.faults.recover_node(node)
    return []


_ACTIONS = {
    options.DELETE_POD: _delete_pod,
    options.ROLLOUT: _rollout,
    options.BAD_ROLLOUT: _bad_rollout,
    options.DRAIN: _drain,
    options.NODE_FAILURE: _outage,
    options.ZONE_FAILURE: _outage,
}
