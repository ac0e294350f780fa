"""The causes for which a filter plugin rejected a node. `advice/scheduling.py` words their remedies."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from k8slab.base.advice import Cause
from k8slab.base.advice.scheduling import remedy
from k8slab.engine.scheduler.framework import CycleState, Status
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.engine.scheduler.plugins.node_declared_features import required_features
from k8slab.engine.scheduler.podinfo import PodInfo
from k8slab.kube.api.taints import untolerated

#: The kubelet sets this label to the node's own name, so it must not be changed to make a Pod fit.
HOSTNAME = "kubernetes.io/hostname"
#: The causes to which another Pod on the node can contribute.
DEPEND_ON_PODS = frozenset(
    {"too-many-pods", "full", "overcommitted", "host-port", "skew", "anti-affinity", "others-anti-affinity"}
)


def advice(state: CycleState, node: NodeInfo, status: Status, nominated: Sequence[PodInfo] = ()) -> str:
    """Return the remedy for a rejection by a built-in plugin, or "" if there is none.

    `nominated` are the Pods for which the node must leave room. Filters count them as if they were already there.
    """
    found = list(causes(state, node.with_pods(nominated), status))
    if nominated and any(one.name in DEPEND_ON_PODS for one in found):
        found.append(Cause.of("nominated", pods=", ".join("/".join(info.key) for info in nominated)))
    return remedy(found)


def causes(state: CycleState, node: NodeInfo, status: Status) -> Iterator[Cause]:
    """Yield the causes of a rejection. The status has kube-scheduler's own wording."""
    demand, message = state.pod_info.demand, status.message
    match status.plugin:
        case "NodeResourcesFit":
            if "Too many pods" in status.reasons:
                yield Cause.of("too-many-pods", allowed_pods=node.allowed_pods)
            for name, number in demand.requests.items():
                if f"Insufficient {name}" in status.reasons:
                    yield _shortage(state, node, name, number)
        case "TaintToleration" if taint := untolerated(node.taints, demand.tolerations):
            yield Cause.of("taint", key=taint.key, value=f"={taint.value}" if taint.value else "", effect=taint.effect)
        case "NodeUnschedulable":
            yield Cause.of("cordon", name=node.name)
        case "NodeAffinity":
            yield _affinity(state, node)
        case "NodePorts":
            taken = (str(port[2]) for port in demand.ports if node.port_conflict((port,)))
            yield Cause.of("host-port", taken=", ".join(dict.fromkeys(taken)))
        case "PodTopologySpread":
            yield Cause("topology-key" if "missing required label" in message else "skew")
        case "InterPodAffinity" if "existing pods" in message:
            yield Cause("others-anti-affinity")
        case "InterPodAffinity":
            yield Cause("anti-affinity" if "anti-affinity" in message else "pod-affinity")
        case "VolumeBinding" if "node affinity" in message:
            yield Cause("volume-affinity")
        case "NodeDeclaredFeatures":
            yield Cause.of("features", features=", ".join(required_features(state.pod)))


def _affinity(state: CycleState, node: NodeInfo) -> Cause:
    wanted = state.pod_info.demand.node_requirement.labels
    missing = {key: f"{key}={value}" for key, value in wanted if node.labels.get(key) != value}
    if HOSTNAME in missing:
        return Cause("other-node")
    return Cause.of("node-selector", missing=", ".join(missing.values())) if missing else Cause("node-affinity")


def _shortage(state: CycleState, node: NodeInfo, name: str, wanted: int) -> Cause:
    size, amount = node.allocatable.get(name, 0), partial(format_amount, name)
    cause = partial(Cause.of, name=name, wanted=amount(wanted), size=amount(size))
    if wanted > size:
        largest = _largest(state, name)
        kind = "no-resource" if not largest else "all-too-small" if wanted > largest else "too-small"
        return cause(kind, largest=amount(largest))
    used = {"cpu": node.requested_cpu, "memory": node.requested_memory, "ephemeral-storage": node.requested_ephemeral}
    free = size - used.get(name, node.requested_scalars.get(name, 0))
    if free < 0:
        return cause("overcommitted", value=amount(wanted - free), used=amount(size - free))
    return cause("full", value=amount(wanted - free), free=amount(free))


def _largest(state: CycleState, name: str) -> int:
    """Return the largest allocatable amount of a resource on any node, cached per scheduling attempt."""
    key = f"largest {name}"
    found = state.read(key)
    if found is None:
        found = max(info.allocatable.get(name, 0) for info in state.cache.nodes)
        state.write(key, found)
    return found


def format_amount(resource: str, number: int) -> str:
    """Write millicores, bytes or a count as a quantity."""
    if resource == "cpu":
        return f"{number}m" if number % 1000 else str(number // 1000)
    if resource in ("memory", "ephemeral-storage") or resource.startswith("hugepages-"):
        for unit, size in (("Gi", 2**30), ("Mi", 2**20), ("Ki", 2**10)):
            if number and number % size == 0:
                return f"{number // size}{unit}"
    return str(number)
