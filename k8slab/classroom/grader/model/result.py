"""A grade and the files that it is written to."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from k8slab.base import storage
from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.classroom.grader.repository.report import described
from k8slab.errors import K8sLabError

SCHEMA = "k8slab-result/1"
TABLE = "grades.csv"
#: The large parts of a failed check, which go into its feedback and not into `grades.json`.
_ATTACHMENTS = ("picture", "lab", "replay")

WRONG_EXERCISE, NOT_SUBMITTED, UNDECIDED = "wrong-exercise", "not-submitted", "needs-decision"
#: The possible verdicts of a result: "graded", or the reason why it was not graded completely.
VERDICTS = ("graded", "unreadable", "timeout", "memory", "crashed", "error", WRONG_EXERCISE, NOT_SUBMITTED, UNDECIDED)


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
    """The grade of one submission.

    ``tests`` are the verdicts of the hidden checks, ``flags`` are notices for the instructor, and ``comments`` are the
    instructor's comments.

    ``learner`` is used in this result's file names, and ``student`` is the same in every exercise. ``penalty`` is the
    late penalty, which is already deducted from ``score``.

    ``login`` is the one that the notebook was solved with: empty if it is unknown, and None if the exercise has no
    variants. ``doubt`` says why the score may be too low (``identities.py``). ``part_of`` names the assignment whose
    total includes this result, and a total lists the ``learner`` of its results in ``parts``.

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


def best(results: Sequence[Result]) -> list[Result]:
    """Return each learner's best result in each exercise, with a note on the scores of the other attempts."""
    groups: dict[tuple[str, str], list[Result]] = {}
    for one in results:
        groups.setdefault((one.exercise, one.student or one.learner), []).append(one)
    chosen = []
    for group in groups.values():
        top = max(group, key=lambda one: (one.rank, one.origin.attempt))
        others = ", ".join(f"attempt {one.origin.attempt}: {one.points}" for one in group if one is not top)
        top.flags += [f"The best of {len(group)} attempts counts ({others})."] if others else []
        chosen.append(top)
    return chosen


def lab_file(result: Result, test: Mapping[str, Any]) -> str:
    """Return the file name for a failed check's saved lab, which is stored next to the feedback page."""
    return f"{result.learner}-{test['name']}.k8slab"


def read_all(folder: Path) -> list[Result]:
    """Read the results in a folder that ``k8slab grade`` wrote. Raises K8sLabError."""
    path = folder / "grades.json"
    try:
        return msgspec.convert(json.loads(path.read_text(encoding="utf-8"))["results"], list[Result])
    except OSError:
        raise K8sLabError(f"there is no {path}: give the folder that `k8slab grade --out` wrote") from None
    except (ValueError, KeyError, TypeError) as error:
        raise K8sLabError(f"{path} does not hold results of `k8slab grade`: {error}") from None


def write_all(results: Sequence[Result], out: Path) -> None:
    """Write ``grades.json`` and ``grades.csv``; the same grades give the same files, byte for byte."""
    plain = [msgspec.to_builtins(result) for result in results]
    for record in plain:
        record["tests"] = [{k: v for k, v in test.items() if k not in _ATTACHMENTS} for test in record["tests"]]
    text = json.dumps({"schema": SCHEMA, "results": plain}, indent=1, ensure_ascii=False)
    storage.write(out / "grades.json", text + "\n")
    storage.write(out / TABLE, _table(results))


def keep_edited_table(results: Sequence[Result], out: Path) -> list[str]:
    """Copy ``grades.csv`` if it matches neither the stored results nor the new ones, and return a warning about it."""
    if not (out / TABLE).is_file():
        return []
    found = (out / TABLE).read_bytes()
    with suppress(K8sLabError):
        if found == _table(results) or found == _table(read_all(out)):
            return []
    storage.write(copy := storage.free_name(out / TABLE, "conflict"), found)
    return [f"{TABLE} had been edited, so it was kept as {copy.name}. Only points in by-hand.csv survive a regrade."]


def _table(results: Sequence[Result]) -> bytes:
    table = csv.writer(text := io.StringIO())
    table.writerow(["assignment", "student_id", "verdict", "score", "max_score", "message", "submission"])
    for one in results:
        score = "" if one.verdict == UNDECIDED else f"{one.score:g}"
        row = [one.exercise, one.student or one.learner, one.verdict, score, f"{one.max_score:g}"]
        table.writerow(map(as_text, [*row, one.message, one.submission]))
    return text.getvalue().encode()
