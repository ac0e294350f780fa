"""Transactions: changes since `BEGIN`, hidden from other clients until `COMMIT`."""

from __future__ import annotations

from typing import Any

from k8slab.runtime.exchange import Site
from k8slab.runtime.server_files import Disk

MOST = 8
"""Open transactions that a server keeps; older ones belong to clients that have gone."""


class Session(Disk):
    """A client's view of a server's files.

    Args:
        site: the server's.
        number: the client's connection; 0 for one that has none.
    """

    def __init__(self, site: Site, number: int) -> None:
        super().__init__(site.files)
        self.number, self.open = str(number), site.memory.setdefault("transactions", {})
        for path, text in self.changes.items():
            self.write(path, text)

    @property
    def begun(self) -> bool:
        """Whether a transaction is open."""
        return self.number in self.open

    @property
    def changes(self) -> dict[str, Any]:
        """What the open transaction has changed."""
        return dict(self.open[self.number]["writes"]) if self.begun else {}

    @property
    def failed(self) -> bool:
        """Whether a statement of the open transaction was refused."""
        return self.begun and bool(self.open[self.number]["failed"])

    def begin(self) -> None:
        """Open a transaction."""
        while len(self.open) >= MOST:
            del self.open[next(iter(self.open))]
        self.open[self.number] = {"writes": {}, "failed": False}

    def end(self, keep: bool) -> None:
        """Close the transaction, with what it has changed or without."""
        if self.begun:
            before = self.open.pop(self.number)
            if not keep or before["failed"]:
                self.writes = {}

    def settled(self, refused: bool = False) -> tuple[tuple[str, str | None], ...]:
        """What others shall see of the changes now: nothing while a transaction is open."""
        if not self.begun:
            return tuple(self.writes.items())
        self.open[self.number] = {"writes": dict(self.writes), "failed": refused or self.failed}
        return ()
