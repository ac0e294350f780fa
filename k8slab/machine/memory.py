"""Memory and swap of a node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.runtime.system_files import Memory

SWAPS = "/proc/swaps"
KIB = 1024


def memory(used: Mapping[str, Any], files: Mapping[str, Any]) -> Memory:
    """A machine's memory, from what its kubelet sees of it; the kernel keeps files in a third of what is left."""
    left = max(0, used["available"]) // KIB
    return Memory(used["memory"] // KIB, left - left // 3, left // 3, sum(swaps(files).values()))


def swaps(files: Mapping[str, Any]) -> dict[str, int]:
    """What a machine swaps to: KiB by path."""
    rows = (line.split() for line in str(files.get(SWAPS, "")).splitlines()[1:])
    return {row[0]: int(row[2]) for row in rows if len(row) > 2 and row[2].isdecimal()}
