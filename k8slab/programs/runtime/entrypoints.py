"""Entrypoint scripts of official images, such as `docker-entrypoint.sh`."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
Command = Callable[["Context", Argv], int]


def program(name: str, file: str = "\0") -> Command:
    """Build an image entrypoint that runs its arguments, with `name` as the default program.

    It starts `name` if given only options, or a file whose name ends in `file`.
    """

    def entrypoint(shell: Context, argv: Argv) -> int:
        words = argv[1:]
        if not words or words[0].startswith("-") or words[0].endswith(file):
            words = [name, *words]
        return replaced(shell, words)

    return entrypoint


def replaced(shell: Context, words: Argv, script: str = "/usr/local/bin/docker-entrypoint.sh", line: int = 31) -> int:
    """Run a command as an entrypoint script's `exec "$@"` does, and return its exit code."""
    if not words:
        return 0
    return shell.start(f"{script}: {line}: exec" if shell.gnu else f"{script}: exec: line {line}", words)
