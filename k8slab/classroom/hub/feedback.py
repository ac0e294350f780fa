"""Storage of returned feedback, from the zip that ``k8slab return`` writes for nbgrader's layout."""

from __future__ import annotations

import io
import re
import threading
import zipfile
import zlib
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from k8slab.base import storage
from k8slab.base.hub_client.protocol import Refused
from k8slab.classroom.hub.submissions import TIMESTAMP, Version, folder_name

ZIP_NAME = "feedback-nbgrader.zip"
MAX_ZIP_BYTES, MAX_FILE_BYTES, MAX_UNPACKED_BYTES = 256 * 2**20, 64 * 2**20, 2**30
#: The files for learners are pages, and the saved labs and the recordings of replays that those link to.
_FILE = r"[\w@+-][\w.@+-]{0,200}\.(?:html|k8slab|replay)"
_MEMBER = re.compile(rf"feedback/([^/]+)/([^/]+)/({_FILE}|{re.escape(TIMESTAMP)})")


class Returned(NamedTuple):
    """A learner's feedback page for one exercise, and the number of the graded version (0 if it is unknown)."""

    page: str
    version: int


class Upload(NamedTuple):
    """The number of pages that an upload has returned, and the zip's folders that match no submission."""

    pages: int
    skipped: list[str]


class FeedbackStore:
    """The feedback of all learners, in folders `LOGIN/EXERCISE/`."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lock = threading.Lock()

    def find(self, versions: Sequence[Version]) -> Returned | None:
        """Return the feedback on a learner's versions for one exercise, if there is any."""
        folder = self._folder_of(versions[0])
        try:
            page, timestamp = min(folder.glob("*.html")), (folder / TIMESTAMP).read_bytes()
        except (ValueError, OSError):
            return None
        return Returned(page.name, next((one.number for one in versions if one.timestamp.encode() == timestamp), 0))

    def read(self, version: Version, name: str) -> bytes:
        """Return a page or a saved lab from the feedback for a version's learner and exercise. Raises Refused."""
        path = self._folder_of(version) / name
        if not re.fullmatch(_FILE, name) or not path.is_file():
            raise Refused(404, "there is no such feedback")
        return path.read_bytes()

    def recipients(self) -> list[tuple[str, str]]:
        """Return the logins and exercises that have feedback."""
        folders = {page.parent for page in self._folder.glob("[!.]*/[!.]*/*.html")}
        return sorted((unquote(one.parent.name), one.name) for one in folders if (one / TIMESTAMP).is_file())

    def contents(self, login: str, exercise: str) -> tuple[dict[str, bytes], str]:
        """Return the files of a recipient with the page first, and the timestamp of the graded version."""
        folder = self._folder / folder_name(login) / exercise
        paths = [*sorted(folder.glob("*.html")), *sorted(folder.glob("*.k8slab")), *sorted(folder.glob("*.replay"))]
        return {path.name: path.read_bytes() for path in paths}, (folder / TIMESTAMP).read_text("utf-8", "replace")

    def add(
        self,
        data: bytes,
        versions: Sequence[Version],
        others: Iterable[tuple[str, str]] = (),
        publish: Callable[[list[tuple[str, str]]], None] = lambda _: None,
        check: Callable[[bytes], None] = lambda _: None,
    ) -> Upload:
        """Store the feedback in a zip, in place of earlier feedback for the same learners and exercises.

        The folders' names come from the stored ``versions`` and from the ``others`` (logins and exercises), never from
        the zip. ``check`` can refuse each page, and ``publish`` gets the recipients. Raises Refused before anything
        is stored, or OSError.
        """
        possible = (*((one.login, one.exercise) for one in versions), *others)
        known = {(folder_name(login), exercise): (login, exercise) for login, exercise in possible}
        with self._lock, _opened(data) as archive:
            pages = _pages(archive)
            matching = pages.keys() & known.keys()
            if not matching:
                raise Refused(
                    400,
                    f"this zip has no feedback for work that was handed in here: upload the file {ZIP_NAME} "
                    "that `k8slab return` wrote",
                )
            for member in (member for key in matching for name, member in pages[key].items() if name.endswith(".html")):
                check(archive.read(member))
            for key in matching:
                folder = self._folder.joinpath(*key)
                # The files are replaced one by one, because a kill during a swap of folders would leave no page.
                with storage.writing_folder(folder) as staged:
                    for name, member in pages[key].items():
                        storage.write(staged / name, archive.read(member), sync=False)
                for name in {path.name for path in folder.iterdir() if path.is_file()} - pages[key].keys():
                    (folder / name).unlink()
            publish(sorted(known[key] for key in matching))
        return Upload(len(matching), sorted("/".join(key) for key in pages.keys() - matching))

    def _folder_of(self, version: Version) -> Path:
        return self._folder / folder_name(version.login) / version.exercise


def _opened(data: bytes) -> zipfile.ZipFile:
    """Open a zip, after reading all of it once. Raises Refused if it is damaged or too large."""
    try:
        archive = zipfile.ZipFile(io.BytesIO(data))
        sizes = [member.file_size for member in archive.infolist()]
        if max(sizes, default=0) > MAX_FILE_BYTES or sum(sizes) > MAX_UNPACKED_BYTES:
            raise Refused(413, "this zip is too large when it is unpacked: grade and return fewer exercises at a time")
        if archive.testzip() is None:
            return archive
    except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, OSError):
        pass
    raise Refused(400, f"this is not a complete zip: upload the file {ZIP_NAME} that `k8slab return` wrote")


def _pages(archive: zipfile.ZipFile) -> dict[tuple[str, str], dict[str, zipfile.ZipInfo]]:
    """Return the files of each folder that has a page and a timestamp, by learner and exercise."""
    folders: dict[tuple[str, str], dict[str, zipfile.ZipInfo]] = defaultdict(dict)
    for member in archive.infolist():
        if match := _MEMBER.fullmatch(member.filename):
            folders[match[1], match[2]][match[3]] = member
    return {
        key: files
        for key, files in folders.items()
        if TIMESTAMP in files and any(name.endswith(".html") for name in files)
    }
