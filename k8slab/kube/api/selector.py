"""Label selectors, compiled for fast matching from strings, `LabelSelector` objects or plain maps.

Follows apimachinery's `pkg/labels/selector.go`. Syntax errors raise ApiError (BadRequest) with the API server's
message. Field selectors are in `fieldselector`, node selectors in `nodeselector`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

from k8slab.errors import ApiError, FieldError, aggregate, bad_request
from k8slab.kube.api import labels as label_rules
from k8slab.kube.api.meta_v1 import LabelSelector, LabelSelectorRequirement

IN, NOT_IN, EXISTS, DOES_NOT_EXIST = "In", "NotIn", "Exists", "DoesNotExist"
EQUAL, NOT_EQUAL, GREATER, LESS = "=", "!=", "Gt", "Lt"
_SINGLE = {EQUAL: "=", "==": "==", NOT_EQUAL: "!=", GREATER: ">", LESS: "<"}
_INTEGER = re.compile(r"[+-]?[0-9]+\Z")


class Requirement:
    """One condition on one label. `values` are sorted; Gt and Lt compare integers."""

    __slots__ = ("_bound", "_if_absent", "_if_listed", "_listed", "key", "operator", "values")

    def __init__(self, key: str, operator: str, values: tuple[str, ...] = ()) -> None:
        self.key = key
        self.operator = operator
        self.values = tuple(sorted(set(values)))
        compares = operator in (GREATER, LESS)
        self._bound = _int64(values[0]) if compares and len(values) == 1 else None
        # Exists and DoesNotExist list no values: every value of the label is an unlisted one.
        self._listed = frozenset(() if compares else values)
        self._if_listed = operator not in (NOT_EQUAL, NOT_IN, EXISTS)
        self._if_absent = operator in (NOT_EQUAL, NOT_IN, DOES_NOT_EXIST)

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Return whether a set of labels satisfies the requirement."""
        value = labels.get(self.key)
        if value is None:
            return self._if_absent
        if self._bound is None:
            return (value in self._listed) is self._if_listed
        number = _int64(value)
        if number is None:
            return False
        return number > self._bound if self.operator == GREATER else number < self._bound

    def __str__(self) -> str:
        if self.operator == EXISTS:
            return self.key
        if self.operator == DOES_NOT_EXIST:
            return f"!{self.key}"
        if self.operator in (IN, NOT_IN):
            return f"{self.key} {self.operator.lower()} ({','.join(self.values)})"
        return f"{self.key}{_SINGLE[self.operator]}{self.values[0]}"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Requirement) and self._identity() == other._identity()

    def __hash__(self) -> int:
        return hash(self._identity())

    def _identity(self) -> tuple[str, str, tuple[str, ...]]:
        return (self.key, self.operator, self.values)

    def __reduce__(self) -> Any:
        return (Requirement, self._identity())


def _is_exact(requirement: Requirement) -> bool:
    return requirement.operator in (EQUAL, "==", IN) and len(requirement.values) == 1


class Selector:
    """A label selector: all its requirements must match. An empty one selects everything; `NOTHING` selects nothing."""

    __slots__ = ("_exact", "_others", "is_nothing", "requirements")

    def __init__(self, requirements: tuple[Requirement, ...] = (), is_nothing: bool = False) -> None:
        self.requirements = tuple(sorted(requirements, key=lambda each: each.key))
        self.is_nothing = is_nothing
        self._exact = tuple((each.key, each.values[0]) for each in self.requirements if _is_exact(each))
        self._others = tuple(each for each in self.requirements if not _is_exact(each))

    @property
    def is_empty(self) -> bool:
        """True if the selector has no requirements and so selects everything."""
        return not self.requirements and not self.is_nothing

    def plus(self, requirements: Iterable[Requirement]) -> Selector:
        """Return a selector with these additional requirements."""
        return Selector((*self.requirements, *requirements), self.is_nothing)

    def matches(self, labels: Mapping[str, str] | None) -> bool:
        """Return whether the selector matches these labels."""
        if self.is_nothing:
            return False
        labels = labels or {}
        for key, value in self._exact:
            if labels.get(key) != value:
                return False
        for each in self._others:  # noqa: SIM110 (a generator would cost more than the usual selector does)
            if not each.matches(labels):
                return False
        return True

    def __str__(self) -> str:
        return ",".join(map(str, self.requirements))

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Selector):
            return NotImplemented
        return self.requirements == other.requirements and self.is_nothing == other.is_nothing

    def __hash__(self) -> int:
        return hash((self.requirements, self.is_nothing))

    def __reduce__(self) -> Any:
        return (Selector, (self.requirements, self.is_nothing))


