"""Canvas export: `Student,ID,SIS User ID,SIS Login ID,Section,HW1 (4711),...`, and a "Points Possible" row."""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import Column, Layout, first, header_with, numbers, points
from k8slab.classroom.grader.lms.sheet import Sheet

_ASSIGNMENT = re.compile(r".+\(\d+\)")


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Canvas gradebook, or None. An assignment's title ends in an ID in parentheses."""
    found = header_with(sheet, "student", "id", "section")
    if found is None:
        return None
    row, titles = found
    possible = next((each for each in range(row + 1, min(row + 4, len(sheet.rows))) if _is_possible(sheet, each)), None)
    grades = [
        Column(number, cell.value, points(sheet.value(possible, number)) if possible else 0.0)
        for number, cell in enumerate(sheet.rows[row])
        if _ASSIGNMENT.fullmatch(cell.value)
    ]
    return Layout(
        system="Canvas",
        header=row,
        ids=numbers(titles, "id", "sis login id", "sis user id", "integration id"),
        names=numbers(titles, "student"),
        person=first(titles, "sis login id", "sis user id", "id"),
        grades=tuple(grades),
    )


def _is_possible(sheet: Sheet, row: int) -> bool:
    return sheet.value(row, 0).lower() == "points possible"
