"""The interpreter for `sed` scripts."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.commands.unix.sed.grammar import Command
from k8slab.programs.runtime.globs import BYTE, CONTROLS, Pattern

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

_CASES = {"U": str.upper, "L": str.lower}


class Editor:
    """An interpreter that applies sed commands to lines."""

    ending = "\n"
    """The line terminator, which is a NUL byte with -z."""

    def __init__(self, shell: JobContext, commands: list[Command], silent: bool) -> None:
        self.shell, self.commands, self.silent = shell, commands, silent
        self.held, self.space, self.number = "", "", 0
        self.last: Pattern | None = None
        self.queue: list[str] = []
        self.code = 0
        self.ended = False

    def run(self, lines: Iterator[str], write: Any) -> None:
        """Run the script on the lines, and pass the output to `write`."""
        self.lines = lines if self.ending == "\n" else iter(re.findall("[^\0]*\0|[^\0]+", "".join(lines)))
        self.write, self.following = write, next(self.lines, None)
        while not self.ended and self._next():
            if self._cycle() and not self.silent:
                write(self.space + self.end)
            self._after()

    def _next(self) -> bool:
        if self.following is None:
            return False
        line, self.following = self.following, next(self.lines, None)
        self.end = self.ending if line.endswith(self.ending) else ""
        self.space = line.removesuffix(self.ending)
        self.number += 1
        return True

    def _after(self) -> None:
        for text in self.queue:
            self.write(text)
        self.queue = []

    def _matches(self, address: Any) -> bool:
        if address == "$":
            return self.following is None
        if isinstance(address, int):
            return self.number == address
        if isinstance(address, tuple):
            _, first, step = address
            return self.number == first if not step else self.number >= first and (self.number - first) % step == 0
        return self._search(address) is not None

    def _search(self, pattern: Pattern | None, at: int = 0) -> Any:
        self.last = pattern or self.last
        return self.last.search(self.space, at) if self.last is not None else None

    def _applies(self, command: Command) -> bool:
        if command.start is None:
            return not command.inverse
        if command.end is None:
            return self._matches(command.start) != command.inverse
        if command.active:
            if isinstance(command.end, int) or command.until:
                last = command.until or command.end
                command.active = self.number < last
                inside = self.number <= last
            else:
                command.active, inside = not self._matches(command.end), True
        else:
            inside = self._matches(command.start) or (command.start == 0 and self.number == 1 and self.shell.gnu)
            if inside:
                more = isinstance(command.end, tuple)
                command.until = self.number + command.end[1] if more else 0
                last = command.until or (command.end if isinstance(command.end, int) else 1 << 62)
                command.active = self.number < last
                if command.start == 0 and not isinstance(command.end, int) and self._matches(command.end):
                    command.active = False
        return inside != command.inverse

    def _cycle(self) -> bool:
        """Run the script on one line. Return False if the pattern space must not be printed."""
        at, replaced = 0, False
        while at < len(self.commands):
            self.shell.steps += 1
            self.shell.budget.spend(
                5 + (len(self.shell.bounded(self.space)) + len(self.shell.bounded(self.held))) // 512
            )
            command = self.commands[at]
            at += 1
            if command.name in ("}", ":", "#"):
                continue
            if not self._applies(command):
                at = command.target if command.name == "{" else at
                continue
            if command.name == "s":
                replaced = self._substitute(command) or replaced
            elif command.name in ("b", "t", "T"):
                if command.name == "b" or replaced == (command.name == "t"):
                    at = command.target
                    self.shell.tick()
                replaced = replaced and command.name != "t"
            elif command.name == "D" and "\n" in self.space:
                self.space = self.space.partition("\n")[2]
                at = 0
            elif command.name in ("d", "D"):
                return False
            elif command.name == "c":
                if not command.active or command.end is None or command.inverse:
                    self.write(command.argument)
                return False
            elif command.name in ("q", "Q"):
                self.ended, self.code = True, int(command.argument or 0)
                return command.name == "q"
            elif command.name in ("n", "N"):
                if not self._more(command.name):
                    return command.name == "N" or not self.ended
            else:
                self._simple(command)
        return True

    def _more(self, name: str) -> bool:
        if self.following is None:
            self.ended = True
            return False
        space = self.space
        if name == "n" and not self.silent:
            self.write(space + self.end)
        self._next()
        if name == "N":
            self.space = f"{space}\n{self.space}"
        return True

    def _simple(self, command: Command) -> None:
        name = command.name
        if name == "p":
            self.write(self.space + "\n")
        elif name == "P":
            self.write(self.space.partition("\n")[0] + "\n")
        elif name == "=":
            self.write(f"{self.number}\n")
        elif name == "l":
            self.write(_visible(self.space) + "$\n")
        elif name == "i":
            self.write(command.argument)
        elif name == "a":
            self.shell.budget.hold(len(command.argument))
            self.queue.append(command.argument)
        elif name == "r":
            self.queue.append(self.shell.files.get(self.shell.path(command.argument), ""))
        elif name == "w":
            self.shell.save(command.argument, self.space + "\n", True)
        elif name == "y":
            self.space = self.space.translate(str.maketrans(command.argument, command.new))
        elif name == "h":
            self.held = self.space
        elif name == "H":
            self.held += "\n" + self.space
        elif name == "g":
            self.space = self.held
        elif name == "G":
            self.space += "\n" + self.held
        elif name == "x":
            self.space, self.held = self.held, self.space

    def _substitute(self, command: Command) -> bool:
        wanted = int(re.sub(r"\D", "", command.flags) or 1)
        found, at, count, last, changed = "", 0, 0, -1, False
        while at <= len(self.space) and (hit := self._search(command.pattern, at)):
            start, end = hit.start(), hit.end()
            self.shell.budget.spend(10 + len(self.space) // 256)
            self.shell.expect_text(len(found) + len(command.new) + command.new.count("&") * (end - start))
            if start == end == last:
                # An empty match directly after the previous match is skipped.
                found += self.space[at : at + 1]
                at += 1
                continue
            count, last = count + 1, end
            found += self.space[at:start]
            if count >= wanted:
                found += replacement(command.new, hit, self.shell.gnu)
                changed = True
            else:
                found += self.space[start:end]
            at = end
            if start == end:
                found += self.space[at : at + 1]
                at += 1
            if changed and "g" not in command.flags:
                break
            if command.pattern is not None and self.space and start == 0 and _anchored(command):
                break
        if not changed:
            return False
        self.space = self.shell.bounded(found + self.space[at:])
        if "p" in command.flags:
            self.write(self.space + "\n")
        if command.argument:
            self.shell.save(command.argument, self.space + "\n", True)
        return True


def _visible(text: str) -> str:
    """Escape a string like the `l` command."""
    named = {"\\": "\\\\", "\a": "\\a", "\b": "\\b", "\f": "\\f", "\n": "\\n", "\r": "\\r", "\t": "\\t", "\v": "\\v"}
    return "".join(
        named.get(each) or (each if " " <= each <= "~" else "".join(f"\\{byte:03o}" for byte in each.encode()))
        for each in text
    )


def _anchored(command: Command) -> bool:
    return command.pattern.text.startswith("^")


def replacement(text: str, hit: Any, gnu: bool = True) -> str:
    r"""Expand `&`, `\1`, `\n` and GNU's `\U`, `\L`, `\u` and `\l` in a replacement."""
    found, case, once, at = "", None, None, 0
    while at < len(text):
        here, piece = text[at], text[at]
        at += 1
        if here == "&":
            piece = hit[0]
        elif byte := BYTE.match(text, at - 1):
            piece, at = chr(int(byte[1], 16)), byte.end()
        elif here == "\\" and at < len(text):
            letter = text[at]
            at += 1
            if letter in "ULEul" and gnu:
                case, once = (case, _CASES[letter.upper()]) if letter in "ul" else (_CASES.get(letter), once)
                continue
            groups = hit.groups()
            piece = (
                hit[0]
                if letter == "0"
                else (groups[int(letter) - 1] or "")
                if letter.isdigit() and int(letter) <= len(groups)
                else letter
            )
            piece = CONTROLS.get(letter, piece)
        piece = case(piece) if case else piece
        found += once(piece[:1]) + piece[1:] if once else piece
        once = None if piece else once
    return found
