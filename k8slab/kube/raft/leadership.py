"""Leader-only state and logic (section 5.3): follower progress and log replication."""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.kube.raft import quorum
from k8slab.kube.raft.log import UNKNOWN, Log
from k8slab.kube.raft.messages import (
    APPEND,
    APPENDED,
    HEARTBEAT,
    HEARTBEAT_ANSWER,
    NOBODY,
    READ_INDEX_ANSWER,
    SNAPSHOT,
    TIMEOUT_NOW,
    Configuration,
    Message,
    Read,
)
from k8slab.kube.raft.progress import PROBE, REPLICATE, Progress
from k8slab.kube.raft.progress import SNAPSHOT as AWAITS_SNAPSHOT

BATCH = 1024
"""Maximum number of entries in one append message."""


class Member(Protocol):
    """The attributes that `Leadership` needs from the leading node."""

    name: str
    term: int
    log: Log
    configuration: Configuration
    outbox: list[Message]
    reads: list[Read]


class Leadership:
    """A leader's state, from its election until it steps down.

    Attributes:
        progress: the replication progress of each member, including the leader.
        transferee: the target of a leadership transfer in progress.
        pending_change: the index of the last membership change. No other change is allowed until it is applied.
        has_news: whether the next `Node.ready` must broadcast new entries or a new commit index.
    """

    __slots__ = ("_early", "_node", "_reads", "_turn", "has_news", "pending_change", "progress", "transferee")

    def __init__(self, node: Member) -> None:
        self._node = node
        self.transferee = NOBODY
        self.has_news = False
        self.pending_change = node.log.last
        self.progress: dict[str, Progress] = {}
        self._reads: dict[int, tuple[int, str, Any, dict[str, bool]]] = {}
        self._early: list[tuple[str, Any]] = []
        self._turn = 0
        self.reconfigure()

    def reconfigure(self) -> None:
        """Update the progress records after a membership change."""
        now, last = self._node.configuration, self._node.log.last
        known = self.progress
        self.progress = {}
        for name in now.members:
            one = known.get(name) or Progress(last + 1, active=bool(known) or name == self._node.name)
            one.learner = name in now.learners
            self.progress[name] = one
            if name == self._node.name:
                one.match = self._node.log.stable
        if self.transferee not in self.progress:
            self.transferee = NOBODY

    # -- sending --------------------------------------------------------------------------------------------------

    def broadcast(self) -> None:
        """Send each follower the entries that it lacks."""
        self.has_news = False
        own = self._node.name
        for name, one in self.progress.items():
            if name != own:
                self.send(name, one)

    def send(self, name: str, to: Progress, even_empty: bool = True) -> bool:
        """Send a member the next entries, or a snapshot. Returns whether anything was sent."""
        if to.waits:
            return False
        node = self._node
        log, before = node.log, to.next - 1
        term = log.term(before)
        if term == UNKNOWN:
            return self._send_snapshot(name, to)
        # An empty append still detects whether the appends in flight were lost.
        nothing = before >= log.last or to.full
        entries = () if nothing else tuple(log.slice(to.next, min(log.last, before + BATCH)))
        if not entries and not even_empty:
            return False
        node.outbox.append(Message(APPEND, name, node.name, node.term, term, before, entries, log.committed))
        to.told = log.committed
        to.sent(before + len(entries), len(entries))
        return True

    def _send_snapshot(self, name: str, to: Progress) -> bool:
        node = self._node
        if not to.active:
            return False
        snapshot = node.log.snapshot
        node.outbox.append(Message(SNAPSHOT, name, node.name, node.term, snapshot=snapshot))
        to.become(AWAITS_SNAPSHOT, snapshot.index)
        return True

    def heartbeat(self) -> None:
        """Send a heartbeat to every follower. The replies also confirm pending reads."""
        node = self._node
        context = max(self._reads) if self._reads else None
        for name, one in self.progress.items():
            if name != node.name:
                commit = min(one.match, node.log.committed)
                node.outbox.append(Message(HEARTBEAT, name, node.name, node.term, commit=commit, context=context))

    # -- hearing --------------------------------------------------------------------------------------------------

    def hear(self, message: Message) -> None:
        """Handle a reply to an append or a heartbeat."""
        one = self.progress.get(message.source)
        if one is None:
            return
        one.active = True
        if message.type == HEARTBEAT_ANSWER:
            one.paused = False
            if one.match < self._node.log.last or one.state == PROBE:
                self.send(message.source, one)
            if message.context is not None:
                self._confirm(message.source, message.context)
        elif message.reject:
            self._refused(message, one)
        else:
            self._accepted(message, one)

    def _refused(self, message: Message, one: Progress) -> None:
        hint = message.hint
        if message.log_term > 0:
            hint, _ = self._node.log.conflict(hint, message.log_term)
        if one.refuse(message.index, hint):
            if one.state == REPLICATE:
                one.become(PROBE)
            self.send(message.source, one)

    def _accepted(self, message: Message, one: Progress) -> None:
        name, node = message.source, self._node
        news = one.acknowledge(message.index)
        if not news and not (one.match == message.index and one.state == PROBE):
            return
        if one.state == REPLICATE:
            one.free(message.index)
        elif one.state == PROBE or node.log.term(one.match) != UNKNOWN:
            one.become(REPLICATE)
        if message.index > node.log.committed and self.commit():
            self.has_news = True
        elif one.told < node.log.committed:
            self.send(name, one)  # The follower was paused when the commit index was broadcast.
        while self.send(name, one, even_empty=False):
            pass
        if name == self.transferee and one.match == node.log.last:
            node.outbox.append(Message(TIMEOUT_NOW, name, node.name, node.term))

    def commit(self) -> bool:
        """Commit up to the quorum's index, if that entry is from the current term (section 5.4.2)."""
        node = self._node
        log = node.log
        index = quorum.committed(node.configuration, self.progress)
        if index <= log.committed or log.term(index) != node.term:
            return False
        log.committed = index
        if self._early:
            early, self._early = self._early, []
            for source, context in early:
                self.read(source, context)
        return True

    def stable(self, index: int) -> None:
        """Record that the leader has persisted its own log up to ``index``."""
        own = self.progress.get(self._node.name)
        if own is not None and own.acknowledge(index) and self.commit():
            self.has_news = True

    def is_heard(self) -> bool:
        """Return whether a quorum has replied since the last check (CheckQuorum; dissertation section 6.2)."""
        heard = {name: one.active or name == self._node.name for name, one in self.progress.items()}
        for name, one in self.progress.items():
            one.active = name == self._node.name
        return quorum.result(self._node.configuration, heard) == quorum.WON

    # -- reading (the dissertation's section 6.4) -------------------------------------------------------------------

    def read(self, source: str, context: Any) -> None:
        """Confirm that this member is still the leader, then reply with the current commit index."""
        node = self._node
        if node.log.term(node.log.committed) != node.term:
            self._early.append((source, context))
            return
        if len(node.configuration.voters) == 1 and not node.configuration.outgoing:
            self._answer(source, context, node.log.committed)
            return
        self._turn += 1
        self._reads[self._turn] = (node.log.committed, source, context, {node.name: True})
        self.heartbeat()

    def _confirm(self, name: str, turn: int) -> None:
        waiting = self._reads.get(turn)
        if waiting is None:
            return
        waiting[3][name] = True
        if quorum.result(self._node.configuration, waiting[3]) == quorum.WON:
            for each in [each for each in self._reads if each <= turn]:
                index, source, context, _ = self._reads.pop(each)
                self._answer(source, context, index)

    def _answer(self, source: str, context: Any, index: int) -> None:
        node = self._node
        if source == node.name:
            node.reads.append(Read(index, context))
        else:
            node.outbox.append(Message(READ_INDEX_ANSWER, source, node.name, node.term, index=index, context=context))

    # -- handing over (the dissertation's section 3.10) -------------------------------------------------------------

    def transfer(self, to: str) -> bool:
        """Transfer leadership to a member once its log is up to date. Returns whether the transfer started."""
        one = self.progress.get(to)
        if one is None or one.learner or to in (self._node.name, self.transferee):
            return False
        self.transferee = to
        if one.match == self._node.log.last:
            self._node.outbox.append(Message(TIMEOUT_NOW, to, self._node.name, self._node.term))
        else:
            self.send(to, one)
        return True


ANSWERS = (APPENDED, HEARTBEAT_ANSWER)
