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
    """A list, and the newest change before it came. ``subject`` is that of an upload's page, or None for a command."""

    listed: ClassList
    downloaded: int = 0
    subject: str | None = None


def read_excused(book: Gradebook, subjects: list[str]) -> set[str]:
    """Return the learners who are excused from an assignment. The instructor's choice overrules a list."""
    entries = sorted(book.all(values.EXCUSED, subjects).items(), key=lambda one: one[0].item != _LISTED)
    choices = {key.learner: is_excused for key, is_excused in entries}
    return {learner for learner, is_excused in choices.items() if is_excused}


def follow_lists(book: Gradebook, sources: Iterable[Source], chosen: Mapping[str, str] | None = None) -> None:
    """Give and end excuses as some lists say, within a change. A later list overrules an earlier one.

    ``chosen`` is as in `GradeColumns`.
    """
    columns, cells = GradeColumns(book, read_definitions(book), chosen), dict[Key, bool]()
    for source in sources:
        for title, found in _cells(book, columns, source):
            # A command's list is not stored, so a note keeps older uploads from overruling it.
            of_command = int(book.note(f"excuses in {title}") or 0)
            if source.subject is None:
                book.set_note(f"excuses in {title}", str(max(of_command, source.downloaded)))
            if source.subject is None or source.downloaded >= of_command:
                cells |= found
    given = set(book.keys(values.EXCUSED))
    for key, is_excused in cells.items():
        if is_excused != (key in given):
            book.put(values.EXCUSED, key, is_excused or None)


def forget_list(book: Gradebook, source: Source) -> None:
    """End the excuses that a list gives, within a change."""
    for _, cells in _cells(book, GradeColumns(book, read_definitions(book)), source):
        for key in (key for key, is_excused in cells.items() if is_excused):
            book.put(values.EXCUSED, key, None)


def _cells(book: Gradebook, columns: GradeColumns, source: Source) -> Iterator[tuple[str, dict[Key, bool]]]:
    """Yield the title of each assignment's column, with the excuses that it can give and whether it does."""
    (roster,) = source.listed.rosters
    if roster.layout.system != "Canvas":
        return
    listed = zip(ids_in(book, source.listed), source.listed.learners, strict=True)
    rows = {learner: one.rows[0].number for learner, one in listed if learner}
    numbers = {column.title: column.number for column in roster.layout.grades}
    for one in columns.definitions:
        if title := columns.title_in(roster, one, is_own_list=source.subject in one.subjects):
            excused = {each for each, row in rows.items() if roster.sheet.value(row, numbers[title]).upper() == "EX"}
            # The first exercise has the excuse, because an assignment's name can change. Another may have been first.
            keys = (Key(subject, learner, _LISTED) for subject in one.subjects for learner in rows)
            yield title, {key: key.learner in excused and key.subject == one.subjects[0] for key in keys}
