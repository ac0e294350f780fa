"""The queue of assignments that wait for grading or for questions. The gradebook stores it, so it survives restarts."""

from __future__ import annotations

import logging
import os
import subprocess
import sys
import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from k8slab.classroom.gradebook import class_lists, inputs, jobs
from k8slab.classroom.gradebook.course import Course
from k8slab.classroom.gradebook.jobs import Job, QuestionRequest, Report
from k8slab.classroom.gradebook.question_jobs import QuestionJob
from k8slab.classroom.grader.intake.drafts import refuse_drafts
from k8slab.classroom.grader.intake.instructions import Instructions
from k8slab.classroom.grader.model.warning import Cause, GradingError, GradingWarning, as_warning
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import SHORT_WAIT, Gradebook, open_gradebook
from k8slab.classroom.grader.record.definitions import find_definition
from k8slab.classroom.grader.record.instructions import for_grading
from k8slab.classroom.grader.record.standings import Standings, read_learners
from k8slab.classroom.grader.record.storing import store
from k8slab.classroom.grader.run.graded_batch import GradedBatch
from k8slab.classroom.grader.run.quiz import Quizzes
from k8slab.errors import K8sLabError

#: The number of times that a job is started if its process dies.
ATTEMPTS = 3
_QUEUE = "grading queue"


