"""Grading of one submission: run the notebook in a worker, check the answers, write the feedback."""

from __future__ import annotations

import base64
import contextlib
import functools
import json
import tempfile
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple, TypeVar

import msgspec

from k8slab.base import storage
from k8slab.base.i18n import ENGLISH, N_, using
from k8slab.classroom.grader.checks.messages import Evidence
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.export import feedback, replays
from k8slab.classroom.grader.intake.archives import UNSUPPORTED
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.intake.conversion import with_files
from k8slab.classroom.grader.intake.entries import NoRoomError as NoRoomError
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.plaintext import clean_all
from k8slab.classroom.grader.model.result import UNDECIDED, Result, lab_file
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
from k8slab.classroom.grader.record.instructions import Instructions
from k8slab.classroom.grader.record.manual_points import ByHand
from k8slab.classroom.grader.record.marks import complete
from k8slab.classroom.grader.repository.report import VARIABLE as FILES_REPORT
from k8slab.classroom.grader.run import activity, findings, result_cache, version_skew
from k8slab.classroom.grader.run.broken_checks import excuse
from k8slab.classroom.grader.run.owner import candidates, owner
from k8slab.classroom.grader.run.ranking import Ranking
from k8slab.classroom.grader.workers import run_cache
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.papermill_import import load_papermill
from k8slab.classroom.grader.workers.reference import recall, try_reference
from k8slab.classroom.grader.workers.run_cache import Player
from k8slab.classroom.grader.workers.session import Session
from k8slab.course.checks.prepared import scenario_of
from k8slab.course.lessons import help_log
from k8slab.course.lessons.assessment import assessment_of
from k8slab.course.lessons.learner_values import identity, own_values
from k8slab.course.structure.syllabus import read_course
from k8slab.errors import K8sLabError

Step = TypeVar("Step")


class Settings(NamedTuple):
    """Settings for grading a batch: folders, an optional single exercise, and timeouts in seconds.

    ``timeout`` limits a notebook run and ``check_seconds`` a hidden check. ``usual`` is the exercise under which an
    ungraded submission is listed if it names none. ``trust`` allows notebooks to run when no jail is available.
    """

    exercises: Path
    out: Path
    rubrics: dict[str, Rubric]
    exercise: str | None = None
    timeout: float = 60
    check_seconds: float = 30
    usual: str = ""
    trust: bool = True
    late: Rule | None = None
    many: bool = False
    """True if the batch is large enough to justify running the reference solution first (``reference.py``)."""
    coming: int = 0
    """The number of submissions."""
    home: Path | None = None
    """The folder with earlier results, if it is not ``out``."""
    by_hand: ByHand = ByHand([])
    assignments: Mapping[str, Assignment] = {}
    """The assignment of each exercise that has one."""
    staged: Path | None = None
    """The folder for feedback pages, if they move to ``out`` only together with the grades."""
    observe: Callable[[Evidence], object] | None = None
    """A function that receives the answers of each run, which a rehearsal compares with those of the session."""
    instructions: Instructions = Instructions()
    has_markers: bool = False
    """True if people mark the exercises' criteria. An exercise's self-check and Gradescope leave them out."""
    newest_download_counts: bool = False
    """True if a learner's work in a later download replaces that in an earlier one. Otherwise the best counts."""
    automatic: dict[str, Result] | None = None
    """A dictionary that receives each result by its ``learner``, before the late penalty and manual points."""

    @property
    def pages(self) -> Path:
        """The folder that has ``feedback/`` during grading."""
        return self.staged or self.out

    def deadline(self, exercise: str) -> Rule | None:
        """Return the late penalty rule of the gradebook's page, the command line, or ``course.toml``, in this order."""
        if exercise in self.instructions.assignments:
            return self.instructions.assignments[exercise].late
        return self.late or (self.assignments[exercise].late if exercise in self.assignments else None)


def grade_one(one: Submission, settings: Settings, template: Template) -> Result:
    """Grade one submission and return its result. A submission cannot cause an exception."""
    task = attempt(partial(look, one, settings), one, settings)
    if isinstance(task, Result):
        return finish(task, one, settings)
    result = attempt(partial(run, task, settings, template), one, settings)
    if settings.many:
        result_cache.keep(settings.out, task.key, result)
    return finish(result, one, settings)


def attempt(step: Callable[[], Step], one: Submission, settings: Settings) -> Step | Result:
    """Return the value of ``step()``, or a result that describes the error if it raises."""
    try:
        return step()
    except NoRoomError:
        raise
    except Unreadable as error:
        return _empty(one, settings, "unreadable", str(error))
    except NeedsDecision as error:
        return _empty(one, settings, UNDECIDED, str(error))
    except K8sLabError as error:
        return _empty(one, settings, "error", str(error))
    except Exception as error:
        return _empty(one, settings, "error", f"the grader failed on it: {type(error).__name__}: {error}")


