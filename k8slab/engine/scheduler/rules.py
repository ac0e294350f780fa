"""The scheduler's rules for walkthroughs: why it chose a node, and why it leaves a Pod pending.

`filter_rules.py` has the rules for the nodes that it ruled out.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.decisions import N_, Decision, Field, Flag, Rule
from k8slab.engine.scheduler.plugins.inter_pod_affinity import InterPodAffinity

if TYPE_CHECKING:
    from k8slab.engine.scheduler.cycle import Cycle
    from k8slab.engine.scheduler.decisions import Attempt
    from k8slab.engine.scheduler.framework import Status
    from k8slab.engine.scheduler.nodeinfo import NodeInfo

REQUIRED_NODES = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"

ONLY_NODE = Rule("scheduler/only-node", N_("{node} is the only node that fits ({checked:node} checked)"), writes="Pod")
ONLY_WORKER = Rule(
    "scheduler/only-worker",
    N_("{node} is the only node that fits, because a taint keeps ordinary Pods off the control plane"),
    {"taints": Field("spec.taints", of="other"), "tolerations": Field("spec.tolerations")},
    writes="Pod",
)
NAMED_NODE = Rule(
    "scheduler/named-node",
    N_("the Pod's node affinity names this one node, and the Pod fits there"),
    {"affinity": Field(REQUIRED_NODES)},
    writes="Pod",
)
NOMINATED_NODE = Rule(
    "scheduler/nominated-node",
    N_("the Pod was nominated for {node}, and now fits there"),
    {"node": Field("status.nominatedNodeName")},
    writes="Pod",
)
TIE = Rule("scheduler/tie", N_("{fit:node} fit and have the same score, so it picks one of them"), writes="Pod")
BY_RESOURCES = Rule(
    "scheduler/score-resources",
    N_(
        "{fit:node} fit, and the chosen one has the highest score, mostly because it is emptier, and the strategy "
        "LeastAllocated prefers that"
    ),
    {"allocatable": Field("status.allocatable", of="chosen"), "requests": Field("spec.containers[0].resources")},
    writes="Pod",
)
BY_PACKING = Rule(
    "scheduler/score-packing",
    N_(
        "{fit:node} fit, and the chosen one has the highest score, mostly because it is fuller, and the strategy "
        "MostAllocated prefers that"
    ),
    BY_RESOURCES.fields,
    writes="Pod",
)
BY_IMAGE = Rule(
    "scheduler/score-image",
    N_("{fit:node} fit, and the chosen one has the highest score, mostly for the Pod's images that it already has"),
    {"image": Field("spec.containers[0].image")},
    writes="Pod",
)
BY_SPREAD = Rule(
    "scheduler/score-spread",
    N_("{fit:node} fit, and the chosen one has the highest score, mostly because it spreads similar Pods more evenly"),
    {"labels": Field("metadata.labels"), "constraints": Field("spec.topologySpreadConstraints")},
    writes="Pod",
)
BY_NODE_AFFINITY = Rule(
    "scheduler/score-node-affinity",
    N_("{fit:node} fit, and the chosen one has the highest score, mostly for the preferred node affinity"),
    {"terms": Field(f"spec.affinity.nodeAffinity.{_PREFERRED}"), "labels": Field("metadata.labels", of="chosen")},
    writes="Pod",
)
BY_POD_AFFINITY = Rule(
    "scheduler/score-pod-affinity",
    N_(
        "{fit:node} fit, and the chosen one has the highest score, mostly because Pod affinity draws the Pod to "
        "Pods there or nearby"
    ),
    {"affinity": Field("spec.affinity.podAffinity"), "labels": Field("metadata.labels")},
    writes="Pod",
)
BY_ANTI_AFFINITY = Rule(
    "scheduler/score-anti-affinity",
    N_(
        "{fit:node} fit, and the chosen one has the highest score, mostly because Pod anti-affinity lowers the "
        "score of {other}"
    ),
    {"affinity": Field("spec.affinity.podAntiAffinity"), "labels": Field("metadata.labels")},
    writes="Pod",
)
BY_TAINT = Rule(
    "scheduler/score-taint",
    N_(
        "{fit:node} fit, and the chosen one has the highest score, mostly because the Pod does not tolerate a "
        "PreferNoSchedule taint of {other}"
    ),
    {"taints": Field("spec.taints", of="other"), "tolerations": Field("spec.tolerations")},
    writes="Pod",
)
BY_PLUGINS = Rule(
    "scheduler/score-plugins",
    N_("{fit:node} fit, and the chosen one has the highest sum of the plugins' scores"),
    writes="Pod",
)
_BY_STRATEGY = {"LeastAllocated": BY_RESOURCES, "MostAllocated": BY_PACKING}
_BY_SCORE = {
    "ImageLocality": BY_IMAGE,
    "PodTopologySpread": BY_SPREAD,
    "NodeAffinity": BY_NODE_AFFINITY,
    "TaintToleration": BY_TAINT,
}

VICTIM = Rule(
    "scheduler/victim",
    N_(
        "preemption: {preemptor} has the priority {high} and fits no node, so it takes the room of Pods with the "
        "lower priority {low} on {node}"
    ),
    {
        "high": Field("spec.priority", of="preemptor", default=0),
        "class": Field("spec.priorityClassName", of="preemptor"),
        "low": Field("spec.priority", default=0),
    },
    writes="Pod",
)
GATED = Rule(
    "scheduler/gated",
    N_("spec.schedulingGates has {names}"),
    {"gates": Field("spec.schedulingGates")},
    sentence=N_("{actor} does not look for a node for {objects}."),
    until=N_("you or a controller remove every gate"),
)
OTHER_SCHEDULER = Rule(
    "scheduler/other-scheduler",
    N_("spec.schedulerName is {wanted}, and this scheduler serves only {served}"),
    {"wanted": Field("spec.schedulerName")},
    sentence=N_("{actor} ignores {objects}."),
    until=N_("a scheduler with that name runs and chooses a node"),
)
AWAITS_VOLUMES = Rule(
    "scheduler/awaits-volumes",
    N_("it has chosen {node}, but a PersistentVolumeClaim of the Pod has no volume yet"),
    {"volumes": Field("spec.volumes")},
    sentence=N_("{actor} does not assign {objects} yet."),
    until=N_("every claim is bound"),
)
AWAITS_DEVICE_CLAIM = Rule(
    "scheduler/awaits-resource-claim",
    N_("a ResourceClaim that spec.resourceClaims refers to does not exist"),
    {"claims": Field("spec.resourceClaims")},
    sentence=N_("{actor} does not look for a node for {objects}."),
    until=N_("every ResourceClaim of the Pod exists"),
)
AWAITS_PERMIT = Rule(
    "scheduler/awaits-permit",
    N_("it has reserved room on {node}, but the Permit plugin {plugins} asks it to wait"),
    sentence=N_("{actor} does not assign {objects} yet."),
    until=N_("every such plugin allows the Pod, for at most {timeout:duration}"),
)
_NOT_ASSIGNED = N_("{actor} does not assign {objects} to {node}.")
PERMIT_TIMEOUT = Rule(
    "scheduler/permit-timeout",
    N_(
        "the Permit plugin {plugin} has not allowed the Pod within {timeout:duration}, so the reserved room is "
        "free again"
    ),
    sentence=_NOT_ASSIGNED,
)
PLUGIN_REJECTS = Rule(
    "scheduler/plugin-rejects",
    N_("the plugin {plugin} rejects the Pod after the node was chosen: {why}"),
    sentence=_NOT_ASSIGNED,
)
PLUGIN_FAILS = Rule(
    "scheduler/plugin-fails", N_("a plugin ends with an error, so the scheduler tries again after a back-off: {why}")
)
VOLUMES_TIMEOUT = Rule(
    "scheduler/volumes-timeout",
    N_("the Pod's claims were not all bound within {timeout}s (bindTimeoutSeconds), so the scheduler starts again"),
    {"volumes": Field("spec.volumes"), "timeout": Flag("kube-scheduler", "bindTimeoutSeconds")},
    sentence=_NOT_ASSIGNED,
)
WRITE_FAILS = Rule(
    "scheduler/write-fails",
    N_("its request to the API server fails, so it tries again after a back-off: {why}"),
    sentence=_NOT_ASSIGNED,
)
POD_GONE = Rule(
    "scheduler/pod-gone",
    N_("the Pod was deleted in the meantime, so it needs no node"),
    sentence=N_("{actor} drops {objects} from its queue."),
)


def choice(cycle: Cycle, attempt: Attempt, slot: int, rejections: list[tuple[int, Status]], routine: int) -> Decision:
    """Return why an attempt chose the node in a slot. ``routine`` rejections are for the control plane's taint."""
    pod = attempt.pod
    if attempt.feasible > 1:
        return TIE.on(pod, fit=attempt.feasible) if attempt.tied == attempt.feasible else _by_score(cycle, slot)
    if pod.status is not None and pod.status.nominatedNodeName == attempt.node:
        return NOMINATED_NODE.on(pod)
    if cycle.narrowed == [slot] and cycle.rejectors == ["NodeAffinity"]:
        return NAMED_NODE.on(pod)
    if routine and routine + 1 == len(cycle.state.cache.nodes):
        return ONLY_WORKER.on(pod, node=attempt.node, other=cycle.state.cache.nodes[rejections[0][0]].node)
    return ONLY_NODE.on(pod, node=attempt.node, checked=cycle.examined)


