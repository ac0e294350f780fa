"""A submission as the download has it: its owner and all of its files."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from k8slab.classroom.grader.intake.file_names import is_yaml
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.warning import GradingWarning

#: The end of the reason for leaving out an earlier attempt.
REPLACED = "a newer one counts"


class File(NamedTuple):
    """A submitted file: the name that the learner gave it, and its current path on disk."""

    name: str
    path: Path


class LeftOut(NamedTuple):
    """A file that is not used, and why."""

    name: str
    why: str


class NotNeeded(LeftOut):
    """A file such as an earlier attempt or a system's metadata. Neither a warning nor the feedback names it."""


class OfAnotherLearner(LeftOut):
    """A file that may be another learner's, so the feedback does not name it."""


class RawSubmission(NamedTuple):
    """One learner's notebook with the files submitted alongside it, or only files.

    ``id`` identifies the learner in every exercise, ``key`` is the learner's ID in the learning system's exports (empty
    if the system is unknown), and ``logins`` are the other IDs in the roster. ``notebook`` is None if none was
    submitted. ``late`` is None if the system does not report it, and ``when`` has a time zone if one is known.
    ``source`` is the download and ``place`` the path within it. Every submitted file appears in ``notebook``, ``files``
    or ``left_out``. ``assignment`` is the same for all hand-ins of one assignment, and ends with its title. ``receipt``
    and ``terms`` are as in ``Origin``. ``exercise`` is the one that the hand-in names, and ``repository`` is the
    name of a clone, which may have the assignment's name before the login. ``is_assumed`` means that the exercise was
    taken from the rest of the class.

    After matching, ``own_id`` is the ID that the submission or its row gives by itself. ``matched_name`` is the name
    if nothing else has led to the learner, and ``is_draft`` means that the learner has not confirmed the submission.
    ``is_unlisted`` means that no list has a row for it.
    """

    id: str
    name: str = ""
    key: str = ""
    attempt: int = 1
    when: datetime | None = None
    late: bool | None = None
    notebook: File | None = None
    files: tuple[File, ...] = ()
    left_out: tuple[LeftOut, ...] = ()
    system: str = ""
    source: str = ""
    place: str = ""
    logins: tuple[str, ...] = ()
    assignment: str = ""
    receipt: tuple[tuple[str, str], ...] = ()
    terms: Terms = Terms()
    exercise: str = ""
    repository: str = ""
    is_assumed: bool = False
    own_id: str = ""
    matched_name: str = ""
    is_draft: bool = False
    is_unlisted: bool = False

    @property
    def has_yaml(self) -> bool:
        """Whether YAML files were submitted instead of a notebook."""
        return self.notebook is None and any(is_yaml(file.name) for file in self.files)


class RawSubmissions(list[RawSubmission]):
    """All hand-ins, sorted by learner, with the files that belong to none, and warnings about guesses."""

    def __init__(self, hand_ins: list[RawSubmission], left_out: list[LeftOut]) -> None:
        super().__init__(hand_ins)
        self.left_out = left_out
        self.warnings: list[GradingWarning] = []
