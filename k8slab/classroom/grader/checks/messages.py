"""Messages between the supervisor and the check server, as plain data."""

from __future__ import annotations

from typing import Annotated, Any, NamedTuple

import msgspec

from k8slab.base.i18n import ENGLISH
from k8slab.classroom.grader.repository.report import Applied
from k8slab.explain.quiz.model import Kind

#: The wall-clock timeout as a multiple of the CPU time limit. It is generous because processes wait on a busy host.
PATIENCE = 10
#: The prefix for the name of an answer that a check only applied, so that its formatting cannot affect the verdict.
APPLIED = "applied "
#: The input name announced by a check that calls the learner's controllers or plugins. Such verdicts are not cached.
CODE = "the code"


class Evidence(NamedTuple):
    """The data collected from a submission: its answers, the files that they name, and the journal of `lab`.

    ``scenario`` is the source of the exercise's ``scenario.py``, if any. ``own`` holds the per-learner values, if any.
    ``code`` describes the learner's controllers and plugins (``extension_host.py``). ``language`` is used for pictures
    and affects no verdict. ``supply`` is None for a notebook, and for a repository it names what the grader may create.

    Gradebooks store these fields by name, so a new one needs a default.
    """

    answers: dict[str, Any]
    files: dict[str, str]
    journal: str | None
    scenario: str = ""
    own: dict[str, Any] = {}
    code: Any = ()
    language: str = ENGLISH
    supply: tuple[str, ...] | None = None


class Limit(NamedTuple):
    """Something in a check that the lab did not simulate: an ``image`` that ran as a placeholder, or a ``notice``."""

    image: str = ""
    notice: str = ""


class Question(msgspec.Struct, tag=True):
    """A request to run the named checks in order (all if the list is empty), with the seed of their clusters.

    ``seconds`` is the CPU time limit per check, and ``known`` holds earlier measurements. With ``pictures``, a failed
    check comes with a picture, a saved lab and a replay, and with ``diagnoses`` its hint can include a diagnosis.
    With ``limits``, each answer says what the lab did not simulate.
    """

    evidence: Evidence
    seed: int
    seconds: float
    checks: list[str] = []
    known: dict[str, Any] = {}
    pictures: bool = True
    diagnoses: bool = True
    limits: bool = False


class QuizOrder(msgspec.Struct, tag=True):
    """A request for ``count`` questions about a hand-in. ``seconds`` is the CPU time limit for each."""

    evidence: Evidence
    lab_seed: int
    seconds: float
    count: int
    seed: int
    kinds: tuple[Kind, ...]
    with_scenes: bool = False


class Answer(msgspec.Struct):
    """The result of one check. It is untrusted, because the process that sends it has simulated a learner's input.

    ``trouble`` is an unexpected error: a rejection by the cluster or, if ``stumbled`` is set, a Python exception.
    ``cacheable`` is False if a limit or an error decided the verdict. ``measured`` (by name) and ``labs`` (by cache
    key) are used only for the reference solution. ``replay`` is a recording (``model/replay_recording.py``).
    """

    passed: bool
    output: str = ""
    picture: str = ""
    lab: bytes = b""
    trouble: str = ""
    stumbled: bool = False
    cacheable: bool = False
    measured: dict[str, Any] = {}
    labs: dict[str, int] = {}
    hint: str = ""
    share: Annotated[float, msgspec.Meta(ge=0, le=1)] = 0
    applied: Applied | None = None
    replay: str = ""
    limits: list[Limit] = []
