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
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.run.graded_batch import GradedBatch

FILE = "job.json"


class Job(msgspec.Struct):
    """The grading of one assignment.

    ``order`` has paths within the stream, and is None if there are no uploads or versions. ``batches`` are grades
    folders of ``k8slab grade``, which are regraded where they are.
    """

    name: str
    order: Order | None
    instructions: Instructions
    batches: list[str]
    workers: int


class Report(msgspec.Struct, omit_defaults=True):
    """The progress of a job, or its end with a batch or an error."""

    done: int = 0
    total: int = 0
    is_last: bool = False
    batch: GradedBatch | None = None
    error: GradingWarning | None = None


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
