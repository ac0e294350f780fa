"""The messages between the gradebook and its grader process.

The process gets a tar stream with the job and all of its files, so it needs no access to the gradebook's folder. It
answers with one line of JSON for each `Report`.
"""

from __future__ import annotations

import io
import shutil
import tarfile
from collections.abc import Mapping
from pathlib import Path
from typing import IO

import msgspec

from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.instructions import Instructions
from k8slab.classroom.grader.model.quiz import Purpose
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.run.graded_batch import GradedBatch
from k8slab.classroom.grader.run.quiz import QuizBatch, Quizzes

FILE = "job.json"
#: The folder in the stream with the evidence of a `QuizBatch`.
EVIDENCE = "evidence"


class QuestionRequest(msgspec.Struct, frozen=True):
    """A request for ``count`` questions about each hand-in that lacks them.

    ``exercises`` and ``learners`` default to all. With ``with_scenes``, stored questions are kept and get their scenes.
    With ``replaces``, even questions that were asked give way to new ones.
    """

    purpose: Purpose
    count: int = 3
    exercises: tuple[str, ...] = ()
    learners: tuple[str, ...] = ()
    with_scenes: bool = False
    replaces: bool = False


class Job(msgspec.Struct):
    """The grading of one assignment, or with a ``quiz`` the questions about its hand-ins.

    ``order`` has paths within the stream, and is None if there are no uploads or versions. ``batches`` are grades
    folders of ``k8slab grade``, which are regraded where they are.
    """

    name: str
    order: Order | None
    instructions: Instructions
    batches: list[str]
    workers: int
    quiz: QuizBatch | None = None


class Report(msgspec.Struct, omit_defaults=True):
    """The progress of a job, or its end with a batch, quizzes or an error."""

    done: int = 0
    total: int = 0
    is_last: bool = False
    batch: GradedBatch | None = None
    error: GradingWarning | None = None
    quizzes: Quizzes | None = None
    for_questions: bool = False


def send(job: Job, files: Mapping[str, Path | str], archive: IO[bytes]) -> None:
    """Write a job to a stream, with files, folders and texts by their names in it."""
    with tarfile.open(fileobj=archive, mode="w|", dereference=True) as stream:
        for name, content in {FILE: msgspec.json.encode(job).decode(), **files}.items():
            if isinstance(content, Path):
                stream.add(content, name)
            else:
                member = tarfile.TarInfo(name)
                member.size = len(content.encode())
                stream.addfile(member, io.BytesIO(content.encode()))


def receive(archive: IO[bytes], into: Path) -> Job:
    """Read a job from a stream, and write its files to a folder."""
    with tarfile.open(fileobj=archive, mode="r|") as stream:
        for member in stream:
            if content := stream.extractfile(member):
                (into / member.name).parent.mkdir(parents=True, exist_ok=True)
                with (into / member.name).open("wb") as file:
                    shutil.copyfileobj(content, file)
    archive.read()
    return msgspec.json.decode((into / FILE).read_bytes(), type=Job)
