"""The CoreDNS server: answers DNS queries, serves health endpoints, and reloads a changed Corefile."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.addons.coredns.configuration import Configuration, Part, configure
from k8slab.programs.plugins.addons.coredns.corefile import Mistake, Unreadable
from k8slab.programs.plugins.addons.coredns.digest import running_configuration
from k8slab.programs.plugins.addons.coredns.forwarding import Forward
from k8slab.programs.plugins.addons.coredns.query import Failure, Plugin, Turn
from k8slab.programs.plugins.addons.coredns.zones import closest
from k8slab.programs.runtime import dns
from k8slab.programs.runtime.dns import Question, Reply
from k8slab.programs.runtime.exchange import OTHER, REFUSED, Answer, HTTPRequest, Site

TEXT = (("Content-Type", "text/plain; charset=utf-8"),)
JITTER = 15 * SECOND
"""The range of the random jitter on the Corefile reload interval, in microseconds."""
MOST_WARNINGS = 1000


@dataclass(frozen=True)
class CoreDNS:
    """A running CoreDNS.

    Args:
        path: the path of its Corefile.
    """

    path: str

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a DNS query or an HTTP probe."""
        running = self.running(site)[0]
        if request.protocol == "http":
            page = running.pages.get(request.port)
            if page is None:
                return Answer(OTHER if request.port in running.ports else REFUSED)
            return _page(request, site) if request.route == page else Answer(404, "404 page not found\n", TEXT)
        if request.protocol not in ("dns", "dns-tcp"):
            return Answer(OTHER)
        turn = Turn(site, request, request.unheard or site.served, _Server(running, request.port).reply)
        question = dns.question_of(request)
        reply = turn.look_up(question._replace(name=dns.full(question.name)))
        if "log" in _part(running, question, request.port).names:
            turn.log.append(_logged(request, reply, turn))
        return dns.answer(reply, tuple(turn.log), turn.took)

    def told(self, site: Site) -> list[tuple[int, str]]:
        """Return the log lines that no request caused, since the start, as (Unix microseconds, line)."""
        return self.running(site)[1]

    def running(self, site: Site) -> tuple[Configuration, list[tuple[int, str]]]:
        """Return the active configuration, and the log lines of its reloads as (Unix microseconds, line).

        The `reload` plugin polls the file. A version that is replaced between two polls is never loaded, and an invalid
        version leaves the old configuration active.
        """
        first, *later = site.versions(self.path) if site.versions else [(site.started, site.files.get(self.path, ""))]
        current, lines, running = self._read(first[1], site), list[tuple[int, str]](), first[1]
        for number, (written, text) in enumerate(later):
            every = _period_of(current.reload, site.started)
            look = site.started + -(-(written - site.started) // every) * every if every else site.wall + 1
            until = later[number + 1][0] if number + 1 < len(later) else site.wall + 1
            if look >= until or text in (None, running):
                continue
            running = text
            try:
                current = self._read(text, site)
                said = ["[INFO] Reloading", running_configuration(text), "[INFO] Reloading complete", *current.notices]
            except Unreadable as mistake:
                looks = range(look, min(until, site.wall + 1), every)[:MOST_WARNINGS]
                lines += [(at, f"[WARNING] plugin/reload: Corefile parse failed: {mistake}") for at in looks]
                continue
            except Mistake as mistake:
                failed = f"[ERROR] plugin/reload: Corefile changed but reload failed: {mistake}"
                said = ["[INFO] Reloading", f"[ERROR] Restart failed: {mistake}", failed]
            lines += [(look, line) for line in said]
        return current, lines

    def _read(self, text: str, site: Site) -> Configuration:
        return configure(self.path, {**site.files, self.path: text}, site.env)


def _period_of(interval: int, started: int) -> int:
    """Return this process's reload interval, with jitter so that replicas do not reload at the same time."""
    return interval - JITTER // 2 + started * 7919 % JITTER if interval > JITTER else interval


class _Server:
    """The DNS server on one port, which dispatches each query to its server block."""

    def __init__(self, running: Configuration, port: int) -> None:
        self.running, self.port = running, port

    def reply(self, question: Question, turn: Turn) -> Reply:
        """Return the reply of the matching server block's plugin chain."""
        part = _part(self.running, question, self.port)
        if not part.zones:
            return Reply(dns.REFUSED)
        try:
            return _Chain(part.chain, turn).follow(question)
        except Failure as failure:
            if "errors" in part.names:
                turn.log.append(f"[ERROR] plugin/errors: 2 {question.name} {question.type}: {failure}")
            return Reply(dns.SERVFAIL, source=str(failure))


def _part(running: Configuration, question: Question, port: int) -> Part:
    """Return the server block with the longest zone that contains the name, or an empty block if none does."""
    there = [part for part in running.parts if part.port == port]
    name = dns.full(question.name)
    found = closest(name, [each for part in there for each in part.zones])
    return next((part for part in there if found and found in part.zones), Part((), port, (), frozenset()))


class _Chain:
    """The remaining plugins of a plugin chain."""

    def __init__(self, chain: tuple[Plugin, ...], turn: Turn) -> None:
        self.chain, self.turn = chain, turn

    def follow(self, question: Question) -> Reply:
        """Pass the query to the next plugin."""
        if not self.chain:
            raise Failure("plugin/loop: no next plugin found")
        return self.chain[0].serve(question, self.turn, _Chain(self.chain[1:], self.turn).follow)


def _page(request: HTTPRequest, site: Site) -> Answer:
    """Return the response of a health endpoint or of `/metrics`."""
    if request.route != "/metrics":
        return Answer(200, "OK", TEXT)
    lines = (
        "# HELP coredns_dns_requests_total Counter of DNS requests made per zone, protocol and family.",
        "# TYPE coredns_dns_requests_total counter",
        'coredns_dns_requests_total{family="1",proto="udp",server="dns://:53",type="A",view="",zone="."} '
        f"{site.served}",
    )
    return Answer(200, "\n".join(lines) + "\n", TEXT)


def _logged(request: HTTPRequest, reply: Reply, turn: Turn) -> str:
    """Format a query log line as the `log` plugin does."""
    name, kind = dns.question_of(request)
    question = Question(dns.full(name), kind)
    flags = "qr,aa,rd" if reply.authoritative else "qr,rd,ra"
    identity = (turn.number * 7919 + 4711) % 65536
    asked = f'"{kind} IN {question.name} {request.transport.lower()} {dns.size(question)} false 512"'
    seconds = (134_000 + turn.took * 1000) / 1e9
    answered = f"{reply.status} {flags} {dns.size(question, reply)} {seconds:.9f}s"
    return f"[INFO] {request.peer} - {identity} {asked} {answered}"


def circle(running: Configuration, files: Mapping[str, str], own: Sequence[str]) -> str:
    """Return the zone in which the `loop` plugin would detect a forwarding loop, or "" if there is none.

    Args:
        running: the configuration.
        files: the container's files, including /etc/resolv.conf.
        own: the server's own IP addresses.
    """
    for part in running.parts:
        for plugin in part.chain if "loop" in part.names else ():
            if isinstance(plugin, Forward):
                there = plugin.upstream(files)
                if any(server.startswith("127.") or server == "::1" or server in own for server in there):
                    return part.zones[0]
    return ""
