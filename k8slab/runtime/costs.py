"""What the shell's work costs in steps of the budget (`k8slab.runtime.budget`)."""

from __future__ import annotations

from collections.abc import Iterable

COMMAND, BUSY_COMMAND = 10, 30
"""One command or one turn of a loop. A script that mostly sleeps pays less, so that it lasts for hours of lab time."""
SUBSHELL = 15
"""Copying the shell's tables, apart from their size."""
JOB = 100
"""Starting a job, apart from the copy of the files."""
FILE_CHANGE = 20
"""One change of a file or of its attributes."""
REQUEST = 100
"""A question to another container, apart from what its server spends."""
RAPID_REQUEST, RAPID_REPLAY = 500, 1000
"""The additional cost of a request right after another: at the same instant, and a moment later."""
LARGE = 1024
"""The length from which a variable counts as memory. The number of steps limits the smaller ones."""


def of_reading(text: str) -> int:
    """Return the steps to go through a text line by line."""
    return len(text) // 256 + text.count("\n") // 2


def of_keeping(text: str) -> int:
    """Return the steps to keep output, or a version of a file, for as long as the process runs.

    The real process would not hold this memory, so too much of it stops the simulation and is no OOM kill.
    """
    return len(text) // (32 if text.isascii() else 16)


def of_new_file(count: int, is_passed_on: bool) -> int:
    """Return the steps to create the `count`th file.

    The kubelet copies a volume's table of files for each file that a command of `kubectl exec` or of a node passes on.
    """
    return 300 + (count // 2 if is_passed_on else 0)


def memory_of(values: Iterable[str]) -> int:
    """Return the bytes that the values of variables count for."""
    return sum(size for size in map(len, values) if size >= LARGE)
