"""Blackboard's Grade Center export: `"Last Name","First Name","Username",...,"HW1 [Total Pts: 100 Score] |1344236"`.

Ultra's gradebook has the same columns. The titles are localized, and a file named `.xls` is UTF-16 text with tabs.
"""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import (
    HEADER_ROWS,
    Column,
    Layout,
    first,
    header_with,
    numbers,
    points,
    titles_in,
)
from k8slab.classroom.grader.lms.sheet import Sheet

_ASSIGNMENT = re.compile(r"(.+?)\s*(?:\[[^\]]*?([\d.,]+)?[^\]\d]*\])?\s*\|\s*\d+")
#: Blackboard calculates a column whose maximum is "up to" a number, and takes no grades for it.
_CALCULATED = re.compile(r"\[Total Pts: up to [^\]]*\]\s*\|")
_FIRST_TITLES = "last name", "first name", "username", "student id"


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Grade Center export, or None. A grade column's title ends in `|` and an ID."""
    found = header_with(sheet, "last name", "first name", "username") or _localized_header(sheet)
    if found is None:
        return None
    row, titles = found
    matches = [(number, _ASSIGNMENT.fullmatch(cell.value.strip())) for number, cell in enumerate(sheet.rows[row])]
    # Other lists have names and usernames too.
    if not any(match for _, match in matches) and not numbers(titles, "last access", "availability"):
        return None
    rows = range(row + 1, len(sheet.rows))
    return Layout(
        system="Blackboard",
        header=row,
        ids=numbers(titles, "username", "student id"),
        names=numbers(titles, "first name", "last name"),
        person=first(titles, "username"),
        grades=tuple(
            Column(number, match[0], _maximum(match[2] or ""))
            for number, match in matches
            if match and not _CALCULATED.search(match[0])
        ),
        feedback=first(titles, "feedback to learner", "feedback to user"),
        test_users=tuple(one for one in rows if sheet.value(one, titles["username"]).endswith("_previewuser")),
    )


def _localized_header(sheet: Sheet) -> tuple[int, dict[str, int]] | None:
    """Return the row with a grade column's title, and English titles for the columns before the first of those."""
    for row, cells in enumerate(sheet.rows[:HEADER_ROWS]):
        grades = [number for number, cell in enumerate(cells) if re.search(r"\]\s*\|\s*\d+$", cell.value)]
        if grades and grades[0] >= 3:
            english = {title: number for number, title in enumerate(_FIRST_TITLES[: grades[0]])}
            return row, english | titles_in(sheet, row)
    return None


def _maximum(text: str) -> float:
    """Parse the points in a title, which have a separator for thousands.

    >>> _maximum("1,000"), _maximum("1,250.5"), _maximum("12,5")
    (1000.0, 1250.5, 12.5)
    """
    return points(re.sub(r",(?=\d{3}\b)", "", text))
