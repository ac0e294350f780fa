"""The rules for one learner's cell: whose its entry is, whether a mark may be sent, and when to try again."""

from __future__ import annotations

import math

from k8slab.classroom.gradebook.lti_state import UNDECIDED, Delivery, Entry, Mark, Retry, State
from k8slab.classroom.grader.export.list_comments import plain_text
from k8slab.classroom.lti.services import ServiceError

FIRST_WAIT, LONGEST_WAIT = 15, 900
#: A platform may take a moment to show a score that it has accepted, so a mismatch is read this often.
READS_BACK = 4
_NOT_LISTED = "its results do not list this learner"


def backoff(retry: Retry, now: float, problem: str, tries: float = math.inf) -> Retry:
    """Return a job's state after one more failure. The wait doubles each time."""
    failures = retry.failures + 1
    wait = min(FIRST_WAIT * 2 ** min(retry.failures, 10), LONGEST_WAIT)
    return Retry(problem, failures, now + wait if failures < tries else 0)


def take_up(delivery: Delivery, mark: Mark | None, choice: str | None, request: int, now: float) -> bool:
    """Give a cell its present mark, and return whether there is something to do for it.

    ``request`` counts the instructor's requests to check the column again.
    """
    if mark is None and not delivery.may_be_there and delivery.mark is None:
        return False
    is_permitted = delivery.state in UNDECIDED and choice == delivery.replace_token
    if delivery.mark != mark or delivery.request != request or is_permitted:
        delivery.mark, delivery.request, delivery.retry = mark, request, Retry()
        return True
    return 0 < delivery.retry.due <= now


def compare(delivery: Delivery, there: Entry | None, choice: str | None, now: float, has_strays: bool) -> bool:
    """Record what a cell has, and return whether its mark is to be sent now.

    ``has_strays`` says that the column has a result which the hub cannot attribute to a learner.
    """
    mark, is_latest = delivery.mark, delivery.attempts[-1:] == [delivery.mark]
    delivery.there, delivery.time, delivery.state = there, now, State.CONFLICT
    is_accepted = is_latest and delivery.accepted == mark
    if there is None and delivery.may_be_there and not _may_repeat(delivery, has_strays):
        return _compare_missing(delivery, choice, is_accepted, now)
    is_unchanged = there == delivery.confirmed_as
    is_ours = is_unchanged or any(there and _may_come_from(there, one) for one in delivery.attempts)
    if mark is None:
        delivery.state, delivery.retry = State.WAITING, Retry()
        if there is None or there.score is None or not is_ours:
            _forget(delivery)
        return False
    if there and _shows(there, mark):
        # An answer may have been lost, or the gradebook restored from a backup. Then our comment is the proof.
        is_first = not delivery.attempts and not delivery.confirmed
        if is_accepted or (there.comment and (is_latest or is_first)):
            _confirm(delivery)
            return False
    if is_unchanged and delivery.confirmed == mark and not delivery.attempts:
        delivery.state, delivery.retry = State.CONFIRMED, Retry()
        return False
    if is_ours and not is_accepted:
        return True
    if choice == delivery.replace_token:
        delivery.replaced = delivery.replaced if is_ours else there
        return True
    if is_accepted:
        delivery.state, delivery.retry = State.DIFFERS, backoff(delivery.retry, now, "", READS_BACK)
    else:
        delivery.retry = Retry()
    return False


def _may_repeat(delivery: Delivery, has_strays: bool) -> bool:
    """Return whether a missing result only shows that the first request has failed, which is then repeated."""
    return not (delivery.writes or has_strays) and delivery.attempts == [delivery.mark]


