"""Arithmetic expansion, `$((...))`: 64-bit integers, with assignments."""

from __future__ import annotations

import re
from collections.abc import Callable

_TOKEN = re.compile(
    r"\s*(0[xX][0-9a-fA-F]+|\d+#\w+|\d+|[A-Za-z_]\w*(?:\[[^\]]*\])?|\*\*|<<=|>>=|&&|\|\||<<|>>|[-+*/%&|^]=|\+\+|--|"
    r"[<>=!]=|[-+*/%&|^<>=!~?:(),])"
)
_BINARY = [
    ("||",), ("&&",), ("|",), ("^",), ("&",), ("==", "!="), ("<", ">", "<=", ">="), ("<<", ">>"), ("+", "-"),
    ("*", "/", "%"),
]  # fmt: skip
_WRAP = 1 << 64
MAX_DEPTH = 50


OPERAND, REST, SIGN, BASE, DIVISION, POWER, DEPTH = range(7)
"""The kinds of error in an expression."""
_BASH = {
    OPERAND: "syntax error: operand expected",
    REST: "syntax error in expression",
    SIGN: "syntax error: invalid arithmetic operator",
    BASE: "value too great for base",
    DIVISION: "division by 0",
    POWER: "exponent less than 0",
    DEPTH: "expression recursion level exceeded",
}


class ArithmeticFault(ValueError):
    """An error in an arithmetic expression, with its kind and the text from the error onward."""

    def __init__(self, kind: int, rest: str) -> None:
        super().__init__(kind, rest)
        self.kind, self.rest = kind, rest

    def told(self, dialect: str, text: str) -> str:
        """Return the dialect's error message for the expression `text`."""
        if dialect == "bash":
            return f'{text.lstrip()}: {_BASH[self.kind]} (error token is "{self.rest}")'
        if dialect == "dash":
            said = {DIVISION: "division by zero", OPERAND: "expecting primary"}.get(self.kind, "expecting EOF")
            return f'arithmetic expression: {said}: "{text}"'
        return "divide by zero" if self.kind == DIVISION else "arithmetic syntax error"


