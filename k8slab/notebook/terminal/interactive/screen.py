"""The output buffer of a terminal, bounded in size and stripped of escape sequences that act outside the screen."""

from __future__ import annotations

import re

from k8slab.base.i18n import translate_notices
from k8slab.programs.runtime.console import ALTERNATE, NORMAL

MAX_OUTPUT = 200_000
"""The maximum number of characters in one update.

The end is kept, since the start would leave the scrollback anyway.
"""
OMITTED = "k8slab: earlier output is omitted here.\n"
_COLOR = r"\x1b\[[0-9;:]{0,48}m"
_SEQUENCE = re.compile(
    rf"({_COLOR}|\x1b\[[0-9;]{{0,9}}[A-HJKf]|\x1b\[\?(?:1049|25)[hl])"  # colours, cursor, erasing, alternate screen
    r"|(?:\x1b[\]PX^_]|[\x90\x98\x9d-\x9f])[^\x07\x1b\x9c\n]*(?:\x07|\x1b\\|\x9c)?"  # titles, links, the clipboard
    r"|(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]?|\x1b[ -/]*[0-~]?"
    r"|[\x00-\x07\x0b\x0c\x0e-\x1f\x7f-\x9f]"
)
_UNFINISHED = re.compile(r"\x1b(\[[0-?]{0,48})?\Z")
_SURROGATE = re.compile("[\ud800-\udfff]")
_LINE_START = re.compile(r"[\n\r]|\x1b\[[0-9;?]*[A-Za-ln-z]")


def sanitized(text: str) -> str:
    r"""Remove all control characters and escape sequences except those that only draw on the screen.

    >>> sanitized("\x1b]52;c;aGk=\x07\x1b[31mred\x1b[6n")
    '\x1b[31mred'
    """
    return _SURROGATE.sub("\ufffd", _SEQUENCE.sub(lambda found: found[1] or "", text))


def plain(text: str) -> str:
    """Remove all escape sequences, and all control characters except tabs and newlines."""
    return re.sub("[\b\r]", "", _SURROGATE.sub("\ufffd", _SEQUENCE.sub("", text)))


class Screen:
    """A buffer for the output between two polls. `is_alternate` is true while the alternate screen is shown."""

    def __init__(self) -> None:
        self._parts: list[str] = []
        self._size = self._mark = 0
        self._unfinished = ""
        self.is_alternate = self._was_alternate = False

    def write(self, text: str) -> None:
        """Sanitize text and append it to the terminal's output buffer."""
        text = self._unfinished + (text if self.is_alternate else translate_notices(text))
        found = _UNFINISHED.search(text, max(0, len(text) - 64))
        self._unfinished = found[0] if found else ""
        is_long = len(text) > 2 * MAX_OUTPUT
        text = OMITTED * is_long + sanitized(text.removesuffix(self._unfinished)[-2 * MAX_OUTPUT :])
        if ALTERNATE in text or NORMAL in text:
            self.is_alternate = text.rfind(ALTERNATE) > text.rfind(NORMAL)
        self._parts.append(text)
        self._size += len(text)
        if self._size > 2 * MAX_OUTPUT:
            self._shorten()

    def write_notice(self, text: str) -> None:
        """Append a k8slab notice to the output in cyan, unless a full-screen program is running."""
        if not self.is_alternate:
            self.write(f"\x1b[36m{plain(text).rstrip()}\x1b[39m\n")

    def mark(self) -> None:
        """Remember the end of the output so far, for `insert`."""
        self._mark = len(self._parts)

    def insert(self, text: str) -> None:
        """Insert text into the output buffer at the position saved by `mark`."""
        later, self._parts = self._parts[self._mark :], self._parts[: self._mark]
        for each in (text, *later):
            self.write(each)

    def _shorten(self) -> str:
        text = "".join(self._parts)
        if len(text) > MAX_OUTPUT:
            end = text[100 - MAX_OUTPUT :]
            switch = (ALTERNATE if self.is_alternate else NORMAL) * (self.is_alternate != self._was_alternate)
            text = switch + translate_notices(OMITTED) + end[end.find("\n", 0, 1000) + 1 :]
        self._parts, self._size = [text], len(text)
        return text

    def take_prompt(self) -> str:
        """Remove the unfinished last line from the output, and return it."""
        text = self._shorten()
        start = max((found.end() for found in _LINE_START.finditer(text, text.rfind("\n") + 1)), default=0)
        start = max(start, text.rfind("\n") + 1)
        if len(text) - start > 1000:
            self.write("\n")
            return ""
        self._parts, self._unfinished = [text[:start]], ""
        if self.is_alternate:
            self.write(NORMAL)
        return text[start:]

    def take(self) -> str:
        """Return the output since the last call."""
        text = self._shorten()
        self._parts, self._size, self._was_alternate = [], 0, self.is_alternate
        return text
