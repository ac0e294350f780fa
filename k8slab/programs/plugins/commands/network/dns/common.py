"""Code shared by `dig`, `host` and `nslookup`: queries, and records as text."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime import dns, queries, resolver
from k8slab.programs.runtime.dns import Question, Record
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.resolver import Query, Settings

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

ATTEMPTS = 3
UNREACHED = ";; no servers could be reached"


def settings(shell: Context) -> Settings:
    """Return the settings from the container's /etc/resolv.conf, with these tools' number of attempts."""
    return resolver.settings(str(shell.files.get(resolver.CONFIGURATION, "")))._replace(attempts=ATTEMPTS)


def ask(shell: Context, found: Settings, question: Question, tcp: bool = False) -> list[Query]:
    """Query the servers, advance the clock, and return the queries. The last one has the answer, if any."""

    def send(server: str, request: HTTPRequest) -> Answer:
        return Answer(*shell.ask(queries.DnsQuery(server, request)))

    lookups = resolver.ask(found, question, send, tcp, stubborn=True)
    shell.sleep(MILLISECOND + sum(query.took for query in lookups))
    return lookups


def server_of(shell: Context, name: str) -> str:
    """Return the IP address of a name server given on the command line, or "" if it does not resolve."""
    return name if resolver.is_address(name) else str(shell.ask(queries.AddressOf(name)))


def troubles(lookups: list[Query]) -> list[str]:
    """Return an error line for each query that got no reply."""
    what = (("connection refused" if query.refused else "timed out", query) for query in lookups if query.reply is None)
    return [f";; communications error to {query.server}#{dns.PORT}: {reason}" for reason, query in what]


def told(record: Record) -> str:
    """Format a DNS record as `nslookup` prints it."""
    name, words = record.name.rstrip("."), record.data.split()
    if record.type in ("A", "AAAA"):
        return f"Name:\t{name}\nAddress: {record.data}\n"
    if record.type == "SOA" and len(words) == 7:
        keys = ("origin", "mail addr", "serial", "refresh", "retry", "expire", "minimum")
        words[:2] = [word.rstrip(".") for word in words[:2]]
        return f"{name}\n" + "".join(f"\t{key} = {word}\n" for key, word in zip(keys, words, strict=True))
    what = {
        "CNAME": "canonical name", "PTR": "name", "NS": "nameserver", "SRV": "service", "TXT": "text",
        "MX": "mail exchanger",
    }.get(record.type, record.type.lower())  # fmt: skip
    return f"{name}\t{what} = {record.data}\n"
