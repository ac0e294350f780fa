"""The outcome of grading as plain data, and its way into a gradebook."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from msgspec import Struct, field

from k8slab.grader.record import values
from k8slab.grader.record.database import Gradebook, Key, Kind
from k8slab.grader.record.values import Automatic, Run
from k8slab.grader.reports.result import Result

#: What people have decided about a learner in an assignment.
_DECISIONS: tuple[Kind[Any], ...] = values.MARK, values.PATHS, values.EXTENSION, values.GROUP, values.PUBLISHED


class Outcome(Struct):
    """The results of a run, with its learners (ID to name), their IDs in earlier releases, and its `Files`."""

    results: list[Automatic] = []
    exercises: list[str] = []
    learners: dict[str, str] = {}
    aliases: dict[str, str] = {}
    run: Run = field(default_factory=Run)
    files: dict[str, bytes] = {}


def store(book: Gradebook, outcome: Outcome, source: str, replaced: Collection[Key] = ()) -> None:
    """Store an outcome within a change. ``replaced`` are the results of the run that it repeats."""
    book.add_files(outcome.files)
    old = book.all(values.RESULT, outcome.exercises)
    new = {Key(one.result.exercise, one.result.student): one for one in outcome.results}
    for key, one in new.items():
        one.source = source
        book.put(values.RESULT, key, one)
    renamed = _renamed(old, new)
    for key, learner in renamed.items():
        _move_decisions(book, key, learner)
    removed = sorted({*replaced, *renamed} - new.keys())
    for key in removed:
        book.put(values.RESULT, key, None)
    for learner in sorted({key.learner for key in removed} - outcome.learners.keys()):
        if not book.all(values.RESULT, learner=learner):
            book.put(values.LEARNER, Key(learner=learner), None)
    for learner, name in outcome.learners.items():
        book.put(values.LEARNER, Key(learner=learner), name or book.get(values.LEARNER, Key(learner=learner)) or "")
    for earlier, current in outcome.aliases.items():
        book.put(values.ALIAS, Key(item=earlier), current)
    for exercise in outcome.exercises:
        book.put(values.RUN, Key(exercise, item=source), outcome.run)


def names_its_owner(result: Result) -> bool:
    """Return whether a result's path in the download has its learner's name, unlike `k8s/job.yaml` in a repository."""
    return bool(result.origin.place) and (
        bool(result.origin.system) or result.student in result.origin.place.partition("/")[0]
    )


def _renamed(old: dict[Key, Automatic], new: dict[Key, Automatic]) -> dict[Key, str]:
    """Return the new ID for each result whose path now has another owner, as after a roster was added."""
    owners = {(key.subject, one.result.origin.place): key.learner for key, one in new.items() if key not in old}
    gone = {key: one.result for key, one in old.items() if key not in new and names_its_owner(one.result)}
    return {key: learner for key, one in gone.items() if (learner := owners.get((key.subject, one.origin.place)))}


def _move_decisions(book: Gradebook, old: Key, learner: str) -> None:
    totals = [key.subject for key, one in book.all(values.ASSIGNMENT).items() if old.subject in one.subjects]
    for kind in (*_DECISIONS, values.LOGIN):
        for key, value in book.all(kind, ["", old.subject, *totals], old.learner).items():
            if book.get(kind, moved := key._replace(learner=learner)) is None:
                book.put(kind, moved, value)
                book.put(kind, key, None)
