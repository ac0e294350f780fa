"""The board's messages for a range of a lab's history, in the protocol of the live view."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import TYPE_CHECKING

from k8slab.widgets.feed import NODES, PODS, Feed
from k8slab.widgets.message import Frame, Message

if TYPE_CHECKING:
    from k8slab.etcd.store import Event
    from k8slab.export.moment import Moment
    from k8slab.sim.journal import Entry


class RecordedFeed(Feed):
    """A feed that starts at any moment, and is given its changes instead of following the present."""

    def begin(self, moment: Moment, earlier: Iterable[Entry]) -> list[Message]:
        """Return the snapshot of a moment. The ``earlier`` inputs tell which nodes were powered off."""
        for entry in earlier:
            if entry.kind == "fault":
                self._take_fault(Frame(), entry)
        snapshot = self._snapshot(moment.revision, moment.time, self._off)
        self._sent = self._code_counts()
        return [snapshot, self.names()]

    def advance(self, changes: Iterable[tuple[int, Event]], inputs: Iterable[Entry], end: int) -> list[Message]:
        """Return the messages for changes and inputs, the last of which moves the clock to ``end``."""
        faults: dict[int, list[Entry]] = defaultdict(list)
        writes: dict[int, list[Event]] = defaultdict(list)
        for entry in inputs:
            if entry.kind == "fault":
                faults[entry.time].append(entry)
        for time, change in changes:
            if change.kv.key.startswith((PODS, NODES)):
                writes[time].append(change)
        messages, out = [], Frame()
        for time in sorted({*faults, *writes}):
            # The front end applies a node's taints and size at the end of their message, so it must hold one instant.
            is_alone = any(change.kv.key.startswith(NODES) for change in writes[time])
            if is_alone and not out.empty:
                messages.append(self._finish(out, out.time))
                out = Frame()
            out.at(time)
            for fault in faults[time]:
                self._take_fault(out, fault)
            for change in writes[time]:
                (self._take_pod if change.kv.key.startswith(PODS) else self._take_node)(out, change)
            if is_alone and not out.empty:
                messages.append(self._finish(out, time))
                out = Frame()
        return [*messages, self._finish(out, end)]

    def _finish(self, out: Frame, time: int) -> Message:
        out.at(time)
        words, self._sent = self._words(self._sent), self._code_counts()
        buffers = [out.records, out.marks(), out.nodes, out.columns(), out.strings()]
        return self._message("d", buffers, {**words, "t": time})

    def _code_counts(self) -> tuple[int, int, int]:
        return len(self._reasons), len(self._sizes), len(self._spaces)
