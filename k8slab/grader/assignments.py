"""Detection of submissions that are for a different exercise than the assignment."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from k8slab.grader.assignment_rules import Assignment
from k8slab.grader.intake import archives
from k8slab.grader.intake.handin import HandIn


class Mismatches(NamedTuple):
    """The expected exercise or assignment of each wrong submission by its position in the batch, and warnings."""

    expected: dict[int, str]
    warnings: list[str]


def majority(submitted: Iterable[tuple[object, str]]) -> list[str]:
    """Return the exercises that more than half of the learners submitted, given pairs of learner and exercise."""
    pairs = set(submitted)
    learners = len({learner for learner, _ in pairs})
    return sorted(name for name, count in Counter(name for _, name in pairs).items() if 2 * count > learners)


def mismatches(
    hand_ins: Sequence[HandIn],
    claims: Sequence[str],
    exercises: Collection[str],
    only: str | None,
    assignments: Mapping[str, Assignment] | None = None,
) -> Mismatches:
    """Find the submissions that are for another exercise than their assignment.

    ``claims`` has the exercise that each notebook names. The assignment is ``only`` if that is given. Otherwise it is
    the exercise in the name of the download. What the other learners submitted leads only to a warning.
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
        others = [f"{learner} ({name})" for learner, name in submitted if name not in usual]
        if others and (first.system or usual):
            what = f"most learners submitted {', '.join(usual)}" if usual else "there are several exercises"
            found.warnings.append(
                f"In {first.source}, {what}. These were each graded as their own exercise: {', '.join(others)}. "
                "To give no points for a wrong exercise, grade again with --exercise NAME."
            )
    return found


def in_title(one: HandIn, exercises: Collection[str]) -> list[str]:
    """Return the exercises in the name of a hand-in's download. A word such as "memory" may be there by chance."""
    title = re.sub(r"[^a-z0-9]+", "-", archives.stem(one.assignment.rpartition("/")[2]).lower())
    named = [name for name in exercises if f"-{name}-" in f"-{title}-"]
    return named if any("-" in name or name == title for name in named) else []
