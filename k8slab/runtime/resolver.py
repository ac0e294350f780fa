"""The name resolver of the C library: /etc/hosts, then the servers and search domains of /etc/resolv.conf.

Follows glibc (`res_search`).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import lru_cache
from ipaddress import ip_address
from typing import NamedTuple

from k8slab.lazy import lazy_imports
from k8slab.runtime import dns
from k8slab.runtime.dns import Question, Reply
from k8slab.runtime.exchange import REFUSED, Answer, HTTPRequest
from k8slab.sim.clock import SECOND

with lazy_imports(globals()):
    from socket import inet_aton, inet_ntoa

Send = Callable[[str, HTTPRequest], Answer]
"""Sends a request to port 53 of a name server's address."""
HOSTS, CONFIGURATION = "/etc/hosts", "/etc/resolv.conf"
MAX_SERVERS = 3
SHORT = re.compile(r"(\d{1,3}\.){0,2}\d{1,3}")
"""An address whose zeros in the middle are left out: 127.1."""
UNKNOWN, LATER = "Name or service not known", "Temporary failure in name resolution"
"""Why there is no address, in the words of `getaddrinfo`: the servers know no such name, or none has answered."""


class Settings(NamedTuple):
    """What /etc/resolv.conf says.

    Attributes:
        servers: their addresses.
        search: domains that are tried behind a name.
        ndots: names with so many dots are tried as they are first.
        timeout: microseconds to wait for a server.
        attempts: rounds through the servers.
    """

    servers: tuple[str, ...] = ("127.0.0.1",)
    search: tuple[str, ...] = ()
    ndots: int = 1
    timeout: int = 5 * SECOND
    attempts: int = 2


class Query(NamedTuple):
    """One question to one server; `reply` None: it has not answered, or refused (`refused`)."""

    server: str
    question: Question
    reply: Reply | None
    refused: bool = False
    took: int = 0


class Lookup(NamedTuple):
    """How a name was looked up.

    Attributes:
        host: the name as the program has it.
        name: the name in full that has the addresses, without the dot at its end; "" where there is none.
        addresses: as they are tried, one after the other.
        queries: what was asked on the way.
        error: UNKNOWN or LATER where there is no address.
        took: microseconds.
    """

    host: str
    name: str = ""
    addresses: tuple[str, ...] = ()
    queries: tuple[Query, ...] = ()
    error: str = ""
    took: int = 0


@lru_cache(maxsize=1024)
def settings(text: str) -> Settings:
    """Read /etc/resolv.conf.

    >>> settings("search shop.svc.cluster.local\\nnameserver 10.96.0.10\\noptions ndots:5").ndots
    5
    """
    servers: list[str] = []
    search: tuple[str, ...] = ()
    options: dict[str, str] = {}
    for line in text.splitlines():
        name, *words = line.split() or [""]
        if name == "nameserver" and words and is_address(words[0]):
            servers.append(words[0])
        elif name in ("search", "domain"):
            search = tuple(words)
        elif name == "options":
            options |= {key: value for key, _, value in (word.partition(":") for word in words)}
    return Settings(
        tuple(servers[:MAX_SERVERS]) or Settings().servers,
        search,
        _number(options.get("ndots"), 1, 0, 15),
        _number(options.get("timeout"), 5, 1, 30) * SECOND,
        _number(options.get("attempts"), 2, 1, 5),
    )


def _number(text: str | None, usual: int, least: int, most: int) -> int:
    return min(max(int(text), least), most) if text and text.isdigit() else usual


def candidates(host: str, found: Settings) -> list[str]:
    """The names in full that are asked for, one after the other.

    >>> shop = Settings(search=("shop.svc.cluster.local", "svc.cluster.local"), ndots=5)
    >>> candidates("web", shop)
    ['web.shop.svc.cluster.local.', 'web.svc.cluster.local.', 'web.']
    """
    own = host.rstrip(".") + "."
    if host.endswith("."):
        return [own]
    tried = [f"{own}{domain.strip('.')}." if domain.strip(".") else own for domain in found.search]
    if host.count(".") < found.ndots:
        return list(dict.fromkeys((*tried, own)))
    return list(dict.fromkeys((own, *tried)))


