"""`less` and `more`, which show a text at once where nobody turns pages."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

VALUED = re.compile(r"-[a-zA-Z]*[pPxbhjkotTyz]|--(pattern|tabs|buffers|jump-target|prompt)")
"""Options whose value may be the next word."""


def page(shell: Context, argv: list[str]) -> int:
    """`less [-SRNFX] [-p PATTERN] [+COMMAND] [FILE...]`."""
    files: list[str] = []
    left = argv[1:]
    while left:
        word = left.pop(0)
        if VALUED.fullmatch(word):
            left = left[1:]
        elif word == "-" or not word.startswith(("-", "+")):
            files.append(word)
    return shell.command(["cat", *files])
