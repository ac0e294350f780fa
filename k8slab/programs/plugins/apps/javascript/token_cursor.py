"""A cursor over the tokens of a script."""

from __future__ import annotations

from k8slab.programs.plugins.apps.javascript.tokens import SOFT, ScriptError, Token
from k8slab.programs.plugins.apps.python.limits import Unfollowed

MAX_DEPTH = 150
"""The maximum nesting depth of syntax nodes."""


class Cursor:
    """The base class of the parser, which reads tokens in order."""

    def __init__(self, parts: list[Token]) -> None:
        self.parts, self.at, self.depth = parts, 0, 0

    @property
    def now(self) -> Token:
        """The next token."""
        return self.parts[self.at]

    def take(self) -> Token:
        """Consume and return the next token."""
        token = self.now
        self.at += token.kind != "end"
        return token

    def sees(self, *values: str) -> bool:
        """Return whether the next token is one of these punctuators or keywords."""
        return self.now.kind in ("sign", "keyword") and self.now.value in values

    def skip(self, value: str) -> bool:
        """Consume a punctuator or keyword if it comes next, and return whether it did."""
        found = self.sees(value)
        self.at += found
        return found

    def need(self, value: str) -> None:
        """Consume a required punctuator or keyword. Raises ScriptError if it is missing."""
        if not self.skip(value):
            self.wrong()

    def wrong(self) -> None:
        """Raise ScriptError for the next token."""
        token = self.now
        near = {each.value for each in self.parts[max(self.at - 1, 0) : self.at + 1] if each.kind != "string"}
        if token.kind == "template" or near & {*SOFT, "yield", "with", "using", "new", "/"}:
            # The script may be valid and the parser incomplete.
            raise Unfollowed(f"the syntax in line {token.line}, if it is valid")
        if token.kind == "end":
            raise ScriptError("Unexpected end of input", token.line)
        if token.kind in ("string", "number"):
            raise ScriptError(f"Unexpected {token.kind}", token.line)
        named = "identifier " if token.kind == "name" else "token "
        raise ScriptError(f"Unexpected {named}'{token.value}'", token.line)

    def name(self) -> str:
        """Consume and return an identifier."""
        if self.now.kind == "name" or (self.now.kind == "keyword" and self.now.value in SOFT):
            return str(self.take().value)
        self.wrong()
        return ""

    def finish(self) -> None:
        """Consume the end of a statement: a semicolon, a line break or a closing brace."""
        if not self.skip(";") and not self.sees("}") and not self.now.fresh:
            self.wrong()
