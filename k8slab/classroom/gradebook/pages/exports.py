"""Downloads: the term as CSV and in other programs' formats, and an assignment's files for its learning system."""

from __future__ import annotations

import io
import os
import zipfile
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from k8slab.base import storage
from k8slab.classroom.gradebook import inputs
from k8slab.classroom.gradebook.advice import worded
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.export.fill_export import Export, Filled, ListedMark, give_back
from k8slab.classroom.grader.export.formats import FORMATS
from k8slab.classroom.grader.export.import_file import GRADEBOOKS
from k8slab.classroom.grader.export.result_rows import ResultRows
from k8slab.classroom.grader.export.return_grades import write_returned
from k8slab.classroom.grader.export.returned_marks import ReturnedMarks, remember_filled
from k8slab.classroom.grader.export.term_table import read_table
from k8slab.classroom.grader.lms.columns import titled_columns
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import file_stem
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.grader.record.grade_columns import GradeColumns
from k8slab.classroom.grader.record.standings import Standing, Standings
from k8slab.classroom.grader.record.values import Definition
from k8slab.errors import K8sLabError

_PAGES = "feedback-pages.zip"
_WHICH_LIST = "Add Moodle's grading worksheet, or the gradebook of Canvas, Blackboard or Brightspace, on the Overview."
#: The page shows these facts in its own way.
_SHOWN_ELSEWHERE = Cause.NO_SYSTEM, Cause.KEPT_GRADE


class Returned(NamedTuple):
    """Files by name, and notes on them."""

    files: dict[str, bytes]
    notes: list[str]


class Lists(NamedTuple):
    """An assignment's lists with its marks filled in, by name, and why others cannot be filled in.

    ``columns`` are those among which the instructor can choose, and ``chosen`` has the column in each gradebook.
    """

    filled: dict[str, Filled]
    problems: list[str]
    columns: list[str]
    chosen: dict[str, str]


@dataclass
class _List:
    """An uploaded list: its file, the path for a copy, its assignment ("" for the term) and its upload's number."""

    source: Path
    path: Path
    subject: str
    number: int
    is_worksheet: bool

    @cached_property
    def roster(self) -> Roster:
        """The list's content, read from a copy that has its own name. Raises K8sLabError or OSError."""
        self.path.parent.mkdir(exist_ok=True)
        storage.write(self.path, self.source.read_bytes(), sync=False)
        return Roster(self.path)


def _term(request: Request) -> list[Standings]:
    return [Standings(request.book, one, request.learners) for one in request.definitions]


def term(request: Request) -> Response:
    """Download the marks of the term that are not withheld."""
    kind = request.text("format")
    if kind not in FORMATS:
        return Response(read_table(request.book, request.learners).as_csv(), filename="marks.csv")
    results = [result for each in _term(request) for one in each.all() for result in _results(each, one)]
    with storage.scratch_folder() as folder:
        path = FORMATS[kind]([one for one in results if not one.parts], folder)
        if path.is_dir():
            return Response(_zipped(path), filename=f"{path.name}.zip")
        return Response(path.read_bytes(), filename=path.name)


def _results(standings: Standings, one: Standing) -> list[Result]:
    """Return a learner's results unless they are withheld. Uploaded feedback has only its points."""
    if one.grade is None or one.grade.score is None:
        return []
    uploaded = Result(exercise=standings.assignment.name, learner=file_stem(one.learner), verdict="graded")
    uploaded.student, uploaded.score, uploaded.max_score = one.learner, one.grade.score, one.grade.max_score or 0
    return publication.results_of(one) or [uploaded]


