"""The names, limits and messages that the service shares with learners' servers and kernels."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated

import msgspec

from k8slab.errors import K8sLabError

#: The service's name on the hub, and the scopes of those who may use it.
SERVICE = "k8slab"
ACCESS_SCOPE, INSTRUCTOR_SCOPE = f"access:services!service={SERVICE}", "custom:k8slab:instructor"
#: The name of the hub's role for instructors, and of the group that has this role.
INSTRUCTORS = "k8slab-instructors"
#: The environment variable that gives a learner's server and kernels the service's URL on the loopback interface.
URL_VARIABLE = "K8SLAB_HUB_SERVICE"
MAX_NOTEBOOK_BYTES = 20 * 2**20


class Refused(K8sLabError):
    """A request that the service does not carry out. ``status`` is the HTTP status code."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


class Receipt(msgspec.Struct, frozen=True):
    """The confirmation that a version of a learner's notebook is on the server's disk."""

    login: str
    exercise: str
    version: int
    time: datetime
    sha256: str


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
