"""Grading a folder of submissions."""

from __future__ import annotations

import functools
import sys
import tempfile
from collections.abc import Callable, Collection, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import ExitStack, contextmanager, nullcontext
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.grader import intake
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.export.grades_folder import Graded, print_summary, write_reports
from k8slab.classroom.grader.intake import batch_options as orders
from k8slab.classroom.grader.intake.assignment_rules import read_assignments
from k8slab.classroom.grader.intake.batch_options import Order, absolute
from k8slab.classroom.grader.intake.class_intake import Intake, Records, take_in, usual
from k8slab.classroom.grader.intake.cloud_storage import is_address, send, without_token
from k8slab.classroom.grader.intake.decisions import Decisions
from k8slab.classroom.grader.intake.identities import Identities
from k8slab.classroom.grader.intake.sources import NOT_INSTALLED, Sources, open_sources
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission
from k8slab.classroom.grader.record import batch_marks as batch_results
from k8slab.classroom.grader.record import database, earlier_batches, manual_points, values
from k8slab.classroom.grader.record.batch_record import FolderRecord, Record
from k8slab.classroom.grader.record.manual_points import ByHand
from k8slab.classroom.grader.run.dask_cluster import grade_afar
from k8slab.classroom.grader.run.details import outcome_of
from k8slab.classroom.grader.run.grade import Settings, grade_one
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.papermill_import import load_papermill
from k8slab.errors import K8sLabError

#: The number of submissions per worker from which it pays to run the reference solution first and cache results.
MANY = 4
_NOT_UPLOADED = orders.LOCATION, earlier_batches.FOLDER, database.FILE, database.MARKER, values.UPLOADS, values.RUNS

Progress = Callable[[int, int], None]
Grade = Callable[[list[Submission]], dict[str, Result]]


def grade_folder(
    submissions: str | Path | Sequence[str | Path],
    exercises: Path | None,
    rubrics: Path | None,
    out: Path,
    *,
    course: Path | None = None,
    exercise: str | None = None,
    any_exercise: bool = False,
    workers: int = 1,
    timeout: float = 60,
    trust: bool = False,
    names: str = "",
    rosters: Sequence[Path] = (),
    date_order: str = "",
    late: Rule | None = None,
    best_attempt: bool = False,
    unlimited_points: bool = False,
    dask: str = "",
    upload: str = "",
    template: Template | None = None,
) -> int:
    """Grade every submission in folders and archives, and write the grades and the feedback to ``out``.

    The arguments are the options of ``k8slab grade``. The checks come from ``course``, or else from ``exercises`` and
    ``rubrics``, or else from the bundled course. Submissions may be at a storage address (``storage.py``).
    ``template`` is one that is already running; it is closed afterwards.

    Every submission gets a verdict, and none stops another. Returns 0. Raises K8sLabError if there is nothing to
    grade, if there are no checks, or if this machine cannot isolate notebooks (unless ``trust``).
    """
    places = [submissions] if isinstance(submissions, (str, Path)) else submissions
    # Checked before the paths are made absolute, so that errors show them as typed.
    intake.require([Path(one) for one in places if not is_address(one)])
    order = Order(
        submissions=list(map(absolute, places)),
        course=absolute(course),
        exercises=absolute(exercises),
        rubrics=absolute(rubrics),
        exercise=exercise,
        any_exercise=any_exercise,
        timeout=timeout,
        trust=trust,
        names=names,
        rosters=list(map(absolute, rosters)),
        date_order=date_order,
        late=late,
        best_attempt=best_attempt,
        unlimited_points=unlimited_points,
        by_hand_after_penalty=True,
    )
    graded = grade_all(order, out, workers, dask, template=template, is_new=True)
    print_summary(graded.results, out)
    for line in graded.notes:
        print(line)
    if upload:
        # A token in the order would give everyone who can read the grades access to the submissions.
        has_token = any(is_address(place) and place != without_token(place) for place in order.submissions)
        print(send(out, upload, but=[*_NOT_UPLOADED, *([orders.FILE] if has_token else [])]))
    return 0


