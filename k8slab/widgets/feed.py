"""The feed that turns the store's history into messages for the live board, encoding each change once on demand."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import count, islice
from operator import itemgetter
from typing import Any

import msgspec

from k8slab.base.sim.activity import Sizes
from k8slab.engine.cluster.faults.power import off_after
from k8slab.explain.views.board.cells import Requests, app_name, revision_of
from k8slab.explain.views.board.overview import PREFIXES, FactChange, Overview
from k8slab.explain.views.board.pod_index import Roster
from k8slab.explain.views.state import ABSENT, node_state, pod_state, roles
from k8slab.kube.etcd.renewal import is_renewal
from k8slab.kube.etcd.store import CompactedError
from k8slab.widgets.message import Frame, Message
from k8slab.widgets.protocol import (
    CONTROL_PLANE,
    CORDONED,
    MAX_EVENTS,
    MAX_NAMED,
    MAX_NODES,
    MAX_REASONS,
    NO_NODE,
    NODE,
    NODE_GONE,
    NODE_RECORD,
    POWERED_OFF,
    RECORD,
)
from k8slab.widgets.usage import UsageFeed

PODS, NODES, EVENTS = "/registry/pods/", "/registry/minions/", "/registry/events/"

#: The maximum number of changes to send individually. Beyond that, a snapshot is smaller.
MAX_RECORDS = 200_000

#: The number of recent revisions that a new front end can rewind through.
MAX_PAST = 20_000


U32 = 0xFFFF_FFFF


class Feed:
    """A stream of a cluster's changes, encoded as messages for one live view.

    It reads the store's log on demand and keeps no state in the cluster, so a copied or saved cluster has no references
    to its viewers. The caller holds the lab's lock. ``shows_causes`` is that of the lab's help policy.
    """

    def __init__(self, cluster: Any, seq: int = 0, shows_causes: bool = False) -> None:
        self._cluster, self.shows_causes = cluster, shows_causes
        self._overview: Overview | None = None  # until the first snapshot
        self._requests = Requests()
        self._roster: tuple[int, list[str], Roster] | None = None  # revision, the Pods' keys, and the roster
        self._usage = UsageFeed(cluster, cluster.clock.now)
        self.seq = seq
        self._begin()

    def _begin(self) -> None:
        self._revision = 0
        self._time = -1
        self._pods: dict[str, int] = {}  # store key -> slot
        self._nodes: dict[str, int] = {}  # name -> slot; a returning node reuses its slot
        self._pod_states: list[tuple[int, int, int]] = []  # by slot: node, state, reason
        self._node_states: list[tuple[int, int]] = []  # by slot: state, flags
        self._node_looks: list[str] = []  # by slot: the node's other displayed attributes
        self._off: dict[str, None] = {}
        self._journalled = len(self._cluster.journal)  # the number of journal entries already read
        self._reasons: dict[str, int] = {"": 0}
        self._sizes: dict[tuple[int, int], int] = {}
        self._spaces: dict[str, int] = {}
        self._unnamed: tuple[int, Sequence[Any]] = 0, ()  # the snapshot's sequence number and its Pods

    @property
    def behind(self) -> bool:
        """True if something has changed since the last message."""
        cluster = self._cluster
        moved = cluster.store.revision != self._revision or cluster.clock.now != self._time
        is_switched = cluster.faults.failed_nodes.keys() != self._off.keys()
        return moved or is_switched or self._usage.behind or self._overview is None or self._overview.behind

    def follows(self, cluster: Any) -> bool:
        """Return whether this feed follows the given cluster."""
        return self._cluster is cluster

    # -- snapshot -------------------------------------------------------------------------------------------------

    def story(self) -> list[Message]:
        """Return the messages that let a new front end rewind: an early snapshot and the changes since.

        The snapshot is from when the lab became ready, or else the oldest available one.
        """
        store, trace = self._cluster.store, self._cluster.trace
        revision = max(store.revision - MAX_PAST, store.compacted, 1)
        for number in range(revision + 1, store.revision + 1):
            write = trace.write(number)
            if write is not None and write.time > 0:
                break
            revision = number
        if revision >= store.revision:
            return _as_history(self.snapshot())
        last = trace.write(revision)
        time = max(0, last.time) if last is not None else 0
        begin = self._snapshot(revision, time, {})
        self._journalled = 0
        since = self.pull()
        # If too much has changed, `pull` returns a snapshot instead.
        return _as_history(begin, since or self.tick())

    def snapshot(self) -> Message:
        """Return a message with the full current state, and renumber the Pods and nodes in the protocol."""
        cluster = self._cluster
        return self._snapshot(cluster.store.revision, cluster.clock.now, cluster.faults.failed_nodes)

    def _snapshot(self, revision: int, time: int, off: dict[str, None], records: Sizes | None = None) -> Message:
        self._begin()
        store = self._cluster.store
        self._off = dict.fromkeys(off)
        out = Frame()
        for kv in store.range(NODES, revision=revision):
            slot = self._node_slot(kv.value.metadata.name)
            self._node_states[slot] = self._node_word(kv.value)
            self._write_node(out, slot, kv.value)
        _, keys, roster = self._roster_at(revision)
        self._roster = None
        is_named = len(keys) <= MAX_NAMED
        self._add_pods(out, keys, self._placed(roster), roster.asked, roster.spaces)
        if is_named:
            out.pod_lines += _names(roster.pods)
        self._unnamed = self.seq + 1, () if is_named else roster.pods
        self._revision, self._time = revision, time
        self._usage = UsageFeed(self._cluster, time)
        self._overview = Overview(self._cluster, revision, time, roster, self.shows_causes, records)
        facts = self._encoded((time, key, fact) for key, fact in self._overview.facts.items())
        extra = {**self._words((1, 0, 0)), "t": time, **facts}
        return self._message("snap", [out.nodes, out.columns(), out.strings()], extra)

    def _encoded(self, changes: Iterable[FactChange]) -> dict[str, Any]:
        """Return a message's field with changes of the overview's facts, or no field if there are none."""
        encoded = msgspec.to_builtins(list(changes))
        return {"facts": encoded} if encoded else {}

    def roster(self) -> Roster:
        """Return the table of current Pods and their states, and cache it for the next snapshot."""
        self._roster = self._roster_at(self._cluster.store.revision)
        return self._roster[2]

    def names(self) -> Message:
        """Return a message with the Pod names that the last snapshot omitted."""
        number, pods = self._unnamed
        return Message({"k": "names", "of": number}, ["\n".join(_names(pods)).encode()])

    def _words(self, known: tuple[int, int, int]) -> dict[str, Any]:
        """Return the new entries of each code table. ``known`` holds the numbers of entries already sent."""
        reasons, sizes, spaces = known
        return {
            "reasons": list(self._reasons)[reasons:],
            "sizes": list(self._sizes)[sizes:],
            "spaces": list(self._spaces)[spaces:],
        }

    def _roster_at(self, revision: int) -> tuple[int, list[str], Roster]:
        if self._roster is not None and self._roster[0] == revision:
            return self._roster
        found = self._cluster.store.range(PODS, revision=revision)
        return revision, [kv.key for kv in found], Roster([kv.value for kv in found], self._requests)

    def _placed(self, roster: Roster) -> Iterable[tuple[int, int, int]]:
        """Return the codes for each Pod's node, state and reason."""
        slots = {name: self._node_slot(name) if name else NO_NODE for name in dict.fromkeys(roster.nodes)}
        codes = {word: self._reason(word[1]) for word in dict.fromkeys(roster.words)}
        states = [state for state, _ in roster.words]
        return zip(map(slots.__getitem__, roster.nodes), states, map(codes.__getitem__, roster.words), strict=True)

    # -- changes --------------------------------------------------------------------------------------------------

    def pull(self) -> Message | None:
        """Return the changes since the last message, or None if only the time or the usage has changed.

        Returns a snapshot instead if that is smaller, or if the changes were compacted.
        """
        store, overview = self._cluster.store, self._overview
        if overview is None:
            return self.snapshot()
        known = len(self._reasons), len(self._sizes), len(self._spaces)
        out = Frame()
        try:
            entries = store.entries(self._revision + 1)
        except CompactedError:
            return self.snapshot()
        writes = self._cluster.trace.writes
        journal = self._cluster.journal
        faults = deque(entry for entry in islice(journal, self._journalled, None) if entry.kind == "fault")
        self._journalled = len(journal)
        for event in entries:
            if is_renewal(event):
                continue  # a heartbeat that changes nothing is not displayed
            take = self._taker(event.kv.key)
            if take is not None:
                write = writes.get(event.kv.mod_revision)
                time = write.time if write else self._cluster.clock.now
                while faults and faults[0].time <= time:
                    self._take_fault(out, faults.popleft())
                out.at(time)
                take(out, event)
        for fault in faults:
            self._take_fault(out, fault)
        self._follow_power(out, self._cluster.faults.failed_nodes, self._cluster.clock.now)
        self._revision = store.revision
        if len(out.records) > MAX_RECORDS * RECORD.size:
            return self.snapshot()
        out.facts = overview.advance(self._cluster.clock.now)
        if out.empty:
            return None
        self._time = self._cluster.clock.now
        return self._delta(out, known, self._time)

    def _delta(self, out: Frame, known: tuple[int, int, int], time: int) -> Message:
        """Return the message with the collected changes up to a lab time. ``known`` is as for `_words`."""
        extra = {**self._words(known), "ev": list(out.events), "missed": out.missed, "node_times": out.node_times}
        buffers = [out.records, out.marks(), out.nodes, out.columns(), out.strings()]
        return self._message("d", buffers, {**extra, "t": time, **self._encoded(out.facts)})

    def tick(self) -> Message:
        """Return a message that updates only the time and the usage."""
        self._time = self._cluster.clock.now
        return self._message("d", [], {})

    def _message(self, kind: str, buffers: list[Any], extra: dict[str, Any]) -> Message:
        self.seq += 1
        content = {"k": kind, "seq": self.seq, "t": self._cluster.clock.now, **extra}
        content |= self._usage.take(content["t"])
        return Message(content, [bytes(buffer) for buffer in buffers])

    def _taker(self, key: str) -> Callable[[Frame, Any], None] | None:
        if key.startswith(PODS):
            return self._take_pod
        if key.startswith(NODES):
            return self._take_node
        if key.startswith(PREFIXES):
            return self._take_object
        return self._take_event if key.startswith(EVENTS) else None

    def _take_object(self, out: Frame, event: Any) -> None:
        if self._overview is not None:
            self._overview.take(out.time, event)

    def _take_pod(self, out: Frame, event: Any) -> None:
        key, pod = event.kv.key, event.kv.value
        slot = self._pods.get(key)
        if pod is None:
            if slot is None:
                return
            del self._pods[key]
            word = (NO_NODE, ABSENT, 0)
        else:
            word = self._pod_word(pod)
            if slot is None:
                slot = len(self._pod_states)
                asked, space = self._requests.of(pod), pod.metadata.namespace
                self._add_pods(out, [key], [(NO_NODE, ABSENT, 0)], [asked], [space])
                out.pod_lines += _names([pod])
        old = self._pod_states[slot]
        if self._overview is not None:
            self._overview.take_pod(out.time, event, old[1], word[1])
        if word != old:
            self._pod_states[slot] = word
            out.records += RECORD.pack(slot, word[0], word[1], word[2], old[1], old[2], old[0])

    def _take_node(self, out: Frame, event: Any) -> None:
        node = event.kv.value
        name = (node or event.prev.value).metadata.name
        slot = self._node_slot(name)
        word = (NODE_GONE, 0) if node is None else self._node_word(node)
        if node is not None and self._look(node) != self._node_looks[slot]:
            self._write_node(out, slot, node)
        self._record_node(out, slot, word)

    def _record_node(self, out: Frame, slot: int, word: tuple[int, int]) -> None:
        old = self._node_states[slot]
        if word != old:
            self._node_states[slot] = word
            out.records += RECORD.pack(slot | NODE_RECORD, NO_NODE, word[0], word[1], old[0], old[1], NO_NODE)

    def _take_fault(self, out: Frame, fault: Any) -> None:
        """Record a change of power at the time of its fault, so that rewinding shows it."""
        self._follow_power(out, off_after(fault, self._off), max(fault.time, self._time))

    def _follow_power(self, out: Frame, off: Collection[str], time: int) -> None:
        """Add node power changes to the outgoing message; they cause no write to the store."""
        off = dict.fromkeys(off)
        for name in [*self._off, *off]:
            if (name in self._off) != (name in off) and name in self._nodes:
                slot = self._nodes[name]
                state, flags = self._node_states[slot]
                out.at(time)
                self._record_node(out, slot, (state, flags & ~POWERED_OFF | (POWERED_OFF if name in off else 0)))
        self._off = off

    def _take_event(self, out: Frame, event: Any) -> None:
        told = event.kv.value
        if told is None or getattr(told, "reason", None) is None:
            return
        out.missed += len(out.events) == MAX_EVENTS
        out.events.append(event_row(out.time, told))

    # -- words and rows -------------------------------------------------------------------------------------------

    def _pod_word(self, pod: Any) -> tuple[int, int, int]:
        state, reason = pod_state(pod)
        code = self._reasons.get(reason)
        name = pod.spec.nodeName if pod.spec else None
        node = self._nodes.get(name) if name else NO_NODE
        return self._node_slot(name) if node is None else node, state, self._reason(reason) if code is None else code

    def _reason(self, text: str) -> int:
        code = self._reasons.get(text)
        if code is None:
            if len(self._reasons) > MAX_REASONS:
                return 0
            code = self._reasons[text] = len(self._reasons)
        return code

    def _node_word(self, node: Any) -> tuple[int, int]:
        state, cordoned = node_state(node)
        flags = CORDONED if cordoned else 0
        if "control-plane" in roles(node):
            flags |= CONTROL_PLANE
        if node.metadata.name in self._off:
            flags |= POWERED_OFF
        return state, flags

    def _node_slot(self, name: str) -> int:
        slot = self._nodes.get(name)
        if slot is None:
            slot = len(self._nodes)
            if slot > MAX_NODES:
                return NO_NODE
            self._nodes[name] = slot
            self._node_states.append((NODE_GONE, 0))
            self._node_looks.append("")
        return slot

    def _look(self, node: Any) -> str:
        taints = ", ".join(f"{t.key}{'=' + t.value if t.value else ''}:{t.effect}" for t in node.spec.taints or ())
        size = (node.status.allocatable or node.status.capacity or {}) if node.status else {}
        shape = "|".join(str(size.get(name, 0)) for name in ("cpu", "memory", "pods"))
        return f"{node.metadata.name}\t{', '.join(roles(node))}\t{taints}\n{shape}"

    def _write_node(self, out: Frame, slot: int, node: Any) -> None:
        from k8slab.kube.api.quantity import milli, value

        look = self._node_looks[slot] = self._look(node)
        line, _, shape = look.partition("\n")
        cpu, memory, pods = shape.split("|")
        state, flags = self._node_states[slot]
        most = min(value(pods), 0xFFFF)
        out.nodes += NODE.pack(slot, state, flags, _u32(milli(cpu)), _u32(value(memory) >> 20), most, 0)
        out.node_lines.append(line)
        out.node_times.append(out.time)

    def _add_pods(
        self,
        out: Frame,
        keys: Sequence[str],
        words: Iterable[tuple[int, int, int]],
        asked: Sequence[tuple[int, int]],
        spaces: Sequence[str],
    ) -> None:
        """Assign protocol indexes (slots) to many Pods at once, and add the Pods to the outgoing message.

        This must be fast, because the front end waits for up to 100,000 Pods at first.
        """
        first = len(self._pod_states)
        self._pods.update(zip(keys, count(first)))
        self._pod_states.extend(words)
        sizes = {size: _code(self._sizes, (_u32(size[0]), _u32(size[1] >> 20))) for size in dict.fromkeys(asked)}
        for space in dict.fromkeys(spaces):
            _code(self._spaces, space)
        out.pods[0].extend(map(sizes.__getitem__, asked))
        out.pods[1].extend(map(self._spaces.__getitem__, spaces))
        for column, at in zip(out.pods[2:], range(3), strict=True):
            column.extend(map(itemgetter(at), self._pod_states[first:]))


def _as_history(*messages: Message) -> list[Message]:
    """Mark messages as the complete history, so that the front end drops its old events and does not animate these."""
    return [Message({**message.content, "history": True}, message.buffers) for message in messages]


def event_row(time: int, event: Any) -> list[Any]:
    """Return an Event as a row of the list beside the board."""
    about = getattr(event, "involvedObject", None) or getattr(event, "regarding", None)
    target = f"{about.kind}/{about.name}" if about else ""
    text = getattr(event, "message", None) or getattr(event, "note", None) or ""
    return [time, event.type or "Normal", event.reason, target, text[:300], (about and about.namespace) or ""]


def _names(pods: Iterable[Any]) -> list[str]:
    return [f"{pod.metadata.name}\t{app_name(pod)}\t{revision_of(pod)}" for pod in pods]


def _code(known: dict[Any, int], word: Any) -> int:
    return known.setdefault(word, len(known))


def _u32(number: int) -> int:
    return min(max(number, 0), U32)
