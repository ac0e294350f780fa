"""`cowsay` of the whale: the first container of many tutorials about workflows."""

from __future__ import annotations

from textwrap import wrap
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

WHALE = r"""    \
     \     ## ## ##
      \   ## ## ## ##     __
        /==============\__/ /
       {  o                /
        \______________,--'
"""


def cowsay(shell: Context, argv: list[str]) -> int:
    """Say what is given, or what stands on standard input."""
    lines = wrap(" ".join(argv[1:]) or shell.slurp(), 39) or [""]
    width = max(map(len, lines))
    last = len(lines) - 1
    shell.write(" " + "_" * (width + 2) + " \n")
    for at, line in enumerate(lines):
        signs = "<>" if not last else "/\\" if not at else "\\/" if at == last else "||"
        shell.write(f"{signs[0]} {line:<{width}} {signs[1]}\n")
    shell.write(" " + "-" * (width + 2) + f" \n{WHALE}")
    return 0
