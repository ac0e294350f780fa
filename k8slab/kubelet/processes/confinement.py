"""Seccomp profiles, AppArmor profiles and runtime classes, as containerd applies them."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.errors import ApiError, quote
from k8slab.lazy import lazy_imports
from k8slab.runtime.confinement import CHANGES, Confinement

with lazy_imports(globals()):
    from k8slab.kubelet.host import seccomp_log

if TYPE_CHECKING:
    from k8slab.api import core_v1 as core
    from k8slab.kubelet.config.startup import Disk

PROFILES = "/var/lib/kubelet/seccomp"
COMPILED = "/var/cache/apparmor"
"""Where `apparmor_parser` leaves what it has loaded: by name, the paths that nobody may write."""
USUAL = "cri-containerd.apparmor.d"
RUNTIMES = "/etc/containerd/config.toml"
REFUSALS = ("SCMP_ACT_ERRNO", "SCMP_ACT_KILL", "SCMP_ACT_KILL_PROCESS", "SCMP_ACT_KILL_THREAD", "SCMP_ACT_TRAP")
NEEDED = (("execve",), ("write",))
"""Without these no process starts."""


class ConfinementError(Exception):
    """containerd cannot create a container with such a profile; the text is its own."""


def confinement(pod: core.Pod, container: Any, disk: Disk, handler: str = "") -> Confinement:
    """What confines a container. Raises ConfinementError where a profile is not there."""
    whole, own = pod.spec.securityContext, container.securityContext
    if own is not None and own.privileged:
        return Confinement()
    seccomp = (own and own.seccompProfile) or (whole and whole.seccompProfile)
    armour = (own and own.appArmorProfile) or (whole and whole.appArmorProfile)
    denied: frozenset[str] = frozenset()
    written: frozenset[str] = frozenset()
    if seccomp and seccomp.type == "Localhost":
        path = f"{PROFILES}/{seccomp.localhostProfile}"
        denied, written = _denied(disk, path), _logged(disk, path)
    closed: tuple[str, ...] = ()
    profile = f"{USUAL} (enforce)"
    if armour and armour.type == "Unconfined":
        profile = "unconfined"
    elif armour and armour.type == "Localhost":
        profile = f"{armour.localhostProfile} (enforce)"
        closed = _closed(disk, armour.localhostProfile or "")
    return Confinement(
        bool(seccomp and seccomp.type != "Unconfined"),
        denied,
        bool(own is not None and own.allowPrivilegeEscalation is False),
        profile,
        closed,
        handler == "runsc",
        written,
    )


def _denied(disk: Disk, path: str) -> frozenset[str]:
    """The system calls that a seccomp profile refuses, among those that the lab knows."""
    text = disk.written(path)
    if text is None:
        reason = f"open {path}: no such file or directory"
        raise ConfinementError(
            f"failed to create containerd container: cannot load seccomp profile {quote(path)}: {reason}"
        )
    try:
        profile = json.loads(text)
        rules = {name: rule["action"] for rule in profile.get("syscalls") or () for name in rule["names"]}
    except (ValueError, TypeError, KeyError, AttributeError) as error:
        said = f"decoding seccomp profile failed {quote(path)}: {error}"
        raise ConfinementError(f"failed to create containerd container: {said}") from None
    if profile.get("defaultAction") in REFUSALS:
        # Programs take the other name where one of a call's names is left.
        return frozenset(
            name
            for names in (*NEEDED, *CHANGES.values())
            if all(rules.get(name, REFUSALS[0]) in REFUSALS for name in names)
            for name in names
        )
    return frozenset(name for name, action in rules.items() if action in REFUSALS)


def _logged(disk: Disk, path: str) -> frozenset[str]:
    """The system calls that a profile has the kernel log, among those of every start."""
    profile = json.loads(disk.written(path) or "{}")
    rules = {name: rule["action"] for rule in profile.get("syscalls") or () for name in rule["names"]}
    return frozenset(
        name for name in seccomp_log.CALLS if rules.get(name, profile.get("defaultAction")) == "SCMP_ACT_LOG"
    )


def _closed(disk: Disk, name: str) -> tuple[str, ...]:
    text = disk.written(f"{COMPILED}/{name}")
    if text is None:
        reason = f"failed to generate apparmor spec opts: apparmor profile not found {name}"
        raise ConfinementError(f"failed to get container spec opts: {reason}")
    return tuple(text.splitlines())


def handler(pod: core.Pod, client: Any, disk: Disk, resources: Any) -> str:
    """The runtime that a Pod's class wants; "" is the usual one. Raises ConfinementError where there is none such."""
    if not pod.spec.runtimeClassName:
        return ""
    try:
        name = str(client.get("runtimeclasses", pod.spec.runtimeClassName).handler)
    except ApiError:
        return ""
    known = re.findall(r"""\.runtimes\.["']?([\w-]+)["']?\]""", disk.written(RUNTIMES) or "")
    if name in ("runc", *known) or (name == "nvidia" and "nvidia.com/gpu" in resources):
        return "" if name == "runc" else name
    raise ConfinementError(
        f'rpc error: code = Unknown desc = failed to get sandbox runtime: no runtime for "{name}" is configured'
    )
