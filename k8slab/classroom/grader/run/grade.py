"""Grading of one submission: run the notebook in a worker, and check its answers."""

from __future__ import annotations

import contextlib
import functools
import json
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import msgspec

from k8slab.base import storage
from k8slab.base.i18n import N_
from k8slab.classroom.grader.checks.messages import Evidence, Limit
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.intake.archives import UNSUPPORTED
from k8slab.classroom.grader.intake.conversion import code_for, with_files
from k8slab.classroom.grader.intake.entries import NoRoomError
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.plaintext import clean_all
from k8slab.classroom.grader.model.result import UNDECIDED, WRONG_EXERCISE, Result
from k8slab.classroom.grader.model.submission import (
    NeedsDecision,
    Submission,
    Unreadable,
    claimed,
    exercise_of,
    handed_in,
    language_of,
    read,
    shown_login,
)
from k8slab.classroom.grader.repository.report import VARIABLE as FILES_REPORT
from k8slab.classroom.grader.run import activity, check_paths, findings, markdown_answers, version_skew
from k8slab.classroom.grader.run.broken_checks import excuse
from k8slab.classroom.grader.run.guessed_answers import judge_best
from k8slab.classroom.grader.run.owner import candidates, owner
from k8slab.classroom.grader.run.ranking import Ranking
from k8slab.classroom.grader.workers import run_cache
from k8slab.classroom.grader.workers.answer_cells import exercise_cells, submitted_cells
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.papermill_import import load_papermill
from k8slab.classroom.grader.workers.reference import recall, try_reference
from k8slab.classroom.grader.workers.run_cache import Player
from k8slab.classroom.grader.workers.session import Session
from k8slab.course.checks.left_out import LeftOut
from k8slab.course.checks.left_out import notes as left_out_notes
from k8slab.course.checks.prepared import scenario_of
from k8slab.course.exercises import help_log
from k8slab.course.exercises.assessment import assessment_of
from k8slab.course.exercises.learner_values import identity, own_values
from k8slab.course_files.syllabus import read_course
from k8slab.errors import K8sLabError

#: The start of the message for a submission whose exercise is unknown.
UNKNOWN_EXERCISE = "the submission names"


class Omissions(NamedTuple):
    """What a run did not cover: the objects that were left out, and what the lab did not simulate.

    ``in_cells`` describes the notebook's commands. ``in_checks`` has the titles of checks that ran without pictures.
    """

    objects: list[LeftOut]
    in_cells: list[str]
    in_checks: list[tuple[str, Limit]]


class Settings(NamedTuple):
    """What grading needs: the exercises' folder, the rubrics, an optional single exercise, and timeouts in seconds.

    ``timeout`` limits a notebook run and ``check_seconds`` a hidden check. ``usual`` is the exercise under which an
    ungraded submission is listed if it names none. ``trust`` allows notebooks to run when no jail is available.
    """

    exercises: Path
    rubrics: dict[str, Rubric]
    exercise: str | None = None
    timeout: float = 60
    check_seconds: float = 30
    usual: str = ""
    trust: bool = True
    many: bool = False
    """True if the batch is large enough to justify running the reference solution first (``reference.py``)."""
    coming: int = 0
    """The number of submissions."""
    observe: Callable[[Evidence], object] | None = None
    """A function that receives the answers of each run, which a rehearsal compares with those of the session."""
    audit: Callable[[str, Omissions], object] | None = None
    """A function that receives the learner and the omissions of each run, which ``exercise check`` reports."""


def grade_one(one: Submission, settings: Settings, template: Template, checks: tuple[str, ...] = ()) -> Result:
    """Grade one submission, and return its result. It keeps no file, and a submission cannot cause an exception.

    If ``checks`` has names, only these checks run.
    """
    try:
        return _with_owner(_run_each_path(task_for(one, settings)._replace(checks=checks), settings, template), one)
    except (NoRoomError, ImportError):
        # A full disk or a missing library must end the batch, and not cost a learner points.
        raise
    except Exception as error:
        return failure(one, settings, error)


