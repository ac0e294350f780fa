"""A member's Raft log (section 5.3 of the paper): the entries after the last compaction."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from k8slab.kube.raft.messages import Entry, Snapshot

UNKNOWN = -1


class Log:
    """Entries with consecutive indices, the first of which follows ``offset``.

    Attributes:
        last: the last index.
        committed, applied: the highest index that is committed, and the highest that the owner has applied.
        stable: the highest index persisted on this member's disk.
        snapshot: the newest snapshot, created by the owner or received from a leader.
        incoming: a received snapshot that is not persisted yet.
    """

    __slots__ = ("applied", "committed", "entries", "incoming", "last", "offset", "offset_term", "snapshot", "stable")

    def __init__(self, snapshot: Snapshot, entries: Iterable[Entry] = ()) -> None:
        self.snapshot = snapshot
        self.entries = list(entries)
        self.offset, self.offset_term = snapshot.index, snapshot.term
        if self.entries and self.entries[0].index != snapshot.index + 1:
            # Entries kept from before the snapshot let slightly lagging followers catch up.
            self.offset = self.entries[0].index - 1
            self.offset_term = UNKNOWN
        self.committed = self.applied = snapshot.index
        self.last = self.stable = self.offset + len(self.entries)
        self.incoming: Snapshot | None = None

    @property
    def last_term(self) -> int:
        """The last entry's term."""
        return self.entries[-1].term if self.entries else self.offset_term

    def term(self, index: int) -> int:
        """Return an entry's term, or UNKNOWN if the entry is missing or compacted."""
        at = index - self.offset
        if at > 0:
            return self.entries[at - 1].term if at <= len(self.entries) else UNKNOWN
        return self.offset_term if at == 0 else UNKNOWN

    def slice(self, first: int, last: int) -> list[Entry]:
        """Return the entries from ``first`` to ``last``, inclusive."""
        return self.entries[first - self.offset - 1 : last - self.offset]

    def is_up_to_date(self, term: int, index: int) -> bool:
        """Return whether a log ending at this term and index is at least as up to date (section 5.4.1)."""
        own = self.last_term
        return term > own or (term == own and index >= self.last)

    def append(self, entries: Sequence[Entry]) -> None:
        """Append a leader's new entries."""
        self.entries += entries
        self.last += len(entries)

    def merge(self, entries: Sequence[Entry]) -> None:
        """Merge a leader's entries that follow a common entry. Only conflicting entries are replaced."""
        for at, entry in enumerate(entries):
            position = entry.index - self.offset - 1
            if position == len(self.entries):
                self.append(entries[at:])
                return
            if position >= 0 and self.entries[position].term != entry.term:
                if entry.index <= self.committed:
                    raise AssertionError(f"entry {entry.index} is committed and differs from the leader's")
                del self.entries[position:]
                self.last = entry.index - 1
                self.stable = min(self.stable, self.last)
                self.append(entries[at:])
                return

    def conflict(self, index: int, term: int) -> tuple[int, int]:
        """Find the last entry up to ``index`` whose term is at most ``term``. No later entry can be in both logs.

        Returns its index and term.
        """
        while index > self.offset and self.term(index) > term:
            index -= 1
        return index, self.term(index)

    def restore(self, snapshot: Snapshot) -> None:
        """Replace the log with a snapshot from the leader."""
        self.snapshot = self.incoming = snapshot
        self.entries = []
        self.offset, self.offset_term = snapshot.index, snapshot.term
        self.committed = self.stable = self.last = snapshot.index

    def compact(self, snapshot: Snapshot, keep: int) -> None:
        """Store a snapshot of the applied state, and discard all but ``keep`` entries before it."""
        self.snapshot = snapshot
        until = snapshot.index - keep
        if until > self.offset:
            self.offset_term = self.term(until)
            del self.entries[: until - self.offset]
            self.offset = until
