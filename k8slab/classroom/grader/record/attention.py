"""The list **Needs attention**: the doubts about a mark that only a person can settle.

A mark with such a concern is withheld by the pages, by ``k8slab return`` and by a hub alike.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from msgspec.structs import replace

from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.intake.people import SYSTEM_LIST, UNLISTED, Mention, Proposal
from k8slab.classroom.grader.lms.identifiers import name_key
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.model.paths import listed
from k8slab.classroom.grader.model.result import UNDECIDED, WRONG_EXERCISE, Result, named
from k8slab.classroom.grader.model.submission import same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, about
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.manual_points import ManualRow
from k8slab.classroom.grader.run.graded_batch import StoredResult
from k8slab.course.exercises.learner_values import identity

#: The random end of a generated name, as in `web-7c5ddbdf54-x2x9z`. Kubernetes uses no vowels there.
_GENERATED = re.compile(r"(-[bcdfghjklmnpqrstvwxz24-9]{5,10})+\b")
#: The start of the ID of a concern about a name or a login. Accepting one holds for the whole term.
NAME_MATCH = "name "
#: These concerns withhold a mark even if it equals the published one, which may have gone to the wrong learner or
#: without its penalty.
HOLD_PUBLISHED = Cause.PROPOSAL, Cause.MATCHED_BY_NAME, Cause.LOGIN_DOUBT, Cause.LATE
#: A learner's results by exercise, with None where they have none.
Results = Mapping[str, StoredResult | None]


class Concern(NamedTuple):
    """A reason why a mark needs attention. If a person can accept the mark as it is, ``id`` identifies the reason.

    Accepting the mark confirms the ``guess`` that it rests on.
    """

    warning: GradingWarning
    id: str = ""
    guess: Proposal | None = None


def accepted_names(book: Gradebook) -> set[tuple[str, str]]:
    """Return the learners with the ID of each accepted concern about a name or a login."""
    accepted = book.all(values.ACCEPTED).items()
    return {(key.learner, one) for key, ids in accepted for one in ids if one.startswith(NAME_MATCH)}


def name_concern(name: str) -> str:
    """Return the ID of the concern that only this name has matched."""
    return NAME_MATCH + _digest(name_key(name))


def same_message(test: Mapping[str, Any]) -> str:
    """Return a check's message without the parts that differ between runs."""
    return _GENERATED.sub("", test["output"])


def verdict_of(results: Results, outlines: Mapping[str, Outline], subject: str, check: str) -> str:
    """Return what manual points for a check, or else for an exercise or assignment, are given in view of.

    The text is for people. After a `#` follows a digest of a failed check's message, or for a criterion of the work.
    """
    exercises = [name for name in results if name.casefold() == subject.casefold()] or list(results)
    found = [stored.result for name in exercises if (stored := results[name])]
    if not check:
        return " and ".join(map(_summary, found)) or "no submission"
    if criterion := next((one for name in exercises for one in outlines[name].criteria if check in one[:2]), None):
        return f"a criterion of {criterion.points:g} points#{_digest(*(one.submission_sha256 for one in found))}"
    for stored in filter(None, (results[name] for name in exercises)):
        for test in (test for test in stored.result.tests if check in (test["name"], test["title"])):
            # Another release has written the messages of an imported result, so they would always differ.
            message = "" if test["status"] == "passed" or stored.is_imported else f"#{_digest(same_message(test))}"
            return _points(test["score"], test["max_score"]) + message
    return "no such check" if any(one.tests for one in found) else "not run"


def _summary(result: Result) -> str:
    if result.tests or result.verdict == "graded":
        return _points(sum(test["score"] for test in result.tests), result.max_score)
    return result.verdict.replace("-", " ")


def _points(score: float, maximum: float) -> str:
    return f"{round(score, 2):g} of {round(maximum, 2):g}"


def _digest(*parts: object) -> str:
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:12]


def changed_verdict(row: ManualRow, title: str, before: str, now: str) -> Iterator[Concern]:
    """Yield a concern if the verdict for which a row's points were given is no longer the present one."""
    old, new = before.partition("#")[0], now.partition("#")[0]
    # Points that equal those of the check change nothing.
    if before in (now, new) or (row.check and new.startswith(f"{row.points:g} of ")):
        return
    amount = f"{row.points:g}" if row.check else f"{row.points:+g}"
    detail = "the work" if new.startswith("a criterion") else "its message"
    change = f"{detail} has changed" if old == new else f"its verdict has changed from {old} to {new}"
    text = f'"{title}" has manual points ({amount}), and {change} since they were given'
    warning = row.warning(text)
    yield Concern(replace(warning, kind=Cause.CHANGED_VERDICT), _digest(row[1], row.check, row.points, now))


