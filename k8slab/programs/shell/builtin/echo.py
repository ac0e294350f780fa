"""`echo` and `printf`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.dialects import BASH, DASH
from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.printf import Printer

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]


def echo(shell: Shell, argv: Argv) -> int:
    """Run `echo`, with -n and -e. In dash, it supports only -n and always interprets escapes."""
    words, newline, escapes = argv[1:], True, shell.dialect == DASH
    while words and re.fullmatch(r"-n" if shell.dialect == DASH else r"-[neE]+", words[0]):
        newline = newline and "n" not in words[0]
        escapes = ("e" in words[0] or escapes) and not words[0].endswith("E")
        words = words[1:]
        if shell.dialect == DASH:
            break
    text, ended = unescape(" ".join(words), True) if escapes else (" ".join(words), False)
    shell.write(text + ("\n" if newline and not ended else ""))
    return 0


def printf(shell: Shell, argv: Argv) -> int:
    """Run `printf`, reusing the format until all arguments are printed."""
    words = argv[1:]
    variable = ""
    if words[:1] == ["-v"] and shell.dialect == BASH:
        variable, words = words[1], words[2:]
    if (
        words
        and re.match("-.", words[0])
        and words[0] != "--"
        and argv[0] == "printf"
        and shell.dialect in (BASH, DASH)
    ):
        shell.fault(
            f"{words[0][:2]}: invalid option" if shell.dialect == BASH else f"Illegal option {words[0][:2]}", "printf"
        )
        shell.write("printf: usage: printf [-v var] format [arguments]\n" * (shell.dialect == BASH), 2)
        return 2
    words = words[1:] if words[:1] == ["--"] else words
    if not words:
        shell.complain(
            "Usage: printf FORMAT [ARG]..." if not shell.gnu else "printf: usage: printf [-v var] format [arguments]"
        )
        return 1 if not shell.gnu else 2
    shell.budget.spend(3 * len(words) + len(words[0]) // 16)
    printer = Printer(shell, words[1:])
    text = printer.all(words[0])
    if variable:
        shell.put(variable, text)
    else:
        shell.write(text)
    return printer.status
