"""A disk cache shared between runs, in the user's cache directory. Any entry may be missing.

They belong to this very program: with another version of it, of Python or of a library they are not found. Some hold
pickles, and who writes one can run code, as with Python's own ``.pyc`` files. So the folder must be one that nobody but
its user can write to; and what damaged a file does no harm.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import shutil
import stat
import struct
import sys
import zlib
from collections.abc import Iterator
from pathlib import Path

import msgspec

#: Files that are kept, and folders of other versions; a cluster takes two thirds of a megabyte.
MAX_FILES, MAX_OTHERS = 64, 2
#: Has the shelves alone: the oldest are removed, and other things lie beside it.
SHELVES = "shelves"
#: Tells a process that has no home of its own where the folder is.
VARIABLE = "K8SLAB_SHELF"
#: Before each content stands its checksum, which tells damage.
_SUM = struct.Struct("<I")


class Shelf:
    """Contents by key. No method raises OSError: what cannot be kept has to be made again."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def find(self, key: str) -> memoryview | None:
        """What was kept under this key, whole; else None."""
        path = self._path(key)
        with contextlib.suppress(OSError):
            if not _is_private(self.folder):
                return None
            kept = memoryview(path.read_bytes())
            content = kept[_SUM.size :]
            if len(kept) >= _SUM.size and _SUM.unpack_from(kept)[0] == zlib.crc32(content):
                # The oldest files go first, and this one is in use. A jailed process sets its time only by writing.
                with path.open("r+b") as file:
                    file.write(kept[: _SUM.size])
                return content
        return None

    def keep(self, key: str, content: bytes) -> None:
        """Keep a content under this key."""
        path = self._path(key)
        beside = path.with_suffix(f".{os.getpid()}")
        with contextlib.suppress(OSError):
            if not self.folder.is_dir():
                self.folder.mkdir(0o700, parents=True)
                _tidy(self.folder.parent, MAX_OTHERS + 1)
            if not _is_private(self.folder):
                return
            beside.write_bytes(_SUM.pack(zlib.crc32(content)) + content)
            beside.replace(path)
            _tidy(self.folder, MAX_FILES)

    def _path(self, key: str) -> Path:
        return self.folder / hashlib.sha256(key.encode()).hexdigest()


def usual() -> Shelf | None:
    """The shelf of this program in the user's cache folder (``XDG_CACHE_HOME``); None where there is no such."""
    base = os.environ.get("XDG_CACHE_HOME", "")
    with contextlib.suppress(OSError, RuntimeError):
        return Shelf(Path(base if os.path.isabs(base) else Path.home() / ".cache", "k8slab", SHELVES, _program()))
    return None


def given() -> Shelf | None:
    """The shelf that this process's environment names, if any."""
    folder = os.environ.get(VARIABLE)
    return Shelf(Path(folder)) if folder else None


def _program() -> str:
    """A name for this program as it is now, with its Python and the libraries beside it."""
    installed = Path(msgspec.__file__).parents[1]
    files = sorted(_files(str(Path(__file__).parents[2])))
    about = sys.version, str(installed), installed.stat().st_mtime_ns, files
    return hashlib.sha256(repr(about).encode()).hexdigest()[:32]


def _files(folder: str) -> Iterator[tuple[str, int, int]]:
    """Path, time of change and size of each file below a folder."""
    with os.scandir(folder) as entries:
        for entry in entries:
            if entry.is_file():
                about = entry.stat()
                yield entry.path, about.st_mtime_ns, about.st_size
            elif entry.name != "__pycache__":
                yield from _files(entry.path)


def _is_private(folder: Path) -> bool:
    """Whether this user owns a folder, and no one else can write to it."""
    about = folder.stat()
    return about.st_uid == os.geteuid() and not about.st_mode & (stat.S_IWGRP | stat.S_IWOTH)


def _tidy(folder: Path, most: int) -> None:
    """Remove what was not used for the longest time, until no more than ``most`` is left."""
    found = sorted(folder.iterdir(), key=lambda path: path.stat().st_mtime)
    for path in found[:-most]:
        if path.is_dir():
            shutil.rmtree(path, ignore_errors=True)
        else:
            path.unlink(missing_ok=True)
