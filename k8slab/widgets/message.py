"""Binary messages from the kernel to the live cluster view, and a builder for them."""

from __future__ import annotations

from collections import deque
from struct import pack
from typing import Any, NamedTuple

from k8slab.explain.views.board.overview import FactChange
from k8slab.widgets.protocol import MARK, MAX_EVENTS, POD_COLUMNS, RECORD


class Message(NamedTuple):
    """A message to the live cluster view: its JSON part and its binary buffers."""

    content: dict[str, Any]
    buffers: list[bytes]


class Frame:
    """A builder that collects node, Pod and event changes into one message to the live view."""

    def __init__(self) -> None:
        self.time = 0
        self.records, self.nodes = bytearray(), bytearray()
        self.pods: list[list[int]] = [[] for _ in POD_COLUMNS]
        self.node_lines: list[str] = []
        self.node_times: list[int] = []
        self.pod_lines: list[str] = []
        self.events: deque[list[Any]] = deque(maxlen=MAX_EVENTS)  # only the newest events of a burst are kept
        self.missed = 0
        self.facts: list[FactChange] = []
        self._marks: list[tuple[int, int]] = []  # time, and the offset of its first record

    def at(self, time: int) -> None:
        """Set the lab time for the change records that are added to this message next."""
        self.time = time
        if not self._marks or self._marks[-1][0] != time:
            self._marks.append((time, len(self.records)))

    def marks(self) -> bytes:
        """Encode the message's timestamps, each with the number of change records up to that time."""
        ends = [*(before for _, before in self._marks), len(self.records)][1:]
        rows = ((time, before, end) for (time, before), end in zip(self._marks, ends, strict=True) if end > before)
        return b"".join(MARK.pack(time, end // RECORD.size, 0) for time, _, end in rows)

    def columns(self) -> bytes:
        """Return the message's Pod table as bytes, column by column."""
        kinds = zip(POD_COLUMNS, self.pods, strict=True)
        return b"".join(pack(f"<{len(column)}{kind}", *column) for kind, column in kinds)

    def strings(self) -> bytes:
        """Encode the node and Pod names, one per line."""
        return "\n".join(self.node_lines + self.pod_lines).encode()

    @property
    def empty(self) -> bool:
        """True if the message has no content."""
        return not (self.records or self.nodes or self.pods[0] or self.events or self.facts)
