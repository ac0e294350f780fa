"""Tracebacks, as Python prints them."""

from __future__ import annotations

import ast
import re
from itertools import pairwise
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

SHOWS_STRINGS = (3, 13)
"""The first Python version whose tracebacks show the source lines of `python -c`."""
MARKS, HINTS = (3, 11), (3, 12)
DURING = "During handling of the above exception, another exception occurred:"
CAUSE = "The above exception was the direct cause of the following exception:"


def traceback(session: Session, error: BaseException, frames: list[tuple[str, Any]], above: str = "") -> str:
    """Format the traceback of an uncaught exception.

    Args:
        session: the script's session.
        error: the exception.
        frames: function names, each with the node that called it. The last has no name, and holds the node that failed.
        above: the traceback lines of the standard library code that called the script.
    """
    version = tuple(int(part) for part in session.version.split(".")[:2])
    text = "Traceback (most recent call last):\n" + above
    for (function, _), (_, node) in pairwise(frames):
        source = getattr(node, "source", session.source)
        own = source == session.source
        name = session.name if own else session.sources.get(source, "<string>")
        text += f'  File "{name}", line {node.lineno}, in {function}\n'
        if name != "<string>" or (own and version >= SHOWS_STRINGS):
            text += _shown(node, source.split("\n"), version)
    hint = getattr(error, "hint", "") if version >= HINTS else ""
    return text + getattr(error, "below", "") + summary(error)[:-1] + hint + "\n"


def told(session: Session, error: BaseException, caught: bool = False, above: str | None = None) -> str:
    """Return the traceback of a script's exception. A caught one shows only the frames below its `except`.

    If the standard library called the script, `above` replaces the script's top-level frame.
    """
    walker: Any = session.walker
    frames = walker.trace[1] if walker.trace and walker.trace[0] is error else [("<module>", None), ("", walker.at)]
    start = len(walker.frames) - 1 if caught else int(above is not None)
    text = traceback(session, error, frames[start:], above or "")
    if hasattr(error, "earlier") and (error.__cause__ is not None or not error.__suppress_context__):
        return f"{traceback(session, *error.earlier)}\n{DURING if error.__cause__ is None else CAUSE}\n\n{text}"
    return text


def summary(error: BaseException) -> str:
    """Return the last line of a traceback: the exception's type and message."""
    kind = type(error)
    module = "" if kind.__module__ in ("builtins", "socket", "__main__") else f"{kind.__module__}."
    module = {
        "k8slab.programs.plugins.apps.python.stdlib.urllib_module.": "urllib.error.",
        "json.decoder.": "json.decoder.",
    }.get(module, module)
    module = (
        "http.client."
        if kind.__name__ == "RemoteDisconnected"
        else "subprocess."
        if kind.__name__ == "CalledProcessError"
        else "socket."
        if kind.__name__ == "gaierror"
        else module
    )
    module = getattr(error, "package", "") or module
    said = str(error)
    return f"{module}{kind.__name__}" + (f": {said}" if said else "") + "\n"


def _shown(node: Any, lines: list[str], version: tuple[int, ...]) -> str:
    """Return a node's source line, with carets under the part that failed."""
    line = lines[node.lineno - 1] if node.lineno <= len(lines) else ""
    stripped = line.strip()
    if not stripped:
        return ""
    shown = f"    {stripped}\n"
    if version < MARKS or node.end_lineno != node.lineno:
        return shown
    marks = _marks(node, line, version)
    start = len(line.encode()[: node.col_offset].decode()) - (len(line) - len(line.lstrip()))
    whole = len(marks) == len(stripped)
    assigns = isinstance(node, ast.Call) and re.fullmatch(r"\s*(return|\w+ *=) *", line[: node.col_offset])
    if (whole and "~" not in marks) or (assigns and version >= SHOWS_STRINGS and start + len(marks) == len(stripped)):
        return shown
    return shown + "    " + " " * start + marks + "\n"


def _marks(node: Any, line: str, version: tuple[int, ...]) -> str:
    width = node.end_col_offset - node.col_offset
    if isinstance(node, ast.BinOp):
        after = node.left.end_col_offset - node.col_offset
        segment = line[node.left.end_col_offset : node.right.col_offset]
        place = after + len(segment) - len(segment.lstrip(" )"))
        size = len(segment.strip(" ()"))
        return "~" * place + "^" * size + "~" * (width - place - size)
    if isinstance(node, ast.Subscript):
        place = node.value.end_col_offset - node.col_offset
        return "~" * place + "^" * (width - place)
    if isinstance(node, ast.Call) and version >= SHOWS_STRINGS:
        place = node.func.end_col_offset - node.col_offset
        return "~" * place + "^" * (width - place)
    return "^" * width
