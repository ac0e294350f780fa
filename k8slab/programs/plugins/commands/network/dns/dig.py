"""`dig` of bind 9.18."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.commands.network.dns import common
from k8slab.programs.plugins.commands.network.dns.common import UNREACHED
from k8slab.programs.runtime import dns, resolver
from k8slab.programs.runtime.dns import Question, Record, Reply
from k8slab.programs.runtime.options import unknown_notice
from k8slab.programs.runtime.origin import MONTHS, weekday
from k8slab.programs.runtime.resolver import Query, Settings

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VERSION = "9.18.33"
PARTS = ("cmd", "comments", "question", "answer", "authority", "additional", "stats")
"""The output sections that options such as `+noall` and `+answer` hide or show."""
TAB = 8


class Wanted(NamedTuple):
    """One lookup from the command line, with the options that apply to it."""

    question: Question
    server: str
    options: dict[str, str]

    def has(self, *names: str) -> bool:
        """Return whether all of these options are enabled."""
        return all(self.options.get(name, "no") != "no" for name in names)


def read(argv: Argv) -> list[Wanted]:
    """Parse the command line. Raises ValueError."""
    options = dict.fromkeys(PARTS, "")
    server = kind = ""
    found: list[Wanted] = []
    words = iter(argv[1:])
    for word in words:
        if word.startswith("@"):
            server = word[1:]
        elif word.startswith("+"):
            _option(word[1:], options)
        elif word == "-x":
            found.append(Wanted(Question(dns.reverse(next(words, "")) or ".", "PTR"), "", {}))
        elif word in ("-t", "-c", "-p", "-b", "-q", "-k"):
            value = next(words, "")
            kind = value.upper() if word == "-t" else kind
            if word == "-q":
                found.append(Wanted(Question(value), "", {}))
        elif word.startswith("-") and word not in ("-4", "-6", "-u", "-r"):
            raise ValueError(f"Invalid option: {word}\n{unknown_notice('dig', word)}")
        elif word.upper() in dns.TYPES:
            kind = word.upper()
        elif word.upper() not in ("IN", "CH", "HS") and not word.startswith("-"):
            found.append(Wanted(Question(word), "", {}))
    return [
        each._replace(question=_typed(each.question, kind), server=server, options=options)
        for each in found or [Wanted(Question(".", "NS"), "", {})]
    ]


def _typed(question: Question, kind: str) -> Question:
    return question._replace(type=kind) if kind and question.type == "A" else question


def _option(word: str, options: dict[str, str]) -> None:
    name, _, value = word.partition("=")
    off = name.startswith("no") and name != "nocookie"
    name = {"timeout": "time", "vc": "tcp", "retry": "tries"}.get(name.removeprefix("no"), name.removeprefix("no"))
    for each in PARTS if name == "all" else (name,):
        options[each] = "no" if off else value


def dig(shell: Context, argv: Argv) -> int:
    """Run `dig [@SERVER] [NAME] [TYPE] [+short] [+search] [+tcp] [+noall +answer]`."""
    try:
        wanted = read(argv)
    except ValueError as error:
        shell.complain(f"{error}\nUsage:  dig [@global-server] [domain] [q-type] [q-class] {{q-opt}}")
        return 1
    code = 0
    for number, each in enumerate(wanted):
        code = max(code, _ask(shell, argv, each, number == 0))
    return code


def _ask(shell: Context, argv: Argv, wanted: Wanted, first: bool) -> int:
    found = common.settings(shell)
    if wanted.server:
        address = common.server_of(shell, wanted.server)
        if not address:
            shell.write(f"dig: couldn't get address for '{wanted.server}': not found\n")
            return 9
        found = found._replace(servers=(address,))
    seconds, tries = wanted.options.get("time", ""), wanted.options.get("tries", "")
    found = found._replace(
        timeout=max(1, int(seconds)) * SECOND if seconds.isdigit() else found.timeout,
        attempts=max(1, int(tries)) if tries.isdigit() else found.attempts,
    )
    *vain, queries = _search(shell, found, wanted)
    head = ""
    if first and wanted.has("cmd") and not wanted.has("short"):
        served = "; (1 server found)\n" if wanted.server else ""
        head = f"\n; <<>> DiG {VERSION} <<>> {' '.join(argv[1:])}\n{served};; global options: +cmd\n"
    trouble = "".join(f"{line}\n" for line in common.troubles(queries))
    reply = queries[-1].reply if queries else None
    if reply is None:
        shell.write(f"{trouble}{head}{UNREACHED}\n")
        return 9
    if wanted.has("short"):
        shell.write(trouble + "".join(f"{record.data}\n" for record in reply.answers))
        return 0
    if wanted.has("showsearch"):
        head += "".join(_told(shell, wanted, each[-1], each[-1].reply) for each in vain if each[-1].reply)
    shell.write(trouble + head + _told(shell, wanted, queries[-1], reply))
    return 0


def _search(shell: Context, found: Settings, wanted: Wanted) -> list[list[Query]]:
    """Return the queries for each name tried. `+search` adds the search domains of /etc/resolv.conf."""
    host, kind = wanted.question
    searches = wanted.has("search") or wanted.has("showsearch")
    names = resolver.candidates(host, found) if searches else [host.rstrip(".") + "."]
    tried: list[list[Query]] = []
    for name in names:
        queries = common.ask(shell, found, Question(name, kind), wanted.has("tcp"))
        tried.append(queries)
        reply = queries[-1].reply if queries else None
        if reply is None or reply.status != dns.NXDOMAIN:
            break
    return tried or [[]]


def _told(shell: Context, wanted: Wanted, query: Query, reply: Reply) -> str:
    """Format a reply with its sections."""
    question, comments = query.question, wanted.has("comments")
    text = _header(question, reply) if comments else ""
    if wanted.has("question"):
        title = ";; QUESTION SECTION:\n" if comments else ""
        text += f"{title}{columns((f';{question.name}', 0), ('IN', 32), (question.type, 40))}\n\n"
    for name in ("answer", "authority", "additional"):
        records: tuple[Record, ...] = getattr(reply, "answers" if name == "answer" else name)
        if records and wanted.has(name):
            text += f";; {name.upper()} SECTION:\n" if comments else ""
            text += "".join(f"{line(record)}\n" for record in records) + ("\n" if comments else "")
    return text + (_stats(shell, wanted, query, reply) if wanted.has("stats") else "")


def _header(question: Question, reply: Reply) -> str:
    identity = int(hashlib.sha256(str(question).encode()).hexdigest()[:16], 16)
    leaked = question.name.endswith(".local.")
    counts = f"ANSWER: {len(reply.answers)}, AUTHORITY: {len(reply.authority)}, ADDITIONAL: {len(reply.additional) + 1}"
    lines = [
        ";; Got answer:",
        *([";; WARNING: .local is reserved for Multicast DNS"] if leaked else ()),
        *([";; You are currently testing what happens when an mDNS query is leaked to DNS"] if leaked else ()),
        f";; ->>HEADER<<- opcode: QUERY, status: {reply.status}, id: {identity % 65536}",
        f";; flags: qr {'aa rd' if reply.authoritative else 'rd ra'}; QUERY: 1, {counts}",
        *([";; WARNING: recursion requested but not available"] if reply.authoritative else ()),
        "",
        ";; OPT PSEUDOSECTION:",
        "; EDNS: version: 0, flags:; udp: 1232",
        f"; COOKIE: {identity:016x} (echoed)",
        "",
    ]
    return "\n".join(lines)


def _stats(shell: Context, wanted: Wanted, query: Query, reply: Reply) -> str:
    wall = shell.wall + shell.now
    now = rfc3339(wall)
    day = f"{weekday(wall)} {MONTHS[int(now[5:7]) - 1]} {now[8:10]}"
    return (
        f";; Query time: {query.took // MILLISECOND} msec\n"
        f";; SERVER: {query.server}#53({query.server}) ({'TCP' if wanted.has('tcp') else 'UDP'})\n"
        f";; WHEN: {day} {now[11:19]} UTC {now[:4]}\n"
        f";; MSG SIZE  rcvd: {dns.size(query.question, reply) + dns.OPTIONS}\n\n"
    )


def line(record: Record) -> str:
    """Format a record as dig prints it.

    >>> line(Record("example.com.", "A", 30, "1.2.3.4"))
    'example.com.\\t\\t30\\tIN\\tA\\t1.2.3.4'
    """
    return columns((record.name, 0), (str(record.ttl), 24), ("IN", 32), (record.type, 40), (record.data, 48))


def columns(*cells: tuple[str, int]) -> str:
    """Align words at their columns with the fewest tabs and spaces. An overlong word shifts the next one."""
    text, at = "", 0
    for word, column in cells:
        if text:
            target = max(column, at + 1)
            tabs = target // TAB - at // TAB
            text += "\t" * tabs + " " * (target % TAB if tabs else target - at)
            at = target
        text += word
        at += len(word)
    return text
