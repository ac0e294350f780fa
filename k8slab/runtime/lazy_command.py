"""Commands whose modules are imported when they first run."""

from __future__ import annotations

from collections.abc import Callable
from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.shell.run import Shell

Argv = list[str]
Command = Callable[["Shell", Argv], int]
"""What a command does: it gets the shell that runs it and its words, and returns its exit code."""


class Later:
    """A command that is a function of a module.

    Args:
        module: its full name.
        function: the function's name.
    """

    __slots__ = ("_found", "function", "module")

    def __init__(self, module: str, function: str) -> None:
        self.module, self.function = module, function
        self._found: Command | None = None

    @property
    def command(self) -> Command:
        """The function itself."""
        if self._found is None:
            self._found = getattr(import_module(self.module), self.function)
        return self._found

    def __call__(self, shell: Shell, argv: Argv) -> int:
        """Run it."""
        return self.command(shell, argv)

    def __reduce__(self) -> tuple[type[Later], tuple[str, str]]:
        return Later, (self.module, self.function)


def commands_in(package: str, places: dict[str, str]) -> dict[str, Command]:
    """Commands by name, from their modules in a package.

    Args:
        package: where the modules are.
        places: a module's name to its commands; `name=function` where both differ.

    >>> commands_in("k8slab.containers.shell", {"columns": "cut tr=translate"})["tr"].function
    'translate'
    """
    found: dict[str, Command] = {}
    for module, names in places.items():
        for word in names.split():
            name, _, function = word.rpartition("=") if "=" in word else (word, "", word)
            found[name] = Later(f"{package}.{module}", function)
    return found
