"""Load balancing of nginx: weights, `ip_hash`, `backup`, and skipping servers that recently failed."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple
from zlib import crc32

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.web.nginx.listening import upstreams
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.resolver import is_address

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange

REST = 10 * SECOND
"""The time in microseconds for which a failed server is skipped (`fail_timeout`)."""
HEAVIEST = 1000


class Peer(NamedTuple):
    """One address of an upstream server. `name` is its name in the configuration."""

    name: str
    address: str
    port: int
    weight: int = 1
    backup: bool = False


def peers(exchange: Exchange, host: str, port: int) -> list[Peer]:
    """Return the upstream servers for a host. Names are resolved at start-up, and any others need a `resolver`."""
    group = upstreams(exchange.chain[0]).get(host.lower())
    found = []
    for place, *words in [each.args for each in group.all("server")] if group else [(f"{host}:{port}",)]:
        name, _, number = place.partition(":")
        weight = next((int(word[7:]) for word in words if word.startswith("weight=") and word[7:].isdecimal()), 1)
        peer = Peer(name, "", int(number) if number.isdecimal() else 80, min(weight, HEAVIEST) or 1, "backup" in words)
        found += [peer._replace(address=each) for each in _addresses(exchange, name) if "down" not in words]
    return found


def _addresses(exchange: Exchange, name: str) -> tuple[str, ...]:
    started, ask = exchange.nginx.addresses, exchange.site.ask
    known = (name,) if is_address(name) else dict(started or ()).get(name, ())
    if known or ask is None or (started is not None and exchange.setting("resolver") is None):
        return known
    # nginx's own resolver does not use the search domains of /etc/resolv.conf.
    return tuple(ask(queries.Resolve(name if started is None else name.rstrip(".") + ".")).addresses)


def in_turn(exchange: Exchange, host: str, known: list[Peer]) -> list[Peer]:
    """Return the servers in the order in which they are tried for this request."""
    memory, now = exchange.site.memory, exchange.site.wall
    rested = [peer for peer in known if len(known) == 1 or memory.get("failed", {}).get(peer[1:3], 0) <= now]
    first = [peer for peer in rested if not peer.backup]
    if len(first) > 1:
        chosen = _chosen(first, _turn(exchange, host))
        first = first[chosen:] + first[:chosen]
    return first + [peer for peer in rested if peer.backup]


def shares(exchange: Exchange, host: str, ready: list[Peer]) -> tuple[tuple[str, int, float], ...]:
    """Return the address, port and weight of the servers that share one client's requests, given `in_turn`."""
    group = upstreams(exchange.chain[0]).get(host.lower())
    is_sticky = group is not None and (group.all("ip_hash") or group.get("hash"))
    spare = [peer.backup or (is_sticky and peer is not ready[0]) for peer in ready]
    return tuple((one.address, one.port, 0 if idle else one.weight) for one, idle in zip(ready, spare, strict=True))


def failed(exchange: Exchange, peer: Peer) -> None:
    """Mark a server as failed, so that it is skipped for `fail_timeout`."""
    if not exchange.request.unheard:
        exchange.site.memory.setdefault("failed", {})[peer[1:3]] = exchange.site.wall + REST


def _turn(exchange: Exchange, host: str) -> int:
    """Return a request's round-robin counter, or the hash of its key for `ip_hash` and `hash`."""
    group, request = upstreams(exchange.chain[0]).get(host.lower()), exchange.request
    if group is not None and (group.all("ip_hash") or group.get("hash")):
        return crc32((exchange.text(group.get("hash")) or request.client.rpartition(".")[0]).encode())
    if request.unheard:
        return request.unheard
    turns = exchange.site.memory.setdefault("turns", {})
    turn: int = turns.get(host, 0)
    turns[host] = turn + 1
    return turn


def _chosen(known: list[Peer], turn: int) -> int:
    """Return the index of the upstream server for request number `turn`, by weighted round-robin.

    It uses nginx's smooth variant.

    >>> [_chosen([Peer("a", "", 80, 3), Peer("b", "", 80)], turn) for turn in range(5)]
    [0, 0, 1, 0, 0]
    """
    total, credit, best = sum(peer.weight for peer in known), [0] * len(known), 0
    for _ in range(turn % total + 1):
        credit = [each + peer.weight for each, peer in zip(credit, known, strict=True)]
        best = credit.index(max(credit))
        credit[best] -= total
    return best
