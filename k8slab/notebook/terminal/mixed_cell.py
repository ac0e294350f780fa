"""Cells that have shell commands between calls of the lab, such as `curl` above `lab.run("10s")`."""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Iterator

from k8slab.notebook.terminal.ssh import HERE_DOCUMENT

#: A line that no shell can run: a method call, an assignment with spaces, or a magic.
_PYTHON = re.compile(r"\w+(?:\.\w+)+\(|\w+ = |%\w")
#: The search for the end of a statement stops after this many lines, so that its cost stays linear.
_MAX_LINES = 30


def with_scripts(lines: list[str], is_script: Callable[[list[str]], bool]) -> list[str]:
    """Return a cell in which each script between Python statements runs in the terminal's shell."""
    result = []
    for part, is_statement in cell_parts(lines):
        if is_statement or not is_script(part):
            result += part
        else:
            # Blank lines keep the line numbers in error messages right.
            result += [f"get_ipython().run_cell_magic('terminal', '', {''.join(part)!r})\n", *["\n"] * (len(part) - 1)]
    return result


def is_python(text: str) -> bool:
    """Return whether a text has the syntax of Python."""
    try:
        ast.parse(text)
    except (SyntaxError, ValueError):
        return False
    return True


def cell_parts(lines: list[str]) -> Iterator[tuple[list[str], bool]]:
    """Yield the unmistakable Python statements of a cell, and the groups of lines between them."""
    start = at = 0
    while at < len(lines):
        if length := _statement_length(lines, at):
            yield lines[start:at], False
            yield lines[at : at + length], True
            start = at = at + length
        elif here := HERE_DOCUMENT.search(lines[at]):
            at = next((end for end in range(at, len(lines)) if lines[end].strip() == here[1]), at) + 1
        else:
            at += 1
    yield lines[start:], False


def _statement_length(lines: list[str], at: int) -> int:
    """Return the number of lines of the Python statement that starts at a line, or 0 if none does."""
    if not _PYTHON.match(lines[at]):
        return 0
    if lines[at].startswith("%"):
        return 1
    ends = range(at + 1, min(len(lines), at + _MAX_LINES) + 1)
    return next((end - at for end in ends if is_python("".join(lines[at:end]))), 0)
