"""Go's text/template, for `kubectl -o go-template`. Helm's renderer extends it with more functions."""

from __future__ import annotations

import base64
import re
from collections import ChainMap
from collections.abc import Callable, Iterable, Mapping
from itertools import pairwise
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.kubectl.columns import go_sprint
from k8slab.programs.kubectl.gotemplate_syntax import Call, Node, Operand, Pipeline, Source, TemplateError, Token

__all__ = ["FUNCTIONS", "ExecutionError", "GoTemplate", "TemplateError", "Templates", "sprintf"]

MAX_TEXT = 1 << 26
"""The maximum number of characters that one run may produce, in its output and in pipeline values."""
MAX_STEPS = 1_000_000
MAX_WIDTH = 1_000_000
"""The maximum field width of `printf`, as in Go."""
_TOO_MUCH = "k8slab: this template exceeds the lab's computation limit; look for nested ranges"
_TOO_DEEP = "k8slab: templates are nested too deeply; look for a template that includes itself"
_MAX_CALLS = 30

Variables = ChainMap[str, Any]


class ExecutionError(TemplateError):
    """An error while executing a template. `place` is `FILE:LINE:COLUMN`, and `node` is the failing part."""

    def __init__(self, place: str, template: str, node: str, reason: str) -> None:
        super().__init__(f'template: {place}: executing "{template}" at <{node}>: {reason}')
        self.place, self.template, self.node, self.reason = place, template, node, reason
        self.callers: list[ExecutionError] = []
        """The calls of functions such as Helm's `include` that led to the error, outermost first."""