class Options(NamedTuple):
    """The options of all runs. ``process`` returns the arguments of `subprocess.Popen` for a gradebook's folder."""

    workers: int = max(1, min(8, (os.cpu_count() or 1) // 2))
    timeout: float = 60
    trust: bool = False
    process: Callable[[Path], dict[str, Any]] | None = None


class _Task(NamedTuple):
    """An assignment in the queue, and who asked for its grading or its ``questions``."""

    name: str
    author: str
    questions: QuestionRequest | None = None


class Runner:
    """Runs one task at a time in a separate process.

    ``errors`` and ``question_errors`` have the failure of each assignment's last task of either kind.
    """

    def __init__(self, folder: Path, course: Course, options: Options, follow: Callable[[Gradebook], None]) -> None:
        self._follow = follow
        self._folder, self._course, self._options = folder, course, options
        self._lock = threading.Lock()
        #: The first task is running.
        self._queue: list[_Task] = []
        self._report = Report()
        self.errors: dict[str, GradingWarning] = {}
        self.question_errors: dict[str, GradingWarning] = {}
        #: The digests of uploads that k8slab made itself, which can be graded on a computer without the jail.
        self.trusted: set[str] = set()
        self.process: subprocess.Popen[bytes] | None = None

    def resume(self) -> None:
        """Go on with the runs that had not ended when the program stopped."""
        with open_gradebook(self._folder) as book:
            for task in [] if self._queue else msgspec.json.decode(book.note(_QUEUE) or "[]", type=list[_Task]):
                self.start(book, *task)

    def start(self, book: Gradebook, name: str, author: str, questions: QuestionRequest | None = None) -> None:
        """Have an assignment graded, or have ``questions`` made about its graded work.

        If that task is running, it runs once more, because its inputs may have changed.
        """
        task = _Task(name, author, questions)
        with self._lock:
            # Questions must not run before a grading that was requested earlier.
            waiting = self._queue[1:][-1:] if questions else self._queue[1:]
            if any((one.name, one.questions) == (name, questions) for one in waiting):
                return
            book.set_note(_QUEUE, msgspec.json.encode([*self._queue, task]).decode())
            self._queue.append(task)
            self.question_errors.pop(name, None)
            self._errors_of(task).pop(name, None)
            if len(self._queue) == 1:
                threading.Thread(target=self._work, name="k8slab-grading", daemon=True).start()

    def progress(self, name: str) -> Report | None:
        """Return the progress of an assignment's next task, or None if it has none."""
        for at, task in enumerate(list(self._queue)):
            if task.name == name:
                return msgspec.structs.replace(Report() if at else self._report, for_questions=bool(task.questions))
        return None

    def _errors_of(self, task: _Task) -> dict[str, GradingWarning]:
        return self.question_errors if task.questions else self.errors

    def _work(self) -> None:
        while True:
            (name, author, questions), errors = self._queue[0], self._errors_of(self._queue[0])
            try:
                if questions:
                    self.make_questions(name, author, questions)
                else:
                    self.grade(name, author)
                errors.pop(name, None)
            except (K8sLabError, OSError) as error:
                errors[name] = as_warning(error)
            except Exception:
                logging.exception("cannot run the grader for %s", name)
                errors[name] = GradingWarning(Cause.OTHER, "k8slab has failed: its log has the details")
            with self._lock:
                # If the note cannot be written, the run is only repeated after the next start.
                with suppress(K8sLabError), open_gradebook(self._folder, wait=SHORT_WAIT) as book:
                    book.set_note(_QUEUE, msgspec.json.encode(self._queue[1:]).decode())
                self._queue, self._report = self._queue[1:], Report()
                if not self._queue:
                    return

    def grade(self, name: str, author: str) -> None:
        """Grade an assignment now, and store its results as one change. Raises K8sLabError or OSError."""
        with open_gradebook(self._folder) as book, self._course.open() as sources:
            self._follow(book)
            self._course.follow(book, always=True)
            standings = Standings(book, find_definition(book, name), read_learners(book))
            order, files, names = inputs.gather(book, standings, sources)
            if order:
                order.timeout, order.trust = (
                    self._options.timeout,
                    self._options.trust or self.trusted.issuperset(names),
                )
            batches = list(map(str, inputs.batches_of(book, standings.definition)))
            earlier = [key for key, one in standings.results.items() if one.source == values.PAGE]
            if not (order or batches or earlier):
                raise K8sLabError("there are no submissions yet")
            instructions = for_grading(book, [standings.definition])
            instructions.assignments = dict.fromkeys(standings.outlines, standings.assignment)
            batch = (
                self._run(Job(name, order, instructions, batches, self._options.workers), files).batch or GradedBatch()
            )
            if order or earlier:
                batch.exercises = list(standings.outlines)
                with book.change(author, f"Graded {standings.assignment.title}"):
                    removed = inputs.removed_work(book, standings, earlier) if order else earlier
                    store(book, batch, values.PAGE, earlier, names, removed)
                    # A wrong list may have been removed while its learners still had results.
                    class_lists.remove_unlisted(book, (key.learner for key in earlier))
                    if standings.versions:
                        # Some learners may have first handed in after the lists came.
                        lists = class_lists.stored_lists(book, ["", *standings.definition.subjects])
                        class_lists.match_hub_users(book, [listed for _, listed in lists])

    def make_questions(self, name: str, author: str, request: QuestionRequest) -> None:
        """Make questions now, and store them as one change. Raises K8sLabError or OSError."""
        with open_gradebook(self._folder) as book, self._course.open() as sources:
            self._follow(book)
            standings = Standings(book, find_definition(book, name), read_learners(book, request.learners))
            job = QuestionJob(book, standings, request)
            if job.batch.hand_ins:
                exercises = sorted({one.exercise for one in job.batch.hand_ins})
                refuse_drafts(exercises, sources.drafts)
                graded = standings.graded_inputs
                job.batch.trust = self._options.trust or bool(graded and self.trusted >= graded)
                # A class's questions take minutes, so even a computer with two cores uses both.
                workers = max(self._options.workers, min(2, os.cpu_count() or 1))
                files = job.files | inputs.checks_of(exercises, sources)
                last = self._run(Job(name, None, Instructions(), [], workers, job.batch), files)
                job.store(last.quizzes or Quizzes(), author)
            job.require_graded()

    def _run(self, job: Job, files: Mapping[str, Path | str]) -> Report:
        for _ in range(ATTEMPTS):
            if last := self._attempt(job, files):
                if last.error:
                    raise GradingError(last.error)
                return last
        raise K8sLabError(
            f"the grader's process ended {ATTEMPTS} times before it had finished: see the log for the cause"
        )

    def _attempt(self, job: Job, files: Mapping[str, Path | str]) -> Report | None:
        """Run the grader's process, and return its last report, or None if it has died."""
        command = [sys.executable, "-P", "-m", "k8slab.classroom.gradebook.worker"]
        options = (self._options.process or _own_process)(self._folder)
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, **options) as process:
            self.process = process
            assert process.stdin and process.stdout
            with suppress(BrokenPipeError), process.stdin:
                jobs.send(job, files, process.stdin)
            for line in (line for line in process.stdout if line.endswith(b"\n")):
                if (report := msgspec.json.decode(line, type=Report)).is_last:
                    return report
                self._report = report
        return None


def _own_process(folder: Path) -> dict[str, Any]:
    (folder / values.RUNS).mkdir(exist_ok=True)
    return {"cwd": folder / values.RUNS}
