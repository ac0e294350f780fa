"""Where a learning system's list keeps learners, grades and feedback."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from typing import NamedTuple

from k8slab.grader.gradebook.sheet import Sheet


class Column(NamedTuple):
    """A column for grades: its number, its title, and the most points that it takes (0: not known)."""

    number: int
    title: str
    maximum: float = 0.0


class Layout(NamedTuple):
    """The columns of a list, by number. ``ids`` identify a learner, the first most surely; ``names`` make up a name.

    ``person`` is the column that stays the same in every exercise. Other columns say for each learner how many points
    there are (``maximum``), whether the grade may be changed (``open``), and when something was handed in (``when``).
    ``key`` makes the first id what the system's downloads say.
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


#: A system's file: its name and what finds a layout in a table, or nothing.
Finder = Callable[[Sheet], Layout | None]


def header_with(sheet: Sheet, *needed: str) -> tuple[int, dict[str, int]] | None:
    """The first row with all these titles, and the number of each title in it, in lower case."""
    for row in range(min(len(sheet.rows), 10)):
        titles: dict[str, int] = {}
        for number in range(len(sheet.rows[row])):
            title = " ".join(unicodedata.normalize("NFKC", sheet.value(row, number)).lower().split())
            titles.setdefault(title, number)
        if all(any(title in titles for title in one.split("|")) for one in needed):
            return row, titles
    return None


def numbers(titles: dict[str, int], *wanted: str) -> tuple[int, ...]:
    """The numbers of those of the wanted titles that are there, in this order."""
    return tuple(titles[title] for title in wanted if title in titles)


def first(titles: dict[str, int], *wanted: str) -> int | None:
    """The number of the first of the wanted titles that is there."""
    return next(iter(numbers(titles, *wanted)), None)


def points(text: str) -> float:
    """A number as people and systems write it, or 0.

    >>> points("10.00"), points("10,5"), points("")
    (10.0, 10.5, 0.0)
    """
    match = re.fullmatch(r"\s*(\d+)(?:[.,](\d+))?\s*", unicodedata.normalize("NFKC", text))
    return float(f"{match[1]}.{match[2] or 0}") if match else 0.0
