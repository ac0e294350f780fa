"""The plugins that have records of their own: `hosts`, `template`, `whoami`."""

from __future__ import annotations

import re
from dataclasses import dataclass

from k8slab.programs.plugins.addons.coredns.query import Failure, Follow, Turn
from k8slab.programs.plugins.addons.coredns.rewriting import compiled
from k8slab.programs.plugins.addons.coredns.zones import closest
from k8slab.programs.runtime import dns
from k8slab.programs.runtime.dns import Question, Record, Reply

_PLACE = re.compile(r"\{\{\s*(?:index\s+\.(Match|Group)\s+\"?(\w+)\"?|\.(\w+)(?:\.(\w+))?)\s*\}\}")
TTL = 3600


@dataclass(frozen=True)
class Hosts:
    """The `hosts` plugin, which serves names in the format of /etc/hosts.

    Args:
        zones: the zones that it serves.
        path: the hosts file.
        lines: inline entries from the Corefile.
        passes: the `fallthrough` zones, in which unknown names go to the next plugin.
        ttl: the TTL in seconds.
        reverse: whether to serve PTR records too.
    """

    zones: tuple[str, ...]
    path: str = "/etc/hosts"
    lines: tuple[str, ...] = ()
    passes: tuple[str, ...] = ()
    ttl: int = TTL
    reverse: bool = True

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer a query from the host entries."""
        if not closest(question.name, self.zones) and not question.name.endswith(".arpa."):
            return follow(question)
        text = "\n".join((turn.site.files.get(self.path, ""), *self.lines))
        lines = [line.partition("#")[0].split() for line in text.splitlines()]
        pairs = [(line[0], dns.full(name)) for line in lines if line for name in line[1:]]
        if question.type == "PTR" and self.reverse:
            data = [name for address, name in pairs if address == dns.forward(question.name)]
        else:
            wanted = {"A": False, "AAAA": True}.get(question.type)
            data = [address for address, name in pairs if name == question.name and (":" in address) is wanted]
        if data:
            records = tuple(Record(question.name, question.type, self.ttl, each) for each in dict.fromkeys(data))
            return Reply(dns.NOERROR, records, authoritative=True, source="hosts")
        exists = any(name == question.name for _, name in pairs)
        if (closest(question.name, self.passes) and not exists) or question.type == "PTR":
            return follow(question)
        return Reply(dns.NOERROR if exists else dns.NXDOMAIN, authoritative=True, source="hosts")


@dataclass(frozen=True)
class Template:
    """The `template` plugin, which builds answers from the query.

    Args:
        type: the query type that it answers, or `ANY` for all.
        zones: the zones that it serves.
        patterns: regular expressions, one of which the name must match.
        answers: records with `{{ .Name }}`, `{{ .Match.1 }}` or `{{ .Group.name }}` in them.
        status: the response code.
        passes: the `fallthrough` zones, in which names that do not match go to the next plugin.
    """

    type: str
    zones: tuple[str, ...]
    patterns: tuple[str, ...] = (".*",)
    answers: tuple[str, ...] = ()
    status: str = dns.NOERROR
    passes: tuple[str, ...] = ()

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer a matching query by filling in the record templates."""
        name = question.name
        if self.type not in ("ANY", question.type) or not closest(name, self.zones):
            return follow(question)
        found = next((match for match in (compiled(each).search(name) for each in self.patterns) if match), None)
        if found is None:
            if closest(name, self.passes):
                return follow(question)
            return Reply(dns.NXDOMAIN, source="template")
        groups = {str(number): text or "" for number, text in enumerate((found[0], *found.groups()))}
        groups |= {key: text or "" for key, text in found.groupdict().items()}
        values = {"Name": name, "Type": question.type, "Class": "IN", "Zone": closest(name, self.zones)}
        records = []
        for answer in self.answers:
            text = _PLACE.sub(lambda place: _value(place, values, groups), answer)
            records.append(record_of(text))
        return Reply(self.status, tuple(records), authoritative=True, source="template")


def _value(place: re.Match[str], values: dict[str, str], groups: dict[str, str]) -> str:
    return groups.get(place[2] or place[4] or "", "") if place[2] or place[4] else values.get(place[3], "")


def record_of(text: str) -> Record:
    """Parse a zone file record: `NAME [TTL] [IN] TYPE DATA`. Raises Failure."""
    words = text.split()
    ttl = next((int(word) for word in words[1:3] if word.isdigit()), TTL)
    rest = [word for word in words[1:3] if not word.isdigit() and word != "IN"] + words[3:]
    if not words or len(rest) < 2 or rest[0] not in dns.TYPES:
        raise Failure(f'dns: bad RR: "{text}"')
    return Record(dns.full(words[0]), rest[0], ttl, " ".join(rest[1:]))


@dataclass(frozen=True)
class WhoAmI:
    """The `whoami` plugin, which returns the client's IP address."""

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer with the client's IP address as an additional record."""
        kind = "AAAA" if ":" in turn.sent.client else "A"
        return Reply(
            additional=(Record(question.name, kind, 0, turn.sent.client),), authoritative=True, source="whoami"
        )
