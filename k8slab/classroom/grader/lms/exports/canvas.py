"""Canvas export: `Student,ID,SIS User ID,SIS Login ID,Section,HW1 (4711),...`, and a "Points Possible" row.

If the gradebook shows the names apart, `LastName,FirstName` replace `Student`.
"""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import Column, Layout, first, header_with, letters, numbers, points
from k8slab.classroom.grader.lms.sheet import Sheet

_ASSIGNMENT = re.compile(r".+\(\d+\)")


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Canvas gradebook, or None. An assignment's title ends in an ID in parentheses."""
    found = header_with(sheet, "student|lastname", "id", "section")
    if found is None:
        return None
    row, titles = found
    possible = next((each for each in range(row + 1, min(row + 4, len(sheet.rows))) if _is_possible(sheet, each)), None)
    grades = [
        Column(number, title, points(sheet.value(possible, number)) if possible else 0.0)
        for number, title in enumerate(cell.value.strip() for cell in sheet.rows[row])
        # A total of a grading period such as "(2026)" has "(read only)" as its points.
        if _ASSIGNMENT.fullmatch(title) and not (possible and sheet.value(possible, number).startswith("("))
    ]
    names = numbers(titles, "student") or numbers(titles, "firstname", "lastname")
    return Layout(
        system="Canvas",
        header=row,
        ids=numbers(titles, "id", "sis login id", "sis user id", "integration id"),
        names=names,
        person=first(titles, "sis login id", "sis user id", "id"),
        grades=tuple(grades),
        test_users=tuple(_test_students(sheet, row, titles, names)),
    )


def _test_students(sheet: Sheet, header: int, titles: dict[str, int], names: tuple[int, ...]) -> list[int]:
    """Return the rows of the Student View's user, who has no SIS ID. In other languages, only its login shows it."""
    rows = [row for row in range(header + 1, len(sheet.rows)) if sheet.value(row, titles["id"])]
    hashed = [row for row in rows if re.fullmatch("[0-9a-f]{40}", sheet.value(row, titles.get("sis login id")))]
    found = []
    for row in rows:
        name = " ".join(sheet.value(row, column) for column in names)
        is_test = name in ("Student, Test", "Test Student") or hashed == [row]
        if is_test and not sheet.value(row, titles.get("sis user id")):
            found.append(row)
    return found


def _is_possible(sheet: Sheet, row: int) -> bool:
    return any(letters(cell.value) == "pointspossible" for cell in sheet.rows[row])
