"""The marks of a whole term as a table of learners by assignments."""

from __future__ import annotations

import csv
import io
import math
from datetime import UTC, datetime
from typing import NamedTuple

from k8slab.grader.assignment_rules import Assignment
from k8slab.grader.record import standings as states
from k8slab.grader.record.database import Gradebook
from k8slab.grader.record.definitions import read_definitions
from k8slab.grader.record.standings import Standing, Standings
from k8slab.grader.record.tables import NEWEST_BATCH
from k8slab.grader.record.values import Definition
from k8slab.grader.reports.plaintext import as_text

#: The state of missing work before the learner's deadline.
NOT_DUE = "not due"


class Cell(NamedTuple):
    """A learner's state in an assignment, with their points unless those are withheld."""

    state: str
    score: float | None = None
    is_late: bool = False


class Column(NamedTuple):
    """An assignment with its maximum (0 if that is unknown) and its cells by learner."""

    assignment: Assignment
    maximum: float
    cells: dict[str, Cell]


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
        return any(cell.score is None and cell.state not in (states.MISSING, NOT_DUE) for cell in self.cells)


class Table(NamedTuple):
    """The columns and rows of a term."""

    columns: list[Column]
    rows: list[Row]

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
    if one.state == states.MISSING and (late := one.parts[0].late) and not late.days_late(datetime.now(UTC)):
        return Cell(NOT_DUE)
    grade = one.grade
    return Cell(one.state, grade.score if grade else None, one.is_late)


class Cached(NamedTuple):
    """A column with its learners' names, what it was computed from, and the timestamp of its next deadline."""

    column: Column
    names: dict[str, str]
    inputs: object
    expires: float


def _computed(book: Gradebook, definition: Definition, learners: dict[str, str], inputs: object) -> Cached:
    standings, cells, expires = Standings(book, definition, learners), {}, math.inf
    for one in map(standings.of, standings.names):
        cells[one.learner] = cell_of(one)
        if cells[one.learner].state == NOT_DUE and (late := one.parts[0].late):
            expires = min(expires, late.moment.timestamp())
    column = Column(definition.assignment._replace(late=standings.late), standings.maximum, cells)
    return Cached(column, standings.names, inputs, expires)


def read_table(book: Gradebook, learners: dict[str, str], cache: dict[str, Cached]) -> Table:
    """Return the table of a gradebook. ``learners`` is from `read_learners`, and ``cache`` keeps unchanged columns."""
    columns, names = [], dict(learners)
    for definition in read_definitions(book):
        # The subject "" has the values of the whole term, such as the rows of `by-hand.csv`.
        changes = [book.latest_of(subject) for subject in ("", *definition.subjects)]
        inputs, name = (definition, learners, changes, book.note(NEWEST_BATCH)), definition.assignment.name
        known = cache.get(name)
        if known is None or known.inputs != inputs or known.expires <= datetime.now(UTC).timestamp():
            known = cache[name] = _computed(book, definition, learners, inputs)
        columns.append(known.column)
        names |= known.names
    absent, order = Cell(states.MISSING), sorted(names, key=lambda one: ((names[one] or one).casefold(), one))
    return Table(columns, [Row(one, names[one], [each.cells.get(one, absent) for each in columns]) for one in order])
