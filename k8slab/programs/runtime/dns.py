"""DNS questions and answers as data, without the wire format."""

from __future__ import annotations

from ipaddress import ip_address
from typing import NamedTuple

import msgspec

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

PORT = 53
NOERROR, SERVFAIL, NXDOMAIN, REFUSED = "NOERROR", "SERVFAIL", "NXDOMAIN", "REFUSED"
CODES = {NOERROR: 0, SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5}
"""Response codes by their names, as RFC 1035 numbers them."""
OUTSIDE = "93.184.215.14"
"""The IP address that nearly all external host names resolve to."""
OPTIONS = 23
"""Bytes that EDNS and a client's cookie add to a message."""
TRIP = 12 * MILLISECOND
"""The round-trip time to a DNS server on the Internet."""
TYPES = ("A", "AAAA", "ANY", "CNAME", "HINFO", "MX", "NS", "PTR", "SOA", "SRV", "TXT")


class Question(NamedTuple):
    """A DNS question: a fully qualified name with a trailing dot, and a record type."""

    name: str
    type: str = "A"


class Record(NamedTuple):
    """A record as a zone file has it: ``web.shop.svc.cluster.local. 30 IN A 10.96.4.7``; `ttl` in seconds."""

    name: str
    type: str
    ttl: int
    data: str

    def __str__(self) -> str:
        return f"{self.name} {self.ttl} IN {self.type} {self.data}"


class Reply(NamedTuple):
    """A DNS response.

    Attributes:
        status: the response code. It is NOERROR, with empty `answers`, if the name exists without a record of that
            type.
        authority: the zone's SOA record in negative answers.
        authoritative: whether the server is authoritative for the zone.
        source: a readable description of the part of the server that answered.
    """

    status: str = NOERROR
    answers: tuple[Record, ...] = ()
    authority: tuple[Record, ...] = ()
    additional: tuple[Record, ...] = ()
    authoritative: bool = False
    source: str = ""


def request(question: Question, tcp: bool = False) -> HTTPRequest:
    """Wrap a DNS question in a request to port 53."""
    return HTTPRequest(question.name, question.type, port=PORT, protocol="dns-tcp" if tcp else "dns")


def question_of(sent: HTTPRequest) -> Question:
    """Extract the DNS question from a request."""
    return Question(sent.path, sent.method)


def answer(reply: Reply, log: tuple[str, ...] = (), took: int = 0) -> Answer:
    """Wrap a DNS reply in an `Answer`."""
    return Answer(200, msgspec.json.encode(reply).decode(), log=log, took=took)


def reply_of(received: Answer) -> Reply | None:
    """Extract the DNS reply from an `Answer`, or return None if it is not one."""
    if received.status != 200:
        return None
    try:
        return msgspec.json.decode(received.body, type=Reply)
    except msgspec.DecodeError:
        return None


def size(question: Question, reply: Reply | None = None) -> int:
    """Return the size in bytes of a question or its reply, without name compression, as CoreDNS sends it.

    >>> size(Question("kubernetes.default.svc.cluster.local."))
    54
    """
    found = 12 + _length(question.name) + 4
    for record in (*reply.answers, *reply.authority, *reply.additional) if reply is not None else ():
        found += _length(record.name) + 10 + _data(record)
    return found


def _length(name: str) -> int:
    return len(name) + 1 if name != "." else 1


def _data(record: Record) -> int:
    words = record.data.split()
    if record.type in ("A", "AAAA"):
        return 4 if record.type == "A" else 16
    if record.type == "SOA":
        return sum(map(_length, words[:2])) + 20
    if record.type in ("SRV", "MX"):
        return 2 * len(words[:-1]) + _length(words[-1])
    return _length(record.data) if record.type != "TXT" else len(record.data) - 1


def full(name: str) -> str:
    """Return a name in lowercase with a trailing dot.

    >>> full("Web.shop")
    'web.shop.'
    """
    return name.lower().rstrip(".") + "."


def reverse(address: str) -> str:
    """Return the reverse lookup name of an IP address, or "" if the address is invalid.

    >>> reverse("10.96.0.10")
    '10.0.96.10.in-addr.arpa.'
    """
    try:
        return ip_address(address).reverse_pointer + "."
    except ValueError:
        return ""


def forward(name: str) -> str:
    """Return the IP address for a reverse lookup name under `arpa.`, or "" if it is invalid.

    >>> forward("10.0.96.10.in-addr.arpa.")
    '10.96.0.10'
    """
    labels = name.rstrip(".").split(".")[:-2][::-1]
    text = ".".join(labels)
    if name.endswith(".ip6.arpa."):
        digits = "".join(labels)
        text = ":".join(digits[start : start + 4] for start in range(0, len(digits), 4))
    try:
        return str(ip_address(text))
    except ValueError:
        return ""


def public(sent: HTTPRequest) -> Answer:
    """Answer a DNS query as a public Internet resolver would. Nearly all hosts resolve to the same IP address."""
    from k8slab.programs.runtime.internet import DOMAINS, address_of

    name, kind = question_of(sent)
    name = full(name)
    address = address_of(name.rstrip("."), OUTSIDE)
    if not address and name.rstrip(".") not in DOMAINS:
        soa = Record(".", "SOA", 86400, "a.root-servers.net. nstld.verisign-grs.com. 2026010100 1800 900 604800 86400")
        return answer(Reply(NXDOMAIN, authority=(soa,), source="internet"), took=TRIP)
    records = (Record(name, "A", 300, address),) if kind in ("A", "ANY") and address else ()
    return answer(Reply(NOERROR, records, source="internet"), took=TRIP)
