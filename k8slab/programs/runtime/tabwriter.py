"""Tables as Go's tabwriter lays them out for kubeadm and crictl."""

from __future__ import annotations


def table(heads: list[str], rows: list[list[str]], last: bool = False) -> str:
    """Format columns at least ten characters wide and three spaces apart. `last` also pads the last column.

    >>> print(table(["NODE", "B"], [["worker-1", "b"]]), end="")
    NODE       B
    worker-1   b
    """
    widths = [max(10, 3 + max(len(row[at]) for row in [heads, *rows])) for at in range(len(heads))]
    lines = ["".join(f"{cell:<{width}}" for cell, width in zip(row, widths, strict=True)) for row in [heads, *rows]]
    return "".join((line if last else line.rstrip()) + "\n" for line in lines)