def filled_list(request: Request) -> Response:
    """Show what filling in the term's class list does, or download it."""
    # The form of Undo does not name the file.
    name = request.text("file") or next(reversed(inputs.uploads_of(request.book, [""])), "")
    notes: list[str] = []
    compared: list[tuple[Standings, list[ListedMark]]] = []
    with storage.scratch_folder() as folder:
        lists = _lists(request, folder)
        chosen = next((one for one in lists if not one.subject and one.path.name == name), None)
        if chosen is None or not chosen.roster.layout.grades:
            raise K8sLabError(f"{name} has no column for grades: export the gradebook of your learning system")
        export = Export(roster := chosen.roster, ReturnedMarks(request.book, chosen.number))
        columns = GradeColumns(request.book, request.definitions)
        newer = _newer_lists(request, columns, lists, chosen, set(export.rows.known))
    for standings in _term(request):
        title, everyone = standings.assignment.title, standings.all()
        if not (column := columns.title_in(roster, standings.definition)):
            notes.append(f"{title}: not entered, because it has no column here. Choose one on its Publish page")
        elif other := newer.get(standings.assignment.name):
            notes.append(f"{title}: not entered, because the list {other} is newer. Add a new download here")
        elif results := [found[-1] for one in everyone if (found := _results(standings, one))]:
            entries, remarks = export.fill(results, column)
            compared.append((standings, entries))
            entered = [one.result for one in entries if one.is_entered]
            notes += [f"{title}: entered {len(entered)} of {len(results)} marks under {column}", *remarks]
            if request.text("download"):
                remember_filled(request.book, standings.assignment.name, entered)
        notes += [f"{title}: the mark of {one.learner} is withheld" for one in everyone if one.is_withheld]
    if request.text("download"):
        return Response(export.data(), filename=name)
    notes += map(worded, dict.fromkeys(export.withheld))
    notes = [_without(chosen.path.parent, note) for note in notes]
    return request.show("filled", file=name, notes=notes, compared=compared, system=roster.layout.system)


def _newer_lists(
    request: Request, columns: GradeColumns, lists: list[_List], older: _List, learners: set[str]
) -> dict[str, str]:
    """Return the name of the newest list that outdates ``older`` and has one of its ``learners``, by assignment."""
    found: dict[str, str] = {}
    for one in lists:
        remaining = (each for each in request.definitions if each.assignment.name not in found)
        outdated = [each.assignment.name for each in remaining if _outdates(columns, one, older, each)]
        if outdated and learners.intersection(_rows_in(request, one.roster).known):
            found |= dict.fromkeys(outdated, one.path.name)
    return found


def _rows_in(request: Request, roster: Roster) -> ResultRows:
    return ResultRows(roster, ReturnedMarks(request.book).people(roster))


def _without(folder: Path, note: str) -> str:
    return note.replace(f"{folder}{os.sep}", "")


def _lists(request: Request, folder: Path) -> list[_List]:
    """Return all uploaded lists that take grades, the newest first. Those that are read get a copy in ``folder``."""
    found = [
        _List(
            inputs.path_of(request.book, upload),
            folder / str(at) / key.item,
            key.subject,
            upload.number,
            bool(upload.participants),
        )
        for at, (key, upload) in enumerate(request.book.all(values.UPLOAD).items())
        if upload.is_roster and upload.takes_grades
    ]
    return sorted(found, key=lambda one: one.number)[::-1]


def _outdates(columns: GradeColumns, newer: _List, older: _List, definition: Definition) -> bool:
    """Return whether one list has newer grades in an assignment than another list from the same system."""
    is_own = newer.subject in definition.subjects
    if newer.number <= older.number or (newer.is_worksheet and not is_own):
        return False
    has_column = newer.roster.layout.grades if is_own else columns.title_in(newer.roster, definition)
    return bool(has_column) and newer.roster.layout.system == older.roster.layout.system


def compared_lists(request: Request, marked: list[Standing]) -> Lists:
    """Fill in some learners' marks in an assignment's lists, or else in the term's, and in any that outdate those."""
    definition, made = request.standings.definition, Lists({}, [], [], {})
    results = [publication.results_of(one)[-1] for one in marked if one.result]
    if not results:
        return made
    with storage.scratch_folder() as folder:
        lists = _lists(request, folder)
        own = [one for one in lists if one.subject in definition.subjects and one.roster.layout.grades]
        usual = own or [one for one in lists if not one.subject and one.roster.layout.grades]
        # A gradebook has all assignments' columns, so the one that was added last, on any page, has the present grades.
        columns = GradeColumns(request.book, request.definitions)
        for one in lists:
            is_open = sum(len(filled.entries) for filled in made.filled.values()) < len(results)
            try:
                if one in usual or (is_open and any(_outdates(columns, one, other, definition) for other in usual)):
                    _add_list(request, made, columns, one, results)
            except K8sLabError as error:
                made.problems.append(_without(one.path.parent, worded(error)))
    if not usual:
        uploads = inputs.uploads_of(request.book, ["", *definition.subjects])
        names = " and ".join(name for name, one in uploads.items() if one.is_roster)
        reason = f"There is no column for grades in {names}." if names else "This assignment has no list of learners."
        made.problems.append(f"{reason} {_WHICH_LIST}")
    return made


