"""QuorumLog: what an etcd member logs while it has no leader."""

from __future__ import annotations

import json
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.engine.cluster.controlplane.etcd_endpoint import member_id
from k8slab.engine.cluster.controlplane.processes import ETCD

FIRST, PERIOD = 2 * SECOND, 5 * SECOND
SPACING = 16
"""The length of the outage divided by this is the pause between later entries, so that a long outage stays cheap."""


class QuorumLog:
    """Writes to the logs of the members that have lost the quorum, until they have a leader again."""

    def __init__(self, cluster: Any) -> None:
        self._cluster = cluster
        self._timers: dict[str, Any] = {}
        self._reported: set[str] = set()

    def check(self, host: str) -> None:
        """Start or stop logging for a member whose container is running."""
        etcd, clock = self._cluster.etcd, self._cluster.clock
        if host not in etcd.serving:
            if host not in self._timers:
                self._timers[host] = clock.call_after(FIRST, self._report, host, clock.now)
            return
        clock.cancel(self._timers.pop(host, None))
        if host in self._reported:
            self._reported.remove(host)
            elected = f"{self._id(host)} elected leader {self._id(etcd.leader)} at term {etcd.group.nodes[host].term}"
            self._log(host, "info", f"raft.node: {elected}", {"logger": "raft"})

    def _report(self, host: str, since: int) -> None:
        etcd, clock = self._cluster.etcd, self._cluster.clock
        if (host, ETCD) not in self._cluster.control_plane.containers or host not in etcd.group.nodes:
            del self._timers[host]
            return
        self._reported.add(host)
        own, term = self._id(host), etcd.group.nodes[host].term
        for event in ("is starting a new election", "became pre-candidate"):
            self._log(host, "info", f"{own} {event} at term {term}", {"logger": "raft"})
        for peer in sorted({*etcd.group.disks, *etcd.lost} - {host}):
            is_reached = self._cluster.kubelets[peer].powered and etcd.links.reaches(host, peer)
            if not is_reached or peer not in etcd.group.nodes:
                why = "connect: connection refused" if is_reached else "i/o timeout"
                more = {"remote-peer-id": self._id(peer), "error": f"dial tcp {self._address(peer)}: {why}"}
                self._log(host, "warn", "prober detected unhealthy status", more)
        self._timers[host] = clock.call_after(max(PERIOD, (clock.now - since) // SPACING), self._report, host, since)

    def _address(self, host: str) -> str:
        return f"{self._cluster.kubelets[host].address}:2380"

    def _id(self, host: str) -> str:
        return f"{member_id(f'https://{self._address(host)}'):x}"

    def _log(self, host: str, level: str, message: str, more: dict[str, str]) -> None:
        clock, running = self._cluster.clock, self._cluster.control_plane.containers[host, ETCD]
        line = {"level": level, "ts": rfc3339_micro(clock.unix_us), "msg": message, **more}
        running.container.process.said.append((clock.now, json.dumps(line, separators=(",", ":"))))
