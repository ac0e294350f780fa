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

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import dns
from k8slab.programs.runtime.dns import Question, Reply
from k8slab.programs.runtime.exchange import REFUSED, Answer, HTTPRequest

with lazy_imports(globals()):
    from socket import inet_aton, inet_ntoa

Send = Callable[[str, HTTPRequest], Answer]
"""A function that sends a request to port 53 of a DNS server's address."""
HOSTS, CONFIGURATION = "/etc/hosts", "/etc/resolv.conf"
MAX_SERVERS = 3
SHORT = re.compile(r"(\d{1,3}\.){0,2}\d{1,3}")
"""Matches a short IPv4 address that omits middle zeros, such as 127.1."""
UNKNOWN, LATER = "Name or service not known", "Temporary failure in name resolution"
"""The `getaddrinfo` errors for a name that does not exist, and for servers that do not respond."""


class Settings(NamedTuple):
    """The parsed contents of /etc/resolv.conf.

    Attributes:
        servers: the IP addresses of the DNS servers.
        search: the search domains to append to a name.
        ndots: a name with at least this many dots is first tried without a search domain.
        timeout: microseconds to wait for a server.
        attempts: the number of rounds through the servers.
    """

    servers: tuple[str, ...] = ("127.0.0.1",)
    search: tuple[str, ...] = ()
    ndots: int = 1
    timeout: int = 5 * SECOND
    attempts: int = 2


class Query(NamedTuple):
    """One DNS query to one server. `reply` is None after a timeout or a refused connection (`refused`)."""

    server: str
    question: Question
    reply: Reply | None
    refused: bool = False
    took: int = 0


class Lookup(NamedTuple):
    """The result of a name lookup, with its DNS queries.

    Attributes:
        host: the name that the program asked for.
        name: the fully qualified name that resolved, without the trailing dot; "" if none did.
        addresses: the IP addresses, in the order in which they are tried.
        queries: the DNS queries that were sent.
        error: UNKNOWN or LATER if there is no address.
        took: the duration in microseconds.
    """

    host: str
    name: str = ""
    addresses: tuple[str, ...] = ()
    queries: tuple[Query, ...] = ()
    error: str = ""
    took: int = 0


@lru_cache(maxsize=1024)
def settings(text: str) -> Settings:
    """Parse /etc/resolv.conf.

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
    """Return the fully qualified names to query, in order.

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
    """Look up a name in /etc/hosts, and return its canonical name and IPv4 addresses."""
    first, known = _hosts(text).get(host.lower().rstrip("."), ("", ()))
    return first, tuple(address for address in known if ":" not in address)


@lru_cache(maxsize=1024)
def _hosts(text: str) -> Mapping[str, tuple[str, tuple[str, ...]]]:
    """Parse /etc/hosts into each name's canonical name and addresses."""
    found: dict[str, tuple[str, tuple[str, ...]]] = {}
    for line in text.splitlines():
        address, *names = line.partition("#")[0].split() or [""]
        for name in names:
            first, addresses = found.get(name.lower(), (names[0], ()))
            found[name.lower()] = (first, (*addresses, address))
    return found


def look_up(host: str, files: Mapping[str, str], send: Send) -> Lookup:
    """Resolve a hostname to IPv4 addresses. An IP address resolves to itself.

    Args:
        host: a hostname or an IP address.
        files: contains /etc/hosts and /etc/resolv.conf.
        send: sends a query to a DNS server.
    """
    if is_address(host):
        return Lookup(host, host, (host,))
    if SHORT.fullmatch(host):
        with suppress(OSError):  # numbers too large for an address are treated as a name
            return Lookup(host, host, (inet_ntoa(inet_aton(host)),))
    first, own = in_hosts(host, files.get(HOSTS, ""))
    if own:
        return Lookup(host, first, own)
    found, queries, took, later = settings(files.get(CONFIGURATION, "")), [], 0, False
    for name in candidates(host, found):
        pair = [ask(found, Question(name, kind), send) for kind in ("A", "AAAA")]
        queries += [query for asked in pair for query in asked]
        # The A and AAAA queries are sent in parallel.
        took += max(sum(query.took for query in asked) for asked in pair)
        reply = pair[0][-1].reply if pair[0] else None
        if reply is not None and reply.status in (dns.NOERROR, dns.NXDOMAIN):
            addresses = tuple(record.data for record in reply.answers if record.type == "A")
            if addresses:
                return Lookup(host, _last(name, reply).rstrip("."), addresses, tuple(queries), "", took)
            continue
        later = True
        if reply is None:
            break  # if no server responds, the next search domain is not tried
    return Lookup(host, "", (), tuple(queries), LATER if later else UNKNOWN, took)


def ask(found: Settings, question: Question, send: Send, tcp: bool = False, stubborn: bool = False) -> list[Query]:
    """Query the servers until one gives a usable reply. Return all queries; the last one has that reply.

    With `stubborn`, all rounds are tried. The C library retries only while no server has responded.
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
    """Follow a chain of CNAME records to its final name."""
    aliases = {record.name: record.data for record in reply.answers if record.type == "CNAME"}
    for _ in range(len(aliases)):
        name = aliases.get(name, name)
    return name


@lru_cache(maxsize=4096)
def is_address(host: str) -> bool:
    """Return whether a host is an IP address."""
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def own_address(files: Mapping[str, str]) -> str:
    """Return the node's or Pod's own IP address from /etc/hosts."""
    found = in_hosts(files.get("/etc/hostname", "").strip(), files.get(HOSTS, ""))[1]
    return found[0] if found else "127.0.0.1"


def gateway_of(address: str) -> str:
    """Return the gateway of a Pod's or node's network, which is also the source of the kubelet's probes."""
    return address.rpartition(".")[0] + ".1"


def peer_of(address: str) -> int:
    """Return the interface index of a Pod's veth peer on its node, which has four interfaces of its own."""
    last = address.rpartition(".")[2]
    return int(last) + 3 if last.isdecimal() else 0
