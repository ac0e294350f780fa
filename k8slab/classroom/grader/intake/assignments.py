"""The exercise of a download without --exercise, and the submissions that are for a different one."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from k8slab.classroom.grader.intake import archives
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.intake.handin import RawSubmission
from k8slab.classroom.grader.model.warning import Cause, GradingWarning


class Mismatches(NamedTuple):
    """The expected exercise or assignment of each wrong submission by its position in the batch, and warnings."""

    expected: dict[int, str]
    warnings: list[GradingWarning]


def majority(submitted: Iterable[tuple[object, str]]) -> list[str]:
    """Return the exercises that more than half of the learners submitted, given pairs of learner and exercise."""
    pairs = set(submitted)
    learners = len({learner for learner, _ in pairs})
    return sorted(name for name, count in Counter(name for _, name in pairs).items() if 2 * count > learners)


def assume_exercise(
    hand_ins: list[RawSubmission], exercises: Collection[str], graded_as: Mapping[str, str]
) -> list[GradingWarning]:
    """Give the hand-ins that name no exercise the one that most of their download, or else of the class, submitted.

    ``graded_as`` has the exercises of the results that are being regraded, by place. Returns a notice per exercise.
    """
    downloads: dict[str, Counter[str]] = defaultdict(Counter)
    for one in (one for one in hand_ins if one.exercise in exercises):
        downloads[one.assignment][one.exercise] += 1
    everyone: Counter[str] = sum(downloads.values(), Counter())
    assumed: dict[str, list[RawSubmission]] = defaultdict(list)
    for number, one in enumerate(hand_ins):
        if one.exercise:
            continue
        if exercise := graded_as.get(one.place) or _most_common(downloads.get(one.assignment, everyone)):
            hand_ins[number] = one._replace(exercise=exercise, is_assumed=True)
            if one.notebook or one.has_yaml:
                assumed[exercise].append(one)
    return [
        GradingWarning(
            Cause.ASSUMED_EXERCISE,
            f"These submissions name no exercise, and were graded as {exercise}, like most of the class: "
            f"{', '.join(one.name or one.id for one in some)}.",
            tuple(one.id for one in some),
        )
        for exercise, some in assumed.items()
    ]


def _most_common(counts: Counter[str]) -> str:
    """Return the most common name, or "" for a tie."""
    most = max(counts.values(), default=0)
    names = [name for name, count in counts.items() if count == most]
    return names[0] if len(names) == 1 else ""


def mismatches(
    hand_ins: Sequence[RawSubmission],
    claims: Sequence[str],
    exercises: Collection[str],
    only: str | None,
    assignments: Mapping[str, Assignment] | None = None,
    accepted: Collection[int] = (),
) -> Mismatches:
    """Find the submissions that are for another exercise than their assignment.

    ``claims`` has the exercise that each notebook names. The assignment is ``only`` if that is given. Otherwise it is
    the exercise in the name of the download, or as the last resort what `_assumed` returns. That guess does not apply
    to the positions in ``accepted``, which a regrade has found graded as their own exercise.
    An exercise that is in ``assignments`` is treated as its assignment.
    """
    if only not in exercises:
        renamed = {exercise: assignment.name for exercise, assignment in (assignments or {}).items()}
        claims = [renamed.get(one, one) for one in claims]
        exercises = list(dict.fromkeys(renamed.get(one, one) for one in exercises))
    groups: dict[str, list[int]] = defaultdict(list)
    for number, one in enumerate(hand_ins):
        if claims[number]:
            groups[one.assignment].append(number)
    found = Mismatches({}, [])
    for numbers in groups.values():
        first = hand_ins[numbers[0]]
        submitted = [(hand_ins[number].id, claims[number]) for number in numbers]
        if expected := [only] if only else in_title(first, exercises):
            right = set() if only else {learner for learner, name in submitted if name in expected}
            wrong = (number for number in numbers if claims[number] not in expected)
            found.expected.update({number: expected[0] for number in wrong if hand_ins[number].id not in right})
            continue
        usual = majority(submitted)
        if assumed := _assumed(first, submitted, exercises):
            right = {learner for learner, name in submitted if name in assumed}
            if guessed := [number for number in numbers if hand_ins[number].id not in right and number not in accepted]:
                found.expected.update(dict.fromkeys(guessed, assumed[0]))
                text = (
                    f"The assignment in {first.source} was taken to be {', '.join(assumed)}, from what the class "
                    "submitted."
                )
                learners = tuple(hand_ins[number].id for number in guessed)
                found.warnings.append(GradingWarning(Cause.ASSUMED_ASSIGNMENT, text, learners, first.source))
                continue
        others = [f"{learner} ({name})" for learner, name in submitted if name not in usual]
        if others and (first.system or usual):
            what = f"most learners submitted {', '.join(usual)}" if usual else "there are several exercises"
            text = f"In {first.source}, {what}. These were each graded as their own exercise: {', '.join(others)}."
            learners = tuple(learner for learner, name in submitted if name not in usual)
            found.warnings.append(GradingWarning(Cause.MIXED_EXERCISES, text, learners, first.source))
    return found


def _assumed(first: RawSubmission, submitted: list[tuple[str, str]], exercises: Collection[str]) -> list[str]:
    """Return the submitted exercises that a word of the download's name matches, and those of most learners.

    A folder that was filled by hand may mix exercises, so there the majority alone decides nothing.
    """
    claimed, title = {name for _, name in submitted}, _title(first)
    named = [name for name in exercises if name in claimed and f"-{name}-" in f"-{title}-"]
    usual = [name for name in majority(submitted) if name in exercises and name not in named]
    return named + usual if named or first.system else []


def _title(one: RawSubmission) -> str:
    return re.sub(r"[^a-z0-9]+", "-", archives.stem(one.assignment.rpartition("/")[2]).lower())


def in_title(one: RawSubmission, exercises: Collection[str]) -> list[str]:
    """Return the exercises in the name of a hand-in's download. A word such as "memory" may be there by chance."""
    title = _title(one)
    named = [name for name in exercises if f"-{name}-" in f"-{title}-"]
    return named if any("-" in name or name == title for name in named) else []
