"""The names, limits and messages that the service shares with learners' servers and kernels."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

import msgspec

from k8slab.errors import K8sLabError

#: The service's name on the hub, and the scopes of those who may use it.
SERVICE = "k8slab"
ACCESS_SCOPE, INSTRUCTOR_SCOPE = f"access:services!service={SERVICE}", "custom:k8slab:instructor"
#: The name of the hub's role for instructors, and of the group that has this role.
INSTRUCTORS = "k8slab-instructors"
#: The environment variable that gives a learner's server and kernels the service's URL on the loopback interface.
URL_VARIABLE = "K8SLAB_HUB_SERVICE"
#: The learner's copy of the course, in their home folder.
COPY = "k8slab-course"
MAX_NOTEBOOK_BYTES = 20 * 2**20


class Refused(K8sLabError):
    """A request that the service does not carry out. ``status`` is the HTTP status code."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


class Receipt(msgspec.Struct, frozen=True, omit_defaults=True):
    """The confirmation that a version of a learner's notebook is on the server's disk.

    ``name`` is the learner's name if their login comes from a learning system, and so means nothing to them.
    """

    login: str
    exercise: str
    version: int
    time: datetime
    sha256: str
    name: str = ""


class Deadline(msgspec.Struct, frozen=True, rename="camel"):
    """A learner's own deadline for an exercise, and the effect of handing in now, by the service's clock.

    ``penalty`` is the percentage of its points that a new version would lose. ``kept_version`` is the number of the
    version that would still count instead of it, or 0.
    """

    due: datetime | None = None
    is_late: bool = False
    penalty: float = 0
    kept_version: int = 0


class CountedVersion(msgspec.Struct, frozen=True, rename="camel"):
    """The version that counts for a learner. ``member`` names the group member who handed it in, or is ""."""

    version: int
    time: datetime
    is_late: bool
    member: str = ""


class AssignedExercise(msgspec.Struct, frozen=True, rename="camel"):
    """An exercise of an assignment. ``newest`` is the number of the learner's own newest version, or 0."""

    exercise: str
    counted: CountedVersion | None
    newest: int


class PublishedMark(msgspec.Struct, frozen=True, rename="camel"):
    """A learner's mark, and the URL of its feedback. The points are None if an uploaded page does not state them.

    ``is_outdated`` means that the mark is for another version than the one that counts now.
    """

    score: float | None
    max_score: float | None
    url: str
    is_outdated: bool


class ExamState(msgspec.Struct, frozen=True, rename="camel"):
    """What a learner has to meet to get an exam's files. ``is_open`` is by the service's clock."""

    opens: datetime | None
    is_open: bool
    needs_code: bool


class ExamRequest(msgspec.Struct, frozen=True):
    """A request for an exam's files, with the access code that the learner has typed."""

    code: str = ""


#: How far a supervised quiz is for a learner. They can see its answers only in the last phase.
QuizPhase = Literal["upcoming", "open", "running", "over", "published"]


class QuizState(msgspec.Struct, frozen=True):
    """An assignment's supervised quiz, with the learner's own time limit and the URL of its page."""

    phase: QuizPhase
    opens: datetime
    minutes: int
    url: str


class Assigned(msgspec.Struct, frozen=True, rename="camel"):
    """An assignment on a learner's home page, with their own deadline.

    Each started day after it costs ``daily_penalty`` percent of the points, up to ``max_penalty`` percent.
    """

    name: str
    title: str
    due: datetime | None
    is_extended: bool
    daily_penalty: float
    max_penalty: float
    exercises: list[AssignedExercise]
    mark: PublishedMark | None
    exam: ExamState | None = None
    quiz: QuizState | None = None


class StepReport(msgspec.Struct, frozen=True):
    """The step that a learner has reached in a lesson, as in "3 of 8"."""

    lesson: str
    step: Annotated[int, msgspec.Meta(ge=0, le=200)]
    steps: Annotated[int, msgspec.Meta(ge=1, le=200)]


class AnswerReport(msgspec.Struct, frozen=True):
    """The number of a learner's choice in a prediction. It is final once the learner has seen the right answer."""

    lesson: str
    question: str
    choice: Annotated[int, msgspec.Meta(ge=1)]
    is_final: bool = False
