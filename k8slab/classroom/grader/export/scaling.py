"""The mark for an exercise in the points of its assignment, so that a learner reads one scale."""

from __future__ import annotations

import re

from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record.lateness import is_penalty_note, penalty_note
from k8slab.classroom.grader.record.manual_points import ADJUSTED, LIMITED
from k8slab.classroom.grader.record.marks import MarkRules

_NUMBERED = {text: re.compile(re.sub(r"\{.*\}", r"([-+]?[\\d.]+)", text)) for text in (ADJUSTED, LIMITED)}


def scaled(mark: Result, rules: MarkRules) -> Result:
    """Return a copy of a mark with the points that it has in its total, also in its checks and notes."""
    copy = mark.copy()
    if not (mark.part_of and mark.max_score):
        return copy
    weight = rules.definitions[mark.exercise].assignment.weights[mark.exercise] or rules.outlines[mark.exercise].points

    def converted(points: float) -> float:
        return round(weight * points / mark.max_score, 2)

    def comment(text: str) -> str:
        for template, pattern in _NUMBERED.items():
            if found := pattern.fullmatch(text):
                return template.format(converted(float(found[1])))
        return text

    copy.score, copy.max_score, copy.penalty = converted(mark.score), weight, converted(mark.penalty)
    for test in copy.tests:
        test["score"], test["max_score"] = converted(test["score"]), converted(test["max_score"])
    note = penalty_note(mark.origin.days_late, copy.penalty)
    copy.flags = [note if is_penalty_note(flag) else flag for flag in mark.flags]
    copy.comments = list(map(comment, mark.comments))
    return copy
