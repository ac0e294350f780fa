"""The interpreter for jq programs.

Each syntax node yields any number of results. A result is a value with its path in the input, or with None if the value
was computed. `del(...)` and `|=` need the paths.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterator
from itertools import islice, product
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.assignment import Changes
from k8slab.programs.plugins.commands.unix.jq.forms import Node
from k8slab.programs.plugins.commands.unix.jq.functions import FORMATS, FUNCTIONS, add, items
from k8slab.programs.plugins.commands.unix.jq.operators import arithmetic, item
from k8slab.programs.plugins.commands.unix.jq.scope import Function, Halt, Jump, Path, Results, Scope
from k8slab.programs.plugins.commands.unix.jq.values import MAX_PIECES, JqFault, kind, named, order, true
from k8slab.programs.runtime.budget import Budget
from k8slab.programs.runtime.meter import Meter, extent

MAX_STEPS = 2_000_000
_DEEP = frozenset(
    "add contains flatten index indices inside join max min rindex sort tojson tostring transpose unique _among "
    "_group_by _max_by _min_by _sort_by _streamed _unique_by".split()
)
"""Functions that visit all of a nested value."""
_PER_ITEM = frozenset("explode fromjson split to_entries".split())
"""Functions that may create a value for each item or character of their input."""
_COMPARE: dict[str, Callable[[Any, Any], bool]] = {
    "==": lambda left, right: left == right,
    "!=": lambda left, right: left != right,
    "<": lambda left, right: left < right,
    "<=": lambda left, right: left <= right,
    ">": lambda left, right: left > right,
    ">=": lambda left, right: left >= right,
}


class Machine(Changes):
    """The interpreter for one run of a jq program, limited to MAX_STEPS steps.

    Args:
        variables: the values of `$name` variables.
        inputs: the values that `input` and `inputs` read.
        tell: the function that receives the output of `debug`.
        budget: the process's execution budget; a new one by default.
    """

    def __init__(
        self,
        variables: dict[str, Any],
        inputs: Iterator[Any] | None = None,
        tell: Callable[[str], None] | None = None,
        budget: Budget | None = None,
    ) -> None:
        self.meter = Meter(budget or Budget())
        self.scope = Scope(variables, {})
        self.inputs, self.tell = inputs or iter(()), tell
        self.steps = 0

    def run(self, node: Node, value: Any) -> Iterator[Any]:
        """Yield the program's results for an input value. Raises JqFault or Halt."""
        for _, result in self._run(node, self.scope, (), value):
            yield result

    def _count(self, steps: int = 1) -> None:
        self.steps += steps
        self.meter.budget.spend(min(steps, MAX_STEPS))
        if self.steps > MAX_STEPS:
            raise JqFault("this exceeds the lab's computation limit for jq")

    def visit(self, value: Any, per_step: int, excess: str = "text") -> int:
        """Charge the budget for traversing a value, and return its size in characters.

        Raises JqFault if it is too large.
        """
        if extent(value, {})[0] > 16 * MAX_PIECES:
            raise JqFault(f"this is more {excess} than the lab's memory limit for jq allows")
        return self.meter.visit(value, per_step)

    def _run(self, node: Node, scope: Scope, path: Path, value: Any) -> Results:
        self._count()
        handler: Callable[..., Results] = getattr(self, "_" + node[0])
        return handler(scope, path, value, *node[1:])

    def _values(self, node: Node, scope: Scope, value: Any) -> Iterator[Any]:
        for _, result in self._run(node, scope, None, value):
            yield result

    # -- Path expressions --

    def _self(self, scope: Scope, path: Path, value: Any) -> Results:
        yield path, value

    def _nothing(self, scope: Scope, path: Path, value: Any) -> Results:
        yield from ()

    def _index(self, scope: Scope, path: Path, value: Any, node: Node, key: Node) -> Results:
        for wanted in self._values(key, scope, value):
            for place, found in self._run(node, scope, path, value):
                yield beyond(place, wanted), item(found, wanted)

    def _slice(self, scope: Scope, path: Path, value: Any, node: Node, start: Node, end: Node) -> Results:
        ends = product(list(self._values(end, scope, value)), list(self._values(start, scope, value)))
        for last, first in ends:
            part = {"start": first, "end": last}
            for place, found in self._run(node, scope, path, value):
                yield beyond(place, part), self.meter.made(item(found, part))

    def _each(self, scope: Scope, path: Path, value: Any, node: Node) -> Results:
        for place, found in self._run(node, scope, path, value):
            keys = found if isinstance(found, dict) else range(len(items(found)))
            for key in keys:
                self._count()
                yield beyond(place, key), found[key]

    def _recurse(self, scope: Scope, path: Path, value: Any) -> Results:
        self._count()
        yield path, value
        if isinstance(value, dict | list):
            for key in value if isinstance(value, dict) else range(len(value)):
                yield from self._recurse(scope, beyond(path, key), value[key])

    def _follow(self, scope: Scope, path: Path, value: Any, step: Node, test: Node) -> Results:
        """Run `recurse(step; test)` with an explicit stack, so that only the step limit bounds its depth."""
        yield path, value
        stack = [self._run(step, scope, path, value)]
        while stack:
            found = next(stack[-1], None)
            if found is None:
                stack.pop()
            elif any(true(each) for each in self._values(test, scope, found[1])):
                yield found
                stack.append(self._run(step, scope, *found))

    def _getpath(self, scope: Scope, path: Path, value: Any, place: Node) -> Results:
        for keys in self._values(place, scope, value):
            if not isinstance(keys, list):
                raise JqFault("Path must be specified as an array")
            found = value
            for key in keys:
                found = None if found is None else item(found, key)
            yield (None if path is None else (*path, *keys)), found

    # -- Control flow --

    def _pipe(self, scope: Scope, path: Path, value: Any, left: Node, right: Node) -> Results:
        for place, found in self._run(left, scope, path, value):
            yield from self._run(right, scope, place, found)

    def _both(self, scope: Scope, path: Path, value: Any, left: Node, right: Node) -> Results:
        yield from self._run(left, scope, path, value)
        yield from self._run(right, scope, path, value)

    def _otherwise(self, scope: Scope, path: Path, value: Any, left: Node, right: Node) -> Results:
        there = False
        try:
            for place, found in self._run(left, scope, path, value):
                if true(found):
                    there = True
                    yield place, found
        except JqFault:
            self._count()
        if not there:
            yield from self._run(right, scope, path, value)

    def _if(self, scope: Scope, path: Path, value: Any, test: Node, body: Node, other: Node) -> Results:
        for found in self._values(test, scope, value):
            yield from self._run(body if true(found) else other, scope, path, value)

    def _try(self, scope: Scope, path: Path, value: Any, body: Node, other: Node) -> Results:
        try:
            yield from self._run(body, scope, path, value)
        except JqFault as fault:
            self._count()
            if fault.value != "break":
                yield from self._run(other, scope, None, fault.value)

    def _limit(self, scope: Scope, path: Path, value: Any, count: Node, node: Node) -> Results:
        for most in self._values(count, scope, value):
            if kind(most) != "number":
                raise JqFault(f"{named(most)} is no number of results")
            yield from islice(self._run(node, scope, path, value), max(0, int(min(most, MAX_STEPS))))

    def _while(self, scope: Scope, path: Path, value: Any, test: Node, step: Node) -> Results:
        keep = ("if", test, ("self",), ("nothing",))
        yield from self._run(("pipe", keep, ("follow", ("pipe", step, keep), ("value", True))), scope, path, value)

    def _until(self, scope: Scope, path: Path, value: Any, test: Node, step: Node) -> Results:
        while not true(next(self._values(test, scope, value), None)):
            found = next(self._run(step, scope, path, value), None)
            if found is None:
                return
            path, value = found
        yield path, value

    def _label(self, scope: Scope, path: Path, value: Any, name: str, body: Node) -> Results:
        inner = scope.having(name, mark := object())
        try:
            yield from self._run(body, inner, path, value)
        except Jump as jump:
            if jump.args[0] is not mark:
                raise

    def _break(self, scope: Scope, path: Path, value: Any, name: str) -> Results:
        raise Jump(scope.variables[name])

    # -- Variables and functions --

    def _as(self, scope: Scope, path: Path, value: Any, binding: Node, body: Node) -> Results:
        for inner in self._bound(binding, scope, value):
            yield from self._run(body, inner, path, value)

    def _bound(self, binding: Node, scope: Scope, value: Any) -> Iterator[Scope]:
        """Yield a scope for each value that an `as` pattern binds."""
        _, source, pattern = binding
        for found in self._values(source, scope, value):
            yield from self._matched(pattern, scope, found, value)

    def _matched(self, pattern: Node, scope: Scope, found: Any, value: Any) -> Iterator[Scope]:
        if pattern[0] == "variable":
            yield scope.having(pattern[1], found)
            return
        parts = [(("value", at), part, "") for at, part in enumerate(pattern[1])]
        scopes = [scope]
        for key, inner, name in parts if pattern[0] == "array" else pattern[1]:
            following: list[Scope] = []
            for each in scopes:
                for wanted in self._values(key, each, value):
                    there = item(found, wanted)
                    named_ = each.having(name, there) if name else each
                    following += [named_] if inner is None else self._matched(inner, named_, there, value)
            scopes = following
        yield from scopes

    def _reduce(self, scope: Scope, path: Path, value: Any, binding: Node, start: Node, step: Node, _: Node) -> Results:
        for first in self._run(start, scope, path, value):
            place, total = first
            for inner in self._bound(binding, scope, value):
                place, total = next(self._last(self._run(step, inner, place, total)), (None, None))
            yield place, total

    @staticmethod
    def _last(results: Results) -> Results:
        yield from deque(results, maxlen=1)

    def _foreach(
        self, scope: Scope, path: Path, value: Any, binding: Node, start: Node, step: Node, shown: Node
    ) -> Results:
        for place, total in self._run(start, scope, path, value):
            for inner in self._bound(binding, scope, value):
                for place, total in self._run(step, inner, place, total):  # noqa: B020
                    yield from self._run(shown, inner, place, total)

    def _define(
        self, scope: Scope, path: Path, value: Any, name: str, parameters: tuple[str, ...], body: Node, rest: Node
    ) -> Results:
        yield from self._run(rest, scope.defining(name, parameters, body), path, value)

    def _invoke(self, scope: Scope, path: Path, value: Any, name: str, nodes: tuple[Node, ...]) -> Results:
        function = scope.functions[name]
        scopes = [function.scope]
        for parameter, node in zip(function.parameters, nodes, strict=True):
            if parameter[0] == "$":
                given = list(self._values(node, scope, value))
                scopes = [
                    each.having(parameter[1:], one).passing(parameter[1:], Function((), ("value", one), scope))
                    for one in given
                    for each in scopes
                ]
            else:
                scopes = [each.passing(parameter, Function((), node, scope)) for each in scopes]
        for inner in scopes:
            yield from self._run(function.body, inner, path, value)

    # -- Computed values --

    def _value(self, scope: Scope, path: Path, value: Any, constant: Any) -> Results:
        yield None, constant

    def _variable(self, scope: Scope, path: Path, value: Any, name: str) -> Results:
        yield None, scope.variables[name]

    def _range(self, scope: Scope, path: Path, value: Any, start: Node, end: Node, step: Node) -> Results:
        choices = [list(self._values(node, scope, value)) for node in (start, end, step)]
        for first, last, by in product(*choices):
            if any(kind(each) != "number" for each in (first, last, by)):
                raise JqFault("Range bounds must be numeric")
            while by and ((first < last) if by > 0 else (first > last)):
                self._count()
                yield None, first
                first += by

    def _array(self, scope: Scope, path: Path, value: Any, node: Node) -> Results:
        yield None, self.meter.made(list(self._values(node, scope, value)))

    def _object(self, scope: Scope, path: Path, value: Any, pairs: tuple[tuple[Node, Node], ...]) -> Results:
        choices = []
        for key, node in pairs:
            found, keys = list(self._values(node, scope, value)), list(self._values(key, scope, value))
            self._count(len(keys) * len(found) - 1 if keys and found else 0)
            choices.append([(k, v) for k in keys for v in found])
            for name, _ in choices[-1]:
                if not isinstance(name, str):
                    raise JqFault(f"Object keys must be strings, not {named(name)}")
        for chosen in product(*choices):
            self._count()
            yield None, self.meter.made(dict(chosen))

    def _string(self, scope: Scope, path: Path, value: Any, parts: tuple[Any, ...]) -> Results:
        choices = [[part] if isinstance(part, str) else list(self._values(part, scope, value)) for part in parts]
        for chosen in product(*choices):
            self._count()
            self.meter.reserve(sum(map(len, chosen)))
            yield None, self.meter.made("".join(chosen))

    def _format(self, scope: Scope, path: Path, value: Any, name: str, node: Node) -> Results:
        for found in self._values(node, scope, value):
            self.meter.reserve(self.visit(found, 4))
            yield None, self.meter.made(FORMATS[name](found))

    def _and(self, scope: Scope, path: Path, value: Any, left: Node, right: Node) -> Results:
        for found in self._values(left, scope, value):
            others = (true(each) for each in self._values(right, scope, value)) if true(found) else (False,)
            yield from ((None, each) for each in others)

    def _or(self, scope: Scope, path: Path, value: Any, left: Node, right: Node) -> Results:
        for found in self._values(left, scope, value):
            others = (True,) if true(found) else (true(each) for each in self._values(right, scope, value))
            yield from ((None, each) for each in others)

    def _binary(self, scope: Scope, path: Path, value: Any, operator: str, left: Node, right: Node) -> Results:
        for second in self._values(right, scope, value):
            for first in self._values(left, scope, value):
                yield None, self._calculated(operator, first, second)

    def _calculated(self, operator: str, left: Any, right: Any) -> Any:
        if operator in _COMPARE:
            if isinstance(left, list | dict) or isinstance(right, list | dict):
                self.meter.visit((left, right), 4)
            return _COMPARE[operator](order(left), order(right))
        self._count(sum(len(each) // 100 for each in (left, right) if isinstance(each, str | list | dict)))
        if operator == "-" and isinstance(left, list) and isinstance(right, list):
            self.meter.visit((left, right), 4)
            self.meter.budget.spend(len(left) * len(right) // 64)
        elif operator == "/" and isinstance(left, str):
            self.meter.budget.spend(len(left) // 4)
        return self.meter.made(add(left, right) if operator == "+" else arithmetic(operator, left, right))

    def _call(self, scope: Scope, path: Path, value: Any, name: str, nodes: tuple[Node, ...]) -> Results:
        for given in product(*(list(self._values(node, scope, value)) for node in nodes)):
            self._count(len(value) // 10 if isinstance(value, str | list | dict) else 0)
            self._before(name.partition("/")[0], value, given)
            try:
                result = FUNCTIONS[name](value, *given)
            # Functions raise their own error if jq has a specific message. This is the fallback.
            except (TypeError, AttributeError, OverflowError):
                raise JqFault(f"{named(value)} cannot be used by {name.partition('/')[0].lstrip('_')}") from None
            if name.startswith(("_match", "_scan", "split/2")):
                self.meter.budget.spend(len(result) * (32 + len(value) // 256))
            yield None, self.meter.made(result)

    def _before(self, name: str, value: Any, given: tuple[Any, ...]) -> None:
        """Charge the budget for a function that does more than one pass over the top level of its input."""
        sizes = [len(each) for each in (value, *given) if isinstance(each, str | list | dict)]
        if name in _DEEP:
            characters = self.visit((value, *given), 8, "text" if name in ("tojson", "tostring") else "to compare")
            self.meter.reserve(characters + (math.prod(sizes) if name == "join" else 0))
        if name in _PER_ITEM or (name in ("contains", "inside") and isinstance(value, list)):
            self.meter.budget.spend(math.prod(sizes) // 4 if name in ("contains", "inside") else sum(sizes[:1]))
        if name == "_repeated" and kind(given[0]) == "number":
            self.meter.reserve(int(given[0]) * 8)

    # -- Input and output --

    def _input(self, scope: Scope, path: Path, value: Any, every: bool) -> Results:
        if every:
            yield from ((None, each) for each in self.inputs)
            return
        for each in self.inputs:
            yield None, each
            return
        raise JqFault("No more inputs")

    def _debug(self, scope: Scope, path: Path, value: Any) -> Results:
        if self.tell is not None:
            self.tell(FORMATS["json"](["DEBUG:", value]))
        yield path, value

    def _halt(self, scope: Scope, path: Path, value: Any, code: Node, says: bool) -> Results:
        for number in self._values(code, scope, value):
            said = value if isinstance(value, str) else FORMATS["json"](value) + "\n"
            raise Halt(int(number), said if says else "")
        yield from ()


def beyond(path: Path, key: Any) -> Path:
    """Append a key to a path. A path of None stays None."""
    return None if path is None else (*path, key)
