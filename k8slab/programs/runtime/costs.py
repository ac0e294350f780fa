"""The cost of the shell's operations, in budget steps (`k8slab.programs.runtime.budget`)."""

from __future__ import annotations

from collections.abc import Iterable

COMMAND, BUSY_COMMAND = 10, 30
"""The cost of one command or loop iteration.

A script that mostly sleeps pays less, so that it can run for hours of lab time.
"""
SUBSHELL = 15
"""The fixed cost of copying the shell's tables for a subshell."""
JOB = 100
"""The cost of starting a job, excluding the copy of the files."""
FILE_CHANGE = 20
"""The cost of one change to a file or its attributes."""
REQUEST = 100
"""The cost of a request to another container, excluding what its server spends."""
RAPID_REQUEST, RAPID_REPLAY = 500, 1000
"""The additional cost of a request right after another: at the same instant, and a moment later."""
LARGE = 1024
"""The length from which a variable counts as memory. Smaller variables are bounded by the step limit."""


def of_reading(text: str) -> int:
    """Return the cost, in budget steps, of reading `text` line by line."""
    return len(text) // 256 + text.count("\n") // 2


def of_keeping(text: str) -> int:
    """Return the cost, in budget steps, of storing output or a file version until the process ends.

    The real process would not hold this memory, so too much of it stops the simulation and is no OOM kill.
    """
    return len(text) // (32 if text.isascii() else 16)


def of_new_file(count: int, is_passed_on: bool) -> int:
    """Return the cost, in budget steps, of creating a process's `count`th file.

    The kubelet copies a volume's table of files for each file that a command of `kubectl exec` or of a node passes on.
    """
    return 300 + (count // 2 if is_passed_on else 0)


def memory_of(values: Iterable[str]) -> int:
    """Return the bytes that shell variable values use of the memory budget. Small values are not counted."""
    return sum(size for size in map(len, values) if size >= LARGE)
