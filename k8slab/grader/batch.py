"""Grading a folder of submissions."""

from __future__ import annotations

import functools
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import ExitStack, contextmanager, nullcontext, suppress
from pathlib import Path
from typing import Any, NamedTuple

from k8slab import storage
from k8slab.course.checks.check import Verdict
from k8slab.course.project import files as project
from k8slab.course.structure.release import ReleaseError, read_exercise, release_notebook
from k8slab.errors import K8sLabError
from k8slab.grader import batch_options as orders
from k8slab.grader import earlier_batches, gradebook, intake
from k8slab.grader.assignment_rules import read_assignments
from k8slab.grader.assignments import mismatches
from k8slab.grader.backends.dask_cluster import grade_afar
from k8slab.grader.backends.papermill_import import load_papermill
from k8slab.grader.backends.storage import fetch, is_address, name_of, send, without_token
from k8slab.grader.batch_options import Order, absolute
from k8slab.grader.checks.broken_checks import report
from k8slab.grader.checks.rubric import Rubric
from k8slab.grader.grade import Settings, finish, grade_one, write_feedback
from k8slab.grader.gradebook.enrol import Enrolment, Scope
from k8slab.grader.identities import EDITED, Identities
from k8slab.grader.jail import isolation
from k8slab.grader.jail.session import Template
from k8slab.grader.origin import Origin
from k8slab.grader.reports import activity, manual_points, overview
from k8slab.grader.reports.assignment_total import append_pages, incomplete, totals
from k8slab.grader.reports.late_penalty import Rule, unknown_times
from k8slab.grader.reports.manual_points import ByHand
from k8slab.grader.reports.plaintext import clean_all
from k8slab.grader.reports.result import (
    NOT_SUBMITTED,
    WRONG_EXERCISE,
    Result,
    best,
    keep_edited_table,
    named,
    who,
    write_all,
)
from k8slab.grader.repository.conversion import convert, takes_files
from k8slab.grader.repository.settings_file import named_exercise
from k8slab.grader.sources import NOT_INSTALLED, Sources, open_sources
from k8slab.grader.submission import Submission, claimed, safe_name, same_id

