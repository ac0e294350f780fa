"""Raft traffic between etcd members, simulated message by message only when it affects the outcome.

While a leader has a quorum, every write commits at once and heartbeats change nothing, so no messages are simulated.
The store takes the write, and `catch_up` adds it to the Raft logs before any event that could affect the outcome. After
such an event, members tick 10 times a second until their state is stable. The result is the same as if every message
had been sent: a write that all serving members have does not count as a state change, and `Node.go_on` accounts for the
failed elections in the skipped time.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.kube.etcd.transport import TRANSIT
from k8slab.kube.raft.node import LEADER

if TYPE_CHECKING:
    from k8slab.base.sim.clock import Clock
    from k8slab.kube.etcd.links import Links
    from k8slab.kube.etcd.store import Store
    from k8slab.kube.etcd.transport import Post
    from k8slab.kube.raft import Message, Node
    from k8slab.kube.raft.group import Group

TICK = 100 * MILLISECOND
"""The `--heartbeat-interval`. An election timeout (`--election-timeout`) is ten ticks."""
CATCH_UP = 5_000
"""Number of log entries kept for slow followers. A follower that lags further gets a snapshot."""
QUIET = 40
"""Number of ticks without a change after which the state is stable: every member has campaigned twice."""


class Talk:
    """The ticks and message exchange of etcd members. `Members` inherits it and acts on the results."""

    store: Store
    clock: Clock
    links: Links
    post: Post
    group: Group
    known: int
    serving: frozenset[str]

    _timer: Any = None
    _seen: Any = None
    _quiet = 0
    _ticked = -TICK
    """Lab time of the last tick before ticking was suspended."""
    _watched = _written = -1
    """Lab time until which messages are being observed, and lab time of the last write."""
    _busy: dict[str, int]

    def revision(self, name: str) -> int:
        """Return the newest revision that a member has applied."""
        raise NotImplementedError

    def _judge(self) -> None:
        """Determine which members can serve writes, and report any change."""
        raise NotImplementedError

    def catch_up(self, fresh: bool = False) -> None:
        """Replicate the writes since the last call to the members' logs by exchanging Raft messages.

        With ``fresh``, deliver only the messages that precede the reply to the client. Later ones stay in flight.
        """
        revision = self.store.revision
        leader = self.group.leader
        if revision == self.known or leader is None or leader.name not in self.serving:
            return
        missing = revision - self.known
        if missing > CATCH_UP:
            self.group.skip(sorted(self.serving), missing - CATCH_UP, revision - CATCH_UP)
            self.known = revision - CATCH_UP
        leader.propose_all(range(self.known + 1, revision + 1))
        self.known = revision
        self.group.work(leader.name)
        if fresh:
            self._commit(leader)
            self._carry(self.clock.now)
        self.group.settle(self._passes)
        if leader.log.last - leader.log.offset > 3 * CATCH_UP:
            for name in self.group.nodes:
                self.group.compact(name, self.revision(name), CATCH_UP)

    def _commit(self, leader: Node) -> None:
        """Deliver messages until a quorum has the whole log."""
        flying = self.group.flying
        while flying and leader.log.committed < leader.log.last:
            message = flying.pop(0)
            if self._passes(message):
                self.group.deliver(message)
            else:
                self.group.lose(message)

    def disturb(self) -> None:
        """Resume ticking after an event, until the members' state is stable again."""
        self._quiet = 0
        self._judge()
        self._wake()

    def look(self) -> None:
        """Simulate individual messages for a short time, so that a user can observe them. The outcome is unchanged."""
        now = self.clock.now
        late = now % TICK
        if self._written == now:
            self.catch_up(fresh=True)
        if self._timer is None:
            flying = late < 2 * TRANSIT and self._ticked < now - late
            self._wake(now - late - TICK if flying else now - late)
            if flying:  # Recreate the messages of the last tick.
                self._beat(now - late)
                self.post.land()
        self._watched = now + 2 * TICK

    @property
    def next_moment(self) -> int:
        """The lab time at which the next message arrives, or the next heartbeats are sent."""
        now = self.clock.now
        return min([now - now % TICK + TICK, *(each.due for each in self.post.flights)])

    def _wake(self, ticked: int | None = None) -> None:
        """Resume ticking, as if members had been ticking until ``ticked`` (default: now)."""
        if self._timer is None:
            now = self.clock.now
            self._go_on(now - now % TICK if ticked is None else ticked)
            self._timer = self.clock.call_at(now - now % TICK + TICK, self._tick)

    def _go_on(self, ticked: int) -> None:
        """Fast-forward the members' timers to ``ticked``, assuming that no state changed.

        A leader's tick count is derived from the time alone, so skipped ticks do not affect it.
        """
        passed = (ticked - self._ticked) // TICK
        self._ticked = ticked
        for node in self._nodes():
            node.go_on(ticked // TICK + node.election_ticks // 2, passed)

    def _tick(self) -> None:
        now = self.clock.now
        self._write_slowly()
        self._beat(now)
        self._judge()
        seen = [self._standing(node) for node in self._nodes()]
        self._quiet = self._quiet + 1 if seen == self._seen and self.links.is_steady else 0
        self._seen, self._ticked = seen, now
        if self._quiet == QUIET:
            self._go_on(now)
        awake = self._quiet < QUIET or now < self._watched
        self._timer = self.clock.call_after(TICK, self._tick) if awake else None

    def _standing(self, node: Node) -> tuple[str, bool, int, int, int]:
        """Return the member's state for detecting changes. Writes that all serving members have do not count."""
        agreed = self.known if node.name in self.serving else 0
        return node.name, node.role == LEADER, node.term, node.log.last - agreed, node.log.committed - agreed

    def _beat(self, now: int) -> None:
        """Tick every member that is not waiting for its disk."""
        for name in list(self.group.nodes):
            if self._busy.get(name, 0) <= now:
                self.group.tick(name)
        self._carry(now)

    def _write_slowly(self) -> None:
        """Append new writes to the logs. A member with a slow disk is blocked until its write completes."""
        now, leader = self.clock.now, self.group.leader
        if leader is not None and self._busy.get(leader.name, 0) > now:
            return
        before = self.known
        self.catch_up()
        if self.known != before:
            self._busy = {name: now + delay for name, delay in self.links.disks.items()}

    def _nodes(self) -> list[Node]:
        return list(self.group.nodes.values())

    def _carry(self, sent: int) -> None:
        """Send the messages produced at time ``sent``. A busy disk delays a member's sending and receiving."""
        flying, self.group.flying = self.group.flying, []
        for message in flying:
            busy = max(self._busy.get(name, 0) for name in (message.source, message.to)) if self._busy else 0
            if not self.post.send(message, sent, busy):
                self.group.lose(message)

    def _arrive(self, message: Message, due: int) -> None:
        self.catch_up()
        self.group.deliver(message)
        self._carry(due)
        self._judge()

    def _passes(self, message: Any) -> bool:
        return self.links.reaches(message.source, message.to)
