"""Brightspace's grades export: `OrgDefinedId,Username,...,HW1 Points Grade <Numeric MaxPoints:10>,...`.

Each ID starts with `#`, and the last column, `End-of-Line Indicator`, has only that character.
"""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import Column, Layout, first, header_with, numbers, points
from k8slab.classroom.grader.lms.sheet import Sheet

_ITEM = re.compile(r"(.+?) Points Grade(?: <Numeric MaxPoints:([\d.,]+).*>)?", re.IGNORECASE)
_NO_NAMES = "Brightspace's downloads have only the learners' names: export the grades with Last Name and First Name"


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Brightspace grades export, or None. Only numeric grade items take points."""
    found = header_with(sheet, "orgdefinedid|org defined id|username")
    if found is None:
        return None
    row, titles = found
    items = [(number, _ITEM.fullmatch(sheet.value(row, number))) for number in range(len(sheet.rows[row]))]
    grades = tuple(Column(number, item[1], points(item[2] or "")) for number, item in items if item)
    if not grades and "end-of-line indicator" not in titles:
        return None
    ids = "username", "orgdefinedid", "org defined id", "email"
    names = numbers(titles, "first name", "last name")
    return Layout(
        system="Brightspace",
        header=row,
        ids=numbers(titles, *ids),
        names=names,
        person=first(titles, *ids),
        grades=grades,
        id_prefix="#",
        warnings=() if names else (_NO_NAMES,),
    )