class Arithmetic:
    """The evaluator of one arithmetic expression.

    Args:
        text: the expression between the parentheses, with variables expanded.
        get: returns a variable's value as a string, or "" if it is unset.
        put: sets a variable.
        depth: the recursion depth through variables that hold expressions.
    """

    def __init__(self, text: str, get: Callable[[str], str], put: Callable[[str, str], None], depth: int = 0) -> None:
        self.text, self.get, self.put, self.depth = text, get, put, depth
        self.tokens: list[str] = []
        self.places: list[int] = []
        at = 0
        while at < len(text.rstrip()):
            found = _TOKEN.match(text, at)
            if not found:
                raise ArithmeticFault(SIGN, text[at:])
            self.tokens.append(found[1])
            self.places.append(found.start(1))
            at = found.end()
        self.at = 0

    def value(self) -> int:
        """Evaluate the expression. Raises ArithmeticFault if it is invalid."""
        if not self.tokens:
            return 0
        result = self._comma()
        if self.at < len(self.tokens):
            raise self._fault(REST)
        return result

    def _fault(self, kind: int) -> ArithmeticFault:
        """Return an error located at the next token, or at the last one if none is left."""
        return ArithmeticFault(kind, self.text[self.places[min(self.at, len(self.tokens) - 1)] :])

    def _peek(self) -> str:
        return self.tokens[self.at] if self.at < len(self.tokens) else ""

    def _take(self, *wanted: str) -> str:
        token = self._peek()
        if token and token in wanted:
            self.at += 1
            return token
        return ""

    def _comma(self) -> int:
        result = self._assignment()
        while self._take(","):
            result = self._assignment()
        return result

    def _assignment(self) -> int:
        name = self._peek()
        following = self.tokens[self.at + 1] if self.at + 1 < len(self.tokens) else ""
        if re.match(r"[A-Za-z_]", name) and re.fullmatch(r"([-+*/%&|^]|<<|>>)?=", following):
            self.at += 2
            at, right = self.at, self._assignment()
            try:
                result = right if following == "=" else _apply(following[:-1], self._number(name), right)
            except ZeroDivisionError:
                self.at = at
                raise self._fault(DIVISION) from None
            self.put(name, str(result))
            return result
        return self._choice()

    def _choice(self) -> int:
        condition = self._binary(0)
        if not self._take("?"):
            return condition
        yes = self._assignment()
        if not self._take(":"):
            raise self._fault(REST)
        no = self._assignment()
        return yes if condition else no

    def _binary(self, level: int) -> int:
        if level == len(_BINARY):
            return self._power()
        left = self._binary(level + 1)
        while operator := self._take(*_BINARY[level]):
            at = self.at
            right = self._binary(level + 1)
            try:
                left = _apply(operator, left, right)
            except ZeroDivisionError:
                self.at = at
                raise self._fault(DIVISION) from None
        return left

    def _power(self) -> int:
        base = self._unary()
        if not self._take("**"):
            return base
        exponent = self._power()
        if exponent < 0:
            raise self._fault(POWER)
        return _wrapped(pow(base, exponent, _WRAP))

    def _unary(self) -> int:
        operator = self._take("+", "-", "!", "~", "++", "--")
        if operator in ("++", "--"):
            name = self._peek()
            if not re.match(r"[A-Za-z_]", name):
                return self._unary()
            self.at += 1
            result = _wrapped(self._number(name) + (1 if operator == "++" else -1))
            self.put(name, str(result))
            return result
        if operator:
            value = self._unary()
            return {"+": value, "-": _wrapped(-value), "!": int(not value), "~": ~value}[operator]
        return self._primary()

    def _primary(self) -> int:
        token = self._peek()
        if not re.match(r"[\w(]", token):
            raise self._fault(OPERAND)
        self.at += 1
        if token == "(":
            result = self._comma()
            if not self._take(")"):
                raise self._fault(REST)
            return result
        if re.match(r"\d", token):
            try:
                return _constant(token)
            except ValueError:
                self.at -= 1
                raise self._fault(BASE) from None
        value = self._number(token)
        if change := self._take("++", "--"):
            self.put(token, str(_wrapped(value + (1 if change == "++" else -1))))
        return value

    def _number(self, name: str) -> int:
        """Return the value of a variable, which may itself hold an expression."""
        text = self.get(name).strip()
        if re.fullmatch(r"[-+]?\d+", text) and not re.match(r"[-+]?0\d", text):
            return _wrapped(int(text)) if len(text) < 40 else 0
        if not text:
            return 0
        if self.depth > MAX_DEPTH:
            raise self._fault(DEPTH)
        return Arithmetic(text, self.get, self.put, self.depth + 1).value()


def _constant(token: str) -> int:
    if "#" in token:
        base, _, digits = token.partition("#")
        return _wrapped(int(digits, int(base)))
    if token[:2] in ("0x", "0X"):
        return _wrapped(int(token, 16))
    return _wrapped(int(token, 8) if len(token) > 1 and token[0] == "0" else int(token[:40]))


def _apply(operator: str, left: int, right: int) -> int:
    if operator in ("/", "%"):
        if not right:
            raise ZeroDivisionError
        quotient = abs(left) // abs(right) * (1 if (left < 0) == (right < 0) else -1)
        return _wrapped(quotient) if operator == "/" else left - quotient * right
    if operator in ("<<", ">>"):
        return _wrapped(left << (right & 63)) if operator == "<<" else left >> (right & 63)
    values = {
        "+": left + right, "-": left - right, "*": left * right, "&": left & right, "|": left | right,
        "^": left ^ right, "==": left == right, "!=": left != right, "<": left < right, ">": left > right,
        "<=": left <= right, ">=": left >= right, "&&": bool(left and right), "||": bool(left or right),
    }  # fmt: skip
    return _wrapped(int(values[operator]))


def _wrapped(value: int) -> int:
    """Wrap a number to a signed 64-bit integer."""
    return (value + (_WRAP >> 1)) % _WRAP - (_WRAP >> 1)
