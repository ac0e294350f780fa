"""`nslookup` in three variants that behave differently: BIND, BusyBox, and BusyBox up to 1.28."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.network.dns import common
from k8slab.programs.plugins.commands.network.dns.common import UNREACHED
from k8slab.programs.runtime import dns, queries, resolver
from k8slab.programs.runtime.dns import Question, Reply
from k8slab.programs.runtime.options import WrongOption, usage
from k8slab.programs.runtime.resolver import Query, Settings

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


def _read(argv: Argv) -> tuple[list[str], dict[str, str]]:
    """Parse the command line into names and options such as `-type=SRV`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    options = [word.lstrip("-").partition("=") for word in argv[1:] if word.startswith("-")]
    return words, {name: value for name, _, value in options}


def _kind(options: dict[str, str]) -> str:
    """Return the requested record type, or "" if none is given."""
    return next((options[name].upper() for name in ("type", "querytype", "query", "q", "ty") if name in options), "")


def _found(shell: Context, words: list[str], options: dict[str, str]) -> Settings:
    found = common.settings(shell)
    seconds = options.get("timeout") or options.get("t", "")
    if seconds.isdigit():
        found = found._replace(timeout=int(seconds) * SECOND)
    if len(words) < 2:
        return found
    server = common.server_of(shell, words[1])
    if not server:
        shell.complain(
            f"nslookup: couldn't get address for '{words[1]}': not found"
            if shell.gnu
            else f"nslookup: bad address '{words[1]}'"
        )
        raise WrongOption(1)
    return found._replace(servers=(server,))


# -- bind ------------------------------------------------------------------------------------------------------------


def bind(shell: Context, argv: Argv) -> int:
    """Run `nslookup [-type=TYPE] NAME [SERVER]` of BIND 9.18."""
    return _bind(shell, argv, True)


def older(shell: Context, argv: Argv) -> int:
    """Run `nslookup` of BIND 9.9, which does not warn that CoreDNS offers no recursion."""
    return _bind(shell, argv, False)


def _bind(shell: Context, argv: Argv, minds: bool) -> int:
    words, options = _read(argv)
    if not words:
        shell.write("> ")  # the real nslookup would enter interactive mode
        return 0
    found, host = _found(shell, words, options), words[0]
    reverse = dns.reverse(host)
    kind = "PTR" if reverse else _kind(options) or "A"
    names = [reverse] if reverse else resolver.candidates(host, found)
    query = Query("", Question(names[0], kind), None)
    for name in names:
        lookups = common.ask(shell, found, Question(name, kind))
        query = lookups[-1]
        if query.reply is None:
            shell.write("".join(f"{line}\n" for line in (*common.troubles(lookups), UNREACHED, "")))
            return 1
        shell.write(_recursion_warning(query, minds))
        if query.reply.status != dns.NXDOMAIN:
            break
    reply = query.reply or Reply(dns.NXDOMAIN)
    shell.write(f"Server:\t\t{query.server}\nAddress:\t{query.server}#53\n\n")
    if reply.status != dns.NOERROR:
        shell.write(f"** server can't find {query.question.name.rstrip('.')}: {reply.status}\n\n")
        return 1
    shell.write("" if reply.authoritative else "Non-authoritative answer:\n")
    shell.write("".join(map(common.told, reply.answers)) or f"*** Can't find {host}: No answer\n")
    if kind == "A" and reply.answers and minds:
        second = common.ask(shell, found, query.question._replace(type="AAAA"))[-1]
        more = second.reply.answers if second.reply is not None else ()
        shell.write(
            _recursion_warning(second, minds) + "".join(common.told(each) for each in more if each.type == "AAAA")
        )
    shell.write("\n")
    return 0


def _recursion_warning(query: Query, minds: bool) -> str:
    """Return the "recursion not available" warning, which CoreDNS's answers for cluster names cause."""
    if not minds or query.reply is None or not query.reply.authoritative:
        return ""
    return f";; Got recursion not available from {query.server}\n"


# -- busybox ---------------------------------------------------------------------------------------------------------


def busybox(shell: Context, argv: Argv) -> int:
    """Run BusyBox `nslookup`.

    It queries a name without dots in all search domains at once, and any other name only as given.
    """
    words, options = _read(argv)
    if not words:
        return usage(shell, "nslookup", "no host", "[-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]")
    found, host, kind = _found(shell, words, options), words[0], _kind(options)
    reverse = dns.reverse(host)
    if kind and kind not in dns.TYPES:
        shell.complain(f'nslookup: invalid query type "{kind.lower()}"')
        return 1
    kinds = ("PTR",) if reverse else (kind,) if kind else ("A", "AAAA")
    domains = () if reverse or "." in host or len(words) > 1 else found.search
    names = [f"{host}.{domain}" for domain in domains] or [reverse.rstrip(".") or host]
    questions = [Question(dns.full(name), kind) for kind in kinds for name in names]
    for server in found.servers:
        code = _ask_all(shell, found._replace(servers=(server,), attempts=1), questions)
        if code is not None:
            return code
    shell.write(";; connection timed out; no servers could be reached\n\n")
    return 1


def _ask_all(shell: Context, found: Settings, questions: list[Question]) -> int | None:
    """Send all questions to one server. Return the exit code, or None if the server does not answer."""
    server, code = found.servers[0], 0
    for number, question in enumerate(questions):
        query = common.ask(shell, found, question)[-1]
        reply = query.reply
        if reply is None:
            if query.refused:
                shell.complain(f"nslookup: write to '{server}': Connection refused")
            return None
        if not number:
            shell.write(f"Server:\t\t{server}\nAddress:\t{server}:53\n\n")
        if reply.status != dns.NOERROR:
            shell.write(f"** server can't find {question.name.rstrip('.')}: {reply.status}\n\n")
            code = 1
            continue
        head = "" if reply.authoritative else "Non-authoritative answer:\n"
        shell.write(head + "".join(map(common.told, reply.answers)).replace(".\n", "\n") + "\n")
    return code


def busybox_1_28(shell: Context, argv: Argv) -> int:
    """Run `nslookup` of BusyBox up to 1.28, which tutorials pin because it uses the search domains."""
    words, options = _read(argv)
    if not words:
        return usage(shell, "nslookup", "no host", "[HOST] [SERVER]")
    found = _found(shell, words, options)
    server = found.servers[0]
    shell.write(f"Server:    {server}\nAddress 1: {server}{_name_of(shell, found, server)}\n\n")
    looked_up = shell.ask(queries.Resolve(words[0]))
    shell.sleep(looked_up.took)
    if not looked_up.addresses:
        shell.complain(f"nslookup: can't resolve '{words[0]}'")
        return 1
    shell.write(f"Name:      {words[0]}\n")
    for number, address in enumerate(looked_up.addresses, 1):
        shell.write(f"Address {number}: {address}{_name_of(shell, found, address)}\n")
    return 0


def _name_of(shell: Context, found: Settings, address: str) -> str:
    """Return a space and the reverse DNS name of an IP address, or "" if it has none."""
    reply = common.ask(shell, found, Question(dns.reverse(address), "PTR"))[-1].reply
    return f" {reply.answers[0].data.rstrip('.')}" if reply is not None and reply.answers else ""
