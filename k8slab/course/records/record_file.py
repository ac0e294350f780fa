"""A JSON file in the learner's `.k8slab/` folder that several kernels may update at once."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.base.i18n import N_, _

DAMAGED = N_(
    "The file {file} was damaged, so it was renamed to {copy}. To get your records back, import an exported zip. "
    "Delete {copy} when you no longer need it."
)
RECOVERED = N_(
    "The file {file} was damaged, so it was restored from its backup. Your latest result may be missing. "
    "The damaged file is kept as {copy}."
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


class _NewerFormatError(Exception):
    """The file has a format that this release does not know."""


class RecordFile:
    """A JSON object on disk. A damaged file is set aside, and its valid entries are merged with those of its backup.

    A missing file is not restored, because deleting it is how a learner starts again.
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
            table, is_damaged = self._load(storage.WorkFile(self.path, backup=True))
        except (OSError, _NewerFormatError):
            return {}
        if is_damaged:
            self.update(lambda _table: {})
        return table

    def update(self, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        """Store the entries that `change` returns for the current ones. A failure prints a warning."""
        try:
            # After another kernel's write, the change is applied again to that kernel's entries.
            while True:
                with suppress(storage.ConflictError):
                    return self._update(change)
        except _NewerFormatError:
            pass
        except OSError as error:
            print(_(NOT_SAVED).format(file=self.path, reason=error.strerror), file=sys.stderr)

    def _update(self, change: Callable[[dict[str, Any]], dict[str, Any]]) -> None:
        file = storage.WorkFile(self.path, backup=True)
        table, is_damaged = self._load(file)
        changed = table | change(table)
        content = f"{json.dumps(changed | {FORMAT_KEY: FORMAT}, indent=1, sort_keys=True)}\n".encode()
        if is_damaged:
            message = RECOVERED if self._backed_up(file) else DAMAGED
            print(_(message).format(file=self.path, copy=file.set_aside(content).name), file=sys.stderr)
        elif changed != table:
            if not table and file.backup:
                # The learner has started again, so the earlier records must not return.
                file.backup.unlink(missing_ok=True)
            file.write(content)

    def _load(self, file: storage.WorkFile) -> tuple[dict[str, Any], bool]:
        """Return the entries, and whether the file is damaged. Raises OSError and _NewerFormatError."""
        content = file.read()
        table, is_damaged = ({}, False) if content is None else self._parse(content)
        return (self._backed_up(file) | table if is_damaged else table), is_damaged

    def _backed_up(self, file: storage.WorkFile) -> dict[str, Any]:
        with suppress(OSError):
            return self._parse(file.backup.read_bytes())[0] if file.backup else {}
        return {}

    def _parse(self, content: bytes) -> tuple[dict[str, Any], bool]:
        """Return the valid entries, and whether there is anything else. Warn of a newer format, and raise."""
        try:
            found = json.loads(content)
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
