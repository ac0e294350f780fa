"""Standard input that arrives while a script runs, and the line discipline of a terminal (`tty`, n_tty.c).

What was typed is plain data with its time, so that a script can be run again and reads the same at the same moments.
"""

from __future__ import annotations

import re
from typing import NamedTuple

TEXT, EOF, INTERRUPT, SIZE = "text", "eof", "interrupt", "size"
SCREEN, SAVED, CLOSED = "screen", "saved", "closed"
"""Arrivals from the lab's own terminal: it can show an editor, the editor saved a text, the editor was closed."""
PROMPT = "prompt"
CLEAR, ALTERNATE, NORMAL = "\x1b[H\x1b[2J", "\x1b[?1049h", "\x1b[?1049l"
"""Escape sequences: erase the screen, switch to the alternate screen, and switch back."""
_ESCAPE = re.compile(r"\x1b(?:\[[0-9;?]*[ -/]*[@-~]|O[A-Za-z]|.)", re.S)
_CONTROL_C, _CONTROL_D, _CONTROL_U, _CONTROL_W, _QUIT = "\x03", "\x04", "\x15", "\x17", "\x1c"
_ERASE = ("\x7f", "\b")
#: Characters that a line may have before the terminal takes no more of it.
MAX_LINE = 4096
OUT, ERR, NULL = "out", "err", "null"
"""Where what is written goes: the container's outputs, or nowhere. Else to a `Pipe`, or to a file: ("file", path)."""
MAIN = "main"
"""The output of the container's own program, into which others write through `/proc/1/fd/1`: it is the log."""


class Arrival(NamedTuple):
    """Something that reached standard input.

    Attributes:
        at: offset in microseconds from the start of the script.
        kind: TEXT, EOF, INTERRUPT (Ctrl-C), SIZE (of the window, as `rows columns`), SCREEN, SAVED or CLOSED.
        text: what was typed.
        echo: what the terminal shows of it.
    """

    at: int
    kind: str
    text: str = ""
    echo: str = ""


class FullScreen(NamedTuple):
    """A program's request that the terminal show a text in an editor or a pager.

    Attributes:
        program: `vim`, `nano` or `less`. A shell sends PROMPT with its directory as the name, for completion.
        name: the file's name.
        text: its content.
        refusal: why the file cannot be written; empty if it can.
    """

    program: str
    name: str
    text: str
    refusal: str = ""


class Terminal:
    """The line discipline: keys in, whole lines out, with echo, erasing and the control characters."""

    __slots__ = ("line", "pending")

    def __init__(self) -> None:
        self.line = ""
        self.pending = ""

    def type(self, keys: str, at: int) -> list[Arrival]:
        """What keys become. A line that is not finished stays here and is only echoed."""
        found: list[Arrival] = []
        keys, self.pending = self.pending + keys, ""
        if re.search(r"\x1b(\[[0-9;?]*)?$", keys) and len(keys) > 1:
            # The rest of an escape sequence is still on its way.
            keys, self.pending = keys[: keys.rindex("\x1b")], keys[keys.rindex("\x1b") :]
        for key in _ESCAPE.sub("", keys):
            found.append(self._key(key, at))
        return found

    def _key(self, key: str, at: int) -> Arrival:
        if key in "\r\n":
            line, self.line = self.line, ""
            return Arrival(at, TEXT, line + "\n", "\n")
        if key == _CONTROL_D:
            line, self.line = self.line, ""
            return Arrival(at, TEXT, line) if line else Arrival(at, EOF)
        if key in (_CONTROL_C, _QUIT):
            self.line = ""
            return Arrival(at, INTERRUPT, "", "^C" if key == _CONTROL_C else "^\\")
        if key in (*_ERASE, _CONTROL_U, _CONTROL_W):
            return self._erase(key, at)
        if (key < " " and key != "\t") or len(self.line) >= MAX_LINE:
            return Arrival(at, TEXT)
        self.line += key
        return Arrival(at, TEXT, "", key)

    def _erase(self, key: str, at: int) -> Arrival:
        kept = {_CONTROL_U: "", _CONTROL_W: re.sub(r"\S*\s*$", "", self.line)}.get(key, self.line[:-1])
        gone = len(self.line) - len(kept)
        self.line = kept
        return Arrival(at, TEXT, "", "\b \b" * gone)


