"""Taking Kubernetes' own packages off a machine, and putting back what they brought."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.machine.units import UNITS
from k8slab.nodetools.system.kubernetes_packages import REMOVED, REVISION, installed
from k8slab.nodetools.systemd import start_stop
from k8slab.runtime import node_queries
from k8slab.runtime.filesystem import MARK

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

UNIT = f"{UNITS}/kubelet.service"


def remove(shell: Context, package: str) -> None:
    """Its program goes, and the kubelet's service with it; what kubeadm has written stays."""
    version = installed(shell.files, package) + REVISION
    shell.write(f"The following packages will be REMOVED:\n  {package}\nRemoving {package} ({version}) ...\n")
    if package == "kubelet":
        start_stop.steer(shell, package, "stop")
    shell.command(["rm", "-f", f"/usr/bin/{package}", *[UNIT] * (package == "kubelet")])
    shell.store(f"{REMOVED}/{package}", "")


def restore(shell: Context, package: str) -> None:
    """A package is unpacked: what is missing of it is there again. Nothing starts the kubelet."""
    program = f"/usr/bin/{package}"
    if program not in shell.files or not shell.files.stat(program).mode & 0o111:
        shell.change(program + MARK, None)
    if package == "kubelet" and UNIT not in shell.files:
        shell.store(UNIT, shell.ask(node_queries.OriginalFile(UNIT)))
    if f"{REMOVED}/{package}" in shell.files:
        shell.store(f"{REMOVED}/{package}", None)
