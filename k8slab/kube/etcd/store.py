"""The MVCC store: keeps every version of every key, with reads and watches at any revision.

Follows etcd's data model (etcd.io/docs: "Data model", server/storage/mvcc): one revision counter for the whole store,
and create_revision, mod_revision and version for each key, which reset after a deletion. Values are references to
immutable objects, so keeping history needs no copies, and time travel is a read at an old revision.

If etcd has several members, they share this one history (``members.py``), and writes are refused while there is no
quorum.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, Any, ClassVar

from msgspec import Struct
from msgspec.structs import replace

from k8slab.errors import K8sLabError
from k8slab.kube.etcd.renewal import Make, Pulse, Renewal, event_of, is_renewal
from k8slab.kube.etcd.watch import Watcher, WatchHub

if TYPE_CHECKING:
    from k8slab.base.sim.clock import Clock
    from k8slab.kube.etcd.members import Members
    from k8slab.kube.etcd.numbering import Numbering

FEW = 16
"""Up to this many new keys are inserted one by one; more trigger a full sort."""


class KeyValue(Struct, frozen=True, gc=False):
    """One version of a key, as etcd's mvccpb.KeyValue; ``value`` is None in a tombstone."""

    unchanging: ClassVar[bool] = True
    key: str
    value: Any
    create_revision: int
    mod_revision: int
    version: int


class Event(Struct, frozen=True, gc=False):
    """A change: ``PUT`` with the new version, or ``DELETE`` with a tombstone; ``prev`` is the version before."""

    unchanging: ClassVar[bool] = True
    type: str
    kv: KeyValue
    prev: KeyValue | None


Stamp = Callable[[Any, int, "KeyValue | None"], Any]
"""``stamp(value, revision, previous) -> value``: lets a caller write the revision into what is stored."""


class CompareFailed(K8sLabError):
    """Raised when a put or delete expected another version of the key. ``kv`` is the current version, or None."""

    def __init__(self, kv: KeyValue | None) -> None:
        super().__init__(kv)
        self.kv = kv


class CompactedError(K8sLabError):
    """Raised when the requested revision has been compacted."""

    def __init__(self, revision: int, compacted: int) -> None:
        super().__init__(revision, compacted)
        self.revision, self.compacted = revision, compacted

    def __str__(self) -> str:
        return "etcdserver: mvcc: required revision has been compacted"


class FutureRevisionError(K8sLabError):
    """Raised when the requested revision does not exist yet."""

    def __init__(self, revision: int, current: int) -> None:
        super().__init__(revision, current)
        self.revision, self.current = revision, current

    def __str__(self) -> str:
        return "etcdserver: mvcc: required revision is a future revision"


