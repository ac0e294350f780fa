"""The files of a process over time: their content at a lab time, and the writes that have led to it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.programs.containers.execution import Execution
from k8slab.programs.runtime.appended_files import after_write, appended_text, whole
from k8slab.programs.runtime.outcome import FOREVER

with lazy_imports(globals()):
    from k8slab.programs.containers.file_changes import FileChanges


class FileHistory(Execution):
    """A process whose files can be read at any lab time."""

    __slots__ = ()
    neighbour: FileHistory | None

    def files_at(self, now: int) -> dict[str, str]:
        """Return the file system at lab time `now`."""
        if self.script is None and self.neighbour is not None:
            return self.neighbour.files_at(now)
        files = self.image_files()
        if self.script is None and not self.outside and self.shared is None:
            return files
        self.effects("file", now, since=now)  # The scripts run first, because a new run invalidates the cache.
        sources = self._selected[0], self.outside
        counts = len(self.outside), self.shared.generation if self.shared is not None else 0
        changes = self._file_changes
        if changes is None or changes.until > now or not changes.is_from(sources, counts):
            changes = self._file_changes = FileChanges(sources, counts, self.started)
        changes.add(self.effects("file", now, changes.until), now)
        return changes.applied_to(files)

    def versions(self, path: str, until: int) -> list[tuple[int, str | None]]:
        """Return each version of a file since the start, with its time in Unix microseconds. None means removed."""
        found = [(self.wall, self.image_files().get(path))]
        for at, name, text in self.effects("file", until):
            if name == path:
                content = after_write(found[-1][1] or "", text) if at > self.started else whole(text)
                found.append((self.wall + at - self.started, content))
        return found

    def last_writes(self, path: str, now: int) -> Iterator[tuple[int, str | None]]:
        """Yield the lab time of each write to a file, the newest first, with the text that it appended or None."""
        until, period = now, SECOND
        while until >= self.started and self.running is None:
            for at, name, text in reversed(self.effects("file", until, until - period)):
                # An external write of the moment `until` is stamped a microsecond later, so two periods have it.
                if name == path and (at <= until or until == now):
                    yield at, appended_text(text)
            until, period = until - period, 2 * period

    def own_writes(self, until: int, since: int = -FOREVER) -> list[tuple[int, Any, Any]]:
        """Return the script's writes and direct external writes to the container, as (lab time, path, text)."""
        return self._with_outside(self._own_effects("file", until, since), until, since)

    def written_so_far(self) -> list[tuple[int, str, Any]]:
        """Return what the script has written so far in its current run, as (lab time, path, text)."""
        told = self._point[1] if self._point is not None else []
        effects = self.running.effects if self.running is not None else []
        return [(self.started + at, path, text) for at, kind, path, text in (*told, *effects) if kind == "file"]
