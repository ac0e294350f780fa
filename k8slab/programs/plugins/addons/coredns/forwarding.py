"""The plugins `forward`, which queries upstream servers, and `cache`, which caches responses."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.addons.coredns.query import Failure, Follow, Turn
from k8slab.programs.plugins.addons.coredns.zones import closest, within
from k8slab.programs.runtime import dns, resolver
from k8slab.programs.runtime.dns import Question, Reply
from k8slab.programs.runtime.exchange import MAX_HOPS, REFUSED

TIMEOUT = 2 * SECOND
"""The timeout for an upstream server."""
SERVER_PORT = 5353
LEAST_TTL, MOST_TTL, MOST_DENIED = 5, 3600, 1800
CAPACITY = 9984


@dataclass(frozen=True)
class Forward:
    """The `forward` plugin, which sends the queries for a zone to upstream servers.

    Args:
        zone: the zone to forward.
        servers: the servers' IP addresses, or files such as /etc/resolv.conf that list them.
        ignored: subzones that are not forwarded.
        order: `random`, `round_robin` or `sequential`.
    """

    zone: str
    servers: tuple[str, ...]
    ignored: tuple[str, ...] = ()
    order: str = "random"

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Forward a query to each server in turn until one responds."""
        if not within(question.name, self.zone) or closest(question.name, self.ignored):
            return follow(question)
        if turn.sent.hops >= MAX_HOPS:
            raise Failure("read: i/o timeout")  # The query is in a forwarding loop.
        servers = self.upstream(turn.site.files)
        first = 0 if self.order == "sequential" else turn.number % len(servers)
        trouble = ""
        for server in (*servers[first:], *servers[:first]):
            answer = turn.send(server, dns.request(question, turn.sent.protocol == "dns-tcp"))
            reply = dns.reply_of(answer)
            if reply is not None:
                return reply._replace(source=f"forward {server}")
            what = "read: connection refused" if answer.status == REFUSED else "i/o timeout"
            turn.took += 0 if answer.status == REFUSED else TIMEOUT
            trouble = f"read {turn.sent.transport.lower()} {_own(turn)}:{SERVER_PORT}->{server}:53: {what}"
        raise Failure(trouble)

    def upstream(self, files: Mapping[str, str]) -> tuple[str, ...]:
        """Return the IP addresses of the upstream servers."""
        found: list[str] = []
        for server in self.servers:
            if server.startswith("/"):
                found += resolver.settings(files.get(server, "")).servers
            else:
                found.append(server)
        return tuple(found)


def _own(turn: Turn) -> str:
    """Return this server's own IP address."""
    return turn.site.env.get("POD_IP") or resolver.own_address(turn.site.files)


@dataclass(frozen=True)
class Cache:
    """The `cache` plugin, which reuses responses until their TTL expires.

    Args:
        zones: the zones to cache.
        positive, negative: the maximum TTL in seconds for successful and negative responses.
        no_success, no_denial: the zones whose successful or negative responses are not cached.
    """

    zones: tuple[str, ...]
    positive: int = MOST_TTL
    negative: int = MOST_DENIED
    no_success: tuple[str, ...] = ()
    no_denial: tuple[str, ...] = ()

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer from the cache, or cache the response of the next plugins."""
        if not closest(question.name, self.zones):
            return follow(question)
        memory = turn.site.memory
        known = memory.get(question)
        if known is not None and turn.now < known[1]:
            at, _, reply = known
            return _aged(reply, turn.now - at)
        reply = follow(question)
        lifetime = self._lifetime(question.name, reply)
        if lifetime and not turn.sent.unheard:
            if len(memory) >= CAPACITY:
                memory.pop(next(iter(memory)))
            memory.pop(question, None)
            memory[question] = (turn.now, turn.now + lifetime, reply)
        return reply

    def _lifetime(self, name: str, reply: Reply) -> int:
        """Return the seconds for which a response is cached."""
        if reply.status not in (dns.NOERROR, dns.NXDOMAIN):
            return 0
        records, most, never = (
            (reply.answers, self.positive, self.no_success)
            if reply.answers
            else (reply.authority, self.negative, self.no_denial)
        )
        if closest(name, never) or not records:
            return 0
        return max(min(most, *(record.ttl for record in records)), LEAST_TTL)


def _aged(reply: Reply, seconds: int) -> Reply:
    """Return a cached response with its TTLs reduced by its age."""
    answers = tuple(record._replace(ttl=max(0, record.ttl - seconds)) for record in reply.answers)
    return reply._replace(answers=answers, source="cache")