def failure(one: Submission, settings: Settings, error: Exception) -> Result:
    """Return the result of a submission whose grading has raised an error."""
    verdict = (
        "unreadable" if isinstance(error, Unreadable) else UNDECIDED if isinstance(error, NeedsDecision) else "error"
    )
    prefix = "" if isinstance(error, K8sLabError) else f"the grader failed on it: {type(error).__name__}: "
    named = settings.exercise or ("" if one.missing else claimed(one.path)) or one.exercise
    name = named if named in settings.rubrics else settings.usual
    result = Result(exercise="", learner=one.learner, verdict=verdict, message=f"{prefix}{error}")
    result.submission, result.max_score = one.name or one.path.name, 0
    if isinstance(error, findings.Refused):
        result.alternatives, result.flags = list(error.alternatives), list(error.notes)
    if rubric := settings.rubrics.get(name):
        result.exercise, result.seed = name, rubric.seed
        result.max_score = sum(check.points for check in rubric.checks())
    return _with_owner(result, one)


def wrong_exercise(one: Submission, claim: str, expected: str, rubric: Rubric) -> Result:
    """Return the result of a submission for the exercise ``claim``, where the assignment is ``expected``."""
    what = "notebook" if one.name else "repository"
    result = Result(exercise=rubric.exercise, learner=one.learner, submission=one.name, verdict=WRONG_EXERCISE)
    result.message = f"the {what} is for the exercise {claim!r}, but the assignment is {expected!r}"
    result.max_score = sum(check.points for check in rubric.checks())
    return _with_owner(result, one)


def _with_owner(result: Result, one: Submission) -> Result:
    """Complete a result with its learner, its origin, and the notes on those."""
    result.student, result.origin = one.student, one.origin
    result.flags += one.notes
    if group := one.origin.terms.group:
        result.flags.append(N_("This is the submission of your group, {group}.").format(group=group))
    result.flags += activity.time_notes(result)
    return _cleaned(result)


def _cleaned(result: Result) -> Result:
    """Return a result that can be written as UTF-8. Any of its strings may contain learner input."""
    fields = msgspec.to_builtins(result)
    notebook = fields.pop("notebook")
    return msgspec.convert(clean_all(fields) | {"notebook": notebook}, Result)


@functools.cache
def _lesson(exercise: Path) -> str:
    """Return the lesson that an exercise's notebook names: its title if it is a bundled one, else its name."""
    name = ""
    with contextlib.suppress(OSError, K8sLabError):
        name = str(read(exercise / "exercise.ipynb")[0]["metadata"]["k8slab"].get("lesson", ""))
        if lesson := read_course().entry(name):
            # An instructor's course may number the lesson differently.
            return lesson.title.partition(". ")[2] or name
    return name


class Task(NamedTuple):
    """A submission to run: its notebook as JSON data, the file's SHA-256, and its rubric.

    If ``checks`` has names, only these hidden checks run.
    """

    one: Submission
    notebook: dict[str, Any]
    digest: str
    rubric: Rubric
    checks: tuple[str, ...] = ()


def task_for(one: Submission, settings: Settings) -> Task:
    """Read a submission. Raises Unreadable or NeedsDecision."""
    if one.missing.endswith(UNSUPPORTED):
        raise NeedsDecision(one.missing)
    if one.missing:
        raise Unreadable(one.missing)
    notebook, digest = read(one.path)
    name = exercise_of(notebook)
    wanted = settings.exercise or name or one.exercise
    if name and name != wanted:
        raise Unreadable(f"this notebook is for the exercise {name!r}, but the assignment is {wanted!r}")
    if wanted not in settings.rubrics:
        named = f"the exercise {wanted!r}, which has no rubric" if wanted else "no exercise"
        raise NeedsDecision(f"{UNKNOWN_EXERCISE} {named}")
    return Task(one, notebook, digest, settings.rubrics[wanted])


