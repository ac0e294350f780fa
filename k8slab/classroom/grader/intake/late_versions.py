"""The rule that a version which is too late to earn points never displaces an earlier one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable

from k8slab.classroom.grader.intake.handin import LeftOut, RawSubmission, RawSubmissions
from k8slab.classroom.grader.intake.instructions import ClassRules
from k8slab.classroom.grader.intake.submissions import student_id
from k8slab.classroom.grader.model.late_penalty import Rule, counting_version
from k8slab.classroom.grader.model.result import named


def prefer_punctual(
    hand_ins: RawSubmissions, every_attempt: Callable[[], RawSubmissions], rules: ClassRules
) -> set[tuple[str, str]]:
    """Replace each such version with the one that counts. Return the IDs and exercises of the replaced ones.

    Deadlines depend on the rosters, so the downloads are read a second time, but only if there is such a version.
    """

    def deadline(one: RawSubmission) -> Rule | None:
        return rules.own_deadline(rules.exercise or one.exercise, student_id(one), one.terms)

    def series(one: RawSubmission) -> tuple[str, str, str]:
        return one.id, one.assignment, rules.exercise or one.exercise

    deadlines = {at: deadline(one) for at, one in enumerate(hand_ins) if one.attempt > 1 or one.terms.group}
    too_late = {at: late for at, late in deadlines.items() if late and late.takes_all(hand_ins[at].when)}
    versions = defaultdict(list)
    usable = [one for one in every_attempt() if one.notebook or one.has_yaml] if too_late else []
    for one in sorted(usable, key=lambda one: (one.when.timestamp() if one.when else 0, one.attempt)):
        versions[series(one)].append(one)
    replaced = set()
    for number, late in too_late.items():
        newest = hand_ins[number]
        hand_ins[number] = counted = counting_version([*versions[series(newest)], newest], lambda one: one.when, late)
        if counted is not newest:
            why = f"too late to earn points, so attempt {counted.attempt} counts for {named(newest.name, newest.id)}"
            hand_ins.left_out.append(LeftOut(newest.place or newest.id, why))
            replaced.add((counted.id, counted.exercise))
    return replaced
