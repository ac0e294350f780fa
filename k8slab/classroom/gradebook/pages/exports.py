"""Downloads: the term as CSV and in other programs' formats, and an assignment's files for its learning system."""

from __future__ import annotations

import io
import os
import re
import zipfile
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.base import storage
from k8slab.classroom.gradebook import inputs
from k8slab.classroom.gradebook.advice import worded
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.export.fill_export import give_back, titled_columns
from k8slab.classroom.grader.export.formats import FORMATS
from k8slab.classroom.grader.export.return_grades import return_all
from k8slab.classroom.grader.export.term_table import read_table
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import file_stem
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import standings as states
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.standings import Standing, Standings
from k8slab.errors import K8sLabError

_PAGES = "feedback-pages.zip"


class Returned(NamedTuple):
    """Files by name, notes on them, and the columns among which the instructor can choose."""

    files: dict[str, bytes]
    notes: list[str]
    columns: list[str]


def _term(request: Request) -> list[Standings]:
    return [Standings(request.book, one, request.learners) for one in read_definitions(request.book)]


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
    name, notes = request.text("file"), []
    with storage.scratch_folder() as folder:
        path = next((one for one in _lists(request, [""], folder) if one.name == name), None)
        if path is None:
            raise K8sLabError(f"{name} has no column for grades: export the gradebook of your learning system")
        for standings in _term(request):
            title, everyone = standings.assignment.title, standings.all()
            if not (column := _column(Roster(path), standings)):
                notes.append(f"{title}: not entered, because no single column has this title")
            elif results := [found[-1] for one in everyone if (found := _results(standings, one))]:
                system = Roster(path).layout.system
                # One system's number for a learner may belong to another learner in this list.
                for result in (one for one in results if one.origin.system != system):
                    result.origin = replace(result.origin, key="")
                filled = give_back(results, path, column)
                storage.write(path, filled.data, sync=False)
                notes += [f"{title}: entered {filled.entered} of {len(results)} marks under {column}", *filled.notes]
            notes += [f"{title}: the mark of {one.learner} is withheld" for one in everyone if one.is_withheld]
        if request.text("download"):
            return Response(path.read_bytes(), filename=name)
    return request.show("filled", file=name, notes=[note.replace(f"{folder}{os.sep}", "") for note in notes])


def _lists(request: Request, subjects: list[str], folder: Path) -> list[Path]:
    """Copy the uploaded lists to a folder under their own names, and return those that take grades."""
    uploads = {name: one for name, one in inputs.uploads_of(request.book, subjects).items() if one.is_roster}
    for name, upload in uploads.items():
        storage.write(folder / name, inputs.path_of(request.book, upload).read_bytes(), sync=False)
    return [folder / name for name in uploads if Roster(folder / name).layout.grades]


def _column(roster: Roster, standings: Standings) -> str:
    """Return the title of the only column with the assignment's title or name in it, as whole words, or ""."""
    for title in (standings.assignment.title, standings.assignment.name):
        pattern = r"\W*".join(re.findall(r"\w+", title))
        found = [one.title for one in titled_columns(roster, title) if re.search(rf"(?i)\b{pattern}\b", one.title)]
        if len(found) == 1:
            return found[0]
    return ""


def returned_files(request: Request) -> Returned:
    """Return the filled-in lists and the feedback zips for the published marks of an assignment."""
    standings, made = request.standings, Returned({}, [], [])
    published = [one for one in standings.all() if one.state == states.PUBLISHED and one.result]
    with storage.scratch_folder() as folder:
        grades, out = folder / "grades", folder / "out"
        publication.export(request.book, [(standings, published)], grades)
        lists = _lists(request, standings.definition.subjects, folder) if published else []
        column = request.text("column")
        for roster in (one for one in map(Roster, lists) if len(one.layout.grades) > 1):
            made.columns.extend(one.title for one in roster.layout.grades)
            column = column or _column(roster, standings)
        if made.columns:
            made.notes.append(f"The marks go into the column {column}" if column else "Choose the column for the marks")
        lines = return_all(grades, lists if column or not made.columns else [], out, column, [])
        notes = (worded(line) for line in lines if isinstance(line, GradingWarning) and line.kind != Cause.NO_SYSTEM)
        made.notes.extend(note.replace(f"{folder}{os.sep}", "") for note in notes)
        made.files.update({path.name: path.read_bytes() for path in sorted(out.iterdir())})
        made.files[_PAGES] = _zipped(grades / "feedback")
    return made


def returned_file(request: Request) -> Response:
    """Download one of `returned_files`."""
    if publication.plan_of(request.standings.all()).changed:
        raise K8sLabError("marks have changed since you published: publish again, and then download the file")
    if (content := returned_files(request).files.get(request.text("file"))) is None:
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