def finish(result: Result, one: Submission, settings: Settings) -> Result:
    """Complete a result with the learner, origin, late penalty and manual points, and write its feedback page."""
    result.student, result.origin = one.student, one.origin
    result.flags += one.notes
    assignment = settings.assignments.get(result.exercise)
    # A total needs all exercises of its assignment, so there is none if only one is graded.
    result.part_of = assignment.name if assignment and assignment.has_total and not settings.exercise else ""
    if group := one.origin.terms.group:
        result.flags.append(N_("This is the submission of your group, {group}.").format(group=group))
    result.flags += activity.time_notes(result)
    result, rubric = _cleaned(result), settings.rubrics.get(result.exercise)
    if settings.automatic is not None:
        settings.automatic[result.learner] = result.copy()
    terms = settings.instructions.terms(result.exercise, result.student, result.origin.terms)
    result.origin = msgspec.structs.replace(result.origin, terms=terms)
    criteria = rubric.criteria if rubric and settings.has_markers else ()
    complete(result, criteria, settings.deadline(result.exercise), settings.by_hand)
    result.comments = clean_all(result.comments)
    return write_feedback(result, rubric.title if rubric else result.exercise, one, settings)


def _cleaned(result: Result) -> Result:
    """Return a result that can be written as UTF-8. Any of its strings may contain learner input."""
    return msgspec.convert(clean_all(msgspec.to_builtins(result)), Result)


def write_feedback(result: Result, title: str, one: Submission, settings: Settings) -> Result:
    """Write a result's feedback page in the language of the submission, and return the result."""
    _write_labs(result, settings.pages / "feedback")
    replays.write_pages(result, settings.pages / "feedback")
    result.feedback = f"feedback/{result.learner}.html"
    with using(language := ENGLISH if one.missing or not one.path.is_file() else language_of(one.path)):
        folders = catalogues(result, settings) if language != ENGLISH else ()
        storage.write(settings.pages / result.feedback, feedback.page(result, title, *folders), sync=False)
    return result


def catalogues(result: Result, settings: Settings) -> tuple[Path, ...]:
    """Return the folders whose catalogues translate a result: those of its checks, exercise and bundled lesson."""
    names = [test["name"] for test in result.tests] if result.parts else [result.exercise]
    return tuple(
        folder
        for name in names
        if name in settings.rubrics
        for folder in (settings.rubrics[name].folder, settings.exercises / name, *_lesson_folders(name))
    )


@functools.cache
def _lesson_folders(exercise: str) -> tuple[Path, ...]:
    lesson = read_course().lesson_of(exercise)
    return (lesson.support,) if lesson else ()


def _write_labs(result: Result, folder: Path) -> None:
    """Save the clusters of failed checks beside the feedback page, and put the file names in the tests."""
    for test in result.tests:
        if test.get("lab"):
            name = lab_file(result, test)
            storage.write(folder / name, base64.b64decode(test["lab"]), sync=False)
            test["lab"] = name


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


class GradingTask(NamedTuple):
    """A submission to run: its notebook as JSON data, the file's SHA-256, and the result's cache key."""

    one: Submission
    notebook: dict[str, Any]
    digest: str
    rubric: Rubric
    key: str


def look(one: Submission, settings: Settings) -> GradingTask | Result:
    """Return the task for a submission, or its result if that is already known. Raises Unreadable."""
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
        raise NeedsDecision(f"the submission names {named}: the instructor can regrade with --exercise NAME")
    rubric = settings.rubrics[wanted]
    if not settings.many:
        return GradingTask(one, notebook, digest, rubric, key="")
    key = result_cache.key(one, digest, rubric, settings.exercises / wanted, (settings.timeout, settings.check_seconds))
    return result_cache.load(settings.home or settings.out, key) or GradingTask(one, notebook, digest, rubric, key)


def run(task: GradingTask, settings: Settings, template: Template) -> Result:
    """Run a submission's notebook and check its answers."""
    exercise = settings.exercises / task.rubric.exercise
    if settings.many:
        try_reference(task.rubric, exercise, template, settings.coming)
    else:
        recall(task.rubric, exercise, template)
    best: tuple[Result, bytes] | None = None
    tiers, scores = [], set()
    for learner in candidates(task.one, exercise):
        result, says_whose = _run_for(learner, task, settings, template)
        tiers.append(result.isolation)
        scores.add(result.score)
        if best is None or result.score > best[0].score:
            best = result, (settings.out / result.executed).read_bytes()
        if says_whose or result.score == result.max_score or result.verdict == UNDECIDED:
            break
    assert best is not None
    is_tie = len(scores) == 1 and result.score < result.max_score
    if result.login is not None and is_tie and not says_whose and not shown_login(task.one.path):
        # No candidate fits better than another, so the login that the notebook was solved with is unknown.
        best[0].login = ""
    if len(tiers) > 1:
        save_executed(settings.out / best[0].executed, best[1])
    best[0].isolation = isolation.weakest(tiers)
    return _cleaned(best[0])


