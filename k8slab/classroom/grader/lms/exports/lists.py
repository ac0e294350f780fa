"""Rosters without a grade column: from Gradescope, GitHub Classroom, nbgrader, or the instructor."""

from __future__ import annotations

from k8slab.classroom.grader.lms.exports.layout import Layout, first, header_with, numbers
from k8slab.classroom.grader.lms.sheet import Sheet

_IDS = (
    *("student_id", "sid", "username", "login", "login_id", "identifier", "id", "id number"),
    *("email", "email address", "github_username"),
    *("student id", "student number", "e-mail", "matrikelnummer", "学号", "學號", "学籍番号"),
)
_NAMES = (
    *(("first name", "last name"), ("first_name", "last_name"), ("first name", "surname")),
    *(("name",), ("full name",), ("姓名",), ("氏名",)),
)


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of any table with a column that identifies learners, or None."""
    found = header_with(sheet, "|".join(_IDS))
    if found is None:
        return None
    row, titles = found
    names = next((one for one in (numbers(titles, *pair) for pair in _NAMES) if one), ())
    return Layout("list", row, numbers(titles, *_IDS), names, first(titles, *_IDS))
