"""DaemonSet placement: which nodes are eligible, and the Pod spec for each node.

Follows pkg/controller/daemon/daemon_controller.go (NodeShouldRunDaemonPod) and util/daemonset_util.go.
"""

from __future__ import annotations

from functools import lru_cache

from k8slab.base.sim.decisions import N_, Field, Rule
from k8slab.kube.api.apps_v1 import DaemonSet
from k8slab.kube.api.core_v1 import (
    Affinity,
    Node,
    NodeAffinity,
    NodeSelector,
    NodeSelectorRequirement,
    NodeSelectorTerm,
    Pod,
    PodSpec,
    Toleration,
)
from k8slab.kube.api.nodeselector import node_matches
from k8slab.kube.api.taints import tolerates

AUTOMATIC = (
    Toleration(key="node.kubernetes.io/not-ready", operator="Exists", effect="NoExecute"),
    Toleration(key="node.kubernetes.io/unreachable", operator="Exists", effect="NoExecute"),
    Toleration(key="node.kubernetes.io/disk-pressure", operator="Exists", effect="NoSchedule"),
    Toleration(key="node.kubernetes.io/memory-pressure", operator="Exists", effect="NoSchedule"),
    Toleration(key="node.kubernetes.io/pid-pressure", operator="Exists", effect="NoSchedule"),
    Toleration(key="node.kubernetes.io/unschedulable", operator="Exists", effect="NoSchedule"),
)
FOR_HOST_NETWORK = Toleration(key="node.kubernetes.io/network-unavailable", operator="Exists", effect="NoSchedule")

SKIP_SELECTOR = Rule(
    "daemonset/skip-selector",
    N_("{object} runs only on nodes with the labels {selector} (nodeSelector)"),
    {"selector": Field("spec.template.spec.nodeSelector"), "labels": Field("metadata.labels", of="node")},
    sentence=N_("{actor} creates no Pod of {objects} on {nodes}."),
)
SKIP_AFFINITY = Rule(
    "daemonset/skip-affinity",
    N_("{object} runs only on nodes that match its node affinity and nodeName"),
    {
        "affinity": Field("spec.template.spec.affinity.nodeAffinity"),
        "node_name": Field("spec.template.spec.nodeName"),
        "labels": Field("metadata.labels", of="node"),
    },
    sentence=N_("{actor} creates no Pod of {objects} on {nodes}."),
)
SKIP_TAINT = Rule(
    "daemonset/skip-taint",
    N_("{object} does not tolerate the taint {key}:{effect}"),
    {
        "key": Field("spec.taints[{index}].key", of="node"),
        "effect": Field("spec.taints[{index}].effect", of="node"),
        "tolerations": Field("spec.template.spec.tolerations"),
    },
    sentence=N_("{actor} creates no Pod of {objects} on {nodes}."),
)
LEAVE_SELECTOR = Rule(
    "daemonset/leave-selector",
    N_("{object} runs only on nodes with the labels {selector} (nodeSelector)"),
    {"selector": Field("spec.template.spec.nodeSelector"), "labels": Field("metadata.labels", of="node")},
    writes="Pod",
)
LEAVE_AFFINITY = Rule(
    "daemonset/leave-affinity",
    N_("{object} runs only on nodes that match its node affinity and nodeName"),
    {
        "affinity": Field("spec.template.spec.affinity.nodeAffinity"),
        "node_name": Field("spec.template.spec.nodeName"),
        "labels": Field("metadata.labels", of="node"),
    },
    writes="Pod",
)
LEAVE_TAINT = Rule(
    "daemonset/leave-taint",
    N_("{object} does not tolerate the taint {key}:{effect}"),
    {
        "key": Field("spec.taints[{index}].key", of="node"),
        "effect": Field("spec.taints[{index}].effect", of="node"),
        "tolerations": Field("spec.template.spec.tolerations"),
    },
    writes="Pod",
)


