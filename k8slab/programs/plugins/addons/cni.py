"""The processes of CNI plugins: the logs of kindnetd and flanneld."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin, klogged
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program

KINDNET, FLANNEL = "kindnet", "flannel"
ROUTE = "Adding route {{Ifindex: 0 Dst: {} Src: <nil> Gw: {} Flags: [] Table: 0 Realm: 0}}"
VXLAN = """
I0 kube.go:139] Waiting 10m0s for node controller to sync
I0 kube.go:469] Starting kube subnet manager
I100 kube.go:146] Node controller sync successful
I100 main.go:231] Created subnet manager: Kubernetes Subnet Manager - {name}
I100 main.go:234] Installing signal handlers
I101 main.go:479] Found network config - Backend type: vxlan
I101 match.go:210] Determining IP address of default interface
I102 match.go:263] Using interface with name eth0 and address {address}
I102 vxlan.go:141] VXLAN config: VNI=1 Port=0 GBP=false Learning=false DirectRouting=false
I110 main.go:374] Wrote subnet file to /run/flannel/subnet.env
I110 main.go:378] Running backend.
I110 vxlan_network.go:65] watching for new subnet leases
"""
"""flanneld's start-up log, in the format that `klogged` accepts."""


@dataclass(frozen=True)
class NetworkPlugin:
    """The process of a CNI plugin.

    Args:
        name: KINDNET or FLANNEL.
    """

    name: str

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Reject the request, because the plugin serves no HTTP."""
        return Answer(OTHER)

    def told(self, site: Site) -> list[tuple[int, str]]:
        """Return the plugin's log since its start, as (Unix microseconds, line)."""
        if site.ask is None:
            return []
        facts = json.loads(site.ask(node_queries.NodeFacts()))
        lines = VXLAN.format(**facts).strip().splitlines() if self.name == FLANNEL else _routed(site, facts["name"])
        return klogged(lines, site.started, site.wall)


def _routed(site: Site, own: str) -> Iterator[str]:
    """Yield kindnetd's log lines for adding a route to each other node's Pod CIDR."""
    nodes: tuple[Any, ...] = site.ask(queries.ClusterView()).nodes() if site.ask is not None else ()
    for node in nodes:
        given = (node.status.addresses if node.status is not None else None) or ()
        address = next((each.address for each in given if each.type == "InternalIP"), "")
        yield f"I100 main.go:297] Handling node with IPs: map[{address}:{{}}]"
        if node.metadata.name == own:
            yield "I100 main.go:301] handling current node"
        elif node.spec.podCIDR:
            yield f"I100 main.go:324] Node {node.metadata.name} has CIDR [{node.spec.podCIDR}]"
            yield f"I100 routes.go:62] {ROUTE.format(node.spec.podCIDR, address)}"


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return the program with its server."""
    return program.but(server=NetworkPlugin(program.server))
