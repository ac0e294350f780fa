"""The parser for awk expressions. The syntax tree consists of nested tuples."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.commands.unix.awk.tokens import KEYWORDS, AwkFault, tokens
from k8slab.programs.runtime.escapes import unescape

Node = tuple[Any, ...]
_ASSIGNING = frozenset(("=", "+=", "-=", "*=", "/=", "%=", "^=", "**="))
_BINARY: tuple[tuple[str, ...], ...] = (("+", "-"), ("*", "/", "%"))


class Terms:
    """A recursive descent parser for the expressions in awk source."""

    def __init__(self, text: str) -> None:
        self.tokens = tokens(text)
        self.at = 0
        self.printing = False

    # -- tokens -----------------------------------------------------------------------------------------------------

    def _peek(self) -> tuple[str, str]:
        return self.tokens[self.at]

    def _next(self) -> tuple[str, str]:
        if self._peek()[0] == "end":
            raise AwkFault("Unexpected end of program")
        self.at += 1
        return self.tokens[self.at - 1]

    def _is(self, *texts: str) -> bool:
        kind, text = self.tokens[self.at]
        return text in texts and kind not in ("string", "regex")

    def _take(self, *texts: str) -> str:
        if self._is(*texts):
            return self._next()[1]
        return ""

    def _expect(self, text: str) -> None:
        if not self._take(text):
            kind, found = self._peek()
            raise AwkFault("Unexpected end of program" if kind == "end" else f"Unexpected token near '{found.strip()}'")

    def _newlines(self) -> None:
        while self._take("\n", ";"):
            pass

    def _breaks(self) -> None:
        while self._take("\n"):
            pass

    # -- expressions ------------------------------------------------------------------------------------------------

    def expression(self) -> Node:
        """Parse a complete expression, including assignments."""
        left = self._choice()
        if left[0] in ("variable", "element", "field") and (operator := self._take(*_ASSIGNING)):
            self._breaks()
            return ("assign", operator[:-1], left, self.expression())
        return left

    def _choice(self) -> Node:
        condition = self._or()
        if not self._take("?"):
            return condition
        self._breaks()
        yes = self.expression()
        self._breaks()
        self._expect(":")
        self._breaks()
        return ("choose", condition, yes, self.expression())

    def _or(self) -> Node:
        left = self._and()
        while self._take("||"):
            self._breaks()
            left = ("or", left, self._and())
        return left

    def _and(self) -> Node:
        left = self._membership()
        while self._take("&&"):
            self._breaks()
            left = ("and", left, self._membership())
        return left

    def _membership(self) -> Node:
        left = self._match()
        while self._take("in"):
            left = ("member", left[1] if left[0] == "group" else [left], self._next()[1])
        return left

    def _match(self) -> Node:
        left = self._comparison()
        while operator := self._take("~", "!~"):
            left = ("match", operator, left, self._comparison())
        return left

    def _comparison(self) -> Node:
        left = self._concatenation()
        operators = ("<", "<=", "==", "!=", ">=") if self.printing else ("<", "<=", "==", "!=", ">", ">=")
        if operator := self._take(*operators):
            return ("compare", operator, left, self._concatenation())
        while not self.printing and self._is("|") and self.tokens[self.at + 1][1] == "getline":
            self.at += 2
            left = ("getline", "|", left, self._target())
        return left

    def _concatenation(self) -> Node:
        left = self._additive(0)
        while self._begins():
            left = ("join", left, self._additive(0))
        return left

    def _begins(self) -> bool:
        """Return whether the next token starts another operand."""
        kind, text = self._peek()
        if kind in ("number", "string", "call", "regex"):
            return True
        if kind == "name":
            return text not in KEYWORDS
        return text in ("$", "(", "-", "+", "++", "--") and kind == "operator"

    def _additive(self, level: int) -> Node:
        if level == len(_BINARY):
            return self._unary()
        left = self._additive(level + 1)
        while operator := self._take(*_BINARY[level]):
            left = ("number", operator, left, self._additive(level + 1))
        return left

    def _unary(self) -> Node:
        if operator := self._take("!", "-", "+"):
            return ("unary", operator, self._unary())
        return self._power()

    def _power(self) -> Node:
        base = self._changed()
        if self._take("^", "**"):
            return ("number", "^", base, self._unary())
        return base

    def _changed(self) -> Node:
        if operator := self._take("++", "--"):
            return ("before", operator[0], self._primary())
        node = self._primary()
        if node[0] in ("variable", "element", "field") and (operator := self._take("++", "--")):
            return ("after", operator[0], node)
        return node

    def _primary(self) -> Node:
        kind, text = self._next()
        if kind == "number":
            return ("constant", float(int(text, 16)) if text[:2] in ("0x", "0X") else float(text))
        if kind == "string":
            return ("constant", unescape(text[1:-1].replace("\\/", "/").replace("\\\n", ""))[0])
        if kind == "regex":
            return ("regex", text)
        if text == "$":
            if operator := self._take("++", "--"):
                return ("field", ("before", operator[0], self._primary()))
            return ("field", ("unary", "-", self._primary()) if self._take("-") else self._primary())
        if text == "(":
            values = self._list(")")
            return ("brackets", values[0]) if len(values) == 1 else ("group", values)
        if text == "getline":
            target = self._target()
            return ("getline", "<", self._changed(), target) if self._take("<") else ("getline", "", None, target)
        if kind == "call":
            return ("call", text[:-1], self._list(")"))
        if text == "length":
            return ("call", "length", [])
        if kind != "name" or text in KEYWORDS:
            raise AwkFault("Unexpected end of program" if kind == "end" else f"Unexpected token near '{text.strip()}'")
        return ("element", text, self._list("]")) if self._take("[") else ("variable", text)

    def _target(self) -> Node | None:
        """Parse the optional variable that `getline` reads into."""
        kind, text = self._peek()
        return self._primary() if text == "$" or (kind == "name" and text not in KEYWORDS) else None

    def _list(self, end: str) -> list[Node]:
        """Parse a list of expressions up to the closing bracket ``end``."""
        held, self.printing = self.printing, False
        found = []
        while not self._take(end):
            self._breaks()
            found.append(self.expression())
            self._breaks()
            if not self._is(end):
                self._expect(",")
        self.printing = held
        return found

    def grouped(self) -> Node:
        """Parse an expression up to a closing parenthesis."""
        held, self.printing = self.printing, False
        node = self.expression()
        self._expect(")")
        self.printing = held
        return node
