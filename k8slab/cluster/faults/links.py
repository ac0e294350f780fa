"""Faults of links between nodes, and of the disks of control plane nodes.

A machine that is cut off from all masters is not heard of any more. Masters that are cut off from each other go on
where a majority of them is together.
"""

from __future__ import annotations

import re
from typing import Any

from msgspec.structs import replace

from k8slab.cluster.controlplane.etcd_backup import check, put_back
from k8slab.cluster.controlplane.etcd_log import LOST
from k8slab.cluster.controlplane.processes import ETCD
from k8slab.errors import K8sLabError
from k8slab.etcd.links import PERFECT, Link
from k8slab.lazy import lazy_imports
from k8slab.network.links import pair
from k8slab.runtime import queries
from k8slab.runtime.exchange import HTTPRequest
from k8slab.runtime.numbers_text import duration
from k8slab.sim.clock import MILLISECOND

with lazy_imports(globals()):
    from k8slab.apiserver.outage import interrupt


class NoSuchTargetError(K8sLabError):
    """A fault was asked for something that is not there; the message lists what is."""


LINK_VERBS = ("partition", "cut_link", "slow_link", "lossy_link", "mend_link")
BACKUP_VERB, ETCDCTL_VERB = "restore_etcd", "tell_etcd"
MEMBER_VERBS = ("time_out", "drop_message")
DISK_VERBS = ("slow_disk", "fill_disk", "wipe_disk", "mend_disk")


