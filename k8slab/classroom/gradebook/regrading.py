"""``k8slab regrade`` for a gradebook whose submissions were added on its pages."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.gradebook.local import Folders, open_site
from k8slab.classroom.gradebook.runner import Options
from k8slab.classroom.grader.commands import summary
from k8slab.classroom.grader.commands.regrade import changes
from k8slab.classroom.grader.commands.returning import standings_of_batch
from k8slab.classroom.grader.export import publication
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record import importing, tables
from k8slab.classroom.grader.record.database import Gradebook, local_author, open_gradebook


def regrade_all(folder: Path, workers: int, course: Folders) -> Iterator[str]:
    """Grade each assignment again, write the tables and the feedback, and yield the changes. Raises K8sLabError."""
    site = open_site(folder, Options(workers), course)
    with open_gradebook(folder) as book:
        before = _results(book)
        for standings, _ in standings_of_batch(book, folder):
            if standings.results:
                site.runner.grade(standings.assignment.name, local_author())
        with storage.writing_folder(folder, sync=False) as staged:
            publication.export(book, standings_of_batch(book, folder), staged)
            book.set_note(importing.batch_note(staged), "exported")
        yield from changes(before, _results(book))
        yield from (f"warning: {line}" for line in tables.unused_rows(book))
        yield from summary.attention_of(standings_of_batch(book, folder), folder)


def _results(book: Gradebook) -> list[Result]:
    everyone = (one for _, some in standings_of_batch(book, book.folder) for one in some)
    return [result for one in everyone for result in publication.results_of(one)]
