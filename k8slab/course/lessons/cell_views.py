"""The views that a lesson's cells ask for in their metadata, so that `lab.dock(...)` need not be in their code."""

from __future__ import annotations

import sys
from typing import Any

from k8slab.base.i18n import _
from k8slab.course.lessons.checkpoints.cell_finder import CellFinder
from k8slab.course.lessons.saved_lesson import Cell
from k8slab.errors import K8sLabError
from k8slab.widgets.dock import dock_of
from k8slab.widgets.options import split


class CellViews:
    """The options of `lab.dock` for each cell of the running lesson."""

    def __init__(self, shell: Any, cells: list[Cell]) -> None:
        self._shell, self._cells, self._finder = shell, cells, CellFinder(cells)
        #: The index of the cell that was finished last.
        self._latest = -1

    def after_cell(self, source: str, cell_id: str, is_solved: bool) -> None:
        """Show the view of a cell that has run. A task's view waits until the task is solved."""
        index = self._finder.find(source, cell_id, self._latest + 1, self._latest + 1)
        if index is not None and (is_solved or not self._cells[index].task):
            self._show(index)

    def after_skip(self, task: str) -> None:
        """Show the view of a task that the learner has skipped."""
        for index, cell in enumerate(self._cells):
            if cell.task == task:
                self._show(index)

    def _show(self, index: int) -> None:
        # The text may refer to the view of a cell that the learner has left out.
        passed = self._cells[min(self._latest + 1, index) : index + 1]
        self._latest = index
        wanted = [cell.dock for cell in passed if cell.dock is not None]
        lab: Any = self._shell.user_ns.get("lab")
        if not wanted or not hasattr(type(lab), "dock"):
            return
        try:
            if self._cells[index].dock is not None:
                lab.dock(**wanted[-1])
            elif (dock := dock_of(self._shell)) is not None:
                # A cell's output must not depend on the order in which the learner runs the cells.
                options, traits = split(wanted[-1])
                dock.show(lab, options | traits)
        except (K8sLabError, TypeError) as error:
            text = _("cannot show the view in this cell's metadata `k8slab.dock`: {error}").format(error=error)
            print(f"error: {text}", file=sys.stderr)
