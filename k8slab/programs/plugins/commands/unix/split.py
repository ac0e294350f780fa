"""`split`: splits a file into parts."""

from __future__ import annotations

import re
from itertools import pairwise, product
from typing import TYPE_CHECKING

from k8slab.programs.runtime.input_files import split_lines, text_of
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

UNITS = {"": 1, "b": 512, "K": 1024, "k": 1024, "M": 1 << 20, "m": 1 << 20, "G": 1 << 30}
LONG = {
    "lines": "l", "bytes": "b", "number": "n", "suffix-length": "a", "numeric-suffixes": "d",
    "additional-suffix": "x", "line-bytes": "C", "verbose": "v",
}  # fmt: skip


def split(shell: JobContext, argv: list[str]) -> int:
    """Run `split`, with -l, -b, -n, -a, -d and --additional-suffix."""
    options = parse(shell, argv, "l:b:n:a:dx:C:ve", LONG)
    given, prefix = (*options.words, "-", "x")[:2] if len(options.words) != 1 else (options.words[0], "x")
    text = text_of(shell, "split", given, gnu="split: cannot open '{name}' for reading: {reason}")
    if text is None:
        return 1
    for letter, what in (("n", "chunks"), ("l", "lines")):
        if letter in options and not re.search(r"(^|/)0*[1-9]\d*$", options.get(letter)):
            shell.complain(f"split: invalid number of {what}: '{options.get(letter)}'")
            return 1
    if "n" in options or "b" in options:
        data = text.encode("utf-8", "surrogateescape")
        if "n" in options:
            count = int(options.get("n").rpartition("/")[2])
            shell.budget.spend(count)
            size = len(data) // count
            cuts = [at * size for at in range(count)] + [len(data)]
        else:
            found = re.fullmatch(r"(\d+)([bkKmMG]?)B?", options.get("b"))
            size = int(found[1]) * UNITS[found[2]] if found else 0
            if not size:
                shell.complain(f"split: invalid number of bytes: '{options.get('b')}'")
                return 1
            shell.budget.spend(len(data) // size)
            cuts = [*range(0, len(data), size), len(data)]
        parts = [data[one:other].decode("utf-8", "surrogateescape") for one, other in pairwise(cuts)]
    else:
        lines, count = list(split_lines(text)), options.number("l", 1000)
        parts = ["".join(lines[at : at + count]) for at in range(0, len(lines), count)]
    letters = "0123456789" if "d" in options else "abcdefghijklmnopqrstuvwxyz"
    shell.expect_text(64 * options.number("a", 2))
    names = product(letters, repeat=options.number("a", 2))
    for part in parts:
        ending = next(names, None)
        if ending is None:
            shell.complain("split: output file suffixes exhausted")
            return 1
        shell.save(prefix + "".join(ending) + options.get("x"), part, False)
        if "v" in options:
            shell.write(f"creating file '{prefix}{''.join(ending)}'\n")
    return 0
