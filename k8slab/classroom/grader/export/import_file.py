"""The rows and columns of a list that go back to its learning system.

Canvas, Blackboard and Brightspace take each cell of an upload as the new value, so a cell that k8slab has not changed
would reset a grade that was entered since the download. Moodle's worksheet and Sakai's list go back whole: each has
one assignment, and Moodle skips the rows that were graded since the download.
"""

from __future__ import annotations

from collections.abc import Collection

from k8slab.classroom.grader.lms.exports import Column, Layout
from k8slab.classroom.grader.lms.roster import Roster

#: The systems whose gradebook has a column for each assignment.
GRADEBOOKS = "Canvas", "Blackboard", "Brightspace"


def feedback_column(layout: Layout, column: Column) -> int | None:
    """Return the column for the comments on a grade column. Among several grades, a comment follows its own."""
    if layout.feedback is None or len(layout.grades) == 1:
        return layout.feedback
    return layout.feedback if _grade_before(layout, layout.feedback) == column.number else None


def import_file(roster: Roster, columns: Collection[int], rows: Collection[int]) -> bytes:
    """Return the list for upload, given the grade columns and the learners' rows that it must have."""
    sheet = roster.sheet
    if roster.layout.system not in GRADEBOOKS:
        return sheet.data()
    # Canvas has rows such as "Points Possible" between the header and the first learner.
    others = set(range(min(roster.rows, default=len(sheet.rows)), len(sheet.rows))).difference(rows)
    numbers = range(max(map(len, sheet.rows)))
    return sheet.data(others, {one for one in numbers if one not in columns and not _is_needed(roster, one, columns)})


def _is_needed(roster: Roster, number: int, ours: Collection[int]) -> bool:
    """Return whether a column identifies learners, or the importer expects it."""
    layout = roster.layout
    if number in (*layout.ids, *layout.names):
        return True
    if layout.system == "Blackboard":
        # Notes, feedback and their formats follow their grade column.
        return _grade_before(layout, number) in (None, *ours)
    title = roster.sheet.value(layout.header, number).casefold()
    return title in ("integration id", "root account", "section", "end-of-line indicator")


def _grade_before(layout: Layout, number: int) -> int | None:
    return max((one.number for one in layout.grades if one.number <= number), default=None)
