"""Excuses from an assignment: the instructor's, and those that Canvas's lists give with `EX`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import column_of, read_definitions
from k8slab.classroom.grader.record.people import ids_in

#: The item of an excuse that a list has given.
_LISTED = "list"


def read_excused(book: Gradebook, subjects: list[str]) -> set[str]:
    """Return the learners who are excused from an assignment. The instructor's choice overrules a list."""
    entries = sorted(book.all(values.EXCUSED, subjects).items(), key=lambda one: one[0].item != _LISTED)
    choices = {key.learner: is_excused for key, is_excused in entries}
    return {learner for learner, is_excused in choices.items() if is_excused}


def follow_lists(book: Gradebook, lists: Iterable[tuple[str, ClassList]]) -> None:
    """Give and end excuses as some lists say, within a change. A later list overrules an earlier one.

    Each list comes with the subject that it is for, or with "" if it is for all.
    """
    cells = {key: is_excused for subject, listed in lists for key, is_excused in _cells(book, subject, listed)}
    for key, is_excused in cells.items():
        book.put(values.EXCUSED, key, is_excused or None)


def forget_list(book: Gradebook, subject: str, listed: ClassList) -> None:
    """End the excuses that a list gives, within a change."""
    for key, is_excused in _cells(book, subject, listed):
        if is_excused:
            book.put(values.EXCUSED, key, None)


def _cells(book: Gradebook, subject: str, listed: ClassList) -> Iterator[tuple[Key, bool]]:
    """Yield the key of each excuse that a list can give, and whether it does."""
    (roster,) = listed.rosters
    if roster.layout.system != "Canvas":
        return
    definitions, ids = read_definitions(book), ids_in(book, listed)
    numbers = {column.title: column.number for column in roster.layout.grades}
    for one in definitions:
        # The only column of an assignment's own list gets its marks, whatever its title is.
        is_only = subject and len(numbers) == 1
        title = next(iter(numbers)) if is_only else column_of(book, roster, one.assignment, definitions)
        if title and subject in ("", *one.subjects):
            for learner, row in zip(ids, listed.learners, strict=True):
                if learner:
                    cell = roster.sheet.value(row.rows[0].number, numbers[title])
                    # The first exercise is the subject, because an assignment's name can change.
                    yield Key(one.subjects[0], learner, _LISTED), cell.upper() == "EX"