def tolerations(spec: PodSpec) -> tuple[Toleration, ...]:
    """Return the template's tolerations plus those that every DaemonSet Pod gets."""
    return _tolerations(spec.tolerations or (), bool(spec.hostNetwork))


@lru_cache(maxsize=64)
def _tolerations(own: tuple[Toleration, ...], host_network: bool) -> tuple[Toleration, ...]:
    result = list(own)
    for toleration in (*AUTOMATIC, FOR_HOST_NETWORK) if host_network else AUTOMATIC:
        same = [t for t in result if _same_target(t, toleration)]
        if same:
            result[result.index(same[0])] = toleration
        else:
            result.append(toleration)
    return tuple(result)


def _same_target(one: Toleration, other: Toleration) -> bool:
    return (one.key, one.effect, one.operator or "Equal", one.value) == (
        other.key,
        other.effect,
        other.operator,
        other.value,
    )


def should_run(owner: DaemonSet, node: Node) -> tuple[bool, bool]:
    """Return whether a Pod should be started on a node, and whether an existing Pod may stay."""
    spec = owner.spec.template.spec
    if spec.nodeName and spec.nodeName != node.metadata.name:
        return False, False
    if not node_matches(spec, node):
        return False, False
    tolerated = tolerations(spec)
    untolerated = [
        taint
        for taint in node.spec.taints or ()
        if taint.effect in ("NoSchedule", "NoExecute") and not any(tolerates(t, taint) for t in tolerated)
    ]
    return not untolerated, all(taint.effect == "NoSchedule" for taint in untolerated)


def exclusion(owner: DaemonSet, node: Node, has_pod: bool) -> tuple[Rule, int]:
    """Return the rule by which `should_run` skips a node or removes its Pod, and the index of a deciding taint."""
    spec, labels = owner.spec.template.spec, node.metadata.labels or {}
    if any(labels.get(key) != value for key, value in (spec.nodeSelector or {}).items()):
        return LEAVE_SELECTOR if has_pod else SKIP_SELECTOR, 0
    effects = ("NoExecute",) if has_pod else ("NoSchedule", "NoExecute")
    for index, taint in enumerate(node.spec.taints or ()):
        if taint.effect in effects and not any(tolerates(one, taint) for one in tolerations(spec)):
            return LEAVE_TAINT if has_pod else SKIP_TAINT, index
    return LEAVE_AFFINITY if has_pod else SKIP_AFFINITY, 0


def spec_for(owner: DaemonSet, node_name: str) -> PodSpec:
    """Return the template's Pod spec with node affinity for one node, which the scheduler then honours."""
    spec = owner.spec.template.spec
    only = NodeSelectorRequirement(key="metadata.name", operator="In", values=(node_name,))
    affinity = spec.affinity or Affinity()
    node_affinity = affinity.nodeAffinity or NodeAffinity()
    required = node_affinity.requiredDuringSchedulingIgnoredDuringExecution
    terms = (required.nodeSelectorTerms if required is not None else None) or (NodeSelectorTerm(),)
    bound = tuple(term.replace(matchFields=(only,)) for term in terms)
    node_affinity = node_affinity.replace(
        requiredDuringSchedulingIgnoredDuringExecution=NodeSelector(nodeSelectorTerms=bound)
    )
    return spec.replace(tolerations=tolerations(spec), affinity=affinity.replace(nodeAffinity=node_affinity))


def target_of(pod: Pod) -> str:
    """Return the node that a DaemonSet Pod is bound to or targets, or "" if it names none."""
    if pod.spec.nodeName:
        return pod.spec.nodeName
    affinity = pod.spec.affinity.nodeAffinity if pod.spec.affinity is not None else None
    required = affinity.requiredDuringSchedulingIgnoredDuringExecution if affinity is not None else None
    for term in (required.nodeSelectorTerms or ()) if required is not None else ():
        for field in term.matchFields or ():
            if field.key == "metadata.name" and field.operator == "In" and len(field.values or ()) == 1:
                return field.values[0]
    return ""
