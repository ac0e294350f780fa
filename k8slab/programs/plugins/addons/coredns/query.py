"""A DNS query on its way through the plugins of a server block."""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.dns import Question, Reply
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.queries import Query, T

MAX_DEPTH = 8
"""The maximum length of a CNAME chain. A longer chain is treated as a loop."""


class Failure(Exception):
    """Raised if a plugin cannot answer. The client gets SERVFAIL, and the `errors` plugin logs the message."""


class Turn:
    """The context of one query, which all plugins share.

    Args:
        site: the environment of the CoreDNS process.
        sent: the request that carried the query.
        number: the number of earlier queries to this process.
        again: a function that runs a query through the whole server, to follow CNAMEs.
        depth: the nesting depth of such lookups.

    Attributes:
        log: the log lines for this query.
        took: the microseconds spent waiting for upstream servers.
    """

    def __init__(
        self, site: Site, sent: HTTPRequest, number: int, again: Callable[[Question, Turn], Reply], depth: int = 0
    ) -> None:
        self.site, self.sent, self.number, self.depth = site, sent, number, depth
        self._again = again
        self.log: list[str] = []
        self.took = 0

    @property
    def now(self) -> int:
        """Unix time in seconds."""
        return self.site.wall // SECOND

    def look_up(self, question: Question) -> Reply:
        """Resolve a question internally, through this server's whole plugin chain."""
        if self.depth >= MAX_DEPTH:
            return Reply()
        self.depth += 1
        reply = self._again(question, self)
        self.depth -= 1
        return reply

    def ask(self, query: Query[T]) -> T:
        """Send a query to the simulation. Raises Failure if the process has no network access."""
        if self.site.ask is None:
            raise Failure("network is unreachable")
        return self.site.ask(query)

    def send(self, server: str, question: HTTPRequest) -> Answer:
        """Forward a DNS query to another server."""
        passed = question._replace(unheard=self.sent.unheard, hops=self.sent.hops + 1)
        answer: Answer = self.ask(queries.DnsQuery(server, passed))
        self.took += answer.took
        return answer


Follow = Callable[[Question], Reply]
"""A function that passes a question to the next plugins."""


class Plugin(Protocol):
    """A CoreDNS plugin, which answers queries or modifies the work of later plugins."""

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer a query, or pass it to the next plugins. Raises Failure."""
