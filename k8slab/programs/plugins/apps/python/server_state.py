"""The state of a Python server between requests. The script is replayed for each request."""

from __future__ import annotations

import json
from collections import deque
from datetime import datetime
from itertools import count
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.limits import Bulk
from k8slab.programs.plugins.apps.python.stdlib.http_server import Server
from k8slab.programs.plugins.apps.python.values import Function, Walked

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

HEAP = "/run/python/heap"
STDOUT = "<stdout>"
WEIGH = "<weigh>"
"""The key in the class table for the function that counts the memory of large values."""
MAX_DEPTH = 12
PLAIN = (bool, int, float, str, type(None))
AS_IT_IS = ["as it is"]
"""The marker for stateless values that the replay re-creates, such as locks and functions."""
KINDS: dict[str, Any] = {"list": list, "tuple": tuple, "set": set, "deque": deque}
BULKY = {each.__name__: each for each in (bytes, bytearray, str, list, tuple)}
"""The types of large values. A script can write the file itself, so no name in it is looked up anywhere else."""


def noted(value: Any, classes: dict[str, Any], depth: int = 0) -> Any:
    """Serialize a value for JSON. Scalars stay as they are, and others become lists that start with their kind."""
    kind, parts = type(value), ()  # type: Any, Any
    if isinstance(value, PLAIN) and kind in PLAIN:
        return value
    if depth > MAX_DEPTH:
        return AS_IT_IS
    if isinstance(value, dict):
        return ["dict", *([noted(key, classes), noted(each, classes, depth + 1)] for key, each in value.items())]
    if kind.__name__ in KINDS and kind is KINDS[kind.__name__]:
        return [kind.__name__, *(noted(each, classes, depth + 1) for each in value)]
    if isinstance(value, Bulk):
        return ["bulk", value.kind.__name__, value.length, value.bytes]
    if kind is count and (number := repr(value)[6:-1]).isdigit():
        return ["count", int(number)]
    if isinstance(value, datetime):
        return ["time", value.isoformat()]
    if classes.get(kind.__name__) is kind or isinstance(value, Server):
        parts = vars(value).items()
    elif held := getattr(kind, "HELD", ()):
        parts = ((name, getattr(value, name)) for name in held)
    else:
        return AS_IT_IS
    return ["object", kind.__name__, *([name, noted(each, classes, depth + 1)] for name, each in parts)]


def again(text: Any, held: Any, classes: dict[str, Any]) -> Any:
    """Deserialize a value.

    Objects that the replay created are filled in place if possible, because others may refer to them.
    """
    if not isinstance(text, list):
        return text
    kind, *parts = text
    if text == AS_IT_IS:
        return held
    if kind in ("time", "count"):
        return datetime.fromisoformat(parts[0]) if kind == "time" else count(parts[0])
    if kind == "bulk":
        same = isinstance(held, Bulk) and held.bytes == parts[2]
        return held if same else Bulk(BULKY[parts[0]], parts[1], classes[WEIGH], parts[2] // parts[1])
    if kind == "dict":
        old = held if isinstance(held, dict) else {}
        keys = [again(key, None, classes) for key, _ in parts]
        items = {key: again(each, old.get(key), classes) for key, (_, each) in zip(keys, parts, strict=True)}
        old.clear()
        old.update(items)
        return old
    if kind == "object":
        return _object(parts, held, classes)
    there = list(held) if isinstance(held, (list, tuple, deque)) else []
    values = [again(each, there[at] if at < len(there) else None, classes) for at, each in enumerate(parts)]
    if isinstance(held, (list, deque, set)) and type(held) is KINDS[kind]:
        held.clear()
        (held.update if isinstance(held, set) else held.extend)(values)
        return held
    return KINDS[kind](values)


def _object(parts: list[Any], held: Any, classes: dict[str, Any]) -> Any:
    name, *attributes = parts
    if type(held).__name__ != name:
        if name not in classes:
            return held
        held = object.__new__(classes[name])
    is_own = classes.get(name) is type(held)
    kept = vars(held) if isinstance(held, Server) else getattr(type(held), "HELD", ())
    for each, value in attributes:
        if (is_own or each in kept) and not each.startswith("__"):
            setattr(held, each, again(value, getattr(held, each, None), classes))
    return held


def _classes(session: Session) -> dict[str, Any]:
    """Return the classes that the script defines, by name."""
    return {
        value.__name__: value
        for names in session.spaces.values()
        for value in names.values()
        if isinstance(value, type) and issubclass(value, Walked) and value.__module__ == "__main__"
    }


def _held(session: Session, classes: dict[str, Any]) -> dict[str, str]:
    """Serialize the script's global variables and class attributes as JSON."""
    places = [(f"{space}:", name, value) for space, names in session.spaces.items() for name, value in names.items()]
    places += [(kind, name, value) for kind, made in classes.items() for name, value in vars(made).items()]
    found = {}
    for owner, name, value in places:
        if not name.startswith("__") and not isinstance(value, (type, Function)):
            text = noted(value, classes)
            if text != AS_IT_IS:
                found[f"{owner}.{name}"] = json.dumps(text)
    return {**found, STDOUT: json.dumps(session.stdout.text)}


class Heap:
    """The variables of a script that runs a server. Those that differ from their initial values are saved in a file."""

    def __init__(self, session: Session) -> None:
        self.session, self.classes = session, _classes(session)
        self.first = _held(session, self.classes)
        self.kept: dict[str, Any] = {}

    def load(self) -> None:
        """Restore the variables to their saved values."""
        session, classes = self.session, {**self.classes, WEIGH: self.session.count}
        self.kept = json.loads(session.shell.files.get(HEAP, "{}"))
        for place, value in self.kept.items():
            owner, _, name = place.rpartition(".")
            if place == STDOUT:
                session.stdout.text = value
            elif owner in self.classes and not name.startswith("__"):
                setattr(classes[owner], name, again(value, getattr(classes[owner], name, None), classes))
            elif owner[-1:] == ":" and owner[:-1] in session.spaces:
                names = session.spaces[owner[:-1]]
                names[name] = again(value, names.get(name), classes)

    def save(self) -> None:
        """Save the variables that differ from their initial values."""
        now = _held(self.session, self.classes)
        changed = {name: json.loads(text) for name, text in now.items() if self.first.get(name) != text}
        if changed != self.kept:
            self.kept = changed
            self.session.shell.change(HEAP, json.dumps(changed))
