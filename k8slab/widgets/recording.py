"""Saving of a learner's terminal and live view actions in the notebook, through the front end."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.widgets.player import player_of


class RecordingFeed:
    """A feed that sends the notebook cells with a learner's recorded actions to the front end.

    Each cell is sent whenever it changes.
    """

    def __init__(self, lab: Any, send: Callable[[dict[str, Any]], None]) -> None:
        self._lab, self._send = lab, send
        self._cells: dict[str, dict[str, str]] = {}
        player_of(lab).attach(self)

    def refresh(self) -> None:
        """Send the changed `%%recorded` cells to the front end. The lab's update loop calls this."""
        # The lock also keeps two threads from sending two versions of a cell in the wrong order.
        if self._lab._cell_writer is not None and self._lab.lock.acquire(timeout=0.05):
            try:
                for cell in self._lab._cell_writer.changed():
                    self._cells[cell.id] = cell._asdict()
                    self._send({"recorded": [self._cells[cell.id]]})
            finally:
                self._lab.lock.release()

    def resend(self) -> None:
        """Send all `%%recorded` cells again, because a reloaded page has lost its unsaved ones."""
        with self._lab.lock:
            self._send({"recorded": list(self._cells.values())})

    def report(self, error: BaseException) -> None:
        """Ignore an error from the lab's update loop, because the live cluster view already shows it."""

    def close(self) -> None:
        """Unsubscribe from the lab's update loop."""
        player_of(self._lab).detach(self)
