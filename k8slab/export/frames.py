"""The board's messages for a range of a lab's history, in the protocol of the live view."""

from __future__ import annotations

from collections import deque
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
        return [snapshot, self.names()]

    def advance(self, changes: Iterable[tuple[int, Event]], inputs: Iterable[Entry], end: int) -> list[Message]:
        """Return the message for changes and inputs, which moves the clock to ``end``."""
        known = len(self._reasons), len(self._sizes), len(self._spaces)
        faults = deque(entry for entry in inputs if entry.kind == "fault")
        out = Frame()
        for time, change in changes:
            while faults and faults[0].time <= time:
                self._take_fault(out, faults.popleft())
            if change.kv.key.startswith((PODS, NODES)):
                out.at(time)
                (self._take_pod if change.kv.key.startswith(PODS) else self._take_node)(out, change)
        for fault in faults:
            self._take_fault(out, fault)
        out.at(end)
        return [self._delta(out, known, end)]
