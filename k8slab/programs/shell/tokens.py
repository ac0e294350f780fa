"""The tokenizer of the shell parser: reserved words, separators and errors for unexpected tokens."""

from __future__ import annotations

import re

from k8slab.programs.shell.words import Node, ShellSyntaxError, Words

RESERVED = frozenset(
    ["if", "then", "elif", "else", "fi", "while", "until", "do", "done", "for", "in", "case", "esac", "{", "}", "!"]
)
CLOSING = frozenset(["then", "elif", "else", "fi", "do", "done", "esac", "}"])
"""Words that end a list of commands."""
_PLAIN = re.compile(r"[^ \t\n;&|()<>]+")


class Tokens(Words):
    """The part of the parser that skips whitespace and reads single tokens."""

    def blank(self, newlines: bool = False) -> None:
        """Skip whitespace and comments."""
        text = self.text
        while self.at < len(text):
            here = text[self.at]
            if here in " \t":
                self.at += 1
            elif here == "\n" and newlines:
                self.at = self.skips.get(self.at, self.at + 1)
            elif text.startswith("\\\n", self.at):
                self.at += 2
            elif here == "#" and (self.at == 0 or text[self.at - 1] in " \t\n;&|()"):
                end = text.find("\n", self.at)
                self.at = len(text) if end < 0 else end
            else:
                return

    def token(self) -> str:
        """Return the next token, for error messages and for recognizing reserved words."""
        self.blank()
        found = _PLAIN.match(self.text, self.at) or re.compile(r";;|&&|\|\||.|$", re.S).match(self.text, self.at)
        return "newline" if found[0] == "\n" else found[0]

    def peek(self) -> str:
        """Return the next plain word without consuming it, or "" if there is none."""
        self.blank()
        found = _PLAIN.match(self.text, self.at)
        return found[0] if found else ""

    def take(self, token: str) -> bool:
        """Consume `token` if it comes next, and return whether it did."""
        self.blank()
        if self.text.startswith(token, self.at):
            self.at += len(token)
            return True
        return False

    def expect(self, token: str) -> None:
        """Consume a required token, which may be on a later line."""
        self.blank(newlines=True)
        if not self.take(token):
            raise self.unexpected(token)

    def keyword(self, word: str) -> None:
        """Consume a required reserved word, which may be on a later line."""
        self.blank(newlines=True)
        if self.peek() != word:
            raise self.unexpected(word)
        self.at += len(word)

    def unexpected(self, wanted: str = "") -> ShellSyntaxError:
        """Return a syntax error for the unexpected token at the current position."""
        there = self.token() if self.at < len(self.text) else ""
        said = f'"{there}"' if there and there != "newline" else there or "end of file"
        return self.fault(f"syntax error: unexpected {said}" + (f' (expecting "{wanted}")' if wanted else ""))

    def line(self) -> int:
        """Return the current line number."""
        return self.text.count("\n", 0, self.at) + 1

    def filled(self, until: tuple[str, ...]) -> Node:
        """Parse a sequence of at least one command."""
        node = self.sequence(until)
        if node == ("seq", ()):
            raise self.unexpected(until[-1] if self.at >= len(self.text) else "")
        return node
