"""``k8slab return`` on a gradebook: it returns the marks of the pages too, and records what it has returned."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.export.return_grades import return_all
from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record import earlier_batches
from k8slab.classroom.grader.record.database import Gradebook, has_gradebook, local_author, open_gradebook
from k8slab.classroom.grader.record.definitions import find_definition, read_definitions
from k8slab.classroom.grader.record.importing import follow_folder
from k8slab.classroom.grader.record.standings import Standing, Standings, read_learners
from k8slab.classroom.grader.record.tables import unused_rows
from k8slab.errors import K8sLabError

#: The note which says that the pages have opened a gradebook, so that `grades.json` may be outdated.
USED = "pages used"


def return_grades(
    grades: Path,
    exports: Sequence[Path],
    out: Path,
    column: str,
    formats: Sequence[str],
    doubtful: bool = False,
    name: str = "",
) -> Iterator[str]:
    """Do what `return_all` does, with the gradebook's marks for a batch or for the assignment ``name``.

    Raises K8sLabError."""
    folder = earlier_batches.main_folder(grades)
    if not has_gradebook(folder) and not (name and earlier_batches.batches(folder)):
        yield from return_all(grades, exports, out, column, formats, doubtful)
        return
    with open_gradebook(folder) as book, storage.scratch_folder() as scratch:
        if is_used := bool(name or book.note(USED)):
            follow_folder(book)
        chosen = marks_of_batch(book, grades, name)
        if is_used and chosen[1:] and not (grades / batch_options.FILE).is_file():
            names = ", ".join(standings.assignment.name for standings, _ in chosen)
            raise K8sLabError(f"{grades} has several assignments: choose one of {names} with --assignment")
        if is_used:
            publication.export(book, chosen, scratch)
        lines = list(return_all(source := scratch if is_used else grades, exports, out, column, formats, doubtful))
        if is_used:
            # The lines refer to these files, and those of the grades folder may lack the latest marks.
            publication.export(book, chosen, out / "marks")
            lines += [f"warning: {line}" for line in unused_rows(book)]
        if os.access(folder, os.W_OK):
            _record(book, chosen, earlier_batches.results_in(source))
    for line in lines:
        for file in ("feedback", "grades.csv"):
            line = line.replace(str(scratch / file), str(out / "marks" / file))
        yield line.replace(str(scratch / "class.html"), "`k8slab gradebook`").replace(str(scratch), str(grades))


def _record(book: Gradebook, chosen: list[tuple[Standings, list[Standing]]], returned: list[Result]) -> None:
    """Publish the marks that are among the returned ones."""
    points = {(one.exercise, one.student, one.points) for one in returned}
    for standings, everyone in chosen:
        name = standings.assignment.name
        same = [one for one in everyone if one.result and (name, one.learner, one.result.points) in points]
        publication.publish(book, standings, publication.plan_of(same), local_author())


def marks_of_batch(book: Gradebook, batch: Path, name: str = "") -> list[tuple[Standings, list[Standing]]]:
    """Return the standings in a named assignment, or in those of a batch, or in all if only the pages have graded."""
    is_batch = (batch / batch_options.FILE).is_file()
    exercises = {one.exercise for one in earlier_batches.results_in(batch)}
    definitions = [one for one in read_definitions(book) if not is_batch or exercises.intersection(one.subjects)]
    definitions = [find_definition(book, name)] if name else definitions
    found = (Standings(book, one, read_learners(book)) for one in definitions)
    return [(standings, standings.all()) for standings in found]
