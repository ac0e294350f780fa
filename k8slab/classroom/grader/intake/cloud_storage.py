"""Download of submissions from cloud storage and upload of results, for any URL that papermill has a handler for.

S3, Google Cloud Storage and Azure accept files of any type (``buckets.py``). Other handlers read and write only text.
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

from k8slab.base.storage import is_temporary
from k8slab.classroom.grader.intake import buckets
from k8slab.classroom.grader.intake.archives import is_archive
from k8slab.classroom.grader.intake.buckets import Bucket, Stored
from k8slab.classroom.grader.workers.papermill_import import load_papermill
from k8slab.errors import K8sLabError

#: The suffixes that mark an entry as a file for a text handler. Any other entry may be a folder.
TEXTS = frozenset({".cfg", ".csv", ".ipynb", ".json", ".md", ".py", ".sh", ".toml", ".txt", ".yaml", ".yml"})
MAX_FILES, MAX_DEPTH = 100_000, 6
#: The number of parallel transfers. Each one spends most of its time waiting.
AT_ONCE = 8
#: The number of trailing characters kept from a long file name. File systems allow 255 bytes.
MAX_NAME = 60
_UNFIT = re.compile(r'[\0\\<>:"|?*]' if os.name == "nt" else r"\0")


def is_address(place: str | Path) -> bool:
    """Return whether a location is a URL rather than a local path.

    >>> is_address("s3://class/homework"), is_address("homework")
    (True, False)
    """
    return isinstance(place, str) and "://" in place


def without_token(address: str) -> str:
    """Return a URL without its query string, which may hold an access token, so that it is safe to display.

    >>> without_token("abs://class.blob.core.windows.net/box/homework?sig=secret")
    'abs://class.blob.core.windows.net/box/homework'
    """
    return address.partition("?")[0]


def name_of(address: str) -> str:
    """Return the last part of a URL's path as a valid local file name."""
    return _fit(without_token(address).rstrip("/").rpartition("/")[2])


def fetch(address: str, folder: Path) -> Path:
    """Download the file at a URL, or all files below it, into ``folder``. Raises K8sLabError.

    Returns the folder, or the downloaded file if the URL names a zip file. Modification times are preserved.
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
    return paths[bucket.key] if is_archive(bucket.key) and bucket.key in paths else folder


def _without_folders(found: list[Stored]) -> list[Stored]:
    """Drop the empty files that cloud consoles create as placeholders for folders."""
    folders = {str(parent) for one in found for parent in PurePosixPath(one.key).parents}
    return [one for one in found if not one.key.endswith("/") and one.key not in folders]


def _places(keys: list[str], below: str, folder: Path) -> dict[str, Path]:
    """Return a unique, safe path inside ``folder`` for each key, and create its parent folders."""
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
    """Sanitize a path component, so that it is a valid file name and cannot escape its folder."""
    name = _UNFIT.sub("_", name) if name.strip(".") else "_"
    return name if len(name.encode(errors="replace")) <= 4 * MAX_NAME else name[-MAX_NAME:]


def send(grades: Path, address: str, but: Collection[str] = ()) -> str:
    """Upload a folder of grades, except the files and folders in ``but``; return a summary. Raises K8sLabError."""
    names = {path.relative_to(grades).as_posix(): path for path in sorted(grades.rglob("*")) if path.is_file()}
    files = {
        name: path for name, path in names.items() if name.partition("/")[0] not in but and not is_temporary(Path(name))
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
    """Copy files, in parallel if the storage library is known to be thread-safe.

    The first failure stops the copying.
    """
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
    """A text-only location in any other storage, accessed through papermill's handler."""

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
                # Some handlers list full URLs and others paths. A file may also list itself as its content.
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
    """Convert any library's exception to a one-line K8sLabError that omits the access token."""
    try:
        yield
    except Exception as error:
        from papermill.exceptions import PapermillException

        name = "" if isinstance(error, (K8sLabError, PapermillException)) else f"{type(error).__name__}: "
        said = str(error).strip().partition("\n")[0]
        token = address.partition("?")[2]
        raise K8sLabError(f"{without_token(address)}: {name}{said.replace(token, '...') if token else said}") from None
