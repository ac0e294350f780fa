"""A Pod's phase and conditions, derived from its container states (kubelet_pods.go getPhase, status/generate.go)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from k8slab.engine.kubelet.pod.container import APP, EPHEMERAL, EXITED, INIT, RUNNING, SIDECAR, WAITING, Container
from k8slab.kube.api import core_v1 as core
from k8slab.programs.runtime.numbers_text import bracketed, quoted

PENDING, ACTIVE, SUCCEEDED, FAILED = "Pending", "Running", "Succeeded", "Failed"
OWNED = ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")
"""The conditions that the kubelet owns, in the order recorded from real clusters. Others are left unchanged."""

TRANSIENT = frozenset(("PodResizePending", "PodResizeInProgress", "AllContainersRestarting"))
"""Kubelet conditions that are removed when they are not true."""

Condition = tuple[str, bool, str, str]
"""Type, status, reason, message."""


def restarts(container: Container, policy: str) -> bool:
    """Return whether an exited container should be restarted.

    A container whose spec has changed is always restarted. Otherwise its restart rules apply first, then its own
    restart policy, then the Pod's.
    """
    if container.resized:
        return True
    spec = container.spec
    if spec.restartPolicyRules and has_restart_rule(container):
        return True
    own = spec.restartPolicy or policy
    if own == "Always":
        return container.kind != INIT or container.exit_code != 0
    return own == "OnFailure" and container.exit_code != 0


def has_restart_rule(container: Container) -> bool:
    """Return whether a rule with the action Restart matches a container's exit code."""
    for rule in container.spec.restartPolicyRules or ():
        codes = rule.exitCodes
        if rule.action == "Restart" and codes is not None:
            listed = container.exit_code in (codes.values or ())
            if listed == (codes.operator == "In"):
                return True
    return False


def initialized(containers: Iterable[Container]) -> bool:
    """Return whether the app containers may start: init containers have succeeded and sidecars have started."""
    for container in containers:
        if container.kind == INIT and not container.ready_for_api:
            return False
        if container.kind == SIDECAR and not (container.state == RUNNING and container.started):
            return False
    return True


def phase(containers: Sequence[Container], policy: str, ending: bool) -> str:
    """Return the phase of a Pod that is not yet terminal.

    Args:
        containers: all containers, with init containers and sidecars first.
        policy: the Pod's restartPolicy.
        ending: whether the Pod is terminating, so that its containers will not be restarted.
    """
    apps = [c for c in containers if c.kind == APP]
    begun = any(app.starts for app in apps)
    waiting = running = stopped = failed = restartable = 0
    for app in apps:
        if app.state == RUNNING:
            running += 1
        elif app.starts == 0:
            waiting += 1
        else:
            stopped += 1
            failed += app.exit_code != 0
            restartable += restarts(app, policy)
    if not begun and not ending:
        for container in containers:
            failed_init = container.kind == INIT and container.state == EXITED and container.exit_code != 0
            if failed_init and not restarts(container, policy):
                return FAILED
    if not begun and not (ending and any(c.starts for c in containers)):
        return PENDING if not ending else FAILED
    if waiting and not ending:
        return PENDING
    if running:
        return ACTIVE
    if ending:
        return SUCCEEDED if stopped and not failed and not waiting else FAILED
    if stopped:
        if restartable:
            return ACTIVE
        return FAILED if failed else SUCCEEDED
    return PENDING


def conditions(pod: core.Pod, containers: Sequence[Container], phase_: str, sandbox: bool) -> tuple[Condition, ...]:
    """Return the conditions that the kubelet owns."""
    ready = containers_ready(containers, phase_)
    gates = _gates(pod) if ready[1] else ()
    if gates:
        pod_ready: Condition = ("Ready", False, "ReadinessGatesNotReady", ", ".join(gates))
    else:
        pod_ready = ("Ready", *ready[1:])
    return (
        ("PodReadyToStartContainers", sandbox, "", ""),
        _initialized(containers, phase_),
        pod_ready,
        ready,
        ("PodScheduled", True, "", ""),
    )


def containers_ready(containers: Sequence[Container], phase_: str) -> Condition:
    """Return the ContainersReady condition."""
    if phase_ == SUCCEEDED:
        return ("ContainersReady", False, "PodCompleted", "")
    if phase_ == FAILED:
        return ("ContainersReady", False, "PodFailed", "")
    unready = [c.name for c in containers if c.kind in (APP, SIDECAR) and not c.ready_for_api]
    if not unready:
        return ("ContainersReady", True, "", "")
    return ("ContainersReady", False, "ContainersNotReady", f"containers with unready status: {bracketed(unready)}")


def _initialized(containers: Sequence[Container], phase_: str) -> Condition:
    if phase_ == SUCCEEDED:
        return ("Initialized", True, "PodCompleted", "")
    if any(c.kind == APP and c.starts for c in containers):
        return ("Initialized", True, "", "")
    missing = [
        c.name
        for c in containers
        if (c.kind == INIT and not c.ready_for_api) or (c.kind == SIDECAR and not (c.state == RUNNING and c.started))
    ]
    if not missing:
        return ("Initialized", True, "", "")
    text = f"containers with incomplete status: {bracketed(missing)}"
    return ("Initialized", False, "ContainersNotInitialized", text)


def closed_gates(pod: core.Pod) -> tuple[str, ...]:
    """Return the condition types of the readiness gates that keep a Pod from being ready."""
    passed = {c.type for c in (pod.status.conditions if pod.status else None) or () if c.status == "True"}
    return tuple(gate.conditionType for gate in pod.spec.readinessGates or () if gate.conditionType not in passed)


def _gates(pod: core.Pod) -> tuple[str, ...]:
    if not pod.spec.readinessGates:
        return ()
    found = {c.type: c for c in (pod.status.conditions if pod.status else None) or ()}
    texts = []
    for gate in pod.spec.readinessGates:
        condition = found.get(gate.conditionType)
        if condition is None:
            name = quoted(gate.conditionType)
            texts.append(f"corresponding condition of pod readiness gate {name} does not exist.")
        elif condition.status != "True":
            name = quoted(gate.conditionType)
            texts.append(f'the status of pod readiness gate {name} is not "True", but {condition.status}')
    return tuple(texts)


def merged(
    old: tuple[core.PodCondition, ...] | None, new: Iterable[Condition], now: str, generation: int | None
) -> tuple[core.PodCondition, ...]:
    """Merge new conditions into the old ones. Unchanged ones keep their transition time, and foreign ones are kept."""
    known = {c.type: c for c in old or ()}
    written = []
    for type_, holds, reason, message in new:
        status = "True" if holds else "False"
        before = known.get(type_)
        since = before.lastTransitionTime if before is not None and before.status == status else now
        written.append(
            core.PodCondition(
                lastTransitionTime=since,
                message=message or None,
                observedGeneration=generation,
                reason=reason or None,
                status=status,
                type=type_,
            )
        )
    names = {condition.type for condition in written} | TRANSIENT
    others = tuple(c for c in old or () if c.type not in names)
    return (*others, *written)


def waiting_reason(containers: Sequence[Container]) -> str:
    """Return the waiting reason of a container that has not run: PodInitializing if there are init containers."""
    return "ContainerCreating" if all(c.kind in (APP, EPHEMERAL) for c in containers) else "PodInitializing"


__all__ = ["ACTIVE", "FAILED", "PENDING", "SUCCEEDED", "WAITING", "conditions", "merged", "phase", "restarts"]