class Templates:
    """Named templates that can call each other. All their runs share one limit on steps and text."""

    allow_missing = True
    shallow_functions = frozenset("index len and or not exists".split())
    """The functions that do not look into the elements of their arguments, and so cost fewer steps."""

    def __init__(self, functions: Mapping[str, Callable[..., Any]], max_steps: int, max_text: int) -> None:
        self.functions, self.steps_left, self.text_left = functions, max_steps, max_text
        self._named: ChainMap[str, tuple[Source, list[Node]]] = ChainMap()
        self._running: list[str] = []

    def add(self, name: str, text: str) -> None:
        """Parse a file and the templates that it defines. Raises ParseError."""
        source = Source(name, text, self.functions)
        for each, body in source.defines.items():
            # As in Go, an empty definition does not replace an earlier one.
            if each not in self._named or any(node.kind != "text" or node.value.strip() for node in body):
                self._named[each] = source, body
        self._named[name] = source, source.body

    def execute(self, name: str, data: Any) -> str:
        """Return the output of a template. Raises TemplateError, and ValueError if there is no such template."""
        if name not in self._named:
            raise ValueError(f'template: no template "{name}" associated with template "gotpl"')
        if len(self._running) >= _MAX_CALLS:
            raise TemplateError(not_simulated(_TOO_DEEP))
        out: list[str] = []
        self._running.append(name)
        try:
            self._run(self._named[name][1], data, ChainMap({"$": data}), out)
        except RecursionError:
            raise TemplateError(not_simulated(_TOO_DEEP)) from None
        finally:
            self._running.pop()
        return "".join(out)

    def charge(self, characters: int) -> None:
        """Count a step and the text that it handles. Raises TemplateError at the limit."""
        self.steps_left, self.text_left = self.steps_left - 1, self.text_left - characters
        if self.steps_left < 0 or self.text_left < 0:
            raise TemplateError(not_simulated(_TOO_MUCH))

    def field(self, value: Any, name: str, is_first: bool) -> Any:
        """Return a field of a value; `is_first` is true for the first field of a chain. Raises ValueError."""
        if value is None:
            return None
        if not isinstance(value, dict):
            raise ValueError(f"can't evaluate field {name} in type interface {{}}")
        if name not in value and not self.allow_missing:
            raise ValueError(f'map has no entry for key "{name}"')
        return value.get(name)

    def check_arguments(self, call: Call, values: list[Any]) -> None:
        """Raise ExecutionError if a function cannot take these values. Subclasses know their functions' types."""

    def _error(self, token: Token, reason: str) -> ExecutionError:
        name = self._running[-1]
        return ExecutionError(self._named[name][0].place(token.at), name, token.text, reason)

    def _run(self, body: Iterable[Node], dot: Any, names: Variables, out: list[str]) -> str:
        """Append the output of nodes. Return "break" or "continue" if one of these ended them."""
        self.charge(0)
        for node in body:
            if node.kind in ("break", "continue"):
                return node.kind
            if node.kind in ("if", "with", "range"):
                if jump := self._branch(node, dot, names.new_child(), out):
                    return jump
            else:
                out.append(self._output(node, dot, names))
                self.charge(len(out[-1]))
        return ""

    def _output(self, node: Node, dot: Any, names: Variables) -> str:
        if node.kind == "text":
            return str(node.value)
        value = self._pipeline(node.value, dot, names) if node.value else None
        if node.kind == "template":
            if node.body.value not in self._named:
                raise self._error(node.body.token, f'template "{node.body.value}" not defined')
            return self.execute(node.body.value, value)
        if node.value.variables:
            return ""
        if isinstance(value, (dict, list)):
            self.charge(self._size(value))
        return "<no value>" if value is None else go_sprint(value)

    def _branch(self, node: Node, dot: Any, names: Variables, out: list[str]) -> str:
        value = self._pipeline(node.value, dot, names)
        is_iterable = isinstance(value, (dict, list, tuple, int)) and not isinstance(value, bool)
        if node.kind == "range" and not (value is None or is_iterable):
            raise self._error(node.value.calls[-1].token, f"range can't iterate over {go_sprint(value)}")
        if not value:
            return self._run(node.otherwise, dot, names, out)
        if node.kind != "range":
            return self._run(node.body, value if node.kind == "with" else dot, names, out)
        self.charge(len(value) if isinstance(value, dict) else 0)
        for key, each in _pairs(value):
            for name, part in zip(reversed(node.value.variables), (each, key), strict=False):
                names[name] = part
            if self._run(node.body, each, names.new_child(), out) == "break":
                break
        return ""

    def _pipeline(self, pipeline: Pipeline, dot: Any, names: Variables) -> Any:
        piped: list[Any] = []
        for call in pipeline.calls:
            piped = [self._call(call, piped, dot, names)]
        for name in pipeline.variables:
            (names if pipeline.declares else self._scope(name, names))[name] = piped[0]
        return piped[0]

    def _scope(self, name: str, names: Variables) -> Any:
        for scope in names.maps:
            if name in scope:
                return scope
        raise TemplateError(f'template: {self._named[self._running[-1]][0].name}: undefined variable "{name}"')

    def _call(self, call: Call, piped: list[Any], dot: Any, names: Variables) -> Any:
        first, *others = call.operands
        function = self.functions[first.value] if first.kind == "function" else self._operand(first, dot, names, False)
        if not callable(function):
            if others or piped:
                raise self._error(first.token, f"can't give argument to non-function {first.token.text}")
            return function
        name = first.fields[-1] if first.fields else first.value
        values = []
        for operand in others:
            values.append(self._operand(operand, dot, names))
            if name in ("and", "or") and bool(values[-1]) == (name == "or"):
                return values[-1]
        values += piped
        self.check_arguments(call, values)
        if name not in self.shallow_functions:
            self.charge(sum(map(self._size, values)))
        return self._invoke(function, name, values, call.token)

    def _invoke(self, function: Callable[..., Any], name: str, values: list[Any], token: Token) -> Any:
        try:
            result = function(*values)
        except ExecutionError as error:
            error.callers.insert(0, self._error(token, f"error calling {name}:"))
            raise
        except TemplateError:
            raise
        except (TypeError, ValueError, IndexError, ArithmeticError) as error:
            raise self._error(token, f"error calling {name}: {error}") from None
        self.charge(len(result) if isinstance(result, str) else 0)
        return result

    def _size(self, value: Any) -> int:
        """Return the number of characters in a function's argument, and charge a step for each element."""
        if isinstance(value, (dict, list, tuple)):
            parts = [*value, *value.values()] if isinstance(value, dict) else value
            self.steps_left -= len(parts)
            self.charge(0)
            return sum(map(self._size, parts))
        return len(value) if isinstance(value, (str, bytes)) else 0

    def _operand(self, operand: Operand, dot: Any, names: Variables, calls_last: bool = True) -> Any:
        """Evaluate an operand. Without `calls_last`, a method at its end is returned, so that it can get arguments."""
        self.charge(len(operand.fields))
        value = operand.value
        if operand.kind == "function":
            return self._call(Call([operand], operand.token), [], dot, names)
        if operand.kind == "pipeline":
            value = self._pipeline(value, dot, names)
        elif operand.kind != "constant":
            value = dot if operand.kind == "dot" else self._scope(value, names)[value]
        for index, name in enumerate(operand.fields):
            try:
                value = self.field(value, name, index == 0)
            except ValueError as error:
                raise self._error(operand.token, str(error)) from None
            if callable(value) and (calls_last or index + 1 < len(operand.fields)):
                value = self._invoke(value, name, [], operand.token)
        return value


