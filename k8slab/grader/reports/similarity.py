"""Notebooks that share what hardly anybody else wrote: a hint for a person to look at both, and no verdict."""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from itertools import combinations
from pathlib import Path
from typing import Any, NamedTuple

#: A line that more learners have is the exercise's, or the usual way to write it.
RARE = 3
#: So many rare lines in common, and such a share of all that the shorter notebook has, are worth a look.
LINES, SHARE = 4, 0.6
_COMMENT = re.compile(r"\s+#.*$")


class Alike(NamedTuple):
    """Two learners, and lines that only they (and at most one other) have."""

    first: str
    second: str
    lines: list[str]


def alike(notebooks: Mapping[str, Path], handout: dict[str, Any] | None = None) -> list[Alike]:
    """Return pairs of learners with similar notebooks, most similar first. Lines of the ``handout`` do not count."""
    given = set(_code_lines(handout["cells"])) if handout else set()
    written = {learner: [one for one in _lines(path) if one not in given] for learner, path in notebooks.items()}
    owners: dict[str, list[str]] = defaultdict(list)
    for learner, lines in written.items():
        for line in lines:
            owners[line].append(learner)
    rare = {line: names for line, names in owners.items() if len(names) <= RARE}
    own = Counter(name for names in rare.values() for name in names)
    common: dict[tuple[str, str], list[str]] = defaultdict(list)
    for line, names in rare.items():
        for pair in combinations(names, 2):
            common[pair].append(line)
    found = [
        Alike(first, second, lines)
        for (first, second), lines in common.items()
        if len(lines) >= LINES and len(lines) >= SHARE * min(own[first], own[second])
    ]
    return sorted(found, key=lambda one: (-len(one.lines), one.first, one.second))


def _lines(path: Path) -> Iterable[str]:
    """What a notebook's code cells say, whatever its blanks and comments are."""
    try:
        cells = json.loads(path.read_text(encoding="utf-8"))["cells"]
    except (OSError, ValueError, KeyError):
        return ()
    return _code_lines(cells)


def _code_lines(cells: list[dict[str, Any]]) -> Iterable[str]:
    text = "\n".join("".join(cell["source"]) for cell in cells if cell["cell_type"] == "code")
    lines = (" ".join(_COMMENT.sub("", line).split()) for line in text.splitlines())
    return dict.fromkeys(line for line in lines if len(line) > 5 and not line.startswith("#"))
