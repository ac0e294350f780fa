"""`cowsay` with Docker's whale (whalesay), the first container of many workflow tutorials."""

from __future__ import annotations

from textwrap import wrap
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

WHALE = r"""    \
     \     ## ## ##
      \   ## ## ## ##     __
        /==============\__/ /
       {  o                /
        \______________,--'
"""


def cowsay(shell: Context, argv: list[str]) -> int:
    """Print the arguments, or else standard input, in the whale's speech bubble."""
    lines = wrap(" ".join(argv[1:]) or shell.slurp(), 39) or [""]
    width = max(map(len, lines))
    last = len(lines) - 1
    shell.write(" " + "_" * (width + 2) + " \n")
    for at, line in enumerate(lines):
        signs = "<>" if not last else "/\\" if not at else "\\/" if at == last else "||"
        shell.write(f"{signs[0]} {line:<{width}} {signs[1]}\n")
    shell.write(" " + "-" * (width + 2) + f" \n{WHALE}")
    return 0
