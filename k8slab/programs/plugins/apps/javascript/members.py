"""Property access on JavaScript values."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.programs.plugins.apps.javascript import unsupported
from k8slab.programs.plugins.apps.javascript.arrays import Lists
from k8slab.programs.plugins.apps.javascript.heap import Heap, size_of
from k8slab.programs.plugins.apps.javascript.promises import Loop
from k8slab.programs.plugins.apps.javascript.scope import Scope, Walk
from k8slab.programs.plugins.apps.javascript.syntax import Node
from k8slab.programs.plugins.apps.javascript.values import (
    UNDEFINED,
    Accessor,
    Function,
    Native,
    Thing,
    Thrown,
    accepted,
    members,
    native,
    needed,
    number,
    text,
)
from k8slab.programs.plugins.apps.python.limits import Unfollowed

MAX_INDEX = 100_000


def _bound(method: Callable[..., Any] | None, value: Any, name: str) -> Any:
    """Bind a method of a string, array or number as a JavaScript function. Raises Unfollowed."""
    if method is None and name in unsupported.MEMBERS.get(type(value), ()):
        raise Unfollowed(f"the member {name}")
    if method is None:
        return UNDEFINED
    made = Native(lambda this, *args: method(value, *args), name, least=needed(method) - 1)
    made.most = accepted(method, 1)
    return made


class Members(Lists):
    """The part of the interpreter that reads and writes properties.

    Args:
        loop: the event loop.
        names: the built-in global names.
        heap: charges values and work to the budget.
    """

    line = 0
    """The number of the line being executed."""
    loader: Callable[[str], Any]
    """The function that loads a module by name."""

    def __init__(self, loop: Loop, names: dict[str, Any], heap: Heap) -> None:
        self.loop, self.names, self.heap = loop, names, heap
        self.frozen: dict[int, Any] = {}

    def value(self, node: Node, scope: Scope) -> Walk:
        """Evaluate an expression node."""
        raise NotImplementedError

    def run(self, statements: tuple[Node, ...], scope: Scope) -> Walk:
        """Run statements."""
        raise NotImplementedError

    def bind(self, target: Node, value: Any, scope: Scope, kind: str = "") -> Walk:
        """Assign a value to a variable, a property or a destructuring pattern."""
        raise NotImplementedError

    def named(self, name: str, scope: Scope) -> Any:
        """Return the value of a variable."""
        raise NotImplementedError

    def make(self, function: Any, arguments: list[Any], thing: Thing | None = None) -> Any:
        """Evaluate `new`."""
        raise NotImplementedError

    def collected(self, items: tuple[Node, ...], scope: Scope) -> Walk:
        """Evaluate a list of expressions, expanding spread elements."""
        raise NotImplementedError

    def error(self, kind: str, message: str) -> Thrown:
        """Return a built-in JavaScript error, such as a TypeError, for the caller to raise."""
        return Thrown(self.names[kind].makes(message))

    def get(self, value: Any, key: Any) -> Any:
        """Return a property of a value."""
        if value is None or value is UNDEFINED:
            raise self.error("TypeError", f"Cannot read properties of {text(value)} (reading '{text(key)}')")
        if isinstance(value, (str, list)):
            return self._of_sequence(value, key)
        name = text(key)
        if isinstance(value, Thing):
            if found := value.find(name):
                member = found[0]
                if not isinstance(member, Accessor):
                    return member
                return self.call(member.getter, value, []) if member.getter is not None else UNDEFINED
            return self._of_thing(value, name)
        return _bound(getattr(self, f"number_{name}", None), value, name)

    def _of_sequence(self, value: Any, key: Any) -> Any:
        if isinstance(key, str) and key.isdigit():
            key = int(key)
        if isinstance(key, int):
            return value[key] if 0 <= key < len(value) else UNDEFINED
        if key == "length":
            wide = isinstance(value, str) and not value.isascii()
            return len(value.encode("utf-16-le", "replace")) // 2 if wide else len(value)
        method = getattr(self, f"{'text' if isinstance(value, str) else 'list'}_{key}", None)
        return _bound(method, value, str(key))

    def _of_thing(self, value: Thing, name: str) -> Any:
        if isinstance(value, (Function, Native)) and name in ("call", "apply", "bind", "name", "length"):
            return self._of_function(value, name)
        if name == "hasOwnProperty":
            return self.names["Object"].items["prototype"].items[name]
        if name == "toString":
            return native(lambda: text(value), name)
        if name == "constructor":
            return self.names.get("Object", UNDEFINED)
        kind = self.names.get(value.kind)
        shape = kind.items.get("prototype") if isinstance(kind, Native) else None
        found = shape.items.get(name) if isinstance(shape, Thing) else None
        if isinstance(found, Accessor):
            return self.call(found.getter, value, [])
        if found is None and (value.closed or value.kind in ("RegExp", "URL", *["Buffer"] * name.isdecimal())):
            raise Unfollowed(f"{value.closed or value.kind}.{name}")
        return found if found is not None else UNDEFINED

    def _of_function(self, value: Any, name: str) -> Any:
        if name in ("name", "length"):
            return value.name if name == "name" else len(value.node[2]) if isinstance(value, Function) else 0
        if name == "call":
            return native(lambda this=UNDEFINED, *args: self.call(value, this, list(args)), name)
        if name == "apply":
            return native(lambda this=UNDEFINED, args=(): self.call(value, this, list(args or ())), name)
        return native(
            lambda this=UNDEFINED, *first: native(lambda *args: self.call(value, this, [*first, *args]), value.name),
            name,
        )

    def set(self, holder: Any, key: Any, value: Any) -> None:
        """Set a property."""
        if holder is None or holder is UNDEFINED:
            raise self.error("TypeError", f"Cannot set properties of {text(holder)} (setting '{text(key)}')")
        if id(holder) in self.frozen:
            raise Unfollowed("changing a frozen object")
        if isinstance(holder, list):
            self._set_item(holder, key, value)
            self.heap.keep(holder)
        elif isinstance(holder, Thing):
            name = text(key)
            found = holder.find(name)
            if found and isinstance(found[0], Accessor):
                if found[0].setter is not None:
                    self.call(found[0].setter, holder, [value])
            else:
                holder.items[name] = value

    def _set_item(self, holder: list[Any], key: Any, value: Any) -> None:
        at = number(key) if key != "length" else number(value)
        if not isinstance(at, int) or not 0 <= at <= len(holder) + MAX_INDEX:
            raise Unfollowed(f"an array with the member {text(key)}")
        if key == "length":
            holder[at:] = [UNDEFINED] * max(0, at - len(holder))
            return
        holder.extend([UNDEFINED] * (at + 1 - len(holder)))
        holder[at] = value

    def keys(self, value: Any) -> list[str]:
        """Return the names of a value's own properties."""
        self.heap.budget.spend(len(value) if isinstance(value, list | str) else len(getattr(value, "items", ())))
        if isinstance(value, (list, str)):
            return [str(at) for at in range(len(value))]
        if not isinstance(value, Thing) or isinstance(value, (Function, Native)):
            return []
        return [name for name in members(value) if name not in ("stack", "message") or "stack" not in value.items]

    def each(self, value: Any) -> list[Any]:
        """Return the items of an iterable. Raises Thrown if the value is not iterable."""
        self.heap.budget.spend(size_of(value) // (1 if isinstance(value, str) else 16))
        if isinstance(value, (list, str)):
            return list(value)
        if isinstance(value, Thing) and value.kind in ("Map", "Set"):
            entries = value.data.values()
            return [list(each) for each in entries] if value.kind == "Map" else [each[0] for each in entries]
        if isinstance(value, Thing) and (found := value.find("@iterator")):
            return self.each(self.call(found[0], value, []))
        if isinstance(value, Thing) and (unsupported.is_builtin(value) or value.find("next")):
            raise Unfollowed("iterating over this object")
        raise self.error("TypeError", f"{text(value)} is not iterable")

    def is_one(self, value: Any, kind: Any) -> bool:
        """Evaluate `instanceof`."""
        if isinstance(value, list) or not isinstance(value, Thing):
            return isinstance(value, list) and getattr(kind, "name", "") in ("Array", "Object")
        shape, wanted = value.proto, kind.items.get("prototype") if isinstance(kind, Thing) else None
        while shape is not None and shape is not wanted:
            shape = shape.proto
        named = getattr(kind, "name", "")
        return shape is not None or (isinstance(kind, Native) and named in (value.kind, "Object"))
