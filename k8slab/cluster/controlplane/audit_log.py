"""The audit log of an API server whose manifest asks for one: `--audit-policy-file`, `--audit-log-path`.

Both paths are those in the container: what no volume brings from the machine's disk, the server does not find, and what
it writes elsewhere nobody finds on the machine.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

import msgspec

from k8slab.api import core_v1 as core
from k8slab.apiserver.audit import Policy, PolicyError, load
from k8slab.apiserver.audit.log import LIMIT
from k8slab.cluster.controlplane.apiserver_files import file_of, on_machine
from k8slab.cluster.controlplane.flags import flags_of
from k8slab.errors import quote
from k8slab.lazy import lazy_imports
from k8slab.sim.clock import Clock

with lazy_imports(globals()):
    from k8slab.apiserver.audit import Auditor

Lines = Iterable[tuple[int, str]]
"""Lines of a file, each with the lab time at which it was written."""
Logs = Mapping[str, Mapping[str, Lines]]
"""Lines by machine and path."""


class AuditFile:
    """A growing file of events, one a line; its text is made when somebody reads it."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._lines: deque[tuple[int, bytes]] = deque(maxlen=LIMIT)

    def write(self, event: dict[str, Any]) -> None:
        """Take an event."""
        self._lines.append((self._clock.now, msgspec.json.encode(event)))

    def dump(self, until: int | None = None) -> list[tuple[int, str]]:
        """All lines, or those up to a lab time."""
        return [(at, line.decode()) for at, line in self._lines if until is None or at <= until]

    def resume(self, lines: Lines) -> None:
        """Have these lines instead of what is there."""
        self._lines.clear()
        self._lines.extend((at, line.encode()) for at, line in lines)

    def __str__(self) -> str:
        return "".join(f"{line.decode()}\n" for _, line in self._lines)


class Wanted(NamedTuple):
    """What an API server's command line asks for.

    Attributes:
        policy: the policy's text; None where no file is there.
        policy_path: its path in the container; "": nothing is noted.
        log: the log's path on the machine; "" where it is in the container only, or there is none.
    """

    policy: str | None
    policy_path: str
    log: str


def wanted(kubelet: Any, pod: core.Pod, argv: list[str]) -> Wanted:
    """What the flags of a container in a static Pod ask for."""
    flags = flags_of(argv)
    policy, log = flags.get("audit-policy-file", ""), flags.get("audit-log-path", "")
    return Wanted(file_of(kubelet, pod, argv, "audit-policy-file"), policy, on_machine(pod, log))


def complaint(asked: Wanted) -> tuple[str, ...]:
    """What the server says before it ends, where it cannot use its policy."""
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
    """Note what a server that has started is asked from now on; a log that is there goes on."""
    if server.auditor is not None and not isinstance(getattr(server.auditor.sink, "__self__", None), AuditFile):
        return  # somebody has asked for a log of their own: `lab.audit`, `k8slab serve --audit-log-path`
    server.auditor = None
    if asked.policy is None or not asked.log:
        return
    file = kubelet.growing.setdefault(asked.log, AuditFile(kubelet.clock))
    server.auditor = Auditor(server, Policy(load(asked.policy + "\n")), file.write)


def dump(kubelets: Mapping[str, Any], until: int) -> Logs:
    """What the logs of all machines said at a lab time; those that were empty are left out."""
    found = {name: {path: file.dump(until) for path, file in each.growing.items()} for name, each in kubelets.items()}
    return {name: {path: lines for path, lines in logs.items() if lines} for name, logs in found.items()}


def resume(cluster: Any, logs: Logs) -> None:
    """Have the logs of machines say what they said before; no event to come has the ID of an earlier one."""
    for name, files in logs.items():
        for path, lines in files.items():
            said = [*lines]
            cluster.kubelets[name].growing.setdefault(path, AuditFile(cluster.clock)).resume(said)
            if said:
                cluster.streams.begin("audit", said[-1][1])
