"""The learning systems whose downloads are recognised by themselves; one file each, and this list of them."""

from __future__ import annotations

import re
from collections.abc import Sequence

from k8slab.errors import K8sLabError
from k8slab.grader.intake.systems import (
    blackboard,
    byhand,
    canvas,
    gradescope,
    ilias,
    moodle,
    nbgrader,
    openolat,
    sakai,
)
from k8slab.grader.intake.systems.claim import About, Claim, Person, System

BY_HAND = byhand.SYSTEM

__all__ = ["BY_HAND", "SYSTEMS", "About", "Claim", "Person", "System", "named", "recognised"]

#: The names that say most come first.
SYSTEMS = (
    moodle.SYSTEM,
    blackboard.SYSTEM,
    sakai.SYSTEM,
    openolat.SYSTEM,
    gradescope.SYSTEM,
    nbgrader.SYSTEM,
    canvas.SYSTEM,
    ilias.SYSTEM,
)


def recognised(paths: Sequence[str]) -> System | None:
    """The system whose names most of these paths have, if it is at least half of them."""
    best, most = None, (len(paths) + 1) // 2
    for system in SYSTEMS:
        claims = [claim for claim in map(system.claim, paths) if claim]
        fitting = len(claims) + sum(system.is_note(path) and not system.claim(path) for path in paths)
        if claims and fitting >= most and system.plausible(claims):
            best, most = system, fitting + 1
    return best


def named(pattern: str) -> System:
    """A system of one's own: a regular expression for the whole path, or its end, of each file.

    Its group ``id`` (or its first) is the learner; ``name``, ``task``, ``attempt`` and ``file`` may be there. Raises
    K8sLabError.
    """
    try:
        regex = re.compile(pattern)
    except re.error as error:
        raise K8sLabError(f"--names: {pattern!r} is not a regular expression: {error}") from None
    if not regex.groups:
        raise K8sLabError(f"--names: {pattern!r} needs a group for the learner, as in '(?P<id>[^_]+)_(?P<file>.+)'")

    def claim(path: str) -> Claim | None:
        # The pattern may describe the path, or what is left of it below any folder.
        for start in (0, *(slash.end() for slash in re.finditer("/", path))):
            if match := regex.fullmatch(path, start):
                found = match.groupdict()
                learner = found.get("id") or match[1]
                if learner:
                    name, task, attempt = (found.get(group) or "" for group in ("name", "task", "attempt"))
                    file = found.get("file") or path.rpartition("/")[2]
                    return Claim(learner, file, learner, name, task, attempt.zfill(20))
        return None

    return System("--names", claim)
