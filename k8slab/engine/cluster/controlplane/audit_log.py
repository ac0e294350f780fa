"""The API server's audit log, as configured by `--audit-policy-file` and `--audit-log-path`.

Both are container paths. The API server finds the policy only if a volume mounts it, and the log appears on the node
only if it is written to a volume.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

import msgspec

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import Clock
from k8slab.engine.cluster.controlplane.apiserver_files import file_of, on_machine
from k8slab.engine.cluster.controlplane.flags import flags_of
from k8slab.errors import quote
from k8slab.kube.api import core_v1 as core
from k8slab.kube.apiserver.audit import Policy, PolicyError, load
from k8slab.kube.apiserver.audit.log import LIMIT

with lazy_imports(globals()):
    from k8slab.kube.apiserver.audit import Auditor

Lines = Iterable[tuple[int, str]]
"""Lines of a file, each with the lab time at which it was written."""
Logs = Mapping[str, Mapping[str, Lines]]
"""Log lines by node and path."""


class AuditFile:
    """An append-only audit log with one event per line. Its text is built when it is read."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._lines: deque[tuple[int, bytes]] = deque(maxlen=LIMIT)

    def write(self, event: dict[str, Any]) -> None:
        """Append an audit event."""
        self._lines.append((self._clock.now, msgspec.json.encode(event)))

    def dump(self, until: int | None = None) -> list[tuple[int, str]]:
        """Return all lines, or those up to a lab time."""
        return [(at, line.decode()) for at, line in self._lines if until is None or at <= until]

    def resume(self, lines: Lines) -> None:
        """Replace the file's content with these lines."""
        self._lines.clear()
        self._lines.extend((at, line.encode()) for at, line in lines)

    def __str__(self) -> str:
        return "".join(f"{line.decode()}\n" for _, line in self._lines)


class Wanted(NamedTuple):
    """The audit settings in an API server's command line.

    Attributes:
        policy: the content of the policy file, or None if it is missing.
        policy_path: the policy's path in the container, or "" if auditing is off.
        log: the log's path on the node, or "" if there is none or it exists only in the container.
    """

    policy: str | None
    policy_path: str
    log: str


def wanted(kubelet: Any, pod: core.Pod, argv: list[str]) -> Wanted:
    """Return the audit settings in the flags of a static Pod's container."""
    flags = flags_of(argv)
    policy, log = flags.get("audit-policy-file", ""), flags.get("audit-log-path", "")
    return Wanted(file_of(kubelet, pod, argv, "audit-policy-file"), policy, on_machine(pod, log))


def complaint(asked: Wanted) -> tuple[str, ...]:
    """Return the API server's fatal log lines if its audit policy is unusable."""
    if not asked.policy_path:
        return ()
    if asked.policy is None:
        reason = f"open {asked.policy_path}: no such file or directory"
        return _failed(f"failed to read file path {quote(asked.policy_path)}: {reason}")
    try:
        Policy(load(asked.policy + "\n"))
    except PolicyError as error:
        return _failed(str(error))
    return ()


def _failed(why: str) -> tuple[str, ...]:
    return (f'"command failed" err={quote(f"loading audit policy file: {why}")}',)


def begin(server: Any, kubelet: Any, asked: Wanted) -> None:
    """Start auditing for a newly started API server, appending to any existing log."""
    if server.auditor is not None and not isinstance(getattr(server.auditor.sink, "__self__", None), AuditFile):
        return  # Keep the user's own audit sink, from `lab.audit` or `k8slab serve --audit-log-path`.
    server.auditor = None
    if asked.policy is None or not asked.log:
        return
    file = kubelet.growing.setdefault(asked.log, AuditFile(kubelet.clock))
    server.auditor = Auditor(server, Policy(load(asked.policy + "\n")), file.write)


def dump(kubelets: Mapping[str, Any], until: int) -> Logs:
    """Return the audit logs of all nodes up to a lab time, omitting empty ones."""
    found = {name: {path: file.dump(until) for path, file in each.growing.items()} for name, each in kubelets.items()}
    return {name: {path: lines for path, lines in logs.items() if lines} for name, logs in found.items()}


def resume(cluster: Any, logs: Logs) -> None:
    """Restore the nodes' audit logs, and make sure that future events get new IDs."""
    for name, files in logs.items():
        for path, lines in files.items():
            said = [*lines]
            cluster.kubelets[name].growing.setdefault(path, AuditFile(cluster.clock)).resume(said)
            if said:
                cluster.streams.begin("audit", said[-1][1])
