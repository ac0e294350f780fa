"""A suggested change to several objects, as kubectl commands and as a YAML diff."""

from __future__ import annotations

import difflib
import json
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any

import yaml

from k8slab.explain.analysis import commands
from k8slab.explain.analysis.fields import steps
from k8slab.explain.analysis.graph import Graph, Key
from k8slab.kube.api.codec import to_dict

#: The new values of fields by their paths, for each object. None removes a field, or a whole object.
Edits = Mapping[Key, Mapping[str, Any] | None]


class Change:
    """The edits that have been collected for the objects of a cluster.

    ``questions`` has an entry for each of the ``edits``: what the user must confirm before making it, or "".
    """

    def __init__(self, graph: Graph, edits: Iterable[Edits] = (), questions: Iterable[str] = ()) -> None:
        self._graph = graph
        edits = list(edits)
        self._sources = list(zip(edits, questions, strict=False))
        self.edits: dict[Key, dict[str, Any] | None] = {}
        for key, values in (pair for one in edits for pair in one.items()):
            self.edits[key] = None if values is None else {**(self.edits.get(key) or {}), **values}

    def by_questions(self) -> dict[tuple[str, ...], Change]:
        """Split the change by the questions on which its fields depend. The part without questions comes first."""
        parts: dict[tuple[str, ...], list[Edits]] = {(): []}
        for key, values in self.edits.items():
            if values is None:
                parts[()].append({key: None})
            for path, value in (values or {}).items():
                parts.setdefault(self._questions(key, path, value), []).append({key: {path: value}})
        return {questions: Change(self._graph, edits) for questions, edits in parts.items()}

    def _questions(self, key: Key, path: str, value: object) -> tuple[str, ...]:
        """Return the questions of all edits of a field, or none if an edit without a question sets the same value."""
        found = []
        for edits, question in self._sources:
            values = edits.get(key) or {}
            if path in values and question:
                found.append(question)
            elif path in values and values[path] == value:
                return ()
        return tuple(dict.fromkeys(found))

    def commands(self) -> Iterator[str]:
        """Yield the commands that make the change."""
        for key, values in self.edits.items():
            if values is None:
                yield commands.kubectl("delete", key)
            elif key in self._graph.objects:
                yield commands.patch(self._graph.objects[key], values)
            else:
                yield commands.create(values["apiVersion"], key, spec=self.after(key)["spec"])

    @cached_property
    def diff(self) -> str:
        """The changed lines of each object's YAML, below the lines of their parent fields."""
        return "\n ---\n".join("\n".join(self._diff(key)) for key in self.edits)

    def _diff(self, key: Key) -> Iterator[str]:
        if self.edits[key] is None:
            yield from (f"-{line}" for line in _lines(_header(key)))
        elif key not in self._graph.objects:
            after = self.after(key)
            yield from (f"+{line}" for line in _lines({"apiVersion": after["apiVersion"]} | _header(key) | after))
        else:
            old, new = _lines(self._before(key)), _lines(self.after(key))
            yield from (f" {line}" for line in _lines(_header(key)))
            yield from _with_parents(list(difflib.unified_diff(old, new, n=len(old)))[3:])

    def _before(self, key: Key) -> dict[str, Any]:
        obj = self._graph.objects.get(key)
        return {"spec": json.loads(commands.compact(to_dict(obj)["spec"]))} if obj else {}

    def after(self, key: Key) -> dict[str, Any]:
        """Return the spec of a changed or new object, and the API version of a new one."""
        data = self._before(key)
        for path, value in (self.edits[key] or {}).items():
            parent: Any = data
            *names, last = steps(path)
            for name in names:
                parent = parent[name] if isinstance(name, int) else parent.setdefault(name, {})
            if value is None:
                parent.pop(last, None)
            else:
                parent[last] = json.loads(commands.compact(value))
        return data


def _header(key: Key) -> dict[str, Any]:
    namespace = {} if key.namespace == "default" else {"namespace": key.namespace}
    return {"kind": key.kind, "metadata": {"name": key.name, **namespace}}


def _lines(data: Any) -> list[str]:
    return yaml.safe_dump(_ordered(data), sort_keys=False, allow_unicode=True, width=200).splitlines()


def _ordered(value: Any) -> Any:
    """Sort the fields with the name first, so that the first line of a list item identifies it."""
    if isinstance(value, dict):
        return {name: _ordered(value[name]) for name in sorted(value, key=lambda name: (name != "name", name))}
    return [_ordered(one) for one in value] if isinstance(value, list) else value


def _with_parents(lines: list[str]) -> list[str]:
    kept, limit = [], 0
    for line in reversed(lines):
        text = line[1:].lstrip()
        depth = len(line) - len(text) + text.startswith("- ")
        if line[0] != " " or depth < limit:
            kept.append(line)
            limit = depth
    return kept[::-1]
