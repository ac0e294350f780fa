"""A file that a user changes over time, with protection from a second writer and a backup."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from typing import TypeVar

from k8slab.base.storage.files import (
    flush,
    is_stream,
    real_path,
    rename,
    temporary_file,
    temporary_path,
    write,
)
from k8slab.base.storage.locks import STALE_LOCK, ConflictError, locked
from k8slab.errors import K8sLabError

T = TypeVar("T")
_NO_FILE = object()


def _digest(content: bytes) -> object:
    return hashlib.sha256(content).digest()


class WorkFile:
    """A file of a user's work, with the version that this object last read or wrote.

    Args:
        path: the file.
        backup: keep the version before the last write, as ``a.backup.txt`` for ``a.txt``.
        fingerprint: a function that returns equal values for contents that hold the same work.
    """

    def __init__(self, path: Path, *, backup: bool = False, fingerprint: Callable[[bytes], object] = _digest) -> None:
        self.path = path if is_stream(path) else real_path(path)
        self.backup = self.path.with_suffix(f".backup{self.path.suffix}") if backup else None
        self._fingerprint = fingerprint
        #: The fingerprint of the last content that was read or written, or `_NO_FILE`.
        self._known: object = _NO_FILE

    def read(self) -> bytes | None:
        """Return the content, or None if the file is missing. The next write may replace it. Raises OSError."""
        content = _content(self.path)
        self._known = _NO_FILE if content is None else self._fingerprint(content)
        return content

    def recover(self, parse: Callable[[bytes], T], *others: Path) -> tuple[T, Path] | None:
        """Replace a damaged file with the first intact one among its backup and ``others``.

        Returns what ``parse`` made of it and the new name of the damaged file, or None if nothing is intact.
        ``parse`` raises K8sLabError or ValueError for damaged content. Raises the errors of `set_aside`.
        """
        for source in filter(None, (self.backup, *others)):
            try:
                content = source.read_bytes()
                parsed = parse(content)
            except (OSError, K8sLabError, ValueError):
                continue
            return parsed, self.set_aside(content)
        return None

    def set_aside(self, content: bytes) -> Path:
        """Replace a damaged file, and return the name under which it is kept. The backup stays.

        Raises ConflictError if another writer has replaced the file since it was read, or OSError.
        """
        with self._replacing(content) as found:
            if found is not None and self._known is not _NO_FILE and self._fingerprint(found) != self._known:
                raise self._conflict()
            _link(self.path, copy := free_name(self.path, "damaged"))
        return copy

    def write(self, content: bytes) -> None:
        """Replace the file. Raises ConflictError if another writer has changed it, or OSError. It is then unchanged."""
        self._write(content, may_displace=False)

    def overwrite(self, content: bytes) -> Path | None:
        """Replace the file. If another writer has changed it, keep that version and return its path. Raises OSError."""
        return self._write(content, may_displace=True)

    def _write(self, content: bytes, may_displace: bool) -> Path | None:
        if is_stream(self.path):
            write(self.path, content)
            return None
        copy = None
        with self._replacing(content) as found:
            if found is not None and found != content:
                if self._fingerprint(found) != self._known:
                    if not may_displace:
                        raise self._conflict()
                    # If the rename fails, a hard link would follow a later write in place, so this is a real copy.
                    _copy(self.path, copy := free_name(self.path, "conflict"))
                elif self.backup:
                    _link(self.path, self.backup)
        return copy

    @contextmanager
    def _replacing(self, content: bytes) -> Iterator[bytes | None]:
        """Yield the current content while other writers wait, and then replace it."""
        with temporary_file(self.path, content) as temporary, locked(self.path):
            yield _content(self.path)
            # Another writer would take the lock during a longer wait.
            rename(temporary, self.path, patience=0.8 * STALE_LOCK)
        self._known = self._fingerprint(content)
        flush(self.path.parent)

    def _conflict(self) -> ConflictError:
        return ConflictError(f"another program has changed {self.path}")


def free_name(path: Path, label: str) -> Path:
    """Return an unused path beside a file: ``a.LABEL.txt`` for ``a.txt``, or else ``a.LABEL2.txt``, and so on."""
    names = (path.with_suffix(f".{label}{number if number > 1 else ''}{path.suffix}") for number in count(1))
    return next(name for name in names if not os.path.lexists(name))


def _content(path: Path) -> bytes | None:
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return None


def _link(source: Path, target: Path) -> None:
    """Give a file's content a second name, atomically. A hard link needs no space, but not every system has them."""
    with temporary_path(source.parent, target) as temporary:
        try:
            os.link(source, temporary)
        except (OSError, AttributeError):
            _copy(source, target)
        else:
            rename(temporary, target)


def _copy(source: Path, target: Path) -> None:
    with temporary_file(source, source.read_bytes()) as copy:
        rename(copy, target)
