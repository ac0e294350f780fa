"""Standard input that arrives while a script runs, and the line discipline of a terminal (`tty`, n_tty.c).

Input is stored as plain data with timestamps, so that a rerun script reads the same input at the same times.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from operator import itemgetter
from typing import Any, NamedTuple

TEXT, EOF, INTERRUPT, SIZE = "text", "eof", "interrupt", "size"
SCREEN, SAVED, SAVED_AS, CLOSED = "screen", "saved", "saved as", "closed"
"""Events from the lab's own terminal: it can show an editor, the editor saved its file or another one, or it closed.

The text of SAVED_AS is the path, a NUL character and the content.
"""
PROMPT = "prompt"
CLEAR, ALTERNATE, NORMAL = "\x1b[H\x1b[2J", "\x1b[?1049h", "\x1b[?1049l"
"""Escape sequences: erase the screen, switch to the alternate screen, and switch back."""
_ESCAPE = re.compile(r"\x1b(?:\[[0-9;?]*[ -/]*[@-~]|O[A-Za-z]|.)", re.S)
_CONTROL_C, _CONTROL_D, _CONTROL_U, _CONTROL_W, _QUIT = "\x03", "\x04", "\x15", "\x17", "\x1c"
_ERASE = ("\x7f", "\b")
#: The maximum length of an input line. The terminal drops further characters.
MAX_LINE = 4096
OUT, ERR, NULL = "out", "err", "null"
"""Output destinations: the container's stdout, its stderr, or none. Others are a `Pipe` or ("file", path)."""
MAIN = "main"
"""The output of the container's main process, which is its log. Other processes write to it through `/proc/1/fd/1`."""


class Arrival(NamedTuple):
    """An event on standard input.

    Attributes:
        at: offset in microseconds from the start of the script.
        kind: TEXT, EOF, INTERRUPT (Ctrl-C), SIZE (of the window, as `rows columns`), or an editor's event.
        text: what was typed.
        echo: what the terminal echoes for it.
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
        cwd: the editor's working directory.
    """

    program: str
    name: str
    text: str
    refusal: str = ""
    cwd: str = "/"


class SavedAs(NamedTuple):
    """A text that an editor writes to a file other than its own."""

    path: str
    text: str


