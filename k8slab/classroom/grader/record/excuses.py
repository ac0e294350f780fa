"""Excuses from an assignment: the instructor's, and those that Canvas's lists give with `EX`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.grade_columns import GradeColumns
from k8slab.classroom.grader.record.people import ids_in

#: The item of an excuse that a list has given.
_LISTED = "list"


class Source(NamedTuple):
    """A list, and the subject whose own list it is, if any. It leaves the excuses that are newer than ``added``."""

    listed: ClassList
    subject: str = ""
    added: int | None = None


def read_excused(book: Gradebook, subjects: list[str]) -> set[str]:
    """Return the learners who are excused from an assignment. The instructor's choice overrules a list."""
    entries = sorted(book.all(values.EXCUSED, subjects).items(), key=lambda one: one[0].item != _LISTED)
    choices = {key.learner: is_excused for key, is_excused in entries}
    return {learner for learner, is_excused in choices.items() if is_excused}


def follow_lists(book: Gradebook, sources: Iterable[Source], chosen: Mapping[str, str] | None = None) -> None:
    """Give and end excuses as some lists say, within a change. A later list overrules an earlier one.

    ``chosen`` is as in `GradeColumns`.
    """
    columns = GradeColumns(book, read_definitions(book), chosen)
    changed = book.all_changed(values.EXCUSED, [subject for one in columns.definitions for subject in one.subjects])
    cells = {
        key: is_excused
        for source in sources
        for key, is_excused in _cells(book, columns, source)
        if source.added is None or changed.get(key, 0) <= source.added
    }
    for key, is_excused in cells.items():
        if is_excused or key in changed:
            book.put(values.EXCUSED, key, is_excused or None)


def forget_list(book: Gradebook, source: Source) -> None:
    """End the excuses that a list gives, within a change."""
    for key, is_excused in _cells(book, GradeColumns(book, read_definitions(book)), source):
        if is_excused:
            book.put(values.EXCUSED, key, None)


def _cells(book: Gradebook, columns: GradeColumns, source: Source) -> Iterator[tuple[Key, bool]]:
    """Yield the key of each excuse that a list can give, and whether it does."""
    (roster,) = source.listed.rosters
    if roster.layout.system != "Canvas":
        return
    rows = [
        (learner, one.rows[0].number)
        for learner, one in zip(ids_in(book, source.listed), source.listed.learners, strict=True)
        if learner
    ]
    numbers = {column.title: column.number for column in roster.layout.grades}
    for one in columns.definitions:
        title = columns.title_in(roster, one, is_own_list=source.subject in one.subjects)
        for learner, row in rows if title else ():
            is_excused = roster.sheet.value(row, numbers[title]).upper() == "EX"
            # The first exercise has the excuse, because an assignment's name can change. Another may have been first.
            for subject in one.subjects:
                yield Key(subject, learner, _LISTED), is_excused and subject == one.subjects[0]
