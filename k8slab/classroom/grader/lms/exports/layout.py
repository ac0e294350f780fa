"""Layout of a gradebook export: the columns for learners, grades and feedback."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from typing import NamedTuple

from k8slab.classroom.grader.lms.sheet import Sheet


class Column(NamedTuple):
    """A grade column: its index, its title, and its maximum points (0 if unknown)."""

    number: int
    title: str
    maximum: float = 0.0


class Layout(NamedTuple):
    """The column indexes of an export.

    ``ids`` are the columns that identify a learner, most reliable first, and ``names`` are the parts of the name.

    ``person`` is the ID column that is the same for every exercise. Other columns hold each learner's maximum points
    (``maximum``), whether the grade may be changed (``open``), and the submission time (``when``). ``key`` converts the
    first ID to the form used in the system's downloads.
    """

    system: str
    header: int
    ids: tuple[int, ...]
    names: tuple[int, ...] = ()
    person: int | None = None
    grades: tuple[Column, ...] = ()
    feedback: int | None = None
    maximum: int | None = None
    open: int | None = None
    when: int | None = None
    key: Callable[[str], str] = str


#: A function that returns one system's layout for a table, or None if the table does not match.
Finder = Callable[[Sheet], Layout | None]


def header_with(sheet: Sheet, *needed: str) -> tuple[int, dict[str, int]] | None:
    """Return the first row that has all these titles, and a map of its lowercase titles to columns."""
    for row in range(min(len(sheet.rows), 10)):
        titles = titles_in(sheet, row)
        if all(any(title in titles for title in one.split("|")) for one in needed):
            return row, titles
    return None


def titles_in(sheet: Sheet, row: int) -> dict[str, int]:
    """Return a map of a row's lowercase titles to their columns."""
    titles: dict[str, int] = {}
    for number in range(len(sheet.rows[row])):
        titles.setdefault(" ".join(unicodedata.normalize("NFKC", sheet.value(row, number)).lower().split()), number)
    return titles


def numbers(titles: dict[str, int], *wanted: str) -> tuple[int, ...]:
    """Return the column indexes of the wanted titles that exist, in the given order."""
    return tuple(titles[title] for title in wanted if title in titles)


def first(titles: dict[str, int], *wanted: str) -> int | None:
    """Return the column index of the first wanted title that exists, or None."""
    return next(iter(numbers(titles, *wanted)), None)


def points(text: str) -> float:
    """Parse a number with a decimal point or comma. Return 0 if it is invalid.

    >>> points("10.00"), points("10,5"), points("")
    (10.0, 10.5, 0.0)
    """
    match = re.fullmatch(r"\s*(\d+)(?:[.,](\d+))?\s*", unicodedata.normalize("NFKC", text))
    return float(f"{match[1]}.{match[2] or 0}") if match else 0.0