def _run_each_path(task: Task, settings: Settings, template: Template) -> Result:
    """Run a submission. A repository runs again for the checks that a decision has given their own paths."""

    def run(paths: tuple[str, ...], checks: tuple[str, ...]) -> Result:
        *setup, last = task.notebook["cells"]
        cells = [*setup, last | {"source": code_for(task.rubric, paths)}]
        return _run(task._replace(notebook=task.notebook | {"cells": cells}, checks=checks), settings, template)

    if decided := check_paths.decided_in(task.one, task.notebook):
        return check_paths.grade(task.one, task.rubric, decided, run)
    if task.one.is_repository:
        return _run(task, settings, template)
    exercise = settings.exercises / task.rubric.exercise
    return markdown_answers.grade(
        task.notebook, exercise, lambda notebook: _run(task._replace(notebook=notebook), settings, template)
    )


def _run(task: Task, settings: Settings, template: Template) -> Result:
    """Run a submission's notebook and check its answers."""
    exercise = settings.exercises / task.rubric.exercise
    if settings.many:
        try_reference(task.rubric, exercise, template, settings.coming)
    else:
        recall(task.rubric, exercise, template)
    best: Result | None = None
    tiers, scores = [], set()
    for learner in candidates(task.one, exercise):
        result, says_whose = _run_for(learner, task, settings, template)
        tiers.append(result.isolation)
        scores.add(result.score)
        if best is None or result.score > best.score:
            best = result
        if says_whose or result.score == result.max_score or result.verdict == UNDECIDED:
            break
    assert best is not None
    is_tie = len(scores) == 1 and result.score < result.max_score
    if result.login is not None and is_tie and not says_whose and not shown_login(task.one.path):
        # No candidate fits better than another, so the login that the notebook was solved with is unknown.
        best.login = ""
    best.isolation = isolation.weakest(tiers)
    return best


def _run_for(learner: str, task: Task, settings: Settings, template: Template) -> tuple[Result, bool]:
    """Run a notebook as this learner. Return the result, and whether the notebook names another learner."""
    one, rubric = task.one, task.rubric
    exercise = settings.exercises / rubric.exercise
    names = rubric.file_answers if one.is_repository else rubric.answers
    numbers = exercise_cells(exercise, rubric.answers)
    answer_cells = submitted_cells(task.notebook, numbers)
    code = run_cache.key_of(task.notebook, one, str(exercise), rubric.digest(), settings.timeout, learner, answer_cells)
    with contextlib.closing(
        run_cache.find(template, code)
        or Session(
            template,
            settings.timeout,
            names=names,
            folder=one.folder,
            learner=learner,
            answer_cells=answer_cells,
        )
    ) as session:
        left_out, notebook = _execute(session, task, settings)
        assessment = assessment_of(exercise)
        more = [help_log.VARIABLE] * bool(assessment) + [FILES_REPORT] * one.is_repository
        found = session.answers([*names, *more])
        run_cache.keep(template, code, session, found)
        report = findings.report_of(found, session) if one.is_repository else None
        lend = session.lender()
        whose, note = owner(one, learner, found.learner) if (exercise / "own.py").is_file() else ("", "")
        own = own_values(exercise, whose)
        journal = found.journal if rubric.journal else None
        scenario = scenario_of(exercise, own)
        evidence = Evidence(found.answers, found.files, journal, scenario, own, found.code, language_of(one.path))
        if report:
            evidence = evidence._replace(answers={name: found.answers[name] for name in names}, supply=rubric.supply)
        if settings.observe:
            settings.observe(evidence)
        tests: list[dict[str, Any]] = []
        ungraded: list[LeftOut] = []
        if not (report and (report.question or report.refusal)):
            judge = functools.partial(
                template.bench.judge,
                rubric,
                seconds=settings.check_seconds,
                lend=lend,
                trust=settings.trust,
                only=task.checks,
            )
            evidence, tests, ungraded = judge_best(judge, evidence, found.guesses, rubric, len(set(numbers.values())))
    limits = [(test["title"], limit) for test in tests for limit in test.pop("limits", ())]
    if settings.audit:
        settings.audit(one.learner, Omissions(ungraded, activity.refused_commands(session.told, found), limits))
    tier = isolation.weakest([session.tier, *(test.pop("isolation") for test in tests)])
    tests = excuse(tests, evidence, rubric, exercise, template)
    problems = [f"`{answer}`: {problem}" for answer, problem in found.problems.items() if answer in names]
    cells = ", ".join(f"cell {number} ({status})" for number, status in session.guilty)
    result = Result(
        exercise=rubric.exercise,
        learner=one.learner,
        login=found.learner if own else None,
        submission=one.name or one.path.name,
        submission_sha256=task.digest,
        rubric_sha256=rubric.digest(),
        seed=rubric.seed,
        isolation=tier,
        verdict=session.verdict,
        message=N_("{cells}: the rest of the notebook was run without it").format(cells=cells) if cells else "",
        score=sum(test["score"] for test in tests),
        max_score=sum(test["max_score"] for test in tests),
        tests=tests,
        flags=[
            *filter(None, [note]),
            *left_out,
            *session.errors[:5],
            *problems,
            *activity.help_used(assessment, found),
        ],
        executed=f"executed/{one.learner}.ipynb",
        lesson=_lesson(exercise),
        exam_time=activity.exam_time(assessment, found, whose),
    )
    if report:
        findings.add_to(
            result, report, Ranking(one, rubric, exercise, evidence, template, settings.timeout, settings.trust)
        )
        notebook = with_files(notebook, one, result.files)
    elif any(test["status"] != "passed" for test in tests):
        result.refused = activity.refused_commands(session.told, found)
        result.flags += left_out_notes(ungraded, has_failed=True)
        result.flags += version_skew.notes(one, task.notebook, found.answers)
    result.notebook = notebook.decode()
    if tests:
        # The learner's controllers and plugins end with this session. The escapes of `json` survive `_cleaned`.
        result.evidence = json.dumps(msgspec.to_builtins(evidence._replace(code=())._asdict()))
    return result, identity(found.learner) != identity(learner)