class Input:
    """A reader's place in what arrived.

    Args:
        arrivals: everything that is known to arrive, in order of time.
        terminal: whether Ctrl-D ends one reading only, as at a terminal.

    Attributes:
        ending: raised where everything is read and the writer goes on.
        endless: the writer goes on as long as somebody reads.
        bulk: bytes besides, which are too many to write them out.
    """

    __slots__ = ("arrivals", "at", "buffer", "bulk", "ended", "ending", "endless", "index", "terminal")

    def __init__(self, arrivals: list[Arrival], terminal: bool) -> None:
        self.arrivals = arrivals
        self.terminal = terminal
        self.index = 0
        self.buffer = ""
        self.at = 0
        self.ended = False
        self.ending: BaseException | None = None
        self.endless, self.bulk = False, 0

    @property
    def place(self) -> tuple[int, str, int, bool]:
        """How far it has been read."""
        return self.index, self.buffer, self.at, self.ended

    @place.setter
    def place(self, place: tuple[int, str, int, bool]) -> None:
        self.index, self.buffer, self.at, self.ended = place

    def rest(self) -> str:
        """All that has arrived and was not read."""
        parts = [self.buffer[self.at :]]
        while arrival := self.following():
            self.index += 1
            self.ended = self.ended or arrival.kind == EOF
            parts.append(arrival.text)
        self.buffer, self.at = "", 0
        return "".join(parts)

    def waits(self) -> bool:
        """Whether the end is not known yet."""
        return not self.ended and not any(arrival.kind == EOF for arrival in self.arrivals)

    def known_by(self) -> int | None:
        """When the last of it arrives, where all that will is known; else None."""
        if self.terminal or self.ending is not None or self.endless or self.waits():
            return None
        return self.arrivals[-1].at if self.arrivals else 0

    def peek(self) -> str:
        """What is still to be read."""
        return self.buffer[self.at :] + "".join(arrival.text for arrival in self.arrivals[self.index :])

    def back(self, text: str) -> None:
        """Text was read too far: it is still to be read."""
        self.buffer, self.at = text + self.buffer[self.at :], 0

    def line_waits(self) -> bool:
        """Whether the next line has still to come."""
        return self.buffer.find("\n", self.at) < 0 and not self.ended

    def line(self) -> str | None:
        """The next line if there is one in what was taken so far, "" at the end, None where more has to come."""
        start, end = self.at, self.buffer.find("\n", self.at)
        if end >= 0:
            self.at = end + 1
            return self.buffer[start : self.at]
        if self.ended:
            rest, self.buffer, self.at = self.buffer[start:], "", 0
            self.ended = not self.terminal
            return rest
        return None

    def following(self) -> Arrival | None:
        """The next arrival that brings text or the end; None: nothing is known to come."""
        while self.index < len(self.arrivals):
            arrival = self.arrivals[self.index]
            if arrival.kind == EOF or (arrival.kind == TEXT and arrival.text):
                return arrival
            self.index += 1
        return None

    def take(self, arrival: Arrival) -> None:
        """Let the arrival that `following` told of be read."""
        self.index += 1
        if arrival.kind == EOF:
            self.ended = True
        else:
            self.buffer, self.at = self.buffer[self.at :] + arrival.text, 0

    def interrupts(self) -> list[int]:
        """The offsets at which Ctrl-C was pressed."""
        return [arrival.at for arrival in self.arrivals if arrival.kind == INTERRUPT]

    def size(self, now: int) -> tuple[int, int]:
        """Rows and columns of the window."""
        sizes = [arrival.text for arrival in self.arrivals if arrival.kind == SIZE and arrival.at <= now]
        rows, _, columns = (sizes[-1] if sizes else "24 80").partition(" ")
        return int(rows), int(columns)


def text_input(text: str) -> Input:
    """Standard input that is all there."""
    return Input([Arrival(0, TEXT, text), Arrival(0, EOF)], False)