def grade_all(
    order: Order,
    out: Path,
    workers: int = 1,
    dask: str = "",
    home: Path | None = None,
    template: Template | None = None,
    needed: Collection[str] = (),
    is_new: bool = False,
    record: Record | None = None,
    progress: Progress | None = None,
) -> Graded:
    """Grade the submissions of an `Order`.

    Raises K8sLabError, before writing anything, if one of the ``needed`` exercises has no checks.

    ``home`` is the folder with earlier results and manually assigned points, if that is not ``out``. ``template`` is an
    already running template process, which is closed afterwards. If the batch ``is_new``, the marks in ``out`` that it
    does not replace are kept. ``record`` replaces the folder's own gradebook, and ``progress`` the progress bar.
    """
    intake.require([Path(place) for place in order.submissions if not is_address(place)])
    record = record or FolderRecord(home or out, order, is_new)
    automatic: dict[str, Result] = {}
    main = earlier_batches.main_folder(home or out)
    with ExitStack() as stack:
        sources = stack.enter_context(open_sources(*order.folders))
        unpacked = stack.enter_context(tempfile.TemporaryDirectory(prefix="k8slab-"))
        rubrics = _rubrics(order, sources, [out, main])
        settings = Settings(sources.exercises, out, rubrics, timeout=order.timeout, trust=order.trust, late=order.late)
        assignments = read_assignments(sources.settings, [*rubrics, *sources.unavailable])
        settings = record.prepare(settings._replace(home=home, assignments=assignments, automatic=automatic))
        settings = settings._replace(exercise=_single_exercise(order, sources, settings, needed))
        if not order.trust and not isolation.shuts_in():
            raise K8sLabError(isolation.WEAK)
        identities = Identities(home or out, settings.instructions.logins)
        records = Records(identities, Decisions(main), [] if is_new else earlier_batches.results_in(home or out))
        taken = take_in(order, settings, sources.unavailable, records, Path(unpacked))

        found, staged = taken.submissions, stack.enter_context(_updating(out))
        by_hand = ByHand.read(main, order.unlimited_points, not order.by_hand_after_penalty)
        by_hand.rename(taken.renamed)
        settings = settings._replace(by_hand=by_hand, staged=staged, usual=usual(taken.hand_ins, settings))
        many = settings.many or bool(dask) or len(found) >= MANY * workers
        settings = settings._replace(many=many, coming=len(found))
        coming = [
            batch_results.expected(one, taken.wrong.get(at, one.exercise), settings) for at, one in enumerate(found)
        ]
        kept = earlier_batches.keep(out, coming, by_hand) if is_new else None
        by_hand.leave_out(others := earlier_batches.rows_of_others(home or out, coming, by_hand.entries))
        by_hand.add(record.marks(coming))

        with _grader(settings, workers, dask, template, progress) as grade:
            graded = _grade_each(taken, grade, records.identities, settings)
        results, notes = write_reports(order, taken, graded, records, settings)
        if not home:
            record.store(outcome_of(order, taken, Graded(results, notes), automatic, settings), settings)
    if kept:
        earlier_batches.remove_pages(out, kept, results)
        notes.append(f"the marks and feedback that were in {out} are now in {kept}")
    for batch in sorted(set(others.values()) if not is_new else ()):
        notes.append(f"{manual_points.FILE} also has rows for {batch}: if you have changed them, regrade that folder")
    return Graded(results, notes)


def _grade_each(taken: Intake, grade: Grade, identities: Identities, settings: Settings) -> list[Result]:
    """Return the result of each submission, in their order."""
    found = taken.submissions
    results = {
        found[at].learner: batch_results.wrong_exercise(found[at], taken.hand_ins[at].exercise, expected, settings)
        for at, expected in taken.wrong.items()
    }
    # Only a few exercises have a running check server at a time, so the submissions are grouped by exercise.
    results |= grade(sorted((one for one in found if one.learner not in results), key=lambda one: one.exercise))
    # A notebook's login is known only after it has run, so those with a refused login are graded twice.
    refused = identities.refused([(one, results[one.learner]) for one in found], taken.learners)
    for learner, result in sorted(grade([one._replace(any_login=False) for one in refused]).items()):
        identities.note_refusal(results[learner], result)
        results[learner] = result
    return [results[one.learner] for one in found]


