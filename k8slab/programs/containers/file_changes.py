"""The net result of the writes to a container's files, cached so that a look applies only the new writes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.outcome import FOREVER


class FileChanges:
    """The files that were written or removed up to a lab time.

    Args:
        sources: the objects that hold the writes.
        counts: the numbers that change if one of these objects changes.

    >>> changes = FileChanges()
    >>> changes.add([(1, "/a", None), (2, "/b", "new")], until=5)
    >>> changes.applied_to({"/a": "old", "/c": "kept"})
    {'/c': 'kept', '/b': 'new'}
    """

    __slots__ = ("_counts", "_removed", "_sources", "_written", "until")

    def __init__(self, sources: tuple[object, ...] = (), counts: tuple[int, ...] = ()) -> None:
        self._sources, self._counts = sources, counts
        self._written: dict[str, Any] = {}
        self._removed: set[str] = set()
        self.until = -FOREVER

    def is_from(self, sources: tuple[object, ...], counts: tuple[int, ...]) -> bool:
        """Return whether the writes still come from the same unchanged objects."""
        return counts == self._counts and all(one is other for one, other in zip(sources, self._sources, strict=True))

    def add(self, writes: Iterable[tuple[int, str, Any]], until: int) -> None:
        """Apply the next writes, as (lab time, path, content). None removes a file."""
        for _, path, content in writes:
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
        changed.update((path, whole(content)) for path, content in self._written.items())
        return changed
