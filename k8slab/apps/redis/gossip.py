"""Gossip of a redis cluster: finds a server again that has come back with a new IP address."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING

from k8slab.apps.redis.slots import Node, written
from k8slab.runtime.admin_protocol import addresses, neighbours
from k8slab.sim.clock import MILLISECOND

if TYPE_CHECKING:
    from k8slab.apps.redis.server import Conversation


def _moved(talk: Conversation, hosts: dict[str, str]) -> bool:
    """Note where servers are, by their numbers; returns whether that is news. Names and loopback stay as they are."""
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


def _who(talk: Conversation, host: str, port: str) -> str:
    answer = talk.passed_on(host, port, ["cluster", "myid"])
    return str(json.loads(answer.body)) if answer.status == 200 else ""


def announce(talk: Conversation) -> None:
    """A server whose own address has changed tells the others."""
    own = sorted(addresses(talk.site)) if talk.nodes and not talk.request.hops else []
    if own and _moved(talk, {talk.id: own[0]}):
        for host, _, port in (node.address.rpartition(":") for node in talk.nodes if node.id != talk.id):
            talk.passed_on(host, port, ["cluster", "joined", str(talk.writes[talk.table])])


def locate(talk: Conversation, *nodes: Node) -> None:
    """Look for those of some servers that are not where they were: nobody may have asked them since their start."""
    if not talk.request.hops and any(
        _who(talk, *node.address.rpartition(":")[::2]) != node.id for node in nodes if node.id != talk.id
    ):
        others = [host for host in neighbours(talk.site) if host not in addresses(talk.site)]
        _moved(talk, {_who(talk, host, talk.settings["port"]): host for host in others})
