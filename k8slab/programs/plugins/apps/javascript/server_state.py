"""State of a JavaScript server between requests. The script is run again for each request."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Function, Thing

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script

HEAP = "/run/node/heap"
AS_IT_IS = ["as it is"]
"""A marker for stateless values such as functions, which running the script again recreates."""
HELD = ("Map", "Set", "Date")
NEVER = frozenset("Function Promise RegExp Timeout URL Cursor Collection".split())


def noted(value: Any, seen: set[int]) -> Any:
    """Serialize a value for JSON. Primitives are unchanged, and other values become lists tagged with their kind."""
    if value is None or isinstance(value, (bool, int, float, str)):
        return value
    if id(value) in seen or not isinstance(value, (list, Thing)) or (isinstance(value, Thing) and value.kind in NEVER):
        return AS_IT_IS
    seen.add(id(value))
    if isinstance(value, list):
        return ["list", *(noted(each, seen) for each in value)]
    data: Any = None
    if value.kind == "Date":
        data = value.data
    elif value.kind in HELD:
        data = [[noted(each, seen) for each in entry] for entry in value.data.values()]
    return ["thing", value.kind, [[name, noted(each, seen)] for name, each in value.items.items()], data]


def again(note: Any, held: Any, script: Script) -> Any:
    """Deserialize a value.

    The object that the script recreated is updated in place, because it may have other references.
    """
    if not isinstance(note, list):
        return note
    if note == AS_IT_IS:
        return held if held is not None else UNDEFINED
    if note[0] == "list":
        there = held if isinstance(held, list) else []
        old = list(there)
        there[:] = [again(each, old[at] if at < len(old) else None, script) for at, each in enumerate(note[1:])]
        return there
    _, kind, members, data = note
    if not isinstance(held, Thing) or held.kind != kind:
        known = next((names[kind] for names in _tops(script).values() if kind in names), script.walker.names.get(kind))
        held = Thing({}, known.items.get("prototype") if isinstance(known, Thing) and kind != "Object" else None, kind)
    held.items = {name: again(each, held.items.get(name), script) for name, each in members}
    if kind == "Date":
        held.data = data
    elif kind in HELD:
        made = script.walker.names[kind].makes
        entries = [[again(each, None, script) for each in entry] for entry in data]
        held.data = made(entries if kind == "Map" else [entry[0] for entry in entries]).data
    return held


def _tops(script: Script) -> dict[str, dict[str, Any]]:
    """Return the top-level variables of the script and of its required files, by the prefix of their saved names."""
    return {"": script.top.names, **{f"{path}:": scope.names for path, scope in script.scopes.items()}}


def _held(script: Script) -> dict[str, str]:
    """Return the script's top-level variables and static class members, serialized as JSON."""
    found = {}
    for name, value in ((file + name, value) for file, top in _tops(script).items() for name, value in top.items()):
        if isinstance(value, Function) and value.is_class:
            parts = {f"{name}.{each}": item for each, item in value.items.items() if each != "prototype"}
        else:
            parts = {name: value}
        for place, each in parts.items():
            note = noted(each, set())
            script.walker.heap.visit([note])
            if note != AS_IT_IS and name.rpartition(":")[2] != "this" and each is not UNDEFINED:
                found[place] = json.dumps(note)
    return found


@contextmanager
def remembered(script: Script) -> Iterator[None]:
    """Restore the script's saved variables while a request is handled, and save their changes afterwards."""
    shell, before = script.shell, _held(script)
    kept: dict[str, Any] = json.loads(shell.files.get(HEAP, "{}"))
    for place, note in kept.items():
        file, colon, variable = place.rpartition(":")
        name, _, member = variable.partition(".")
        if file:
            script.module(file)  # A file that only a request handler requires is not loaded yet.
        top = _tops(script)[file + colon]
        names = top[name].items if member else top
        names[member or name] = again(note, names.get(member or name), script)
    yield
    changed = {name: json.loads(text) for name, text in _held(script).items() if before.get(name) != text}
    if changed != kept:
        shell.change(HEAP, json.dumps(changed))
