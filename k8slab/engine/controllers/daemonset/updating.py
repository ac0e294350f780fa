"""A DaemonSet's rolling update (pkg/controller/daemon/update.go)."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.decisions import N_, Decision, Field, Rule
from k8slab.engine.controllers import pods as podlib
from k8slab.engine.controllers.deployment.arithmetic import scaled_value
from k8slab.kube.api.apps_v1 import DaemonSet
from k8slab.kube.api.core_v1 import Pod

HASH_LABEL = "controller-revision-hash"
GENERATION_LABEL = "pod-template-generation"
GENERATION_ANNOTATION = "deprecated.daemonset.template.generation"
Doomed = list[tuple[Pod, Decision | None]]
"""Pods to delete, each with the reason."""

DUPLICATE = Rule(
    "daemonset/duplicate",
    N_("{object} runs only one Pod on a node, and keeps the oldest"),
    writes="Pod",
)
OUTDATED = Rule(
    "daemonset/outdated",
    N_(
        "{object} has another Pod template now, and its rolling update may leave {most:node} without an available Pod "
        "at a time (maxUnavailable {unavailable})"
    ),
    {"unavailable": Field("spec.updateStrategy.rollingUpdate.maxUnavailable")},
    writes="Pod",
)
UNAVAILABLE = Rule(
    "daemonset/outdated-unavailable",
    N_("{object} has another Pod template now, and an old Pod that is not available is replaced without waiting"),
    writes="Pod",
)
SURGE = Rule(
    "daemonset/surge",
    N_(
        "{object} has another Pod template now, and with maxSurge {surge} a node's new Pod starts before its old one "
        "stops"
    ),
    {"surge": Field("spec.updateStrategy.rollingUpdate.maxSurge")},
    writes="Pod",
)
REPLACED = Rule(
    "daemonset/replaced",
    N_("with maxSurge {surge}, an old Pod of {object} goes once its replacement is available"),
    {"surge": Field("spec.updateStrategy.rollingUpdate.maxSurge")},
    writes="Pod",
)
UPDATE_WAITS = Rule(
    "daemonset/update-waits",
    N_(
        "a rolling update changes only a limited number of nodes at a time (maxUnavailable {unavailable}, maxSurge "
        "{surge}), and not all Pods are available"
    ),
    {
        "unavailable": Field("spec.updateStrategy.rollingUpdate.maxUnavailable"),
        "surge": Field("spec.updateStrategy.rollingUpdate.maxSurge"),
    },
    sentence=N_("{actor} keeps the remaining old Pods of {objects}."),
    until=N_("more new Pods are ready and count as available"),
)
ON_DELETE = Rule(
    "daemonset/on-delete",
    N_("the update strategy {strategy} replaces no Pod by itself"),
    {"strategy": Field("spec.updateStrategy.type")},
    sentence=N_("{actor} keeps the old Pods of {objects} on their earlier template."),
    until=N_("you delete the old Pods"),
)


def is_updated(owner: DaemonSet, pod: Pod, digest: str) -> bool:
    """Return whether the Pod has the current template hash or template generation.

    A new DaemonSet starts at generation 1, so it keeps adopted Pods of that generation whatever their template is.
    """
    labels, generation = pod.metadata.labels or {}, (owner.metadata.annotations or {}).get(GENERATION_ANNOTATION)
    return labels.get(HASH_LABEL) == digest or (generation is not None and labels.get(GENERATION_LABEL) == generation)


def allows_surge(owner: DaemonSet) -> bool:
    """Return whether maxSurge lets a new Pod run beside the old one."""
    return _surge(owner, 100) > 0


def _surge(owner: DaemonSet, desired: int) -> int:
    strategy = owner.spec.updateStrategy
    if strategy.type != "RollingUpdate" or strategy.rollingUpdate is None:
        return 0
    return scaled_value(strategy.rollingUpdate.maxSurge, desired, up=True)


def _limits(owner: DaemonSet, desired: int) -> tuple[int, int]:
    """Return maxSurge and maxUnavailable as numbers of nodes."""
    rolling = owner.spec.updateStrategy.rollingUpdate
    unavailable = scaled_value(rolling.maxUnavailable, desired, up=True) if rolling is not None else 1
    surge = _surge(owner, desired)
    return (surge, unavailable) if surge or unavailable else (0, 1)


def _available(controller: Any, owner: DaemonSet, pod: Pod) -> bool:
    return podlib.is_available(pod, owner.spec.minReadySeconds or 0, controller.clock.unix_us)


def _split(owner: DaemonSet, pods: list[Pod], digest: str) -> tuple[Pod | None, Pod | None, bool]:
    """Return a node's new Pod, its old Pod, and whether there is at most one of each."""
    new: list[Pod] = []
    old: list[Pod] = []
    for pod in pods:
        if pod.metadata.deletionTimestamp is None:
            (new if is_updated(owner, pod, digest) else old).append(pod)
    return (new or [None])[0], (old or [None])[0], len(new) <= 1 and len(old) <= 1


