"""The kubelet's log (`journalctl -u kubelet`), in klog's format."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import Clock
from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.programs.runtime.numbers_text import quoted

KEPT = 1000
INFO, WARNING, ERROR = "I", "W", "E"
PROCESS = 812
"""The process ID of the kubelet that started with the cluster."""
WARNINGS = {
    "Unhealthy": (INFO, "prober.go:120", "Probe failed", "output"),
    "FailedMount": (ERROR, "pod_workers.go:1324", "Error syncing pod, skipping", "err"),
    "FailedCreatePodSandBox": (ERROR, "kuberuntime_sandbox.go:71", "Failed to create sandbox for pod", "err"),
    "EvictionThresholdMet": (
        INFO,
        "eviction_manager.go:381",
        "Eviction manager: attempting to reclaim",
        "resourceName",
    ),
    "Evicted": (INFO, "eviction_manager.go:628", "Eviction manager: pod is evicted successfully", ""),
}
"""The event reasons that are also logged, each with its severity, source, message and the key for its text."""


def process_at(start: int) -> int:
    """Return the process ID of a kubelet that starts at a lab time. After a restart it is above all container PIDs."""
    return PROCESS if start < 0 else 32_000 + start // 100_000 % 4_000_000


def line(unix_us: int, severity: str, message: str, details: str, source: str, pid: int = PROCESS) -> str:
    """Format a log line in klog's format.

    >>> line(0, INFO, "Started kubelet", "", "server.go:1257")
    'I0101 00:00:00.000000    812 server.go:1257] "Started kubelet"'
    """
    at = rfc3339_micro(unix_us)
    stamp = f"{at[5:7]}{at[8:10]} {at[11:26]}"
    return f'{severity}{stamp} {pid:>6} {source}] "{message}"' + (f" {details}" if details else "")


class KubeletLog:
    """The most recent log lines of one kubelet."""

    __slots__ = ("clock", "lines")

    def __init__(self, clock: Clock) -> None:
        self.clock = clock
        self.lines: list[tuple[int, str]] = []

    def write(
        self, severity: str, message: str, details: str = "", source: str = "kubelet.go:1", begun: int = -1
    ) -> None:
        """Add a line with a severity, a message and `key="value"` details. `begun` is the kubelet's start time."""
        self.add(line(self.clock.unix_us, severity, message, details, source, process_at(begun)))

    def warn(self, about: Any, reason: str, text: str, begun: int) -> None:
        """Add the log line for an event about a Pod or the node, if its reason is one that is logged."""
        if reason not in WARNINGS:
            return
        severity, source, message, key = WARNINGS[reason]
        kind, failed, output = text.partition(" probe failed: ")
        details = [f'probeType="{kind}"'] if failed else []
        if about.kind == "Pod":
            details.append(f'pod="{about.metadata.namespace}/{about.metadata.name}"')
        details += [f"{key}={quoted(output if failed else text.removeprefix('Attempting to reclaim '))}"] if key else []
        self.write(severity, message, " ".join(details), source, begun)

    def add(self, text: str) -> None:
        """Add a line verbatim, such as a systemd message about the service."""
        self.lines.append((self.clock.now, text))
        del self.lines[:-KEPT]

    def text(self, tail: int | None = None) -> str:
        """Return the log, or its last `tail` lines."""
        lines = self.lines if tail is None else self.lines[-tail:]
        return "".join(f"{text}\n" for _, text in lines)
