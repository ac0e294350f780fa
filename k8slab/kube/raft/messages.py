"""Raft messages, log entries and persistent state, named as in etcd-io/raft."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

NOBODY = ""

# Message types.
PROPOSE, APPEND, APPENDED = "MsgProp", "MsgApp", "MsgAppResp"
VOTE, VOTED, PRE_VOTE, PRE_VOTED = "MsgVote", "MsgVoteResp", "MsgPreVote", "MsgPreVoteResp"
HEARTBEAT, HEARTBEAT_ANSWER = "MsgHeartbeat", "MsgHeartbeatResp"
SNAPSHOT, TRANSFER, TIMEOUT_NOW = "MsgSnap", "MsgTransferLeader", "MsgTimeoutNow"
READ_INDEX, READ_INDEX_ANSWER = "MsgReadIndex", "MsgReadIndexResp"

NORMAL, CHANGE = "EntryNormal", "EntryConfChange"


class Entry(Struct, frozen=True, gc=False):
    """A log entry. ``data`` is the owner's payload, or None in the first entry of a leader's term."""

    term: int
    index: int
    data: Any = None
    kind: str = NORMAL


class Configuration(Struct, frozen=True):
    """The membership of a Raft group.

    During a joint change, ``outgoing`` holds the previous voters, and both majorities must agree. ``learners_next``
    become learners when the change ends, which is automatic with ``auto_leave``.
    """

    voters: frozenset[str] = frozenset()
    outgoing: frozenset[str] = frozenset()
    learners: frozenset[str] = frozenset()
    learners_next: frozenset[str] = frozenset()
    auto_leave: bool = False

    @property
    def members(self) -> list[str]:
        """The names of all voters and learners, sorted."""
        return sorted(self.voters | self.outgoing | self.learners)


class Snapshot(Struct, frozen=True):
    """The state after applying the entries up to ``index``."""

    index: int = 0
    term: int = 0
    configuration: Configuration = Configuration()
    data: Any = None


class Message(Struct, frozen=True, gc=False):
    """A Raft message. ``index`` and ``log_term`` identify the entry before ``entries``, or a candidate's last entry.

    In a rejection of an append, ``hint`` and ``log_term`` give the position at which the logs may still match.
    ``context`` marks reads, and elections that the leader requested.
    """

    type: str
    to: str
    source: str = NOBODY
    term: int = 0
    log_term: int = 0
    index: int = 0
    entries: tuple[Entry, ...] = ()
    commit: int = 0
    reject: bool = False
    hint: int = 0
    snapshot: Snapshot | None = None
    context: Any = None


class HardState(Struct, frozen=True, gc=False):
    """The state that a member must persist across crashes, in addition to its log and snapshot."""

    term: int = 0
    vote: str = NOBODY
    commit: int = 0


class Read(Struct, frozen=True, gc=False):
    """A read that may be served once the entries up to ``index`` are applied. ``context`` identifies the request."""

    index: int
    context: Any


class Ready(Struct, frozen=True, gc=False):
    """A batch of work that the owner must complete before it calls ``advance``.

    In this order: persist ``hard_state`` (None if unchanged), ``snapshot`` and ``entries``; send ``messages``; apply
    ``committed``.
    """

    hard_state: HardState | None
    snapshot: Snapshot | None
    entries: list[Entry]
    messages: list[Message]
    committed: list[Entry]
    reads: list[Read]


class Dropped(Exception):
    """A proposal was dropped because there is no leader or a leadership transfer is in progress."""


def describe(message: Message) -> str:
    """Format a message on one line, like `DescribeMessage` in etcd-io/raft.

    >>> describe(Message(APPEND, "b", "a", 2, log_term=1, index=4, entries=(Entry(2, 5, "x"),), commit=4))
    'a->b MsgApp Term:2 Log:1/4 Commit:4 Entries:[2/5 EntryNormal "x"]'
    """
    parts = [
        f"{message.source}->{message.to} {message.type} Term:{message.term} Log:{message.log_term}/{message.index}"
    ]
    if message.reject:
        parts.append(f"Rejected (Hint: {message.hint})")
    if message.commit:
        parts.append(f"Commit:{message.commit}")
    if message.entries:
        entries = (f"{one.term}/{one.index} {one.kind} {_quoted(one.data)}" for one in message.entries)
        parts.append(f"Entries:[{', '.join(entries)}]")
    if message.snapshot is not None:
        parts.append(f"Snapshot:{message.snapshot.term}/{message.snapshot.index}")
    return " ".join(parts)


def _quoted(data: Any) -> str:
    return '""' if data is None else f'"{data}"'