def changes(
    controller: Any, owner: DaemonSet, places: dict[str, tuple[bool, bool]], by_node: dict[str, list[Pod]], digest: str
) -> tuple[Doomed, list[str]]:
    """Return the outdated Pods to delete now, and the nodes on which to start a surge Pod.

    `places` holds the `should_run` result for each node, and `by_node` the existing Pods.
    """
    wanted = dict.fromkeys(name for name, (run, _) in places.items() if run)
    for name in wanted:
        by_node.setdefault(name, [])
    surge, most = _limits(owner, len(wanted))
    if surge:
        return _surging(controller, owner, wanted, by_node, digest, surge)
    return _replacing(controller, owner, by_node, digest, most), []


def _replacing(controller: Any, owner: DaemonSet, by_node: dict[str, list[Pod]], digest: str, most: int) -> Doomed:
    """Return the old Pods to delete: all unavailable ones, and others within maxUnavailable."""
    unavailable, broken, candidates = 0, [], []
    for pods in by_node.values():
        new, old, clear = _split(owner, pods, digest)
        if not clear or (new is None) == (old is None):
            unavailable += 1
        elif new is not None:
            unavailable += not _available(controller, owner, new)
        elif not _available(controller, owner, old):
            broken.append(old)
        else:
            candidates.append(old)
    doomed: Doomed = [(pod, UNAVAILABLE.on(owner)) for pod in broken]
    return doomed + [
        (pod, OUTDATED.on(owner, most=most)) for pod in candidates[: max(0, most - unavailable - len(broken))]
    ]


def _surging(
    controller: Any, owner: DaemonSet, wanted: dict[str, None], by_node: dict[str, list[Pod]], digest: str, surge: int
) -> tuple[Doomed, list[str]]:
    """Return the old Pods with an available replacement, and the nodes on which to surge within maxSurge."""
    doomed: Doomed = []
    leaving: Doomed = []
    allowed: list[str] = []
    candidates: list[str] = []
    surging = available = 0
    for name, pods in by_node.items():
        new, old, clear = _split(owner, pods, digest)
        if not clear:
            surging += 1
            continue
        shown = old if old is not None else new
        works = shown is not None and _available(controller, owner, shown)
        available += works
        if old is None:
            continue
        if new is None:
            if name in wanted:
                (candidates if works else allowed).append(name)
            else:
                (leaving if works else doomed).append((old, controller.excluded(owner, name)))
        elif _available(controller, owner, new):
            doomed.append((old, REPLACED.on(owner)))
        else:
            surging += 1
    # If Pods move to other nodes, available ones stay until their replacements are available.
    doomed += leaving[: max(0, available - len(wanted))]
    return doomed, allowed + candidates[: max(0, surge - surging)]


def excess(controller: Any, owner: DaemonSet, running: list[Pod], digest: str) -> Doomed:
    """Return a node's surplus Pods during a surge update.

    `running` holds the node's Pods, oldest first. One new Pod is kept, and also one old Pod while it is ready and the
    new one is not available.
    """
    new = next((pod for pod in running if is_updated(owner, pod, digest)), None)
    old = next((pod for pod in running if not is_updated(owner, pod, digest)), None)
    doomed: Doomed = [(pod, DUPLICATE.on(owner)) for pod in running if pod is not new and pod is not old]
    if new is not None and old is not None and (not podlib.is_ready(old) or _available(controller, owner, new)):
        doomed.append((old, (REPLACED if podlib.is_ready(old) else UNAVAILABLE).on(owner)))
    return doomed