EVERYTHING = Selector()
NOTHING = Selector(is_nothing=True)


def _int64(text: str) -> int | None:
    number = int(text) if _INTEGER.match(text) else None
    return number if number is not None and -(2**63) <= number < 2**63 else None


# --- label selectors as text ---------------------------------------------------------------------------------------

_TOKEN = re.compile(r"\s*(?:(==|=|!=|!|\(|\)|,|>|<)|([^\s=!(),<>]+)|\Z)")
_OPERATORS = {"=": EQUAL, "==": "==", "!=": NOT_EQUAL, "in": IN, "notin": NOT_IN, ">": GREATER, "<": LESS}
_EXPECTED = "in, notin, =, ==, !=, gt, lt"


@lru_cache(maxsize=4096)
def parse_labels(text: str) -> Selector:
    """Parse a label selector such as `app=web,tier in (a, b),!legacy`.

    Raises ApiError (BadRequest), for instance `unable to parse requirement: found '' expected: '('`.
    """
    return _Parser(text).parse()


def _tokens(text: str) -> list[tuple[str, str]]:
    """Split a selector into (kind, text) tokens. The kind is the symbol itself, `id` for a word, or `end`."""
    result: list[tuple[str, str]] = []
    place = 0
    while True:
        found = _TOKEN.match(text, place)
        symbol, word = found[1], found[2]
        if symbol is None and word is None:
            return [*result, ("end", "")]
        result.append((symbol, symbol) if symbol else ("id", word))
        place = found.end()


class _Parser:
    """Recursive descent over the tokens, with the messages of `labels.Parse`."""

    def __init__(self, text: str) -> None:
        self.tokens = _tokens(text)
        self.place = 0

    def _peek(self) -> tuple[str, str]:
        return self.tokens[self.place]

    def _take(self) -> tuple[str, str]:
        token = self.tokens[self.place]
        self.place = min(self.place + 1, len(self.tokens) - 1)
        return token

    def parse(self) -> Selector:
        """Parse the whole selector."""
        requirements: list[Requirement] = []
        while True:
            kind, literal = self._peek()
            if kind == "end":
                return Selector(tuple(requirements))
            if kind not in ("id", "!"):
                raise bad_request(f"found '{literal}', expected: !, identifier, or 'end of string'")
            requirements.append(self._requirement())
            if not self._continues():
                return Selector(tuple(requirements))

    def _continues(self) -> bool:
        kind, literal = self._take()
        if kind == "end":
            return False
        if kind != ",":
            raise bad_request(f"found '{literal}', expected: ',' or 'end of string'")
        kind, literal = self._peek()
        if kind not in ("id", "!"):
            raise bad_request(f"found '{literal}', expected: identifier after ','")
        return True

    def _requirement(self) -> Requirement:
        kind, key = self._take()
        is_absent = kind == "!"
        if is_absent:
            kind, key = self._take()
        if kind != "id":
            raise _unparsable(f"found '{key}', expected: identifier")
        _check(_key_errors(key))
        if is_absent or self._peek()[0] in ("end", ","):
            return Requirement(key, DOES_NOT_EXIST if is_absent else EXISTS)
        return self._comparison(key)

    def _comparison(self, key: str) -> Requirement:
        _, literal = self._take()
        operator = _OPERATORS.get(literal)
        if operator is None:
            raise _unparsable(f"found '{literal}', expected: {_EXPECTED}")
        values = self._values() if operator in (IN, NOT_IN) else [self._value()]
        _check(_value_errors(key, operator, sorted(set(values))))
        return Requirement(key, operator, tuple(values))

    def _value(self) -> str:
        kind, literal = self._peek()
        if kind in ("end", ","):
            return ""
        self._take()
        if kind != "id":
            raise _unparsable(f"found '{literal}', expected: identifier")
        return literal

    def _values(self) -> list[str]:
        kind, literal = self._take()
        if kind != "(":
            raise _unparsable(f"found '{literal}' expected: '('")
        kind, literal = self._peek()
        if kind == ")":
            self._take()
            return [""]
        if kind not in ("id", ","):
            raise _unparsable(f"found '{literal}', expected: ',', ')' or identifier")
        return self._list()

    def _list(self) -> list[str]:
        """Parse the values up to the closing parenthesis. Two adjacent commas give the empty value."""
        values: list[str] = []
        while True:
            kind, literal = self._take()
            if kind == "id":
                values.append(literal)
                kind, literal = self._peek()
                if kind not in (",", ")"):
                    raise _unparsable(f"found '{literal}', expected: ',' or ')'")
            elif kind == ",":
                if not values or self._peek()[0] in (",", ")"):
                    values.append("")
            elif kind == ")":
                return values
            else:
                raise _unparsable(f"found '{literal}', expected: ',', or identifier")


