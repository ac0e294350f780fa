"""Reading of the files named on a command line, or of standard input."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

AT_ONCE = 10 * MILLISECOND
"""Input that arrives within this many microseconds is read in one piece."""
CANNOT_OPEN = "{tool}: can't open '{name}': {reason}"
PLAIN = "{tool}: {name}: {reason}"


def text_of(shell: Context, tool: str, name: str, busybox: str = PLAIN, gnu: str = PLAIN) -> str | None:
    """Read a file, or standard input for `-`. If it is unreadable, print an error and return None."""
    if name == "-":
        return shell.slurp()
    path = shell.path(name)
    if path in ("/dev/stdin", "/proc/self/fd/0", "/dev/fd/0"):
        return shell.slurp()
    if path in shell.files and not path.endswith("/") and shell.readable(path):
        return shell.content(path)
    if path == "/dev/null":
        return ""
    reason = "No such file or directory"
    if shell.files.is_directory(path):
        reason = "Is a directory"
        if busybox == CANNOT_OPEN:
            busybox = "{tool}: read error: {reason}"
    elif path in shell.files:
        reason = "Permission denied"
    elif any(path[:end] in shell.files for end, sign in enumerate(path) if sign == "/" and end):
        reason = "Not a directory"
    form = gnu if shell.gnu else busybox
    shell.complain(form.format(tool=tool, name=name, reason=reason))
    return None


def has_all_input(shell: TerminalContext) -> bool:
    """Return whether a command can read its standard input at once, without waiting for a writer."""
    return shell.input.endless or ((known := shell.input.known_by()) is not None and known <= shell.now + AT_ONCE)


def lines_of(shell: TerminalContext, text: str | None) -> Iterator[str]:
    """Yield the lines of a string with their line endings. For None, yield those of standard input as they arrive."""
    if text is None and has_all_input(shell):
        text = shell.slurp()
    for line in shell.lines() if text is None else split_lines(text):
        shell.budget.spend()
        yield line


def split_lines(text: str) -> Iterator[str]:
    """Yield the lines of a string with their line endings, splitting only at newlines."""
    start = 0
    while (end := text.find("\n", start)) >= 0:
        yield text[start : end + 1]
        start = end + 1
    if start < len(text):
        yield text[start:]


def inputs(
    shell: TerminalContext, tool: str, names: list[str], busybox: str = PLAIN, gnu: str = PLAIN
) -> Iterator[tuple[str, Iterator[str] | None]]:
    """Yield each file's name and lines (None if it is unreadable). Without names, read standard input."""
    for name in names or ["-"]:
        if name == "-":
            yield name, lines_of(shell, None)
            continue
        text = text_of(shell, tool, name, busybox, gnu)
        yield name, None if text is None else lines_of(shell, text)
