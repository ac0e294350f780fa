"""The net result of the writes to a container's files, cached so that a look applies only the new writes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from k8slab.programs.runtime.appended_files import appended_text, whole
from k8slab.programs.runtime.outcome import FOREVER


class FileChanges:
    """The files that were written or removed up to a lab time.

    Args:
        sources: the objects that hold the writes.
        counts: the numbers that change if one of these objects changes.
        started: the lab time of the container's start.

    >>> changes = FileChanges()
    >>> changes.add([(1, "/a", None), (2, "/b", "new")], until=5)
    >>> changes.applied_to({"/a": "old", "/c": "kept"})
    {'/c': 'kept', '/b': 'new'}
    """

    __slots__ = ("_appended", "_counts", "_removed", "_sources", "_started", "_written", "until")

    def __init__(self, sources: tuple[object, ...] = (), counts: tuple[int, ...] = (), started: int = -FOREVER) -> None:
        self._sources, self._counts, self._started = sources, counts, started
        self._written: dict[str, Any] = {}
        self._removed: set[str] = set()
        self._appended: dict[str, list[str]] = {}
        self.until = -FOREVER

    def is_from(self, sources: tuple[object, ...], counts: tuple[int, ...]) -> bool:
        """Return whether the writes still come from the same unchanged objects."""
        return counts == self._counts and all(one is other for one, other in zip(sources, self._sources, strict=True))

    def add(self, writes: Iterable[tuple[int, str, Any]], until: int) -> None:
        """Apply the next writes, as (lab time, path, content). None removes a file.

        An append keeps what others have appended, unless it precedes the start: the initial files may already have it.
        """
        for at, path, content in writes:
            if at > self._started and (suffix := appended_text(content)) is not None:
                self._appended.setdefault(path, []).append(suffix)
                self._written.setdefault(path, None)  # Files stay in the order of their first writes.
                continue
            self._appended.pop(path, None)
            if content is None:
                self._written.pop(path, None)
                self._removed.add(path)
            else:
                self._written[path] = content
        self.until = until

    def applied_to(self, files: Mapping[str, str]) -> dict[str, str]:
        """Return a copy of a file system with the changes."""
        changed = dict(files)
        for path in self._removed:
            changed.pop(path, None)
        for path, content in self._written.items():
            changed[path] = changed.get(path, "") if content is None else whole(content)
        for path, parts in self._appended.items():
            parts[:] = ["".join(parts)]
            changed[path] += parts[0]
        return changed