def in_hosts(host: str, text: str) -> tuple[str, tuple[str, ...]]:
    """What /etc/hosts says of a name: the first name of its line, and its IPv4 addresses."""
    first, known = _hosts(text).get(host.lower().rstrip("."), ("", ()))
    return first, tuple(address for address in known if ":" not in address)


@lru_cache(maxsize=1024)
def _hosts(text: str) -> Mapping[str, tuple[str, tuple[str, ...]]]:
    """Names of /etc/hosts: the first name of their line, and their addresses."""
    found: dict[str, tuple[str, tuple[str, ...]]] = {}
    for line in text.splitlines():
        address, *names = line.partition("#")[0].split() or [""]
        for name in names:
            first, addresses = found.get(name.lower(), (names[0], ()))
            found[name.lower()] = (first, (*addresses, address))
    return found


def look_up(host: str, files: Mapping[str, str], send: Send) -> Lookup:
    """Find the IPv4 addresses of a name, or of an address itself.

    Args:
        host: a name or an address.
        files: has /etc/hosts and /etc/resolv.conf.
        send: asks a name server.
    """
    if is_address(host):
        return Lookup(host, host, (host,))
    if SHORT.fullmatch(host):
        with suppress(OSError):  # numbers that are too large for an address are a name
            return Lookup(host, host, (inet_ntoa(inet_aton(host)),))
    first, own = in_hosts(host, files.get(HOSTS, ""))
    if own:
        return Lookup(host, first, own)
    found, queries, took, later = settings(files.get(CONFIGURATION, "")), [], 0, False
    for name in candidates(host, found):
        pair = [ask(found, Question(name, kind), send) for kind in ("A", "AAAA")]
        queries += [query for asked in pair for query in asked]
        # Both questions are on their way at the same time.
        took += max(sum(query.took for query in asked) for asked in pair)
        reply = pair[0][-1].reply if pair[0] else None
        if reply is not None and reply.status in (dns.NOERROR, dns.NXDOMAIN):
            addresses = tuple(record.data for record in reply.answers if record.type == "A")
            if addresses:
                return Lookup(host, _last(name, reply).rstrip("."), addresses, tuple(queries), "", took)
            continue
        later = True
        if reply is None:
            break  # who reaches no server does not try the next domain
    return Lookup(host, "", (), tuple(queries), LATER if later else UNKNOWN, took)


def ask(found: Settings, question: Question, send: Send, tcp: bool = False, stubborn: bool = False) -> list[Query]:
    """Ask the servers until one has an answer that counts; the last query has it.

    Who is `stubborn` asks in all rounds, the C library only as long as nobody says anything.
    """
    queries = []
    for _ in range(found.attempts):
        for server in found.servers:
            answer = send(server, dns.request(question, tcp))
            reply = dns.reply_of(answer)
            refused = answer.status == REFUSED
            took = answer.took if reply is not None or refused else found.timeout
            queries.append(Query(server, question, reply, refused, took))
            if reply is not None and reply.status != dns.SERVFAIL:
                return queries
        if not stubborn and all(query.refused or query.reply is not None for query in queries):
            break
    return queries


def _last(name: str, reply: Reply) -> str:
    """Where a chain of CNAMEs ends."""
    aliases = {record.name: record.data for record in reply.answers if record.type == "CNAME"}
    for _ in range(len(aliases)):
        name = aliases.get(name, name)
    return name


def is_address(host: str) -> bool:
    """Whether a host is an address."""
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def own_address(files: Mapping[str, str]) -> str:
    """The address of the machine or Pod itself, as /etc/hosts has it."""
    found = in_hosts(files.get("/etc/hostname", "").strip(), files.get(HOSTS, ""))[1]
    return found[0] if found else "127.0.0.1"


def gateway_of(address: str) -> str:
    """The first address of a Pod's or a machine's network: its way out, and from where a kubelet's probes come."""
    return address.rpartition(".")[0] + ".1"


def peer_of(address: str) -> int:
    """The number that the other end of a Pod's card has among the cards of its machine, which has four of its own."""
    last = address.rpartition(".")[2]
    return int(last) + 3 if last.isdecimal() else 0
