"""`less` and `more`, which page text in the lab's terminal and simply print it elsewhere."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.console import FullScreen

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

VALUED = re.compile(r"-[a-zA-Z]*[pPxbhjkotTyz]|--(pattern|tabs|buffers|jump-target|prompt)")
"""Options whose value may be the next word."""


def page(shell: JobContext, argv: list[str]) -> int:
    """Run `less [-SRNFX] [-p PATTERN] [+COMMAND] [FILE...]`."""
    files: list[str] = []
    left = argv[1:]
    while left:
        word = left.pop(0)
        if VALUED.fullmatch(word):
            left = left[1:]
        elif word == "-" or not word.startswith(("-", "+")):
            files.append(word)
    if not shell.has_screen:
        return shell.command(["cat", *files])
    if not files and shell.is_terminal:
        shell.complain('Missing filename ("less --help" for help)')
        return 1
    words = tuple((("text", word, True),) for word in ("cat", *files))
    text = shell.printed(("cmd", (), words, (), shell.line))
    status = shell.status
    fits = text.count("\n") < shell.window[0] and (argv[0].endswith("more") or "-F" in argv)
    if fits or (status and not text):
        shell.write(text)
    else:
        list(shell.full_screen(FullScreen("less", " ".join(files), text)))
    return status
