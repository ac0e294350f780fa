"""The way of a graded batch into a gradebook."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence

import msgspec

from k8slab.classroom.grader.intake.repository_ids import named_in
from k8slab.classroom.grader.intake.submitters import work_key
from k8slab.classroom.grader.lms.identifiers import are_different
from k8slab.classroom.grader.model.result import Result, named, preference, who
from k8slab.classroom.grader.model.submission import as_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import kept_work, merging, proposals, resubmissions, table_files, tables, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.manual_points import ByHand
from k8slab.classroom.grader.record.marks import MarkRules, mark_of
from k8slab.classroom.grader.record.people import add_mentions, put_proposals
from k8slab.classroom.grader.record.values import Run
from k8slab.classroom.grader.run.graded_batch import Files, GradedBatch, StoredResult


def store(
    book: Gradebook,
    batch: GradedBatch,
    source: str,
    replaced: Collection[Key] = (),
    inputs: Sequence[str] = (),
    removed: Collection[Key] = (),
) -> dict[Key, StoredResult]:
    """Store a batch within a change, and return the results that were kept. ``inputs`` is as in `Run`.

    ``replaced`` are the results that the batch repeats. If it lacks their work they are kept, except those whose files
    a person may have ``removed``.
    """
    book.add_files(batch.files)
    results = [one for one in batch.results if one.result.exercise]
    enrolled = {*map(as_id, batch.missing), *(one.result.student for one in results)}
    renamed = add_mentions(book, batch.mentions, enrolled.__contains__).renamed
    replaced, removed = (
        {key._replace(learner=renamed.get(key.learner, key.learner)) for key in keys} for keys in (replaced, removed)
    )
    old = book.all(values.RESULT, {*batch.exercises, *(key.subject for key in replaced)})
    successors = _new_ids([one.result for one in old.values()], [one.result for one in results])
    repeated = {key: old[key] for key in sorted(replaced) if key in old and key not in successors}
    missing = kept_work.missing_from(repeated, (one.result for one in results))
    # A learning system leaves a dropout's work out of its next download.
    withdrawn = book.learners(values.WITHDRAWN)
    kept = {key: one for key, one in missing.items() if key not in removed or key.learner in withdrawn}
    replaced = {key for key in replaced if key not in kept and key.learner not in withdrawn}
    results = [one for one in results if Key(one.result.exercise, one.result.student) not in kept]
    new: dict[Key, list[StoredResult]] = defaultdict(list)
    for one in results:
        one.source = source
        new[Key(one.result.exercise, one.result.student)].append(one)
    _store_learners(
        book, batch, [one.result for one in old.values()], [one.result for one in results], replaced, successors
    )
    put_proposals(book, batch.proposals)
    several = _order_by_preference(book, [found for found in new.values() if found[1:]], batch, source)
    graded = {one.result.submission_sha256 for one in results}
    for key, found in new.items():
        counted = found if source == values.PAGE else found[-1:]
        book.put(values.RESULT, key, resubmissions.newest(book, counted, old.get(key), graded))
    for key, one in kept.items():
        book.put(values.RESULT, key, one)
    if any(one.rank for mentions in batch.mentions for one in mentions):
        merging.merge_empty_rows(book)
    if logins := book.get(values.TABLE, Key(item=table_files.LOGINS)):
        proposals.answer_from_table(book, logins.answers)
    files = Files()
    lost = _lost_work(book, missing.keys() - kept.keys() - new.keys())
    run = Run(list(inputs), [*batch.warnings, *several, *lost], files.add(msgspec.json.encode(batch.report)))
    book.add_files(files)
    for exercise in batch.exercises:
        book.put(values.RUN, Key(exercise, item=source), run)
    return kept


def _lost_work(book: Gradebook, removed: Iterable[Key]) -> list[GradingWarning]:
    """Return a warning about the learners who stay in the class after a result of theirs was removed."""
    names = {key.learner: name for key, name in book.all(values.LEARNER).items()}
    learners = sorted({key.learner for key in removed} & names.keys())
    whom = ", ".join(named(names[learner], learner) for learner in learners)
    text = f"The earlier work of {whom} no longer counts, because its file was removed."
    return [GradingWarning(Cause.LOST_WORK, text, tuple(learners))] if learners else []


def _order_by_preference(
    book: Gradebook, groups: list[list[StoredResult]], batch: GradedBatch, source: str
) -> list[GradingWarning]:
    """Sort the results of each learner who has several, so that the preferred one is last. Return a warning on that.

    A command prefers the best mark. The pages prefer the newest download, and ignore manual points within one. Work
    under a merged ID is no new version of the learner's other work, so the better counts, as it did in the merge.
    """
    if not groups:
        return []
    rules, is_page = MarkRules.of_exercises(book, batch.exercises), source == values.PAGE
    table = [] if is_page else tables.with_current_ids(book, rules.subjects, tables.imported_points(book))
    rivals, merged = [], {key.item for key in book.keys(values.MERGED)}
    for found in groups:
        first = found[0]
        rows = [] if is_page else [*table, *rules.page_rows(first.result.student)]
        by_hand = ByHand(rows, first.unlimited, first.before_penalty)
        downloads = [batch.downloads[one.result.learner] if is_page else 0 for one in found]
        if merged.intersection(senders := [one.own_id if one.own_id in merged else "" for one in found]):
            newest = dict(sorted(zip(senders, downloads, strict=True)))
            downloads = [max(downloads) if newest[senders[at]] == one else one for at, one in enumerate(downloads)]
        ranks = [preference(mark_of(one, rules, by_hand, has_criteria=not is_page)) for one in found]
        # The first of equal results counts, as in `best`.
        order = sorted((downloads[at], ranks[at], -at) for at in range(len(found)))
        found[:] = [found[-at] for *_, at in order]
        if len(set(downloads)) < len(found) and not batch.has_every_attempt:
            rivals.append(first.result)
    names = {who(one): one.student for one in rivals}
    text = f"Several submissions were found, and the best one counts, for {', '.join(names)}."
    return [GradingWarning(Cause.SEVERAL_RESULTS, text, tuple(names.values()))] if names else []


def _store_learners(
    book: Gradebook,
    batch: GradedBatch,
    old: list[Result],
    new: list[Result],
    replaced: Collection[Key],
    renamed: Mapping[Key, list[str]],
) -> None:
    """Store the learners and their IDs, and remove the results whose learners have gone or have another ID."""
    for one in named_in([*old, *new]):
        if one.name:
            book.put(values.REPOSITORY, Key(one.exercise, item=one.name), one.id)
    for key, owners in renamed.items():
        _move_decisions(book, key, owners)
    teachers = {key.item for key in book.keys(values.NO_LEARNER)}
    learners = {as_id(learner): name for learner, name in batch.missing.items() if as_id(learner) not in teachers}
    learners |= {one.student: one.origin.name for one in new}
    removed = sorted({*replaced, *renamed} - {Key(one.exercise, one.student) for one in new})
    for key in removed:
        book.put(values.RESULT, key, None)
    kept_work.remove_without_work(book, {key.learner for key in removed} - learners.keys())
    for learner, name in learners.items():
        book.put(values.NO_LEARNER, Key(item=learner), None)
        book.put(values.LEARNER, Key(learner=learner), name or book.get(values.LEARNER, Key(learner=learner)) or "")
    for earlier, current in batch.aliases.items():
        book.put(values.ALIAS, Key(item=earlier), current)


def _new_ids(old: Iterable[Result], new: Sequence[Result]) -> dict[Key, list[str]]:
    """Return the new owners of each old result whose work has another owner now, as after a roster was added."""
    before, after = (
        {Key(one.exercise, one.student): one for one in old},
        {Key(one.exercise, one.student) for one in new},
    )
    owners = defaultdict(list)
    for one in (one for one in new if Key(one.exercise, one.student) not in before):
        owners[one.exercise, work_key(one.origin)].append(one)
    gone = {key: one for key, one in before.items() if key not in after and _names_its_owner(one)}
    moved = {}
    for key, one in gone.items():
        successors = [each for each in owners[one.exercise, work_key(one.origin)] if _may_succeed(one, each)]
        if successors:
            moved[key] = [each.student for each in successors]
    return moved


def _may_succeed(old: Result, new: Result) -> bool:
    """Return whether two results with one key can be one person's. For two listed people, the matcher has said no."""
    are_listed = not any(one.student.endswith(f"_{one.origin.key}") for one in (old, new))
    is_stranger = old.origin.system == "Moodle" and are_listed and are_different(old.origin.name, new.origin.name)
    return old.origin.place == new.origin.place or not is_stranger


def _names_its_owner(result: Result) -> bool:
    """Return whether a path belongs to one learner, unlike a group's folder, or `k8s/job.yaml` in a repository."""
    origin = result.origin
    has_name = origin.system or result.student in origin.place.partition("/")[0]
    return bool(origin.place and has_name and not origin.terms.group)


def _move_decisions(book: Gradebook, old: Key, learners: list[str]) -> None:
    totals = [key.subject for key, one in book.all(values.ASSIGNMENT).items() if old.subject in one.subjects]
    for kind in (*values.DECISIONS, values.LOGIN):
        for key, value in book.all(kind, ["", old.subject, *totals], old.learner).items():
            for moved in (key._replace(learner=learner) for learner in learners):
                if book.get(kind, moved) is None:
                    book.put(kind, moved, value)
                    book.put(kind, key, None)
