"""Kernel settings (sysctls): which a node lets Pods ask for, and what privileged containers change.

Follows pkg/kubelet/sysctl/allowlist.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import yaml

from k8slab.api import core_v1 as core
from k8slab.errors import quote
from k8slab.kubelet.pod.etc_files import asked
from k8slab.rules.sysctls import IPC, NETWORK, SAFE

if TYPE_CHECKING:
    from k8slab.kubelet.parts import Worker

FOLDER = "/proc/sys/"


def refusal(pod: core.Pod, configuration: str | None) -> tuple[str, str] | None:
    """Reason and message where a Pod asks for a setting that is neither safe nor allowed on this node.

    Args:
        pod: the Pod.
        configuration: the kubelet's, as text, whose `allowedUnsafeSysctls` are names, or beginnings such as `net.*`.
    """
    safe = {name for _, name in SAFE}
    unsafe = [name for name in asked(pod) if name not in safe]
    if not unsafe:
        return None
    allowed = (yaml.safe_load(configuration or "") or {}).get("allowedUnsafeSysctls") or ()
    for name in unsafe:
        if not any(name == each or (each[-1:] == "*" and name.startswith(each[:-1])) for each in allowed):
            return "SysctlForbidden", f"forbidden sysctl: {quote(name)} not allowlisted"
    return None


def setting(worker: Worker, path: str, text: str | None = None) -> str:
    """What a file below /proc/sys holds for a Pod's containers, "" where nobody has changed it; `text`: change it."""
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
