"""JavaScript's `Map` and `Set`."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.javascript.classes import kind
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Accessor, Native, Thing, type_of


def _key(value: Any) -> Any:
    return id(value) if isinstance(value, (Thing, list)) else (type_of(value), value)


def collections(walker: Any) -> dict[str, Native]:
    """Return the constructors `Map` and `Set`, by name."""

    def entries(name: str, given: Any) -> dict[Any, tuple[Any, ...]]:
        items = [] if given is None or given is UNDEFINED else walker.each(given)
        return {_key(item[0]): tuple(item) for item in items} if name == "Map" else {_key(i): (i,) for i in items}

    def each(this: Thing, action: Any) -> Any:
        for entry in list(this.data.values()):
            walker.call(action, UNDEFINED, [entry[-1], entry[0], this])
        return UNDEFINED

    def put(this: Thing, *entry: Any) -> Thing:
        this.data[_key(entry[0])] = entry
        return this

    found = {}
    for name in ("Map", "Set"):
        made = kind(name, lambda given=None, name=name: Thing({}, None, name, entries(name, given)))
        made.items["prototype"].items = {
            "get": Native(lambda this, key: this.data.get(_key(key), (0, UNDEFINED))[1]),
            "has": Native(lambda this, key: _key(key) in this.data),
            "delete": Native(lambda this, key: this.data.pop(_key(key), None) is not None),
            "clear": Native(lambda this: this.data.clear() or UNDEFINED), "set": Native(put), "add": Native(put),
            "forEach": Native(each), "keys": Native(lambda this: [entry[0] for entry in this.data.values()]),
            "values": Native(lambda this: [entry[-1] for entry in this.data.values()]),
            "entries": Native(lambda this: [[entry[0], entry[-1]] for entry in this.data.values()]),
            "size": Accessor(Native(lambda this: len(this.data))),
        }  # fmt: skip
        for word, member in made.items["prototype"].items.items():
            member.name = word
        found[name] = made
    return found
