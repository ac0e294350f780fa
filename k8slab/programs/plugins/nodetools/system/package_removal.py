"""Removal and reinstallation of the Kubernetes packages on a node."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.machine.units import UNITS
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import REMOVED, REVISION, installed
from k8slab.programs.plugins.nodetools.systemd import start_stop
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.filesystem import MARK

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

UNIT = f"{UNITS}/kubelet.service"


def remove(shell: Context, package: str) -> None:
    """Remove a package's binary, and for the kubelet its service. Files that kubeadm wrote remain."""
    version = installed(shell.files, package) + REVISION
    shell.write(f"The following packages will be REMOVED:\n  {package}\nRemoving {package} ({version}) ...\n")
    if package == "kubelet":
        start_stop.steer(shell, package, "stop")
    shell.command(["rm", "-f", f"/usr/bin/{package}", *[UNIT] * (package == "kubelet")])
    shell.store(f"{REMOVED}/{package}", "")


def restore(shell: Context, package: str) -> None:
    """Restore a package's missing files, as unpacking it does. The kubelet is not started."""
    program = f"/usr/bin/{package}"
    if program not in shell.files or not shell.files.stat(program).mode & 0o111:
        shell.change(program + MARK, None)
    if package == "kubelet" and UNIT not in shell.files:
        shell.store(UNIT, shell.ask(node_queries.OriginalFile(UNIT)))
    if f"{REMOVED}/{package}" in shell.files:
        shell.store(f"{REMOVED}/{package}", None)
