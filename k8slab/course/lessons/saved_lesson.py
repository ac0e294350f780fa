"""The code cells of the running lesson, read from its saved notebook."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any, NamedTuple

from k8slab.course.checks.answers import field
from k8slab.course.lessons.cell_roles import Kind, code_lines, kinds
from k8slab.course.lessons.short_tasks import MARKER
from k8slab.course.structure.release import ORIGINAL


class Cell(NamedTuple):
    """A code cell of a lesson. `task` is the name of its short task, or "". `dock` has the options of its view."""

    id: str
    source: str
    task: str
    kind: Kind
    dock: dict[str, Any] | None = None

    @property
    def is_challenge(self) -> bool:
        """Whether the cell is the challenge or its check."""
        return self.kind.role in ("challenge", "check")

    @property
    def is_question(self) -> bool:
        """Whether the cell only asks a question or reveals its answer, so that later cells do not need it."""
        return self.kind.role in ("question", "reveal") and self.kind.is_hidden and "import " not in self.source

    def has_code(self, source: str) -> bool:
        """Return whether a source differs from this cell's only in blank lines and lines of comment."""
        return code_lines(source) == code_lines(self.source)


def code_cells(notebook: dict[str, Any], as_released: bool) -> list[Cell]:
    """Return a notebook's code cells. `as_released` leaves out the learner's changes, if the notebook tells them."""
    if as_released:
        with suppress(KeyError, TypeError, AttributeError):
            return _code_cells(notebook["metadata"][ORIGINAL])
    return _code_cells(notebook.get("cells", []))


def steps_of(cells: list[Cell], lesson: str) -> list[Cell]:
    """Return the cells from the one that opens the lesson on, without those that have only comments."""
    opening = re.compile(rf"\b(?:Lesson|Stage)\(\s*(?:name=)?[\"']{re.escape(lesson)}[\"']")
    first = next((index for index, cell in enumerate(cells) if opening.search(cell.source)), len(cells))
    return [cell for cell in cells[first:] if cell.task or cell.is_challenge or code_lines(cell.source)]


def _code_cells(stored: list[dict[str, Any]]) -> list[Cell]:
    cells: list[Cell] = []
    previous = ""
    for cell, kind in zip(stored, kinds(stored), strict=True):
        source, cell_id = "".join(cell["source"]).strip(), str(cell.get("id", ""))
        # The ID still names the task if the learner has deleted the comment.
        task = cell_id.removeprefix("task-") if cell_id.startswith("task-") else ""
        # A copy directly below a task is another attempt. Further down, its comment is ignored.
        marker = MARKER.search(source)
        if marker and (marker[1] == previous or all(one.task != marker[1] for one in cells)):
            task = marker[1]
        previous = task
        # Recorded terminal commands may solve the task above them, so their cell must not end it.
        if cell["cell_type"] == "code" and not source.startswith("%%recorded"):
            cells.append(Cell(cell_id, source, task, kind, field(cell, "metadata", "k8slab", "dock")))
    return cells
