"""Container command lines, parsed into nodes for the shell."""

from __future__ import annotations

from typing import Any

from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.shell.builtin.control import dialect, options_of
from k8slab.programs.shell.syntax import script


def command_node(argv: list[str], commands: Any = None) -> tuple[Any, ...]:
    """Convert a command line to a syntax node. `sh -c SCRIPT` becomes the parsed script.

    `commands` holds the installed commands, which determine the dialect of `sh`.
    """
    name = argv[0].rpartition("/")[2]
    if name in SHELLS:
        letters, words = options_of(argv[1:])
        letters, _, long = letters.partition(" ")
        if "c" in letters:
            kind = dialect(name, commands)
            node = script(words[0] if words else "", kind)
            options = (*(letter for letter in "euxf" if letter in letters), *long.split())
            return ("script", node, kind, words[1] if len(words) > 1 else argv[0], tuple(words[2:]), options)
    return ("cmd", (), tuple((("text", word, True),) for word in argv), (), 1)
