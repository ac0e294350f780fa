"""Recording of the user's terminal and widget actions as replayable `%%recorded` notebook cells."""

from __future__ import annotations

import uuid  # noqa: TID251 (a cell's ID must differ between kernels, and is no part of a history)
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from threading import get_ident  # noqa: TID251 (no thread is started)
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.gate import SESSIONS
from k8slab.notebook.lab import recorded_cell
from k8slab.notebook.lab.recorded_cell import COMMENT, END, JOURNALLED, NAMESPACE, START, WAIT

if TYPE_CHECKING:
    from k8slab.notebook.lab.core import Core

NOTICEABLE, STALE = SECOND, 5 * SECOND
"""Thresholds in lab microseconds for recording elapsed time.

NOTICEABLE creates a cell even without a user action; STALE updates the cell's end time while the lab is playing.
"""
MAX_COMMENT, MAX_UNREAD = 500, 100


class RecordedCell(NamedTuple):
    """The source of a code cell, and where it belongs in the notebook.

    Attributes:
        id: the ID in its first line, `%%recorded ID`.
        after: the ID of the notebook cell that ran before these actions; "" if the front end did not name it.
        previous: the `id` of this lab's previous recorded cell, below which it belongs; "" if there is none.
    """

    id: str
    source: str
    after: str
    previous: str


class _Recording:
    """The user's actions between two runs of notebook cells."""

    def __init__(self, after: str, now: int) -> None:
        self.id, self.after, self.previous = uuid.uuid4().hex[:8], after, ""
        self.start = self.end = now
        self.sessions = 0
        self.entries: list[Entry] = []
        self.reported: tuple[int, int] | None = None
        self._text, self._formatted, self._client = "", 0, dict[str, Any]()

    @property
    def is_empty(self) -> bool:
        return self.end - self.start < NOTICEABLE and all(entry.kind == WAIT for entry in self.entries)

    def cell(self) -> RecordedCell:
        start = Entry(self.start, START, {"sessions": self.sessions} if self.sessions else {})
        added, self._client = recorded_cell.further_lines(self.entries[self._formatted :], self._client)
        self._text, self._formatted = self._text + added, len(self.entries)
        end = recorded_cell.further_lines([Entry(self.end, END, {})], {})[0]
        source = f"{recorded_cell.source(self.id, [start])}{self._text}{end}"
        return RecordedCell(self.id, source, self.after, self.previous)


class Recorder:
    """A recorder of the changes made to a lab outside notebook cells, and of elapsed lab time."""

    def __init__(self, lab: Core) -> None:
        self._lab, self._cluster, self._namespace = lab, lab.cluster, lab.namespace
        self._read = len(lab.cluster.journal)
        self._unread: deque[_Recording] = deque(maxlen=MAX_UNREAD)
        self._applied: set[str] = set()
        self._last = ""
        self._is_in_cell, self._cell_thread = False, 0
        self._current = _Recording("", lab.clock.now)
        self.cell_finished("")

    def changed(self) -> list[RecordedCell]:
        """Return the `%%recorded` cells that are new or changed since the last call, oldest first."""
        with self._lab.lock:
            current, due = self._current, list(self._unread)
            self._unread.clear()
            if not self._is_in_cell:
                self._collect()
                count, end = current.reported or (-1, 0)
                is_stale = current.end - end >= (STALE if self._lab.playing else 1)
                if not current.is_empty and (len(current.entries) != count or is_stale):
                    due.append(current)
            for recording in due:
                if recording.reported is None:
                    recording.previous, self._last = self._last, recording.id
                recording.reported = len(recording.entries), recording.end
                self._applied.add(recording.id)
            return [recording.cell() for recording in due]

    def replay(self, name: str, body: str) -> list[str] | None:
        """Replay a cell, and return a message for each change that failed; None if the lab has applied it already.

        Raises RecordingError before anything changes.
        """
        with self._lab.lock:
            if name in self._applied:
                return None
            steps = recorded_cell.parse(body)
            self._applied.add(name)
            self._last = name
            return recorded_cell.replay(self._lab, steps)

    def has(self, name: str) -> bool:
        """Tell whether the lab has the actions of the cell with this ID, because it recorded or replayed them."""
        return name in self._applied

    def cell_started(self) -> None:
        """End the current recording, because a cell begins to run."""
        with self._lab.lock:
            if self._is_in_cell:
                return
            self._collect()
            current, self._is_in_cell, self._cell_thread = self._current, True, get_ident()
            if not current.is_empty and current.reported != (len(current.entries), current.end):
                self._unread.append(current)
            self._current = _Recording("", self._lab.clock.now)

    def cell_finished(self, cell_id: str) -> None:
        """Begin the recording that follows a cell. It includes what the user did while the cell ran."""
        with self._lab.lock:
            self.cell_started()
            self._skip()
            current, self._is_in_cell = self._current, False
            current.after, current.start, current.end = cell_id, self._lab.clock.now, self._lab.clock.now
            opened = sum(entry.data.get("subresource") in SESSIONS for entry in current.entries)
            current.sessions = self._cluster.sessions.opened - opened

    @contextmanager
    def acting(self, description: str) -> Iterator[None]:
        """Record what happens in the block as the user's action, even while a cell runs on another thread."""
        with self._lab.lock:
            if self._is_in_cell and get_ident() == self._cell_thread:
                yield  # The cell's own code is acting, and will repeat this when the notebook is run.
                return
            self._skip() if self._is_in_cell else self._collect()
            if description:
                text = "".join(letter if letter.isprintable() else " " for letter in description[:MAX_COMMENT])
                self._current.entries.append(Entry(self._lab.clock.now, COMMENT, {"text": text.rstrip()}))
            try:
                yield
            finally:
                self._collect()

    def _skip(self) -> None:
        self._cluster, self._namespace = self._lab.cluster, self._lab.namespace
        self._read = len(self._cluster.journal)

    def _collect(self) -> None:
        """Add the lab's new journal entries to the current recording.

        Clock advances are implied by the entries' times, so only zero-length ones are recorded.
        """
        lab, current = self._lab, self._current
        if lab.cluster is not self._cluster:
            self._skip()
        for entry in self._cluster.journal.entries[self._read :]:
            if entry.kind in JOURNALLED:
                current.entries.append(entry)
            elif entry.kind == "advance" and entry.data["until"] == entry.time:
                current.entries.append(Entry(entry.time, WAIT, {}))
        if lab.namespace != self._namespace:
            current.entries.append(Entry(lab.clock.now, NAMESPACE, {"name": lab.namespace}))
        current.end = lab.clock.now
        self._skip()


def recorder_of(lab: Core) -> Recorder:
    """Return a lab's recorder of user actions, creating it on first use."""
    with lab.lock:
        if lab._recorder is None:
            lab._recorder = Recorder(lab)
        return lab._recorder
