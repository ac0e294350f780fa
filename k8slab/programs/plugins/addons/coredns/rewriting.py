"""The plugins that change questions and answers: `rewrite`, `loadbalance`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.programs.plugins.addons.coredns.query import Follow, Turn
from k8slab.programs.runtime.dns import Question, Record, Reply, full

with lazy_imports(globals()):
    from k8slab.base import patterns

KINDS = ("exact", "prefix", "suffix", "substring", "regex")


def compiled(pattern: str) -> Any:
    """Compile a regular expression for matching in linear time. Raises ValueError."""
    try:
        return patterns.compiled(pattern)
    except patterns.PatternError as error:
        raise ValueError(f"invalid regex matching pattern: {pattern}") from error


@dataclass(frozen=True)
class Rule:
    """A rule of the `rewrite` plugin.

    Args:
        field: `name`, `type` or `ttl`.
        kind: how `old` is compared with a name (KINDS).
        old, new: the pattern and its replacement. `{1}` is the pattern's first group.
        back: pairs of patterns and replacements for the names in the answers.
        auto: whether answers are rewritten back to the queried name.
        goes_on: whether later rules apply too (`continue`).
    """

    field: str
    kind: str
    old: str
    new: str
    back: tuple[tuple[str, str], ...] = ()
    auto: bool = False
    goes_on: bool = False

    def apply(self, question: Question) -> Question | None:
        """Return the rewritten question, or None if the rule does not match."""
        if self.field == "type":
            return question._replace(type=self.new) if question.type == self.old else None
        name = self._renamed(question.name)
        if name is None:
            return None
        return question if self.field == "ttl" else question._replace(name=full(name))

    def _renamed(self, name: str) -> str | None:
        old, new = self.old, self.new
        if self.kind == "regex":
            found = compiled(old).search(name)
            return filled(new, found) if found else None
        if self.kind == "exact":
            return new if name == old else None
        if self.kind == "prefix":
            return new + name[len(old) :] if name.startswith(old) else None
        if self.kind == "suffix":
            return name[: -len(old)] + new if name.endswith(old) else None
        return name.replace(old, new) if old in name else None


def filled(text: str, found: Any) -> str:
    """Substitute a match's groups for `{0}`, `{1}` and so on in a replacement."""
    for number, group in enumerate((found[0], *found.groups())):
        text = text.replace(f"{{{number}}}", group or "")
    return text


@dataclass(frozen=True)
class Rewrite:
    """The `rewrite` plugin, which rewrites a question by the first matching rule, and the answers in reverse."""

    rules: tuple[Rule, ...]

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Rewrite the question, pass it to the next plugins, and rewrite the answers."""
        asked, applied = question, []
        for rule in self.rules:
            changed = rule.apply(asked)
            if changed is not None:
                applied.append((rule, asked, changed))
                asked = changed
                if not rule.goes_on:
                    break
        reply = follow(asked)
        for rule, before, after in reversed(applied):
            answers = tuple(_restored(record, rule, before, after) for record in reply.answers)
            reply = reply._replace(answers=answers)
        return reply


def _restored(record: Record, rule: Rule, before: Question, after: Question) -> Record:
    """Apply a rule to an answer record: restore its name or set its TTL."""
    if rule.field == "ttl":
        return record._replace(ttl=int(rule.new))
    if rule.auto and record.name == after.name:
        return record._replace(name=before.name)
    for pattern, text in rule.back:
        found = compiled(pattern).search(record.name)
        if found:
            return record._replace(name=full(filled(text, found)))
    return record


@dataclass(frozen=True)
class LoadBalance:
    """The `loadbalance` plugin, which changes the order of address records in each response."""

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Rotate the address records in the response of the next plugins."""
        reply = follow(question)
        aliases = tuple(record for record in reply.answers if record.type == "CNAME")
        others = [record for record in reply.answers if record.type != "CNAME"]
        if len(others) < 2 or others[0].type not in ("A", "AAAA", "MX"):
            return reply
        first = turn.number % len(others)
        return reply._replace(answers=(*aliases, *others[first:], *others[:first]))
