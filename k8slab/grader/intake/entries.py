"""What lies in a folder or a zip: listed by name and size first, unpacked only when it is wanted."""

from __future__ import annotations

import os
import re
import shutil
import tempfile
import time
import unicodedata
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from k8slab.errors import K8sLabError
from k8slab.grader.intake.junk import is_notebook
from k8slab.grader.reports.plaintext import clean
from k8slab.grader.submission import MAX_BYTES

#: A whole class with many files each stays below this; what has more is no download of submissions.
MAX_ENTRIES = 200_000
#: Notebooks full of plots shrink to a tenth; what shrinks to less than a hundredth and is large was made to be so.
MAX_RATIO, MAX_DENSE_BYTES = 100, 64 * 2**20


class Broken(K8sLabError):
    """A file cannot be taken out of its zip; the message says why, for the learner."""


class Entry(NamedTuple):
    """A file that was handed in: its path there, its size, when it was changed, and where it lies on this disk.

    ``member`` is its number within the zip ``file``; -1 says that ``file`` is the file itself.
    """

    path: str
    size: int
    changed: float
    file: Path
    member: int = -1

    @property
    def name(self) -> str:
        """The last part of its path."""
        return self.path.rpartition("/")[2]


def is_zip(name: str) -> bool:
    """Whether a file's name says that it is a zip."""
    return name.lower().endswith(".zip")


def listed(source: Path) -> list[Entry]:
    """All files in a folder or a zip, sorted by path; a notebook is alone. Raises Broken for anything else."""
    if source.is_file() and is_notebook(source.name):
        return [Entry(_tidy(source.name), source.stat().st_size, source.stat().st_mtime, source)]
    found = list(_in_folder(source) if source.is_dir() else _in_zip(source))
    return sorted(found, key=lambda entry: entry.path)


def _in_folder(folder: Path) -> Iterator[Entry]:
    number = 0
    for parent, folders, names in os.walk(folder):
        folders.sort()
        # Links to folders are not followed, but must not vanish.
        for name in names + [name for name in folders if os.path.islink(os.path.join(parent, name))]:
            path = Path(parent, name)
            info = path.lstat()
            number += 1
            if number > MAX_ENTRIES:
                raise Broken(f"it has more than {MAX_ENTRIES:,} files")
            yield Entry(_tidy(path.relative_to(folder).as_posix()), info.st_size, info.st_mtime, path)


def _in_zip(path: Path) -> Iterator[Entry]:
    with opened(path) as archive:
        members = archive.infolist()
        if len(members) > MAX_ENTRIES:
            raise Broken(f"it has more than {MAX_ENTRIES:,} files")
        for number, info in enumerate(members):
            if not info.is_dir():
                changed = time.mktime((*info.date_time, 0, 0, -1)) if info.date_time[0] > 1980 else 0.0
                yield Entry(_tidy(info.filename), info.file_size, changed, path, number)


def opened(path: Path) -> zipfile.ZipFile:
    """A zip with its names decoded: many programs write UTF-8 without saying so. Raises Broken."""
    try:
        try:
            return zipfile.ZipFile(path, metadata_encoding="utf-8")
        except UnicodeDecodeError:
            return zipfile.ZipFile(path)
    except (zipfile.BadZipFile, OSError, ValueError, NotImplementedError) as error:
        raise Broken(f"it is not a whole zip ({error}): download or pack it again") from None


def _tidy(path: str) -> str:
    """A path that stays within its folder, with letters composed as other systems write them."""
    parts = unicodedata.normalize("NFC", path).replace("\\", "/").split("/")
    return "/".join(part for part in parts if part not in ("", ".", "..")) or "unnamed"


class Unpacking:
    """Takes entries out of their zips into a folder, each once it is wanted. Close it, or use it with ``with``."""

    def __init__(self, into: Path) -> None:
        self._into = into
        self._open: dict[Path, tuple[zipfile.ZipFile, list[zipfile.ZipInfo]]] = {}

    def __enter__(self) -> Unpacking:
        return self

    def __exit__(self, *_: object) -> None:
        for archive, _members in self._open.values():
            archive.close()

    def path(self, entry: Entry) -> Path:
        """Where an entry can be read: itself, or taken out to a folder of its own. Raises Broken."""
        if entry.member < 0:
            if entry.file.is_symlink():
                raise Broken("it is a link, not an ordinary file: hand in the file itself")
            return entry.file
        if entry.file not in self._open:
            archive = opened(entry.file)
            self._open[entry.file] = archive, archive.infolist()
        archive, members = self._open[entry.file]
        info = members[entry.member]
        _refuse_bombs(info)
        # The name is the learner's: only characters that every disk takes are kept.
        name = re.sub(r"[^\w.@+-]+", "_", clean(entry.name))[-80:].lstrip(".") or "unnamed"
        target = Path(tempfile.mkdtemp(dir=self._into), name)
        try:
            with archive.open(info) as source, target.open("wb") as file:
                shutil.copyfileobj(source, file, 2**20)
        except (zipfile.BadZipFile, zlib.error, EOFError, OSError) as error:
            raise Broken(f"it is damaged inside its zip ({error}): hand it in again") from None
        except (RuntimeError, NotImplementedError):
            raise Broken("its zip has a password or an unusual compression: hand in the notebook itself") from None
        return target


def _refuse_bombs(info: zipfile.ZipInfo) -> None:
    if info.file_size > MAX_BYTES:
        raise Broken(f"it has {info.file_size >> 20:,} MiB unpacked, and the limit is {MAX_BYTES >> 20} MiB")
    if info.file_size > max(MAX_DENSE_BYTES, MAX_RATIO * info.compress_size):
        raise Broken(f"it would grow from {info.compress_size >> 10:,} KiB to {info.file_size >> 20:,} MiB")
