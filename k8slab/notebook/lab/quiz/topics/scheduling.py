"""Experiments with the scheduler: how many of a workload's Pods find a node, on nodes that the question describes."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from functools import partial
from random import Random
from typing import NamedTuple

from k8slab.base.i18n import N_
from k8slab.explain.analysis.fields import condition_of, field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.kube.api import quantity
from k8slab.kube.api.resources import pod_requests
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at, pairs
from k8slab.notebook.lab.quiz.trial import WORKERS, Trial, tool_pod
from k8slab.notebook.lab.quiz.work import APART, NODE_TERMS, SCALABLE, Manifest, Work

#: The millicores that the system's Pods leave free on a worker, with a margin.
_MOST_FREE = 7500
_HOST, _CONTROL_PLANE = "kubernetes.io/hostname", "control-plane-1"


class _Node(NamedTuple):
    """A worker. `free` is the CPU that other Pods have not requested, in millicores, or None for all of it."""

    name: str
    labels: dict[str, str]
    taint: Manifest | None
    free: int | None

    def sentences(self) -> Iterator[str]:
        """Describe the node."""
        if self.labels:
            yield f"`{self.name}` has the labels `{pairs(self.labels)}`."
        if self.taint:
            value = f"={self.taint['value']}" if self.taint["value"] else ""
            yield f"`{self.name}` has the taint `{self.taint['key']}{value}:{self.taint['effect']}`."
        if self.free is not None:
            yield f"On `{self.name}`, other Pods have requested all of the CPU except `{self.free}m`."


def of_placement(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Schedule a workload on nodes with labels, taints and free CPU that its own rules are about."""
    spec, prefix = work.pod_spec(key), POD_SPECS[key.kind]
    requests = [(path, one) for path, one in matches(spec, "containers[].resources.requests.cpu", f"{prefix}.")]
    requests = requests or list(matches(spec, "containers[].resources.limits.cpu", f"{prefix}."))
    cpu = sum(quantity.milli(one) for _path, one in requests)
    rules = ("nodeSelector", "tolerations", NODE_TERMS, APART, "topologySpreadConstraints")
    has_rules = any(field(spec, one) for one in rules) or any(matches(spec, "containers[].ports[].hostPort"))
    has_claims = any(matches(spec, "volumes[].persistentVolumeClaim")) or field(work[key], "spec.volumeClaimTemplates")
    if has_claims or spec.get("nodeName") or spec.get("schedulerName") or cpu > _MOST_FREE:
        return
    is_daemon = key.kind == "DaemonSet"
    if not (cpu or has_rules or is_daemon):
        return
    nodes = _nodes(work, key, rng, cpu if not is_daemon else 0)
    sentences = ["The cluster has three workers, and no Pod may use the control plane node."]
    if is_daemon:
        sentences = ["The cluster has three workers and a control plane node, which kubeadm has labelled and tainted."]
    for node in nodes:
        sentences += node.sentences()
    count = 1 if is_daemon else rng.randint(6, 12)
    if key.kind == "Pod":
        sentences.append(f"You create {count} such Pods, with different names.")

    # Each entry has a change that lets more or fewer Pods in, and the question for its line.
    changes, causes = [], []
    for path, value in requests:
        changes += [Change(key, at(path), f"{quantity.milli(value) * factor // 2}m") for factor in (1, 3, 4)]
    for name in ("nodeSelector", "tolerations", NODE_TERMS.rpartition(".")[0], APART):
        if field(spec, name):
            changes.append(Change(key, at(f"{prefix}.{name}"), None))
    for path, _one in matches(spec, "topologySpreadConstraints[]", f"{prefix}."):
        changes += [Change(key, at(f"{path}.maxSkew"), value) for value in (1, 2, 3)]
        changes.append(Change(key, at(f"{path}.whenUnsatisfiable"), "ScheduleAnyway"))
    for path, _one in matches(spec, f"{APART}[]", f"{prefix}."):
        changes.append(Change(key, at(f"{path}.topologyKey"), _HOST))
    for path, one in matches(spec, "tolerations[]", f"{prefix}."):
        changes.append(
            Change(key, at(f"{path}.effect"), "NoExecute" if one.get("effect") != "NoExecute" else "NoSchedule")
        )
    limiting = [(key, at(f"{prefix}.{name}")) for name in ("nodeSelector", NODE_TERMS.rpartition(".")[0], APART)]
    for path, one in matches(spec, "topologySpreadConstraints[]", f"{prefix}."):
        limiting += [(key, at(path))] if one.get("whenUnsatisfiable") == "DoNotSchedule" else []
    limiting += [
        (key, at(path)) for path, _one in (*requests, *matches(spec, "containers[].ports[].hostPort", f"{prefix}."))
    ]
    for _key, place in limiting if not is_daemon else ():
        loosened = Change(key, place, "1m" if place[-1] == "cpu" else None)
        causes.append(
            Cause(
                "Apart from the number of replicas, name a line that keeps the rest of them `Pending`.",
                loosened,
                limiting,
            )
        )
    if is_daemon:
        tolerations, selector = (Change(key, at(f"{prefix}.{name}"), None) for name in ("tolerations", "nodeSelector"))
        changes.append(Change(key, tolerations.path, [{"operator": "Exists"}]))
        causes = [Cause("Name a line that lets a Pod onto a tainted node.", tolerations)]
        causes.append(Cause("Name a line that keeps the Pods off some nodes by their labels.", selector))
    yield Experiment(
        N_("Scheduling"),
        [key],
        sentences,
        "How many of these Pods are scheduled?" if not is_daemon else "How many Pods does the DaemonSet run?",
        "The number of these Pods that are scheduled is {value}.",
        partial(_placed, key, count),
        most=count if not is_daemon else len(WORKERS) + 1,
        replicas={key: count} if key.kind in SCALABLE else {},
        prepare=partial(_prepare, nodes, is_daemon),
        changes=changes,
        causes=causes,
        obvious=[0, count] if not is_daemon else [0],
        waits=False,
        places_pods=True,
    )


