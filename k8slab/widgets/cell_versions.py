"""The versions of `%%recorded` cells that a kernel knows. Any other version in its notebook is newer work."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

#: A `RecordedCell` of `frontend/src/extension/dock/connection.ts`.
Cell = dict[str, Any]


class CellVersions:
    """The versions of `%%recorded` cells that this kernel has written, or found in its notebook at the start."""

    def __init__(self) -> None:
        self._latest: dict[str, Cell] = {}
        self._hashes: set[int] = set()

    def add(self, cells: Iterable[Cell]) -> None:
        """Note these versions as the latest ones."""
        for cell in cells:
            self._latest[cell["id"]] = {**cell, "initial": False}
            self._hashes.add(hash(cell["source"]))

    def conflict(self, cells: Iterable[Cell], is_applied: Callable[[str], bool]) -> dict[str, Any] | None:
        """Return the IDs of a notebook's unknown cells and the kernel's own cells; None if all cells are known.

        ``is_applied`` tells whether the kernel's current state includes the cell with an ID.
        """
        cells = list(cells)
        # The learner has pasted such a cell and run it.
        self.add([cell for cell in cells if cell["id"] not in self._latest and is_applied(cell["id"])])
        unknown = [cell["id"] for cell in cells if hash(cell["source"]) not in self._hashes]
        own = [cell for cell in list(self._latest.values()) if is_applied(cell["id"])]
        return {"unknown": unknown, "cells": own} if unknown else None
