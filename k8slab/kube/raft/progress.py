"""Replication progress and flow control for each follower (etcd-io/raft, `tracker/progress.go`)."""

from __future__ import annotations

from collections import deque

PROBE, REPLICATE, SNAPSHOT = "StateProbe", "StateReplicate", "StateSnapshot"

IN_FLIGHT = 256
"""Maximum number of unacknowledged appends to one member."""


class Progress:
    """The leader's record of one member's replication progress.

    Attributes:
        match: the highest index that the member is known to have.
        next: the entry to send next.
        state: PROBE sends one append at a time until the logs match; REPLICATE sends appends without waiting; SNAPSHOT
            waits for the member to restore a snapshot.
        paused: nothing is sent until the next answer.
        pending: the index of the snapshot that was sent.
        active: whether the member has replied since the last CheckQuorum.
        told: the commit index that was last sent to the member.
        flying: the last index of each unacknowledged append.
    """

    __slots__ = ("active", "flying", "learner", "match", "next", "paused", "pending", "state", "told")

    def __init__(self, following: int, learner: bool = False, active: bool = False) -> None:
        self.match, self.next = 0, following
        self.state = PROBE
        self.paused = False
        self.pending = self.told = 0
        self.active = active
        self.learner = learner
        self.flying: deque[int] = deque()

    def become(self, state: str, pending: int = 0) -> None:
        """Switch to another replication state."""
        if state == PROBE and self.state == SNAPSHOT:
            self.next = max(self.match, self.pending) + 1
        elif state != SNAPSHOT:
            self.next = self.match + 1
        self.state, self.pending, self.paused = state, pending, False
        self.flying.clear()

    @property
    def waits(self) -> bool:
        """Whether sending is paused."""
        return self.paused or self.state == SNAPSHOT

    @property
    def full(self) -> bool:
        """Whether the limit of unacknowledged appends is reached."""
        return len(self.flying) >= IN_FLIGHT

    def sent(self, last: int, count: int) -> None:
        """Record that an append with ``count`` entries, up to index ``last``, was sent."""
        if self.state == PROBE:
            self.paused = count > 0
            return
        if count:
            self.next = last + 1
            self.flying.append(last)
        self.paused = self.full

    def acknowledge(self, index: int) -> bool:
        """Record that the member has all entries up to ``index``. Returns whether its progress advanced."""
        self.next = max(self.next, index + 1)
        if index <= self.match:
            return False
        self.match, self.paused = index, False
        return True

    def refuse(self, rejected: int, hint: int) -> bool:
        """Record that the member rejected an append. Returns False if the rejection is stale."""
        if self.state == REPLICATE:
            if rejected <= self.match:
                return False
            self.next = self.match + 1
            return True
        if self.next - 1 != rejected:
            return False
        self.next = max(min(rejected, hint + 1), self.match + 1)
        self.paused = False
        return True

    def free(self, index: int) -> None:
        """Remove the appends up to ``index`` from the unacknowledged ones."""
        flying = self.flying
        while flying and flying[0] <= index:
            flying.popleft()
