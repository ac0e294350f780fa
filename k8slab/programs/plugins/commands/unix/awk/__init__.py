"""`awk`, as in BusyBox and Debian (mawk), plus the gawk functions that scripts commonly use."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.base.patterns import PatternError
from k8slab.programs.plugins.commands.unix.awk.grammar import Program, Reader
from k8slab.programs.plugins.commands.unix.awk.interpreter import Machine
from k8slab.programs.plugins.commands.unix.awk.tokens import AwkFault
from k8slab.programs.plugins.commands.unix.awk.values import Given
from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import unknown_notice

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext


@lru_cache(maxsize=256)
def _program(text: str) -> Program:
    return Reader(text).program()


def awk(shell: JobContext, argv: list[str]) -> int:
    """Run `awk`, with -F, -v and -f."""
    words, variables, text = list(argv[1:]), dict[str, Any](), None
    while words and words[0].startswith("-") and len(words[0]) > 1:
        option = words.pop(0)
        if option == "--":
            break
        letter, value = option[1], option[2:]
        if letter not in "Fvf":
            shell.complain(f"awk: unrecognized option: {letter}" if not shell.gnu else f"awk: not an option: {option}")
            shell.complain(unknown_notice("awk", option))
            return 2 if shell.gnu else 1
        value = value or (words.pop(0) if words else "")
        if letter == "F":
            variables["FS"] = "\t" if value == "t" else unescape(value)[0]
        elif letter == "v":
            name, _, given = value.partition("=")
            variables[name] = Given(unescape(given)[0])
        else:
            text = (text or "") + (text_of(shell, "awk", value) or "")
    if text is None:
        if not words:
            shell.complain("usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]")
            return 2 if shell.gnu else 1
        text = words.pop(0)
    try:
        variables["ARGC"] = float(len(words) + 1)
        variables["ARGV"] = dict(zip(map(str, range(len(words) + 1)), ["awk", *words], strict=True))
        return Machine(shell, _program(text), variables).run(words)
    except (AwkFault, PatternError) as error:
        shell.complain(f"awk: cmd. line:1: {error}" if not shell.gnu else f"awk: line 1: {error}")
        return 2 if shell.gnu else 1
