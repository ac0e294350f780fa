"""Zip and tar archives, read in small steps so that the caller can stop at a limit."""

from __future__ import annotations

import bz2
import gzip
import io
import lzma
import re
import struct
import tarfile
import time
import zipfile
import zlib
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.classroom.grader.intake.name_encoding import decode_path
from k8slab.errors import K8sLabError

#: Zip bomb limits. Notebooks full of plots compress about 10 to 1, so a large file that compresses over 100 to 1 was
#: crafted.
MAX_RATIO, MAX_DENSE_BYTES = 100, 64 * 2**20
#: The maximum sizes of a zip's list of files and of a tar's header, each of which Python parses in one step.
MAX_ZIP_DIRECTORY, MAX_TAR_HEADER = 64 * 2**20, 2**14
LINK = "it is a link, not an ordinary file: hand in the file itself"
UNSUPPORTED = "k8slab cannot unpack this kind of archive: replace it with a folder or an ordinary zip"
#: The errors that Python's libraries raise for a damaged archive.
DAMAGE = (
    *(zipfile.BadZipFile, tarfile.TarError, zlib.error, lzma.LZMAError, struct.error),
    *(EOFError, OSError, ValueError, OverflowError, IndexError, MemoryError, RecursionError, NotImplementedError),
)
_SUFFIX = re.compile(r"\.(zip|tar|tgz|tar(-\d+| ?\(\d+\))?\.(gz|bz2|xz)|rar|7z)\Z", re.IGNORECASE)
_IS_UTF8 = 0x800
_COMPRESSIONS: dict[bytes, Callable[[Path], Any]] = {b"\x1f\x8b": gzip.open, b"BZh": bz2.open, b"\xfd7zXZ": lzma.open}


class Broken(K8sLabError):
    """An archive or one of its files cannot be read. The message explains why to the learner."""


class Member(NamedTuple):
    """A file in an archive. ``is_recoded`` means that its name is not UTF-8, so the encoding is a guess."""

    number: int
    name: str
    size: int
    changed: float
    is_recoded: bool


def is_archive(name: str) -> bool:
    """Return whether a file name is that of an archive."""
    return bool(_SUFFIX.search(name))


def stem(name: str) -> str:
    """Return a file name without the suffix of an archive.

    >>> stem("a.b.tar.gz")
    'a.b'
    """
    return _SUFFIX.sub("", name)


class _ShortReads(io.BufferedReader):
    """A file that refuses to read more than ``limit`` bytes at once."""

    def __init__(self, path: Path, limit: int) -> None:
        super().__init__(io.FileIO(path))
        self._limit = limit

    def read(self, size: int | None = -1) -> bytes:
        if size and size > self._limit:
            raise Broken("its list of files is too long: hand in only your own files")
        return super().read(size)


class Zip:
    """An open zip. Its methods raise Broken, or one of the errors in `DAMAGE`."""

    def __init__(self, path: Path) -> None:
        self.file = _ShortReads(path, MAX_ZIP_DIRECTORY)
        try:
            self._archive = zipfile.ZipFile(self.file)
        except BaseException:
            self.file.close()
            raise

    def members(self) -> Iterator[Member]:
        """Yield all members. The name of a folder ends with a slash."""
        for number, info in enumerate(self._archive.infolist()):
            is_utf8 = info.flag_bits & _IS_UTF8
            raw = info.orig_filename.partition("\0")[0].encode("utf-8" if is_utf8 else "cp437")
            name = raw.decode() if is_utf8 else decode_path(raw)
            changed = time.mktime((*info.date_time, 0, 0, -1)) if info.date_time[0] > 1980 else 0.0
            yield Member(number, name, info.file_size, changed, name.encode() != raw)

    def chunks(self, number: int) -> Iterator[bytes]:
        """Yield the content of a member in pieces."""
        info = self._archive.infolist()[number]
        _refuse_bomb(info.compress_size, info.file_size)
        try:
            source: Any = self._archive.open(info)
        except NotImplementedError:
            raise Broken(UNSUPPORTED) from None
        except RuntimeError:
            raise Broken("its zip has a password: pack it again without one") from None
        # With bzip2 and LZMA, Python expands all input of a step at once, whatever size the zip declares.
        step = 2**20 if info.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED) else 64
        source.MIN_READ_SIZE = step
        with source:
            while chunk := source.read1(step):
                yield chunk


class Tar:
    """An open, uncompressed tar. Its methods raise Broken, or one of the errors in `DAMAGE`."""

    def __init__(self, path: Path) -> None:
        self.file = _ShortReads(path, MAX_TAR_HEADER)
        self._members: list[tarfile.TarInfo] = []

    def members(self) -> Iterator[Member]:
        """Yield all members. The name of a folder ends with a slash."""
        self.file.seek(0)
        self._members = []
        with tarfile.TarFile(fileobj=self.file, encoding="utf-8") as archive:
            for number, info in enumerate(archive):
                if info.size < 0:
                    raise tarfile.ReadError("a file has a negative size")
                self._members.append(info)
                name = decode_path(raw := info.name.encode("utf-8", "surrogateescape") + b"/" * info.isdir())
                yield Member(number, name, info.size, info.mtime, name.encode() != raw)

    def chunks(self, number: int) -> Iterator[bytes]:
        """Yield the content of a member in pieces."""
        info = self._members[number]
        if not info.isreg() or info.issparse():
            raise Broken(LINK)
        self.file.seek(info.offset_data)
        for left in range(info.size, 0, -MAX_TAR_HEADER):
            yield self.file.read(min(left, MAX_TAR_HEADER))


def open_archive(path: Path, store: Callable[[Iterator[bytes]], Path]) -> Zip | Tar:
    """Open an archive by its content, because people rename them. ``store`` writes a temporary file."""
    with path.open("rb") as file:
        start = file.read(262)
    if start.startswith((b"Rar!", b"7z\xbc\xaf")):
        raise Broken(UNSUPPORTED)
    for signature, opener in _COMPRESSIONS.items():
        if start.startswith(signature):
            return Tar(store(_decompressed(path, opener)))
    return Tar(path) if start.endswith(b"ustar") else Zip(path)


def _decompressed(path: Path, opener: Callable[[Path], Any]) -> Iterator[bytes]:
    with opener(path) as source:
        while chunk := source.read(2**20):
            _refuse_bomb(path.stat().st_size, source.tell())
            yield chunk


def _refuse_bomb(packed: int, unpacked: int) -> None:
    if unpacked > max(MAX_DENSE_BYTES, MAX_RATIO * packed):
        raise Broken(f"it would grow from {packed >> 10:,} KiB to at least {unpacked >> 20:,} MiB")
