"""Blackboard's Grade Center export: `"Last Name","First Name","Username",...,"HW1 [Total Pts: 100 Score] |1344236"`."""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import Column, Layout, first, header_with, numbers, points
from k8slab.classroom.grader.lms.sheet import Sheet

_ASSIGNMENT = re.compile(r"(.+?)\s*(?:\[[^\]]*?([\d.,]+)?[^\]\d]*\])?\s*\|\s*\d+")


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Grade Center export, or None. A grade column's title ends in `|` and an ID."""
    found = header_with(sheet, "last name", "first name", "username")
    if found is None:
        return None
    row, titles = found
    matches = [(number, _ASSIGNMENT.fullmatch(cell.value)) for number, cell in enumerate(sheet.rows[row])]
    return Layout(
        system="Blackboard",
        header=row,
        ids=numbers(titles, "username", "student id"),
        names=numbers(titles, "first name", "last name"),
        person=first(titles, "username"),
        grades=tuple(Column(number, match[0], points(match[2] or "")) for number, match in matches if match),
        feedback=first(titles, "feedback to learner", "feedback to user"),
    )
