"""Text conversion commands: iconv, dos2unix, unix2dos, unexpand."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.input_files import inputs, text_of
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]


def iconv(shell: Context, argv: Argv) -> int:
    """Run `iconv`, as in `iconv -f latin1 -t utf8`."""
    options = parse(shell, argv, "f:t:o:cs", {"from-code": "f", "to-code": "t", "output": "o"})
    text = text_of(shell, "iconv", options.words[0] if options.words else "-")
    if text is None:
        return 1
    source, target = (options.get(letter, "utf-8").partition("//")[0] for letter in "ft")
    data = text.encode("utf-8", "surrogateescape")
    try:
        changed = data.decode(source, "ignore" if "c" in options else "strict").encode(
            target, "ignore" if "c" in options else "strict"
        )
    except LookupError:
        shell.complain(f"iconv: conversion from `{source}' to `{target}' is not supported")
        return 1
    except UnicodeError as error:
        shell.complain(f"iconv: illegal input sequence at position {getattr(error, 'start', 0)}")
        return 1
    result = changed.decode("utf-8", "surrogateescape")
    if "o" in options:
        shell.save(options.get("o"), result, False)
    else:
        shell.write(result)
    return 0


def line_ends(shell: Context, argv: Argv) -> int:
    """Run `dos2unix` or `unix2dos`, on files in place or on standard input."""
    to_dos = argv[0].endswith("unix2dos")
    options = parse(shell, argv, "udqkno")
    for name in options.words or ["-"]:
        text = text_of(shell, argv[0].rpartition("/")[2], name)
        if text is None:
            return 1
        changed = text.replace("\r\n", "\n")
        changed = changed.replace("\n", "\r\n") if to_dos else changed
        if name == "-":
            shell.write(changed)
        else:
            shell.save(name, changed, False)
    return 0


def unexpand(shell: TerminalContext, argv: Argv) -> int:
    """Run `unexpand`, which converts leading spaces to tabs, or all spaces with -a."""
    options = parse(shell, argv, "at:f", {"all": "a", "tabs": "t", "first-only": "f"})
    width = options.number("t", 8)
    for _, lines in inputs(shell, "unexpand", options.words):
        for line in lines or ():
            if "a" in options:
                cells = [line[at : at + width] for at in range(0, len(line), width)]
                shell.write("".join(re.sub(" {2,}$", "\t", cell) if len(cell) == width else cell for cell in cells))
                continue
            blanks = len(line) - len(line.lstrip(" "))
            shell.write("\t" * (blanks // width) + " " * (blanks % width) + line[blanks:])
    return 0
