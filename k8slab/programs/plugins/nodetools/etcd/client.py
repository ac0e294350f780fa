"""The client behind all `etcdctl` commands: global flags and the connection."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.nodetools.etcd.flags import GLOBAL, UTILITY, Line
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.outcome import FOREVER

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
MEMBER = 0x8E9E05C52164694D
ALONE = {"id": MEMBER, "cluster": 0xCDF818194E3A8C32, "leader": MEMBER, "term": 2, "alarms": []}
"""The status of a standalone member at the default address, used if a reply has no cluster information."""
BRACKETED = re.compile(r"\[([\d.]+)\]")
"""Matches an IPv4 address in IPv6-style brackets, which Go also accepts."""
LATE = -1
"""The result of a request that timed out."""


class Client:
    """One invocation of `etcdctl`."""

    def __init__(self, shell: JobContext, argv: Argv) -> None:
        """Parse the command line. Raises FlagError for invalid flags."""
        line = Line(argv[1:], GLOBAL if argv[0].endswith("etcdctl") else UTILITY)
        self.shadowed = line.take_variables(shell.vars) if argv[0].endswith("etcdctl") else ""
        """The name of an environment variable that conflicts with a flag, if any."""
        self.shell, self.verb, self.behind = shell, line.verb, line.behind
        self.words = [*line.words, *line.behind][line.length :]
        """The arguments after the subcommand."""
        self.options = line.given
        self.form = self.options.get("write-out", "simple")
        self.places = self.options.get("endpoints", "127.0.0.1:2379").split(",")

    def ask(self, place: str, verb: str, **more: Any) -> dict[str, Any] | None:
        """Send a request to a member and return its reply. If there is none, print an error and return None."""
        try:
            bare = BRACKETED.sub(r"\1", place)
            parts = urlsplit(bare if "://" in bare else f"//{bare}")
            host, port = parts.hostname or "127.0.0.1", parts.port or 2379
        except ValueError:
            self.shell.sleep(5 * SECOND)
            self._late(place, f"last connection error: dial tcp: lookup tcp/{place.rpartition(':')[2]}: unknown port")
            return None
        tls = parts.scheme == "https" or (not parts.scheme and "cacert" in self.options)
        unchecked = tls and "insecure-skip-tls-verify" in self.options
        certificates = ["unchecked" if unchecked else self._pem("cacert"), self._pem("cert"), self._pem("key")]
        now = self.shell.wall + self.shell.now
        sent = {"argv": [verb], "now": now, **more, "certificates": certificates}
        request = HTTPRequest(protocol="etcd", body=json.dumps(sent), host=host, port=port, tls=tls)
        answer = Answer(*self.shell.ask(queries.Exchange(host, port, request)))
        self.shell.sleep(3 * MILLISECOND if answer.status == 200 else 5 * SECOND)
        if answer.status == 200:
            reply = {**ALONE, **json.loads(json.loads(answer.body)["out"]), "endpoint": place}
            self.shell.sleep(min(reply.get("took", 0), 5 * SECOND))
            if not reply.get("late") and reply.get("took", 0) < 5 * SECOND:
                return reply
            self.shell.sleep(5 * SECOND)
        why = "connection refused" if answer.status == 0 else "connection closed before server preface received"
        error = (
            f'latest balancer error: last connection error: connection error: desc = \\"error reading server '
            f'preface: {why}\\"'
        )
        if answer.status == 200:
            error = "context deadline exceeded"  # the member has no leader
        elif answer.status == 0:
            error = (
                'latest balancer error: last connection error: connection error: desc = \\"transport: Error while '
                f'dialing: dial tcp {host}:{port}: connect: connection refused\\"'
            )
        self._late(f"{host}:{port}", error)
        return None

    def wait(self, period: int) -> None:
        """Sleep for `period` microseconds before the next request. Block forever if the command has no time limit."""
        if not self.shell.now < self.shell.limit < FOREVER:
            self.shell.block()
        self.shell.sleep(period)

    def _late(self, target: str, error: str) -> None:
        """Print the client's warning about a request that timed out."""
        self.shell.complain(
            f'{{"level":"warn","logger":"etcd-client","msg":"retrying of unary invoker failed","target":"etcd-endpoints://'
            f'{target}","method":"/etcdserverpb.KV/Range","attempt":0,"error":"rpc error: code = DeadlineExceeded '
            f'desc = {error}"}}'
        )

    def _pem(self, name: str) -> str:
        return str(self.shell.files.get(self.shell.path(self.options[name]), "")) if name in self.options else ""

    def missing(self) -> str:
        """Return the first certificate or key file that does not exist, or ""."""
        named = (self.options[name] for name in ("cert", "key", "cacert") if name in self.options)
        return next((path for path in named if self.shell.path(path) not in self.shell.files), "")

    def told(self, answer: dict[str, Any] | None) -> int:
        """Return the exit code for a reply, and print the error if the request was refused."""
        if answer is None:
            return LATE
        if refused := answer.get("refused"):
            self.shell.complain(refused)
        return int(bool(refused))


def header(found: dict[str, Any]) -> dict[str, Any]:
    """Return the response header that every JSON reply starts with."""
    return {"cluster_id": found["cluster"], "member_id": found["id"], "revision": found["revision"],
            "raft_term": found["term"]}  # fmt: skip


def compact_json(value: Any) -> str:
    """Format a value as compact JSON, as Go does."""
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False) + "\n"


def table(heads: Sequence[str], rows: list[list[str]], right: bool) -> str:
    """Format a table with cell borders and centered headings."""
    widths = [max(map(len, column)) for column in zip(heads, *rows, strict=True)]
    rule = "+" + "+".join("-" * (width + 2) for width in widths) + "+\n"

    def line(cells: Sequence[str], place: str) -> str:
        return "|" + "|".join(f" {cell:{place}{width}} " for cell, width in zip(cells, widths, strict=True)) + "|\n"

    return rule + line(heads, "^") + rule + "".join(line(row, ">" if right else "<") for row in rows) + rule
