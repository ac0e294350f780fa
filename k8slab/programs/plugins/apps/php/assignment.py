"""PHP assignment to variables, array items and properties."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.php.state import Cell, Machine
from k8slab.programs.plugins.apps.php.syntax import Node
from k8slab.programs.plugins.apps.php.values import Array, Thing, text


class Places(Machine):
    """The part of the PHP interpreter that handles assignment and string conversion."""

    def text(self, value: Any) -> str:
        """Convert a value to a string, calling `__toString` for an object."""
        if isinstance(value, Thing):
            if "__tostring" in value.kind.methods:
                return str(self.method(value, "__toString", []))
            raise self.error("Error", f"Object of class {value.kind.name} could not be converted to string")
        if isinstance(value, Array):
            self.warn("Array to string conversion")
        return text(value)

    def quietly(self, node: Node) -> Any:
        """Evaluate a node with warnings suppressed. Return None if the value is undefined."""
        self.silent += 1
        try:
            return self.value(node)
        finally:
            self.silent -= 1

    def assign(self, place: Node, value: Any) -> Any:
        """Set a variable, an item, a property, or several at once."""
        kind = place[0]
        if kind == "var":
            self.scope.setdefault(place[1], [None])[0] = value
        elif kind == "vars":
            self.scope.setdefault(self.text(self.value(place[1])), [None])[0] = value
        elif kind == "static":
            self.static(place[1], place[2])[0] = value
        elif kind == "prop":
            self.line = place[4]
            holder = self.value(place[1])
            if not isinstance(holder, Thing):
                raise self.error("Error", f'Attempt to assign property "{self.text(self.value(place[2]))}" on null')
            holder.items[self.text(self.value(place[2]))] = value
        elif kind == "array":
            for at, (key, inner, _, _) in enumerate(place[1]):
                if inner != ("value", None):
                    self.assign(inner, value.get(at if key is None else self.value(key)) if value else None)
        elif kind == "at":
            holder = self.holder(place[1])
            if isinstance(holder, Thing):
                self.method(holder, "offsetSet", [self.value(place[2]) if place[2] else None, value])
            elif place[2] is None:
                holder.add(value)
            else:
                holder.put(self.value(place[2]), value)
        return value

    def holder(self, place: Node) -> Any:
        """Return the array at an assignment target, creating it if needed."""
        if place[0] == "var" and place[1].startswith("_") and place[1] in self.globals:
            return self.globals[place[1]][0]
        if place[0] == "at":
            above, key = self.holder(place[1]), self.value(place[2]) if place[2] else None
            if isinstance(above, Array):
                if place[2] is None:
                    above.add(Array())
                    return above[above.next - 1]
                if not isinstance(self.quietly(("at", ("value", above), ("value", key), 0)), (Array, Thing)):
                    above.put(key, Array())
                return self.quietly(("at", ("value", above), ("value", key), 0))
        found = self.quietly(place)
        if not isinstance(found, (Array, Thing)):
            found = self.assign(place, Array())
        return found

    def cell(self, place: Node) -> Cell:
        """Return a reference to a variable, for passing by reference."""
        return self.scope.setdefault(place[1], [None]) if place[0] == "var" else [self.quietly(place)]
