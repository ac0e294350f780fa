"""Layouts of the gradebook exports of learning management systems, with one module per system."""

from __future__ import annotations

from k8slab.classroom.grader.lms.exports import blackboard, brightspace, canvas, lists, moodle, sakai
from k8slab.classroom.grader.lms.exports.layout import Column, Layout, points
from k8slab.classroom.grader.lms.sheet import Sheet
from k8slab.errors import K8sLabError

__all__ = ["Column", "Layout", "layout_of", "points"]

#: The layouts with the most specific column titles come first.
_FINDERS = (
    moodle.layout,
    canvas.layout,
    brightspace.layout,
    blackboard.layout,
    sakai.layout,
    lists.layout,
    lists.layout_of_addresses,
)
_MORE_SHEETS = "several worksheets list learners, and only the first was read: save each as a file of its own"


def layout_of(sheets: list[Sheet], name: str) -> tuple[Sheet, Layout]:
    """Return the first sheet that lists learners, and its layout. Raises K8sLabError if there is none."""
    for find in _FINDERS:
        for number, sheet in enumerate(sheets):
            if found := find(sheet):
                has_more = any(map(find, sheets[number + 1 :]))
                return sheet, found._replace(warnings=(*found.warnings, _MORE_SHEETS)) if has_more else found
    if any(sheet.is_doubtful for sheet in sheets):
        raise K8sLabError(sheets[0].encoding_problem())
    if not any(cell.value for sheet in sheets for row in sheet.rows for cell in row):
        raise K8sLabError(f"{name} is empty, so it has no column that names learners: export it again")
    start = ", ".join(cell.value for sheet in sheets[:1] for cell in sheet.rows[0][:8])
    raise K8sLabError(
        f"{name} has no column that names learners (Identifier, Username, ID); it begins: {start}. Use the learning "
        "system's file with all its columns, or give a column the title Email, Username or ID"
    )