class ConnectionFaults:
    """Faults of links and disks; ``Faults`` has them with all others."""

    _cluster: Any
    _answer: Any = None

    def partition(self, *machines: str) -> None:
        """Split the network: the machines named are on one side, all others on the other."""
        if not machines:
            raise NoSuchTargetError("name the machines on one side of the partition, such as 'control-plane-1'")
        self._enter("partition", *(self._end(name) for name in machines))

    def cut_link(self, one: str, other: str) -> None:
        """Let nothing pass between two machines."""
        self._enter("cut_link", *self._ends(one, other))

    def slow_link(self, one: str, other: str, delay: str = "200ms") -> None:
        """Let whatever passes between two masters take so long each way."""
        self._enter("slow_link", *self._pair(one, other), _delay(delay))

    def lossy_link(self, one: str, other: str, loss: str = "30%") -> None:
        """Let so many of the messages between two masters get lost."""
        if not re.fullmatch(r"(100|\d?\d)%", str(loss)):
            raise NoSuchTargetError(f"a loss is a percentage such as '30%', not {loss!r}")
        self._enter("lossy_link", *self._pair(one, other), loss)

    def mend_link(self, one: str, other: str) -> None:
        """Let two machines talk as they should."""
        self._enter("mend_link", *self._ends(one, other))

    def slow_disk(self, machine: str, delay: str = "500ms") -> None:
        """Let each write to a master's disk take so long."""
        self._enter("slow_disk", self._master(machine), _delay(delay))

    def fill_disk(self, machine: str) -> None:
        """Let the database of a master's etcd reach its quota: an alarm goes off, and nobody can write."""
        self._enter("fill_disk", self._master(machine))

    def wipe_disk(self, machine: str) -> None:
        """Destroy the data of a master's etcd; it does not come back until it is made a new member."""
        self._several()
        self._enter("wipe_disk", self._master(machine))

    def mend_disk(self, machine: str) -> None:
        """Give a master a disk as it should be; its etcd joins anew where its data are lost."""
        self._enter("mend_disk", self._master(machine))

    def time_out(self, machine: str) -> None:
        """Have an etcd member's patience with its leader end: it stands for election."""
        self._enter("time_out", self._master(machine))

    def drop_message(self, source: str, to: str, kind: str) -> None:
        """Let a message from one etcd member to another get lost that is on its way now.

        ``kind`` is Raft's word for it, such as `MsgHeartbeat`; `lab.etcd.view()` shows what there is.
        """
        ends = self._pair(source, to)
        etcd = self._cluster.etcd
        with self._cluster.gate.lock:
            etcd.look()
            flying = [each.message for each in etcd.post.flights]
            if (*ends, kind) not in [(each.source, each.to, each.type) for each in flying]:
                there = ", ".join(f"{each.type} from {each.source} to {each.to}" for each in flying) or "none"
                raise NoSuchTargetError(f"no {kind} is on its way from {ends[0]} to {ends[1]}; on their way: {there}")
            self._enter("drop_message", *ends, kind)

    def restore_etcd(self, backup: str) -> None:
        """Have etcd go back to a backup (the text that `cluster.backup.take` made). Raises FormatError for none."""
        check(backup)
        self._enter(BACKUP_VERB, backup)

    def tell_etcd(self, machine: str, address: str, port: str, body: str, tls: str) -> Any:
        """What `etcdctl` on a machine changes, as an input to the lab; returns the answer that it gets."""
        self._enter(ETCDCTL_VERB, machine, address, port, body, tls)
        return self._answer

    def _enter(self, verb: str, *targets: str) -> None:
        raise NotImplementedError

    def _masters(self) -> list[str]:
        hosts: list[str] = self._cluster.etcd.hosts
        return hosts

    def _master(self, name: str) -> str:
        """A master by its own name or that of a program on it, such as `etcd-2`."""
        host, _ = self._cluster.places.get(name, (name, ""))
        if host not in self._masters():
            raise NoSuchTargetError(f"there is no master {name!r}: choose one of {', '.join(self._masters())}")
        return str(host)

    def _several(self) -> None:
        if len(self._masters()) == 1:
            raise NoSuchTargetError("this lab has one master alone: make one with Lab(control_planes=3)")

    def _pair(self, one: str, other: str) -> tuple[str, str]:
        """Two masters."""
        self._several()
        return self._ends(self._master(one), self._master(other))

    def _machines(self) -> list[str]:
        return [*dict.fromkeys((*self._masters(), *self._cluster.kubelets))]

    def _end(self, name: str) -> str:
        """A machine by its own name or that of a program on it."""
        host, _ = self._cluster.places.get(name, (name, ""))
        if host not in self._machines():
            raise NoSuchTargetError(f"there is no machine {name!r}: choose one of {', '.join(self._machines())}")
        return str(host)

    def _ends(self, one: str, other: str) -> tuple[str, str]:
        found = self._end(one), self._end(other)
        if found[0] == found[1]:
            raise NoSuchTargetError(f"{found[0]} needs no link to itself")
        return found

    # -- what they do -----------------------------------------------------------------------------------------------

    def _partition(self, *machines: str) -> None:
        for one in machines:
            for other in self._machines():
                if other not in machines:
                    self._join(one, other, False)
        self._cluster.uplinks.changed()

    def _cut_link(self, one: str, other: str) -> None:
        self._join(one, other, False)
        self._cluster.uplinks.changed()

    def _join(self, one: str, other: str, joined: bool) -> None:
        """Whether two machines reach each other: Pods, kubelets and etcd's members."""
        cut = self._cluster.cni.links.cut
        if joined:
            cut.pop(pair(one, other), None)
        else:
            cut[pair(one, other)] = None
        if {one, other} <= set(self._masters()):
            self._cluster.etcd.connect(one, other, PERFECT if joined else Link(cut=True))

    def _slow_link(self, one: str, other: str, delay: str) -> None:
        self._worsen(one, other, delay=duration(delay))

    def _lossy_link(self, one: str, other: str, loss: str) -> None:
        self._worsen(one, other, loss=int(loss[:-1]) / 100)

    def _worsen(self, one: str, other: str, **changes: Any) -> None:
        """Change a link between masters in one way; what is wrong with it otherwise stays."""
        etcd = self._cluster.etcd
        etcd.connect(one, other, replace(etcd.links.between(one, other), **changes))

    def _mend_link(self, one: str, other: str) -> None:
        self._join(one, other, True)
        self._cluster.uplinks.changed()

    def _slow_disk(self, machine: str, delay: str) -> None:
        self._cluster.etcd.slow(machine, duration(delay))

    def _fill_disk(self, machine: str) -> None:
        self._cluster.etcd.fill(machine)
        interrupt(self._cluster.server)  # the next heartbeat is refused, too

    def _wipe_disk(self, machine: str) -> None:
        if machine not in self._cluster.etcd.lost:
            self._cluster.etcd.wipe(machine)
            self._cluster.control_plane.ask_to_end((machine, ETCD), LOST)

    def _mend_disk(self, machine: str) -> None:
        self._cluster.etcd.mend(machine)

    def _time_out(self, machine: str) -> None:
        self._cluster.etcd.time_out(machine)

    def _drop_message(self, source: str, to: str, kind: str) -> None:
        self._cluster.etcd.lose(source, to, kind)

    def _tell_etcd(self, machine: str, address: str, port: str, body: str, tls: str) -> None:
        request = HTTPRequest(protocol="etcd", body=body, host=address, port=int(port), tls=tls == "True")
        world = self._cluster.kubelets[machine].world
        self._answer = world.ask(None, queries.Exchange(address, int(port), request))

    def _restore_etcd(self, backup: str) -> None:
        cluster = self._cluster
        was_running = cluster.server.running
        cluster.server.stop()
        put_back(cluster, backup)
        if cluster.masters is not None:
            cluster.masters.changed()
        elif was_running:
            cluster.server.start()

    def _heal_connections(self) -> None:
        etcd = self._cluster.etcd
        self._cluster.cni.links.cut.clear()
        etcd.heal()
        for machine in dict.fromkeys((*etcd.lost, *etcd.gone, *etcd.full, *etcd.alarms)):
            etcd.mend(machine)


def _delay(text: str) -> str:
    """A delay as written. Raises NoSuchTargetError for none."""
    try:
        if duration(text) >= MILLISECOND:
            return str(text)
    except (ValueError, TypeError):
        pass
    raise NoSuchTargetError(f"a delay is a time of at least a millisecond, such as '200ms', not {text!r}")
