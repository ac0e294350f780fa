"""Moodle's offline grading worksheet: `Identifier,Full name,Email address,Status,Grade,Maximum grade,...`.

Column titles are in the language of the user who downloaded the file; English and German are supported. `Identifier`
holds "Participant 1234567".
"""

from __future__ import annotations

import re

from k8slab.classroom.grader.lms.exports.layout import Column, Layout, first, header_with, numbers
from k8slab.classroom.grader.lms.sheet import Sheet

_ID = "identifier", "id"
_NAME = "full name", "vollständiger name"
_MAIL = "email address", "e-mail-adresse"
_GRADE = "grade", "bewertung"
_MOST = "maximum grade", "bestwertung"
_OPEN = "grade can be changed", "bewertung kann geändert werden"
_WHEN = "last modified (submission)", "zuletzt geändert (abgabe)"
_FEEDBACK = "feedback comments", "feedback als kommentar"


def layout(sheet: Sheet) -> Layout | None:
    """Return the layout of a Moodle grading worksheet, or None."""
    found = header_with(sheet, "|".join(_ID), "|".join(_GRADE), "|".join(_MOST))
    if found is None:
        return None
    row, titles = found
    grade = first(titles, *_GRADE)
    return Layout(
        system="Moodle",
        header=row,
        ids=numbers(titles, *_ID, *_MAIL, "id number", "username"),
        names=numbers(titles, *_NAME),
        person=first(titles, *_MAIL, "username", "id number"),
        grades=(Column(grade, sheet.value(row, grade)),),
        feedback=first(titles, *_FEEDBACK),
        maximum=first(titles, *_MOST),
        open=first(titles, *_OPEN),
        when=first(titles, *_WHEN),
        key=lambda participant: re.sub(r"\D+", "", participant),
    )
