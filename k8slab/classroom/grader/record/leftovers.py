"""Leftovers: manual points and comments for a check that a learner's result no longer has.

They count for nothing, so the learner's mark waits until a person moves or discards them (`leftover_actions.py`).
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.model.result import UNDECIDED, Result
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.manual_points import PLACE, ManualRow


class Leftover(NamedTuple):
    """Manual points or a comment without a check. ``title`` is the last one that the check had."""

    row: ManualRow
    title: str

    @property
    def is_from_table(self) -> bool:
        """Whether it is a row of ``by-hand.csv``, which k8slab never edits."""
        return self.row.place != PLACE

    @property
    def id(self) -> str:
        """A text that changes with the points and the comment, so that a person settles exactly what they saw."""
        return _id(self.row)

    @property
    def content(self) -> str:
        """What the marker has given, in words."""
        points = self.row.points
        amount = "" if points is None else f"{points:g} manual point{'s' * (points != 1)}"
        return " and ".join(filter(None, (amount, self.row.comment and "a comment")))

    @property
    def warning(self) -> GradingWarning:
        """The reason why the mark waits."""
        source = f" in {self.row.place}" if self.is_from_table else ""
        text = f'Left over: {self.content}{source} for the check "{self.title}", which the result does not have.'
        return GradingWarning(Cause.LEFTOVER, text, (self.row.student,))


def _id(row: ManualRow) -> str:
    content = row.place == PLACE, row.assignment, row.check, row.points, row.comment
    return f"leftover {hashlib.sha256(repr(content).encode()).hexdigest()[:12]}"


def find_leftovers(
    book: Gradebook,
    rows: Sequence[ManualRow],
    marks: Mapping[str, Result],
    outlines: Mapping[str, Outline],
    settled: Collection[str],
) -> list[Leftover]:
    """Return the leftovers among a learner's unused ``rows``, given their marks by exercise.

    ``settled`` has the IDs of the table's rows that a person has moved or discarded.
    """
    # The checks of an undecided result have not run yet, and the mark waits for them anyway.
    pending = [outlines[name] for name, one in marks.items() if one.verdict in (UNDECIDED, "error") and not one.tests]
    coming = {text for outline in pending for item in outline.checks for text in (item.name, item.title)}
    return [
        Leftover(row, _last_title(book, row, outlines))
        for row in rows
        if (row.points is not None or row.comment) and row.check not in coming and _id(row) not in settled
    ]


def _last_title(book: Gradebook, row: ManualRow, exercises: Collection[str]) -> str:
    for exercise in [row.assignment] if row.assignment in exercises else exercises:
        versions = book.versions(values.EXERCISE, Key(exercise))
        for _, outline in reversed(versions):
            for item in (*outline.checks, *outline.criteria) if outline else ():
                if item.name == row.check:
                    return item.title
    return row.check
