"""Memory and swap of a node."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.system_files import Memory

SWAPS = "/proc/swaps"
KIB = 1024
FSTAB = "/etc/fstab"
HEAD = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"
SIGNATURE = "SWAPSPACE2"
"""The signature that `mkswap` writes into a file."""


def memory(used: Mapping[str, Any], files: Mapping[str, Any]) -> Memory:
    """Return a node's memory figures from the kubelet's usage. The page cache takes a third of the available memory."""
    left = max(0, used["available"]) // KIB
    return Memory(used["memory"] // KIB, left - left // 3, left // 3, sum(swaps(files).values()))


def swaps(files: Mapping[str, Any]) -> dict[str, int]:
    """Return the sizes of a node's active swap files in KiB, by path."""
    rows = (line.split() for line in str(files.get(SWAPS, "")).splitlines()[1:])
    return {row[0]: int(row[2]) for row in rows if len(row) > 2 and row[2].isdecimal()}


def swaps_at_boot(files: Mapping[str, str]) -> str:
    """Return the text of /proc/swaps after systemd has activated the swap files in /etc/fstab; "" without any."""
    usable = [path for path in fstab_swaps(files) if files.get(path) == SIGNATURE]
    sizes = {path: Attributes.parse(files.get(path + MARK, "600")).size // KIB for path in usable}
    return swap_table({path: max(size - 4, 0) for path, size in sizes.items()}) if sizes else ""


def fstab_swaps(files: Mapping[str, Any]) -> list[str]:
    """List the swap files in /etc/fstab that are activated automatically."""
    rows = re.findall(r"^[ \t]*(/\S+)[ \t]+\S+[ \t]+swap\b[ \t]*(\S*)", str(files.get(FSTAB, "")), re.M)
    return [path for path, options in rows if "noauto" not in options.split(",")]


def fstab_notice(files: Mapping[str, Any]) -> str:
    """Return a `k8slab:` line that names the file systems in /etc/fstab that a real node would mount, or ""."""
    rows = [line.split() for line in str(files.get(FSTAB, "")).splitlines() if not line.lstrip().startswith("#")]
    wanted = [row for row in rows if len(row) > 2 and row[2] != "swap" and "noauto" not in "".join(row[3:4]).split(",")]
    places = ", ".join(row[1] for row in wanted if row[1] != "/")
    return places and f"k8slab: mounting the entries of {FSTAB} is not simulated, so these are not mounted: {places}"


def swap_table(sizes: Mapping[str, int]) -> str:
    """Return the text of /proc/swaps for sizes in KiB by path."""
    return HEAD + "".join(f"{path:<40}file\t\t{size}\t\t0\t\t-2\n" for path, size in sizes.items())