def _add_list(request: Request, made: Lists, columns: GradeColumns, listed: _List, results: list[Result]) -> None:
    """Add a list that is older than those in ``made``. Raises K8sLabError if no file of marks can be made from it."""
    roster, definition = listed.roster, request.standings.definition
    is_own = listed.subject in definition.subjects
    name, system, titles = roster.path.name, roster.layout.system, [one.title for one in roster.layout.grades]
    column, newer = "", set[str]()
    if system in GRADEBOOKS:
        # Each download of a gradebook has another name, so it does not replace the earlier one, whose cells are stale.
        newer = {entry.result.learner for one in made.filled.values() if one.system == system for entry in one.entries}
        results = [one for one in results if one.learner not in newer]
        if name in made.filled or (newer and not _has_any(request, roster, results)):
            return
        # The only column of the term's list may be another assignment's.
        choices = [] if is_own and len(titles) == 1 else titles
        made.columns.extend(title for title in choices if title not in made.columns)
        column = _chosen_column(request, roster) or columns.title_in(roster, definition, is_own_list=is_own)
        if not column:
            title = columns.chosen.get(definition.assignment.name, definition.assignment.title)
            raise K8sLabError(f"{name} has no single column called {title}. Choose the column for the marks.")
    filled = give_back(results, roster.path, column, ReturnedMarks(request.book, listed.number))
    if filled.entries or filled.withheld:
        made.filled[name] = filled._replace(notes=[_without(roster.path.parent, note) for note in filled.notes])
        made.chosen.update({name: column} if column else {})
    elif not newer:
        raise K8sLabError(
            f"no learner with a mark is in {name}, so it may be another assignment's list. Remove it on the Overview, "
            "add the list of the course and assignment that the submissions came from, and press Grade."
        )


def _has_any(request: Request, roster: Roster, results: list[Result]) -> bool:
    """Return whether a list has one of some learners. That is much faster than filling it in."""
    row_of = _rows_in(request, roster).find(results)
    return any(row_of(one).row is not None for one in results)


def _chosen_column(request: Request, roster: Roster) -> str:
    """Return the title of the list's column that the request names, or ""."""
    found = titled_columns(roster, request.text("column"))
    return found[0].title if len(found) == 1 else ""


def returned_files(request: Request, published: list[Standing], lists: Lists) -> Returned:
    """Return the filled-in lists and the feedback zips for the published marks of an assignment."""
    with storage.scratch_folder() as folder:
        grades, out = folder / "grades", folder / "out"
        publication.export(request.book, [(request.standings, published)], grades)
        results, filled = read_all(grades), [(Path(name), one) for name, one in lists.filled.items()]
        warnings = [line for line in write_returned(results, filled, grades, out) if isinstance(line, GradingWarning)]
        left_out = {learner for one in warnings if one.kind == Cause.HELD_KEPT for learner in one.learners}
        for result in (one for one in results if one.feedback and one.student in left_out):
            (grades / result.feedback).unlink()
        files = {path.name: path.read_bytes() for path in sorted(out.iterdir())}
        files[_PAGES] = _zipped(grades / "feedback")
    return Returned(files, [worded(one) for one in warnings if one.kind not in _SHOWN_ELSEWHERE])


def returned_file(request: Request) -> Response:
    """Download one of `returned_files`."""
    plan = publication.plan_of(request.standings.all())
    if plan.changed:
        raise K8sLabError("marks have changed since you published: publish again, and then download the file")
    files = returned_files(request, plan.unchanged, compared_lists(request, plan.unchanged)).files
    if (content := files.get(request.text("file"))) is None:
        raise K8sLabError("there is no such file: open the assignment's Publish page again")
    return Response(content, filename=request.text("file"))


def roster(request: Request) -> Response:
    """Download the learners, groups and extensions of an assignment, for grading on another computer."""
    text = request.standings.instructions.roster(list(request.standings.names), with_extensions=True)
    return Response(text.encode("utf-8-sig"), filename="learners.csv")


def _zipped(folder: Path) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for path in sorted(one for one in folder.rglob("*") if one.is_file()):
            archive.write(path, path.relative_to(folder))
    return buffer.getvalue()
