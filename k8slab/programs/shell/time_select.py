"""The output of bash's `time` and `select`."""

from __future__ import annotations

import re

from k8slab.base.sim.clock import SECOND

COLUMNS = 80


def elapsed(form: str, real: int) -> str:
    """Format the output of `time` according to TIMEFORMAT. A simulated command takes real time but no CPU time.

    >>> elapsed("%3lR %R %0U %%", 61_234_000)
    '1m1.234s 61.234 0 %'
    """

    def one(found: re.Match[str]) -> str:
        if found[3] == "%":
            return "%"
        amount = {"R": real, "P": 0}.get(found[3], 0) / SECOND
        places = int(found[1] or 3)
        return f"{amount // 60:.0f}m{amount % 60:.{places}f}s" if found[2] else f"{amount:.{places}f}"

    return re.sub(r"%([0-3]?)(l?)([RUSP%])", one, form)


def menu(values: list[str]) -> str:
    """Return the numbered menu of `select`, in columns if it is long.

    >>> menu(["a", "b"])
    '1) a\\n2) b\\n'
    """
    count = len(values)
    digits = len(str(count))
    width = max(map(len, values)) + digits + 4
    columns = max(1, COLUMNS // width)
    rows = -(-count // columns)
    columns = -(-count // rows)
    if rows == 1:
        rows, columns = columns, 1
    lines = []
    for row in range(rows):
        line = ""
        for number in range(row, count, rows):
            line += f"{number + 1:>{len(str(rows)) if number < rows else digits}}) {values[number]}"
            if number + rows < count:
                line = _tabbed(line, (number // rows + 1) * width)
        lines.append(line + "\n")
    return "".join(lines)


def _tabbed(line: str, end: int) -> str:
    """Pad a line to a column with tabs and spaces."""
    at = len(line.expandtabs())
    while at < end:
        tab = end // 8 > at // 8
        line += "\t" if tab else " "
        at = at // 8 * 8 + 8 if tab else at + 1
    return line