class Store:
    """One member's multi-version key-value state.

    >>> store = Store()
    >>> store.put("/a", "x").mod_revision, store.put("/a", "y").version
    (2, 2)
    >>> store.get("/a").value, store.get("/a", revision=2).value
    ('y', 'x')
    """

    def __init__(self) -> None:
        #: The newest revision, excluding renewals that are due but not yet settled (see ``revision``). Revision 1 is
        #: the empty store, as in etcd.
        self.settled_revision = 1
        self.compacted = 0
        #: One entry per revision, from ``_log_start`` on: the event, or the Renewal that created the revision.
        self.log: list[Any] = []
        self._keys: list[str] = []  # sorted; all keys that still have a version, except those in _fresh
        self._fresh: list[str] = []  # new keys, merged into _keys on the next range read, which is rarer than writes
        self._folders: dict[str, None] = {}  # every directory that has ever held a key, and its ancestors
        self._current: dict[str, KeyValue] = {}
        self._versions: dict[str, list[KeyValue]] = {}  # oldest first, with tombstones but without renewals
        self._log_start = 2
        self._hub = WatchHub()
        self._pulse: Pulse | None = None
        #: The members that must agree on each write (``members.Members``); None for a single healthy member.
        self.consensus: Members | None = None
        #: Maps revisions to client-visible numbers after a restore from backup; None if the two are equal.
        self.numbering: Numbering | None = None

    @classmethod
    def restored(
        cls, clock: Clock, revision: int, compacted: int, versions: Iterable[KeyValue], log: list[Any]
    ) -> Store:
        """Create a store that continues from a saved history.

        Args:
            clock: the lab's clock.
            revision: the newest revision.
            compacted: the revision before which the history is gone.
            versions: the versions of all keys, oldest first, with tombstones but without renewals.
            log: the event or ended renewal that created each revision after `compacted`.
        """
        store = cls()
        store.settled_revision, store.compacted, store.log = revision, compacted, log
        store._log_start = max(compacted, 1) + 1
        for version in versions:
            store._versions.setdefault(version.key, []).append(version)
            store._current[version.key] = version
        store._keys = sorted(store._versions)
        for key in store._keys:
            store._note_folder(key)
        store._current = {key: version for key, version in store._current.items() if version.version}
        store._pulse = Pulse(store, clock)
        for renewal in store._pulse.remember(log):
            if store._current.get(renewal.base.key) is renewal.base:
                store._current[renewal.base.key] = renewal.latest()
        return store

    # -- reading ------------------------------------------------------------------------------------------------

    @property
    def revision(self) -> int:
        """The newest revision."""
        if self._pulse is not None:
            self._pulse.settle()
        return self.settled_revision

    def number(self, revision: int = 0) -> int:
        """Return the client-visible number of a revision (default: the newest)."""
        revision = revision or self.revision
        return revision if self.numbering is None else self.numbering.of(revision)

    def settle(self) -> None:
        """Assign revisions to the renewals that are due. Every read and write does this first."""
        if self._pulse is not None:
            self._pulse.settle()

    def get(self, key: str, revision: int = 0) -> KeyValue | None:
        """Return the key's current version, or its version at ``revision``; None if it did not exist."""
        if not revision or revision == self.revision:
            if self._pulse is not None and key in self._pulse.open:
                self._pulse.settle()
                return self._pulse.open[key].latest()
            return self._current.get(key)
        self._check_revision(revision)
        return self._at(key, revision)

    def range(self, prefix: str, revision: int = 0, start: str = "", limit: int = 0) -> list[KeyValue]:
        """Return the live keys with ``prefix`` in sorted order, from ``start`` on, at most ``limit`` (0: all)."""
        if not revision and prefix not in self._folders and prefix.endswith("/"):
            return []  # fast path for most lookups of quotas and limit ranges
        keys = self._span(prefix, start)
        if revision and revision != self.revision:
            self._check_revision(revision)
            found: Iterable[KeyValue | None] = (self._at(key, revision) for key in keys)
        elif not keys:
            return []
        elif self._pulse is not None and self._pulse.touches(prefix):
            found = (self.get(key) for key in keys)
        else:
            found = map(self._current.get, keys)
        live = (kv for kv in found if kv is not None)
        if not limit:
            return list(live)
        return [kv for kv, _ in zip(live, range(limit), strict=False)]

    def versions(self, key: str, revision: int) -> list[KeyValue]:
        """Return a key's retained versions up to ``revision``, oldest first, with tombstones but without renewals."""
        versions = self._versions.get(key, [])
        return versions[: bisect_right(versions, revision, key=_mod_revision)]

    def count(self, prefix: str, revision: int = 0, start: str = "") -> int:
        """Return the number of keys that ``range`` would return."""
        return len(self.range(prefix, revision, start))

    def events(self, start_revision: int) -> Iterator[Event]:
        """Return the changes from ``start_revision`` on, in order. Raise CompactedError if they were compacted."""
        if start_revision < self.compacted:
            raise CompactedError(start_revision, self.compacted)
        if self._pulse is None:
            return iter(self.log[max(0, start_revision - self._log_start) :])
        self._pulse.settle()
        return self._events(max(start_revision, self._log_start), self.settled_revision)

    def _events(self, first: int, last: int) -> Iterator[Event]:
        for revision in range(first, last + 1):
            if revision < self._log_start:  # The clock has advanced between two steps of the iteration.
                raise CompactedError(revision, self.compacted)
            entry = self.log[revision - self._log_start]
            yield event_of(entry, revision, Event) if is_renewal(entry) else entry

    @property
    def renewal_count(self) -> int:
        """The number of revisions that renewals created."""
        if self._pulse is None:
            return 0
        self._pulse.settle()
        return self._pulse.count

    def renewal_at(self, revision: int) -> Renewal | None:
        """Return the renewal that created a revision, or None if it was an ordinary write."""
        if self._pulse is None or not self._log_start <= revision <= self.revision:
            return None
        entry = self.log[revision - self._log_start]
        return entry if is_renewal(entry) else None

    def entries(self, first: int) -> list[Event | Renewal]:
        """Return the log entries from revision ``first`` on, without computing the values of renewals.

        Raises CompactedError if they were compacted.
        """
        if first < self.compacted:
            raise CompactedError(first, self.compacted)
        if self._pulse is not None:
            self._pulse.settle()
        return self.log[max(0, first - self._log_start) :]

    def renewal_after(self, key: str, revision: int) -> Renewal | None:
        """Return the renewal, active or ended, that continued from a key's version at ``revision``, or None."""
        if self._pulse is None:
            return None
        self._pulse.settle()
        return self._pulse.after(key, revision)

    def _sorted_keys(self) -> list[str]:
        """Return all keys that still have a version, sorted."""
        if len(self._fresh) > FEW:
            self._keys += self._fresh
            self._keys.sort()
        else:
            for key in self._fresh:
                insort(self._keys, key)
        self._fresh.clear()
        return self._keys

    def _span(self, prefix: str, start: str) -> list[str]:
        keys = self._sorted_keys()
        low = bisect_left(keys, start if start > prefix else prefix)
        if low == len(keys) or not keys[low].startswith(prefix):
            return []
        high = bisect_right(keys, prefix + "\U0010ffff", low)
        return keys[low:high]

    def _at(self, key: str, revision: int) -> KeyValue | None:
        versions = self._versions.get(key)
        if not versions:
            return None
        index = bisect_right(versions, revision, key=_mod_revision) - 1
        if index < 0 or versions[index].version == 0:
            return None
        found = versions[index]
        renewal = self._pulse.after(key, found.mod_revision) if self._pulse is not None else None
        return found if renewal is None else renewal.version(renewal.number_of(revision))

    def _check_revision(self, revision: int) -> None:
        if revision > self.revision:
            raise FutureRevisionError(revision, self.revision)
        if revision < self.compacted:
            raise CompactedError(revision, self.compacted)

    # -- writing ------------------------------------------------------------------------------------------------

    def put(self, key: str, value: Any, expect: int | None = None, stamp: Stamp | None = None) -> KeyValue:
        """Store a value under a key and return the new version.

        ``expect`` is the mod_revision that the key must have (0: the key must not exist; None: no check). ``stamp`` may
        write the revision into the value. Raises CompareFailed if the check fails.
        """
        prev = self.get(key)
        if expect is not None and (prev.mod_revision if prev else 0) != expect:
            raise CompareFailed(prev)
        if self.consensus is not None:
            self.consensus.agree(self.put, key, value, expect, stamp)
        broken = self._break(key)
        revision = self.revision + 1
        if stamp is not None:
            value = stamp(value, revision, prev)
        if prev:
            kv = KeyValue(key, value, prev.create_revision, revision, prev.version + 1)
        else:
            kv = KeyValue(key, value, revision, revision, 1)
        versions = self._versions.get(key)
        if versions is None:
            self._fresh.append(key)
            self._note_folder(key)
            versions = self._versions[key] = []
        versions.append(kv)
        self._current[key] = kv
        self._commit(revision, Event("PUT", kv, prev))
        if broken is not None and broken.on_break is not None:
            broken.on_break()
        return kv

    def delete(self, key: str, expect: int | None = None, stamp: Stamp | None = None) -> Event | None:
        """Delete a key and return the event, or None if the key did not exist.

        ``expect`` and ``stamp`` are as in ``put``.

        ``stamp`` here gets the last value, and what it returns becomes the ``prev`` value of the event: the API
        server reports a deleted object with the revision of its deletion.
        """
        prev = self.get(key)
        if expect is not None and (prev.mod_revision if prev else 0) != expect:
            raise CompareFailed(prev)
        if prev is None:
            return None
        if self.consensus is not None:
            self.consensus.agree(self.delete, key, expect, stamp)
        broken = self._break(key)
        revision = self.revision + 1
        tombstone = KeyValue(key, None, 0, revision, 0)
        self._versions[key].append(tombstone)
        del self._current[key]
        if stamp is not None:
            prev = replace(prev, value=stamp(prev.value, revision, prev))
        event = Event("DELETE", tombstone, prev)
        self._commit(revision, event)
        if broken is not None and broken.on_break is not None:
            broken.on_break()
        return event

    def _note_folder(self, key: str) -> None:
        """Record the key's directory and all its ancestors."""
        end = key.rfind("/") + 1
        while end and key[:end] not in self._folders:
            self._folders[key[:end]] = None
            end = key.rfind("/", 0, end - 1) + 1

    def _commit(self, revision: int, event: Event) -> None:
        self.settled_revision = revision
        self.log.append(event)
        self._hub.publish(event)

    # -- renewals (see ``renewal.py``) --------------------------------------------------------------------------

    def renew(
        self,
        clock: Clock,
        key: str,
        first: int,
        period: int,
        order: int,
        make: Make,
        mark: tuple[str, str, str] = ("", "", ""),
        on_break: Callable[[], None] | None = None,
    ) -> Renewal:
        """Rewrite a key every ``period`` microseconds, starting at lab time ``first``.

        A call of ``rest`` or another write to the key ends the renewal.

        ``make`` is a bound method or plain function (see ``Make``), ``order`` breaks ties at the same instant, ``mark``
        is the actor, verb and note for the trace, and ``on_break`` is called when another write ends the renewal.
        Raises KeyError if the key does not exist, and ValueError if it is already being renewed or ``first`` has
        passed.
        """
        if self._pulse is None:
            self._pulse = Pulse(self, clock)
        base = self.get(key)
        if base is None:
            raise KeyError(key)
        if key in self._pulse.open or first <= clock.now:
            raise ValueError(f"{key} is renewed already, or should have been at {first}")
        renewal = Renewal(base, first, period, order, make, mark, on_break)
        self._pulse.begin(renewal)
        return renewal

    def rest(self, renewal: Renewal) -> None:
        """Stop a renewal and call its followers."""
        if self._pulse is not None and not renewal.closed:
            self._pulse.end(renewal)
            self._current[renewal.base.key] = renewal.latest()
            for follower in renewal.followers:
                follower()

    def renewals(self) -> list[Renewal]:
        """Return the active renewals."""
        return list(self._pulse.open.values()) if self._pulse is not None else []

    def renewal_of(self, key: str) -> Renewal | None:
        """Return a key's active renewal, or None."""
        return self._pulse.open.get(key) if self._pulse is not None else None

    def _break(self, key: str) -> Renewal | None:
        renewal = self.renewal_of(key)
        if renewal is not None:
            self.rest(renewal)
        return renewal

    def is_heard(self, parent: str) -> bool:
        """Return whether any watcher wants an event for each renewal in a directory."""
        return any(watcher.heeds for watcher in self._hub.watchers(parent))

    def publish_renewals(self, since: int) -> None:
        """Send the renewals after revision ``since`` to the watchers that want them."""
        for revision in range(since + 1, self.settled_revision + 1):
            entry = self.log[revision - self._log_start]
            if is_renewal(entry) and self.is_heard(entry.parent):
                self._hub.publish_renewal(event_of(entry, revision, Event))

    def listening(self) -> None:
        """Update the renewal timer after a watcher's ``heeds`` has changed."""
        if self._pulse is not None:
            self._pulse.listen()

    # -- watching -----------------------------------------------------------------------------------------------

    def watch(
        self,
        prefix: str,
        sink: Callable[[Event], object],
        start_revision: int = 0,
        on_renewal: Callable[[Event], object] | None = None,
    ) -> Watcher:
        """Call ``sink(event)`` for every change under ``prefix``, in order of revision, until cancelled.

        If ``on_renewal`` is given, renewals go to it instead, and only while the watcher's ``heeds`` is true. In that
        case ``heeds`` starts as false; call ``listening`` after changing it.

        With ``start_revision``, the changes since then are delivered first, immediately, with no gap or duplicate.
        Raises CompactedError if they were compacted.
        """
        current = self.revision
        if start_revision and start_revision <= current:
            for event in self.events(start_revision):
                if event.kv.key.startswith(prefix):
                    sink(event)
        watcher = self._hub.subscribe(prefix, sink, start_revision, on_renewal)
        if watcher.heeds:
            self.listening()
        return watcher

    # -- compaction ---------------------------------------------------------------------------------------------

    def compact(self, revision: int) -> None:
        """Discard the versions superseded at or before ``revision``; reads and watches below it then fail.

        Raises CompactedError if the revision is already compacted, and FutureRevisionError if it does not exist yet.
        """
        if revision <= self.compacted:
            raise CompactedError(revision, self.compacted)
        if revision > self.revision:
            raise FutureRevisionError(revision, self.revision)
        self.compacted = revision
        for key in self._sorted_keys():
            self._compact_key(key, revision)
        self._keys = [key for key in self._keys if key in self._versions]
        if self._pulse is not None:
            self._pulse.forget(self._is_kept)
        cut = revision - self._log_start
        if cut > 0:
            del self.log[:cut]
            self._log_start = revision

    def _is_kept(self, renewal: Renewal) -> bool:
        return renewal.base in self._versions.get(renewal.base.key, ())

    def _compact_key(self, key: str, revision: int) -> None:
        versions = self._versions[key]
        index = bisect_right(versions, revision, key=_mod_revision) - 1
        if index < 0:
            return
        keep = versions[index + 1 :] if versions[index].version == 0 else versions[index:]
        if keep:
            self._versions[key] = keep
        else:
            del self._versions[key]


def _mod_revision(kv: KeyValue) -> int:
    return kv.mod_revision
