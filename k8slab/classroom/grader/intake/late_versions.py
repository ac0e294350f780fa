"""The rule that a version which is too late to earn points never displaces an earlier one."""

from __future__ import annotations

from collections.abc import Callable

from k8slab.classroom.grader.intake.handin import HandIn, HandIns, LeftOut
from k8slab.classroom.grader.intake.submissions import student_id
from k8slab.classroom.grader.model.result import named
from k8slab.classroom.grader.run.grade import Settings


def prefer_punctual(
    hand_ins: HandIns, every_attempt: Callable[[], HandIns], settings: Settings
) -> set[tuple[str, str]]:
    """Replace each such hand-in with its learner's newest one that earns points. Return their IDs and exercises.

    Deadlines depend on the rosters, so the downloads are read a second time, but only if there is such a hand-in.
    """

    def is_too_late(one: HandIn) -> bool:
        exercise = settings.exercise or one.exercise
        late, terms = settings.deadline(exercise), settings.instructions.terms(exercise, student_id(one), one.terms)
        return late is not None and late.with_terms(terms).takes_all(one.when)

    numbers = [at for at, one in enumerate(hand_ins) if (one.attempt > 1 or one.terms.group) and is_too_late(one)]
    if not numbers:
        return set()
    usable = [one for one in every_attempt() if (one.notebook or one.has_yaml) and not is_too_late(one)]
    usable.sort(key=lambda one: (one.when.timestamp() if one.when else 0, one.attempt))
    newest = {(one.id, one.assignment, settings.exercise or one.exercise): one for one in usable}
    replaced = set()
    for number in numbers:
        late = hand_ins[number]
        if earlier := newest.get((late.id, late.assignment, settings.exercise or late.exercise)):
            hand_ins[number] = earlier
            why = f"too late to earn points, so attempt {earlier.attempt} counts for {named(late.name, late.id)}"
            hand_ins.left_out.append(LeftOut(late.place or late.id, why))
            replaced.add((earlier.id, earlier.exercise))
    return replaced
