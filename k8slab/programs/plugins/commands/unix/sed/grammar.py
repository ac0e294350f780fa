"""The parser for `sed` scripts."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.patterns import PatternError
from k8slab.programs.runtime.globs import Pattern, posix_error, regex

_BRACKET = re.compile(r"\[\^?\]?(?:\[:\w+:\]|[^]])*+\]")


class SedFault(ValueError):
    """A syntax error in a sed script."""


class Command:
    """A sed command with its addresses, name and arguments."""

    __slots__ = ("active", "argument", "end", "flags", "inverse", "name", "new", "pattern", "start", "target", "until")

    def __init__(self) -> None:
        self.start: Any = None
        self.end: Any = None
        self.inverse = self.active = False
        self.until = 0
        self.name = self.argument = self.flags = self.new = ""
        self.pattern: Pattern | None = None
        self.target = 0


class Reader:
    """A parser for one sed script."""

    def __init__(self, text: str, extended: bool) -> None:
        self.text, self.extended, self.at = text, extended, 0
        self.addressed = False  # True while the pattern of an address is being parsed.

    def commands(self) -> list[Command]:
        """Parse the commands, and resolve the jump targets of `b`, `t` and blocks. Raises SedFault."""
        found: list[Command] = []
        labels: dict[str, int] = {}
        opened: list[int] = []
        while True:
            self._over(" \t\n;")
            if self.at >= len(self.text):
                break
            command = self._command()
            if command.name == "{":
                opened.append(len(found))
            elif command.name == "}":
                if not opened:
                    raise SedFault("unexpected '}'")
                found[opened.pop()].target = len(found)
            elif command.name == ":":
                labels[command.argument] = len(found)
            found.append(command)
        if opened:
            raise SedFault("unmatched '{'")
        for command in found:
            if command.name in ("b", "t", "T"):
                if command.argument and command.argument not in labels:
                    raise SedFault(f"can't find label for jump to '{command.argument}'")
                command.target = labels.get(command.argument, len(found))
        return found

    def _over(self, characters: str) -> None:
        while self.at < len(self.text) and self.text[self.at] in characters:
            self.at += 1

    def _address(self) -> Any:
        text = self.text[self.at :]
        if found := re.match(r"(\d+)~(\d+)|\+(\d+)|(\d+)|\$", text):
            self.at += found.end()
            if found[1]:
                return ("step", int(found[1]), int(found[2]))
            return ("more", int(found[3])) if found[3] else int(found[4]) if found[4] else "$"
        if text[:1] == "/" or text[:1] == "\\":
            self.at += 0 if text[0] == "/" else 1
            if text == "\\":
                raise SedFault("unterminated address regex")
            self.addressed = True
            pattern = self._until(self.text[self.at])
            self.addressed = False
            ignore = self.text[self.at : self.at + 1] == "I"
            self.at += ignore
            return self._regex(pattern, ignore)
        return None

    def _regex(self, pattern: str, ignore: bool) -> Pattern | None:
        try:
            return regex(pattern, self.extended, ignore) if pattern else None
        except PatternError as error:
            raise SedFault(posix_error(str(error))) from None

    def _until(self, delimiter: str, replacement: bool = False) -> str:
        """Read the text up to the next delimiter."""
        found = ""
        self.at += 1
        bracket = 0
        while self.at < len(self.text):
            here = self.text[self.at]
            if here == "\\" and self.at + 1 < len(self.text):
                following = self.text[self.at + 1]
                found += (
                    following if following == delimiter and not (replacement and delimiter == "&") else here + following
                )
                self.at += 2
                continue
            if here == delimiter and self.at >= bracket:
                self.at += 1
                return found
            if not replacement and self.at >= bracket and (whole := _BRACKET.match(self.text, self.at)):
                bracket = whole.end()
            found += here
            self.at += 1
        raise SedFault("unterminated address regex" if self.addressed else "unterminated `s' command")

    def _command(self) -> Command:
        command = Command()
        command.start = self._address()
        self._over(" \t")
        if command.start is not None and self.text.startswith(",", self.at):
            self.at += 1
            self._over(" \t")
            command.end = self._address()
        self._over(" \t")
        while self.text.startswith("!", self.at):
            command.inverse = True
            self.at += 1
            self._over(" \t")
        command.name = self.text[self.at : self.at + 1]
        self.at += 1
        if command.name in ("s", "y"):
            self._substitution(command)
        elif command.name in ("a", "i", "c"):
            command.argument = self._text()
        elif command.name in (":", "b", "t", "T", "r", "w"):
            self._over(" \t")
            ends = "\n" if command.name in ("r", "w") else "\n;} \t" if command.name != ":" else "\n; \t"
            start = self.at
            while self.at < len(self.text) and self.text[self.at] not in ends:
                self.at += 1
            command.argument = self.text[start : self.at].strip()
        elif command.name in ("q", "Q", "l"):
            found = re.compile(r"\s*(\d*)").match(self.text, self.at)
            command.argument, self.at = found[1], found.end()
        elif command.name == "#":
            end = self.text.find("\n", self.at)
            self.at = len(self.text) if end < 0 else end
        elif not command.name or command.name not in "{}dDpPnNgGhHx=":
            raise SedFault(f"unknown command: `{command.name}'" if command.name else "missing command")
        return command

    def _text(self) -> str:
        """Read the text argument of `a`, `i` or `c`, from this line or the following ones."""
        found = re.compile(r"\s*(?:\\[ \t]*\n|\\(?=[ \t])|\\?)").match(self.text, self.at)
        self.at = found.end()
        lines = ""
        while self.at < len(self.text) and self.text[self.at] != "\n":
            if self.text[self.at] == "\\":
                self.at += 1
                lines += {"t": "\t"}.get(self.text[self.at : self.at + 1], self.text[self.at : self.at + 1])
            else:
                lines += self.text[self.at]
            self.at += 1
        return lines + "\n" * bool(lines or "\n" in found[0])

    def _substitution(self, command: Command) -> None:
        delimiter = self.text[self.at : self.at + 1]
        if not delimiter:
            raise SedFault(f"unterminated `{command.name}' command")
        pattern = self._until(delimiter)
        self.at -= 1
        command.new = self._until(delimiter, True)
        if command.name == "y":
            old, new = (re.sub(r"\\n", "\n", text) for text in (pattern, command.new))
            if len(old) != len(new):
                raise SedFault("strings for `y' command are different lengths")
            command.argument, command.new = old, new
            return
        found = re.compile(r"[gpiIme0-9]*(?:w\s*([^\n]+))?").match(self.text, self.at)
        command.flags, command.argument = found[0].partition("w")[0], found[1] or ""
        self.at = found.end()
        rest = self.text[self.at : self.at + 1]
        if rest and rest not in " \t\n;}#":
            self.at += 1
            raise SedFault("unknown option to `s'")
        command.pattern = self._regex(pattern, "i" in command.flags.lower())
