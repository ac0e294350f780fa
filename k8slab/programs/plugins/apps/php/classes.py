"""PHP classes and objects."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.php.calls import Calls
from k8slab.programs.plugins.apps.php.library import library
from k8slab.programs.plugins.apps.php.state import Cell, Closure, Unknown
from k8slab.programs.plugins.apps.php.statement_parser import Class
from k8slab.programs.plugins.apps.php.syntax import Node, Parameter
from k8slab.programs.plugins.apps.php.values import Array, Kind, Thing, from_json, kind_of, listed, number, true

OWN = (
    "arrayobject arrayiterator splstack splqueue splobjectstorage dateinterval dateperiod domdocument simplexmlelement "
    "reflectionclass soapclient sqlite3 memcached memcache imagick ziparchive"
).split()
"""The built-in PHP classes that are not simulated."""
SET = (Parameter("value", None, True, False, False),) * 32
"""By-reference parameters for built-in methods that read their arguments later."""


class Kinds(Calls):
    """The part of the PHP interpreter that handles `new`, `->` and `::`."""

    def static(self, inner: Node, name: str) -> Cell:
        """Return a static property of a class."""
        return self.kind_named(inner).statics.setdefault(name, [None])

    def kind_named(self, inner: Any) -> Kind:
        """Return the class that a name, a string or an object refers to. Raises Thrown."""
        name = inner[1] if inner[0] == "name" else self.value(inner)
        if isinstance(name, Thing):
            return name.kind
        short = str(name).rpartition("\\")[2].lower()
        if short in ("self", "static", "parent") and self.kind:
            own = self.this.kind if short == "static" and self.this else self.kind
            return own.parent or own if short == "parent" else own
        found = self.kinds.get(short)
        if found is None or (found.maker and not self.has(library()[2].get(short, "")) and short in library()[2]):
            if "\\" in str(name) or short in OWN:
                raise Unknown(str(name))
            raise self.error("Error", f'Class "{name}" not found')
        return found

    def on_new(self, name: Node, items: list[Any], line: int) -> Any:
        """Evaluate `new Kind(1)`."""
        self.line = line
        kind = self.kind_named(name)
        maker = kind.methods.get("__construct")
        given, named = self.given(items, maker[0].parameters if maker else ())
        self.line = line
        if kind.maker:
            return kind.maker(self, kind, *given)
        found = Thing(kind, {key: self.value(each) if each else None for key, each in kind.values.items()})
        if "message" in found.items and "exception" in kind.above | {"error" in kind.above and "exception"}:
            found.items.update(file=self.file, line=line)
        if maker:
            self.run_function(maker[0], given, named, found, maker[1])
        return found

    def on_method(self, inner: Node, name: Node, items: list[Any], careful: bool, line: int) -> Any:
        """Evaluate `$object->name(1)`."""
        holder, title = self.value(inner), self.text(self.value(name)) if name[0] != "var" else self.value(name)
        if isinstance(title, Closure):
            return self.apply(title, self.given(items)[0])
        if holder is None and careful:
            return None
        self.line = line
        if isinstance(holder, Closure):
            given = self.given(items)[0]
            return self.apply(holder, given if title != "call" else given[1:])
        if not isinstance(holder, Thing):
            raise self.error("Error", f"Call to a member function {title}() on {kind_of(holder)}")
        function = holder.kind.methods.get(title.lower())
        sets = SET if title.lower() in getattr(holder, "shares", ()) else ()
        given, named = self.given(items, function[0].parameters if function else sets)
        self.line = line
        return self.method(holder, title, given, named)

    def method(self, holder: Thing, name: str, given: list[Any], named: dict[str, Any] | None = None) -> Any:
        """Call a method of an object."""
        function = holder.kind.methods.get(name.lower())
        if function:
            return self.run_function(function[0], given, named or {}, holder, function[1])
        own = getattr(holder, f"php_{name.lower()}", None)
        if own:
            return own(*given, *(named or {}).values())
        if isinstance(holder.items.get(name), Closure):
            return self.apply(holder.items[name], given)
        if "__call" in holder.kind.methods:
            return self.method(holder, "__call", [name, listed(given)])
        if holder.kind.maker:
            raise Unknown(f"{holder.kind.name}->{name}()")
        raise self.error("Error", f"Call to undefined method {holder.kind.name}::{name}()")

    def on_scall(self, inner: Node, name: str, items: list[Any], line: int) -> Any:
        """Evaluate a static call such as `Kind::name(1)` or `parent::__construct()`."""
        self.line = line
        return self.of_kind(self.kind_named(inner), name, self.given(items)[0])

    def of_kind(self, kind: Kind, name: str, given: list[Any]) -> Any:
        """Call a static method of a class, or an inherited method on the current object."""
        function = kind.methods.get(name.lower())
        if function is None:
            raise self.error("Error", f"Call to undefined method {kind.name}::{name}()")
        this = None if function[0].static else self.this
        return self.run_function(function[0], given, {}, this, kind if function[0].static else function[1])

    def on_const(self, inner: Node, name: str) -> Any:
        """Evaluate `Kind::NAME` or `Kind::class`."""
        if name == "class" and inner[0] == "name" and inner[1].lower() not in ("self", "static", "parent"):
            return inner[1]
        kind = self.kind_named(inner)
        if name == "class":
            return kind.name
        if kind.maker and name not in kind.constants:
            return name  # an option such as `PDO::ATTR_ERRMODE`
        if name not in kind.constants:
            raise self.error("Error", f"Undefined constant {kind.name}::{name}")
        found = kind.constants[name]
        return self.value(found) if isinstance(found, tuple) else found

    def on_name(self, name: str, line: int) -> Any:
        """Evaluate a constant."""
        usual = {"true": True, "false": False, "null": None}
        if name.lower() in usual:
            return usual[name.lower()]
        magic = {"__LINE__": line, "__FILE__": self.file, "__DIR__": self.file.rpartition("/")[0] or "/",
                 "__CLASS__": self.kind.name if self.kind else "", "PHP_VERSION": self.version}  # fmt: skip
        if name in magic:
            return magic[name]
        short = name.rpartition("\\")[2]
        if short in self.constants or short.startswith(("CURLOPT_", "CURLINFO_")):
            return self.constants.get(short, short)
        self.line = line
        raise self.error("Error", f'Undefined constant "{name}"')

    def declare(self, written: Class) -> None:
        """Declare a class."""
        parent = self.kinds.get(written.parent.rpartition("\\")[2].lower())
        if written.parent and parent is None:
            raise Unknown(written.parent) if "\\" in written.parent else self.error(
                "Error", f'Class "{written.parent}" not found')  # fmt: skip
        found = Kind(written.name, parent)
        for trait in written.traits:
            other = self.kinds[trait.lower()]
            found.methods.update({name: (function[0], found) for name, function in other.methods.items()})
            found.values.update(other.values)
        found.methods.update({name: (function, found) for name, function in written.methods.items()})
        found.constants.update(written.constants)
        found.above |= {name.lstrip("\\").lower() for name in written.interfaces}
        self.kinds[written.name.lower()] = found
        for name, value, own in written.values:
            if own:
                found.statics[name] = [self.value(value) if value else None]
            else:
                found.values[name] = value

    def on_cast(self, kind: str, inner: Node) -> Any:
        """Evaluate a cast such as `(int) $a`."""
        found = self.value(inner)
        if kind == "array":
            return found if isinstance(found, Array) else Array(found.items) if isinstance(found, Thing) else listed(
                [] if found is None else [found])  # fmt: skip
        if kind == "object":
            return from_json({str(k): v for k, v in found.items()}, self.kinds["stdclass"]) if isinstance(
                found, Array) else found  # fmt: skip
        ways = {"string": self.text, "bool": true, "boolean": true, "float": lambda value: float(number(value)),
                "double": lambda value: float(number(value))}  # fmt: skip
        return ways.get(kind, lambda value: int(number(value)))(found)
