"""Passes a lab's recorded terminal and board actions to the page, which stores them in the notebook."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.widgets.player import player_of


class RecordingFeed:
    """Listens to a lab's player, and sends each recorded cell whenever it changes."""

    def __init__(self, lab: Any, send: Callable[[dict[str, Any]], None]) -> None:
        self._lab, self._send = lab, send
        self._cells: dict[str, dict[str, str]] = {}
        player_of(lab).attach(self)

    def refresh(self) -> None:
        """Send the cells that have changed (called by the player)."""
        # The lock also keeps two threads from sending two versions of a cell in the wrong order.
        if self._lab._recorder is not None and self._lab.lock.acquire(timeout=0.05):
            try:
                for cell in self._lab._recorder.changed():
                    self._cells[cell.id] = cell._asdict()
                    self._send({"recorded": [self._cells[cell.id]]})
            finally:
                self._lab.lock.release()

    def resend(self) -> None:
        """Send all cells, because a page that was reloaded has lost those that it had not saved."""
        with self._lab.lock:
            self._send({"recorded": list(self._cells.values())})

    def report(self, error: BaseException) -> None:
        """Ignore an error of the player: the board shows it."""

    def close(self) -> None:
        """Stop listening."""
        player_of(self._lab).detach(self)
