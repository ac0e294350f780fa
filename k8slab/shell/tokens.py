"""The words of a script one after the other: reserved words, separators, and what is wrong where another one stands."""

from __future__ import annotations

import re

from k8slab.shell.words import Node, ShellSyntaxError, Words

RESERVED = frozenset(
    ["if", "then", "elif", "else", "fi", "while", "until", "do", "done", "for", "in", "case", "esac", "{", "}", "!"]
)
CLOSING = frozenset(["then", "elif", "else", "fi", "do", "done", "esac", "}"])
"""Words that end a list of commands."""
_PLAIN = re.compile(r"[^ \t\n;&|()<>]+")


class Tokens(Words):
    """Goes over blanks and reads single tokens."""

    def blank(self, newlines: bool = False) -> None:
        """Go over blanks and comments."""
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
        """What stands here, for messages and to recognise reserved words."""
        self.blank()
        found = _PLAIN.match(self.text, self.at) or re.compile(r";;|&&|\|\||.|$", re.S).match(self.text, self.at)
        return "newline" if found[0] == "\n" else found[0]

    def peek(self) -> str:
        """The plain word that stands here, or ""."""
        self.blank()
        found = _PLAIN.match(self.text, self.at)
        return found[0] if found else ""

    def take(self, token: str) -> bool:
        """Read a token if it stands here."""
        self.blank()
        if self.text.startswith(token, self.at):
            self.at += len(token)
            return True
        return False

    def expect(self, token: str) -> None:
        """Read a token, maybe on the next line."""
        self.blank(newlines=True)
        if not self.take(token):
            raise self.unexpected(token)

    def keyword(self, word: str) -> None:
        """Read a reserved word, maybe on the next line."""
        self.blank(newlines=True)
        if self.peek() != word:
            raise self.unexpected(word)
        self.at += len(word)

    def unexpected(self, wanted: str = "") -> ShellSyntaxError:
        """The error that something else stands here."""
        there = self.token() if self.at < len(self.text) else ""
        said = f'"{there}"' if there and there != "newline" else there or "end of file"
        return self.fault(f"syntax error: unexpected {said}" + (f' (expecting "{wanted}")' if wanted else ""))

    def line(self) -> int:
        """The number of this line."""
        return self.text.count("\n", 0, self.at) + 1

    def filled(self, until: tuple[str, ...]) -> Node:
        """A sequence that may not be empty."""
        node = self.sequence(until)
        if node == ("seq", ()):
            raise self.unexpected(until[-1] if self.at >= len(self.text) else "")
        return node
