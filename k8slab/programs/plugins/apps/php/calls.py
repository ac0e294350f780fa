"""PHP function calls, for user-defined and built-in functions."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.php.assignment import Places
from k8slab.programs.plugins.apps.php.library import library
from k8slab.programs.plugins.apps.php.state import Cell, Closure, Unknown
from k8slab.programs.plugins.apps.php.syntax import Function, Node
from k8slab.programs.plugins.apps.php.values import Array, Kind, Thing, listed

DEEPEST = 120
CONSTANT = frozenset("array_key_exists array_push count is_array key_exists sizeof".split())
"""The functions that neither traverse nor store an array, so it is not copied for them."""
QUICK = frozenset("mb_strlen mb_substr ord str_contains strlen strpos substr".split())
SLOW = frozenset("explode json_decode rawurldecode rawurlencode str_split strtr ucwords urldecode urlencode".split())
"""The functions that cost a budget step for every few characters."""


class Return(Exception):
    """Raised by `return`, with its value."""

    def __init__(self, value: Any = None) -> None:
        super().__init__()
        self.value = value


class Calls(Places):
    """The part of the PHP interpreter that handles calls."""

    depth = 0

    def given(self, items: list[Any], parameters: tuple[Any, ...] = ()) -> tuple[list[Any], dict[str, Any]]:
        """Evaluate a call's positional and named arguments. A by-reference argument is passed as its variable."""
        found: list[Any] = []
        named: dict[str, Any] = {}
        for at, (key, node, _, spread) in enumerate(items):
            if spread:
                found += list(self.value(node).values())
            elif key is not None:
                named[key[1]] = self.copied(self.value(node))
            elif at < len(parameters) and parameters[at].shared:
                found.append(self.cell(node))
            else:
                found.append(self.copied(self.value(node)))
        return found, named

    def on_call(self, called: Node, items: list[Any], line: int) -> Any:
        """Evaluate a call such as `name(1, 2)` or `$function(1)`."""
        if called[0] != "name":
            function = self.value(called)
            parameters = function.function.parameters if isinstance(function, Closure) else ()
            given, _ = self.given(items, parameters)
            self.line = line
            return self.apply(function, given)
        name = called[1].rpartition("\\")[2].lower()
        if name in self.functions:
            function = self.functions[name]
            given, named = self.given(items, function.parameters)
            self.line = line
            return self.run_function(function, given, named)
        return self.native(name, called[1], items, line)

    def native(self, name: str, written: str, items: list[Any], line: int) -> Any:
        """Call a built-in PHP function. Raises Unknown."""
        functions, sets, extensions = library()
        extension = extensions.get(name, "")
        if name not in functions:
            raise Unknown(f"{written}()")
        if extension and not self.has(extension):
            self.line = line
            raise self.error("Error", f"Call to undefined function {written}()")
        place = sets.get(name, -1)
        if 0 <= place < len(items):
            given, _ = self.given([each for at, each in enumerate(items) if at != place])
            cell = self.cell(items[place][1])
            given.insert(place, cell)
            self.line = line
            found = self._charged(name, functions[name], given)
            if items[place][1][0] != "var":
                self.assign(items[place][1], cell[0])
            return found
        shared = name in CONSTANT and not any(spread for *_, spread in items)
        given, named = ([self.value(each[1]) for each in items], {}) if shared else self.given(items)
        self.line = line
        return self._charged(name, functions[name], [*given, *named.values()])

    def _charged(self, name: str, function: Any, given: list[Any]) -> Any:
        """Call a built-in function, and charge the budget for its arguments and its result."""
        meter = self.meter
        meter.budget.spend(2)
        if name in CONSTANT:
            return function(self, *given)
        for each in given:
            if isinstance(each, str):
                meter.budget.spend(len(each) // (8 if name in SLOW else 4096 if name in QUICK else 128))
            elif isinstance(each, Array | list):
                meter.reserve(meter.visit(each, 0.125 if "sort" in name else 4))
        found = function(self, *given)
        if isinstance(found, Array):
            meter.budget.spend(len(found) // 2)
        return meter.made(found)

    def apply(self, function: Any, given: list[Any]) -> Any:
        """Call a function that was given as a value."""
        if isinstance(function, Closure):
            return self.run_function(function.function, given, {}, function.this, function.kind, function.variables)
        if isinstance(function, Array):
            holder, name = function[0], self.text(function[1])
            if isinstance(holder, Thing):
                return self.method(holder, name, given)
            return self.of_kind(self.kinds[holder.lower()], name, given)
        if isinstance(function, Thing):
            return self.method(function, "__invoke", given)
        name = self.text(function).lower()
        if name in self.functions:
            return self.run_function(self.functions[name], given, {})
        return self.native(name, name, [(None, ("value", each), False, False) for each in given], self.line)

    def run_function(self, function: Function, given: list[Any], named: dict[str, Any], this: Any = None,
                     kind: Kind | None = None, variables: dict[str, Cell] | None = None) -> Any:  # fmt: skip
        """Run a user-defined PHP function."""
        scope = dict(variables or {}) if not function.arrow else {k: [v[0]] for k, v in (variables or {}).items()}
        for at, each in enumerate(function.parameters):
            if each.rest:
                scope[each.name] = [listed(given[at:])]
            elif at < len(given):
                scope[each.name] = given[at] if each.shared and isinstance(given[at], list) else [given[at]]
            elif each.name in named:
                scope[each.name] = [named[each.name]]
            elif each.default is not None:
                scope[each.name] = [self.value(each.default)]
            else:
                needed = sum(one.default is None and not one.rest for one in function.parameters)
                place = f"passed in {self.file} on line {self.line} and exactly {needed} expected"
                said = f"Too few arguments to function {function.name}(), {len(given)} {place}"
                raise self.error("ArgumentCountError", said)
            if each.promoted and this is not None:
                this.items[each.name] = scope[each.name][0]
        self.meter.budget.spend(16)
        if self.depth > DEEPEST:
            raise Unknown("functions that call themselves so often")
        before = self.scope, self.this, self.kind
        self.scope, self.this, self.kind = scope, this, kind
        self.depth += 1
        try:
            self.run(function.body)
        except Return as returned:
            return returned.value
        finally:
            self.scope, self.this, self.kind = before
            self.depth -= 1
        return None
