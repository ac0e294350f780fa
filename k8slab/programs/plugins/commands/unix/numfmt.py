"""`numfmt`: conversion of numbers to and from SI and IEC units."""

from __future__ import annotations

import math
import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

LETTERS = "KMGTPE"


def numfmt(shell: Context, argv: list[str]) -> int:
    """Run `numfmt`, with --from, --to, --suffix and --field."""
    long = {"from": "f", "to": "t", "suffix": "s", "field": "d", "grouping": "g"}
    options = parse(shell, argv, "f:t:s:d:g", long)
    lines = [[word] for word in options.words] or [line.split() for line in shell.slurp().splitlines()]
    place = options.number("d", 1) - 1
    for cells in lines:
        if place < len(cells):
            found = re.fullmatch(r"(-?\d+(?:\.\d+)?)([KMGTPE]?)i?", cells[place])
            if found is None or (found[2] and "f" not in options):
                shell.complain(f"numfmt: invalid number: '{cells[place]}'")
                return 2
            unit = 1000 if options.get("f") == "si" else 1024
            value = float(found[1]) * unit ** (LETTERS.find(found[2]) + 1 if found[2] else 0)
            cells[place] = _written(value, options.get("t")) + options.get("s")
        shell.write(" ".join(cells) + "\n")
    return 0


def _written(value: float, form: str) -> str:
    """Format a number for `--to=si`, `iec` or `iec-i`: rounded up, with one decimal if it is below ten."""
    if form not in ("si", "iec", "iec-i"):
        return f"{value:.0f}" if value == int(value) else str(value)
    unit, at = 1000 if form == "si" else 1024, 0
    while value >= unit and at < len(LETTERS):
        value, at = value / unit, at + 1
    if not at:
        return f"{value:.0f}"
    text = f"{math.ceil(value * 10 - 1e-9) / 10:.1f}" if value < 10 else f"{math.ceil(value - 1e-9)}"
    return text + LETTERS[at - 1] + ("i" if form == "iec-i" else "")
