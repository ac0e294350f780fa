"""The marks of one batch, as its files list them.

Unlike the standings, they include results that do not count, such as a learner's worse one, or one that a newer batch
has replaced.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.model.result import Result, best, who
from k8slab.classroom.grader.model.submission import is_same_login, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, about
from k8slab.classroom.grader.record import resubmissions, tables, values
from k8slab.classroom.grader.record.assignment_total import incomplete
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.lateness import unknown_times
from k8slab.classroom.grader.record.manual_points import ByHand, ManualRow
from k8slab.classroom.grader.record.marks import MarkRules, mark_of, total_mark
from k8slab.classroom.grader.run.graded_batch import GradedBatch, StoredResult


class BatchMarks(NamedTuple):
    """The mark for each result, then those with only manual points, and then the totals.

    ``listed`` has the same without the attempts that do not count. ``details`` has the file of each mark's `Details`.
    """

    marks: list[Result]
    listed: list[Result]
    details: dict[str, str]
    rules: MarkRules
    warnings: list[GradingWarning]


def marks_of_batch(
    book: Gradebook, batch: GradedBatch, order: Order, table: Sequence[ManualRow], has_totals: bool
) -> BatchMarks:
    """Return the marks of a stored batch. ``table`` has the imported rows of manual points that are for this batch."""
    rules = MarkRules.of_exercises(book, batch.exercises)
    rows = tables.with_current_ids(book, rules.subjects, table)
    warnings = [
        row.warning(f"{row.place}: {typed.student} was read as {row.student}; change the row to that ID")
        for typed, row in zip(table, rows, strict=True)
        if not is_same_login(typed.student, row.student)
    ]
    # A learner whose result is in another batch gets their manual points there.
    elsewhere = book.learners(values.RESULT, rules.subjects) - {one.result.student for one in batch.results}
    rows += [row for learner in rules.points if learner not in elsewhere for row in rules.page_rows(learner)]
    by_hand = ByHand(rows, order.unlimited_points, not order.by_hand_after_penalty)
    mark = partial(mark_of, rules=rules, by_hand=by_hand, has_total=has_totals)

    results = {one.result.learner: _counted(one, rules, warnings) for one in batch.results}
    marks = list(map(mark, results.values()))
    more = _only_manual(marks, batch.missing, rules, by_hand, mark, warnings)
    listed = [*(best(marks) if batch.has_every_attempt else marks), *more]
    totals = [total_mark(parts, rules, by_hand) for parts in _parts_of_totals(listed)]
    timed = (one for one in listed if one.exercise and rules.deadline(one.exercise, results.get(one.learner)))
    warnings += [*incomplete(totals), *by_hand.warnings(), *unknown_times(timed)]
    details = {learner: one.details for learner, one in results.items()}
    return BatchMarks([*marks, *more, *totals], [*listed, *totals], details, rules, warnings)


def _counted(stored: StoredResult, rules: MarkRules, warnings: list[GradingWarning]) -> StoredResult:
    """Return a result, or the version from an earlier batch that counts in its place, with a warning about that."""
    newest = stored.result
    late = rules.own_deadline(newest.exercise, newest.student, stored) if stored.earlier else None
    if (counted := resubmissions.counted(stored, late)) is stored:
        return stored
    text = f"The work of {who(newest)} is too late to earn points, so that of {counted.result.origin.when} counts."
    warnings.append(about(newest, Cause.OTHER, text))
    return replace(counted, result=replace(counted.result, learner=newest.learner))


def _only_manual(
    marks: list[Result],
    missing: dict[str, str],
    rules: MarkRules,
    by_hand: ByHand,
    mark: Callable[[StoredResult], Result],
    warnings: list[GradingWarning],
) -> list[Result]:
    """Return the marks of the learners who have manual points but no submission, and add warnings about them."""
    ids = {same_id(student): student for student in missing}
    # Points for a total need one result, for which the assignment's first exercise serves.
    known = {same_id(one.assignment.name): next(iter(one.assignment.weights)) for one in rules.definitions.values()}
    known |= {same_id(name): name for name in rules.definitions}
    graded = {one.part_of or one.exercise for one in marks} - {""}
    only = graded.pop() if len(graded) == 1 else ""
    served = {row for one in marks for row in by_hand.rows_for(one)}
    names, made = {one.learner.casefold() for one in marks}, []
    for row in by_hand.rows:
        if row in served or not (row.assignment or only) or same_id(row.assignment or only) not in known:
            continue
        exercise = known[same_id(row.assignment or only)]
        student = row.student if row.student in missing else ids.get(same_id(row.student), row.student)
        if student not in missing:
            whole = row.assignment or only
            warnings.append(
                row.warning(f"{row.place}: {student} has no submission for {whole}; check that the ID is right")
            )
        stored = rules.without_submission(exercise, student, missing.get(student, ""))
        while stored.result.learner.casefold() in names:
            stored.result.learner += "-by-hand"
        names.add(stored.result.learner.casefold())
        made.append(mark(stored))
        served.update(by_hand.rows_for(made[-1]))
    return made


def _parts_of_totals(marks: list[Result]) -> list[dict[str, Result]]:
    """Return each learner's best marks by exercise, for each assignment with a total."""
    found: dict[tuple[str, str], dict[str, Result]] = defaultdict(dict)
    for one in sorted(marks, key=lambda one: (one.rank, one.verdict == "graded")):
        if one.part_of:
            found[one.part_of, one.student][one.exercise] = one
    return [parts for _, parts in sorted(found.items())]
