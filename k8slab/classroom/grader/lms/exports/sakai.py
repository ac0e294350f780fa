"""Sakai's `grades.csv`: two introductory lines, then `"Display ID","ID","Last Name","First Name","grade",...`."""

from __future__ import annotations

from k8slab.classroom.grader.lms.exports.layout import Column, Layout, first, header_with, numbers
from k8slab.classroom.grader.lms.sheet import Sheet


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Sakai `grades.csv`, or None."""
    found = header_with(sheet, "display id", "id", "grade")
    if found is None:
        return None
    row, titles = found
    return Layout(
        system="Sakai",
        header=row,
        ids=numbers(titles, "display id", "id"),
        names=numbers(titles, "first name", "last name"),
        person=first(titles, "display id"),
        grades=(Column(titles["grade"], sheet.value(0, 0) if row else "grade"),),
    )