def unsettled(mark: Result, stored: StoredResult | None, rows: Sequence[ManualRow]) -> Iterator[Concern]:
    """Yield the concerns about the mark for one exercise, given the manual points that name it."""
    if stored and stored.matched_name:
        text = f"Only the name {stored.matched_name!r} shows that the work on {mark.exercise} is this learner's"
        yield Concern(about(mark, Cause.MATCHED_BY_NAME, text), name_concern(stored.matched_name))
    if stored and stored.is_draft:
        text = f"The work on {mark.exercise} is a draft, which the learner has not submitted in Moodle"
        yield Concern(about(mark, Cause.DRAFT, text), _digest("draft", mark.exercise, mark.submission_sha256))
    if stored and stored.missed_checks:
        text = f"The work on {mark.exercise} is from an earlier download, so the changed checks have not run on it"
        yield Concern(about(mark, Cause.OLD_CHECKS, text), _digest("old", mark.exercise, stored.missed_checks))
    if mark.doubt:
        yield Concern(about(mark, Cause.LOGIN_DOUBT, mark.doubt), _digest(mark.doubt, mark.submission_sha256))
    if mark.verdict in (UNDECIDED, "error"):
        yield Concern(about(mark, Cause.UNDECIDED, mark.message))
        return
    yield from _failed_to_run(mark)
    if stored is None or any(row.points is not None and row.points >= 0 for row in rows):
        return
    if mark.refused:
        text = f"The points that are missing in {mark.exercise} may be due to a limit of k8slab. {mark.refused[-1]}"
        yield Concern(about(mark, Cause.LIMIT, text), _digest("refused", mark.exercise, mark.submission_sha256))
    if not mark.score:
        yield from _doubtful_zero(mark, stored)


def _failed_to_run(mark: Result) -> Iterator[Concern]:
    """Yield a concern for each check that raised an error, and whose points no person has given."""
    for test in mark.tests:
        if test.get("stumbled") and not test.get("by_hand"):
            outcome = "is broken, and gave its points unseen" if test["score"] else "could not be completed"
            text = f'The check "{test["title"]}" {outcome}: {test["trouble"]}'
            yield Concern(about(mark, Cause.CHECK_ERROR, text), _digest(test["name"], outcome, mark.submission_sha256))


def _doubtful_zero(mark: Result, stored: StoredResult) -> Iterator[Concern]:
    """Yield a concern if the work could not be read, or was graded as an exercise that k8slab has guessed."""
    files = f"{listed(stored.unread)} may be the work, but {'were' if stored.unread[1:] else 'was'} not graded"
    reason = ""
    if mark.verdict == "unreadable":
        reason = mark.message.rstrip(".") + (f". {files}" if _names_other_files(stored, mark) else "")
    elif stored.unread and mark.verdict != WRONG_EXERCISE:
        reason = files
    if reason:
        text = f"No points for {mark.exercise}, because the work could not be read: {reason}"
        key = _digest(mark.exercise, reason, mark.submission_sha256, mark.origin.when)
        yield Concern(about(mark, Cause.UNREAD_WORK, text), key)
    elif stored.is_exercise_assumed:
        text = f"No points for {mark.exercise}, but it is only a guess that this exercise was assigned"
        key = _digest("assumed", mark.exercise, mark.submission_sha256)
        yield Concern(about(mark, Cause.ASSUMED_EXERCISE, text), key)


def _names_other_files(stored: StoredResult, mark: Result) -> bool:
    return any(name != mark.submission and name not in mark.message for name in stored.unread)


def unconfirmed_match(mark: Result, guess: Proposal, results: Sequence[StoredResult]) -> Iterator[Concern]:
    """Yield a concern if a mark may rest on a guess about its learner or a teammate, who has these ``results``."""
    if not (guess.is_applied and guess.is_joined):
        return
    if not results or any(_may_rest_on(guess.other, stored) for stored in results):
        other = named(guess.other.name, guess.other.id)
        text = f"It is only a guess that {other} is {guess.learner}: {guess.reason}"
        yield Concern(about(mark, Cause.PROPOSAL, text), _digest(guess.learner, guess.other.id), guess)


def _may_rest_on(guessed: Mention, stored: StoredResult) -> bool:
    """Return whether a guessed submission or row can have decided whose a result is, or what it costs."""
    origin = stored.result.origin
    if guessed.rank == UNLISTED:
        return bool(stored.own_id)
    if guessed.rank == SYSTEM_LIST or origin.terms != Terms() or not (origin.system and origin.key):
        return True
    # The instructor's own list adds nothing to work that a learning system's key has identified.
    return any(same_id(one.value) == same_id(origin.key) for one in guessed.identifiers)


def unlisted_login(mark: Result, is_theirs: bool | None) -> Iterator[Concern]:
    """Yield a concern about points that were earned with a login that no list has, given a person's answer on it."""
    if is_theirs or not (mark.score and mark.login):
        return
    start = f"The work on {mark.exercise} was graded with the values of the login {mark.login!r}"
    if is_theirs is None:
        text = f"{start}, which no list has for this learner"
        yield Concern(about(mark, Cause.UNLISTED_LOGIN, text), NAME_MATCH + _digest("login", identity(mark.login)))
    else:
        yield Concern(about(mark, Cause.UNDECIDED, f"{start}, which you have rejected since. Grade again"))


def unknown_penalty(
    mark: Result, stored: StoredResult, late: Rule | None, rows: Sequence[ManualRow]
) -> Iterator[Concern]:
    """Yield a concern if late work costs points, and a learning system's download does not show how many.

    A deduction from the exercise or the assignment settles it, also one of zero points.
    """
    origin = mark.origin
    if not (late and late.share and mark.score and origin.system):
        return
    if any(not row.check and row.points is not None and row.points <= 0 for row in rows):
        return
    if stored.has_old_time:
        kind, reason = Cause.UNKNOWN_TIME, "the work seems to have changed, but its submission time has not"
    elif origin.when or origin.late is False:
        return
    elif origin.late:
        kind, reason = Cause.LATE, f"{origin.system} marks the work as late, but does not say how late"
    else:
        kind, reason = Cause.UNKNOWN_TIME, f"the download from {origin.system} has no submission time"
    text = f"The late penalty for {mark.exercise} cannot be computed, because {reason}"
    yield Concern(about(mark, kind, text), _digest(kind.value, mark.exercise, mark.submission_sha256))
