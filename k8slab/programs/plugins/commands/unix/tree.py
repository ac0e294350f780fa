"""`tree`: prints a directory tree."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from k8slab.programs.runtime.options import Options, parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

DEEPEST = 64


def tree(shell: Context, argv: list[str]) -> int:
    """Run `tree`, with -a, -d, -f and -L."""
    options = parse(shell, argv, "adfCnFL:", {"noreport": "N", "dirsfirst": "C"})
    counted: Counter[bool] = Counter()
    status = 0
    for given in options.words or ["."]:
        if shell.files.is_directory(shell.path(given)):
            shell.write(f"{given}\n")
            before = counted.total()
            _below(shell, options, given.rstrip("/"), "", counted)
            counted[True] += counted.total() > before
        else:
            shell.write(f"{given}  [error opening dir]\n")
            status = 2
    folders, files = counted[True], counted[False]
    told = f"{folders} director{'y' if folders == 1 else 'ies'}"
    if "N" not in options:
        shell.write(f"\n{told}\n" if "d" in options else f"\n{told}, {files} file{'s' * (files != 1)}\n")
    return status


def _below(shell: Context, options: Options, given: str, indent: str, counted: Counter[bool]) -> None:
    """Print a directory's entries, and count directories under True and files under False."""
    path = shell.path(given or "/").rstrip("/")
    names = [name for name in shell.files.names(path or "/") if "a" in options or not name.startswith(".")]
    names = [name for name in names if "d" not in options or shell.files.is_directory(f"{path}/{name}")]
    for name in names:
        shell.tick()
        own, last = f"{path}/{name}", name == names[-1]
        folder, link = shell.files.is_directory(own), shell.files.stat(own).is_link
        shown = (f"{given}/{name}" if "f" in options else name) + (f" -> {dict.get(shell.files, own)}" if link else "")
        shell.write(f"{indent}{'└──' if last else '├──'} {shown}\n")
        counted[folder] += 1
        if folder and not link and len(indent) // 4 + 1 < min(options.number("L", DEEPEST), DEEPEST):
            _below(shell, options, f"{given}/{name}", indent + ("    " if last else "│   "), counted)
