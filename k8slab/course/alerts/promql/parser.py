"""The parser of PromQL, which also checks types. It limits an expression's length, depth and regular expressions."""

from __future__ import annotations

import re
from dataclasses import replace
from difflib import get_close_matches
from typing import NamedTuple

from k8slab.base.i18n import _
from k8slab.base.patterns import PatternError, compiled
from k8slab.course.alerts.promql.functions import AGGREGATIONS, OTHER_AGGREGATIONS, OTHER_FUNCTIONS, SIGNATURES
from k8slab.course.alerts.promql.tree import (
    COMPARISONS,
    SET_OPERATORS,
    Aggregation,
    Call,
    Grouping,
    Matcher,
    Node,
    Number,
    Operation,
    QueryError,
    Selector,
    Type,
    UnsupportedError,
    type_of,
)

MAX_TOKENS, MAX_DEPTH, MAX_PATTERN = 300, 30, 200
LABEL_NAME = re.compile(r"[a-zA-Z_][a-zA-Z0-9_]*")

_TOKEN = re.compile(
    r"""(?P<space>[ \t\r\n]+|\#[^\n]*)
    |(?P<number>(?:[0-9]|\.[0-9])(?:[eE][+-][0-9]|[0-9a-zA-Z_.])*)
    |(?P<name>[a-zA-Z_][a-zA-Z0-9_:]*)
    |(?P<string>"(?:[^"\\\n]|\\.)*+"|'(?:[^'\\\n]|\\.)*+'|`[^`]*+`)
    |(?P<symbol>[=!]~|[=!<>]=|&&|\|\||.)""",
    re.VERBOSE | re.DOTALL,
)
_DECIMAL = re.compile(r"(?!0[0-9])(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]{1,2})?")
_OTHER_NUMBER = re.compile(r"0[xX][0-9a-fA-F_]+|[0-9_.]+(?:[eE][+-]?[0-9]+)?")
_UNITS = {"y": 365 * 86400, "w": 7 * 86400, "d": 86400, "h": 3600, "m": 60, "s": 1, "ms": 0.001}
_DURATION = re.compile("(?=.)" + "".join(f"(?:([0-9]{{1,9}}){unit})?" for unit in _UNITS))
_LEVELS = (("or",), ("and", "unless"), COMPARISONS, ("+", "-"), ("*", "/", "%", "atan2"), ("^",))
_PRECEDENCE = {operator: level for level, operators in enumerate(_LEVELS) for operator in operators}
#: What other languages use in place of PromQL's operators.
_OPERATOR_FIXES = {"=": "==", "&&": "and", "||": "or", "&": "and", "|": "or"}


class _Token(NamedTuple):
    """A token. `kind` is a group of `_TOKEN`, or `end`."""

    kind: str
    text: str
    at: int

    @property
    def word(self) -> str:
        """The text in lower case, because PromQL's keywords ignore case."""
        return self.text.lower()


def parse(text: str) -> Node:
    """Parse an expression whose value is an instant vector or a scalar. Raises QueryError."""
    return _Parser(text).whole()


def seconds_of(duration: str) -> float | None:
    """Return the seconds of a duration in Prometheus's format, or None if it is invalid.

    >>> seconds_of("1m30s"), seconds_of("1.5m")
    (90, None)
    """
    found = _DURATION.fullmatch(duration)
    if found is None:
        return None
    return sum(int(count) * unit for count, unit in zip(found.groups(), _UNITS.values(), strict=True) if count)


def suggestion(name: str, known: list[str]) -> str:
    """Return a sentence with the known name that is closest to a misspelled one, or ""."""
    close = get_close_matches(name.lower()[:100], known, n=1, cutoff=0.7)
    return " " + _("Did you mean `{name}`?").format(name=close[0]) if close else ""


def _unsupported(feature: str, at: int) -> UnsupportedError:
    text = _("`{feature}` is not simulated. Prometheus may accept it, but the lab needs an expression without it.")
    return UnsupportedError(text.format(feature=feature), at)


