"""The gradebook's grader process: ``python -m k8slab.classroom.gradebook.worker``.

`jobs` describes its input and output. It keeps a cache for each assignment in its working directory, so a job that was
killed resumes where it stopped.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import sys
from pathlib import Path

import msgspec

from k8slab.base import storage
from k8slab.classroom.gradebook import jobs
from k8slab.classroom.gradebook.jobs import Job, Report
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.intake.class_intake import take_in
from k8slab.classroom.grader.intake.instructions import class_rules
from k8slab.classroom.grader.intake.sources import open_sources
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.warning import as_warning, storable
from k8slab.classroom.grader.run.batch import grade_batch, settings_for
from k8slab.classroom.grader.run.grade import Settings
from k8slab.classroom.grader.run.graded_batch import GradedBatch
from k8slab.classroom.grader.run.parallel import Progress, Workers
from k8slab.classroom.grader.run.quiz import QuizBatch, Quizzes, make_quizzes
from k8slab.classroom.grader.run.result_cache import ResultCache
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.papermill_import import load_papermill
from k8slab.errors import K8sLabError


def _run(job: Job, inputs: Path, progress: Progress) -> GradedBatch | None:
    """Regrade the job's grades folders, and take its own files through the intake and the run stage."""
    for batch in job.batches:
        list(regrade(Path(batch), job.workers, progress=progress))
    if job.order is None:
        return None
    order, folder = job.order, Path("assignments", job.name).absolute()
    folder.mkdir(parents=True, exist_ok=True)
    with (
        # Messages name an upload by its relative path, which the instructor recognizes.
        contextlib.chdir(inputs / "work"),
        open_sources(None, inputs / "exercises", inputs / "grading") as sources,
        storage.scratch_folder() as scratch,
    ):
        rules = class_rules(order, sources, job.instructions, [folder])
        # With `many`, results are cached in a class of any size.
        settings = settings_for(order, rules, sources.exercises)._replace(many=True)
        taken = take_in(order, rules, scratch)
        starting = Template()
        load_papermill()
        with starting as template:
            workers, cache = Workers(job.workers, template), ResultCache(folder, folder)
            return grade_batch(taken, order, rules, settings, workers, cache, progress)


def _make_questions(batch: QuizBatch, threads: int, inputs: Path, progress: Progress) -> Quizzes:
    with open_sources(None, inputs / "exercises", inputs / "grading") as sources, Template() as template:
        settings = Settings(sources.exercises, sources.load())
        return make_quizzes(batch, inputs / jobs.EVIDENCE, settings, Workers(threads, template), progress)


def main() -> None:
    """Run the job on standard input."""
    isolation.die_with_parent()
    reports = os.fdopen(os.dup(1), "wb")
    # A check's `print` must not end up among the reports.
    os.dup2(2, 1)

    def report(one: Report) -> None:
        reports.write(msgspec.json.encode(one) + b"\n")
        reports.flush()

    def progress(done: int, total: int) -> None:
        report(Report(done, total))

    last = Report(is_last=True)
    inputs = Path("inputs").absolute()
    try:
        with storage.exclusive(Path.cwd()):
            shutil.rmtree(inputs, ignore_errors=True)
            try:
                job = jobs.receive(sys.stdin.buffer, inputs)
                if job.quiz:
                    last.quizzes = _make_questions(job.quiz, job.workers, inputs, progress)
                else:
                    last.batch = _run(job, inputs, progress)
            finally:
                shutil.rmtree(inputs, ignore_errors=True)
    except (K8sLabError, OSError) as error:
        report(Report(is_last=True, error=storable(as_warning(error))))
    except KeyboardInterrupt:
        sys.exit(130)
    else:
        report(last)


if __name__ == "__main__":
    main()