def _nodes(work: Work, key: Key, rng: Random, cpu: int) -> list[_Node]:
    """Draw the workers. The first one suits the workload."""
    spec, wanted = work.pod_spec(key), work.node_labels(key)
    domains = work.topology_keys(key)
    tolerated = [one for one in spec.get("tolerations") or () if one.get("key") and "kubernetes.io/" not in one["key"]]
    taints = [
        {"key": one["key"], "value": one.get("value", ""), "effect": one.get("effect") or "NoSchedule"}
        for one in tolerated
    ]
    foreign = {"key": "maintenance", "value": "true", "effect": rng.choice(("NoSchedule", "NoExecute"))}
    if key.kind == "DaemonSet":
        taints.append({"key": "slow", "value": "true", "effect": "PreferNoSchedule"})
    nodes = []
    for index, name in enumerate(rng.sample(WORKERS, len(WORKERS))):
        labels = {label: value if not index or rng.random() < 0.5 else "other" for label, value in wanted.items()}
        labels |= {label: rng.choice(("a", "b")) for label in domains if label not in labels}
        taint = rng.choice([None, *taints, *taints, *([foreign] * 2 if index and (taints or not cpu) else [])])
        # The rest is too small for another Pod, and far enough from both bounds to be plain.
        room = cpu * rng.randint(0 if index else 1, 3) + cpu * rng.randint(2, 8) // 10
        free = min(room, _MOST_FREE) if cpu else None
        nodes.append(_Node(name, labels, taint, free))
    return sorted(nodes, key=lambda one: one.name)


def _prepare(nodes: list[_Node], is_daemon: bool, trial: Trial) -> None:
    client = trial.lab.client
    if not is_daemon:
        client.patch("nodes", _CONTROL_PLANE, {"spec": {"taints": [{"key": "reserved", "effect": "NoSchedule"}]}})
    for node in nodes:
        if node.free is not None:
            pods = trial.lab.list("pods", "kube-system", fields=f"spec.nodeName={node.name}")
            used = sum(quantity.milli(pod_requests(one).get("cpu", 0)) for one in pods)
            rest = quantity.milli(client.get("nodes", node.name).status.allocatable["cpu"]) - used - node.free
            # The priority keeps the user's Pods from preempting it.
            pod = tool_pod(
                f"others-{node.name}",
                "kube-system",
                nodeName=node.name,
                priorityClassName="system-node-critical",
                tolerations=[{"operator": "Exists"}],
            )
            pod["spec"]["containers"][0]["resources"] = {"requests": {"cpu": f"{rest}m"}}
            trial.create(pod)
        taints = [node.taint] if node.taint else []
        client.patch("nodes", node.name, {"metadata": {"labels": node.labels}, "spec": {"taints": taints}})
    trial.advance(5)


def _placed(key: Key, count: int, trial: Trial) -> Result:
    keys = [key]
    for number in range(2, count + 1) if key.kind == "Pod" else ():
        pod = deepcopy(trial.manifests[key])
        pod["metadata"]["name"] = f"{key.name}-{number}"
        keys.append(key._replace(name=trial.create(pod).metadata.name))
    trial.advance(30 if key.kind != "StatefulSet" else 300)
    pods = [pod for one in keys for pod in trial.pods(one)]
    placed = [pod.spec.nodeName for pod in pods if pod.spec.nodeName]
    refusals = [condition_of(pod, "PodScheduled", "message") for pod in pods if not pod.spec.nodeName]
    names = (*WORKERS, _CONTROL_PLANE) if key.kind == "DaemonSet" else WORKERS
    if any(name not in names for name in placed) or any("Insufficient memory" in one for one in refusals):
        raise Unfair("the question describes neither the control plane node nor the memory")
    if key.kind != "DaemonSet" and not refusals and len(placed) != count:
        raise Unfair("some Pods were not created")
    reasons = [f"The number of Pods on `{name}` is {placed.count(name)}." for name in names]
    if key.kind == "DaemonSet":
        reasons.append("A DaemonSet has one Pod on each node whose labels it selects and whose taints it tolerates.")
    elif refusals:
        if cpu := pod_requests(pods[0]).get("cpu"):
            reasons.append(f"Each Pod requests `{cpu}` of CPU, which must fit into what is left on one node.")
        reasons.append(f"For the next Pod, the scheduler reports `{refusals[0].partition('. ')[0]}`.")
    return Result(len(placed), tuple(reasons))
