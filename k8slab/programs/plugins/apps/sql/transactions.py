"""Transactions: changes since `BEGIN`, hidden from other clients until `COMMIT`."""

from __future__ import annotations

from typing import Any

from k8slab.programs.runtime.exchange import Site
from k8slab.programs.runtime.server_files import Disk

MOST = 8
"""The maximum number of open transactions per server. Older ones belong to disconnected clients."""


class Session(Disk):
    """A client's view of a server's files.

    Args:
        site: the server's site.
        number: the client's connection ID, or 0 if it has none.
    """

    def __init__(self, site: Site, number: int) -> None:
        super().__init__(site.files)
        self.number, self.open = str(number), site.memory.setdefault("transactions", {})
        for path, text in self.changes.items():
            self.write(path, text)

    @property
    def begun(self) -> bool:
        """True if a transaction is open."""
        return self.number in self.open

    @property
    def changes(self) -> dict[str, Any]:
        """The open transaction's uncommitted writes."""
        return dict(self.open[self.number]["writes"]) if self.begun else {}

    @property
    def failed(self) -> bool:
        """True if a statement in the open transaction failed."""
        return self.begun and bool(self.open[self.number]["failed"])

    def begin(self) -> None:
        """Open a transaction."""
        while len(self.open) >= MOST:
            del self.open[next(iter(self.open))]
        self.open[self.number] = {"writes": {}, "failed": False}

    def end(self, keep: bool) -> None:
        """End the transaction. Commit it if `keep` is true and it has not failed, and otherwise roll it back."""
        if self.begun:
            before = self.open.pop(self.number)
            if not keep or before["failed"]:
                self.writes = {}

    def settled(self, refused: bool = False) -> tuple[tuple[str, str | None], ...]:
        """Return the writes that other clients should see now, which are none while a transaction is open."""
        if not self.begun:
            return tuple(self.writes.items())
        self.open[self.number] = {"writes": dict(self.writes), "failed": refused or self.failed}
        return ()