#: The number of submissions per worker from which it pays to run the reference solution first and cache results.
MANY = 4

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
    """Grade every submission in folders and zips; writes grades.csv, grades.json, feedback/ and executed/ to ``out``.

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
    _summary(graded.results, out)
    for line in graded.notes:
        print(line)
    if upload:
        # A token in the order would give everyone who can read the grades access to the submissions.
        has_token = any(is_address(place) and place != without_token(place) for place in order.submissions)
        print(send(out, upload, but=[orders.LOCATION, earlier_batches.FOLDER, *([orders.FILE] if has_token else [])]))
    return 0


class Graded(NamedTuple):
    """The results of a batch, sorted by learner, and notes for the instructor."""

    results: list[Result]
    notes: list[str]


def grade_all(
    order: Order,
    out: Path,
    workers: int = 1,
    dask: str = "",
    home: Path | None = None,
    template: Template | None = None,
    needed: Collection[str] = (),
    is_new: bool = False,
) -> Graded:
    """Grade the submissions of an `Order`.

    Raises K8sLabError, before writing anything, if one of the ``needed`` exercises has no checks.

    ``home`` is the folder with earlier results and manually assigned points, if that is not ``out``. ``template`` is an
    already running template process, which is closed afterwards. If the batch ``is_new``, the marks in ``out`` that it
    does not replace are kept.
    """
    intake.require([Path(place) for place in order.submissions if not is_address(place)])
    folders = (Path(one) if one else None for one in (order.course, order.exercises, order.rubrics))
    main = earlier_batches.main_folder(home or out)
    with ExitStack() as stack:
        sources = stack.enter_context(open_sources(*folders))
        unpacked = stack.enter_context(tempfile.TemporaryDirectory(prefix="k8slab-"))
        rubrics = _rubrics(order, sources, [out, main])
        settings = _settings(order, sources, rubrics, needed, out)._replace(home=home)
        if not order.trust and not isolation.shuts_in():
            raise K8sLabError(isolation.WEAK)
        hand_ins = _collect(order, Path(unpacked), settings)
        learners, identities = gradebook.ClassList(map(Path, order.rosters)), Identities(home or out)
        claim_of = functools.cache(claimed)
        enrolment = _enrol(hand_ins, learners, identities, claim_of, order, settings)
        found = [one._replace(any_login=True) for one in intake.submissions(hand_ins)]
        claims = [_claim(one, claim_of, settings) for one in hand_ins]
        exercises = [*rubrics, *sources.unavailable]
        compared = [] if order.any_exercise else hand_ins
        wrong = mismatches(compared, claims, exercises, order.exercise, settings.assignments)
        if {wrong.expected.get(number, claim) for number, claim in enumerate(claims)} & set(sources.unavailable):
            raise K8sLabError(NOT_INSTALLED)
        staged = stack.enter_context(_updating(out))
        by_hand = ByHand.read(main, order.unlimited_points, not order.by_hand_after_penalty)
        settings = settings._replace(by_hand=by_hand, staged=staged, coming=len(found))
        settings = settings._replace(many=bool(dask) or len(found) >= MANY * workers, usual=_usual(claims, settings))
        coming = [_expected(one, wrong.expected.get(at, claims[at]), settings) for at, one in enumerate(found)]
        kept = earlier_batches.keep(out, coming, by_hand) if is_new else None
        by_hand.leave_out(others := earlier_batches.rows_of_others(home or out, coming, by_hand.entries))
        assigned = (rubrics.get(settings.exercise or claim or settings.usual) for claim in claims)
        found = [convert(one, rubric, Path(unpacked)) for one, rubric in zip(found, assigned, strict=True)]
        results = {
            found[number].learner: _wrong_exercise(found[number], claims[number], expected, settings)
            for number, expected in wrong.expected.items()
        }
        warnings = [f"{who(one)} gets no points: {one.message}" for one in results.values() if not one.score]
        # Only a few exercises have a running check server at a time, so the submissions are grouped by exercise.
        numbers = sorted(set(range(len(found))) - wrong.expected.keys(), key=lambda number: (claims[number], number))
        with _grader(settings, workers, dask, template) as grade:
            results |= grade([found[number] for number in numbers])
            # A notebook's login is known only after it has run, so those with a refused login are graded twice.
            refused = identities.refused([(one, results[one.learner]) for one in found], learners)
            for learner, result in sorted(grade([one._replace(any_login=False) for one in refused]).items()):
                identities.note_refusal(results[learner], result)
                results[learner] = result
        ordered = [results[one.learner] for one in found]
        graded = [one._replace(graded_files=tuple(results[one.learner].files)) for one in found]
        intake.write_list(hand_ins, staged / "handed-in.csv", enrolment.missing, graded)
        ordered = best(ordered) if order.best_attempt else ordered
        identities.note_nameless(ordered)
        ordered += _only_by_hand(ordered, enrolment.missing, settings, warnings)
        handouts = _handouts(sources.exercises, {result.exercise for result in ordered} & rubrics.keys())
        ordered += _totals(ordered, found, settings)
        warnings += [*identities.warnings(ordered), *wrong.warnings, *enrolment.warnings, *enrolment.bad_cells]
        warnings += [
            *_unknown_assignments(learners, exercises, settings),
            *incomplete(ordered),
            *activity.warnings(ordered),
        ]
        warnings += unknown_times([one for one in ordered if settings.deadline(one.exercise)])
        write_all(ordered, staged)
        orders.save(order, out, staged)
        warnings += [*by_hand.warnings(), *([] if home else identities.write()), *keep_edited_table(ordered, out)]
        if not by_hand.is_current(main):
            warnings.append(EDITED.format(file=manual_points.FILE))
        warnings = clean_all(warnings)
        missing = clean_all([named(name, student) for student, name in enrolment.missing.items()])
        titles = {name: rubric.title for name, rubric in rubrics.items()}
        titles |= {one.name: one.title for one in settings.assignments.values() if one.has_total}
        page = overview.page(ordered, out, titles, missing, warnings, handouts)
        storage.write(staged / overview.FILE, page, sync=False)
    notes = [f"warning: {line}" for line in warnings]
    if missing:
        notes.append(f"not submitted: {', '.join(missing)}")
    if kept:
        earlier_batches.remove_pages(out, kept, ordered)
        notes.append(f"the marks and feedback that were in {out} are now in {kept}")
    for batch in sorted(set(others.values()) if not is_new else ()):
        notes.append(f"{manual_points.FILE} also has rows for {batch}: if you have changed them, regrade that folder")
    return Graded(ordered, notes)


def _expected(one: Submission, claim: str, settings: Settings) -> Result:
    """Return a result without points, for the learner and the exercise that a submission will be graded as."""
    exercise = settings.exercise or (claim if claim in settings.rubrics else settings.usual)
    result = Result(exercise=exercise, learner=one.learner, student=one.student, origin=one.origin, verdict="")
    if (assignment := settings.assignments.get(exercise)) and assignment.has_total:
        result.part_of = assignment.name
    return result


@contextmanager
def _updating(out: Path) -> Iterator[Path]:
    """Lock a grades folder, and yield a folder for its new tables and pages, which replace the old ones together.

    Executed notebooks and the cache go directly to ``out``, so that an interrupted batch can resume.
    """
    (out / "executed").mkdir(parents=True, exist_ok=True)
    with storage.exclusive(out), storage.writing_folder(out, sync=False) as staged:
        (staged / "feedback").mkdir()
        yield staged


def _settings(
    order: Order, sources: Sources, rubrics: dict[str, Rubric], needed: Collection[str], out: Path
) -> Settings:
    """Return the settings of a batch. Raises K8sLabError if an exercise that it needs has no checks."""
    assignments = read_assignments(sources.settings, [*rubrics, *sources.unavailable])
    parts = [name for name, one in assignments.items() if one.name == order.exercise and one.has_total]
    for name in filter(None, (*(parts or [order.exercise]), *needed)):
        if name in sources.unavailable:
            raise K8sLabError(NOT_INSTALLED)
        if name not in rubrics:
            known = ", ".join(dict.fromkeys([*rubrics, *(one.name for one in assignments.values())]))
            raise K8sLabError(f"there is no rubric for {name!r}, only for {known}: check --course")
    settings = Settings(sources.exercises, out, rubrics, None if parts else order.exercise, order.timeout)
    return settings._replace(trust=order.trust, late=order.late, assignments=assignments)


def _enrol(
    hand_ins: intake.HandIns,
    learners: gradebook.ClassList,
    identities: Identities,
    claim_of: Callable[[Path], str],
    order: Order,
    settings: Settings,
) -> Enrolment:
    """Match hand-ins to learners. Raises K8sLabError for an unreadable roster cell if there is a deadline."""
    usual = _usual([_claim(one, claim_of, settings) for one in hand_ins], settings)

    def scope_of(one: intake.HandIn) -> Scope:
        exercise = settings.exercise or _claim(one, claim_of, settings) or usual
        assignment = settings.assignments.get(exercise)
        return Scope(exercise, assignment.name, assignment.groups) if assignment else Scope(exercise)

    enrolment = gradebook.enrol(
        hand_ins,
        learners,
        order.date_order,
        scope_of=scope_of,
        accepted=identities.accepted(),
        every_attempt=order.best_attempt,
    )
    if enrolment.bad_cells and any(settings.deadline(scope_of(one).exercise) for one in hand_ins):
        more = f" ({len(enrolment.bad_cells)} rows have such a problem)" if enrolment.bad_cells[1:] else ""
        raise K8sLabError(enrolment.bad_cells[0] + more)
    return enrolment


def _claim(one: intake.HandIn, claim_of: Callable[[Path], str], settings: Settings) -> str:
    """Return the exercise that a hand-in names. For files, --exercise decides: they may serve several milestones."""
    if one.notebook:
        return claim_of(one.notebook.path)
    return "" if settings.exercise else named_exercise(one.files)


def _unknown_assignments(learners: gradebook.ClassList, exercises: list[str], settings: Settings) -> list[str]:
    """Return a warning for each roster row whose rules are for an assignment that does not exist."""
    known = {same_id(name) for name in (*exercises, *(one.name for one in settings.assignments.values()))}
    rows = (row for learner in learners.learners for row in learner.rows if row.has_rules and row.assignment)
    return [
        f"{row.place} was not used: there is no exercise or assignment {row.assignment!r}"
        for row in rows
        if same_id(row.assignment) not in known
    ]


def _totals(results: list[Result], found: list[Submission], settings: Settings) -> list[Result]:
    """Return the totals of assignments, with their points by hand, and write their feedback pages."""
    pages = {one.learner: settings.pages / one.feedback for one in results}
    submitted = {one.learner: one for one in found}
    made = list(totals(results, settings.assignments, settings.rubrics))
    for total in made:
        settings.by_hand.apply(total)
        title = settings.assignments[total.tests[0]["name"]].title
        write_feedback(total, title, submitted.get(total.parts[0], Submission(total.learner, Path())), settings)
        append_pages(settings.pages / total.feedback, [pages[part] for part in total.parts])
    return made


def _handouts(exercises: Path, names: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the released notebook of each exercise that has one."""
    found = {}
    for name in names:
        with suppress(ReleaseError):
            found[name] = release_notebook(read_exercise(exercises / name))
            starter = project.reference(project.MILESTONES.index(name)) if name in project.MILESTONES else {}
            found[name]["cells"] += [{"cell_type": "code", "source": text} for text in starter.values()]
    return found


