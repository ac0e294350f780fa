"""``k8slab return``: it returns the gradebook's marks, and records them as published."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.grader.commands import summary
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.export.grade_tables import TABLE
from k8slab.classroom.grader.export.import_file import GRADEBOOKS
from k8slab.classroom.grader.export.return_grades import return_all
from k8slab.classroom.grader.export.returned_marks import ReturnedMarks, change_before
from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.lms.columns import titled_columns
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.result import Result, best
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import earlier_batches, excuses, table_files
from k8slab.classroom.grader.record.database import (
    Gradebook,
    has_gradebook,
    local_author,
    open_copy,
    open_gradebook,
    require_unlocked,
)
from k8slab.classroom.grader.record.definitions import find_definition, read_definitions
from k8slab.classroom.grader.record.grade_columns import GradeColumns
from k8slab.classroom.grader.record.importing import follow_folder
from k8slab.classroom.grader.record.standings import Standing, Standings, read_learners
from k8slab.classroom.grader.record.tables import unused_rows
from k8slab.classroom.grader.record.values import Definition
from k8slab.errors import K8sLabError

#: The note which says that the pages have opened a gradebook. It changes no mark, but scripts for k8slab 1.2 then
#: expect the folder `marks` in the output, and an assignment's total even after a batch for one of its exercises.
USED = "pages used"
_ADVICE = {
    Cause.NOT_RETURNED: "  {text}",
    Cause.PROPOSAL: "warning: {text} To settle each, grade with this list as --roster, and answer in {logins}.",
    Cause.KEPT_GRADE: "warning: {text} To replace what was kept, add --replace.",
    Cause.HELD_KEPT: "warning: {text} Their pages are in {feedback}.",
    Cause.HELD_UNDECIDED: "warning: {text} {report} says what to decide.",
    Cause.HELD_DOUBT: "warning: {text} Settle them in {logins} and regrade, or add --include-doubtful.",
    Cause.NO_SYSTEM: (
        "{text} Send each learner the files in {feedback} that begin with their ID. The points are in {table}."
    ),
    Cause.GROUP_FEEDBACK: "warning: {text} Upload their pages from {feedback} by hand.",
    Cause.UNSENT: "warning: {text} Send them their pages from the folder `feedback` yourself.",
}
Chosen = list[tuple[Standings, list[Standing]]]


def return_grades(
    grades: Path,
    exports: Sequence[Path],
    out: Path,
    column: str,
    formats: Sequence[str],
    doubtful: bool = False,
    name: str = "",
    replace: bool = False,
) -> Iterator[str]:
    """Do what `return_all` does, with the marks in the assignments of a batch, or in the assignment ``name``.

    With ``replace``, the grades and comments that a person has entered in the exports are replaced. Raises K8sLabError.
    """
    folder = earlier_batches.main_folder(grades)
    if not has_gradebook(folder) and not (name and earlier_batches.batches(folder)):
        # An uploaded folder has marks from the pages in its files, but not the gradebook that they came from.
        unknown = ReturnedMarks(replaces_all=replace)
        written = return_all(grades, exports, out, column, formats, doubtful, lambda _: unknown)
        yield from _worded(written, grades, grades)
        return
    if is_writable := os.access(folder, os.W_OK):
        require_unlocked(folder)
    with (open_gradebook if is_writable else open_copy)(folder) as book, storage.scratch_folder() as scratch:
        follow_folder(book)
        definitions = _definitions_of_batch(book, grades, name)
        names = [one.assignment.name for one in definitions]
        if names[1:] and not (grades / batch_options.FILE).is_file() and book.note(USED):
            raise K8sLabError(f"{grades} has several assignments: choose one of {', '.join(names)} with --assignment")
        only = names[0] if len(names) == 1 else ""
        lists = {path: excuses.Source(ClassList([path]), change_before(book, path)) for path in exports}
        rosters = [one.listed.rosters[0] for one in lists.values()]
        columns = _columns_of_pages(book, definitions[0], rosters) if only and not column else {}
        # The marks depend on the lists' excuses, which must not be stored while the command can still be refused.
        with book.dry_run():
            _follow_excuses(book, lists.values(), only, column)
            chosen = _standings(book, definitions)
        source = grades if not (name or book.note(USED)) and _is_current(grades, chosen) else scratch
        if source == scratch:
            publication.export(book, chosen, scratch)
        returned = {path: ReturnedMarks(book, one.downloaded, replace) for path, one in lists.items()}
        lines = list(return_all(source, exports, out, column, formats, doubtful, returned.__getitem__, columns))
        # The lines refer to the returned files, so the instructor needs those that the grades folder lacks.
        shown = out / "marks" if source == scratch else grades
        if shown != grades:
            publication.export(book, chosen, shown)
        with book.change(local_author(), "Updated the excuses from Canvas's lists"):
            _follow_excuses(book, lists.values(), only, column)
        _record(book, chosen, earlier_batches.results_in(source))
        for path in exports:
            # A returned file may be the next input, whose time must show that it has these marks.
            (out / path.name).touch()
        notes = [*(f"warning: {line}" for line in unused_rows(book)), *summary.attention_of(chosen, folder)]
    yield from (*_worded(lines, grades, shown), *notes)


def _follow_excuses(book: Gradebook, lists: Iterable[excuses.Source], assignment: str, column: str) -> None:
    """Give and end excuses as some lists say, within a change. ``column`` may name the column of ``assignment``."""
    for source in lists:
        named = titled_columns(source.listed.rosters[0], column) if assignment else []
        excuses.follow_lists(book, [source], {assignment: named[0].title} if len(named) == 1 else {})


def _columns_of_pages(book: Gradebook, definition: Definition, rosters: Iterable[Roster]) -> dict[Path, str]:
    """Return an assignment's column as its page finds it, in each gradebook where its name alone does not decide.

    Raises K8sLabError if one lacks the column that was chosen there.
    """
    found, name, columns = {}, definition.assignment.name, GradeColumns(book, read_definitions(book))
    for roster in (one for one in rosters if one.layout.system in GRADEBOOKS):
        title, chosen = columns.title_in(roster, definition), columns.chosen.get(name)
        if chosen and not title:
            raise K8sLabError(
                f"{roster.path} lacks the column {chosen!r}, which was chosen for {name}: export the gradebook with "
                "it, or name another with --column"
            )
        if chosen or len(titled_columns(roster, name)) != 1:
            found[roster.path] = title
    return found


def _is_current(batch: Path, chosen: Chosen) -> bool:
    """Return whether the files of a batch have exactly the gradebook's marks, so that they need no new export."""

    def content(marks: Iterable[Result]) -> dict[tuple[str, str], object]:
        return {
            (one.exercise, one.student or one.learner): (
                *(one.points, one.max_score, one.verdict, one.doubt, one.comments, one.submission_sha256),
                *(one.origin.days_late, one.origin.terms, [test["score"] for test in one.tests]),
            )
            for one in marks
            if one.exercise
        }

    exported = best(earlier_batches.results_in(batch))
    marks = [mark for _, everyone in chosen for one in everyone for mark in publication.results_of(one)]
    return bool(exported) and content(exported) == content(marks)


