"""The tokenizer for jq programs."""

from __future__ import annotations

import re

_TOKEN = re.compile(
    r"(?:\s|#[^\n]*)*(?P<token>\?//|\.\.|[/|+*%-]=|//=|//|==|!=|<=|>=|\.(?=\")|\.[A-Za-z_]\w*|\$[A-Za-z_]\w*|@\w+"
    r"|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|[A-Za-z_]\w*|\S|$)"
)
KEYWORDS = frozenset("if then elif else end and or as try catch reduce foreach def import include label break".split())


class JqSyntaxError(ValueError):
    """A syntax error in a jq program."""


class Tokens:
    """A token stream: a program's source and the current position."""

    def __init__(self, text: str) -> None:
        self.text, self.at = text, 0

    def _peek(self) -> str:
        found = _TOKEN.match(self.text, self.at)
        return found["token"] if found else ""

    def _next(self) -> str:
        found = _TOKEN.match(self.text, self.at)
        assert found is not None  # The pattern also matches at the end of the text.
        self.at = found.end()
        return found["token"]

    def _take(self, *tokens: str) -> str:
        return self._next() if self._peek() in tokens and self._peek() else ""

    def _expect(self, token: str) -> None:
        if not self._take(token):
            raise self._unexpected()

    def _unexpected(self, wanted: str = "") -> JqSyntaxError:
        token = self._peek()
        kind = f"'{token}'"
        if not token:
            kind = "$end"
        elif token == '"':
            kind = "QQSTRING_START"
        elif re.match(r"\.[A-Za-z_]", token):
            kind = "FIELD"
        elif token[0].isdigit():
            kind = "LITERAL"
        elif token in KEYWORDS:
            kind = token
        elif re.match(r"[A-Za-z_]", token):
            kind = "IDENT"
        elif token not in "|,()[]{}:;=<>+-*/%?$." and len(token) == 1:
            kind = "INVALID_CHARACTER"
        return JqSyntaxError(f"syntax error, unexpected {kind}{wanted} (Unix shell quoting issues?)")
