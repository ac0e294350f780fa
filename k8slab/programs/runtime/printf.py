"""The formats of `printf`, for the shell and for awk."""

from __future__ import annotations

import math
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime.budget import OutOfMemory
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.dialects import BASH, DASH
from k8slab.programs.runtime.escapes import quoted, unescape
from k8slab.programs.runtime.outcome import MAX_TEXT

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

_FORM = re.compile(
    r"%(?P<flags>[-+ #0']*)(?P<width>\*|\d*)(?:\.(?P<precision>\*|\d*))?"
    r"(?:\((?P<time>.*?)\))?[lhLqjzt]*(?P<kind>[a-zA-Z%])"
)


class Printer:
    """Formatter for one `printf` call of the shell or awk.

    Args:
        shell: the context that reports errors, or None for awk.
        values: the arguments: strings, or numbers from awk.
    """

    def __init__(self, shell: JobContext | None, values: list[Any]) -> None:
        self.shell, self.values = shell, values
        self.used = self.status = self.padding = 0
        self.ended = False

    def all(self, form: str) -> str:
        """Apply the format repeatedly until all values are used."""
        found = self.once(form)
        while self.used < len(self.values) and not self.ended:
            before = self.used
            if not before:
                break  # the format takes no values
            found += self.once(form)
            self._expect(len(found))
            if self.used == before:
                break
        return found

    def once(self, form: str) -> str:
        """Apply the format once."""
        found: list[str] = []
        at = 0
        while at < len(form) and not self.ended:
            hit = _FORM.search(form, at)
            text = form[at : hit.start() if hit else len(form)]
            text, self.ended = unescape(text) if self.shell else (text, False)  # awk has already processed its escapes
            found.append(text)
            if hit is None or self.ended:
                break
            found.append(self._one(hit))
            at = hit.end()
        return "".join(found)

    def _next(self) -> Any:
        self.used += 1
        return self.values[self.used - 1] if self.used <= len(self.values) else None

    def _one(self, hit: re.Match[str]) -> str:
        kind, flags = hit["kind"], hit["flags"].replace("'", "")
        if kind == "%":
            return "%"
        width = self._size(hit["width"])
        precision = self._size(hit["precision"]) if hit["precision"] is not None else ""
        value = self._next()
        if isinstance(value, float) and kind in "sc":
            value = chr(int(value) & 0x10FFFF) if kind == "c" else f"{value:.6g}" if value % 1 else str(int(value))
        form = f"%{flags}{width}" + (f".{precision or 0}" if hit["precision"] is not None else "")
        if kind == "b":
            text, self.ended = unescape(value or "", True)
            return (form + "s") % text
        if kind in "sc":
            return (form + "s") % ((value or "")[:1] if kind == "c" else value or "")
        if kind == "q" and self.shell is not None and self.shell.dialect != BASH:
            self._complain("%q: invalid directive" if self.shell.dialect == DASH else "%q: invalid format")
            self.ended = True
            return ""
        if kind == "q":
            return (form + "s") % quoted(value or "")
        if hit["time"] is not None:
            now = self.shell.wall + self.shell.now
            seconds = now // 1_000_000 if value in (None, "", "-1") else int(self._number(value, int))
            return strftime(hit["time"], seconds * 1_000_000)
        if kind in "diouxX":
            number = int(self._number(value, int))
            form = form if number else form.replace("#", "")
            if number < 0 and kind in "ouxX":
                number += 1 << 64
            return (form + {"i": "d", "u": "d"}.get(kind, kind)) % number
        if kind in "eEfFgGaA":
            return (form + kind.replace("a", "e")) % self._number(value, float)
        self._complain(f"%{kind}: invalid format")
        return ""

    def _size(self, text: str) -> str:
        if text == "*":
            text = str(int(self._number(self._next(), int)))
        if not text.lstrip("-").isdigit():
            return ""
        self.padding += abs(int(text))
        self._expect(self.padding)
        return str(int(text))

    def _expect(self, length: int) -> None:
        """Raise OutOfMemory if the output would be too long."""
        if length > MAX_TEXT:
            raise OutOfMemory

    def _number(self, value: Any, wanted: type) -> float:
        if isinstance(value, float):
            return wanted(value) if math.isfinite(value) else 0
        text = (value or "").lstrip()
        if not text:
            return 0
        if text[0] in "'\"":
            return ord(text[1]) if len(text) > 1 else 0
        text = text.rstrip()
        try:
            if wanted is int and re.fullmatch(r"[-+]?0[0-7]+", text):
                return int(text, 8)
            return int(text, 0) if wanted is int else float(text)
        except ValueError:
            found = re.match(r"[-+]?\d+", text)
            said = {BASH: "invalid number", DASH: "not completely converted" if found else "expected numeric value"}
            dialect = self.shell.dialect if self.shell else ""
            self._complain(f"{text}: {said[dialect]}" if dialect in said else f"invalid number '{text}'")
            return int(found[0]) if found and dialect in said else 0

    def _complain(self, text: str) -> None:
        self.status = 1
        if self.shell is not None:
            self.shell.tool_fault(text, "printf")