class Terminal:
    """A terminal's line discipline, which turns keystrokes into input lines.

    It handles echo, erasing and control characters.
    """

    __slots__ = ("line", "pending")

    def __init__(self) -> None:
        self.line = ""
        self.pending = ""

    def type(self, keys: str, at: int) -> list[Arrival]:
        """Convert keystrokes to input events. An unfinished line is buffered and only echoed."""
        found: list[Arrival] = []
        keys, self.pending = self.pending + keys, ""
        if re.search(r"\x1b(\[[0-9;?]*)?$", keys) and len(keys) > 1:
            # The rest of an escape sequence is still on its way.
            keys, self.pending = keys[: keys.rindex("\x1b")], keys[keys.rindex("\x1b") :]
        for key in _ESCAPE.sub("", keys):
            arrival = self._key(key, at)
            if found and found[-1].kind == arrival.kind == TEXT and not found[-1].text:
                arrival = arrival._replace(echo=found.pop().echo + arrival.echo)
            found.append(arrival)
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
    """A reader of standard input events, with its current position.

    Args:
        arrivals: all known input events, in chronological order.
        terminal: whether Ctrl-D ends only one read, as on a terminal.
        since: the time offset at which the reader resumes from a checkpoint.

    Attributes:
        ending: the exception to raise if all input is read while the writer is still running.
        endless: whether the writer produces input for as long as it is read.
        bulk: the number of additional bytes that are too many to store.
    """

    __slots__ = ("arrivals", "at", "buffer", "bulk", "ended", "ending", "endless", "index", "since", "terminal")

    def __init__(self, arrivals: list[Arrival], terminal: bool, since: int = 0) -> None:
        self.arrivals, self.since = arrivals, since
        self.terminal = terminal
        self.index = 0
        self.buffer = ""
        self.at = 0
        self.ended = False
        self.ending: BaseException | None = None
        self.endless, self.bulk = False, 0

    @property
    def place(self) -> tuple[int, str, int, bool]:
        """The current read position."""
        return self.index, self.buffer, self.at, self.ended

    @place.setter
    def place(self, place: tuple[int, str, int, bool]) -> None:
        self.index, self.buffer, self.at, self.ended = place

    def rest(self) -> str:
        """Read and return all remaining input."""
        parts = [self.buffer[self.at :]]
        while arrival := self.following():
            self.index += 1
            self.ended = self.ended or arrival.kind == EOF
            parts.append(arrival.text)
        self.buffer, self.at = "", 0
        return "".join(parts)

    def waits(self) -> bool:
        """Return whether more input may still arrive, because no EOF has been received."""
        return not self.ended and not any(arrival.kind == EOF for arrival in self.arrivals)

    def known_by(self) -> int | None:
        """Return the time of the last input event, or None if more input may still arrive."""
        if self.terminal or self.ending is not None or self.endless or self.waits():
            return None
        return self.arrivals[-1].at if self.arrivals else 0

    def peek(self) -> str:
        """Return the remaining input without consuming it."""
        return self.buffer[self.at :] + "".join(arrival.text for arrival in self.arrivals[self.index :])

    def back(self, text: str) -> None:
        """Push text back, so that it is read again."""
        self.buffer, self.at = text + self.buffer[self.at :], 0

    def line_waits(self) -> bool:
        """Return whether the next line has not arrived yet."""
        return self.buffer.find("\n", self.at) < 0 and not self.ended

    def line(self) -> str | None:
        """Read the next buffered line. Returns "" at the end of input, or None if more input is needed."""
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
        """Return the next unread text or EOF event without consuming it, or None if there is none."""
        while self.index < len(self.arrivals):
            arrival = self.arrivals[self.index]
            if arrival.kind == EOF or (arrival.kind == TEXT and arrival.text):
                return arrival
            self.index += 1
        return None

    def take(self, arrival: Arrival) -> None:
        """Consume an input event returned by `following`: buffer its text, or record the EOF."""
        self.index += 1
        if arrival.kind == EOF:
            self.ended = True
        else:
            self.buffer, self.at = self.buffer[self.at :] + arrival.text, 0

    def interrupts(self) -> list[int]:
        """Return the time offsets from `since` on at which Ctrl-C was pressed."""
        later = self.arrivals[first_at(self.arrivals, self.since) :]
        return [arrival.at for arrival in later if arrival.kind == INTERRUPT]

    def size(self, now: int) -> tuple[int, int]:
        """Return the terminal's rows and columns at a time."""
        sizes = [arrival.text for arrival in self.arrivals if arrival.kind == SIZE and arrival.at <= now]
        rows, _, columns = (sizes[-1] if sizes else "24 80").partition(" ")
        return int(rows), int(columns)


def add_input(arrivals: list[Arrival], new: list[Arrival]) -> None:
    """Append input events. As in n_tty.c, Ctrl-C discards the lines that arrive with it, because they are unread."""
    for arrival in new:
        if arrival.kind == INTERRUPT:
            index = len(arrivals) - 1
            while index >= 0 and arrivals[index].at == arrival.at and arrivals[index].kind == TEXT:
                arrivals[index] = arrivals[index]._replace(text="")
                index -= 1
        arrivals.append(arrival)


def first_at(events: list[Any], time: int) -> int:
    """Return the index of the first event at or after a time. Events are tuples that start with their time, sorted."""
    return bisect_left(events, time, key=itemgetter(0))


def text_input(text: str) -> Input:
    """Return a standard input that consists of `text` followed by EOF."""
    return Input([Arrival(0, TEXT, text), Arrival(0, EOF)], False)
