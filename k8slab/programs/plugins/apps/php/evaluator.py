"""The evaluator for PHP expressions."""

from __future__ import annotations

from collections.abc import Callable
from operator import add, and_, mul, or_, rshift, sub, xor
from typing import Any

from k8slab.programs.plugins.apps.php.classes import Kinds
from k8slab.programs.plugins.apps.php.state import Closure, Exit, Thrown, bearable, undefined
from k8slab.programs.plugins.apps.php.strings import power
from k8slab.programs.plugins.apps.php.syntax import Node
from k8slab.programs.plugins.apps.php.values import (
    Array,
    Thing,
    compared,
    equal,
    keyed,
    kind_of,
    number,
    numeric,
    same,
    true,
)
from k8slab.programs.runtime.meter import LARGE

COMPARED = {
    "==": equal, "!=": lambda a, b: not equal(a, b), "<>": lambda a, b: not equal(a, b), "===": same,
    "!==": lambda a, b: not same(a, b), "<": lambda a, b: compared(a, b) < 0, "<=": lambda a, b: compared(a, b) <= 0,
    ">": lambda a, b: compared(a, b) > 0, ">=": lambda a, b: compared(a, b) >= 0, "<=>": compared,
}  # fmt: skip
ARITHMETIC: dict[str, Callable[[Any, Any], Any]] = {"+": add, "-": sub, "*": mul, "**": power}
WHOLE: dict[str, Callable[[int, int], int]] = {
    "%": lambda a, b: abs(a) % abs(b) * (-1 if a < 0 else 1), "&": and_, "|": or_, "^": xor,
    "<<": lambda a, b: a << min(b, 63), ">>": rshift,
}  # fmt: skip


