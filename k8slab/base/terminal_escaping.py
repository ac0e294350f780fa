"""Escaping of control characters in the ``k8slab`` command's output, so that input cannot control a terminal."""

from __future__ import annotations

import re
import sys
import traceback
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from typing import Any, TextIO

#: C0 except tab and line ends, DEL, and C1. A carriage return alone could overwrite a line.
_CONTROL = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]|\r(?!\n)")


def escape(text: str) -> str:
    r"""Return text with its control characters written out.

    >>> print(escape("a\x1b[2J\rb"))
    a\x1b[2J\x0db
    """
    return _CONTROL.sub(lambda found: f"\\x{ord(found[0]):02x}", text)


class _Escaping:
    """A text stream that escapes what is written to it."""

    def __init__(self, stream: TextIO) -> None:
        self.unescaped = stream

    def write(self, text: str) -> int:
        self.unescaped.write(escape(text))
        return len(text)

    def writelines(self, lines: Iterable[str]) -> None:
        self.write("".join(lines))

    def __getattr__(self, name: str) -> Any:
        return getattr(self.unescaped, name)


def unescaped(stream: TextIO) -> TextIO:
    """Return the real stream, for a progress bar. Write only k8slab's own text to it."""
    return getattr(stream, "unescaped", stream)


@contextmanager
def escaped_output() -> Iterator[None]:
    """Escape standard output and standard error, and the traceback of an exception that ends the program."""
    # Under pythonw.exe the streams are None, which `print` accepts.
    out, err = (stream and _Escaping(stream) for stream in (sys.stdout, sys.stderr))
    try:
        with redirect_stdout(out), redirect_stderr(err):
            yield
    except Exception:
        sys.excepthook = lambda *error: traceback.print_exception(*error, file=_Escaping(sys.stderr))
        raise