def _worded(lines: Iterable[str | GradingWarning], grades: Path, marks: Path) -> Iterator[str]:
    """Yield lines with the command's advice. ``marks`` is the folder that has the returned marks and feedback."""
    report = grades / earlier_batches.REPORT if marks == grades else "`k8slab gradebook`"
    places = {"report": report, "logins": grades / table_files.LOGINS}
    places |= {"feedback": marks / "feedback", "table": marks / TABLE}
    return (line if isinstance(line, str) else line.worded(_ADVICE, **places) for line in lines)


def _record(book: Gradebook, chosen: Chosen, returned: list[Result]) -> None:
    """Publish the marks that are among the returned ones, also those that the pages would withhold."""
    points = {(one.exercise, one.student, one.points) for one in returned}
    for standings, everyone in chosen:
        name = standings.assignment.name
        same = [one for one in everyone if one.result and (name, one.learner, one.result.points) in points]
        plan = publication.plan_of(same)
        plan.changed.extend(one for one in plan.withheld if one.can_be_accepted)
        publication.publish(book, standings, plan, local_author())


def standings_of_batch(book: Gradebook, batch: Path, name: str = "") -> Chosen:
    """Return the standings in a named assignment, or in those of a batch, or in all if only the pages have graded."""
    return _standings(book, _definitions_of_batch(book, batch, name))


def _standings(book: Gradebook, definitions: Iterable[Definition]) -> Chosen:
    found = (Standings(book, one, read_learners(book)) for one in definitions)
    return [(standings, standings.all()) for standings in found]


def _definitions_of_batch(book: Gradebook, batch: Path, name: str) -> list[Definition]:
    exercises = {one.exercise for one in earlier_batches.results_in(batch)}
    is_batch = (batch / batch_options.FILE).is_file()
    definitions = [one for one in read_definitions(book) if not is_batch or exercises.intersection(one.subjects)]
    if name:
        definitions = [find_definition(book, name)]
    elif is_batch and not book.note(USED):
        definitions = [each for one in definitions for each in _as_graded(one, exercises)]
    return definitions


def _as_graded(definition: Definition, graded: Collection[str]) -> list[Definition]:
    """Return an assignment, or its exercises on their own if a batch has graded them without their total."""
    assignment = definition.assignment
    if assignment.name in graded:
        return [definition]
    parts = (assignment._replace(name=name, weights={name: None}) for name in assignment.weights if name in graded)
    return [Definition(part, definition.source) for part in parts]
