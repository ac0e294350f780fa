"""Import of the batches in a grades folder that its gradebook has not seen, such as those of an earlier release.

Their files have only final grades, so the manual points are taken out again. Each grade is then computed anew and
compared with the stored one, and a difference becomes a warning.
"""

from __future__ import annotations

import hashlib
import re
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

import msgspec

from k8slab.base.i18n import language_code
from k8slab.classroom.grader.checks.rubric import Item, Outline
from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.intake.assignment_rules import Assignment, read_assignments
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.repository_ids import named_in, other_ids
from k8slab.classroom.grader.intake.sources import open_sources
from k8slab.classroom.grader.lms.roster import read_sheets
from k8slab.classroom.grader.model.replay_recording import page_name, recording_in
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, Result, lab_file, who
from k8slab.classroom.grader.model.submission import as_id, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, about
from k8slab.classroom.grader.record import earlier_batches, tables, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import follow_course, read_definitions
from k8slab.classroom.grader.record.standings import Standings
from k8slab.classroom.grader.record.storing import store
from k8slab.classroom.grader.run.graded_batch import Details, Files, GradedBatch, StoredResult
from k8slab.classroom.grader.run.shown_work import cells_of
from k8slab.errors import K8sLabError

# A note can precede the first check on its line.
_CHECK = re.compile(r'<article class="(?:passed|failed)">$', re.MULTILINE)
_PICTURE = re.compile(r"<figure>(.*)</figure>", re.DOTALL)


def batch_note(batch: Path) -> str:
    """Return the name of the note which says that a gradebook has the results of a batch."""
    return f"batch {hashlib.sha256((batch / 'grades.json').read_bytes()).hexdigest()}"


def follow_folder(book: Gradebook) -> None:
    """Record the edited tables and the unknown batches of a gradebook's folder. Raises K8sLabError."""
    tables.follow_tables(book)
    for batch in earlier_batches.batches(book.folder):
        if not book.note(batch_note(batch)) and (results := earlier_batches.results_in(batch)):
            _import(book, batch, results)


def _import(book: Gradebook, batch: Path, results: list[Result]) -> None:
    order, files = Order(submissions=[]), Files()
    with suppress(OSError, msgspec.MsgspecError):
        order = msgspec.json.decode((batch / batch_options.FILE).read_bytes(), type=Order)
    for one in results:
        one.student = one.student or one.learner
    counted = {Key(one.exercise, one.student): one for one in sorted(results, key=lambda one: one.rank) if one.exercise}
    parts = [one for one in counted.values() if not one.parts]
    graded = GradedBatch(exercises=sorted({one.exercise for one in parts}), missing=_missing(batch), files=files)
    # A row of manual points with a repository's other ID has given the batch a learner who does not exist.
    others = other_ids(named_in(results))
    graded.missing |= {one.student: one.origin.name for one in results if same_id(one.student) not in others}
    newer = earlier_batches.replaced_in(batch)
    for one in (one for one in parts if one.verdict != NOT_SUBMITTED and (one.exercise, one.student) not in newer):
        details = files.add(msgspec.json.encode(_details(batch, one, files)))
        stored = StoredResult(_without_manual_points(one), details, late=order.late, is_imported=True)
        stored.unlimited, stored.before_penalty = order.unlimited_points, not order.by_hand_after_penalty
        graded.results.append(stored)
    report = _content(batch / earlier_batches.REPORT)
    run = values.Run(report=files.add(report) if report else "")
    follow_course(book, *_course(batch, results), covered=())
    with book.change("k8slab", f"Read {(batch / 'grades.json').relative_to(book.folder).as_posix()}"):
        store(book, graded, values.COMMAND)
        book.set_note(batch_note(batch), "imported")
        if batch == book.folder:
            book.set_note(tables.NEWEST_BATCH, "/".join(graded.exercises))
        run.warnings = _differences(book, {key: one for key, one in counted.items() if key[:2] not in newer})
        for exercise in graded.exercises:
            book.put(values.RUN, Key(exercise, item=values.COMMAND), run)


