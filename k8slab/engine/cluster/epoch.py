"""The cluster's calendar: lab time 0 is a configurable date, and the date can be set forward.

When a saved cluster resumes, its date is behind, as on a machine that was suspended. The date jumps forward, while
everything that measures elapsed time (timers, backoffs, observed Lease durations) continues unchanged. The jump is
journalled and replayed like any other input.
"""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import parse_rfc3339, rfc3339
from k8slab.engine.cluster.parts import System
from k8slab.errors import K8sLabError


class EpochError(K8sLabError):
    """An invalid date for a lab's calendar."""


def unix_seconds(text: str) -> int:
    """Convert an RFC 3339 time to Unix seconds. Raises EpochError.

    >>> unix_seconds("2026-01-01T00:00:00Z")
    1767225600
    """
    try:
        seconds, rest = divmod(parse_rfc3339(text), SECOND)
    except (TypeError, ValueError, OverflowError):
        raise EpochError(f"epoch {text!r} is not a time such as 2026-01-01T00:00:00Z") from None
    if rest or seconds <= 0:
        raise EpochError(f"epoch {text!r} is not a whole second after 1970")
    return seconds


def set_calendar(cluster: System, now: str) -> None:
    """Set the cluster's current date to ``now`` (RFC 3339). Raises EpochError if that is in the past."""
    with cluster.gate.lock:
        epoch = unix_seconds(now) * SECOND - cluster.clock.now // SECOND * SECOND
        if epoch < cluster.clock.epoch:
            raise EpochError(f"the cluster's clock reads {cluster.clock.rfc3339()} and cannot be set back to {now}")
        cluster.gate.record("calendar", {"now": now})
        cluster.clock.set_epoch(epoch)


def catch_up(cluster: System, present: int) -> bool:
    """Advance the date to ``present`` (Unix seconds) if it is at least a second behind. Returns whether it was."""
    if present * SECOND - cluster.clock.unix_us < SECOND:
        return False
    set_calendar(cluster, rfc3339(present * SECOND))
    return True
