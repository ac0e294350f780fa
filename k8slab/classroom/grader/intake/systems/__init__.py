"""Learning management systems whose downloads are detected automatically, one per module."""

from __future__ import annotations

import re
from collections.abc import Sequence

from k8slab.classroom.grader.intake.file_names import why_no_work
from k8slab.classroom.grader.intake.repositories import ROOT_FILES
from k8slab.classroom.grader.intake.systems import (
    blackboard,
    brightspace,
    byhand,
    canvas,
    gradescope,
    ilias,
    moodle,
    nbgrader,
    openolat,
    sakai,
)
from k8slab.classroom.grader.intake.systems.claim import About, Claim, Person, System
from k8slab.errors import K8sLabError

BY_HAND = byhand.SYSTEM

__all__ = ["BY_HAND", "SYSTEMS", "About", "Claim", "Person", "System", "folders_above", "named", "recognised"]

#: The systems with the most specific file names come first.
SYSTEMS = (
    moodle.SYSTEM,
    blackboard.SYSTEM,
    brightspace.SYSTEM,
    sakai.SYSTEM,
    openolat.SYSTEM,
    gradescope.SYSTEM,
    nbgrader.SYSTEM,
    canvas.SYSTEM,
    ilias.SYSTEM,
)


def recognised(paths: Sequence[str]) -> System | None:
    """Return the system that has named a file or folder at the top of a download, given all paths in it.

    A folder with another name may hold a download, or be a learner's own, in which some names fit by chance.
    """
    is_repository = any(path.partition("/")[2] in ROOT_FILES for path in paths)
    paths = [path for path in paths if not why_no_work(path)] or paths
    depths: dict[System, int] = {}
    for system in SYSTEMS:
        claims = {path: claim for path in paths if (claim := system.claim(path))}
        fitting = sum(path in claims or system.is_note(path) for path in paths)
        if claims:
            depth = len(folders_above(next(iter(claims)), system))
            is_plausible = fitting > len(claims) or system.plausible([*claims.values()])
            is_likely = system.is_unmistakable or (2 * fitting >= len(paths) and is_plausible)
            if not depth or (is_likely and not is_repository):
                depths[system] = depth
    return min(depths, key=lambda system: depths[system], default=None)


def folders_above(path: str, system: System) -> tuple[str, ...]:
    """Return the folders above the system's own names: several downloads may have been unpacked side by side."""
    parts, claim = path.split("/"), system.claim(path)
    depth = 0
    while claim and system.claim("/".join(parts[depth + 1 :])) == claim:
        depth += 1
    return tuple(parts[:depth])


def named(pattern: str) -> System:
    """Return a custom system, defined by a regular expression for each file's path or the end of it.

    The group ``id`` (or the first group) is the learner. The groups ``name``, ``task``, ``attempt`` and ``file`` are
    optional. Raises K8sLabError.
    """
    try:
        regex = re.compile(pattern)
    except re.error as error:
        raise K8sLabError(f"--names: {pattern!r} is not a regular expression: {error}") from None
    if not regex.groups:
        raise K8sLabError(f"--names: {pattern!r} needs a group for the learner, as in '(?P<id>[^_]+)_(?P<file>.+)'")

    def claim(path: str) -> Claim | None:
        # The pattern may match the whole path, or the part below any folder.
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
