"""The encoder of a cluster's states and changes as the board's messages, for the live view and for replays."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import count
from operator import itemgetter
from typing import Any

import msgspec
from msgspec.structs import replace

from k8slab.base.sim.activity import Sizes
from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.faults.power import off_after
from k8slab.explain.views.board.cells import Requests, app_name, revision_of
from k8slab.explain.views.board.overview import PREFIXES, FactChange, Overview
from k8slab.explain.views.board.pod_index import Roster
from k8slab.explain.views.state import ABSENT, node_state, pod_state, roles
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

U32 = 0xFFFF_FFFF


class Filter:
    """What an encoder shows of a cluster. This one shows everything, and a replay has its own."""

    def __init__(self, requests: Requests | None = None) -> None:
        self.requests = requests or Requests()

    def pod(self, pod: Any) -> Any:
        """Return a Pod as it is shown, or None to leave it out."""
        return pod

    def reason(self, state: int, reason: str) -> str:
        """Return the reason that is shown for a Pod's state."""
        return reason

    def node(self, node: Any) -> Any:
        """Return the node whose name, roles, taints and size are shown, or None to leave them out."""
        return node

    def facts(self, changes: Iterable[FactChange]) -> list[FactChange]:
        """Return the changes of the overview's facts that are shown."""
        return list(changes)


