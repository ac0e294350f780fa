"""Sysctls: which ones a node allows Pods to set, and changes made by privileged containers.

Follows pkg/kubelet/sysctl/allowlist.go.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.engine.kubelet.pod.container import RUNC
from k8slab.engine.kubelet.pod.etc_files import asked
from k8slab.errors import quote
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import documents
from k8slab.kube.rules.sysctls import IPC, NETWORK, SAFE

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker

FOLDER = "/proc/sys/"
_NUMBERS = re.compile(r"\s*(-?(0[xX][0-9a-fA-F]+|\d+)(\s+|$))+")
_PORT_RANGES = re.compile(r"[\d\s,-]*")


def refusal(pod: core.Pod, configuration: str | None) -> tuple[str, str] | None:
    """Return the rejection reason and message if a Pod sets a sysctl that is neither safe nor allowed, or None.

    Args:
        pod: the Pod.
        configuration: the kubelet configuration as YAML. Its `allowedUnsafeSysctls` are names or patterns such as
            `net.*`.
    """
    safe = {name for _, name in SAFE}
    unsafe = [name for name in asked(pod) if name not in safe]
    if not unsafe:
        return None
    allowed = documents.map_at(documents.load(configuration or "")).get("allowedUnsafeSysctls") or ()
    for name in unsafe:
        if not any(name == each or (each[-1:] == "*" and name.startswith(each[:-1])) for each in allowed):
            return "SysctlForbidden", f"forbidden sysctl: {quote(name)} not allowlisted"
    return None


def invalid_value(pod: core.Pod) -> str:
    """Return runc's error for a safe sysctl whose value is not numeric, or "". Other sysctls may take text."""
    safe = {name for _, name in SAFE}
    for name, value in asked(pod).items():
        form = _PORT_RANGES if name == "net.ipv4.ip_local_reserved_ports" else _NUMBERS
        if name in safe and value and not form.fullmatch(value):
            return f"{RUNC}write {FOLDER}{name.replace('.', '/')}: invalid argument"
    return ""


def setting(worker: Worker, path: str, text: str | None = None) -> str:
    """Return a /proc/sys file as a Pod sees it, or "" if it is unchanged. With `text`, set it first."""
    name, spec = path.removeprefix(FOLDER).replace("/", "."), worker.pod.spec
    own = (*(() if spec.hostNetwork else NETWORK), *(() if spec.hostIPC else IPC))
    if name.startswith(own):
        if text is not None:
            worker.sandbox.settings[path] = text
        given = asked(worker.pod).get(name)
        return str(worker.sandbox.settings.get(path, "" if given is None else f"{given}\n"))
    if text is not None:
        worker.kubelet.files[path] = text
    return worker.kubelet.files.written(path) or ""
