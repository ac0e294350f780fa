"""Learners' extra time in a class exam, which a release copies from the roster into the exam's settings."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import msgspec

from k8slab.base import storage
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.lms.terms import with_extra_time
from k8slab.course.exercises.assessment import (
    FILE,
    Assessment,
    assessment_of,
    login_digest,
    released_settings,
    sets_exam,
)
from k8slab.errors import K8sLabError


def extra_minutes(
    exercise: Path, rubrics: Path, rosters: Sequence[Path], say: Callable[[str], object]
) -> dict[str, int]:
    """Return the extra minutes for each login of the learners who have extra time, and list them with ``say``.

    Raises K8sLabError if there are rosters, but they give no extra time or the exercise is no exam in assessment mode.
    """
    if not rosters:
        return {}
    name, data = exercise.resolve().name, released_settings(exercise, rubrics)
    if data is None or not sets_exam(exercise):
        raise K8sLabError(f"--roster applies only to an exam with a table [exercises.{name}.assessment] in course.toml")
    length, extra = msgspec.json.decode(data, type=Assessment).minutes, dict[str, int]()
    for learner in ClassList(rosters).learners:
        minutes = math.ceil(with_extra_time(length, learner.terms({name}).extra_time))
        if minutes > length:
            logins = dict.fromkeys((learner.id, *learner.logins), minutes - length)
            say(f"{learner.name or learner.id} has {minutes} minutes with the login {' or '.join(logins)}")
            extra |= logins
    if not extra:
        raise K8sLabError(
            f"the roster gives no learner extra time in {name}: give its column the title `extra time`, or leave out "
            "--roster"
        )
    return extra


def add_extra_time(folder: Path, minutes: Mapping[str, int]) -> None:
    """Add extra minutes, by login, to the settings of the released exam in a folder."""
    if minutes:
        extra = dict(sorted((login_digest(login), more) for login, more in minutes.items()))
        settings = msgspec.structs.replace(assessment_of(folder), extra_minutes=extra)
        storage.write(folder / FILE, msgspec.json.encode(settings))
