"""One member of a Raft group: its roles, elections and log (etcd-io/raft, `raft.go` and `rawnode.go`)."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Protocol

from k8slab.kube.raft import quorum
from k8slab.kube.raft.leadership import ANSWERS, Leadership
from k8slab.kube.raft.log import Log
from k8slab.kube.raft.membership import Change, ChangeError, changed
from k8slab.kube.raft.messages import (
    APPEND,
    APPENDED,
    CHANGE,
    HEARTBEAT,
    HEARTBEAT_ANSWER,
    NOBODY,
    NORMAL,
    PRE_VOTE,
    PRE_VOTED,
    PROPOSE,
    READ_INDEX,
    READ_INDEX_ANSWER,
    SNAPSHOT,
    TIMEOUT_NOW,
    TRANSFER,
    VOTE,
    VOTED,
    Configuration,
    Dropped,
    Entry,
    HardState,
    Message,
    Read,
    Ready,
    Snapshot,
)
from k8slab.kube.raft.progress import PROBE, REPLICATE
from k8slab.kube.raft.progress import SNAPSHOT as AWAITS_SNAPSHOT

FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER = "StateFollower", "StatePreCandidate", "StateCandidate", "StateLeader"
ASKED = "CampaignTransfer"
"""The context that marks vote requests during a leadership transfer."""
FROM_LEADER = (APPEND, HEARTBEAT, SNAPSHOT)
ANSWER_TO = {VOTE: VOTED, PRE_VOTE: PRE_VOTED}


class Chance(Protocol):
    """A random source for election timeouts, such as a seeded `random.Random`."""

    def randrange(self, stop: int, /) -> int:
        """Return a number from 0 up to, but not including, ``stop``."""


class Node:
    """One member of a Raft group.

    Args:
        name: the member's name.
        snapshot: the start of its log. If nothing has been applied, it only lists the members.
        chance: the random source for election timeouts.
        hard_state, entries: the persisted state, on a restart. Entries committed after the snapshot are returned for
            applying again.
        election_ticks: the minimum election timeout. The actual timeout is random, up to twice this value minus one
            tick.
        heartbeat_ticks: the interval between a leader's heartbeats.
        pre_vote: whether to check that an election can be won before starting it (PreVote).
        check_quorum: whether a leader steps down when it loses contact with a quorum.

    The attributes ``term``, ``vote``, ``leader`` and ``role`` are as in the paper. ``office`` is set only on a leader.
    """

    __slots__ = (
        *("chance", "check_quorum", "configuration", "election_ticks", "heartbeat_ticks", "leader", "log", "name"),
        *("office", "outbox", "pre_vote", "reads", "role", "term", "vote", "votes"),
        *("_beat", "_elapsed", "_kept", "_timeout"),
    )

    def __init__(
        self,
        name: str,
        snapshot: Snapshot,
        chance: Chance,
        hard_state: HardState | None = None,
        entries: Iterable[Entry] = (),
        election_ticks: int = 10,
        heartbeat_ticks: int = 1,
        pre_vote: bool = True,
        check_quorum: bool = True,
    ) -> None:
        self.name, self.chance = name, chance
        self.election_ticks, self.heartbeat_ticks = election_ticks, heartbeat_ticks
        self.pre_vote, self.check_quorum = pre_vote, check_quorum
        self.log = Log(snapshot, entries)
        self.configuration: Configuration = snapshot.configuration
        self._kept = hard_state or HardState(commit=snapshot.index)
        self.term, self.vote = self._kept.term, self._kept.vote
        self.log.committed = max(self.log.committed, self._kept.commit)
        self.leader, self.role = NOBODY, FOLLOWER
        self.office: Leadership | None = None
        self.outbox: list[Message] = []
        self.reads: list[Read] = []
        self.votes: dict[str, bool] = {}
        self._beat = 0
        self._reset()

    # -- what the owner calls -------------------------------------------------------------------------------------

    def tick(self) -> None:
        """Advance the logical clock by one tick."""
        self._elapsed += 1
        if self.office is not None:
            self._tick_leader(self.office)
        elif self._elapsed >= self._timeout and self._may_campaign:
            self.campaign()

    def go_on(self, count: int, passed: int) -> None:
        """Fast-forward over ``passed`` ticks in which only heartbeats and failed pre-votes occurred.

        A leader's tick count becomes ``count``. A member without a leader is assumed to have campaigned at every
        election timeout.
        """
        if self.office is not None:
            self._elapsed = count % self.election_ticks
        elif not self.leader and self._may_campaign:
            passed += self._elapsed
            while passed >= self._timeout:
                passed -= self._timeout
                self._reset()
            self._elapsed = passed

    def propose(self, data: Any) -> None:
        """Propose an entry for the group's log. Raises Dropped if no leader can accept it."""
        self._propose((Entry(0, 0, data),))

    def propose_all(self, data: Iterable[Any]) -> None:
        """Propose several entries at once, like `propose`."""
        self._propose(tuple([Entry(0, 0, each) for each in data]))

    def propose_change(self, change: Change) -> None:
        """Propose a membership change. Raises Dropped, like `propose`.

        When the entry is committed, each member's owner calls `change`. If another change is in progress, the entry is
        replaced with an empty one and has no effect.
        """
        self._propose((Entry(0, 0, change, CHANGE),))

    def change(self, change: Change) -> Configuration:
        """Apply a committed membership change and return the new configuration. An invalid change is ignored."""
        try:
            self.configuration = changed(self.configuration, change)
        except ChangeError:
            return self.configuration
        self._reconfigured()
        return self.configuration

    def read(self, context: Any) -> None:
        """Request the index that must be applied before a linearizable read can be served (ReadIndex).

        The answer arrives in ``ready().reads``. Raises Dropped if no leader is known. The caller must repeat a lost
        request.
        """
        if self.office is not None:
            self.office.read(self.name, context)
        elif self.leader:
            self.outbox.append(Message(READ_INDEX, self.leader, self.name, context=context))
        else:
            raise Dropped("no leader")

    def transfer(self, to: str) -> None:
        """Ask the leader to transfer leadership to a member."""
        if self.office is not None:
            if self.office.transfer(to):
                self._elapsed = 0
        elif self.leader:
            self.outbox.append(Message(TRANSFER, self.leader, self.name, context=to))

    def campaign(self, asked: bool = False) -> None:
        """Start an election. With ``asked``, skip PreVote and ask for votes even if a leader is active."""
        self._elapsed = 0
        if self.office is not None or not self._may_campaign or self._has_unapplied_change():
            return
        self._request_votes(self.pre_vote and not asked, ASKED if asked else None)

    def unreachable(self, name: str) -> None:
        """Report that a message to a member was not delivered."""
        one = self.office.progress.get(name) if self.office is not None else None
        if one is not None and one.state == REPLICATE:
            one.become(PROBE)

    def snapshot_sent(self, name: str, arrived: bool) -> None:
        """Report whether a snapshot sent to a member arrived."""
        one = self.office.progress.get(name) if self.office is not None else None
        if one is not None and one.state == AWAITS_SNAPSHOT:
            if not arrived:
                one.pending = 0
            one.become(PROBE)
            one.paused = True  # Sending resumes when the member replies.

    def compact(self, data: Any, keep: int = 0) -> None:
        """Discard all but the last ``keep`` applied entries. ``data`` is the applied state for the snapshot."""
        index = self.log.applied
        self.log.compact(Snapshot(index, self.log.term(index), self.configuration, data), keep)

    @property
    def has_ready(self) -> bool:
        """Whether the owner has pending work."""
        log, kept, office = self.log, self._kept, self.office
        return bool(
            self.outbox
            or log.stable < log.last
            or log.applied < log.committed
            or kept.commit != log.committed
            or (office is not None and office.has_news)
            or kept.term != self.term
            or kept.vote != self.vote
            or self.reads
            or log.incoming is not None
        )

    def ready(self) -> Ready:
        """Return the owner's pending work. Call `advance` before calling this method again."""
        log, kept = self.log, self._kept
        if self.office is not None and self.office.has_news:
            self.office.broadcast()
        if kept.commit != log.committed or kept.term != self.term or kept.vote != self.vote:
            hard: HardState | None = HardState(self.term, self.vote, log.committed)
        else:
            hard = None
        entries = log.slice(log.stable + 1, log.last) if log.stable < log.last else []
        # After a snapshot only what follows it is applied.
        applied = log.applied if log.incoming is None else log.incoming.index
        committed = log.slice(applied + 1, log.committed) if applied < log.committed else []
        found = Ready(hard, log.incoming, entries, self.outbox, committed, self.reads)
        self.outbox, self.reads = [], []
        return found

    def advance(self, done: Ready) -> None:
        """Confirm that the owner has completed the work returned by `ready`."""
        log = self.log
        if done.hard_state is not None:
            self._kept = done.hard_state
        if done.snapshot is not None:
            log.applied = max(log.applied, done.snapshot.index)
            if log.incoming is done.snapshot:
                log.incoming = None
        if done.committed:
            log.applied = done.committed[-1].index
        if done.entries and log.term(done.entries[-1].index) == done.entries[-1].term:
            log.stable = max(log.stable, done.entries[-1].index)
            if self.office is not None:
                self.office.stable(log.stable)
        if self.configuration.auto_leave and self.office is not None and log.applied >= self.office.pending_change:
            self._append((Entry(0, 0, Change(), CHANGE),))

    # -- messages -------------------------------------------------------------------------------------------------

    def step(self, message: Message) -> None:
        """Process a message from another member."""
        if message.term > self.term:
            if not self._meet_later_term(message):
                return
        elif message.term and message.term < self.term:
            self._meet_earlier_term(message)
            return
        kind = message.type
        if kind in ANSWER_TO:
            self._handle_vote_request(message)
        elif kind in FROM_LEADER:
            self._follow(message)
        elif kind in ANSWERS:
            if self.office is not None:
                self.office.hear(message)
        elif kind in (VOTED, PRE_VOTED):
            self._count(message)
        else:
            self._forwarded(message)

    def _meet_later_term(self, message: Message) -> bool:
        """Handle a message with a higher term (section 5.1). Returns whether to process it further."""
        kind = message.type
        if kind in ANSWER_TO:
            # A member with an active leader ignores vote requests (section 4.2.3 of the dissertation).
            heard = self.check_quorum and self.leader and self._elapsed < self.election_ticks
            if heard and message.context != ASKED:
                return False
        if kind == PRE_VOTE or (kind == PRE_VOTED and not message.reject):
            return True  # A pre-vote carries a term that has not started yet.
        self._become_follower(message.term, message.source if kind in FROM_LEADER else NOBODY)
        return True

    def _meet_earlier_term(self, message: Message) -> None:
        """Reply to an outdated leader or pre-candidate, so that it learns the current term."""
        if message.type in (APPEND, HEARTBEAT) and (self.check_quorum or self.pre_vote):
            self.outbox.append(Message(APPENDED, message.source, self.name, self.term))
        elif message.type == PRE_VOTE:
            self.outbox.append(Message(PRE_VOTED, message.source, self.name, self.term, reject=True))

    def _forwarded(self, message: Message) -> None:
        """Handle a request forwarded by another member, or the leader's reply to one."""
        kind = message.type
        if kind == PROPOSE:
            if self.office is not None and not self.office.transferee:
                self._append(message.entries)
        elif kind == READ_INDEX:
            if self.office is not None:
                self.office.read(message.source, message.context)
        elif kind == READ_INDEX_ANSWER:
            self.reads.append(Read(message.index, message.context))
        elif kind == TRANSFER:
            self.transfer(message.context)
        elif kind == TIMEOUT_NOW and self.role == FOLLOWER:
            self.campaign(asked=True)

    # -- elections (section 5.2) ------------------------------------------------------------------------------------

    @property
    def _may_campaign(self) -> bool:
        return (self.name in self.configuration.voters or self.name in self.configuration.outgoing) and (
            self.log.incoming is None
        )

    def _has_unapplied_change(self) -> bool:
        log = self.log
        return any(entry.kind == CHANGE for entry in log.slice(log.applied + 1, log.committed))

    def _request_votes(self, trial: bool, context: Any) -> None:
        """Request votes. A ``trial`` (PreVote) does not change any member's term."""
        self._reset()
        self.leader = NOBODY
        self.role = PRE_CANDIDATE if trial else CANDIDATE
        term = self.term + 1
        if not trial:
            self.term, self.vote = term, self.name
        self.votes = {self.name: True}
        if quorum.result(self.configuration, self.votes) == quorum.WON:
            self._elected()
            return
        kind, log = PRE_VOTE if trial else VOTE, self.log
        for name in sorted(self.configuration.voters | self.configuration.outgoing):
            if name != self.name:
                last = {"log_term": log.last_term, "index": log.last, "context": context}
                self.outbox.append(Message(kind, name, self.name, term, **last))

    def _handle_vote_request(self, message: Message) -> None:
        """Grant or reject a vote (section 5.4.1)."""
        real = message.type == VOTE
        free = self.vote == message.source or (not self.vote and not self.leader)
        free = free or (not real and message.term > self.term)
        if free and self.log.is_up_to_date(message.log_term, message.index):
            self.outbox.append(Message(ANSWER_TO[message.type], message.source, self.name, message.term))
            if real:
                self._elapsed, self.vote = 0, message.source
        else:
            self.outbox.append(Message(ANSWER_TO[message.type], message.source, self.name, self.term, reject=True))

    def _count(self, message: Message) -> None:
        if self.role != (PRE_CANDIDATE if message.type == PRE_VOTED else CANDIDATE):
            return
        self.votes.setdefault(message.source, not message.reject)
        result = quorum.result(self.configuration, self.votes)
        if result == quorum.WON:
            self._elected()
        elif result == quorum.LOST:
            self._become_follower(self.term, NOBODY)

    def _elected(self) -> None:
        if self.role == PRE_CANDIDATE:
            self._request_votes(False, None)
            return
        self._reset()
        self.role, self.leader = LEADER, self.name
        self.office = Leadership(self)
        self._append((Entry(0, 0),))

    def _become_follower(self, term: int, leader: str) -> None:
        if term != self.term:
            self.term, self.vote = term, NOBODY
        self.leader, self.role, self.office = leader, FOLLOWER, None
        self._reset()

    def _reset(self) -> None:
        self._elapsed, self._beat = 0, 0
        self._timeout = self.election_ticks + self.chance.randrange(self.election_ticks)

    # -- following (section 5.3) ------------------------------------------------------------------------------------

    def _follow(self, message: Message) -> None:
        if self.role != FOLLOWER:
            self._become_follower(message.term, message.source)
        self._elapsed, self.leader = 0, message.source
        log = self.log
        if message.type == HEARTBEAT:
            log.committed = max(log.committed, min(message.commit, log.last))
            answer = Message(HEARTBEAT_ANSWER, message.source, self.name, self.term, context=message.context)
            self.outbox.append(answer)
        elif message.type == SNAPSHOT:
            self._restore(message.snapshot)
            self.outbox.append(Message(APPENDED, message.source, self.name, self.term, index=log.committed))
        else:
            self._take(message)

    def _take(self, message: Message) -> None:
        """Append the entries if they match the log. Otherwise reply with the position of the conflict."""
        log, index = self.log, message.index
        if index < log.committed:
            self.outbox.append(Message(APPENDED, message.source, self.name, self.term, 0, log.committed))
        elif log.term(index) == message.log_term:
            if message.entries:
                log.merge(message.entries)
                index += len(message.entries)
            if message.commit > log.committed:
                log.committed = max(log.committed, min(message.commit, index))
            self.outbox.append(Message(APPENDED, message.source, self.name, self.term, 0, index))
        else:
            hint, term = log.conflict(min(index, log.last), message.log_term)
            answer = Message(APPENDED, message.source, self.name, self.term, term, index, reject=True, hint=hint)
            self.outbox.append(answer)

    def _restore(self, snapshot: Snapshot | None) -> None:
        """Restore a snapshot (section 7), unless the log already contains its entries."""
        log = self.log
        if snapshot is None or snapshot.index <= log.committed:
            return
        if log.term(snapshot.index) == snapshot.term:
            log.committed = snapshot.index
            return
        log.restore(snapshot)
        self.configuration = snapshot.configuration

    # -- leading --------------------------------------------------------------------------------------------------

    def _tick_leader(self, office: Leadership) -> None:
        self._beat += 1
        if self._elapsed >= self.election_ticks:
            self._elapsed = 0
            office.transferee = NOBODY  # The leadership transfer has timed out.
            if self.check_quorum and not office.is_heard():
                self._become_follower(self.term, NOBODY)
                return
        if self._beat >= self.heartbeat_ticks:
            self._beat = 0
            office.heartbeat()

    def _propose(self, entries: tuple[Entry, ...]) -> None:
        if self.office is not None:
            if self.office.transferee:
                raise Dropped(f"{self.name} hands its office over to {self.office.transferee}")
            self._append(entries)
        elif self.leader:
            self.outbox.append(Message(PROPOSE, self.leader, self.name, entries=entries))
        else:
            raise Dropped(f"{self.name} knows no leader")

    def _append(self, entries: tuple[Entry, ...]) -> None:
        office, log, term = self.office, self.log, self.term
        assert office is not None
        if self.name not in office.progress:
            return
        new, index = [], log.last
        for entry in entries:
            index += 1
            data, kind = entry.data, entry.kind
            if kind == CHANGE:
                if office.pending_change > log.applied or bool(self.configuration.outgoing) != (not data.steps):
                    data, kind = None, NORMAL
                else:
                    office.pending_change = index
            new.append(Entry(term, index, data, kind))
        log.append(new)
        office.has_news = True

    def _reconfigured(self) -> None:
        if self.office is None:
            return
        self.office.reconfigure()
        if self.name not in self.configuration.voters | self.configuration.outgoing:
            self._become_follower(self.term, NOBODY)  # The leader was removed or demoted to a learner.
        else:
            self.office.commit()  # The quorum may be smaller now.
            self.office.has_news = True