def _rubrics(order: Order, sources: Sources, grades: list[Path]) -> dict[str, Rubric]:
    """Load the rubrics, and keep their checks from reading submissions and grades."""
    rubrics = sources.load()
    places = [*grades, *(Path(place) for place in order.submissions if not is_address(place))]
    private = tuple(place.resolve() for place in places)
    return {name: rubric._replace(private=private) for name, rubric in rubrics.items()}


def _collect(order: Order, unpacked: Path, settings: Settings) -> intake.HandIns:
    def files_replace(notebook: intake.File) -> bool:
        return takes_files(settings.rubrics.get(settings.exercise or claimed(notebook.path)))

    paths = [
        fetch(place, unpacked / "fetched" / str(number) / name_of(place)) if is_address(place) else Path(place)
        for number, place in enumerate(order.submissions)
    ]
    return intake.collect(
        paths, unpacked, names=order.names, every_attempt=order.best_attempt, files_replace=files_replace
    )


def _without_points(one: Submission, exercise: str, verdict: str, message: str, settings: Settings) -> Result:
    """Return the result of a learner whose notebook is not run; it has only the points that were given by hand.

    If ``exercise`` is the name of an assignment, the result is for the first of its exercises.
    """
    exercise = next((name for name, each in settings.assignments.items() if each.name == exercise), exercise)
    assignment = settings.assignments[exercise].name if exercise in settings.assignments else ""
    checks = settings.rubrics[exercise].checks()
    result = Result(exercise=exercise, learner=one.learner, submission=one.name, verdict=verdict, message=message)
    result.max_score = sum(check.points for check in checks)
    # Only the checks that by-hand.csv names are listed, because the others did not run.
    listed = settings.by_hand.checks_named(one.student, exercise, assignment)
    result.tests = [
        Verdict(check, False).as_dict() | {"hint": ""} for check in checks if listed & {check.name, check.title}
    ]
    return finish(result, one, settings)