def _run_for(learner: str, task: GradingTask, settings: Settings, template: Template) -> tuple[Result, bool]:
    """Run a notebook as this learner. Return the result, and whether the notebook names another learner."""
    one, rubric = task.one, task.rubric
    exercise = settings.exercises / rubric.exercise
    code = run_cache.key_of(task.notebook, one, str(exercise), rubric.digest(), settings.timeout, learner)
    with contextlib.closing(
        run_cache.find(template, code)
        or Session(template, settings.timeout, names=rubric.answers, folder=one.folder, learner=learner)
    ) as session:
        left_out, executed = _execute(session, task, settings)
        assessment = assessment_of(exercise)
        more = [help_log.VARIABLE] * bool(assessment) + [FILES_REPORT] * one.is_repository
        found = session.answers([*rubric.answers, *more])
        run_cache.keep(template, code, session, found)
        report = findings.report_of(found, session) if one.is_repository else None
        lend = session.lender()
        whose, note = owner(one, learner, found.learner) if (exercise / "own.py").is_file() else ("", "")
        own = own_values(exercise, whose)
        journal = found.journal if rubric.journal else None
        scenario = scenario_of(exercise, own)
        evidence = Evidence(found.answers, found.files, journal, scenario, own, found.code, language_of(one.path))
        if report:
            evidence = evidence._replace(
                answers={name: found.answers[name] for name in rubric.answers}, supply=rubric.supply
            )
        if settings.observe:
            settings.observe(evidence)
        tests = []
        if not (report and report.question):
            tests = template.bench.judge(rubric, evidence, settings.check_seconds, lend=lend, trust=settings.trust)
    tier = isolation.weakest([session.tier, *(test.pop("isolation") for test in tests)])
    tests = excuse(tests, evidence, rubric, exercise, template)
    problems = [f"`{answer}`: {problem}" for answer, problem in found.problems.items() if answer in rubric.answers]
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
        executed=executed,
        lesson=_lesson(exercise),
        exam_time=activity.exam_time(assessment, found, whose),
    )
    if report:
        findings.add_to(
            result, report, Ranking(one, rubric, exercise, evidence, template, settings.timeout, settings.trust)
        )
        save_executed(settings.out / executed, with_files((settings.out / executed).read_bytes(), one, result.files))
    elif any(test["status"] != "passed" for test in tests):
        result.refused = activity.refused_commands(session.told, found)
        result.flags += version_skew.notes(one, task.notebook, found.answers)
    return result, identity(found.learner) != identity(learner)


def _execute(session: Session | Player, task: GradingTask, settings: Settings) -> tuple[list[str], str]:
    """Run the notebook in a worker with papermill. Return notes on skipped files and the executed copy's path."""
    if session.tier == isolation.TIERS[-1] and not settings.trust:
        raise K8sLabError(isolation.WEAK)
    left_out = _provide(session, task.one, settings.exercises / task.rubric.exercise)
    executed = f"executed/{task.one.learner}.ipynb"
    run_notebook(task.notebook, settings.out / executed, session)
    return left_out, executed


def run_notebook(notebook: dict[str, Any], target: Path, session: Session | Player) -> None:
    """Execute a notebook (JSON data) with papermill in a session; the executed copy goes to ``target``."""
    papermill = load_papermill()
    with _needing_room(), tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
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
        save_executed(target, executed.read_bytes())


def save_executed(path: Path, notebook: bytes) -> None:
    """Write an executed notebook. Raises NoRoomError."""
    with _needing_room():
        storage.write(path, notebook, sync=False)


@contextlib.contextmanager
def _needing_room() -> Iterator[None]:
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


def _empty(one: Submission, settings: Settings, verdict: str, message: str) -> Result:
    named = settings.exercise or ("" if one.missing else claimed(one.path)) or one.exercise
    name = named if named in settings.rubrics else settings.usual
    rubric = settings.rubrics.get(name)
    maximum = sum(check.points for check in rubric.checks()) if rubric else 0
    return Result(
        exercise=name if rubric else "",
        learner=one.learner,
        submission=one.name or one.path.name,
        verdict=verdict,
        message=message,
        max_score=maximum,
        seed=rubric.seed if rubric else 0,
    )
