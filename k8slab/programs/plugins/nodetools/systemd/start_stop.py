"""Starting and stopping of the `kubelet` and `containerd` services."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.machine import containerd_config, unit_command, units
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

KEPT = 100
"""The number of log lines that the journal keeps from a service's earlier runs."""
CHANGED = (
    "Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. "
    "Run 'systemctl daemon-reload' to reload units."
)
NOT_STARTED = "Failed to start containerd.service - containerd container runtime."


def steer(shell: Context, name: str, order: str) -> int:
    """Start, stop or restart a service, and return the exit code."""
    if name == "kubelet" and (loaded := warn_of_changes(shell)):
        shell.store(unit_command.LOADED, loaded)
        shell.store(unit_command.STALE, "")
    before = shell.ask(node_queries.ServiceStatus(name))
    if order == "start" and before["state"] == "active":
        return 0
    shell.ask(node_queries.ControlService(name, "stop"))
    stopping = shell.ask(node_queries.ServiceStatus(name))["log"] if before["state"] == "active" else []
    failure = _configure(shell) if name == "containerd" and order != "stop" else []
    # The log is saved because most of it is derived from the service's state, which the next start resets.
    log = list(dict.fromkeys([*before["log"], *stopping, *((shell.wall + shell.now, line) for line in failure)]))
    shell.store(f"{units.RECORDS}/{name}.service", json.dumps({"log": log[-KEPT:], "failed": bool(failure)}))
    if failure:
        shell.complain(units.FAILED.format(name))
        return 1
    if order != "stop":
        shell.ask(node_queries.ControlService(name, "start"))
    shell.sleep(200 * MILLISECOND)
    return 0


def warn_of_changes(shell: Context) -> str:
    """Warn if the kubelet's unit file changed since systemd loaded it.

    Return the loaded version in that case, or else "".
    """
    loaded = str(shell.files.get(unit_command.LOADED) or shell.ask(node_queries.InstalledUnit()))
    if loaded == unit_command.whole(shell.files, "kubelet") or units.is_masked(shell, "kubelet"):
        return ""
    shell.complain(CHANGED)
    return loaded


def reload(shell: Context) -> None:
    """Run `daemon-reload`."""
    shell.store(unit_command.LOADED, unit_command.whole(shell.files, "kubelet"))
    if unit_command.STALE in shell.files:
        shell.store(unit_command.STALE, None)


def _configure(shell: Context) -> list[str]:
    """Load containerd's configuration. If it is invalid, return the journal lines of the failed start."""
    text = str(shell.files.get(containerd_config.CONFIGURATION, ""))
    if said := containerd_config.complaint(text):
        ended = ("Main process exited, code=exited, status=1/FAILURE", "Failed with result 'exit-code'.")
        return [said, *(f"containerd.service: {line}" for line in ended), NOT_STARTED]
    shell.store(containerd_config.LOADED, text)
    return []
