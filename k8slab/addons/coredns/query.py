"""A DNS query on its way through the plugins of a server block."""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol

from k8slab.runtime import queries
from k8slab.runtime.dns import Question, Reply
from k8slab.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.runtime.queries import Query, T
from k8slab.sim.clock import SECOND

MAX_DEPTH = 8
"""Names that stand for other names; more are a circle."""


class Failure(Exception):
    """A plugin cannot answer: the client gets SERVFAIL, and the plugin `errors` writes the text to the log."""


class Turn:
    """What plugins know of a question, and what they leave behind.

    Args:
        site: what the process has around it.
        sent: the request that brought the question.
        number: how many questions the process had before it.
        again: asks the whole server anew, for names that stand for others.
        depth: how often that has happened.

    Attributes:
        log: lines for the log.
        took: microseconds that others needed to answer.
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
        """What the server itself answers to a question of its own."""
        if self.depth >= MAX_DEPTH:
            return Reply()
        self.depth += 1
        reply = self._again(question, self)
        self.depth -= 1
        return reply

    def ask(self, query: Query[T]) -> T:
        """Ask somebody else. Raises Failure where nobody can be asked."""
        if self.site.ask is None:
            raise Failure("network is unreachable")
        return self.site.ask(query)

    def send(self, server: str, question: HTTPRequest) -> Answer:
        """Pass a question on to another server."""
        passed = question._replace(unheard=self.sent.unheard, hops=self.sent.hops + 1)
        answer: Answer = self.ask(queries.DnsQuery(server, passed))
        self.took += answer.took
        return answer


Follow = Callable[[Question], Reply]
"""What the plugins behind one answer."""


class Plugin(Protocol):
    """A part of a server block that may answer, or change what the others do."""

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer, or let the plugins behind it do so. Raises Failure."""