def _without_manual_points(final: Result) -> Result:
    result = final.copy()
    result.withheld = None
    result.max_score -= sum(test["max_score"] for test in result.tests if test.get("is_criterion"))
    result.tests = [test for test in result.tests if not test.get("is_criterion")]
    if final.verdict == UNDECIDED and len(final.tests) > len(result.tests) > 0 and not final.alternatives:
        result.verdict, result.message = "graded", ""
    for test in result.tests:
        # Only a check that failed has an output. A share of its points is lost, which the comparison reveals.
        if test.pop("by_hand", False):
            has_passed = bool(result.executed) and not test["output"]
            test["score"], test["status"] = (test["max_score"], "passed") if has_passed else (0.0, "failed")
    result.comments, result.score = [], round(sum(test["score"] for test in result.tests) - result.penalty, 2)
    return result


def _details(batch: Path, result: Result, files: Files) -> Details:
    page = _content(batch / "feedback" / Path(result.feedback).name).decode(errors="replace")
    details = Details(cells_of(batch / "executed" / Path(result.executed).name, None))
    if language := re.search(r'<html lang="([\w-]+)"', page):
        details.language = language_code(language[1])
    for test, article in zip(result.tests, _CHECK.split(page)[1:], strict=False):
        if picture := _PICTURE.search(article):
            details.pictures[test["name"]] = files.add(picture[1].encode())
            path = batch / "feedback" / Path(page_name(result, test)).name
            if quote(path.name) in article and (replay := recording_in(_content(path))):
                details.replays[test["name"]] = files.add(replay.encode())
        if lab := _content(batch / "feedback" / Path(lab_file(result, test)).name):
            details.labs[test["name"]] = files.add(lab)
    return details


def _content(path: Path) -> bytes:
    return path.read_bytes() if path.is_file() else b""


def _missing(batch: Path) -> dict[str, str]:
    """Return the learners who were in a batch's roster and handed in nothing."""
    with suppress(K8sLabError):
        sheet = read_sheets(batch / "handed-in.csv")[0]
        rows = (row for row in range(len(sheet.rows)) if sheet.value(row, 6) == "not handed in")
        return {as_id(sheet.value(row, 0)): sheet.value(row, 1) for row in rows}
    return {}


def _course(batch: Path, results: list[Result]) -> tuple[dict[str, Assignment], dict[str, Outline]]:
    """Return the assignments and outlines of a batch. They come from its results if its course has gone."""
    assignments: dict[str, Assignment] = {}
    outlines: dict[str, Outline] = {}
    for one in sorted((one for one in results if one.exercise), key=lambda one: len(one.tests)):
        items = {Item(test["name"], test["title"], test["max_score"]): test.get("is_criterion") for test in one.tests}
        if one.parts:
            total = Assignment(one.exercise, one.exercise, {item.name: item.points for item in items})
            assignments |= dict.fromkeys(total.weights, total)
        else:
            checks, criteria = (tuple(item for item in items if bool(items[item]) == kind) for kind in (False, True))
            outlines[one.exercise] = Outline(one.exercise, checks, criteria)
    with suppress(K8sLabError), open_sources(*batch_options.course_of(batch)) as sources:
        rubrics = sources.load()
        assignments = read_assignments(sources.settings, [*rubrics, *sources.without_rubric])
        outlines |= {name: rubrics[name].outline() for name in {*outlines, *assignments} & rubrics.keys()}
    return assignments, outlines


def _differences(book: Gradebook, stored: dict[Key, Result]) -> list[GradingWarning]:
    found, exercises = [], {key.subject for key in stored}
    for definition in (one for one in read_definitions(book) if exercises.intersection(one.subjects)):
        for one in Standings(book, definition, {}).all():
            old = stored.get(Key(definition.assignment.name, one.learner))
            if old and one.result and old.points != one.result.points:
                text = (
                    f"{who(old)} had {old.points} points in grades.json, and has {one.result.points} with the present "
                    "manual points and deadline. Grade again to be sure."
                )
                found.append(about(old, Cause.OTHER, text))
    return found
