"""Python and Perl in a container whose packages are unknown."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.shell.run import Shell

Argv = list[str]


def python(shell: Shell, argv: Argv) -> int:
    """`python`."""
    from k8slab.apps.python.interpreter import python as interpret

    return interpret(shell, argv)


def perl(shell: Shell, argv: Argv) -> int:
    """`perl`."""
    from k8slab.apps.otherlang.perl import perl as interpret

    return interpret(shell, argv)
