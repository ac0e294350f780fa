"""The outcome of grading as plain data, and its way into a gradebook."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from msgspec import Struct, field

from k8slab.classroom.grader.intake.repository_ids import named_in
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record import resubmissions, values
from k8slab.classroom.grader.record.database import Gradebook, Key, Kind
from k8slab.classroom.grader.record.values import Automatic, Run

#: What people have decided about a learner in an assignment.
_DECISIONS: tuple[Kind[Any], ...] = values.MARK, values.PATHS, values.EXTENSION, values.GROUP, values.PUBLISHED


class Outcome(Struct):
    """The results of a run, with its learners (ID to name), their IDs in earlier releases, and its `Files`.

    If a learner has several results for an exercise, the preferred one comes last.
    """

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
    new: dict[Key, list[Automatic]] = defaultdict(list)
    for one in outcome.results:
        one.source = source
        new[Key(one.result.exercise, one.result.student)].append(one)
    for key, found in new.items():
        book.put(values.RESULT, key, resubmissions.newest(found, old.get(key)) if source == values.PAGE else found[-1])
    for named in named_in(one.result for one in (*old.values(), *outcome.results)):
        if named.name:
            book.put(values.REPOSITORY, Key(named.exercise, item=named.name), named.id)
    renamed = new_ids((one.result for one in old.values()), [one.result for one in outcome.results])
    for key, learners in renamed.items():
        _move_decisions(book, key, learners)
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


def new_ids(old: Iterable[Result], new: Sequence[Result]) -> dict[Key, list[str]]:
    """Return the new owners of each old result whose path has changed its owner, as after a roster was added."""
    before, after = (
        {Key(one.exercise, one.student): one for one in old},
        {Key(one.exercise, one.student) for one in new},
    )
    owners = defaultdict(list)
    for one in (one for one in new if Key(one.exercise, one.student) not in before):
        owners[one.exercise, one.origin.place].append(one.student)
    gone = {key: one for key, one in before.items() if key not in after and _names_its_owner(one)}
    return {key: found for key, one in gone.items() if (found := owners[one.exercise, one.origin.place])}


def _names_its_owner(result: Result) -> bool:
    """Return whether a path belongs to one learner, unlike a group's folder, or `k8s/job.yaml` in a repository."""
    origin = result.origin
    has_name = origin.system or result.student in origin.place.partition("/")[0]
    return bool(origin.place and has_name and not origin.terms.group)


def _move_decisions(book: Gradebook, old: Key, learners: list[str]) -> None:
    totals = [key.subject for key, one in book.all(values.ASSIGNMENT).items() if old.subject in one.subjects]
    for kind in (*_DECISIONS, values.LOGIN):
        for key, value in book.all(kind, ["", old.subject, *totals], old.learner).items():
            for moved in (key._replace(learner=learner) for learner in learners):
                if book.get(kind, moved) is None:
                    book.put(kind, moved, value)
                    book.put(kind, key, None)
