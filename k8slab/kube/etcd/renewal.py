"""Lazy renewals: periodic writes, such as node Lease heartbeats, that are computed only when read.

A thousand nodes renew a hundred Leases per second, and nothing reacts as long as the renewals continue. So a writer can
declare once when it starts, how often it writes, and how each new value is computed. The store then behaves exactly as
for individual writes: each renewal gets its revision in time order, and can be read at any revision, watched, and
iterated over. Only the values are computed on demand.

**Reading does not change the history.** A renewal has happened once the clock has reached its time. Every access to the
store first assigns revisions to the renewals that are due (``Pulse.settle``), and a read creates no revision of its
own. So revisions, versions, values and times are the same with or without readers, and the same as if a timer had made
each write. A live watch on renewed keys only adds timers, so that it is notified on time; the predicate of
``run_until`` may then be evaluated at more instants.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.base.sim.clock import Clock
    from k8slab.kube.etcd.store import Event, KeyValue, Store

Make = Callable[[Any, int, int], Any]
"""``make(value, time, revision) -> value``: the renewed value; ``time`` is lab time in microseconds."""

LAST = (1 << 62, 0)


class Renewal:
    """The periodic renewal of one key, from a base version until it is ``closed``.

    Attributes:
        base: the version from which the renewals start.
        first, period: the lab time of the first renewal and the interval, in microseconds.
        order: breaks ties between renewals at the same instant.
        make: computes a renewed value.
        mark: the actor, verb and note for the trace.
        on_break: a bound method, called after another writer has written the key.
        revisions: the revisions of the renewals so far.
        followers: bound methods that are called when the renewal ends for any reason.
    """

    __slots__ = (
        "_made",
        "base",
        "closed",
        "first",
        "followers",
        "make",
        "mark",
        "on_break",
        "order",
        "period",
        "revisions",
    )

    def __init__(
        self,
        base: KeyValue,
        first: int,
        period: int,
        order: int,
        make: Make,
        mark: tuple[str, str, str],
        on_break: Callable[[], None] | None,
    ) -> None:
        self.base = base
        self.first = first
        self.period = period
        self.order = order
        self.make = make
        self.mark = mark
        self.on_break = on_break
        self.revisions: list[int] = []
        self.closed = False
        self.followers: list[Callable[[], None]] = []
        self._made: tuple[int, KeyValue | None] = (0, None)

    @property
    def parent(self) -> str:
        """The key's parent directory, including the trailing slash."""
        key = self.base.key
        return key[: key.rfind("/") + 1]

    @property
    def last_time(self) -> int | None:
        """The lab time of the latest renewal, or None if there has been none."""
        return self.time_of(len(self.revisions)) if self.revisions else None

    def time_of(self, number: int) -> int:
        """Return the lab time at which renewal ``number`` (counted from 1) is due."""
        return self.first + (number - 1) * self.period

    def number_at(self, time: int) -> int:
        """Return the number of renewals up to a lab time."""
        if time < self.first:
            return 0
        return min(len(self.revisions), (time - self.first) // self.period + 1)

    def number_of(self, revision: int) -> int:
        """Return the number of renewals up to a revision."""
        return bisect_right(self.revisions, revision)

    def version(self, number: int) -> KeyValue:
        """Return the key's version after ``number`` renewals."""
        if number == 0:
            return self.base
        known, made = self._made
        if known != number or made is None:
            base, revision = self.base, self.revisions[number - 1]
            value = self.make(base.value, self.time_of(number), revision)
            made = type(base)(base.key, value, base.create_revision, revision, base.version + number)
            self._made = (number, made)
        return made

    def latest(self) -> KeyValue:
        """Return the key's newest version."""
        return self.version(len(self.revisions))


class Ring:
    """A circular schedule of the renewals that share a directory and period, with a cursor at the next one."""

    __slots__ = ("heard", "index", "keys", "latest_first", "period", "renewals", "start")

    def __init__(self, period: int) -> None:
        self.period = period
        self.keys: list[tuple[int, int]] = []  # (offset within the period, order)
        self.renewals: list[Renewal] = []
        self.index = 0
        self.start = 0
        self.latest_first = -(1 << 62)
        self.heard = False

    def next(self) -> tuple[int, int]:
        """Return the time and order of the next renewal."""
        if not self.keys:
            return LAST
        phase, order = self.keys[self.index]
        return self.start + phase, order

    def add(self, renewal: Renewal, now: int) -> None:
        """Add a renewal. The renewals due up to ``now`` must already have their revisions."""
        key = (renewal.first % self.period, renewal.order)
        self.latest_first = max(self.latest_first, renewal.first)
        at = bisect_left(self.keys, key)
        self.keys.insert(at, key)
        self.renewals.insert(at, renewal)
        self._point(now)

    def remove(self, renewal: Renewal, now: int) -> None:
        """Remove a renewal from the schedule."""
        at = bisect_left(self.keys, (renewal.first % self.period, renewal.order))
        while self.renewals[at] is not renewal:
            at += 1
        del self.keys[at], self.renewals[at]
        self._point(now)

    def _point(self, now: int) -> None:
        phase = now % self.period
        self.start = now - phase
        self.index = bisect_right(self.keys, (phase, LAST[0]))
        if self.index >= len(self.keys):
            self.index = 0
            self.start += self.period

    def take(self, until: tuple[int, int], log: list[Any], revision: int) -> int:
        """Assign revisions to the renewals due before ``until`` (a time and order). Return the newest revision."""
        limit, order = until
        while self.keys:
            end = bisect_left(self.keys, (limit - self.start, order), self.index)
            due = self.renewals[self.index : end]
            if self.latest_first > self.start:
                due = [each for each in due if each.first <= self.start + each.first % self.period]
            log += due
            for renewal in due:
                revision += 1
                renewal.revisions.append(revision)
            self.index = end
            if end < len(self.keys):
                break
            self.index = 0
            self.start += self.period
        return revision


class Pulse:
    """Scheduler of all renewals in a store, brought up to date on every access to the store.

    Attributes:
        next: when the next renewal is due (lab time, microseconds).
        open: the active renewals by key.
        count: the number of renewals so far.
    """

    def __init__(self, store: Store, clock: Clock) -> None:
        self.store = store
        self.clock = clock
        self.next = LAST[0]
        self.open: dict[str, Renewal] = {}
        self.count = 0
        self._past: dict[str, list[Renewal]] = {}
        self._rings: dict[tuple[str, int], Ring] = {}
        self._timer: Any = None

    def settle(self) -> None:
        """Assign revisions to all renewals that are due, and notify their watchers."""
        now = self.clock.now
        if now < self.next:
            return
        store = self.store
        before = store.settled_revision
        store.settled_revision = self._take(now, before)
        self.count += store.settled_revision - before
        self._look_ahead()
        if [ring for ring in self._rings.values() if ring.heard]:
            store.publish_renewals(before)

    def _take(self, now: int, revision: int) -> int:
        rings, log = list(self._rings.values()), self.store.log
        due = [ring.next() for ring in rings]
        while True:
            earliest = min(due)
            if earliest[0] > now:
                return revision
            at = due.index(earliest)
            due[at] = LAST
            revision = rings[at].take(min(*due, (now, LAST[0])), log, revision)
            due[at] = rings[at].next()

    def touches(self, prefix: str) -> bool:
        """Return whether any key under a prefix is or was renewed."""
        return any(parent.startswith(prefix) or prefix.startswith(parent) for parent, _ in self._rings)

    def begin(self, renewal: Renewal) -> None:
        """Start renewing a key."""
        self.settle()
        key, now = renewal.base.key, self.clock.now
        self.open[key] = renewal
        self._past.setdefault(key, []).append(renewal)
        place = (renewal.parent, renewal.period)
        ring = self._rings.get(place)
        if ring is None:
            ring = self._rings[place] = Ring(renewal.period)
            ring.heard = self.store.is_heard(renewal.parent)
        ring.add(renewal, now)
        self._look_ahead()

    def end(self, renewal: Renewal) -> None:
        """Stop renewing a key, after applying the renewals that are already due."""
        self.settle()
        renewal.closed = True
        del self.open[renewal.base.key]
        self._rings[renewal.parent, renewal.period].remove(renewal, self.clock.now)
        self._look_ahead()

    def after(self, kv_key: str, revision: int) -> Renewal | None:
        """Return the renewal that continued from a key's version at ``revision``, or None.

        That version may itself be a renewal.
        """
        known = self._past.get(kv_key)
        if known is None:
            return None
        at = bisect_right(known, revision, key=_base_revision)
        if not at:
            return None
        renewal = known[at - 1]
        number = renewal.number_of(revision)
        last = renewal.revisions[number - 1] if number else renewal.base.mod_revision
        return renewal if last == revision else None

    def remember(self, log: list[Any]) -> list[Renewal]:
        """Register the ended renewals of a saved log, and return them in order."""
        known = list(dict.fromkeys(entry for entry in log if is_renewal(entry)))
        for renewal in known:
            self._past.setdefault(renewal.base.key, []).append(renewal)
            self.count += len(renewal.revisions)
        return known

    def forget(self, keep: Callable[[Renewal], bool]) -> None:
        """Drop the ended renewals that ``keep`` rejects, because their base versions were compacted."""
        for key, renewals in list(self._past.items()):
            kept = [renewal for renewal in renewals if not renewal.closed or keep(renewal)]
            if kept:
                self._past[key] = kept
            else:
                del self._past[key]

    def listen(self) -> None:
        """Update the timer after watchers have changed. Only watched renewals need a timer."""
        if not self._rings:
            return
        self.settle()
        for (parent, _), ring in self._rings.items():
            ring.heard = self.store.is_heard(parent)
        self._look_ahead()

    def _look_ahead(self) -> None:
        self.next = heard = LAST[0]
        for ring in self._rings.values():
            if ring.keys:
                due = ring.start + ring.keys[ring.index][0]
                self.next = min(self.next, due)
                heard = min(heard, due) if ring.heard else heard
        if self._timer is not None and self._timer[0] != heard:
            self.clock.cancel(self._timer)
            self._timer = None
        if self._timer is None and heard < LAST[0]:
            self._timer = self.clock.call_at(heard, self._beat)

    def _beat(self) -> None:
        self._timer = None
        self.settle()
        self.listen()


def _base_revision(renewal: Renewal) -> int:
    return renewal.base.mod_revision


def is_renewal(entry: Any) -> bool:
    """Return whether an entry of the store's log is a renewal."""
    return entry.__class__ is Renewal


def key_of(entry: Any) -> str:
    """Return the key that an entry of the store's log changed."""
    key: str = entry.base.key if is_renewal(entry) else entry.kv.key
    return key


def event_of(renewal: Renewal, revision: int, event: type[Event]) -> Event:
    """Build the watch event for the renewal at ``revision``, using the class ``event``."""
    number = renewal.number_of(revision)
    before = renewal.version(number - 1)
    return event("PUT", renewal.version(number), before)
