"""The marks of a whole term as a table of learners by assignments."""

from __future__ import annotations

import csv
import hashlib
import io
import sqlite3
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import NamedTuple

import msgspec

from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.intake.people import Person
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.classroom.grader.model.submission import same_id
from k8slab.classroom.grader.record import standings as states
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.attention import accepted_names
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.people import (
    SAME_NAME,
    merged_ids,
    possible_duplicates,
    read_people,
    read_proposals,
)
from k8slab.classroom.grader.record.standings import Standing, Standings
from k8slab.classroom.grader.record.tables import NEWEST_BATCH, login_answers, manual_rows, row_changes
from k8slab.classroom.grader.record.values import Definition
from k8slab.engine.cluster.build import version

#: The state of missing work before the learner's deadline.
NOT_DUE = "not due"
_WITHOUT_WORK = states.MISSING, NOT_DUE, states.EXCUSED
#: The key of the cell for the learners about whom an assignment has nothing.
_ANYONE_ELSE = ""


class Cell(NamedTuple):
    """A learner's state in an assignment, with their points unless those are withheld."""

    state: str
    score: float | None = None
    is_late: bool = False


class Column(NamedTuple):
    """An assignment with its maximum (0 if that is unknown), its cells by learner, and its weight if one is set."""

    assignment: Assignment
    maximum: float
    cells: dict[str, Cell]
    weight: float | None = None


class Row(NamedTuple):
    """A learner with a cell for each assignment. The total is provisional while a mark is withheld."""

    learner: str
    name: str
    cells: list[Cell]

    @property
    def total(self) -> float:
        """The sum of the learner's points."""
        return sum(cell.score or 0 for cell in self.cells)

    @property
    def is_provisional(self) -> bool:
        """Whether the learner has work without points."""
        return any(cell.score is None and cell.state not in _WITHOUT_WORK for cell in self.cells)

    def percentage(self, columns: Sequence[Column]) -> float | None:
        """Return the weighted share of the points, or None. Excused, withheld and undue assignments are left out."""
        earned = possible = 0.0
        for cell, column in zip(self.cells, columns, strict=True):
            if column.maximum and (cell.score is not None or cell.state == states.MISSING):
                weight = column.maximum if column.weight is None else column.weight
                earned, possible = earned + weight * (cell.score or 0) / column.maximum, possible + weight
        return 100 * earned / possible if possible else None


class Table(NamedTuple):
    """The columns and rows of a term. The rows of ``withdrawn`` learners are in no export."""

    columns: list[Column]
    rows: list[Row]
    withdrawn: list[Row]

    def totals_as_csv(self, persons: Mapping[str, Person]) -> bytes:
        """Return each learner's total and percentage, which are empty while a mark is withheld, and identifiers."""
        table = csv.writer(text := io.StringIO())
        table.writerow(["student_id", "name", "total", "percent", "other_ids"])
        for row in self.rows:
            numbers = (None, None) if row.is_provisional else (row.total, row.percentage(self.columns))
            others = " ".join(persons.get(row.learner, Person()).other_ids(row.learner))
            table.writerow([as_text(row.learner), as_text(row.name), *map(_number, numbers), as_text(others)])
        return text.getvalue().encode("utf-8-sig")

    def as_csv(self) -> bytes:
        """Return the table with two columns for each assignment: the points, and the state."""
        titles = [one.assignment.title + (f" ({one.maximum:g})" if one.maximum else "") for one in self.columns]
        pairs = [(title, f"{one.assignment.title}: state") for title, one in zip(titles, self.columns, strict=True)]
        table = csv.writer(text := io.StringIO())
        table.writerow(map(as_text, ["student_id", "name", *(name for pair in pairs for name in pair), "total"]))
        for row in self.rows:
            cells = [part for one in row.cells for part in (_number(one.score), one.state + ", late" * one.is_late)]
            total = "" if row.is_provisional else _number(row.total)
            table.writerow([as_text(row.learner), as_text(row.name), *cells, total])
        return text.getvalue().encode("utf-8-sig")


def _number(score: float | None) -> str:
    return "" if score is None else f"{round(score, 2):g}"


def cell_of(one: Standing) -> Cell:
    """Return the cell for a learner's standing."""
    if (
        one.state == states.MISSING
        and (late := one.parts[0].late)
        and not late.days_late(datetime.fromtimestamp(time.time(), UTC))
    ):
        return Cell(NOT_DUE)
    if one.state == states.MISSING and any(part.awaits_checks for part in one.parts):
        return Cell(states.UNGRADED)
    grade = one.grade
    return Cell(one.state, grade.score if grade else None, one.is_late)


class _Cached(NamedTuple):
    """A column, with the number of the newest change at that time, and the timestamp of its next deadline.

    ``inputs`` is a digest of what all its cells depend on. ``answers`` is from `_answers`, and ``groups`` are those
    of the assignment's page, or None if they have changed since the last grading.
    """

    column: Column
    change: int
    expires: float | None
    inputs: str
    answers: dict[str, list[str]]
    groups: dict[str, str] | None


def _answers(book: Gradebook) -> dict[str, list[str]]:
    """Return the instructor's answers about logins and names, which hold in all assignments, by learner."""
    logins = [(key.learner, f"{is_theirs} {key.item}") for key, is_theirs in book.all(values.LOGIN).items()]
    answers = defaultdict(list)
    for learner, answer in sorted([*logins, *accepted_names(book)]):
        answers[learner].append(answer)
    return dict(answers)


def _read_cache(book: Gradebook, note: str, inputs: str) -> _Cached | None:
    """Return the cached column, unless it has other inputs or a deadline has passed."""
    with suppress(msgspec.MsgspecError):
        cached = msgspec.json.decode(book.note(note), type=_Cached)
        if cached.inputs == inputs and (cached.expires is None or time.time() < cached.expires):
            return cached
    return None


