"""Seccomp profiles, AppArmor profiles and runtime classes, as containerd applies them."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError, quote
from k8slab.programs.runtime.confinement import CHANGES, Confinement

with lazy_imports(globals()):
    from k8slab.engine.kubelet.host import seccomp_log

if TYPE_CHECKING:
    from k8slab.engine.kubelet.config.startup import Disk
    from k8slab.kube.api import core_v1 as core

PROFILES = "/var/lib/kubelet/seccomp"
COMPILED = "/var/cache/apparmor"
"""The directory in which `apparmor_parser` stores each loaded profile's write-protected paths."""
USUAL = "cri-containerd.apparmor.d"
RUNTIMES = "/etc/containerd/config.toml"
REFUSALS = ("SCMP_ACT_ERRNO", "SCMP_ACT_KILL", "SCMP_ACT_KILL_PROCESS", "SCMP_ACT_KILL_THREAD", "SCMP_ACT_TRAP")
NEEDED = (("execve",), ("write",))
"""System calls without which no process can start."""


class ConfinementError(Exception):
    """containerd cannot create a container with this profile. The message is containerd's."""


def confinement(pod: core.Pod, container: Any, disk: Disk, handler: str = "") -> Confinement:
    """Return a container's seccomp and AppArmor restrictions. Raises ConfinementError if a profile is missing."""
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
    """Return the simulated system calls that a seccomp profile denies."""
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
        # A program falls back to an equivalent system call if any variant is allowed.
        return frozenset(
            name
            for names in (*NEEDED, *CHANGES.values())
            if all(rules.get(name, REFUSALS[0]) in REFUSALS for name in names)
            for name in names
        )
    return frozenset(name for name, action in rules.items() if action in REFUSALS)


def _logged(disk: Disk, path: str) -> frozenset[str]:
    """Return the startup system calls that a seccomp profile logs."""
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
    """Return the handler of a Pod's RuntimeClass, or "" for the default. Raises ConfinementError if it is missing."""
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
