"""`host` of bind 9.18."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.network.dns import common, dig
from k8slab.programs.plugins.commands.network.dns.common import UNREACHED
from k8slab.programs.runtime import dns, resolver
from k8slab.programs.runtime.dns import Question, Record, Reply
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
USUAL = ("A", "AAAA", "MX")
SAYS = {
    "A": "has address", "AAAA": "has IPv6 address", "CNAME": "is an alias for", "PTR": "domain name pointer",
    "MX": "mail is handled by", "SRV": "has SRV record", "TXT": "descriptive text", "NS": "name server",
    "SOA": "has SOA record",
}  # fmt: skip


def host(shell: Context, argv: Argv) -> int:
    """Run `host [-t TYPE] NAME [SERVER]`."""
    options = parse(shell, argv, "t:W:R:c:N:m:avwrTCdilsV46", {})
    if not options.words:
        shell.complain("Usage: host [-aCdilrTvVw] [-c class] [-N ndots] [-t type] [-W time] hostname [server]")
        return 1
    name, found = options.words[0], common.settings(shell)
    if len(options.words) > 1:
        address = common.server_of(shell, options.words[1])
        if not address:
            shell.write(f"host: couldn't get address for '{options.words[1]}': not found\n")
            return 1
        found = found._replace(servers=(address,))
        shell.write(f"Using domain server:\nName: {options.words[1]}\nAddress: {address}#53\nAliases: \n\n")
    reverse = dns.reverse(name)
    kinds = ("PTR",) if reverse else (options.get("t").upper(),) if "t" in options else USUAL
    reply = Reply(dns.NXDOMAIN)
    for full in (reverse,) if reverse else resolver.candidates(name, found):
        queries = common.ask(shell, found, Question(full, kinds[0]))
        if queries[-1].reply is None:
            shell.write("".join(f"{line}\n" for line in (*common.troubles(queries), UNREACHED)))
            return 1
        reply = queries[-1].reply
        if "v" in options or "a" in options:
            shell.write(f'Trying "{full.rstrip(".")}"\n')
            if reply.status == dns.NOERROR:
                return _in_full(shell, queries[-1], reply)
        if reply.status != dns.NXDOMAIN:
            return _tell(shell, found, full, kinds, reply)
    return _missing(shell, reverse.rstrip(".") or name, reply)


def _in_full(shell: Context, query: resolver.Query, reply: Reply) -> int:
    """Print a reply for -v, with the same sections as `dig`."""
    counts = f"QUERY: 1, ANSWER: {len(reply.answers)}, AUTHORITY: {len(reply.authority)}, ADDITIONAL: 0"
    question = dig.columns((f";{query.question.name}", 0), ("IN", 32), (query.question.type, 40))
    shell.write(
        f";; ->>HEADER<<- opcode: QUERY, status: {reply.status}, id: 1\n"
        f";; flags: qr {'aa rd' if reply.authoritative else 'rd ra'}; {counts}\n\n;; QUESTION SECTION:\n{question}\n\n"
        + ";; ANSWER SECTION:\n" * bool(reply.answers)
        + "".join(f"{dig.line(record)}\n" for record in reply.answers)
        + f"\nReceived {dns.size(query.question, reply)} bytes from {query.server}#53 in 0 ms\n"
    )
    return 0


def _missing(shell: Context, name: str, reply: Reply) -> int:
    shell.write(f"Host {name} not found: {dns.CODES[reply.status]}({reply.status})\n")
    return 1


def _tell(shell: Context, found: resolver.Settings, name: str, kinds: tuple[str, ...], reply: Reply) -> int:
    """Print the reply, then query and print the remaining record types."""
    if reply.status != dns.NOERROR:
        return _missing(shell, name.rstrip("."), reply)
    records = dict.fromkeys(reply.answers)
    for kind in kinds[1:]:
        more = common.ask(shell, found, Question(name, kind))[-1].reply
        records |= dict.fromkeys(more.answers if more is not None else ())
    shell.write("".join(map(_line, records)))
    if not records and len(kinds) == 1:
        shell.write(f"{name.rstrip('.')} has no {kinds[0]} record\n")
    return 0 if records else 1


def _line(record: Record) -> str:
    return f"{record.name.rstrip('.')} {SAYS.get(record.type, f'has {record.type} record')} {record.data}\n"
