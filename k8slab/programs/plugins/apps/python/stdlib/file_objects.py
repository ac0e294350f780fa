"""File objects for scripts."""

from __future__ import annotations

import io
from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.limits import Bulk, Unfollowed
from k8slab.programs.plugins.commands.unix.stress import take

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

DISK_SPEED = 500
"""The simulated write speed, in bytes per microsecond."""
NUMBERS = {
    "No such file or directory": 2, "Permission denied": 13, "File exists": 17, "Not a directory": 20,
    "Is a directory": 21, "Read-only file system": 30,
}  # fmt: skip


def refused(reason: str, path: Any) -> OSError:
    """Return the OSError for a system error message and a path."""
    return OSError(NUMBERS.get(reason, 1), reason, str(path))


class File:
    """An open file. What is written reaches the file system when it is flushed or closed."""

    ATTRIBUTES = frozenset(
        "read readline readlines write writelines close flush name mode closed seek tell truncate fileno".split()
    )

    def __init__(self, session: Session, path: str, mode: str) -> None:
        self.session, self.name, self.mode, self.closed = session, path, mode, False
        self._unsaved, self._bulk, self.at_once = False, 0, False
        text = session.read(path) if "w" not in mode and ("a" not in mode or session.exists(path)) else ""
        self._data, self._known = io.StringIO(text), len(text)
        if "a" in mode:
            self._data.seek(0, 2)
        if "r" not in mode:
            self._unsaved = True
            self.flush()

    def __del__(self) -> None:
        """Flush unsaved data, as `open(...).write(...)` expects. A script that was stopped writes nothing more."""
        if self._unsaved and not self.session.over:
            with suppress(OSError, Unfollowed):
                self.flush()

    def _text(self, text: str) -> Any:
        return text.encode("utf-8", "surrogateescape") if "b" in self.mode else text

    def _catch_up(self) -> None:
        """At the end of a read-only file, load any data that other processes have appended since."""
        at = self._data.tell()
        if "r" in self.mode and "+" not in self.mode and at >= self._known and self.session.exists(self.name):
            self._known = len(text := self.session.read(self.name))
            if self._known > at:
                self._data = io.StringIO(text)
                self._data.seek(at)

    def read(self, size: int = -1) -> Any:
        """Read up to `size` characters, or the rest of the file."""
        self._catch_up()
        return self._text(self._data.read(size))

    def readline(self) -> Any:
        """Read one line."""
        self._catch_up()
        return self._text(self._data.readline())

    def readlines(self) -> list[Any]:
        """Read all remaining lines."""
        return list(self)

    def __next__(self) -> Any:
        if not (line := self.readline()):
            raise StopIteration
        return line

    def __iter__(self) -> Iterator[Any]:
        self._catch_up()
        return (self._text(line) for line in self._data)

    def write(self, text: Any) -> int:
        """Write text."""
        if "r" in self.mode and "+" not in self.mode:
            raise io.UnsupportedOperation("not writable")
        if self.closed:
            raise ValueError("I/O operation on closed file.")
        kind = text.kind if isinstance(text, Bulk) else type(text)
        if "b" in self.mode and not issubclass(kind, bytes | bytearray):
            raise TypeError(f"a bytes-like object is required, not '{kind.__name__}'")
        if "b" not in self.mode and not issubclass(kind, str):
            raise TypeError(f"write() argument must be str, not {kind.__name__}")
        if isinstance(text, Bulk) or self._bulk:
            self._fill(len(text))
        else:
            self._data.write(text if isinstance(text, str) else text.decode("utf-8", "surrogateescape"))
            self.session.meter.made(self._data)
            self._unsaved = True
            if self.at_once:
                self.flush()
        return len(text)

    def _fill(self, more: int) -> None:
        """Grow the file by bytes that are counted but not stored. Raises OSError if the disk is full."""
        shell = self.session.shell
        shell.tick()
        self._unsaved, self._bulk = False, more + max(self._data.tell(), shell.files.stat(shell.path(self.name)).size)
        if take(shell, self.name, self._bulk, is_written=False) < self._bulk:
            raise OSError(28, "No space left on device")
        self.session.spend(more // DISK_SPEED)

    def writelines(self, lines: Any) -> None:
        """Write several strings."""
        for line in lines:
            self.write(line)

    def seek(self, position: int, whence: int = 0) -> int:
        """Move to a position in the file."""
        return self._data.seek(position, whence)

    def tell(self) -> int:
        """Return the current position."""
        return self._data.tell()

    def truncate(self, size: int | None = None) -> int:
        """Truncate the file at `size`, by default at the current position."""
        self._unsaved = True
        return self._data.truncate(size)

    def fileno(self) -> int:
        """Return the file descriptor, which is always 3."""
        return 3

    @property
    def _is_large(self) -> bool:
        return bool(self.session.shell.files.stat(self.session.shell.path(self.name)).size)

    def flush(self) -> None:
        """Write the buffered data to the file system."""
        unsaved, self._unsaved = self._unsaved, False
        if not unsaved or ("a" in self.mode and self._is_large):
            return
        appended = max(len(self._data.getvalue()) - self._known, 0) if "a" in self.mode else None
        # Append after any data that other processes have written meanwhile.
        if "a" in self.mode and self.session.exists(self.name):
            text = self.session.read(self.name) + self._data.getvalue()[self._known :]
            self._data, self._known = io.StringIO(text), len(text)
            self._data.seek(0, 2)
        self._known = len(text := self._data.getvalue())
        self.session.store(self.name, text, appended)

    def close(self) -> None:
        """Flush and close the file."""
        if not self.closed:
            self.closed = True
            self.flush()

    def __enter__(self) -> File:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()