@contextmanager
def _updating(out: Path) -> Iterator[Path]:
    """Lock a grades folder, and yield a folder for its new tables and pages, which replace the old ones together.

    Executed notebooks and the cache go directly to ``out``, so that an interrupted batch can resume.
    """
    (out / "executed").mkdir(parents=True, exist_ok=True)
    with storage.exclusive(out), storage.writing_folder(out, sync=False) as staged:
        (staged / "feedback").mkdir()
        yield staged


def _single_exercise(order: Order, sources: Sources, settings: Settings, needed: Collection[str]) -> str | None:
    """Return the only exercise of a batch, or None. Raises K8sLabError if an exercise that it needs has no checks."""
    assignments, rubrics = settings.assignments, settings.rubrics
    parts = [name for name, one in assignments.items() if one.name == order.exercise and one.has_total]
    for name in filter(None, (*(parts or [order.exercise]), *sorted(needed))):
        if name in sources.unavailable:
            raise K8sLabError(NOT_INSTALLED)
        if name not in rubrics:
            known = ", ".join(dict.fromkeys([*rubrics, *(one.name for one in assignments.values())]))
            raise K8sLabError(f"there is no rubric for {name!r}, only for {known}: check --course")
    return None if parts else order.exercise


def _rubrics(order: Order, sources: Sources, grades: list[Path]) -> dict[str, Rubric]:
    """Load the rubrics, and keep their checks from reading submissions and grades."""
    rubrics = sources.load()
    places = [*grades, *(Path(place) for place in order.submissions if not is_address(place))]
    private = tuple(place.resolve() for place in places)
    return {name: rubric._replace(private=private) for name, rubric in rubrics.items()}


@contextmanager
def _grader(
    settings: Settings, workers: int, dask: str, template: Template | None, progress: Progress | None
) -> Iterator[Grade]:
    """Yield a function that grades submissions and returns their results by ``learner``."""
    starting = nullcontext() if dask else template or Template()
    load_papermill()
    with starting as running:
        yield functools.partial(grade_batch, settings, workers, dask, running, progress=progress)


def grade_batch(
    settings: Settings,
    workers: int,
    dask: str,
    template: Template | None,
    found: list[Submission],
    leave: bool = True,
    progress: Progress | None = None,
) -> dict[str, Result]:
    """Grade submissions on Dask or with a running template. With ``leave``, the progress bar stays on the screen."""
    if not found:
        return {}
    graded = grade_afar(dask, found, settings) if dask else _graded(found, settings, workers, template)
    if progress is None:
        return {result.learner: result for result in _progress(graded, len(found), leave)}
    results = {}
    progress(0, len(found))
    for result in graded:
        results[result.learner] = result
        progress(len(results), len(found))
    return results


def _graded(found: list[Submission], settings: Settings, workers: int, template: Template) -> Iterator[Result]:
    """Grade submissions locally, and yield results as they finish.

    Threads are enough, because the slow work runs in the template's child processes.
    """
    with ThreadPoolExecutor(max(workers, 1)) as pool:
        futures = [pool.submit(grade_one, one, settings, template) for one in found]
        try:
            for future in as_completed(futures):
                yield future.result()
        except BaseException:
            pool.shutdown(wait=False, cancel_futures=True)
            template.close()
            raise


def _progress(results: Iterator[Result], total: int, leave: bool = True) -> Iterator[Result]:
    from tqdm import tqdm

    from k8slab.base.terminal_escaping import unescaped

    with tqdm(total=total, desc="grading", unit="submission", leave=leave, file=unescaped(sys.stderr)) as bar:
        for result in results:
            bar.update()
            yield result