class Walker(Kinds):
    """An evaluator of expressions, with a method `on_KIND` for each kind of syntax node."""

    def value(self, node: Node) -> Any:
        """Evaluate an expression."""
        self.meter.budget.spend()
        found = getattr(self, f"on_{node[0]}")(*node[1:])
        return self.meter.made(found) if type(found) is str and len(found) >= LARGE else found

    def on_value(self, value: Any) -> Any:
        """Evaluate a literal."""
        return value

    def on_in(self, inner: Node) -> Any:
        """Evaluate an expression in parentheses."""
        return self.value(inner)

    def on_join(self, pieces: list[Node]) -> str:
        """Evaluate a string with interpolated values."""
        parts = [self.text(self.value(each)) for each in pieces]
        self.meter.reserve(sum(map(len, parts)))
        return "".join(parts)

    def on_var(self, name: str, line: int = 0) -> Any:
        """Evaluate a variable."""
        if name == "this":
            return self.this
        cell = self.scope.get(name) or (self.globals.get(name) if name.startswith("_") else None)
        if cell is None:
            if name == "GLOBALS":
                return Array({key: each[0] for key, each in self.globals.items()})
            self.line = line or self.line
            undefined(self, "variable", name)
            return None
        return cell[0]

    def on_vars(self, name: Node) -> Any:
        """Evaluate `$$name`."""
        return self.on_var(self.text(self.value(name)))

    def on_at(self, inner: Node, key: Node | None, line: int) -> Any:
        """Evaluate `$array[key]`."""
        found, index = self.value(inner), self.value(key) if key else None
        self.line = line
        if isinstance(found, Array):
            index = keyed(index)
            if index in found:
                return found[index]
            undefined(self, "array key", index)
        elif isinstance(found, str):
            at = int(number(index))
            if -len(found) <= at < len(found):
                return found[at]
            self.warn(f"Uninitialized string offset {at}")
            return ""
        elif isinstance(found, Thing):
            if "offsetget" in found.kind.methods:
                return self.method(found, "offsetGet", [index])
            raise self.error("Error", f"Cannot use object of type {found.kind.name} as array")
        elif int(self.version.split(".")[0]) >= 8 or found is not None:
            self.warn(f"Trying to access array offset on value of type {kind_of(found)}")
        return None

    def on_prop(self, inner: Node, name: Node, careful: bool, line: int) -> Any:
        """Evaluate `$object->name`."""
        found, title = self.value(inner), self.text(self.value(name))
        self.line = line
        if isinstance(found, Thing):
            if hasattr(found, f"of_{title}"):
                return getattr(found, f"of_{title}")()
            if title not in found.items and "__get" in found.kind.methods:
                return self.method(found, "__get", [title])
            if title not in found.items:
                self.warn(f"Undefined property: {found.kind.name}::${title}")
            return found.items.get(title)
        if not careful or found is not None:
            self.warn(f'Attempt to read property "{title}" on {kind_of(found)}')
        return None

    def on_static(self, inner: Node, name: str) -> Any:
        """Evaluate `Kind::$name`."""
        return self.static(inner, name)[0]

    def on_array(self, items: list[Any]) -> Array:
        """Evaluate an array literal such as `[1, 'a' => 2]`."""
        found = Array()
        for key, value, _, spread in items:
            given = self.copied(self.value(value))
            if spread:
                for each, inner in given.items():
                    found.add(inner) if isinstance(each, int) else found.put(each, inner)
            elif key is None:
                found.add(given)
            else:
                found.put(self.value(key), given)
        return found

    def on_set(self, sign: str, place: Node, source: Node) -> Any:
        """Evaluate an assignment such as `$a = 1` or `$a .= "x"`."""
        if sign == "??":
            found = self.quietly(place)
            return found if found is not None else self.assign(place, self.copied(self.value(source)))
        if sign:
            return self.assign(place, self.calculated(sign, self.value(place), self.value(source)))
        return self.assign(place, self.copied(self.value(source)))

    def on_share(self, place: Node, source: Node) -> Any:
        """Evaluate `$a = &$b`."""
        if place[0] == source[0] == "var":
            self.scope[place[1]] = self.scope.setdefault(source[1], [None])
            return self.scope[place[1]][0]
        return self.assign(place, self.value(source))

    def on_step(self, sign: str, place: Node, before: bool) -> Any:
        """Evaluate an increment or decrement such as `$a++` or `--$a`."""
        found = self.value(place)
        after = number(found) + (1 if sign == "++" else -1)
        self.assign(place, after)
        return after if before else found

    def on_unary(self, sign: str, inner: Node) -> Any:
        """Evaluate a unary operator such as `!`, `-` or `@`."""
        if sign == "@":
            self.silent += 1
            try:
                return self.value(inner)
            finally:
                self.silent -= 1
        value = self.value(inner)
        if sign == "!":
            return not true(value)
        return {"-": lambda: -number(value), "~": lambda: ~int(number(value)), "&": lambda: value}.get(
            sign, lambda: number(value)
        )()

    def on_binary(self, sign: str, left: Node, right: Node, line: int) -> Any:
        """Evaluate a binary operator."""
        if sign == "??":
            found = self.quietly(left)
            return found if found is not None else self.value(right)
        if sign in ("||", "or", "&&", "and"):
            first = true(self.value(left))
            return first or true(self.value(right)) if sign in ("||", "or") else first and true(self.value(right))
        one, other = self.value(left), self.value(right)
        self.line = line
        if sign in COMPARED:
            if type(one) is Array and type(other) is Array:
                self.meter.visit((one, other), 2)
            return COMPARED[sign](one, other)
        return true(one) != true(other) if sign == "xor" else self.calculated(sign, one, other)

    def calculated(self, sign: str, one: Any, other: Any) -> Any:
        """Apply a binary operator to two values."""
        if sign == ".":
            parts = self.text(one), self.text(other)
            bearable(sum(map(len, parts)))
            return "".join(parts)
        if isinstance(one, Array) and isinstance(other, Array) and sign == "+":
            self.meter.budget.spend((len(one) + len(other)) // 4)
            return self.meter.made(Array({**one, **{key: value for key, value in other.items() if key not in one}}))
        for value in (one, other):
            if isinstance(value, (Array, Thing)) or (isinstance(value, str) and not numeric(value)):
                if not isinstance(value, str) or not value[:1].isdigit():
                    raise self.error("TypeError", f"Unsupported operand types: {kind_of(one)} {sign} {kind_of(other)}")
                self.warn("A non-numeric value encountered")
        left, right = number(one), number(other)
        if sign in ("/", "%") and not right:
            raise self.error("DivisionByZeroError", "Division by zero" if sign == "/" else "Modulo by zero")
        if sign == "/":
            return (
                left // right if isinstance(left, int) and isinstance(right, int) and not left % right else left / right
            )
        if sign in WHOLE:
            return self.meter.made(WHOLE[sign](int(left), int(right)))
        found = ARITHMETIC[sign](left, right)
        return float(found) if isinstance(found, int) and abs(found) >= 2**63 else found

    def on_choice(self, condition: Node, then: Node | None, otherwise: Node) -> Any:
        """Evaluate `a ? b : c` or `a ?: c`."""
        found = self.value(condition)
        if true(found):
            return found if then is None else self.value(then)
        return self.value(otherwise)

    def on_instance(self, inner: Node, name: Any) -> bool:
        """Evaluate `$a instanceof B`."""
        found = self.value(inner)
        title = name if isinstance(name, str) else self.text(self.value(name))
        return isinstance(found, Thing) and title.rpartition("\\")[2].lower() in found.kind.above

    def on_isset(self, places: list[Node]) -> bool:
        """Evaluate `isset($a, $b)`."""
        return all(self.quietly(each) is not None for each in places)

    def on_empty(self, places: list[Node]) -> bool:
        """Evaluate `empty($a)`."""
        return not true(self.quietly(places[0]))

    def on_print(self, inner: Node) -> int:
        """Evaluate `print "a"`."""
        self.say(self.text(self.value(inner)))
        return 1

    def on_throw(self, inner: Node, line: int) -> Any:
        """Evaluate `throw $error`."""
        raise Thrown(self.value(inner))

    def on_exit(self, inner: Node | None) -> Any:
        """Evaluate `exit` or `die("text")`."""
        found = self.value(inner) if inner else 0
        if isinstance(found, int):
            raise Exit(found)
        self.say(self.text(found))
        raise Exit

    def on_clone(self, inner: Node) -> Any:
        """Evaluate `clone $a`."""
        found = self.value(inner)
        return Thing(found.kind, {name: self.copied(each) for name, each in found.items.items()})

    def on_closure(self, function: Any) -> Closure:
        """Create a closure from `function () use ($a) { }` or `fn($a) => $a`."""
        if function.arrow:
            variables = {name: [self.copied(cell[0])] for name, cell in self.scope.items()}
        else:
            variables = {
                name: self.scope.setdefault(name, [None]) if shared else [self.copied(self.on_var(name))]
                for name, shared in function.uses
            }
        return Closure(function, variables, self.this, self.kind)

    def on_match(self, subject: Node, arms: list[Any], line: int) -> Any:
        """Evaluate `match ($a) { 1 => 2 }`."""
        found = self.value(subject)
        for values, result in arms:
            if values is None or any(same(found, self.value(each)) for each in values):
                return self.value(result)
        self.line = line
        shown = f"'{found}'" if isinstance(found, str) else self.text(found)
        raise self.error("UnhandledMatchError", f"Unhandled match case {shown}")
