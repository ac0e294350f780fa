"""The late penalty of a mark."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import datetime

import msgspec

from k8slab.base.i18n import N_
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.model.result import Result, who
from k8slab.classroom.grader.model.warning import Cause, GradingWarning

_NOT_DEDUCTED = N_("Submitted late. The exact time is not known, so no points were deducted.")
_PENALTY = re.compile(r"\d+ days? late: ")
_NOTES = re.compile(rf"Submitted late\. |Your deadline was extended |{_PENALTY.pattern}")


def charge(result: Result, late: Rule | None) -> None:
    """Deduct the late penalty from a result and add a note. If the submission time is unknown, nothing is deducted."""
    origin = result.origin
    if late is None:
        return
    if not origin.when:
        if origin.late:
            result.flags.append(_NOT_DEDUCTED)
        return
    own = late.with_terms(origin.terms)
    if own.is_later_than(late):
        time = f"{own.due:%Y-%m-%d %H:%M} {late.zone}".strip()
        result.flags.append(N_("Your deadline was extended to {time}.").format(time=time))
    days = own.days_late(datetime.fromisoformat(origin.when))
    result.origin = msgspec.structs.replace(origin, days_late=days, late=days > 0)
    if days and origin.terms.is_waived:
        result.flags.append(N_("Submitted late. Your instructor waived the penalty."))
    elif days and late.share:
        result.penalty = round(result.score * min(days * late.share, late.most), 2)
        result.score = round(result.score - result.penalty, 2)
        if result.penalty:
            result.flags.append(penalty_note(days, result.penalty))


def note_manual_penalty(result: Result) -> None:
    """Correct the note on late work whose time is unknown, after a person has deducted points."""
    note = N_("Submitted late. Your instructor set the penalty.")
    result.flags = [note if flag == _NOT_DEDUCTED else flag for flag in result.flags]


def penalty_note(days: int, points: float) -> str:
    """Return the note with which a learner reads their late penalty."""
    if days == 1:
        note = N_("1 day late: 1 point deducted.") if points == 1 else N_("1 day late: {points} points deducted.")
    elif points == 1:
        note = N_("{days} days late: 1 point deducted.")
    else:
        note = N_("{days} days late: {points} points deducted.")
    return note.format(days=days, points=f"{points:g}")


def is_penalty_note(flag: str) -> bool:
    """Return whether a result's flag is from `penalty_note`."""
    return bool(_PENALTY.match(flag))


def refund(result: Result) -> None:
    """Undo `charge`."""
    result.score, result.penalty = round(result.score + result.penalty, 2), 0.0
    result.flags = [flag for flag in result.flags if not _NOTES.match(flag)]


def unknown_times(results: Iterable[Result]) -> list[GradingWarning]:
    """Return a warning about the work that the instructor has collected by hand, which has no submission time."""
    untimed = (one for one in results if one.submission and not (one.origin.when or one.origin.system))
    unknown = {who(one): one.student for one in untimed if not one.origin.terms.is_waived}
    text = f"No late penalty was applied to {', '.join(unknown)}: the submission time is unknown."
    return [GradingWarning(Cause.UNKNOWN_TIME, text, tuple(unknown.values()))] if unknown else []
