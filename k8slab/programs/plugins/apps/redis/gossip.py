"""Redis cluster gossip: rediscovers a server that has restarted with a new IP address."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.redis.slots import Node, written
from k8slab.programs.plugins.apps.redis.values import Failure
from k8slab.programs.runtime.admin_protocol import addresses, neighbours

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.redis.server import Conversation

NO_FAILOVER = "ERR k8slab: the master {} is down, and the failover of a Redis cluster is not simulated"


def _moved(talk: Conversation, hosts: dict[str, str]) -> bool:
    """Update the nodes' IP addresses by node ID, and return whether any changed.

    Host names and loopback addresses are kept.
    """
    before = talk.nodes
    talk.nodes = [
        node._replace(address=re.sub(r"^(?!127\.)[\d.]+(?=:)", hosts[node.id], node.address))
        if node.id in hosts
        else node
        for node in before
    ]
    if talk.nodes != before:
        talk.writes[talk.table] = written(talk.nodes, "", talk.site.wall // MILLISECOND)
    return talk.nodes != before


def _node_id_at(talk: Conversation, host: str, port: str) -> str:
    answer = talk.passed_on(host, port, ["cluster", "myid"])
    return str(json.loads(answer.body)) if answer.status == 200 else ""


def announce(talk: Conversation) -> None:
    """Notify the other nodes if this server's IP address has changed."""
    own = sorted(addresses(talk.site)) if talk.nodes and not talk.request.hops else []
    if own and _moved(talk, {talk.id: own[0]}):
        for host, _, port in (node.address.rpartition(":") for node in talk.nodes if node.id != talk.id):
            talk.passed_on(host, port, ["cluster", "joined", str(talk.writes[talk.table])])


def locate(talk: Conversation, *nodes: Node) -> None:
    """Rediscover any of these nodes that have moved. A restarted node announces itself only once it gets a request."""
    if not talk.request.hops and any(
        _node_id_at(talk, *node.address.rpartition(":")[::2]) != node.id for node in nodes if node.id != talk.id
    ):
        others = [host for host in neighbours(talk.site) if host not in addresses(talk.site)]
        _moved(talk, {_node_id_at(talk, host, talk.settings["port"]): host for host in others})


def check_master(talk: Conversation, master: Node) -> None:
    """Raise Failure if another master is down, because a real cluster would then not send a client to it."""
    if not is_down(talk, master):
        return
    if has_replica(talk, master):
        raise Failure(not_simulated(NO_FAILOVER.format(master.address)))
    raise Failure("CLUSTERDOWN The cluster is down")


def is_down(talk: Conversation, master: Node) -> bool:
    """Return whether another master does not answer. A request from a server gets no such check."""
    return master.id != talk.id and not talk.request.hops and not talk.reaches(*master.address.rpartition(":")[::2])


def has_replica(talk: Conversation, master: Node) -> bool:
    """Return whether a master has a replica, which a real cluster would promote."""
    return any(node.master == master.id for node in talk.nodes)
