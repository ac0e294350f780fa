"""A Raft group: the disks and message queue that each `Node` needs from its owner, with no clock.

Messages stay in ``flying`` until the caller delivers them: in any order, once, twice or never. Tests, diagrams and
etcd's members use this module, each with its own model of time.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from k8slab.kube.raft.messages import CHANGE, NOBODY, Configuration, Entry, HardState, Message, Read, Snapshot
from k8slab.kube.raft.node import LEADER, Chance, Node

STORM = 100_000
"""Limit on rounds of messages without a tick. Reaching it means that the members are in a livelock."""


NOTHING = Snapshot()


class Disk(Struct):
    """A member's persistent state, which survives a crash."""

    snapshot: Snapshot
    hard_state: HardState = HardState()
    entries: list[Entry] = []

    @property
    def last(self) -> int:
        """The last log index on the disk."""
        return self.entries[-1].index if self.entries else self.snapshot.index

    def keep(self, entries: list[Entry]) -> None:
        """Write entries, replacing any existing entries from their first index on."""
        own = self.entries
        if own and entries[0].index <= own[-1].index:
            del own[max(0, entries[0].index - own[0].index) :]
        own += entries


class Group:
    """A Raft group.

    Args:
        names: the members' names.
        chance: returns a member's random source, which randomizes its election timeouts.
        apply: ``apply(name, entry)`` is called for every entry that a member applies, in order.
        options: keyword arguments for each `Node`.
        start: the initial snapshot, for a group that resumes from saved state. Its members are ``names``.

    Attributes:
        nodes: the running members.
        disks: the disks of all members, running or not.
        flying: messages in flight, oldest first.
        reads: answers to `Node.read`, by member.
        state: returns a member's snapshot data, given its name; ``restored(name, data)`` loads that data.
    """

    def __init__(
        self,
        names: Iterable[str],
        chance: Callable[[str], Chance],
        apply: Callable[[str, Entry], object] | None = None,
        options: Mapping[str, Any] | None = None,
        start: Snapshot = NOTHING,
    ) -> None:
        self._chance, self._apply, self._options = chance, apply, dict(options or {})
        self._founded = replace(start, configuration=Configuration(frozenset(names)))
        self.disks: dict[str, Disk] = {}
        self.nodes: dict[str, Node] = {}
        self.flying: list[Message] = []
        self.reads: dict[str, list[Read]] = {}
        self.restored: Callable[[str, Any], object] | None = None
        for name in sorted(self._founded.configuration.voters):
            self.add(name)

    def add(self, name: str, term: int = 0, leader: str = NOBODY) -> Node:
        """Start a member with an empty disk. The group must still admit it with `Node.propose_change`.

        Like every log, its log starts with the founding members, and it learns of later members from the entries. A
        member that returns without its disk is given the current term and leader, so that it does not vote twice in
        that term.
        """
        kept = HardState(max(term, self._founded.term), leader, self._founded.index)
        self.disks[name] = Disk(self._founded, kept, [])
        return self.start(name)

    def start(self, name: str) -> Node:
        """Start or restart a member from the state on its disk."""
        disk = self.disks[name]
        chance = self._chance(name)
        node = Node(name, disk.snapshot, chance, disk.hard_state, disk.entries, **self._options)
        self.nodes[name], self.reads[name] = node, []
        if self.restored is not None:
            self.restored(name, disk.snapshot.data)
        self.work(name)
        return node

    def crash(self, name: str) -> None:
        """Stop a member abruptly and keep its disk."""
        self.nodes.pop(name, None)

    def remove(self, name: str) -> None:
        """Remove a member and its disk permanently."""
        self.crash(name)
        self.disks.pop(name, None)

    @property
    def leader(self) -> Node | None:
        """The leader with the highest term. A deposed leader may still believe that it leads."""
        return max((one for one in self.nodes.values() if one.role == LEADER), key=_term, default=None)

    def tick(self, *names: str) -> None:
        """Tick the named members, or all members if none is named."""
        for name in names or list(self.nodes):
            self.nodes[name].tick()
            self.work(name)

    def work(self, name: str) -> None:
        """Process a member's pending work: persist state, send messages and apply entries."""
        node, disk = self.nodes[name], self.disks[name]
        while node.has_ready:
            ready = node.ready()
            if ready.hard_state is not None:
                disk.hard_state = ready.hard_state
            if ready.snapshot is not None:
                disk.snapshot, disk.entries = ready.snapshot, []
                if self.restored is not None:
                    self.restored(name, ready.snapshot.data)
            if ready.entries:
                disk.keep(ready.entries)
            self.flying += ready.messages
            self.reads[name] += ready.reads
            for entry in ready.committed:
                if entry.kind == CHANGE:
                    node.change(entry.data)
                if self._apply is not None:
                    self._apply(name, entry)
            node.advance(ready)

    def compact(self, name: str, data: Any, keep: int = 0) -> None:
        """Snapshot a member's applied state and discard all but ``keep`` of the applied entries."""
        node, disk = self.nodes[name], self.disks[name]
        node.compact(data, keep)
        disk.snapshot, disk.entries = node.log.snapshot, list(node.log.entries)

    def skip(self, names: Iterable[str], count: int, data: Any) -> None:
        """Fast-forward as if ``count`` entries had been replicated to these members and then compacted.

        The leader must be one of the members, all must have the leader's log, and no message may be in flight. The
        result then equals `propose_all`, `settle` and `compact`, but is much faster.
        """
        leader = self.leader
        assert leader is not None and leader.office is not None
        index = leader.log.last + count
        for name in names:
            node, disk, progress = self.nodes[name], self.disks[name], leader.office.progress[name]
            node.log.restore(Snapshot(index, leader.term, node.configuration, data))
            node.log.applied, node.log.incoming = index, None
            disk.snapshot, disk.entries = node.log.snapshot, []
            progress.match, progress.next = index, index + 1
            if name != leader.name:
                progress.told = index
            self.work(name)

    def deliver(self, message: Message) -> None:
        """Deliver a message. A message to a stopped member is lost."""
        node = self.nodes.get(message.to)
        if node is None:
            self.lose(message)
        else:
            node.step(message)
            self.work(message.to)

    def lose(self, message: Message) -> None:
        """Drop a message. The sender of a lost snapshot is notified and retries later."""
        node = self.nodes.get(message.source)
        if message.snapshot is not None and node is not None:
            node.snapshot_sent(message.to, False)

    def settle(self, passes: Callable[[Message], bool] | None = None) -> None:
        """Deliver all messages and their replies until none is left.

        Messages that ``passes`` rejects are lost. Raises RuntimeError if the exchange does not end.
        """
        for _ in range(STORM):
            if not self.flying:
                return
            flying, self.flying = self.flying, []
            for message in flying:
                if passes is None or passes(message):
                    self.deliver(message)
                else:
                    self.lose(message)
        raise RuntimeError("the Raft members keep exchanging messages")


def _term(node: Node) -> int:
    return node.term