def _execute(session: Session | Player, task: Task, settings: Settings) -> tuple[list[str], bytes]:
    """Run the notebook in a worker with papermill. Return notes on skipped files and the executed copy."""
    if session.tier == isolation.TIERS[-1] and not settings.trust:
        raise K8sLabError(isolation.WEAK)
    left_out = _provide(session, task.one, settings.exercises / task.rubric.exercise)
    return left_out, run_notebook(task.notebook, session)


def run_notebook(notebook: dict[str, Any], session: Session | Player) -> bytes:
    """Execute a notebook (JSON data) with papermill in a session, and return the executed copy."""
    papermill = load_papermill()
    with needing_room(), tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
        source, executed = Path(folder, "submission.ipynb"), Path(folder, "executed.ipynb")
        source.write_text(json.dumps(notebook), encoding="utf-8")
        # papermill raises for a cell's error after it has run and written everything. That is not a grading failure.
        with contextlib.suppress(papermill.exceptions.PapermillExecutionError):
            papermill.execute_notebook(
                str(source),
                str(executed),
                engine_name="k8slab",
                kernel_name="python3",
                language="python",
                progress_bar=False,
                request_save_on_cell_execute=False,
                session=session,
            )
        return executed.read_bytes()


@contextlib.contextmanager
def needing_room() -> Iterator[None]:
    """Raise NoRoomError for a full disk."""
    try:
        yield
    except OSError as error:
        if error.errno not in storage.NO_ROOM:
            raise
        place = error.filename or tempfile.gettempdir()
        raise NoRoomError(f"cannot write {place}: {error.strerror}. Free some space, and grade again") from None


def _provide(session: Session | Player, one: Submission, exercise: Path) -> list[str]:
    """Give the worker the submitted files and the exercise's public files, without the solutions.

    Returns a line for each file that was skipped.
    """
    if not exercise.is_dir():
        raise K8sLabError(f"there is no folder {exercise}: say where the exercises are with --exercises")
    left_out = []
    for name, data in handed_in(one):
        if isinstance(data, bytes):
            session.provide(name, data)
        else:
            left_out.append(f"`{name}` was not given to the notebook: {data}")
    session.provide_exercise(exercise)
    return left_out
