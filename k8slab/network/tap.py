"""What passes over the network, for those who listen in (`tcpdump`): noted only while somebody does."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection
from typing import Any, NamedTuple

from k8slab.runtime import dns
from k8slab.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.runtime.numbers_text import encoded_length
from k8slab.sim.clock import MINUTE

MOST = 2_000
"""So many of the newest are remembered."""
PATIENCE = MINUTE
"""Who has not asked for so long does not listen any more."""


class Passed(NamedTuple):
    """A request and its answer.

    Attributes:
        number: counts from 1.
        at: Unix time in microseconds at which it set out.
        client, address, port: who asked whom.
        protocol: as `HTTPRequest.protocol`.
        asked, said: what stands in the first lines, or all of a name server's question and answer.
        sent, got: bytes.
        took: microseconds until the answer.
    """

    number: int
    at: int
    client: str
    address: str
    port: int
    protocol: str
    asked: str
    said: str
    sent: int
    got: int
    took: int


def _written(request: HTTPRequest, answer: Answer) -> tuple[str, str]:
    """A request and its answer as they are on their way."""
    if request.protocol != "http":
        return request.body, answer.body
    # Clients always name the host.
    headers = request.headers if request.header("Host") else (("Host", request.host), *request.headers)
    head, told = ("".join(f"{name}: {value}\r\n" for name, value in each) for each in (headers, answer.headers))
    return (
        f"{request.method} {request.path} HTTP/1.1\r\n{head}\r\n{request.body}",
        f"HTTP/1.1 {answer.status} {responses.get(answer.status, '')}\r\n{told}\r\n{answer.body}",
    )


def _named(request: HTTPRequest, answer: Answer) -> tuple[str, str, tuple[int, int]]:
    """A question to a name server, its answer, and their sizes."""
    question, reply = dns.question_of(request), dns.reply_of(answer)
    asked = f"{question.type}? {question.name}"
    if reply is None:
        return asked, "", (dns.size(question), 0)
    status = {"NOERROR": "", "NXDOMAIN": " NXDomain"}.get(reply.status, f" {reply.status}")
    counts = "/".join(str(len(part)) for part in (reply.answers, reply.authority, reply.additional))
    records = ", ".join(f"{each.type} {each.data}" for each in reply.answers)
    said = f"{status}{'*' * reply.authoritative}- {counts} {records}".rstrip()
    return asked, said, (dns.size(question), dns.size(question, reply))


class Tap:
    """The newest requests of a whole cluster."""

    def __init__(self) -> None:
        self.asked_at = 0
        self._newest: deque[Passed] = deque(maxlen=MOST)
        self._count = 0

    def note(self, wall: int, address: str, request: HTTPRequest, answer: Answer) -> None:
        """A request has its answer."""
        self._count += 1
        if request.protocol.startswith("dns"):
            asked, said, sizes = _named(request, answer)
        else:
            asked, said = _written(request, answer)
            sizes = encoded_length(asked), encoded_length(said)
        said = said if answer.status > 0 else ""
        where = request.client, address, request.port, request.protocol
        self._newest.append(Passed(self._count, wall, *where, asked, said, *sizes, answer.took))

    def since(self, last: int, seen: Collection[str]) -> tuple[int, list[tuple[Any, ...]]]:
        """The number of the newest, and those after `last` from or to addresses that one sees."""
        found = [each for each in self._newest if each.number > last >= 0]
        return self._count, [tuple(each) for each in found if each.client in seen or each.address in seen]
