"""Parser for conditional expressions in `[[ ]]`."""

from __future__ import annotations

import re
from typing import Any

from k8slab.programs.runtime.dialects import BASH
from k8slab.programs.shell.tokens import Tokens
from k8slab.programs.shell.words import ENDS, Node, Word, nested

_BINARY = frozenset(["=", "==", "!=", "=~", "<", ">", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef"])


class Expressions(Tokens):
    """The layer of the parser that handles the contents of `[[ ]]`."""

    def alternative(self) -> Node:
        """Parse a whole expression: conditions joined by `||` and `&&`."""
        node = self.conjunction()
        self.blank(newlines=True)
        while self.take("||"):
            node = ("or", node, self.conjunction())
            self.blank(newlines=True)
        return node

    def conjunction(self) -> Node:
        """Parse conditions joined by `&&`."""
        node = self.condition()
        self.blank(newlines=True)
        while self.take("&&"):
            node = ("and", node, self.condition())
            self.blank(newlines=True)
        return node

    @nested
    def condition(self) -> Node:
        """Parse one test, a negated test, or an expression in parentheses."""
        self.blank(newlines=True)
        if self.peek() == "!":
            self.at += 1
            return ("not", self.condition())
        if self.take("("):
            node = self.alternative()
            self.expect(")")
            return node
        first, plain = self.operand(), self.text[self.at - 2 : self.at]
        if len(first) == 1 and not first[0][2] and re.fullmatch(r"-[a-zA-Z]", str(first[0][1])):
            self.blank()
            if self.peek() not in ("", "]]", *_BINARY):
                return ("unary", plain, self.operand())
        self.blank()
        found = re.compile(r"[<>]|[^\s;&|()<>]+").match(self.text, self.at)
        if not found or found[0] not in _BINARY:
            return ("unary", "-n", first)
        self.at = found.end()
        return ("binary", found[0], first, self.pattern() if found[0] == "=~" else self.operand())

    def operand(self) -> Word:
        """Parse one word as an operand."""
        self.blank()
        word = self.word()
        if word is None:
            raise self.unexpected()
        return word

    def pattern(self) -> Word:
        """Parse a regular expression, in which parentheses are part of the word."""
        self.blank()
        pieces: list[tuple[str, Any, bool]] = []
        depth = 0
        while self.at < len(self.text) and (depth or self.text[self.at] not in " \t\n"):
            here = self.text[self.at]
            if here == "(" and self.dialect != BASH:  # In BusyBox, `[[` is an ordinary command.
                raise self.unexpected()
            if here in "()<>|;& \t":
                depth += {"(": 1, ")": -1}.get(here, 0)
                pieces.append(("text", here, False))
                self.at += 1
            elif here == "\\":
                pieces.append(("text", self.text[self.at + 1 : self.at + 2], True))
                self.at += 2
            else:
                pieces.extend(self.pieces(ENDS))
        return tuple(pieces)
