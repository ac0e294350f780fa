"""Moving and discarding leftovers, for the pages and for ``k8slab leftovers``. All writes need a change."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.leftovers import Leftover
from k8slab.classroom.grader.record.standings import Standing, Standings, submission_of
from k8slab.classroom.grader.record.values import ManualPoints
from k8slab.errors import K8sLabError


class Target(NamedTuple):
    """A check or a criterion to which a leftover can move. Without a ``check``, points add to the exercise's."""

    exercise: str
    check: str
    title: str
    maximum: float


def targets_of(standings: Standings, one: Standing) -> list[Target]:
    """Return the places in a learner's mark that can take manual points."""
    found = []
    for part in one.parts:
        outline = standings.outlines[part.exercise]
        tests = part.result.tests if part.result else []
        found += [Target(part.exercise, test["name"], test["title"], test["max_score"]) for test in tests]
        found.append(Target(part.exercise, "", outline.title, outline.points))
    return found


def move(
    book: Gradebook, standings: Standings, one: Standing, leftover: Leftover, target: Target, *, is_seen: bool
) -> None:
    """Give a leftover to another check. Raises K8sLabError if its points do not fit there.

    Unless the marker has seen this learner's result (``is_seen``), a different score on that check needs attention.
    """
    row, key = leftover.row, Key(target.exercise, one.learner, target.check)
    present = book.get(values.MARK, key) or ManualPoints()
    if row.points is not None and target.check and not 0 <= row.points <= round(target.maximum, 2):
        raise K8sLabError(
            f'{one.learner} has {row.points:g} points left over, but "{target.title}" takes from 0 to '
            f"{target.maximum:g}: change these points first, or choose another check"
        )
    if row.points is not None and present.points is not None and (row.points != present.points or not target.check):
        raise K8sLabError(f'{one.learner} already has manual points for "{target.title}": clear one of the two first')
    old = None if leftover.is_from_table else book.get(values.MARK, Key(row.assignment, one.learner, row.check))
    verdict = standings.verdict(one, key)
    if row.points is None:
        verdict = present.verdict or verdict
    elif old and old.verdict and target.check and not is_seen:
        # Another check has another message, so only the score is compared.
        verdict = old.verdict.partition("#")[0]
    comment = "\n".join(dict.fromkeys(filter(None, (present.comment, row.comment))))
    points = present.points if row.points is None else row.points
    discard(book, standings, one, leftover)
    book.put(values.MARK, key, ManualPoints(points, comment, submission_of(one.parts, target.exercise), verdict))


def discard(book: Gradebook, standings: Standings, one: Standing, leftover: Leftover) -> None:
    """Remove a leftover. A row of the table stays in its file, and is recorded as settled."""
    if leftover.is_from_table:
        key = Key(standings.assignment.name, one.learner)
        book.put(values.ACCEPTED, key, [*(book.get(values.ACCEPTED, key) or ()), leftover.id])
    else:
        book.put(values.MARK, Key(leftover.row.assignment, one.learner, leftover.row.check), None)
