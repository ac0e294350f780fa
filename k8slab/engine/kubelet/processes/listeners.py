"""Listening sockets of a Pod or a node, for `ss` and `netstat`."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.engine.kubelet.config.configuration import read
from k8slab.engine.kubelet.host.addon_manifests import ADDRESS
from k8slab.engine.kubelet.host.journal import process_at
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.processes.ports import addresses
from k8slab.programs.machine.units import number_of

SHORT = 15
"""Maximum length of a process name in the kernel."""
ANY = "*"
PROXY, PROXY_FIGURES = "kube-proxy", 10249
CALLS = {
    "kubelet": (6443, 1), PROXY: (6443, 1), "kube-scheduler": (6443, 2), "kube-controller": (6443, 2),
    "kube-apiserver": (2379, 64),
}  # fmt: skip
"""Per program, the port to which it keeps connections open and their number. An API server has one per resource."""


class Listener(NamedTuple):
    """A listening socket.

    Attributes:
        address: the bind address; `*` for all.
        port: the port number.
        program, pid: the owning process.
    """

    address: str
    port: int
    program: str
    pid: int


def of_pod(worker: Any) -> list[Listener]:
    """Return the listening sockets of a Pod, or of its whole node if it uses hostNetwork."""
    if worker.pod.spec.hostNetwork:
        return of_machine(worker.kubelet)
    return sorted(_of_containers(worker, 1), key=_port)


def of_machine(kubelet: Any) -> list[Listener]:
    """Return a node's listening sockets: those of sshd, the kubelet and hostNetwork Pods."""
    found = [Listener(ANY, 22, "sshd", number_of("ssh"))]
    if kubelet.services["kubelet"].state == "active":
        plain = read(kubelet.configuration).get("readOnlyPort") if kubelet.configuration else 0
        ports = (("127.0.0.1", 10248), (ANY, 10250), (ANY, plain))
        found += [Listener(address, port, "kubelet", process_at(kubelet.begun)) for address, port in ports if port]
    for worker in kubelet.workers.values():
        if worker.pod.spec.hostNetwork:
            found += _of_containers(worker)
    proxy = next((each for each in found if each.program == PROXY), None)
    if proxy is not None:
        found += [proxy._replace(address=ANY, port=port) for port in kubelet.world.health_ports]
    return sorted(found, key=_port)


def connections(kubelet: Any) -> list[tuple[str, str, str, int]]:
    """Return both addresses, the program and the PID of each end of a node's persistent connections."""
    listening = of_machine(kubelet)
    servers, found = {each.port: each for each in listening}, list[tuple[str, str, str, int]]()
    for program, pid in {each.program: each.pid for each in listening if each.program in CALLS}.items():
        port, count = CALLS[program]
        here = "127.0.0.1" if port == 2379 else kubelet.address
        if not (port in servers if port == 2379 or here == ADDRESS else kubelet.registered):
            continue
        for _ in range(count):
            own, peer = f"{here}:{40_000 + 2 * len(found)}", f"{here if port in servers else ADDRESS}:{port}"
            found.append((own, peer, program, pid))
            found += [(peer, own, *servers[port][2:])] if port in servers else []
    return found


def process_number(container: Any) -> int:
    """Return the PID on the node of a container's first process."""
    return 1200 + int(container.id.rpartition("/")[2][:4] or "0", 16) % 30_000


def _of_containers(worker: Any, pid: int = 0) -> Iterator[Listener]:
    for container in worker.containers:
        if container.state != RUNNING or container.process is None:
            continue
        process = container.process
        # A server started with exec has its own process name and PID.
        owners = {port: guest for guest in process.guests for port in guest.bound(worker.clock.now)}
        for port in process.bound(worker.clock.now):
            owner = owners.get(port, process)
            title = str(owner.titles()[0][1]) or container.name
            name = title.split()[0].rstrip(":").rpartition("/")[2][:SHORT]
            number = pid or process_number(container)
            for address in owner.places(port, worker.clock.now) or _addresses(owner.argv, port):
                yield Listener(address, port, name, number if owner is process else owner.pid)


def hears(container: Any, port: int, client: str) -> bool:
    """Return whether a port accepts this client; a port bound to loopback accepts only local clients."""
    at = _addresses(container.process.argv, port)
    return client.startswith("127.") or any(not address.startswith(("127.", "[::1]")) for address in at)


def _addresses(argv: tuple[str, ...], port: int) -> list[str]:
    """Return the addresses to which a program binds a port: those on its command line, or else all."""
    program = argv[0].rpartition("/")[2] if argv else ""
    return sorted(addresses(argv, port)) or ["127.0.0.1" if (program, port) == (PROXY, PROXY_FIGURES) else ANY]


def _port(listener: Listener) -> tuple[int, str]:
    return listener.port, listener.address
