"""Packet capture for `tcpdump`. Traffic is recorded only while a capture is running."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection
from typing import Any, NamedTuple

from k8slab.base.sim.clock import MINUTE
from k8slab.programs.runtime import dns
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.programs.runtime.numbers_text import encoded_length

MOST = 2_000
"""The number of recent requests that are kept."""
PATIENCE = MINUTE
"""A capture that has not polled for this long is considered stopped."""


class Passed(NamedTuple):
    """A captured request and its response.

    Attributes:
        number: the sequence number, starting at 1.
        at: the send time, in Unix microseconds.
        client, client_port, address, port: the source and the destination, each with its port.
        protocol: as `HTTPRequest.protocol`.
        asked, said: the start of the request and response, or the whole DNS query and answer.
        sent, got: the request and response sizes in bytes.
        took: the latency in microseconds.
    """

    number: int
    at: int
    client: str
    client_port: int
    address: str
    port: int
    protocol: str
    asked: str
    said: str
    sent: int
    got: int
    took: int


def _written(request: HTTPRequest, answer: Answer) -> tuple[str, str]:
    """Return a request and its response in wire format."""
    if request.protocol != "http":
        return request.body, answer.body
    # HTTP clients always send a Host header.
    headers = request.headers if request.header("Host") else (("Host", request.host), *request.headers)
    head, told = ("".join(f"{name}: {value}\r\n" for name, value in each) for each in (headers, answer.headers))
    return (
        f"{request.method} {request.path} HTTP/1.1\r\n{head}\r\n{request.body}",
        f"HTTP/1.1 {answer.status} {responses.get(answer.status, '')}\r\n{told}\r\n{answer.body}",
    )


def _named(request: HTTPRequest, answer: Answer) -> tuple[str, str, tuple[int, int]]:
    """Return a DNS query and its answer in tcpdump's format, and their sizes."""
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
    """A buffer of the cluster's most recent requests."""

    def __init__(self) -> None:
        self.asked_at = 0
        self._newest: deque[Passed] = deque(maxlen=MOST)
        self._count = 0

    def note(self, wall: int, address: str, request: HTTPRequest, answer: Answer) -> None:
        """Record a completed request."""
        self._count += 1
        if request.protocol.startswith("dns"):
            asked, said, sizes = _named(request, answer)
        else:
            asked, said = _written(request, answer)
            sizes = encoded_length(asked), encoded_length(said)
        said = said if answer.status > 0 else ""
        where = request.client, request.client_port, address, request.port, request.protocol
        self._newest.append(Passed(self._count, wall, *where, asked, said, *sizes, answer.took))

    def since(self, last: int, seen: Collection[str]) -> tuple[int, list[tuple[Any, ...]]]:
        """Return the latest sequence number, and the requests after `last` from or to an address in `seen`."""
        found = [each for each in self._newest if each.number > last >= 0]
        return self._count, [tuple(each) for each in found if each.client in seen or each.address in seen]
