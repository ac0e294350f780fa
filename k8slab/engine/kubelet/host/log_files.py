"""Log files: the syslog, `/var/log/pods/NAMESPACE_POD_UID/CONTAINER/0.log`, and links to container logs."""

from __future__ import annotations

from operator import itemgetter
from typing import Any

from k8slab.base.sim.timestamps import rfc3339_nano
from k8slab.engine.kubelet.host.cri_actions import containers
from k8slab.engine.kubelet.host.node_answers import Host
from k8slab.engine.kubelet.host.seccomp_log import logged
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.server.log_streams import streamed
from k8slab.programs.machine.journal_format import journal_line
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.filesystem import LINK, MARK, Attributes

PODS, LINKS, SYSTEM = "/var/log/pods", "/var/log/containers", "/var/log/syslog"


class Log:
    """A container's log file in the runtime's format, generated when it is read."""

    def __init__(self, process: Any, clock: Any, until: int | None = None, image: str = "") -> None:
        self.process, self.clock, self.until, self.image = process, clock, until, image

    def __str__(self) -> str:
        lines, unix_at = self.process.logs(self.clock.now if self.until is None else self.until), self.clock.unix_at
        told = streamed(self.process, self.image, lines)
        return "".join(f"{rfc3339_nano(unix_at(at))} {stream} F {line}\n" for at, line, stream in told)


class SystemLog:
    """`/var/log/syslog`: the messages of the kubelet and systemd in chronological order."""

    def __init__(self, kubelet: Any) -> None:
        self.kubelet = kubelet

    def __str__(self) -> str:
        host, name = Host(self.kubelet), self.kubelet.node.name
        found = [
            (at, unit, service["pid"], text)
            for unit in ("containerd", "kubelet")
            if (service := host.answer(node_queries.ServiceStatus(unit))) is not None
            for at, text in service["log"]
        ]
        clock = self.kubelet.clock
        for _, container in containers(self.kubelet):
            if container.identity is not None and container.identity.confinement.logged and container.id:
                begun = container.started_at
                found += [(at, "kernel", 0, text) for at, text in logged(container, clock.unix_at(begun), begun)]
        found.sort(key=itemgetter(0))
        return "".join(f"{journal_line(at, text, name, unit, pid)}\n" for at, unit, pid, text in found)


def logs(kubelet: Any) -> dict[str, Any]:
    """Return a node's log files, by path."""
    found: dict[str, Any] = {SYSTEM: SystemLog(kubelet)}
    for worker, container in containers(kubelet):
        if container.process is None or not container.id:
            continue
        metadata, identity = worker.pod.metadata, container.id.rpartition("/")[2]
        folder = f"{PODS}/{metadata.namespace}_{metadata.name}_{worker.uid}/{container.name}"
        path = f"{folder}/{max(container.starts - 1, 0)}.log"
        link = f"{LINKS}/{metadata.name}_{metadata.namespace}_{container.name}-{identity}.log"
        begun = kubelet.clock.epoch + container.started_at
        for place, mode in ((path, 0o640), (link, LINK | 0o777), (folder, 0o755), (folder.rpartition("/")[0], 0o755)):
            found[place + MARK] = str(Attributes(mode, at=begun))
        found |= {path: Log(container.process, kubelet.clock, None, container.image_name), link: path}
        if container.state == RUNNING and container.history is not None and container.starts > 1:
            found[f"{folder}/{container.starts - 2}.log"] = Log(
                container.history[0], kubelet.clock, container.history[1], container.image_name
            )
    return found | kubelet.growing