def _compare_missing(delivery: Delivery, choice: str | None, is_accepted: bool, now: float) -> bool:
    """Do the work of `compare` for a mark that was sent, and that the results lack.

    The cell need not be empty: after a merge of accounts, Canvas lists it under an ID that the hub does not know.
    """
    is_chosen = choice == delivery.replace_token
    if is_chosen and delivery.mark:
        delivery.forced = delivery.mark
        return True
    if is_chosen:
        _forget(delivery)
        delivery.state, delivery.writes = State.WAITING, delivery.writes + 1
    elif is_accepted and delivery.forced == delivery.mark:
        delivery.state = State.ACCEPTED
    delivery.retry = backoff(delivery.retry, now, _NOT_LISTED, READS_BACK) if is_accepted else Retry()
    return False


def compare_unread(delivery: Delivery, problem: str, choice: str | None, now: float) -> bool:
    """Record that the platform refuses to show a cell, and return whether its mark is to be sent all the same."""
    latest = delivery.last_sent
    is_sent = latest == delivery.mark and (delivery.accepted == latest or not delivery.attempts)
    delivery.there, delivery.time, delivery.state = None, now, State.ACCEPTED if is_sent else State.UNREADABLE
    if delivery.mark and not is_sent and choice == delivery.replace_token:
        return True
    delivery.retry = Retry(problem)
    return False


def begin_attempt(delivery: Delivery, now: float) -> None:
    """Record a request before it is sent, so that after a crash its score is still known to be ours."""
    assert delivery.mark is not None
    delivery.attempts = [*(one for one in delivery.attempts if one != delivery.mark), delivery.mark]
    # Moodle compares whole seconds. A request that arrives late has an older timestamp, so the platform refuses it.
    delivery.timestamp = max(int(now), delivery.timestamp + 1)
    delivery.state, delivery.accepted = State.WAITING, None
    delivery.retry = Retry(delivery.retry.problem, delivery.retry.failures, now)


def accept(delivery: Delivery, now: float) -> None:
    """Record that the platform has accepted the mark, which is then due to be read back."""
    delivery.state, delivery.accepted, delivery.retry = State.ACCEPTED, delivery.mark, Retry(due=now)
    delivery.submitted = delivery.mark.submitted if delivery.mark else None
    delivery.writes += 1


def fail(delivery: Delivery, error: ServiceError, now: float) -> None:
    """Record that a request with the mark has failed."""
    delivery.retry = backoff(delivery.retry, now, str(error), error.tries)
    delivery.state = State.RETRYING if delivery.retry.due else State.REFUSED


def _forget(delivery: Delivery) -> None:
    delivery.confirmed, delivery.confirmed_as, delivery.attempts, delivery.forced = None, None, [], None


def _confirm(delivery: Delivery) -> None:
    delivery.state, delivery.retry, delivery.forced = State.CONFIRMED, Retry(), None
    delivery.confirmed, delivery.confirmed_as, delivery.attempts = delivery.mark, delivery.there, []
    delivery.submitted = delivery.mark.submitted if delivery.mark else None
    delivery.writes += 1


def _shows(there: Entry, mark: Mark) -> bool:
    """Return whether an entry is a mark, perhaps scaled and rounded by the platform, or without its comment."""
    if there.score is None or there.maximum <= 0 or not _has_no_other_comment(there, mark):
        return False
    scaled = mark.score * there.maximum / mark.maximum
    # Two decimals are too coarse for a column from 0 to 1, where they are a whole percent.
    for digits in range(2 if there.maximum > 1 else 4, 10):
        if round(there.score, digits) == there.score:
            return abs(there.score - scaled) <= 0.5 * 10**-digits + 1e-9
    return math.isclose(there.score, scaled, abs_tol=1e-9)


def _may_come_from(there: Entry, mark: Mark) -> bool:
    """Return whether an entry is a mark, or the maximum to which the platform has lowered it."""
    is_capped = mark.score > mark.maximum and there.score == there.maximum and _has_no_other_comment(there, mark)
    return is_capped or _shows(there, mark)


def _has_no_other_comment(there: Entry, mark: Mark) -> bool:
    return not there.comment or plain_text(there.comment) == plain_text(mark.comment)
