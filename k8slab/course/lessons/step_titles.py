"""The titles of a lesson's steps. The steps are those of the guided view (`frontend/src/extension/guide/steps.ts`)."""

from __future__ import annotations

import re
from typing import Any

from k8slab.course.lessons import cell_roles

#: The roles of the cells at which no step waits.
_NO_STOP = ("passive", "given", "automatic", "reveal")
_FENCED = re.compile(r"^```.*?^```", re.M | re.S)
_HEADING = re.compile(r"^#{2,3} +(.+)", re.M)
_LINK = re.compile(r"\[([^]]*)\]\([^)]*\)")


def step_titles(cells: list[dict[str, Any]]) -> list[str]:
    """Return the title of each step from step 1 on: the heading above the cell at which the step waits."""
    kinds = cell_roles.kinds(cells)
    headings, titles, start = _headings(cells), [], 0
    while start < len(cells):
        stop = next((at for at in range(start, len(cells)) if kinds[at].role not in _NO_STOP), None)
        if stop is None:
            # The last step has only text, and is named after its first heading.
            own = [heading for cell in cells[start:] for heading in _headings_in(cell)]
            titles.append(own[0] if own else headings[-1])
            break
        titles.append(headings[stop])
        start = _end_of_step(kinds, stop) + 1
        while start < len(cells) and cells[start]["cell_type"] == "code" and kinds[start].role == "passive":
            start += 1
    return titles[1:]


def _headings_in(cell: dict[str, Any]) -> list[str]:
    text = _FENCED.sub("", "".join(cell["source"])) if cell["cell_type"] == "markdown" else ""
    return [_LINK.sub(r"\1", heading).replace("**", "").strip() for heading in _HEADING.findall(text)]


def _headings(cells: list[dict[str, Any]]) -> list[str]:
    """Return for each cell the heading of its section."""
    headings, current = [], "Start"
    for cell in cells:
        if own := _headings_in(cell):
            current = own[-1]
        headings.append(current)
    return headings


def _end_of_step(kinds: list[cell_roles.Kind], stop: int) -> int:
    """Return the index of the last cell of the step that waits at the cell ``stop``."""
    if kinds[stop].role == "setup":
        return stop
    if kinds[stop].role == "challenge":
        later = next((at for at in range(stop + 1, len(kinds)) if kinds[at].role not in ("passive", "run")), stop)
        if kinds[later].role == "check":
            return later
    end = stop
    while end + 1 < len(kinds) and kinds[end + 1].is_hidden and kinds[end + 1].role != "question":
        end += 1
    return end
