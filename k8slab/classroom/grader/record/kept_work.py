"""Kept work: the result of a learner whom a replaced download lacks. It counts until a person removes it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping

from msgspec.structs import replace

from k8slab.classroom.grader.model.result import WRONG_EXERCISE, Result, who
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.people import remove_learner
from k8slab.classroom.grader.run.graded_batch import GradedBatch, StoredResult


def missing_from(old: Mapping[Key, StoredResult], new: Iterable[Result]) -> dict[Key, StoredResult]:
    """Return the ``old`` results whose work a new grading has not found, in the form in which they are kept."""
    by_place: dict[str, list[Result]] = defaultdict(list)
    found, only_wrong, checks = set[Key](), set[Key](), dict[str, str]()
    for one in new:
        by_place[one.origin.place].append(one)
        (only_wrong if one.verdict == WRONG_EXERCISE else found).add(Key(one.exercise, one.student))
        checks[one.exercise] = one.rubric_sha256 or checks.get(one.exercise, "")
    kept = {}
    for key, stored in old.items():
        result = stored.result
        if key in only_wrong - found:
            # The download of another assignment can have the same file name, and must not turn these marks into zeros.
            is_missing = result.verdict != WRONG_EXERCISE
        else:
            is_missing = key not in found and not any(_is_same(result, one) for one in by_place[result.origin.place])
        if is_missing:
            present = checks.get(key.subject) or stored.missed_checks
            missed = present if result.rubric_sha256 not in ("", present) else ""
            kept[key] = replace(stored, is_kept=True, missed_checks=missed)
    return kept


def _is_same(old: Result, new: Result) -> bool:
    """Return whether the work at one place of a download has only got another owner or exercise."""
    digests = {old.submission_sha256, new.submission_sha256}
    return bool(old.origin.place) and (len(digests) == 1 or "" in digests or bool(old.origin.terms.group))


def kept_warnings(kept: Iterable[StoredResult]) -> list[GradingWarning]:
    """Return a warning that names the learners whose work is kept, if there are any."""
    names = {who(one.result): one.result.student for one in kept}
    text = f"The last grading did not include the work of {', '.join(names)}, so their earlier work still counts."
    return [GradingWarning(Cause.KEPT_WORK, text, tuple(names.values()))] if names else []


def add_to_batch(batch: GradedBatch, kept: Mapping[Key, StoredResult]) -> None:
    """Add kept results to a stored batch, so that its tables and feedback still have them."""
    batch.results = [one for one in batch.results if Key(one.result.exercise, one.result.student) not in kept]
    names = {one.result.learner.casefold() for one in batch.results}
    for key, stored in kept.items():
        result = stored.result.copy()
        while result.learner.casefold() in names:
            result.learner += "-earlier"
        names.add(result.learner.casefold())
        batch.results.append(replace(stored, result=result))
        batch.missing.pop(key.learner, None)
    batch.exercises = sorted({*batch.exercises, *(key.subject for key in kept)})
    batch.warnings = [*batch.warnings, *kept_warnings(kept.values())]


def remove_work(book: Gradebook, keys: Collection[Key]) -> None:
    """Remove kept results with their manual points and comments, within a change."""
    for key in keys:
        book.put(values.RESULT, key, None)
        book.remove(values.MARK, [key.subject], key.learner)
    remove_without_work(book, {key.learner for key in keys})


def remove_without_work(book: Gradebook, learners: Collection[str]) -> None:
    """Remove those of some learners who have no result, and whom only their work has added to the class."""
    for learner in sorted(learners):
        if not book.all(values.RESULT, learner=learner):
            person = book.get(values.PERSON, Key(learner=learner))
            causes = {kind for kind, _ in book.changed_with(values.LEARNER, Key(learner=learner))}
            # A learner whom a list or the instructor has added stays in the class without their work.
            if not (person and person.rank) and values.RESULT.name in causes:
                remove_learner(book, learner)
