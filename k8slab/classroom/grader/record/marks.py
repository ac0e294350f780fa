"""The one computation of a mark: a result, its criteria, the late penalty and manual points."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from functools import partial

import msgspec

from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.origin import Origin, Terms
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, WRONG_EXERCISE, Result
from k8slab.classroom.grader.model.submission import file_stem
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.assignment_total import total_of
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import outline_of, read_definitions
from k8slab.classroom.grader.record.instructions import read_instructions
from k8slab.classroom.grader.record.lateness import charge, note_manual_penalty, refund
from k8slab.classroom.grader.record.manual_points import PLACE, ByHand, ManualRow
from k8slab.classroom.grader.record.values import Definition, ManualPoints
from k8slab.classroom.grader.run.activity import time_notes
from k8slab.classroom.grader.run.graded_batch import StoredResult


class MarkRules:
    """What marks depend on in some assignments, besides their results.

    ``definitions`` and ``outlines`` are by exercise. ``points`` has the manual points from the pages, by learner.
    """

    def __init__(self, book: Gradebook, definitions: list[Definition]) -> None:
        self.definitions = {name: one for one in definitions for name in one.assignment.weights}
        self.outlines = {name: outline_of(book, name) for name in self.definitions}
        self.instructions = read_instructions(book, definitions)
        self.subjects = [name for one in definitions for name in one.subjects]
        self.points: dict[str, dict[Key, ManualPoints]] = defaultdict(dict)
        for key, points in book.all(values.MARK, self.subjects).items():
            self.points[key.learner][key] = points

    @classmethod
    def of_exercises(cls, book: Gradebook, exercises: Collection[str]) -> MarkRules:
        """Return the rules of the assignments that have one of some exercises."""
        definitions = read_definitions(book, exercises)
        return cls(book, [one for one in definitions if not one.assignment.weights.keys().isdisjoint(exercises)])

    @property
    def titles(self) -> dict[str, str]:
        """The titles of the assignments and their exercises, by name."""
        totals = {one.assignment.name: one.assignment.title for one in self.definitions.values()}
        return totals | {name: outline.title for name, outline in self.outlines.items()}

    def deadline(self, exercise: str, stored: StoredResult | None) -> Rule | None:
        """Return the rule of the assignment's page, or else that of the command that graded, or else the course's."""
        definition = self.definitions[exercise]
        if stored and stored.late and definition.source != values.PAGE:
            return stored.late
        return definition.assignment.late

    def own_deadline(self, exercise: str, learner: str, stored: StoredResult | None) -> Rule | None:
        """Return the `deadline` with a learner's extensions and waiver."""
        late = self.deadline(exercise, stored)
        terms = self.instructions.terms(exercise, learner, stored.result.origin.terms if stored else Terms())
        return late.with_terms(terms) if late else None

    def page_rows(self, learner: str) -> list[ManualRow]:
        """Return a learner's manual points from the pages as rows."""
        entries = self.points.get(learner, {}).items()
        return [ManualRow(PLACE, key.subject, learner, key.item, one.points, one.comment) for key, one in entries]

    def without_submission(self, exercise: str, learner: str, name: str) -> StoredResult:
        """Return the result to which manual points apply if a learner has handed in nothing."""
        result = Result(exercise=exercise, learner=file_stem(learner), student=learner, verdict=NOT_SUBMITTED)
        result.origin, result.max_score = Origin(name=name), sum(one.points for one in self.outlines[exercise].checks)
        return StoredResult(result)


def mark_of(
    stored: StoredResult, rules: MarkRules, by_hand: ByHand, *, has_total: bool = True, has_criteria: bool = True
) -> Result:
    """Return the mark for a result. It needs a decision until each criterion has points.

    Without ``has_total``, the exercise is marked apart from its assignment.
    """
    mark, exercise = stored.result.copy(), stored.result.exercise
    if not exercise:
        by_hand.apply(mark)
        return mark
    definition, outline, late = rules.definitions[exercise], rules.outlines[exercise], rules.deadline(exercise, stored)
    mark.part_of = definition.assignment.name if has_total and definition.assignment.has_total else ""
    if stored.is_imported and (late or definition.source == values.PAGE):
        refund(mark)
    if mark.verdict != NOT_SUBMITTED:
        terms = rules.instructions.terms(exercise, mark.student, mark.origin.terms)
        mark.origin = msgspec.structs.replace(mark.origin, terms=terms)
        # The grader does not know the extra time that was given on a hub's page.
        if (old_notes := time_notes(stored.result)) != time_notes(mark):
            mark.flags = [*(flag for flag in mark.flags if flag not in old_notes), *time_notes(mark)]
    whole = rules.points.get(mark.student, {}).get(Key(exercise, mark.student))
    if mark.verdict == "error" and whole and whole.points is not None and not whole.submission:
        # The marker saw that the grader had failed, so their points decide the mark.
        mark.verdict = UNDECIDED
    if mark.verdict in (NOT_SUBMITTED, WRONG_EXERCISE) and not mark.tests:
        # No check has run, so only those with manual points are listed.
        named = {row.check for row in by_hand.rows_for(mark)}
        mark.tests = [one.without_points() for one in outline.checks if named & {one.name, one.title}]
    criteria = outline.criteria if has_criteria else ()
    mark.tests += [one.without_points() | {"is_criterion": True} for one in criteria]
    mark.max_score += sum(one.points for one in criteria)
    by_hand.apply(mark, partial(charge, mark, late))
    if any(not row.check and (row.points or 0) < 0 for row in by_hand.rows_for(mark)):
        note_manual_penalty(mark)
    if mark.doubt and _is_doubt_moot(mark, stored, rules, by_hand):
        mark.doubt = ""
    unmarked = [test["title"] for test in mark.tests if test.get("is_criterion") and not test.get("by_hand")]
    if unmarked and mark.executed and mark.verdict not in (UNDECIDED, "error"):
        mark.verdict, mark.message = UNDECIDED, f"a person has to mark: {'; '.join(unmarked)}"
    mark.comments = list(map(clean, mark.comments))
    return mark


def _is_doubt_moot(mark: Result, stored: StoredResult, rules: MarkRules, by_hand: ByHand) -> bool:
    """Return whether manual points or the late penalty leave nothing for the doubtful login to change."""
    if not stored.scores_with_login:
        # The doubt about a notebook without a login is about its zero. On the pages, only the marker's answer ends it.
        return stored.source == values.COMMAND and mark.login == "" and any(test["score"] for test in mark.tests)
    other = stored.result.copy()
    for test in other.tests:
        test["score"] = stored.scores_with_login.get(test["name"], 0)
    other.score, other.doubt = sum(stored.scores_with_login.values()), ""
    same_rows = ByHand(by_hand.rows_for(mark), stored.unlimited, stored.before_penalty)
    with_login = mark_of(msgspec.structs.replace(stored, result=other), rules, same_rows, has_total=bool(mark.part_of))
    return with_login.score <= mark.score


def total_mark(parts: Mapping[str, Result], rules: MarkRules, by_hand: ByHand) -> Result:
    """Return a learner's total in an assignment, given their marks by exercise."""
    total = total_of(rules.definitions[next(iter(parts))].assignment, parts, rules.outlines)
    by_hand.apply(total)
    return total
