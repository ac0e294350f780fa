"""The gradebook's grader process: ``python -m k8slab.classroom.gradebook.worker``.

`jobs` describes its input and output. It keeps a cache for each assignment in its working directory, so a job that was
killed resumes where it stopped.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path

import msgspec

from k8slab.base import storage
from k8slab.classroom.gradebook import jobs
from k8slab.classroom.gradebook.jobs import Job, Report
from k8slab.classroom.grader.commands.batch import Progress, grade_all
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.intake import decisions, identities
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.result import TABLE, Result
from k8slab.classroom.grader.record.instructions import Instructions
from k8slab.classroom.grader.record.manual_points import Entry
from k8slab.classroom.grader.record.storing import Outcome
from k8slab.classroom.grader.run.grade import Settings
from k8slab.errors import K8sLabError


class _JobRecord:
    """The `Record` of a job. The gradebook applies the marks itself, after it has the outcome."""

    def __init__(self, instructions: Instructions) -> None:
        self._instructions = instructions
        self.outcome: Outcome | None = None

    def prepare(self, settings: Settings) -> Settings:
        # With `many`, results are cached in a class of any size.
        return settings._replace(
            instructions=self._instructions,
            assignments=self._instructions.assignments,
            many=True,
            newest_download_counts=True,
        )

    def marks(self, coming: Sequence[Result]) -> list[Entry]:
        return []

    def store(self, outcome: Outcome, settings: Settings) -> None:
        self.outcome = outcome


def _run(job: Job, inputs: Path, progress: Progress) -> Outcome | None:
    for batch in job.batches:
        list(regrade(Path(batch), job.workers, progress=progress))
    if job.order is None:
        return None
    out, record = Path("assignments", job.name).absolute(), _JobRecord(job.instructions)
    out.mkdir(parents=True, exist_ok=True)
    for name in ("grades.json", TABLE, decisions.FILE, identities.FILE):
        (out / name).unlink(missing_ok=True)
        if (inputs / name).is_file():
            storage.rename(inputs / name, out / name)
    order = msgspec.structs.replace(job.order, exercises=str(inputs / "exercises"), rubrics=str(inputs / "grading"))
    # Messages name an upload by its relative path, which the instructor recognizes.
    with contextlib.chdir(inputs / "work"):
        grade_all(order, out, job.workers, record=record, progress=progress)
    return record.outcome


def main() -> None:
    """Run the job on standard input."""
    isolation.die_with_parent()
    reports = os.fdopen(os.dup(1), "wb")
    # A check's `print` must not end up among the reports.
    os.dup2(2, 1)

    def report(one: Report) -> None:
        reports.write(msgspec.json.encode(one) + b"\n")
        reports.flush()

    inputs = Path("inputs").absolute()
    try:
        with storage.exclusive(Path.cwd()):
            shutil.rmtree(inputs, ignore_errors=True)
            try:
                outcome = _run(jobs.receive(sys.stdin.buffer, inputs), inputs, lambda *count: report(Report(*count)))
            finally:
                shutil.rmtree(inputs, ignore_errors=True)
    except (K8sLabError, OSError) as error:
        report(Report(is_last=True, error=str(error)))
    except KeyboardInterrupt:
        sys.exit(130)
    else:
        report(Report(is_last=True, outcome=outcome))


if __name__ == "__main__":
    main()
