"""Remedies for a Pod that cannot be scheduled: for one node in `lab.explain`, and for its workload in the diagnosis."""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.base.advice import Cause
from k8slab.base.i18n import N_, _

# i18n: engine
_FOR_NODE = {
    "too-many-pods": "remove a Pod (the node's limit is {allowed_pods})",
    "no-resource": "no node has {name}",
    "all-too-small": "no node is large enough (the Pod requests {wanted} of {name}, the largest node has {largest}): "
    "lower the request, or add a larger node",
    "too-small": "the node is too small even when empty (the Pod requests {wanted} of {name}, the largest node has "
    "{largest}; this one has {size})",
    "full": "free up {value} of {name} (the Pod requests {wanted}, and {free} of {size} is free)",
    "overcommitted": "free up {value} of {name} (the Pod requests {wanted}, and other Pods request {used} of {size})",
    "nominated": "this counts the Pods that are nominated to the node after a preemption: {pods}",
    "taint": "tolerate or remove the taint {key}{value}:{effect}",
    "cordon": "kubectl uncordon {name}",
    "other-node": "change the Pod's nodeSelector, which names another node",
    "node-selector": "label the node {missing}, or change the Pod's nodeSelector",
    "node-affinity": "label the node to match the Pod's required node affinity, or change the affinity",
    "host-port": "remove the Pod that uses host port {taken}, or use another port",
    "topology-key": "label the node with the topology key of the constraint",
    "skew": "place matching Pods in topology domains with fewer of them first, or raise maxSkew",
    "others-anti-affinity": "remove the Pods in the node's topology domain whose anti-affinity rejects this Pod",
    "anti-affinity": "remove the matching Pods from the node's topology domain, or drop the anti-affinity",
    "pod-affinity": "place a matching Pod in the node's topology domain first",
    "volume-affinity": "run the Pod on a node that its PersistentVolume's node affinity allows, or use another volume",
    "features": "update the node's kubelet to one that declares {features}",
}
_FOR_WORKLOAD = {
    "scheduling-gate": N_("Run the controller that removes it, or remove the gate."),
    "scheduler-name": N_("Use the default scheduler."),
    "cordon": N_("Uncordon the node when its maintenance is over."),
    "taint": N_("Add a toleration, if these Pods belong on that node."),
    "evicting-taint": N_("Remove the taint if it is no longer needed."),
    "similar-labels": N_("Select `{labels}`."),
    "node-selector": N_("Label a suitable node, or remove the requirement."),
    "node-name": N_("Let the scheduler choose a node."),
    "volume-affinity": N_(
        "Bring back the node that has the volume, or create the volume again with the right node affinity."
    ),
    "too-many-pods": N_("Run fewer Pods, or add a node."),
    "large-request": N_("Request {amount}, if that is enough for the application."),
    "full": N_("Lower the request, remove other Pods, or add a node that has enough."),
    "surge": N_("Let the rollout remove an old Pod before it creates a new one."),
    "preempting-job": N_("Suspend the Job until there is room for it."),
    "preempted": N_("Lower the priority of that workload, or add a node."),
    "low-priority": N_("Give `{name}` a higher priority, if it is more important. Its Pods then preempt others."),
    "host-port": N_("Remove `hostPort`, and use a Service instead."),
    "shared-claim": N_("Give each Pod its own claim, as a StatefulSet does."),
    "skew": N_("Add or label nodes, or make the constraint a preference."),
    "pod-affinity": N_("Correct the rule, or make it a preference."),
}


def remedy(causes: Iterable[Cause]) -> str:
    """Return what must change for a Pod to fit on one node. It is stored, so it is translated only when shown."""
    return "; ".join(_FOR_NODE[one.name].format_map(dict(one.facts)) for one in causes)


def fix_text(cause: str, /, **facts: object) -> str:
    """Return the description of a fix for a workload, in the current language."""
    return _(_FOR_WORKLOAD[cause]).format(**facts)
