"""A JSON file in the learner's `.k8slab/` folder that several kernels may update at once."""

from __future__ import annotations

import json
import sys
import time  # noqa: TID251 - a lock expires in real time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Any

from k8slab.course.records.atomic_write import write_atomically
from k8slab.i18n import N_, _

DAMAGED = N_(
    "The file {file} was damaged, so it was renamed to {copy}. To get your records back, import an exported zip. "
    "Delete {copy} when you no longer need it."
)
NOT_SAVED = N_(
    "Your progress was not saved in {file}: {reason}. Make sure that the folder is writable and the disk has free "
    "space, and run the cell again."
)
NEWER = N_(
    "The file {file} was written by a newer version of k8slab. Upgrade k8slab to see your progress and to save more. "
    "The file has not been changed."
)
#: The key of the format number, and the number that this release reads and writes. A file without one has format 1.
#: `frontend/src/record-format.ts` has the same values.
FORMAT_KEY, FORMAT = "$format", 1
#: A lock that is this many seconds old was left by a kernel that stopped while it was writing.
STALE = 3.0
_PAUSE = 0.01


class _NewerFormatError(Exception):
    """The file has a format that this release does not know."""


class RecordFile:
    """A JSON object on disk. A damaged file is renamed, never overwritten, and its valid entries are kept.

    A file with a newer format counts as empty and is never changed.

    Args:
        path: the file.
        kind: the type of each value in the object.
    """

    def __init__(self, path: Path, kind: type) -> None:
        self.path, self.kind = path, kind
        self._has_warned = False

    def read(self) -> dict[str, Any]:
        """Return the entries; none if the file is missing or cannot be read."""
        try:
            table, is_damaged = self._load()
        except (OSError, _NewerFormatError):
            return {}
        if is_damaged:
            self.update(lambda _table: {})
        return table

    def update(self, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        """Store the entries that `change` returns for the current ones. A failure prints a warning."""
        try:
            with self._locked():
                table, is_damaged = self._load()
                changed = table | change(table)
                if is_damaged:
                    self._set_aside()
                if is_damaged or changed != table:
                    self._write(changed)
        except _NewerFormatError:
            pass
        except OSError as error:
            print(_(NOT_SAVED).format(file=self.path, reason=error.strerror), file=sys.stderr)

    def _write(self, table: dict[str, Any]) -> None:
        text = json.dumps(table | {FORMAT_KEY: FORMAT}, indent=1, sort_keys=True)
        write_atomically(self.path, f"{text}\n".encode())

    def _load(self) -> tuple[dict[str, Any], bool]:
        """Return the valid entries, and whether the file holds anything else. Warn of a newer format, and raise."""
        try:
            found = json.loads(self.path.read_bytes())
        except FileNotFoundError:
            return {}, False
        except (ValueError, RecursionError):
            return {}, True
        if not isinstance(found, dict):
            return {}, True
        number = found.pop(FORMAT_KEY, FORMAT)
        if isinstance(number, int | float) and number > FORMAT:
            if not self._has_warned:
                print(_(NEWER).format(file=self.path), file=sys.stderr)
            self._has_warned = True
            raise _NewerFormatError
        table = {name: value for name, value in found.items() if isinstance(value, self.kind)}
        return table, number != FORMAT or len(table) < len(found)

    def _set_aside(self) -> None:
        names = (self.path.with_suffix(f".damaged{number if number > 1 else ''}.json") for number in count(1))
        copy = next(name for name in names if not name.exists())
        self.path.rename(copy)
        print(_(DAMAGED).format(file=self.path, copy=copy.name), file=sys.stderr)

    @contextmanager
    def _locked(self) -> Iterator[None]:
        """Hold a lock, which is a directory because browsers have no file locks."""
        lock = self.path.with_suffix(".lock")
        for _attempt in range(int(2 * STALE / _PAUSE)):
            try:
                lock.mkdir()
                break
            except FileExistsError:
                with suppress(FileNotFoundError):
                    if time.time() - lock.stat().st_mtime > STALE:
                        lock.rmdir()
                time.sleep(_PAUSE)
        try:
            yield
        finally:
            with suppress(OSError):
                lock.rmdir()
