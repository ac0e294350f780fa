"""A learner's own cell is not taken for one of the lesson's, whichever IDs the host sends."""

import pytest

from k8slab.course.lessons.cell_roles import Kind
from k8slab.course.lessons.checkpoints.cell_finder import CellFinder
from k8slab.course.lessons.saved_lesson import Cell

SOURCES = ("setup", "kubectl get pods", "wait", "other", "wait", "end")
CELLS = [Cell(str(at), source, "", Kind("run")) for at, source in enumerate(SOURCES)]


@pytest.mark.parametrize("pattern", ["{}", "vscode-{}", ""])
def test_cells_are_found_in_order_and_a_typed_command_is_not(pattern):
    finder = CellFinder(CELLS)
    assert [finder.find(source, pattern.format(at), at, at) for at, source in enumerate(SOURCES)] == [0, 1, 2, 3, 4, 5]
    assert finder.find("kubectl get pods", pattern.format("own"), 6, 6) is None
    assert finder.find("edited", pattern.format(3), 6, 6) == (3 if pattern else None)
