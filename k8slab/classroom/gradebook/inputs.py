"""The inputs of an assignment's grading: uploads, the hub's versions that count, and batches of ``k8slab grade``."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.drafts import refuse_drafts
from k8slab.classroom.grader.intake.sources import TABLES, Sources, as_toml, read_tables
from k8slab.classroom.grader.record import earlier_batches, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.standings import Standings
from k8slab.classroom.grader.record.values import Definition, Upload
from k8slab.errors import K8sLabError

#: The hub's folder of versions, beside the database.
SUBMISSIONS = "submissions"
#: The note that says how a date such as 03/02/2026 in a list is read.
DATE_ORDER = "date order"
_SINGLE_FILES = ".ipynb", ".yaml", ".yml"


class Inputs(NamedTuple):
    """A job's order and files, and what identifies them in `Run.inputs`."""

    order: Order | None
    files: dict[str, Path | str]
    names: list[str]


def uploads_of(book: Gradebook, subjects: list[str]) -> dict[str, Upload]:
    """Return the uploads for some subjects by their names, oldest first. The subject "" has the term's lists."""
    found = sorted(book.all(values.UPLOAD, subjects).items(), key=lambda item: item[1].number)
    return {key.item: one for key, one in found}


def path_of(book: Gradebook, upload: Upload) -> Path:
    """Return the file of an upload."""
    return book.folder / values.UPLOADS / upload.digest


def graded_uploads(book: Gradebook, standings: Standings) -> dict[str, Upload]:
    """Return the uploads that grading reads. A list would replace the logins of a hub's learners with other IDs."""
    uploads = uploads_of(book, ["", *standings.definition.subjects])
    has_rosters = not standings.versions and not all(one.is_roster for one in uploads.values())
    return {name: one for name, one in uploads.items() if has_rosters or not one.is_roster}


def has_new_uploads(book: Gradebook, standings: Standings) -> bool:
    """Return whether a file was added or removed since the last grading."""
    graded = {name for name in standings.graded_inputs if "/" not in name}
    return graded != {one.digest for one in graded_uploads(book, standings).values()}


def removed_work(book: Gradebook, standings: Standings, results: list[Key]) -> list[Key]:
    """Return the results that end if grading does not find their work, because a person must have removed its file.

    That is none of them if a download has come since the last grading, because it may have replaced theirs.
    """
    downloads = {one.digest for one in graded_uploads(book, standings).values() if not one.is_roster}
    if downloads - standings.graded_inputs:
        return []
    return [key for key in results if not standings.results[key].is_kept]


def batches_of(book: Gradebook, definition: Definition) -> list[Path]:
    """Return the batches of ``k8slab grade`` that have results for an assignment."""
    return [
        batch
        for batch in earlier_batches.batches(book.folder)
        if (batch / batch_options.FILE).is_file()
        and any(one.exercise in definition.subjects for one in earlier_batches.results_in(batch))
    ]


def gather(book: Gradebook, standings: Standings, sources: Sources) -> Inputs:
    """Return the uploads and versions of an assignment, with its checks. Raises K8sLabError."""
    refuse_drafts(standings.outlines, sources.drafts)
    order = Order(submissions=[], exercise=standings.assignment.name, date_order=book.note(DATE_ORDER))
    order.by_hand_after_penalty = True
    uploads = graded_uploads(book, standings)
    versions = sorted({folder for one in standings.all(with_withdrawn=True) for folder in one.versions})
    work = {f"handed-in/{folder}": book.folder / SUBMISSIONS / folder for folder in versions}
    for name, upload in uploads.items():
        work[f"files/{name}" if name.lower().endswith(_SINGLE_FILES) else name] = path_of(book, upload)
    order.rosters = [name for name, upload in uploads.items() if upload.is_roster]
    order.submissions = list(dict.fromkeys(name.partition("/")[0] for name in work if name not in order.rosters))
    if not order.submissions:
        return Inputs(None, {}, [])
    files: dict[str, Path | str] = {f"work/{name}": path for name, path in work.items()}
    files |= checks_of(list(standings.outlines), sources)
    return Inputs(order, files, [*versions, *(one.digest for one in uploads.values())])


def checks_of(exercises: list[str], sources: Sources) -> dict[str, Path | str]:
    """Return a job's files for some exercises and their checks. Raises K8sLabError."""
    tables = read_tables(sources.rubrics, "exercises")
    if absent := [name for name in exercises if name not in tables]:
        raise K8sLabError(
            f"the course has no hidden checks for {absent[0]}: remove it, or name its course with --course"
        )
    folders = {f"exercises/{name}": sources.exercises / name for name in exercises}
    folders |= {f"grading/{name}": sources.rubrics / name for name in exercises if (sources.rubrics / name).is_dir()}
    return {**folders, f"grading/{TABLES}": as_toml({name: tables[name] for name in exercises})}
