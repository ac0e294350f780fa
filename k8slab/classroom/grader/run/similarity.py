"""Detection of similar notebooks, by the rare lines that they share.

A match is a hint for the instructor, not a verdict.
"""

from __future__ import annotations

import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from itertools import combinations
from pathlib import Path
from typing import Any, NamedTuple

#: A line is rare if at most this many learners have it. More common lines come from the exercise or are idiomatic.
RARE = 3
#: The thresholds for a report: the number of shared rare lines, and their share of the shorter notebook's rare lines.
LINES, SHARE = 4, 0.6
_COMMENT = re.compile(r"\s+#.*$")


class Alike(NamedTuple):
    """A pair of learners, and the rare lines that they share."""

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
    """Return the lines of a notebook's code cells, without comments and with normalized whitespace."""
    try:
        notebook = json.loads(path.read_text(encoding="utf-8"))
        cells = notebook["cells"]
    except (OSError, ValueError, KeyError):
        return ()
    # The notebook that is generated for submitted files has them in its Markdown cells.
    return _code_lines(cells, "markdown" if "files" in notebook.get("metadata", {}).get("k8slab", {}) else "code")


def _code_lines(cells: list[dict[str, Any]], kind: str = "code") -> Iterable[str]:
    text = "\n".join("".join(cell["source"]) for cell in cells if cell["cell_type"] == kind)
    lines = (" ".join(_COMMENT.sub("", line).split()) for line in text.splitlines())
    return dict.fromkeys(line for line in lines if len(line) > 5 and not line.startswith("#"))
