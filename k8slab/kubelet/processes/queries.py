"""Answers to the queries of a Pod's programs about other programs, the node and the cluster."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from k8slab.api import core_v1 as core
from k8slab.kubelet.host import queries
from k8slab.kubelet.pod.sysctls import setting
from k8slab.kubelet.processes.in_cluster_kubectl import kubectl
from k8slab.kubelet.processes.listeners import of_pod
from k8slab.kubelet.processes.load_generators import press
from k8slab.kubelet.processes.process_list import environment_of, owned, root_of, seen, tasks
from k8slab.kubelet.processes.signals import put, send
from k8slab.runtime.resolver import HOSTS, in_hosts, is_address

RULES = "iptables", "nftables"


class Editor(NamedTuple):
    """A program that asks by its own /etc/hosts and /etc/resolv.conf, which somebody has edited."""

    pod: core.Pod
    ip: str
    files: dict[str, str]

    def etc(self) -> dict[str, str]:
        """These files."""
        return self.files


def ask(worker: Any, kind: str, target: Any) -> Any:
    """The answer to a question of one of the Pod's programs.

    `etc` is asked by those who find other files in /etc than the kubelet's: `(files, kind, target)`.
    """
    sender: Any = worker
    if kind == "etc":
        files, kind, target = target
        sender = Editor(worker.pod, worker.ip, files)
    answer = _ANSWERS.get(kind)
    if answer is not None:
        return answer(worker, target)
    if kind == "exchange":
        target = (*target[:2], target[2]._replace(client=worker.ip, port=target[1]))
    if kind in ("http", "tcp", "exchange") and is_own(worker, target[0], sender.etc()[HOSTS]):
        if not worker.pod.spec.hostNetwork:
            return _ask_itself(worker, kind, target)
        # There is one loopback for all that share the machine's network.
        host = worker.ip if target[0] == worker.ip else "127.0.0.1"
        target = (host, *target[1:])
    return worker.kubelet.world.ask(sender, kind, target)


def is_own(worker: Any, host: str, hosts: str) -> bool:
    """Whether a host is the Pod itself: its loopback or its address, also by a name of `hosts` (/etc/hosts)."""
    known = (host,) if is_address(host) else in_hosts(host, hosts)[1]
    return any(address in (worker.ip, "0.0.0.0", "::1") or address.startswith("127.") for address in known)


def _ask_itself(worker: Any, kind: str, target: Any) -> Any:
    if kind == "exchange":
        outer = target[0] == worker.ip or worker.ip in in_hosts(target[0], worker.etc()[HOSTS])[1]
        return worker.exchange(target[2]._replace(client=worker.ip if outer else "127.0.0.1"))
    status, body = worker.answer(target[1], target[2])
    return (1, body) if kind == "tcp" and status < 0 else (status, body)


def _ask_machine(worker: Any, target: Any) -> Any:
    if target[0] == "network" and not worker.pod.spec.hostNetwork:
        return "" if target[1] in RULES else []  # its own network has no rules
    return queries.Host(worker.kubelet).answer(target)


_ANSWERS: dict[str, Callable[[Any, Any], Any]] = {
    "processes": seen,
    "tasks": tasks,
    "root": lambda worker, target: root_of(worker, *target),
    "environ": lambda worker, target: environment_of(worker, *target),
    "signal": lambda worker, target: send(worker, target[0], *target[1]),
    "put": lambda worker, target: put(worker, target[0], *target[1]),
    "machine": _ask_machine,
    "volumes": lambda worker, process: worker.sandbox.mounts.foreign(process),
    "setting": lambda worker, target: setting(worker, *target),
    "ports": lambda worker, process: owned(worker, process, of_pod(worker)) if process else of_pod(worker),
    "load": lambda worker, target: press(worker, *target),
    "kubectl": lambda worker, target: tuple(kubectl(worker.kubelet.client, worker.pod, *target)),
}