class GoTemplate(Templates):
    """The template of `-o go-template`. Raises TemplateError if the text is not a valid template."""

    def __init__(self, text: str, allow_missing: bool = True) -> None:
        super().__init__(FUNCTIONS, MAX_STEPS, MAX_TEXT)
        self.allow_missing, self.source = allow_missing, text
        self.add("output", text)

    def text(self, data: Any) -> str:
        """Return the template's output. Raises TemplateError."""
        self.steps_left, self.text_left = MAX_STEPS, MAX_TEXT
        return self.execute("output", data)


def _pairs(value: Any) -> Iterable[tuple[Any, Any]]:
    if isinstance(value, dict):
        return sorted(value.items(), key=lambda pair: pair[0])
    return enumerate(range(value) if isinstance(value, int) else value)


def _index(value: Any, *keys: Any) -> Any:
    for key in keys:
        if isinstance(value, dict):
            if isinstance(key, int):
                raise ValueError("value has type int; should be string")
            value = value.get(key)
        elif isinstance(value, (list, tuple)):
            if not 0 <= key < len(value):
                raise ValueError(f"index out of range: {key}")
            value = value[key]
        else:
            raise ValueError("index of untyped nil")
    return value


def sprintf(pattern: str, *values: Any) -> str:
    """Format values like Go's `printf`. Raises ValueError and TypeError."""
    flags = " ".join(re.findall(r"%(?:%|[-+ #0-9.*]*)", pattern))
    widths = [*map(int, re.findall(r"\d+", flags)), *(each for each in values if "*" in flags and type(each) is int)]
    if sum(map(abs, widths)) > MAX_WIDTH:
        raise ValueError(not_simulated(f"k8slab: fields wider than {MAX_WIDTH} characters are not simulated"))
    parts = [
        value if isinstance(value, (str, int, float)) and not isinstance(value, bool) else go_sprint(value)
        for value in values
    ]
    return re.sub(r"%v", "%s", pattern).replace("%q", '"%s"') % tuple(parts)


def _length(value: Any) -> int:
    if value is None:
        raise ValueError("reflect: call of reflect.Value.Type on zero Value")
    return len(value)


def _print(*values: Any) -> str:
    """Join values like Go's `print`, which puts a space between two that are not strings."""
    spaced = [False, *(not isinstance(a, str) and not isinstance(b, str) for a, b in pairwise(values))]
    return "".join(" " * space + go_sprint(value) for space, value in zip(spaced, values, strict=False))


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "index": _index,
    "len": _length,
    "printf": sprintf,
    "print": _print,
    "println": lambda *values: " ".join(go_sprint(value) for value in values) + "\n",
    "eq": lambda first, *others: any(first == other for other in others),
    "ne": lambda first, other: first != other,
    "lt": lambda first, other: first < other,
    "le": lambda first, other: first <= other,
    "gt": lambda first, other: first > other,
    "ge": lambda first, other: first >= other,
    # `Templates` short-circuits these calls, so only the last argument matters here.
    "and": lambda *values: values[-1],
    "or": lambda *values: values[-1],
    "not": lambda value: not value,
    "base64decode": lambda value: base64.b64decode(value).decode(errors="replace"),
    "exists": lambda value, *keys: _index(value, *keys) is not None,
}
