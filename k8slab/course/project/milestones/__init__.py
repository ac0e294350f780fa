"""The checks of the milestones, in one module each."""

# i18n: results

from __future__ import annotations

from k8slab.course.checks.check import Case, Check, checks_of
from k8slab.course.project.files import ANSWER, MILESTONES
from k8slab.course.project.milestones import data, expose, run, secure, survive, update

_MODULES = (run, expose, data, update, secure, survive)


def milestone_checks(name: str) -> list[Check]:
    """Return a milestone's own checks, followed by one check for each earlier milestone."""
    index = MILESTONES.index(name)
    return [*checks_of(vars(_MODULES[index])), *map(_earlier, range(1, index + 1))]


def _earlier(number: int) -> Check:
    parts = checks_of(vars(_MODULES[number - 1]))

    def still_passes(case: Case) -> None:
        for one in parts:
            one.function(case)

    still_passes.__name__ = f"milestone_{number}"
    check = Check(still_passes, f"Milestone {number} still passes", 1, (ANSWER,), "")
    check._parts = len(parts)
    return check
