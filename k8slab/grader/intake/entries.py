"""Files in a folder or zip: listed by name and size first, and extracted on demand."""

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
from k8slab.grader.intake.file_names import TOOL_FOLDERS, is_notebook, is_yaml
from k8slab.grader.reports.plaintext import clean
from k8slab.grader.submission import MAX_BYTES

#: Maximum number of files in a download. Even a large class with many files each has fewer.
MAX_ENTRIES = 200_000
#: Zip bomb limits. Notebooks full of plots compress about 10 to 1, so a large file that compresses over 100 to 1 was
#: crafted.
MAX_RATIO, MAX_DENSE_BYTES = 100, 64 * 2**20


class Broken(K8sLabError):
    """A file cannot be extracted from its zip. The message explains why to the learner."""


class Entry(NamedTuple):
    """A submitted file: its path in the download, size, modification time, and location on disk.

    ``member`` is its index in the zip ``file``, or -1 if ``file`` is the submitted file itself.
    """

    path: str
    size: int
    changed: float
    file: Path
    member: int = -1

    @property
    def name(self) -> str:
        """The last component of the path."""
        return self.path.rpartition("/")[2]


def is_zip(name: str) -> bool:
    """Return whether a file name ends in `.zip`."""
    return name.lower().endswith(".zip")


def listed(source: Path) -> list[Entry]:
    """Return the files in a folder or zip, sorted by path, or a single notebook or YAML file. Raises Broken."""
    if source.is_file() and (is_notebook(source.name) or is_yaml(source.name)):
        return [Entry(_tidy(source.name), source.stat().st_size, source.stat().st_mtime, source)]
    found = list(_in_folder(source) if source.is_dir() else _in_zip(source))
    return sorted(found, key=lambda entry: entry.path)


def _in_folder(folder: Path) -> Iterator[Entry]:
    number = 0
    for parent, folders, names in os.walk(folder):
        # Symbolic links to folders are listed but not followed.
        closed = [name for name in folders if name in TOOL_FOLDERS or os.path.islink(os.path.join(parent, name))]
        folders[:] = sorted(set(folders) - set(closed))
        for name in names + closed:
            path = Path(parent, name)
            info = path.lstat()
            number += 1
            if number > MAX_ENTRIES:
                raise Broken(f"it has more than {MAX_ENTRIES:,} files")
            yield Entry(_tidy(path.relative_to(folder).as_posix()), info.st_size, info.st_mtime, path)


def _in_zip(path: Path) -> Iterator[Entry]:
    with opened(path) as archive:
        closed, count = set[str](), 0
        for number, info in enumerate(archive.infolist()):
            parts = _tidy(info.filename).split("/")
            depth = next((depth for depth, part in enumerate(parts, 1) if part in TOOL_FOLDERS), 0)
            name = "/".join(parts[: depth or None])
            if not info.is_dir() and name not in closed:
                closed |= {name} if depth else set()
                if (count := count + 1) > MAX_ENTRIES:
                    raise Broken(f"it has more than {MAX_ENTRIES:,} files")
                changed = time.mktime((*info.date_time, 0, 0, -1)) if info.date_time[0] > 1980 else 0.0
                yield Entry(name, info.file_size, changed, path, number)


def opened(path: Path) -> zipfile.ZipFile:
    """Open a zip. Try UTF-8 for its names, because many programs use it without the flag. Raises Broken."""
    try:
        try:
            return zipfile.ZipFile(path, metadata_encoding="utf-8")
        except UnicodeDecodeError:
            return zipfile.ZipFile(path)
    except (zipfile.BadZipFile, OSError, ValueError, NotImplementedError) as error:
        raise Broken(f"it is not a whole zip ({error}): download or pack it again") from None


def _tidy(path: str) -> str:
    """Return a relative path without `..` components, in Unicode normal form NFC."""
    parts = unicodedata.normalize("NFC", path).replace("\\", "/").split("/")
    return "/".join(part for part in parts if part not in ("", ".", "..")) or "unnamed"


class Unpacking:
    """An extractor that writes zip entries to a folder on demand. Close it, or use it in ``with``."""

    def __init__(self, into: Path) -> None:
        self._into = into
        self._open: dict[Path, tuple[zipfile.ZipFile, list[zipfile.ZipInfo]]] = {}

    def __enter__(self) -> Unpacking:
        return self

    def __exit__(self, *_: object) -> None:
        for archive, _members in self._open.values():
            archive.close()

    def path(self, entry: Entry) -> Path:
        """Return a readable path for an entry, extracting it to its own folder if needed. Raises Broken."""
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
        # The learner chose the name, so keep only characters that every file system accepts.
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