def _by_score(cycle: Cycle, slot: int) -> Decision:
    """Return the rule of the plugin that gives the chosen node most of its lead over the next lower score."""
    state, totals, fit = cycle.state, cycle.totals, len(cycle.feasible)
    if cycle.framework.custom:
        return BY_PLUGINS.on(state.pod, fit=fit)
    first, second = cycle.feasible.index(slot), totals.index(sorted({*totals})[-2])
    chosen, other = state.cache.nodes[slot], state.cache.nodes[cycle.feasible[second]]
    leads = {name: weight * (scores[first] - scores[second]) for name, weight, scores in cycle.parts}
    # The table has the sum of the two scores for resources.
    leads["NodeResourcesFit"] = cycle.table.totals[slot] - cycle.table.totals[other.slot]
    best = max(leads, key=leads.__getitem__)
    if best == "NodeResourcesFit":
        rule = _by_allocation(cycle, chosen, other, leads[best])
    elif best == "InterPodAffinity":
        # Affinity adds to a node's raw score, and anti-affinity subtracts from it.
        gain, loss = (InterPodAffinity().score(state, state.pod, node) for node in (chosen, other))
        rule = BY_POD_AFFINITY if gain >= -loss else BY_ANTI_AFFINITY
    else:
        rule = _BY_SCORE.get(best, BY_PLUGINS)
    return rule.on(state.pod, fit=fit, chosen=chosen.node, other=other.node)


def _by_allocation(cycle: Cycle, chosen: NodeInfo, other: NodeInfo, lead: int) -> Rule:
    """Return the scoring strategy's rule, unless the balance of CPU and memory gives most of the lead for resources."""
    state = cycle.state
    plugin: Any
    for plugin, weight, _normalizes in cycle.framework.local_scorers:
        if plugin.name == "NodeResourcesFit":
            own = weight * (plugin.score(state, state.pod, chosen) - plugin.score(state, state.pod, other))
            return _BY_STRATEGY.get(plugin.strategy, BY_PLUGINS) if 2 * own >= lead else BY_PLUGINS
    return BY_PLUGINS