class Encoder:
    """Encodes a snapshot, and then the changes that it is given. The caller holds the lab's lock.

    Attributes:
        seq: the number of the last message.
        off: the nodes that are powered off, as far as the messages tell.
    """

    def __init__(self, cluster: Any, seq: int = 0, shows_causes: bool = False, shown: Filter | None = None) -> None:
        self._cluster, self._shows_causes, self._shown = cluster, shows_causes, shown or Filter()
        self._overview: Overview | None = None  # until the first snapshot
        self._roster: tuple[int, list[str], Roster] | None = None  # revision, the Pods' keys, and the roster
        self._usage = UsageFeed(cluster, cluster.clock.now)
        self.seq = seq
        self._begin()

    def _begin(self) -> None:
        self._pods: dict[str, int] = {}  # store key -> slot
        self._nodes: dict[str, int] = {}  # name -> slot; a returning node reuses its slot
        self._pod_states: list[tuple[int, int, int]] = []  # by slot: node, state, reason
        self._node_states: list[tuple[int, int]] = []  # by slot: state, flags
        self._node_looks: list[str] = []  # by slot: the node's other displayed attributes
        self.off: dict[str, None] = {}
        self._reasons: dict[str, int] = {"": 0}
        self._sizes: dict[tuple[int, int], int] = {}
        self._spaces: dict[str, int] = {}
        self._unnamed: tuple[int, Sequence[Any]] = 0, ()  # the snapshot's sequence number and its Pods

        self._sent = 1, 0, 0  # the numbers of reasons, sizes and namespaces that messages have had

    @property
    def behind(self) -> bool:
        """True before the first snapshot, and if the usage or the overview has changed without a write."""
        return self._usage.behind or self._overview is None or self._overview.behind

    # -- snapshot -------------------------------------------------------------------------------------------------

    def snapshot(self, revision: int, time: int, off: Collection[str], records: Sizes | None = None) -> Message:
        """Return a message with the whole state at a revision, and renumber the Pods and nodes in the protocol."""
        self._begin()
        store = self._cluster.store
        self.off = dict.fromkeys(off)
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
        self._usage = UsageFeed(self._cluster, time)
        self._overview = Overview(self._cluster, revision, time, roster, self._shows_causes, records)
        facts = self._encoded((time, key, fact) for key, fact in self._overview.facts.items())
        extra = {**self._new_words(), "t": time, **facts}
        return self._message("snap", [out.nodes, out.columns(), out.strings()], extra)

    def _encoded(self, changes: Iterable[FactChange]) -> dict[str, Any]:
        """Return a message's field with changes of the overview's facts, or no field if there are none."""
        encoded = msgspec.to_builtins(self._shown.facts(changes))
        return {"facts": encoded} if encoded else {}

    def roster(self) -> Roster:
        """Return the table of current Pods and their states, and cache it for the next snapshot."""
        self._roster = self._roster_at(self._cluster.store.revision)
        return self._roster[2]

    def names(self) -> Message:
        """Return a message with the Pod names that the last snapshot omitted."""
        number, pods = self._unnamed
        return Message({"k": "names", "of": number}, ["\n".join(_names(pods)).encode()])

    def _new_words(self) -> dict[str, Any]:
        """Return the entries of each code table that no message has had yet."""
        reasons, sizes, spaces = self._sent
        self._sent = len(self._reasons), len(self._sizes), len(self._spaces)
        return {
            "reasons": list(self._reasons)[reasons:],
            "sizes": list(self._sizes)[sizes:],
            "spaces": list(self._spaces)[spaces:],
        }

    def _roster_at(self, revision: int) -> tuple[int, list[str], Roster]:
        if self._roster is not None and self._roster[0] == revision:
            return self._roster
        found = {kv.key: self._shown.pod(kv.value) for kv in self._cluster.store.range(PODS, revision=revision)}
        keys = [key for key, pod in found.items() if pod is not None]
        return revision, keys, Roster([found[key] for key in keys], self._shown.requests)

    def _placed(self, roster: Roster) -> Iterable[tuple[int, int, int]]:
        """Return the codes for each Pod's node, state and reason."""
        slots = {name: self._node_slot(name) if name else NO_NODE for name in dict.fromkeys(roster.nodes)}
        codes = {word: self._reason(self._shown.reason(*word)) for word in dict.fromkeys(roster.words)}
        states = [state for state, _ in roster.words]
        return zip(map(slots.__getitem__, roster.nodes), states, map(codes.__getitem__, roster.words), strict=True)

    # -- changes --------------------------------------------------------------------------------------------------

    def frame(self, changes: Iterable[tuple[int, Any]], inputs: Iterable[Entry], earliest: int = -1) -> Frame:
        """Encode the store's events, each with its lab time, and the power faults among journal entries.

        No fault is placed before the lab time ``earliest``, which the front end has already passed.
        """
        out = Frame()
        faults = deque(entry for entry in inputs if entry.kind == "fault")
        for time, event in changes:
            while faults and faults[0].time <= time:
                self._take_fault(out, faults.popleft(), earliest)
            if take := self._taker(event.kv.key):
                out.at(time)
                take(out, event)
        for fault in faults:
            self._take_fault(out, fault, earliest)
        return out

    def add_facts(self, out: Frame, time: int, records: Sizes | None = None) -> None:
        """Add the changes of the overview up to a lab time to a frame."""
        out.facts = self._overview.advance(time, records) if self._overview else []

    def delta(self, out: Frame, time: int) -> Message:
        """Return the message with a frame's changes, which moves the clock to a lab time."""
        extra = {**self._new_words(), "ev": list(out.events), "missed": out.missed, "node_times": out.node_times}
        buffers = [out.records, out.marks(), out.nodes, out.columns(), out.strings()]
        return self._message("d", buffers, {**extra, "t": time, **self._encoded(out.facts)})

    def tick(self) -> Message:
        """Return a message that updates only the time and the usage."""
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
        key, pod = event.kv.key, None if event.kv.value is None else self._shown.pod(event.kv.value)
        if pod is not event.kv.value:
            event = replace(event, kv=replace(event.kv, value=pod))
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
                asked, space = self._shown.requests.of(pod), pod.metadata.namespace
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
        if node is not None:
            self._write_node(out, slot, node)
        self._record_node(out, slot, word)

    def _record_node(self, out: Frame, slot: int, word: tuple[int, int]) -> None:
        old = self._node_states[slot]
        if word != old:
            self._node_states[slot] = word
            out.records += RECORD.pack(slot | NODE_RECORD, NO_NODE, word[0], word[1], old[0], old[1], NO_NODE)

    def _take_fault(self, out: Frame, fault: Entry, earliest: int) -> None:
        """Record a change of power at the time of its fault, so that rewinding shows it."""
        self.follow_power(out, off_after(fault, self.off), max(fault.time, earliest))

    def follow_power(self, out: Frame, off: Collection[str], time: int) -> None:
        """Add node power changes to the outgoing message; they cause no write to the store."""
        off = dict.fromkeys(off)
        for name in [*self.off, *off]:
            if (name in self.off) != (name in off) and name in self._nodes:
                slot = self._nodes[name]
                state, flags = self._node_states[slot]
                out.at(time)
                self._record_node(out, slot, (state, flags & ~POWERED_OFF | (POWERED_OFF if name in off else 0)))
        self.off = off

    def _take_event(self, out: Frame, event: Any) -> None:
        told = event.kv.value
        if told is None or getattr(told, "reason", None) is None:
            return
        out.missed += len(out.events) == MAX_EVENTS
        out.events.append(event_row(out.time, told))

    # -- words and rows -------------------------------------------------------------------------------------------

    def _pod_word(self, pod: Any) -> tuple[int, int, int]:
        state, reason = pod_state(pod)
        reason = self._shown.reason(state, reason)
        code = self._reasons.get(reason)
        name = (pod.spec.nodeName if pod.spec else None) or ""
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
        if node.metadata.name in self.off:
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

        shown = self._shown.node(node)
        if shown is None or (look := self._look(shown)) == self._node_looks[slot]:
            return
        self._node_looks[slot] = look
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
