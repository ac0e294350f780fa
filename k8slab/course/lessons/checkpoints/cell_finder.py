"""The recognition of a running cell: by its ID, or in hosts that send other IDs or none, by its source."""

from __future__ import annotations

from k8slab.course.lessons.saved_lesson import Cell
from k8slab.course.lessons.short_tasks import MARKER


class CellFinder:
    """The cells of a lesson, and the IDs under which the host has run them."""

    def __init__(self, cells: list[Cell]) -> None:
        self._cells = cells
        self._has_notebook_ids = False
        #: The index for each ID of a host's own, such as those of VS Code.
        self._learned: dict[str, int] = {}

    def find(self, source: str, cell_id: str, near: int, first_open: int) -> int | None:
        """Return the index of a running cell, or None for a cell of the learner's own.

        Of several cells with this source, the one closest to `near` counts. The steps before `first_open` are done.
        """
        cells = list(enumerate(self._cells))
        if found := [at for at, cell in cells if cell_id and cell.id == cell_id]:
            self._has_notebook_ids = True
            return found[0]
        if cell_id in self._learned:
            return self._learned[cell_id]
        taken = range(len(cells)) if cell_id and self._has_notebook_ids else self._learned.values() if cell_id else ()
        if marker := MARKER.search(source):
            # A copy of an open task is another attempt. A task that is pasted further down is an ordinary cell.
            found = [at for at, cell in cells if cell.task == marker[1] and (at >= first_open or at not in taken)]
        else:
            found = [at for at, cell in cells if cell.source == source.strip() and at not in taken]
            # A learner may well type the same single command as a distant cell has.
            if source.startswith("kubectl ") and "\n" not in source.strip():
                found = [at for at in found if abs(at - near) <= 1 or at == first_open]
        index = min(reversed(found), key=lambda at: abs(at - near), default=None)
        if index is not None and cell_id and index not in taken:
            self._learned[cell_id] = index
        return index
