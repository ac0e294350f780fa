"""Assignment and deletion in jq."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.forms import Node
from k8slab.programs.plugins.commands.unix.jq.functions import text
from k8slab.programs.plugins.commands.unix.jq.operators import item
from k8slab.programs.plugins.commands.unix.jq.paths import becomes, changed, changed_at, removed
from k8slab.programs.plugins.commands.unix.jq.regex import matches
from k8slab.programs.plugins.commands.unix.jq.scope import Path, Results, Scope
from k8slab.programs.plugins.commands.unix.jq.values import JqFault, named, true
from k8slab.programs.runtime.meter import Meter, size_of


class Changes:
    """The part of the jq evaluator that works with paths: assignment, deletion and replacement."""

    meter: Meter

    def _changed(self, value: Any, place: tuple[Any, ...], change: Any) -> Any:
        """Return a copy with a change at a path, and charge the budget for the arrays and objects on that path."""
        found = inner = changed(value, place, change)
        for key in place:
            self.meter.budget.spend(size_of(self.meter.made(inner)) // 1024)
            inner = item(inner, key)
        return found

    def _run(self, node: Node, scope: Scope, path: Path, value: Any) -> Results:
        raise NotImplementedError

    def _values(self, node: Node, scope: Scope, value: Any) -> Iterator[Any]:
        raise NotImplementedError

    def _calculated(self, operator: str, left: Any, right: Any) -> Any:
        raise NotImplementedError

    def _paths(self, node: Node, scope: Scope, value: Any) -> Iterator[tuple[Any, ...]]:
        for path, result in self._run(node, scope, (), value):
            if path is None:
                raise JqFault(f"Invalid path expression with result {named(result).partition('(')[2][:-1]}")
            yield path

    def _path(self, scope: Scope, path: Path, value: Any, node: Node) -> Results:
        for place in self._paths(node, scope, value):
            yield None, list(place)

    def _delete(self, scope: Scope, path: Path, value: Any, node: Node) -> Results:
        places = list(self._paths(node, scope, value))
        self.meter.budget.spend(len(places) * size_of(value) // 4096)  # each removal copies the value
        yield None, self.meter.made(removed(value, places))

    def _update(self, scope: Scope, path: Path, value: Any, operator: str, node: Node, new: Node) -> Results:
        places = list(self._paths(node, scope, value))
        if operator == "|=":
            gone = []
            for place in places:
                old = changed_at(value, place)
                found = next(self._run(new, scope, None, old), None)
                if found is None:
                    gone.append(place)
                else:
                    value = self._changed(value, place, partial(becomes, found[1]))
            yield None, removed(value, gone)
            return
        for right in self._values(new, scope, value):
            result = value
            for place in places:
                result = self._changed(result, place, partial(self._renewed, operator[:-1], right))
            yield None, result

    def _renewed(self, operator: str, right: Any, old: Any) -> Any:
        if operator in ("", "//"):
            return old if operator and true(old) else right
        return self._calculated(operator, old, right)

    def _walk(self, scope: Scope, path: Path, value: Any, change: Node) -> Results:
        """Evaluate `walk`, which transforms the children first and then the value itself."""
        made = value
        self.meter.budget.spend()
        if isinstance(value, dict):
            made = {}
            for key, each in value.items():
                for _, found in self._walk(scope, None, each, change):
                    made[key] = found
                    break
        elif isinstance(value, list):
            made = [found for each in value for _, found in self._walk(scope, None, each, change)]
        yield from ((None, found) for found in self._values(change, scope, made))

    def _replace(self, scope: Scope, path: Path, value: Any, pattern: Node, new: Node, flags: Node) -> Results:
        """Evaluate `sub` or `gsub`. The replacement can use the pattern's named groups."""
        for options in self._values(flags, scope, value):
            for wanted in self._values(pattern, scope, value):
                texts, at = [""], 0
                for hit in matches(value, wanted, options):
                    groups = {each["name"]: each["string"] for each in hit["captures"] if each["name"]}
                    before, at = value[at : hit["offset"]], hit["offset"] + hit["length"]
                    made = [text(each) for each in self._values(new, scope, groups)]
                    self.meter.budget.spend(32 + len(value) // 256)
                    self.meter.reserve(len(made) * sum(map(len, texts)) + len(texts) * len("".join(made)))
                    self.meter.budget.spend(len(made) * len(texts))
                    texts = [start + before + each for each in made for start in texts]
                yield from ((None, start + value[at:]) for start in texts)
