"""The plugins that change questions and answers: `rewrite`, `loadbalance`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from k8slab.addons.coredns.query import Follow, Turn
from k8slab.lazy import lazy_imports
from k8slab.runtime.dns import Question, Record, Reply, full

with lazy_imports(globals()):
    from k8slab import patterns

KINDS = ("exact", "prefix", "suffix", "substring", "regex")


def compiled(pattern: str) -> Any:
    """A pattern that takes time in proportion to the text alone. Raises ValueError."""
    try:
        return patterns.compiled(pattern)
    except patterns.PatternError as error:
        raise ValueError(f"invalid regex matching pattern: {pattern}") from error


@dataclass(frozen=True)
class Rule:
    """One way to rewrite a question.

    Args:
        field: `name`, `type` or `ttl`.
        kind: how `old` is compared with a name (KINDS).
        old, new: what is replaced by what; `{1}` is the first group of a pattern.
        back: pairs of patterns and replacements for the names in the answers.
        auto: the answers have the name that was asked for.
        goes_on: further rules may follow.
    """

    field: str
    kind: str
    old: str
    new: str
    back: tuple[tuple[str, str], ...] = ()
    auto: bool = False
    goes_on: bool = False

    def apply(self, question: Question) -> Question | None:
        """The new question; None where the rule does not fit."""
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
    """A replacement with the groups of a pattern in it."""
    for number, group in enumerate((found[0], *found.groups())):
        text = text.replace(f"{{{number}}}", group or "")
    return text


@dataclass(frozen=True)
class Rewrite:
    """Questions are rewritten by the first rule that fits, and the answers back."""

    rules: tuple[Rule, ...]

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Ask the plugins behind for something else."""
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
    """A record as the client expects it."""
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
    """Addresses come in another order each time."""

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Turn the addresses round."""
        reply = follow(question)
        aliases = tuple(record for record in reply.answers if record.type == "CNAME")
        others = [record for record in reply.answers if record.type != "CNAME"]
        if len(others) < 2 or others[0].type not in ("A", "AAAA", "MX"):
            return reply
        first = turn.number % len(others)
        return reply._replace(answers=(*aliases, *others[first:], *others[:first]))
