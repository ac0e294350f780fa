"""The screen and the keys of `less`."""

from __future__ import annotations

import re
from unicodedata import east_asian_width

from k8slab.base.i18n import N_, _
from k8slab.notebook.terminal.interactive.screen import plain
from k8slab.programs.runtime.console import CLEAR

_KEY = re.compile(r"\x1b\[[0-9;]*[A-Za-z~]|\x1bO[A-Z]|.", re.DOTALL)
_LINES = {"j": 1, "e": 1, "\r": 1, "\n": 1, "\x1b[B": 1, "\x1bOB": 1, "k": -1, "y": -1, "\x1b[A": -1, "\x1bOA": -1}
_PAGES = {" ": 1, "f": 1, "\x06": 1, "\x1b[6~": 1, "b": -1, "\x02": -1, "\x1b[5~": -1}
_HALF_PAGES = {"d": 1, "\x04": 1, "u": -1, "\x15": -1}
_FIRST, _LAST = ("g", "<", "\x1b[H", "\x1bOH"), ("G", ">", "\x1b[F", "\x1bOF")
HELP = N_("Space, b: page   j, k: line   g, G: start, end   /text, n, N: search   q: quit")
_REVERSE, _PLAIN = "\x1b[7m", "\x1b[m"


def _wrap(line: str, width: int) -> list[str]:
    """Split a line into rows of at most ``width`` columns. A Chinese character takes two."""
    if line.isascii():
        return [line[at : at + width] for at in range(0, len(line) or 1, width)]
    rows, used = [""], 0
    for character in line:
        columns = 2 if east_asian_width(character) in "WF" else 1
        if used + columns > width:
            rows.append("")
            used = 0
        rows[-1] += character
        used += columns
    return rows


class Pager:
    """A `less` pager that shows text page by page.

    Searches are for literal text; `is_closed` is set when the user quits.
    """

    def __init__(self, name: str, text: str, window: tuple[int, int]) -> None:
        self._lines = plain(text).expandtabs().removesuffix("\n").split("\n")
        self._message, self._pattern, self._typed = plain(name).replace("\n", " "), "", ""
        self._top, self._direction = 0, 1
        self._rows: list[str] = []
        self.is_closed = False
        self.resize(window)

    def resize(self, window: tuple[int, int]) -> None:
        """Wrap the lines for a window of this many rows and columns."""
        self._height, width = max(1, window[0] - 1), window[1]
        share = self._top / max(1, len(self._rows))
        self._rows = [row for line in self._lines for row in _wrap(line, width)]
        self._top, self._width = int(share * len(self._rows)), width

    def draw(self) -> str:
        """Return the output that redraws the screen."""
        rows = self._rows[self._top : self._top + self._height]
        if self._pattern:
            rows = [row.replace(self._pattern, _REVERSE + self._pattern + _PLAIN) for row in rows]
        status = self._message or "(END)" * (self._top + self._height >= len(self._rows))
        typed, status = (_wrap(text, self._width - 1)[0] for text in (self._typed, status))
        last = typed or (_REVERSE + status + _PLAIN if status else ":")
        return CLEAR + "\n".join([*rows, *["~"] * (self._height - len(rows)), last])

    def press(self, keys: str) -> None:
        """Handle the user's key presses in the pager: scroll, search or quit."""
        for key in _KEY.findall(keys):
            self._message = ""
            self._type(key) if self._typed else self._command(key)

    def _command(self, key: str) -> None:
        last = max(self._top, len(self._rows) - self._height, 0)
        move = _LINES.get(key, 0) + _PAGES.get(key, 0) * self._height + _HALF_PAGES.get(key, 0) * (self._height // 2)
        self._top = 0 if key in _FIRST else last if key in _LAST else min(max(self._top + move, 0), last)
        if key in ("q", "Q"):
            self.is_closed = True
        elif key in ("/", "?"):
            self._typed = key
        elif key in ("n", "N"):
            self._search(self._direction if key == "n" else -self._direction, 1)
        elif key == "h":
            self._message = _(HELP)

    def _type(self, key: str) -> None:
        """Apply one key press to the search pattern that the user is typing."""
        if key in ("\r", "\n"):
            self._direction = 1 if self._typed[0] == "/" else -1
            self._pattern, skip, self._typed = self._typed[1:] or self._pattern, int(len(self._typed) == 1), ""
            self._search(self._direction, skip)
        elif key in ("\x7f", "\b"):
            self._typed = self._typed[:-1]
        elif key in ("\x1b", "\x03"):
            self._typed = ""
        elif key.isprintable():
            self._typed += key

    def _search(self, direction: int, skip: int) -> None:
        places = range(self._top + direction * skip, len(self._rows) if direction > 0 else -1, direction)
        found = next((at for at in places if self._pattern and self._pattern in self._rows[at]), None)
        self._top, self._message = (self._top, "Pattern not found") if found is None else (found, "")
