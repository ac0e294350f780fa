"""Submissions from cloud storage, and results to it: at every address that papermill has a handler for.

S3, Google's and Azure's storage take files of any kind (``buckets.py``). Other handlers read and write texts alone.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Collection, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import islice
from pathlib import Path, PurePosixPath
from typing import Any

from k8slab.errors import K8sLabError
from k8slab.grader import result_cache
from k8slab.grader.backends import buckets
from k8slab.grader.backends.buckets import Bucket, Stored
from k8slab.grader.backends.papermill_import import load_papermill
from k8slab.grader.intake.entries import is_zip

#: What a handler of texts reads as a file at once; anything else may be a folder.
TEXTS = frozenset({".cfg", ".csv", ".ipynb", ".json", ".md", ".py", ".sh", ".toml", ".txt", ".yaml", ".yml"})
MAX_FILES, MAX_DEPTH = 100_000, 6
#: Files under way at the same time: nearly all of each one's time is waiting.
AT_ONCE = 8
#: Letters at the end of a name that are kept: a disk takes 255 bytes.
MAX_NAME = 60
_UNFIT = re.compile(r'[\0\\<>:"|?*]' if os.name == "nt" else r"\0")


def is_address(place: str | Path) -> bool:
    """Whether this is no path on a disk.

    >>> is_address("s3://class/homework"), is_address("homework")
    (True, False)
    """
    return isinstance(place, str) and "://" in place


def without_token(address: str) -> str:
    """An address as it may be shown: what follows a question mark opens the storage to anybody.

    >>> without_token("abs://class.blob.core.windows.net/box/homework?sig=secret")
    'abs://class.blob.core.windows.net/box/homework'
    """
    return address.partition("?")[0]


def name_of(address: str) -> str:
    """The name of the folder or file at an address, as a disk takes it."""
    return _fit(without_token(address).rstrip("/").rpartition("/")[2])


def fetch(address: str, folder: Path) -> Path:
    """Copy all that is below an address, or the file at it, into ``folder``. Raises K8sLabError.

    Returns the folder; for a zip, that file in it. Files keep the times at which they were stored.
    """
    with _explained(address):
        bucket = _bucket(address)
        below = f"{bucket.key}/" if bucket.key else ""
        meant = (one for one in bucket.files() if one.key.startswith(below) or one.key == bucket.key)
        found = _without_folders(list(islice(meant, MAX_FILES + 1)))
        if not found or len(found) > MAX_FILES:
            raise K8sLabError(f"it has more than {MAX_FILES:,} files" if found else "there is no such file or folder")
        paths = _places([one.key for one in found], below, folder)
        _copy(bucket, bucket.read, paths)
    for one in found:
        if one.changed:
            os.utime(paths[one.key], (one.changed, one.changed))
    return paths[bucket.key] if is_zip(bucket.key) and bucket.key in paths else folder


def _without_folders(found: list[Stored]) -> list[Stored]:
    """Storages have no folders, but their consoles write empty files that stand for them."""
    folders = {str(parent) for one in found for parent in PurePosixPath(one.key).parents}
    return [one for one in found if not one.key.endswith("/") and one.key not in folders]


def _places(keys: list[str], below: str, folder: Path) -> dict[str, Path]:
    """A place of its own within ``folder`` for each file, whatever its name is; its folders are made."""
    places: dict[str, Path] = {}
    for key in keys:
        name = key.removeprefix(below) if key.startswith(below) else key.rpartition("/")[2]
        path = folder.joinpath(*map(_fit, filter(None, name.split("/"))))
        path.parent.mkdir(parents=True, exist_ok=True)
        while path.exists():
            path = path.with_name(f"_{path.name}")
        path.touch()
        places[key] = path
    return places


def _fit(name: str) -> str:
    """A part of a path as a disk takes it, which leads nowhere else."""
    name = _UNFIT.sub("_", name) if name.strip(".") else "_"
    return name if len(name.encode(errors="replace")) <= 4 * MAX_NAME else name[-MAX_NAME:]


def send(grades: Path, address: str, but: Collection[str] = ()) -> str:
    """Copy a folder of grades to an address, ``but`` for some files; returns a line on it. Raises K8sLabError."""
    names = {path.relative_to(grades).as_posix(): path for path in sorted(grades.rglob("*")) if path.is_file()}
    files = {
        name: path for name, path in names.items() if not name.startswith(f"{result_cache.FOLDER}/") and name not in but
    }
    with _explained(address):
        bucket = _bucket(address)
        sent = {name: path for name, path in files.items() if not isinstance(bucket, _Texts) or _is_text(path)}
        _copy(bucket, bucket.write, {f"{bucket.key}/{name}".lstrip("/"): path for name, path in sent.items()})
    left = len(files) - len(sent)
    rest = f"; {left} binary files remain only in {grades}" if left else ""
    return f"sent {len(sent)} files to {without_token(address)}{rest}"


def _is_text(path: Path) -> bool:
    try:
        path.read_text(encoding="utf-8")
    except UnicodeDecodeError:
        return False
    return True


def _copy(bucket: Bucket, copy: Callable[[str, Path], None], files: Mapping[str, Path]) -> None:
    """Copy several at a time, where the library is known to bear that; the first failure ends it."""
    with ThreadPoolExecutor(1 if isinstance(bucket, _Texts) else AT_ONCE) as pool:
        list(pool.map(copy, files, files.values()))


def _bucket(address: str) -> Bucket:
    load_papermill()
    from papermill import iorw

    handler = iorw.papermill_io.get_handler(address)
    kind = handler if isinstance(handler, type) else type(handler)
    if kind is iorw.LocalHandler:
        raise K8sLabError(
            "papermill does not support this storage; it supports s3://, gs://, abs://, adl:// and hdfs://"
        )
    ways: dict[type, Callable[[str], Bucket]]
    ways = {iorw.S3Handler: buckets.S3, iorw.GCSHandler: buckets.Google, iorw.ABSHandler: buckets.Azure}
    return ways[kind](address) if kind in ways else _Texts(address, handler)


class _Texts:
    """Any other storage, through papermill's handler for it."""

    def __init__(self, address: str, handler: Any) -> None:
        plain, mark, token = address.partition("?")
        scheme, _, key = plain.partition("://")
        self._scheme, self._token, self._handler = f"{scheme}://", mark + token, handler
        self.key = key.rstrip("/")

    def files(self) -> Iterator[Stored]:
        return self._below(self.key, MAX_DEPTH)

    def _below(self, key: str, depth: int) -> Iterator[Stored]:
        if PurePosixPath(key).suffix.lower() in TEXTS:
            yield Stored(key, 0.0)
        elif depth:
            for entry in self._handler.listdir(self._address(f"{key}/")):
                # Some list whole addresses, some paths; a file may be listed as its own content.
                inner = without_token(str(entry)).removeprefix(self._scheme).rstrip("/")
                yield from self._below(inner, depth - 1) if inner != key else ()

    def read(self, key: str, path: Path) -> None:
        text = self._handler.read(self._address(key))
        path.write_bytes(text if isinstance(text, bytes) else text.encode("utf-8", "surrogateescape"))

    def write(self, key: str, path: Path) -> None:
        self._handler.write(path.read_bytes().decode(), self._address(key))

    def _address(self, key: str) -> str:
        return self._scheme + key + self._token


@contextmanager
def _explained(address: str) -> Iterator[None]:
    """Say what is wrong in a line, whichever library it comes from."""
    try:
        yield
    except Exception as error:
        from papermill.exceptions import PapermillException

        name = "" if isinstance(error, (K8sLabError, PapermillException)) else f"{type(error).__name__}: "
        said = str(error).strip().partition("\n")[0]
        token = address.partition("?")[2]
        raise K8sLabError(f"{without_token(address)}: {name}{said.replace(token, '...') if token else said}") from None