def _wrong_exercise(one: Submission, claim: str, expected: str, settings: Settings) -> Result:
    what = "notebook" if one.name else "repository"
    message = f"the {what} is for the exercise {claim!r}, but the assignment is {expected!r}"
    return _without_points(one, expected, WRONG_EXERCISE, message, settings)


def _only_by_hand(
    results: list[Result], enrolled: dict[str, str], settings: Settings, warnings: list[str]
) -> list[Result]:
    """Return results for the learners who are in by-hand.csv but have no submission, and add warnings about them."""
    ids = {same_id(student): student for student in enrolled}
    exercises = {one.part_of or one.exercise for one in results} - {""}
    known = {same_id(name): name for name in (*settings.rubrics, *(one.name for one in settings.assignments.values()))}
    made: list[Result] = []
    for row in settings.by_hand.without_result(results):
        exercise = known.get(same_id(row.assignment or (next(iter(exercises)) if len(exercises) == 1 else "")))
        if not exercise or any(map(row.is_for, made)):
            continue
        student = ids.get(same_id(row.student), row.student)
        if student not in enrolled:
            warnings.append(f"{row.place}: {student} has no submission for {exercise}; check that the ID is right")
        learner = safe_name(student)
        while any(learner.casefold() == one.learner.casefold() for one in (*results, *made)):
            learner += "-by-hand"
        one = Submission(learner, Path(), student=student, origin=Origin(name=enrolled.get(student, "")))
        made.append(_without_points(one, exercise, NOT_SUBMITTED, "", settings))
    return made


