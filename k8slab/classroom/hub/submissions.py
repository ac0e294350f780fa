"""Storage of submissions, in the layout of nbgrader's exchange, which ``k8slab grade`` reads.

Each version is a folder `EXERCISE/LOGIN+EXERCISE+TIME+vNUMBER/`. There is no index, so a crash cannot corrupt one.
"""

from __future__ import annotations

import hashlib
import io
import os
import re
import threading
import zipfile
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

import msgspec

from k8slab.base import storage
from k8slab.base.hub_client.logins import folder_name as folder_name
from k8slab.base.hub_client.protocol import Receipt, Refused
from k8slab.base.storage.files import flush

NOTEBOOK, TIMESTAMP, SECRET = "exercise.ipynb", "timestamp.txt", "submission_secret.txt"
#: The disk space of one learner. A small version counts as `MIN_VERSION_BYTES`, which limits the number of files.
QUOTA_BYTES, MIN_VERSION_BYTES = 250 * 2**20, 2**18
#: `k8slab grade` shortens longer logins, so it could not tell them apart.
MAX_LOGIN_BYTES = 80
# Windows allows no colon in the name of a folder, and instructors unpack downloads there.
_TIME = "%Y-%m-%d %H_%M_%S.%f UTC"
_VERSION = re.compile(r"([^+]+)\+[^+]+\+(\d{4}-\d\d-\d\d \d\d_\d\d_\d\d\.\d{6}) UTC\+v(\d+)")
_EXERCISE = re.compile(r"\w[\w.-]*")


class _Notebook(msgspec.Struct):
    cells: list[msgspec.Raw]


class Version(NamedTuple):
    """A stored version of a learner's notebook for one exercise."""

    login: str
    exercise: str
    number: int
    time: datetime
    folder: Path

    @property
    def timestamp(self) -> str:
        """The text of `timestamp.txt`, which ``k8slab return`` copies next to the feedback."""
        return f"{self.time:%Y-%m-%d %H:%M:%S.%f} UTC"

    def receipt(self) -> Receipt:
        """Return the receipt for the notebook as it is on disk."""
        digest = hashlib.sha256((self.folder / NOTEBOOK).read_bytes()).hexdigest()
        return Receipt(self.login, self.exercise, self.number, self.time, digest)


class Submissions:
    """All versions that learners have handed in. Threads can share it."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._locks: dict[str, threading.Lock] = {}

    def exercises(self) -> list[str]:
        """Return the names of the exercises that have a folder."""
        return sorted(filter(_EXERCISE.fullmatch, _names_in(self._folder)))

    def folders(self, exercise: str) -> set[str]:
        """Return the names in an exercise's folder, which is much faster than `versions`."""
        return set(_names_in(self._folder / exercise))

    def versions(self, exercise: str = "", login: str = "") -> list[Version]:
        """Return the versions for one exercise and learner, or for all, in the order of their numbers."""
        start = f"{folder_name(login)}+" if login else ""
        found = []
        for task in (one for one in self.exercises() if exercise in ("", one)):
            for name in _names_in(self._folder / task):
                if name.startswith(start) and (match := _VERSION.fullmatch(name)):
                    time = datetime.fromisoformat(match[2].replace("_", ":")).replace(tzinfo=UTC)
                    found.append(Version(unquote(match[1]), task, int(match[3]), time, self._folder / task / name))
        return sorted(found)

    def add(self, login: str, exercise: str, notebook: bytes) -> Receipt:
        """Store a notebook, and return its receipt when it is on disk. Raises Refused or OSError.

        A notebook that equals the learner's newest version gets that version's receipt, so a retry is harmless.
        """
        _validate(login, exercise, notebook)
        with self._locks.setdefault(login, threading.Lock()):
            own = self.versions(login=login)
            newest = next((one for one in reversed(own) if one.exercise == exercise), None)
            if newest is None or (newest.folder / NOTEBOOK).read_bytes() != notebook:
                sizes = [len(notebook), *((one.folder / NOTEBOOK).stat().st_size for one in own)]
                if sum(max(size, MIN_VERSION_BYTES) for size in sizes) > QUOTA_BYTES:
                    raise Refused(409, f"your submissions would exceed {QUOTA_BYTES >> 20} MiB")
                newest = self._write(login, exercise, notebook, newest)
            # The folders above may be new, and a killed service may have stored this version without flushing them.
            for folder in newest.folder.parents[:3]:
                flush(folder)
            return newest.receipt()

    def _write(self, login: str, exercise: str, notebook: bytes, previous: Version | None) -> Version:
        time, number = datetime.now(UTC), previous.number + 1 if previous else 1
        if previous:
            # The grader orders versions by time, and the server's clock can be set back.
            time = max(time, previous.time + timedelta(microseconds=1))
        name = f"{folder_name(login)}+{exercise}+{time.strftime(_TIME)}+v{number}"
        version = Version(login, exercise, number, time, self._folder / exercise / name)
        # `k8slab return` expects nbgrader's secret, which is any text that identifies a submission.
        secret = hashlib.sha256(notebook).hexdigest()
        files = {NOTEBOOK: notebook, TIMESTAMP: version.timestamp.encode(), SECRET: secret.encode()}
        with storage.writing_folder(version.folder) as staged:
            for file, content in files.items():
                storage.write(staged / file, content, sync=False)  # `writing_folder` flushes them together.
        return version


def zipped(versions: Iterable[Version]) -> Iterator[bytes]:
    """Yield a zip of these versions in pieces, so that a large class does not have to fit into memory."""
    buffer = _Pipe()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for one in versions:
            for file in (NOTEBOOK, TIMESTAMP, SECRET):
                archive.write(one.folder / file, f"{one.exercise}/{one.folder.name}/{file}")
            yield buffer.take()
    yield buffer.take()


class _Pipe(io.BytesIO):
    """A buffer that is emptied while a zip is written. It has no position, so `zipfile` never seeks back."""

    def tell(self) -> int:
        raise io.UnsupportedOperation

    def take(self) -> bytes:
        data = self.getvalue()
        self.seek(0)
        self.truncate()
        return data


def _validate(login: str, exercise: str, notebook: bytes) -> None:
    if not 0 < len(folder_name(login).encode()) <= MAX_LOGIN_BYTES:
        raise Refused(400, f"your login does not fit into a folder name of {MAX_LOGIN_BYTES} bytes")
    if not _EXERCISE.fullmatch(exercise):
        raise Refused(404, f"{exercise!r} is not the name of an exercise")
    try:
        msgspec.json.decode(notebook, type=_Notebook)
    except (ValueError, RecursionError):
        raise Refused(400, "the file is not a notebook") from None


def _names_in(folder: Path) -> list[str]:
    try:
        return os.listdir(folder)
    except (FileNotFoundError, NotADirectoryError):
        return []