def _outdated(book: Gradebook, subjects: Sequence[str], cached: _Cached, answers: dict[str, list[str]]) -> set[str]:
    """Return the learners whose entries have changed. "" stands for the entries of the assignment itself."""
    changed = {learner for kind, learner in book.changed_since(cached.change, subjects) if kind != values.WEIGHT.name}
    changed |= {learner for login, learner in merged_ids(book).items() if login in changed}
    return changed | {one for one in (*answers, *cached.answers) if answers.get(one) != cached.answers.get(one)}


def _teammates(learners: set[str], groups: Mapping[str, str]) -> set[str]:
    """Return the members of the groups that some learners are in."""
    names = {groups[learner] for learner in learners if learner in groups}
    return {learner for learner, group in groups.items() if group in names}


def _computed(standings: Standings, kept: Mapping[str, Cell]) -> tuple[Column, float | None]:
    """Return a column that reuses the ``kept`` cells, and the timestamp of its next deadline."""
    cells, deadlines = {}, []
    extended = (learner for some in standings.instructions.extensions.values() for learner in some)
    for learner in dict.fromkeys([_ANYONE_ELSE, *standings.names, *extended]):
        if learner in kept and kept[learner].state != NOT_DUE:
            cells[learner] = kept[learner]
            continue
        cells[learner] = cell_of(one := standings.of(learner))
        if cells[learner].state == NOT_DUE and (late := one.parts[0].late):
            deadlines.append(late.moment.timestamp())
    column = Column(standings.assignment._replace(late=standings.late), standings.maximum, cells)
    return column, min(deadlines, default=None)


def _column(
    book: Gradebook, definition: Definition, learners: dict[str, str], answers: dict[str, list[str]]
) -> tuple[Column, dict[str, str]]:
    """Return an assignment's column, and the note that caches it if that is outdated. A term has thousands of marks."""
    change, rows = book.latest(), manual_rows(book, definition.subjects)
    # Only the learners whom `by-hand.csv` names matter, so a new learner outdates no column.
    named = {same_id(row.student) for row in rows}
    learners = {learner: "" for learner in sorted(learners) if named and same_id(learner) in named}
    table = (rows, row_changes(book), book.note(NEWEST_BATCH)) if rows else None
    # The versions of a merged login keep their keys, so the merge changes no entry of theirs.
    merged = [
        pair for pair in sorted(merged_ids(book).items()) if book.all(values.VERSION, definition.subjects, pair[0])
    ]
    # A guess or an answer about one learner can withhold the marks of their whole group.
    doubts = read_proposals(book), list(login_answers(book).items())
    facts = version(), time.tzname, definition, table, learners, merged, doubts
    inputs = hashlib.sha256(msgspec.json.encode(facts)).hexdigest()
    note = f"column {definition.assignment.name}"
    cached = _read_cache(book, note, inputs)
    outdated = _outdated(book, definition.subjects, cached, answers) if cached else {""}
    if cached and not outdated:
        return cached.column, {}
    standings, kept = Standings(book, definition, learners), {}
    groups = None if standings.changed_groups else standings.page_groups
    if cached and "" not in outdated and cached.groups is not None and groups is not None:
        # In a group, one member's entries change the marks of all.
        outdated |= _teammates(outdated, cached.groups) | _teammates(outdated, groups)
        kept = {learner: cell for learner, cell in cached.column.cells.items() if learner not in outdated}
    column, expires = _computed(standings, kept)
    cached = _Cached(column, change, expires, inputs, answers, groups)
    return column, {note: msgspec.json.encode(cached).decode()}


def duplicates_in(book: Gradebook, table: Table) -> list[tuple[Row, Row, str]]:
    """Return the pairs of rows that may be one person's, with what they share.

    A shared name is no reason if both have handed in the same assignment, as two people would.
    """
    rows, found = {row.learner: row for row in (*table.rows, *table.withdrawn)}, []
    names = {learner: row.name for learner, row in rows.items()}
    for (first, second), shared in possible_duplicates(read_people(book), names).items():
        pairs = zip(rows[first].cells, rows[second].cells, strict=True)
        have_both_worked = any(
            one.state not in _WITHOUT_WORK and other.state not in _WITHOUT_WORK for one, other in pairs
        )
        if not (have_both_worked and shared == SAME_NAME):
            found.append((rows[first], rows[second], shared))
    return found


def read_table(book: Gradebook, learners: dict[str, str]) -> Table:
    """Return the table of a gradebook. ``learners`` is from `read_learners`."""
    answers = _answers(book)
    weights = {key.subject: weight for key, weight in book.all(values.WEIGHT).items()}
    columns, notes = [], dict[str, str]()
    for one in read_definitions(book):
        column, note = _column(book, one, learners, answers)
        columns.append(column._replace(weight=weights.get(one.assignment.name)))
        notes |= note
    with suppress(sqlite3.OperationalError):  # The marks can be read on a full disk too.
        book.set_notes(notes)
    names = {learner: "" for column in columns for learner in column.cells if learner != _ANYONE_ELSE} | learners
    rows = [
        Row(learner, names[learner], [column.cells.get(learner) or column.cells[_ANYONE_ELSE] for column in columns])
        for learner in sorted(names, key=lambda one: ((names[one] or one).casefold(), one))
    ]
    withdrawn = book.learners(values.WITHDRAWN)
    enrolled = [row for row in rows if row.learner not in withdrawn]
    return Table(columns, enrolled, [row for row in rows if row.learner in withdrawn])