def _usual(claimed_names: Iterable[str], settings: Settings) -> str:
    """Return the exercise that most submissions are for."""
    if settings.exercise or len(settings.rubrics) == 1:
        return settings.exercise or next(iter(settings.rubrics))
    claims = Counter(name for name in claimed_names if name in settings.rubrics)
    return claims.most_common(1)[0][0] if claims else ""


@contextmanager
def _grader(settings: Settings, workers: int, dask: str, template: Template | None) -> Iterator[Grade]:
    """Yield a function that grades submissions and returns their results by ``learner``."""
    starting = nullcontext() if dask else template or Template()
    load_papermill()
    with starting as running:
        yield functools.partial(grade_batch, settings, workers, dask, running)


def grade_batch(
    settings: Settings, workers: int, dask: str, template: Template | None, found: list[Submission], leave: bool = True
) -> dict[str, Result]:
    """Grade submissions on Dask or with a running template. With ``leave``, the progress bar stays on the screen."""
    if not found:
        return {}
    graded = grade_afar(dask, found, settings) if dask else _graded(found, settings, workers, template)
    return {result.learner: result for result in _progress(graded, len(found), leave)}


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

    from k8slab.terminal_escaping import unescaped

    with tqdm(total=total, desc="grading", unit="submission", leave=leave, file=unescaped(sys.stderr)) as bar:
        for result in results:
            bar.update()
            yield result


def _summary(results: list[Result], out: Path) -> None:
    problems = report(results)
    # A total stands for its exercises, unless one of them had a problem.
    results = [result for result in results if not result.part_of or result.verdict != "graded"]
    is_mixed = len({result.exercise for result in results}) > 1
    labels = [who(result) + (f"  {result.exercise}" if is_mixed else "") for result in results]
    width = max(map(len, labels))
    for label, result in zip(labels, results, strict=True):
        more = f"  {result.message}" if result.verdict != "graded" else "  (login in doubt)" if result.doubt else ""
        points = f"{round(result.score, 2):5g} / {round(result.max_score, 2):g}"
        print(f"{label:{width}}  {points}  {result.verdict}{more}")
    for line in problems:
        print(line)
    print(f"wrote {out / 'grades.csv'}, {out / 'grades.json'}, {out / overview.FILE} and feedback for {len(results)}")