def _too_large(at: int) -> UnsupportedError:
    text = _("An expression with more than {tokens} tokens or {depth} levels is not simulated. Simplify it.")
    return UnsupportedError(text.format(tokens=MAX_TOKENS, depth=MAX_DEPTH), at)


def _require(node: Node, wanted: Type, user: str) -> None:
    """Raise QueryError if the operand of a function or an operator has another type."""
    found = type_of(node)
    if found == wanted:
        return
    text = _("`{name}` expects the type {wanted}, but got {found}.").format(name=user, wanted=wanted, found=found)
    if wanted == "range vector":
        text += " " + _("Give it a metric with a range, as in `{name}(METRIC[1m])`.").format(name=user)
    elif found == "range vector":
        text += " " + _("Remove the range, or pass it to a function such as `rate` or `max_over_time`.")
    raise QueryError(text, node.at)


class _Parser:
    """A recursive descent parser, with precedence climbing for the binary operators."""

    def __init__(self, text: str) -> None:
        found = (_Token(match.lastgroup or "", match[0], match.start()) for match in _TOKEN.finditer(text))
        self._tokens = [token for token in found if token.kind != "space"]
        if len(self._tokens) > MAX_TOKENS:
            raise _too_large(0)
        self._tokens.append(_Token("end", "", self._tokens[-1].at if self._tokens else 0))
        self._index = self._depth = 0

    def whole(self) -> Node:
        node = self._expression()
        if self._next.kind != "end":
            raise self._unexpected(_("an operator such as `>`"))
        if type_of(node) == "range vector":
            _require(node, "instant vector", "expr")
        return node

    # -- tokens -------------------------------------------------------------------------------------------------------

    @property
    def _next(self) -> _Token:
        return self._tokens[self._index]

    def _take(self) -> _Token:
        token = self._next
        self._index += token.kind != "end"
        return token

    def _accept(self, *words: str) -> str:
        """Take the next token and return its word if it is one of these. Otherwise return ""."""
        return self._take().word if self._next.word in words else ""

    def _expect(self, symbol: str) -> None:
        if not self._accept(symbol):
            raise self._unexpected(f"`{symbol}`")

    def _unexpected(self, wanted: str) -> QueryError:
        token = self._next
        if token.kind == "end":
            text = _("The expression ends too early: expected {wanted}.").format(wanted=wanted)
        elif token.word == "for":
            text = _("`for` is no part of the expression. Write `for: 1m` on its own line, indented like `expr`.")
        elif token.text in ('"', "'", "`"):
            text = _("A string has no closing quote.")
        else:
            text = _("Unexpected `{found}`: expected {wanted}.").format(found=token.text[:60], wanted=wanted)
        return QueryError(text, token.at)

    # -- operators ----------------------------------------------------------------------------------------------------

    def _expression(self, lowest: int = 0) -> Node:
        self._depth += 1
        if self._depth > MAX_DEPTH:
            raise _too_large(self._next.at)
        node = self._signed()
        while (level := _PRECEDENCE.get(self._next.word, -1)) >= lowest:
            node = self._operation(node, level)
        if fix := _OPERATOR_FIXES.get(self._next.text):
            text = _("PromQL has no operator `{found}`. Write `{fix}`.").format(found=self._next.text, fix=fix)
            raise QueryError(text, self._next.at)
        self._depth -= 1
        return node

    def _signed(self) -> Node:
        at = self._next.at
        if not (sign := self._accept("-", "+")):
            return self._suffixed()
        operand = self._expression(_PRECEDENCE["^"])
        if type_of(operand) == "range vector":
            _require(operand, "instant vector", sign)
        return operand if sign == "+" else Operation(at, "*", Number(at, -1), operand, type_of(operand))

    def _operation(self, left: Node, level: int) -> Operation:
        token = self._take()
        operator = token.word
        if operator == "atan2":
            raise _unsupported(operator, token.at)
        if operator == "%" and (self._next.kind == "end" or self._next.word in (")", *SET_OPERATORS)):
            raise QueryError(_("PromQL has no percent sign. Write a fraction, such as 0.05 for 5%."), token.at)
        is_bool = operator in COMPARISONS and bool(self._accept("bool"))
        node = self._with_matching(Operation(token.at, operator, left, left, "instant vector", is_bool))
        # Only `^` groups from the right.
        node = replace(node, right=self._expression(level if operator == "^" else level + 1))
        needs_vectors = operator in SET_OPERATORS or bool(node.matching.labels)
        for side in (node.left, node.right):
            if needs_vectors or type_of(side) == "range vector":
                _require(side, "instant vector", operator)
        if type_of(node.left) != "scalar" or type_of(node.right) != "scalar":
            return node
        if operator in COMPARISONS and not is_bool:
            raise QueryError(_("A comparison of two scalars needs `bool`. Compare a metric instead."), token.at)
        return replace(node, type="scalar")

    def _with_matching(self, node: Operation) -> Operation:
        """Read the modifiers `on`, `ignoring`, `group_left` and `group_right` after an operator."""
        if not (word := self._accept("on", "ignoring")):
            return node
        matching = Grouping(self._labels(), excludes=word == "ignoring")
        many = "" if node.operator in SET_OPERATORS else self._accept("group_left", "group_right")
        included = self._labels() if many and self._next.text == "(" else ()
        if word == "on" and set(included) & set(matching.labels):
            raise QueryError(_("A label cannot be in both `on` and `{name}`.").format(name=many), node.at)
        return replace(node, matching=matching, many=many, included=included)

    def _labels(self) -> tuple[str, ...]:
        self._expect("(")
        labels = []
        while not self._accept(")"):
            labels.append(self._label())
            if self._next.text != ")" and not self._accept(","):
                raise self._unexpected("`)`")
        return tuple(labels)

    def _label(self) -> str:
        if self._next.kind == "string" or self._next.text == "__name__":
            raise _unsupported(self._next.text, self._next.at)
        if not LABEL_NAME.fullmatch(self._next.text):
            raise self._unexpected(_("the name of a label"))
        return self._take().text

    # -- operands -----------------------------------------------------------------------------------------------------

    def _suffixed(self) -> Node:
        """Read an operand with its range and its offset."""
        is_enclosed = self._next.text == "("
        node = self._operand()
        while (token := self._next).word in ("[", "offset", "@"):
            self._take()
            if token.text == "@" or self._next.text == "-":
                raise _unsupported("@" if token.text == "@" else f"{token.text} -", token.at)
            seconds = self._duration()
            if token.text == "[":
                if self._next.text == ":":
                    raise _unsupported("[RANGE:STEP]", token.at)
                self._expect("]")
            if is_enclosed or not isinstance(node, Selector) or node.offset is not None:
                raise self._misplaced(token)
            if token.text == "[" and node.window:
                raise self._misplaced(token)
            node = replace(node, window=seconds) if token.text == "[" else replace(node, offset=seconds)
        if self._next.text == "{":
            raise self._misplaced(self._next)
        return node

    def _misplaced(self, token: _Token) -> QueryError:
        text = _("`{found}` is misplaced. The order is `{order}`, with no parentheses in between.")
        return QueryError(text.format(found=token.text, order='METRIC{LABEL="VALUE"}[RANGE] offset TIME'), token.at)

    def _duration(self) -> float:
        token = self._next
        if _DECIMAL.fullmatch(token.text):
            # Prometheus 3 reads a number as seconds, and Prometheus 2 rejects it.
            raise UnsupportedError(_("A duration without a unit is not simulated. Write `30s` or `1m`."), token.at)
        if not (seconds := seconds_of(token.text)):
            raise self._unexpected(_("a duration such as `30s` or `1m`"))
        self._take()
        return seconds

    def _operand(self) -> Node:
        token = self._next
        if self._accept("("):
            node = self._expression()
            self._expect(")")
            return node
        if _DECIMAL.fullmatch(token.text) or token.word in ("inf", "nan"):
            return Number(token.at, float(self._take().text))
        if _OTHER_NUMBER.fullmatch(token.text) and token.kind == "number" and token.text.count(".") < 2:
            raise _unsupported(token.text, token.at)
        if token.text == "{" or seconds_of(token.text) is not None:
            raise _unsupported("{...}" if token.text == "{" else token.text, token.at)
        if token.kind != "name" or token.word in (*_PRECEDENCE, "bool", "on", "ignoring", "group_left", "group_right"):
            raise self._unexpected(_("a metric, a function or a number"))
        self._take()
        if token.word in OTHER_AGGREGATIONS:
            raise _unsupported(token.word, token.at)
        if token.word in AGGREGATIONS:
            return self._aggregation(token)
        return self._call(token) if self._next.text == "(" else Selector(token.at, token.text, self._matchers())

    def _aggregation(self, name: _Token) -> Aggregation:
        grouping = self._grouping()
        self._expect("(")
        operand = self._expression()
        self._expect(")")
        _require(operand, "instant vector", name.word)
        return Aggregation(name.at, name.word, operand, grouping or self._grouping() or Grouping())

    def _grouping(self) -> Grouping | None:
        word = self._accept("by", "without")
        return Grouping(self._labels(), excludes=word == "without") if word else None

    def _call(self, name: _Token) -> Call:
        if name.text in OTHER_FUNCTIONS:
            raise _unsupported(name.text, name.at)
        if name.text not in SIGNATURES:
            text = _("PromQL has no function `{name}`.").format(name=name.text[:60])
            raise QueryError(text + suggestion(name.text, [*SIGNATURES, *AGGREGATIONS]), name.at)
        arguments = []
        for index, wanted in enumerate(SIGNATURES[name.text]):
            if name.text == "round" and self._next.text == ")":
                break
            self._expect("," if index else "(")
            arguments.append(self._expression())
            _require(arguments[-1], wanted, name.text)
        self._expect(")")
        return Call(name.at, name.text, tuple(arguments))

    def _matchers(self) -> tuple[Matcher, ...]:
        matchers: list[Matcher] = []
        if self._accept("{"):
            while not self._accept("}"):
                matchers.append(self._matcher())
                if self._next.text != "}" and not self._accept(","):
                    raise self._unexpected(_("a comma or a closing brace"))
        return tuple(matchers)

    def _matcher(self) -> Matcher:
        at, label = self._next.at, self._label()
        if not (operator := self._accept("=", "!=", "=~", "!~")):
            raise self._unexpected(_("`=`, `!=`, `=~` or `!~`"))
        if self._next.kind != "string":
            raise self._unexpected(_("the label's value in quotes"))
        value = _unquoted(self._take())
        if operator.endswith("~"):
            _check_pattern(value, at)
        return Matcher(at, label, operator, value)


def _unquoted(token: _Token) -> str:
    quote, content = token.text[0], token.text[1:-1]

    def unescaped(escape: re.Match[str]) -> str:
        if escape[1] in ("\\", quote):
            return escape[1]
        if escape[1] in "abfnrtvxuU01234567":
            raise _unsupported(escape[0], token.at)
        text = _("`{found}` is no escape sequence of a string. Write two backslashes.")
        raise QueryError(text.format(found=escape[0]), token.at)

    return content if quote == "`" else re.sub(r"\\(.)", unescaped, content)


def _check_pattern(pattern: str, at: int) -> None:
    # A counted repetition is expanded when it is compiled, so a short pattern can be a large program.
    counts = re.findall(r"\{(?:[0-9]+,)?([0-9]+),?\}", pattern[:MAX_PATTERN])
    if len(pattern) + sum(map(int, counts)) > MAX_PATTERN or "){" in pattern:
        raise UnsupportedError(_("Such a large regular expression is not simulated. Simplify it."), at)
    try:
        compiled(pattern)
    except PatternError as error:
        text = _("The regular expression is invalid: {error}. Write `.` for any character, and `.*` for any text.")
        raise QueryError(text.format(error=error), at) from None