def _unparsable(why: str) -> ApiError:
    return bad_request(f"unable to parse requirement: {why}")


def _check(errors: list[FieldError]) -> None:
    if errors:
        raise _unparsable(aggregate(errors))


def _key_errors(key: str) -> list[FieldError]:
    problems = label_rules.key_problems(key)
    return [FieldError.invalid("<nil>", key, "; ".join(problems))] if problems else []


def _value_errors(key: str, operator: str, values: list[str]) -> list[FieldError]:
    errors = []
    for index, value in enumerate(values):
        if operator in (GREATER, LESS) and _int64(value) is None:
            detail = "for 'Gt', 'Lt' operators, the value must be an integer"
            errors.append(FieldError.invalid(f"values[{index}]", value, detail))
        problems = label_rules.value_problems(value)
        if problems:
            errors.append(FieldError.invalid(f"values[{index}][{key}]", value, "; ".join(problems)))
    return errors


# --- LabelSelector objects -----------------------------------------------------------------------------------------


def from_label_selector(selector: LabelSelector | None) -> Selector:
    """Compile a `LabelSelector` object. None selects nothing, and an empty selector selects everything.

    Raises ApiError (BadRequest) for an operator that does not exist.
    """
    if selector is None:
        return NOTHING
    return _selecting(tuple((selector.matchLabels or {}).items()), selector.matchExpressions or ())


@lru_cache(maxsize=4096)
def _selecting(labels: tuple[tuple[str, str], ...], expressions: tuple[LabelSelectorRequirement, ...]) -> Selector:
    """Compile a selector, with a cache because controllers need it on every change of its object."""
    requirements = [Requirement(key, EQUAL, (value,)) for key, value in labels]
    for expression in expressions:
        if expression.operator not in (IN, NOT_IN, EXISTS, DOES_NOT_EXIST):
            raise bad_request(f'"{expression.operator}" is not a valid label selector operator')
        requirements.append(Requirement(expression.key, expression.operator, expression.values or ()))
    return Selector(tuple(requirements)) if requirements else EVERYTHING


def selector_text(selector: LabelSelector | Mapping[str, str] | None) -> str:
    """Format a selector as in a Scale's status and kubectl's SELECTOR column.

    The string is empty for None or an empty selector.
    """
    if selector is None or isinstance(selector, LabelSelector):
        return str(from_label_selector(selector))
    return str(from_labels(selector))


def from_labels(labels: Mapping[str, str] | None) -> Selector:
    """Compile a plain label map, such as a Service's selector. An empty map selects everything."""
    return Selector(tuple(Requirement(key, EQUAL, (value,)) for key, value in (labels or {}).items()))


def as_go_prints(selector: LabelSelector | None) -> str:
    """Format a selector like the generated String() method of the Go type."""
    if selector is None:
        return "nil"
    labels = "".join(f"{key}: {value}," for key, value in sorted((selector.matchLabels or {}).items()))
    expressions = "".join(
        f"LabelSelectorRequirement{{Key:{each.key},Operator:{each.operator},Values:[{' '.join(each.values or ())}],}},"
        for each in selector.matchExpressions or ()
    )
    return (
        f"&LabelSelector{{MatchLabels:map[string]string{{{labels}}},"
        f"MatchExpressions:[]LabelSelectorRequirement{{{expressions}}},}}"
    )
