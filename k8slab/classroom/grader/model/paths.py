"""The paths of a learner's files in messages."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence

#: The path of a whole repository, and the text between several paths in a message or a table.
EVERYTHING, PLUS = "**", " + "


def for_check(check: str, path: str) -> str:
    """Return the entry of a decision that names a path for one check."""
    return f"{check}={path}"


def by_check(decided: Iterable[str], checks: Collection[str]) -> tuple[list[str], dict[str, list[str]]]:
    """Split a decision into its general paths and those of single checks. A folder's name may have `=` too.

    >>> by_check(["task1", "scales=task2", "size=2"], ["runs", "scales"])
    (['task1', 'size=2'], {'scales': ['task2']})
    """
    general: list[str] = []
    of_checks: dict[str, list[str]] = {}
    for entry in decided:
        check, _, path = (part.strip() for part in entry.partition("="))
        if path and check in checks:
            of_checks.setdefault(check, []).append(path)
        else:
            general.append(entry)
    return general, of_checks


def quoted(name: str) -> str:
    """Return a learner's file name as code in a message, on one line."""
    return "`" + re.sub(r"[`\s]", " ", name[:200]) + "`"


def listed(names: Sequence[str], most: int = 6) -> str:
    """Return the first of some file names for a message.

    >>> listed(["a.yaml", "b.yaml", "c.yaml"], 2)
    '`a.yaml`, `b.yaml` and 1 more'
    """
    return ", ".join(map(quoted, names[:most])) + (f" and {len(names) - most} more" if names[most:] else "")


def described(paths: Sequence[str]) -> str:
    """Return some paths to grade for a message."""
    meanings = {EVERYTHING: " (everything)", "*": " (the files in the top folder)", ".": " (the top folder)"}
    shown = [quoted(path) + meanings.get(path, "") for path in paths]
    # Alternatives differ in their first or last path.
    return PLUS.join([shown[0], f"{len(shown) - 2} more", shown[-1]] if shown[3:] else shown)
