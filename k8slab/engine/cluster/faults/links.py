"""Faults of links between nodes, and of the disks of control plane nodes.

A node that is cut off from all control plane nodes stops reporting its status. If control plane nodes are cut off from
each other, the side with a quorum keeps working.
"""

# i18n: engine-errors

from __future__ import annotations

import re
from typing import Any

from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND
from k8slab.engine.cluster.controlplane.etcd_backup import check, put_back
from k8slab.engine.cluster.controlplane.etcd_log import LOST
from k8slab.engine.cluster.controlplane.processes import ETCD
from k8slab.engine.network.links import pair
from k8slab.errors import K8sLabError
from k8slab.kube.etcd.links import PERFECT, Link
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.numbers_text import duration

with lazy_imports(globals()):
    from k8slab.kube.apiserver.outage import interrupt


class NoSuchTargetError(K8sLabError):
    """A fault's target does not exist, or an argument is invalid. The message lists the valid values."""


class ConnectionFaults:
    """The link and disk faults of ``Faults``."""

    _cluster: Any
    _answer: Any = None

    def partition(self, *machines: str) -> None:
        """Partition the network between the named nodes and all others.

        Args:
            *machines: The names of the nodes on one side.

        Examples:
            >>> Lab().faults.partition("worker-1", "worker-2")
        """
        if not machines:
            raise NoSuchTargetError("name the nodes on one side of the partition, such as 'control-plane-1'")
        self._enter("partition", *(self._end(name) for name in machines))

    def cut_link(self, one: str, other: str) -> None:
        """Drop all traffic between two nodes.

        Args:
            one: The first node's name.
            other: The second node's name.

        Examples:
            >>> lab = Lab()
            >>> lab.faults.cut_link("worker-1", "control-plane-1")
            >>> lab.faults.restore_link("worker-1", "control-plane-1")
        """
        self._enter("cut_link", *self._ends(one, other))

    def slow_link(self, one: str, other: str, delay: str = "200ms") -> None:
        """Delay the traffic between two control plane nodes.

        Args:
            one: The first node's name.
            other: The second node's name.
            delay: The delay in each direction, at least ``"1ms"``.
        """
        self._enter("slow_link", *self._pair(one, other), _delay(delay))

    def lossy_link(self, one: str, other: str, loss: str = "30%") -> None:
        """Drop some of the messages between two control plane nodes.

        Args:
            one: The first node's name.
            other: The second node's name.
            loss: The percentage to drop, such as ``"30%"``.
        """
        if not re.fullmatch(r"(100|\d?\d)%", str(loss)):
            raise NoSuchTargetError(f"loss must be a percentage such as '30%', not {loss!r}")
        self._enter("lossy_link", *self._pair(one, other), loss)

    def restore_link(self, one: str, other: str) -> None:
        """Repair the link between two nodes. ``mend_link`` is another name for it."""
        self._enter("mend_link", *self._ends(one, other))

    def slow_disk(self, machine: str, delay: str = "500ms") -> None:
        """Slow down the disk of a control plane node.

        Args:
            machine: The node's name.
            delay: The time that each write takes, at least ``"1ms"``.
        """
        self._enter("slow_disk", self._master(machine), _delay(delay))

    def fill_disk(self, machine: str) -> None:
        """Fill an etcd member's database to its quota. etcd raises an alarm and rejects writes."""
        self._enter("fill_disk", self._master(machine))

    def wipe_disk(self, machine: str) -> None:
        """Destroy an etcd member's data. The member stays down until it is added to the cluster again."""
        self._require_ha_control_plane()
        self._enter("wipe_disk", self._master(machine))

    def repair_disk(self, machine: str) -> None:
        """Repair the disk of a control plane node. If its etcd member lost its data, the member rejoins.

        ``mend_disk`` is another name for it.
        """
        self._enter("mend_disk", self._master(machine))

    mend_link, mend_disk = restore_link, repair_disk

    def time_out(self, machine: str) -> None:
        """Expire an etcd member's election timeout, so that it starts an election."""
        self._enter("time_out", self._master(machine))

    def drop_message(self, source: str, to: str, kind: str) -> None:
        """Drop a Raft message that is in flight between two etcd members. ``lab.etcd.view()`` shows these messages.

        Args:
            source: The sender's node.
            to: The receiver's node.
            kind: The Raft message type, such as ``"MsgHeartbeat"``.
        """
        ends = self._pair(source, to)
        etcd = self._cluster.etcd
        with self._cluster.gate.lock:
            etcd.look()
            flying = [each.message for each in etcd.post.flights]
            if (*ends, kind) not in [(each.source, each.to, each.type) for each in flying]:
                there = ", ".join(f"{each.type} from {each.source} to {each.to}" for each in flying) or "none"
                # i18n: engine "no {kind} is in flight from {ends} to {ends2}; messages in flight: none"
                raise NoSuchTargetError(
                    f"no {kind} is in flight from {ends[0]} to {ends[1]}; messages in flight: {there}"
                )
            self._enter("drop_message", *ends, kind)

    def restore_etcd(self, backup: str) -> None:
        """Restore etcd from a backup's contents, for ``lab.etcd.restore``. Raises FormatError if they are invalid."""
        check(backup)
        self._enter("restore_etcd", backup)

    def tell_etcd(self, machine: str, address: str, port: str, body: str, tls: str) -> Any:
        """Send and record a write request from ``etcdctl`` on a node, and return the response."""
        self._enter("tell_etcd", machine, address, port, body, tls)
        return self._answer

    def _enter(self, verb: str, *targets: str) -> None:
        raise NotImplementedError

    def _masters(self) -> list[str]:
        hosts: list[str] = self._cluster.etcd.hosts
        return hosts

    def _master(self, name: str) -> str:
        """Return a control plane node, given its name or that of a component on it, such as `etcd-2`."""
        host, _ = self._cluster.places.get(name, (name, ""))
        if host not in self._masters():
            raise NoSuchTargetError(
                f"there is no control plane node {name!r}: choose one of {', '.join(self._masters())}"
            )
        return str(host)

    def _require_ha_control_plane(self) -> None:
        if len(self._masters()) == 1:
            raise NoSuchTargetError(
                "this fault needs several control plane nodes: create a lab with Lab(control_planes=3)"
            )

    def _pair(self, one: str, other: str) -> tuple[str, str]:
        """Resolve two names to control plane nodes."""
        self._require_ha_control_plane()
        return self._ends(self._master(one), self._master(other))

    def _machines(self) -> list[str]:
        return [*dict.fromkeys((*self._masters(), *self._cluster.kubelets))]

    def _end(self, name: str) -> str:
        """Return a node, given its name or that of a component on it."""
        host, _ = self._cluster.places.get(name, (name, ""))
        if host not in self._machines():
            raise NoSuchTargetError(f"there is no node {name!r}: choose one of {', '.join(self._machines())}")
        return str(host)

    def _ends(self, one: str, other: str) -> tuple[str, str]:
        found = self._end(one), self._end(other)
        if found[0] == found[1]:
            raise NoSuchTargetError(f"a link needs two different nodes, but both are {found[0]}")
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
        """Connect or disconnect two nodes, for Pods, kubelets and etcd members alike."""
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
        """Change some properties of a link between control plane nodes, keeping its other faults."""
        etcd = self._cluster.etcd
        etcd.connect(one, other, replace(etcd.links.between(one, other), **changes))

    def _mend_link(self, one: str, other: str) -> None:
        self._join(one, other, True)
        self._cluster.uplinks.changed()

    def _slow_disk(self, machine: str, delay: str) -> None:
        self._cluster.etcd.slow(machine, duration(delay))

    def _fill_disk(self, machine: str) -> None:
        self._cluster.etcd.fill(machine)
        interrupt(self._cluster.server)  # Interrupt automatic renewals, so that the next heartbeat is also rejected.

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
    """Validate a delay and return it as a string. Raises NoSuchTargetError if it is invalid."""
    try:
        if duration(text) >= MILLISECOND:
            return str(text)
    except (ValueError, TypeError):
        pass
    raise NoSuchTargetError(f"delay must be a duration of at least 1ms, such as '200ms', not {text!r}")
