"""Files that are dropped on a page: an assignment's downloads and lists, and the class list of the term."""

from __future__ import annotations

import hashlib
import re

from k8slab.base import storage
from k8slab.classroom.gradebook.inputs import path_of
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.submission import as_id
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.tables import current_ids
from k8slab.classroom.grader.record.values import Upload
from k8slab.errors import K8sLabError

_LISTS = ".csv", ".tsv", ".txt", ".xlsx", ".xls"
_WORK = ".zip", ".tar", ".tar.gz", ".tgz", ".ipynb", ".yaml", ".yml"


def add(request: Request) -> Response:
    """Store the request's body as a file. It replaces an upload of the same name, and an earlier worksheet."""
    name = re.sub(r'[\\/:*?"<>|\t\n]', "_", request.text("file")).encode()[-200:].decode(errors="ignore").lstrip(". ")
    content, subjects = request.visit.body, _subjects(request)
    is_roster, is_term = name.lower().endswith(_LISTS), not subjects[-1]
    if not is_roster and (is_term or not name.lower().endswith(_WORK)):
        wanted = "" if is_term else "the zip with all submissions, a notebook, a manifest, or "
        raise K8sLabError(f"{name} cannot be used here: add {wanted}a list of learners (CSV or .xlsx)")
    if not content:
        raise K8sLabError(f"{name} is empty: download it again")
    learners, participants = _listed(name, content, is_term) if is_roster else ({}, [])
    # Until the next grading, results without this list may have other IDs for the same learners.
    if request.site.is_hub or (not is_term and request.standings.results):
        learners = {}
    upload = Upload(digest_of(name, content), len(content), is_roster, request.latest, participants)
    path_of(request.book, upload).parent.mkdir(exist_ok=True)
    storage.write(path_of(request.book, upload), content)
    replaced = [
        key
        for key, other in request.book.all(values.UPLOAD, subjects).items()
        if key.item.casefold() == name.casefold()
        or 2 * len({*other.participants} & {*participants}) > len(other.participants)
    ]
    with request.change(
        f"Added the file {name}" + (f" in place of the earlier {replaced[0].item}" if replaced else "")
    ):
        for key in replaced:
            request.book.put(values.UPLOAD, key, None)
        request.book.put(values.UPLOAD, Key(subjects[-1], item=name), upload)
        new = learners.keys() - request.learners.keys()
        for learner in sorted(new - current_ids(request.book, None, new).keys()):
            request.book.put(values.LEARNER, Key(learner=learner), learners[learner])
    return request.redirect(request.page, name=request.text("name"))


def digest_of(name: str, content: bytes) -> str:
    """Return the identity of an upload. It includes the name, because two learners can hand in the same content."""
    return hashlib.sha256(name.encode() + hashlib.sha256(content).digest()).hexdigest()


def _listed(name: str, content: bytes, is_term: bool) -> tuple[dict[str, str], list[str]]:
    """Return the learners whom a list enrolls, and its participant numbers if it is Moodle's. Raises K8sLabError."""
    with storage.scratch_folder() as folder:
        storage.write(folder / name, content, sync=False)
        try:
            found = ClassList([folder / name])
        except K8sLabError as error:
            raise K8sLabError(str(error).replace(str(folder / name), name)) from None
    (roster,) = found.rosters
    participants = [roster.ids(row)[0] for row in roster.rows] if roster.layout.system == "Moodle" else []
    if is_term and participants:
        raise K8sLabError(f"{name} is the worksheet of one assignment: add it on that assignment's page")
    # An instructor's own list may name learners by other IDs than the learning system's, which only grading matches.
    return {as_id(one.id): clean(one.name) for one in found.learners if not roster.is_own_list}, participants


def remove(request: Request) -> Response:
    """Remove an upload. Its file stays, so that this can be undone."""
    with request.change(f"Removed the file {request.text('file')}"):
        for subject in _subjects(request):
            request.book.put(values.UPLOAD, Key(subject, item=request.text("file")), None)
    return request.redirect(request.page, name=request.text("name"))


def _subjects(request: Request) -> list[str]:
    return request.standings.definition.subjects if request.page else [""]
