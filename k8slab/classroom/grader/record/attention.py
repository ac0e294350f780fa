"""The list **Needs attention**: the doubts about a mark that only a person can settle.

A mark with such a concern is withheld on the pages. The commands return what they always have, and warn.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from msgspec.structs import replace

from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.lms.identifiers import name_key
from k8slab.classroom.grader.model.paths import listed
from k8slab.classroom.grader.model.result import UNDECIDED, WRONG_EXERCISE, Result
from k8slab.classroom.grader.model.warning import Cause, GradingWarning, about
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.manual_points import ManualRow
from k8slab.classroom.grader.run.graded_batch import StoredResult

#: The random end of a generated name, as in `web-7c5ddbdf54-x2x9z`. Kubernetes uses no vowels there.
_GENERATED = re.compile(r"(-[bcdfghjklmnpqrstvwxz24-9]{5,10})+\b")
#: The start of the ID of a concern about a name. Accepting one holds for the whole term.
NAME_MATCH = "name "
#: A learner's results by exercise, with None where they have none.
Results = Mapping[str, StoredResult | None]


class Concern(NamedTuple):
    """A reason why a mark needs attention. If a person can accept the mark as it is, ``id`` identifies the reason."""

    warning: GradingWarning
    id: str = ""


def accepted_names(book: Gradebook) -> set[tuple[str, str]]:
    """Return the learners with the ID of each accepted concern about a name."""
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
        yield Concern(about(mark, Cause.LOGIN_DOUBT, mark.doubt))
    if mark.verdict in (UNDECIDED, "error"):
        yield Concern(about(mark, Cause.UNDECIDED, mark.message))
    elif stored and not mark.score and not any(row.points is not None and row.points >= 0 for row in rows):
        files = f"{listed(stored.unread)} may be the work, but {'were' if stored.unread[1:] else 'was'} not graded"
        if mark.verdict == "unreadable":
            reason = mark.message.rstrip(".") + (f". {files}" if _names_other_files(stored, mark) else "")
        elif stored.unread and mark.verdict != WRONG_EXERCISE:
            reason = files
        else:
            return
        text = f"No points for {mark.exercise}, because the work could not be read: {reason}"
        identity = _digest(mark.exercise, reason, mark.submission_sha256, mark.origin.when)
        yield Concern(about(mark, Cause.UNREAD_WORK, text), identity)


def _names_other_files(stored: StoredResult, mark: Result) -> bool:
    return any(name != mark.submission and name not in mark.message for name in stored.unread)
