"""The table of builtin commands, for each shell dialect."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.console import CLEAR
from k8slab.programs.runtime.dialects import ASH, BASH, DASH
from k8slab.programs.runtime.plugin import Argv, Command, Loader
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

load = Loader(__package__)


def succeed(shell: Shell, argv: Argv) -> int:
    """Run `true`, or a builtin that has no effect in the simulation."""
    return 0


def fail(shell: Shell, argv: Argv) -> int:
    """Run `false`."""
    return 1


def clear(shell: Shell, argv: Argv) -> int:
    """Clear the screen of the lab's terminal. Do nothing if there is no screen."""
    if shell.has_screen:
        shell.write(CLEAR)
    return 0


def kill(shell: Shell, argv: Argv) -> int:
    """Run `kill`: the builtin is the command of the same name."""
    return plugins().commands["kill"](shell, argv)


_QUIET = ": true bg disown history"
BUILTINS: dict[str, Command] = {
    **dict.fromkeys(_QUIET.split(), succeed),
    "false": fail,
    "kill": kill,
    **load.commands(
        {
            "test_command": "[=test test",
            "control": """
                break=jump continue=jump return=jump exit=leave logout=leave exec=replace eval=evaluate .=source source
                command=without_functions builtin=without_functions type=kind_of trap
            """,
            "settings": "umask alias unalias shopt complete compopt ulimit",
            "declare": "export readonly=export local declare=local typeset=local",
            "jobs": "wait jobs fg=foreground",
            "introspection": "hash=remember times compgen=complete enable",
            "echo": "echo printf",
            "cd": "caller cd pwd pushd=directory_stack popd=directory_stack dirs=directory_stack",
            "variables": "unset set=set_options shift read getopts let mapfile=map_file readarray=map_file",
        },
    ),
}
"""The builtins of bash, by name."""
_ONLY_BASH = frozenset(
    "caller compgen declare dirs enable typeset mapfile readarray shopt pushd popd disown builtin logout".split()
)
SHELL_BUILTINS: dict[str, dict[str, Command]] = {
    BASH: BUILTINS,
    ASH: {name: command for name, command in BUILTINS.items() if name not in _ONLY_BASH},
    DASH: {
        name: command for name, command in BUILTINS.items() if name not in (*_ONLY_BASH, "source", "let", "history")
    },
}
"""The builtins of each dialect."""
