"""The result of a submission's checks. A mark has the same form, with the late penalty and manual points."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import msgspec

from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.paths import described

SCHEMA = "k8slab-result/1"

WRONG_EXERCISE, NOT_SUBMITTED, UNDECIDED = "wrong-exercise", "not-submitted", "needs-decision"
#: The possible verdicts of a result: "graded", or the reason why it was not graded completely.
VERDICTS = ("graded", "unreadable", "timeout", "memory", "crashed", "error", WRONG_EXERCISE, NOT_SUBMITTED, UNDECIDED)


#: The name of the row for a supervised quiz among the ``tests`` of a mark. No check can have it.
QUIZ_ROW = "supervised quiz"


class ExamTime(NamedTuple):
    """The start of a class exam in UTC, the minutes that the learner took, and the minutes that it lasts."""

    began: str
    minutes: int
    length: int


class Alternative(msgspec.Struct):
    """Paths of a repository that could be graded, and how many public checks they pass. ``checks`` is 0 if none ran."""

    paths: list[str]
    passed: int = 0
    checks: int = 0

    @property
    def outcome(self) -> str:
        """The result of the public checks, in words."""
        return f"passes {self.passed} of {self.checks} public checks" if self.checks else "not tried"

    def __str__(self) -> str:
        return f"{described(self.paths)}: {self.outcome}"


class Result(msgspec.Struct, kw_only=True):
    """The result of one submission, or its mark.

    ``tests`` are the verdicts of the hidden checks, ``flags`` are notices for the instructor, and ``comments`` are the
    instructor's comments.

    ``learner`` is used in this result's file names, and ``student`` is the same in every exercise. ``penalty`` is the
    late penalty, which is already deducted from ``score``.

    ``login`` is the one that the notebook was solved with: empty if it is unknown, and None if the exercise has no
    variants. ``doubt`` says why the score may be too low (``run/login_doubts.py``). ``part_of`` names the assignment
    whose total includes this result, and a total lists the ``learner`` of its results in ``parts``.
    An exported mark has ``withheld``: why it waits for a person, or "" if it does not.

    If files were graded instead of a notebook, ``files`` has their names, and each failed test has ``places`` in them.
    ``supplied`` says what the grader created for them. With the verdict `UNDECIDED`, ``score`` has no meaning, and
    ``alternatives`` has what could be graded.
    """

    schema: str = SCHEMA
    exercise: str
    learner: str
    student: str = ""
    origin: Origin = Origin()
    login: str | None = None
    doubt: str = ""
    withheld: str | None = None
    part_of: str = ""
    parts: list[str] = []
    submission: str = ""
    files: list[str] = []
    supplied: list[str] = []
    alternatives: list[Alternative] = []
    submission_sha256: str = ""
    rubric_sha256: str = ""
    seed: int = 0
    isolation: str = ""
    verdict: str
    message: str = ""
    score: float = 0.0
    penalty: float = 0.0
    max_score: float = 0.0
    tests: list[dict[str, Any]] = []
    flags: list[str] = []
    comments: list[str] = []
    executed: str = ""
    feedback: str = ""
    lesson: str = ""
    refused: list[str] = []
    """The commands that the lab refused, if the learner lost points."""
    exam_time: ExamTime | None = None
    notebook: str = ""
    """The executed notebook, until a batch has moved it to the file ``executed``."""
    evidence: str | msgspec.UnsetType = msgspec.UNSET
    """What the checks received, as JSON, until a batch has moved it to the result's `Details`."""

    @property
    def points(self) -> str:
        """The score for a message."""
        return "undecided" if self.verdict == UNDECIDED else f"{round(self.score, 2):g}"

    def copy(self) -> Result:
        """Return a copy whose tests, flags and comments can change without changing this result."""
        tests = [dict(test) for test in self.tests]
        return msgspec.structs.replace(self, tests=tests, flags=list(self.flags), comments=list(self.comments))

    @property
    def rank(self) -> tuple[float, bool]:
        """The order among one learner's results. An undecided one may turn out better than any without all points."""
        return (self.max_score, False) if self.verdict == UNDECIDED else (self.score, True)


def named(name: str, student: str) -> str:
    """Return a learner's name and ID for a list.

    >>> named("Learner A", "a@example.org"), named("", "a@example.org")
    ('Learner A (a@example.org)', 'a@example.org')
    """
    return f"{name} ({student})" if name and name.casefold() != student.casefold() else name or student


def who(result: Result) -> str:
    """Return the name and ID of a result's learner."""
    return named(result.origin.name, result.student or result.learner)


def preference(result: Result) -> tuple[tuple[float, bool], int]:
    """Return the key by which the best of a learner's results is the greatest."""
    return result.rank, result.origin.attempt


def best(results: Sequence[Result]) -> list[Result]:
    """Return each learner's best result in each exercise, with a note on the scores of the other attempts."""
    groups: dict[tuple[str, str], list[Result]] = {}
    for one in results:
        groups.setdefault((one.exercise, one.student or one.learner), []).append(one)
    chosen = []
    for group in groups.values():
        top = max(group, key=preference)
        others = ", ".join(f"attempt {one.origin.attempt}: {one.points}" for one in group if one is not top)
        notes = [f"The best of {len(group)} attempts counts ({others})."] if others else []
        chosen.append(msgspec.structs.replace(top, flags=[*top.flags, *notes]))
    return chosen


def lab_file(result: Result, test: Mapping[str, Any]) -> str:
    """Return the file name for a failed check's saved lab, which is stored next to the feedback page."""
    return f"{result.learner}-{test['name']}.k8slab"
