"""The rules for Pods that prevent the removal of their node."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, NamedTuple

from k8slab.base.sim.decisions import Decision
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.engine.cluster.autoscaler import rules
from k8slab.engine.cluster.autoscaler.options import MINUTE, SAFE_TO_EVICT, SAFE_VOLUMES, Options, annotation
from k8slab.engine.controllers.pods import is_active
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.selector import from_label_selector
from k8slab.kube.client.informer import key_of

REPLICATED = ("ReplicaSet", "StatefulSet", "Job", "ReplicationController")
SYSTEM_POD_TIMEOUT = 60 * MINUTE


class Obstacle(NamedTuple):
    """A reason why a node cannot be drained, for the autoscaler's log, for `lab.why` and for walkthroughs."""

    logged: str
    explained: str
    decision: Decision


class Budgets:
    """The disruptions that each PodDisruptionBudget has left during one scan."""

    def __init__(self, budgets: Iterable[Any]) -> None:
        self._budgets = [one for one in budgets if one.spec.selector is not None]
        self.left = {key_of(one): (one.status and one.status.disruptionsAllowed) or 0 for one in self._budgets}

    def of(self, pod: Any) -> list[tuple[str, str]]:
        """Return the namespace and name of each budget that selects a Pod."""
        nearby = (one for one in self._budgets if one.metadata.namespace == pod.metadata.namespace)
        labels = pod.metadata.labels or {}
        return [key_of(one) for one in nearby if from_label_selector(one.spec.selector).matches(labels)]

    def get(self, key: tuple[str, str]) -> Any:
        """Return the budget with a namespace and name."""
        return next(one for one in self._budgets if key_of(one) == key)

    def spend(self, pod: Any) -> None:
        """Count a planned eviction."""
        for key in self.of(pod):
            self.left[key] -= 1


def owner_kind(pod: Any) -> str:
    """Return the kind of a Pod's controller, or ""."""
    owner = controller_of(pod)
    return "" if owner is None else owner.kind or ""


def must_move(pod: Any) -> bool:
    """Return whether a Pod needs another node if its own is removed. DaemonSet Pods and static Pods do not."""
    return is_active(pod) and owner_kind(pod) not in ("DaemonSet", "Node")


def obstacle(pod: Any, options: Options, budgets: Budgets, unix_us: int) -> Obstacle | None:
    """Return why the autoscaler does not evict a Pod, or None if it does."""
    short, name, safe = pod.metadata.name, "/".join(key_of(pod)), annotation(pod, SAFE_TO_EVICT)
    if safe == "true":
        return None  # the Eviction API still enforces the Pod's budget
    if safe == "on-completion":
        # i18n: engine
        why = f"the Pod {name} has the annotation `{SAFE_TO_EVICT}={safe}`"
        return Obstacle(f"waiting for {name} to complete", why, rules.NOT_SAFE.on(pod, safe=safe))
    if owner_kind(pod) not in REPLICATED:
        # i18n: engine
        why = f"the Pod {name} belongs to no ReplicaSet, StatefulSet or Job that would replace it"
        return Obstacle(f"{name} is not replicated", why, rules.NOT_REPLICATED.on(pod))
    if options.skip_nodes_with_system_pods and pod.metadata.namespace == "kube-system" and not budgets.of(pod):
        if unix_us > parse_rfc3339(pod.metadata.creationTimestamp) + SYSTEM_POD_TIMEOUT:
            return None
        # i18n: engine
        why = f"the system Pod {name} has no PodDisruptionBudget, and is less than an hour old"
        because = rules.SYSTEM_POD.on(pod, skip=True)
        return Obstacle(f"non-daemonset, non-mirrored, non-pdb-assigned kube-system pod present: {short}", why, because)
    if safe == "false":
        why = f"the Pod {name} has the annotation `{SAFE_TO_EVICT}={safe}`"
        return Obstacle(f"pod annotated as not safe to evict present: {short}", why, rules.NOT_SAFE.on(pod, safe=safe))
    if options.skip_nodes_with_local_storage and (volume := _local_volume(pod)):
        # i18n: engine
        why = f"the Pod {name} would lose the data in its local volume `{volume}`"
        index = [one.name for one in pod.spec.volumes].index(volume)
        because = rules.LOCAL_STORAGE.on(pod, index=index, volume=volume, skip=True)
        return Obstacle(f"pod with local storage present: {short}", why, because)
    for namespace, budget in budgets.of(pod):
        if budgets.left[namespace, budget] < 1:
            # i18n: engine
            why = f"the PodDisruptionBudget `{budget}` has no disruption left for the Pod {name}"
            because = rules.BUDGET.on(pod, budget=budgets.get((namespace, budget)))
            return Obstacle(f"not enough pod disruption budget to move {name}", why, because)
    return None


def _local_volume(pod: Any) -> str:
    """Return the name of a volume on the node's disk that is not marked as safe to lose, or ""."""
    safe = annotation(pod, SAFE_VOLUMES).split(",")
    for volume in pod.spec.volumes or ():
        is_local = volume.hostPath is not None or (volume.emptyDir is not None and volume.emptyDir.medium != "Memory")
        if is_local and volume.name not in safe:
            return str(volume.name)
    return ""
