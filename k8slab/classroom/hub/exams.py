"""The service's side of exams with an opening time or an access code: who is admitted, and the files that they get."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from datetime import datetime

import msgspec

from k8slab.base.hub_client.protocol import Refused
from k8slab.classroom.gradebook.course import Course
from k8slab.classroom.grader.intake.access import Access
from k8slab.classroom.grader.lms.terms import with_extra_time
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.extra_time import extra_time
from k8slab.classroom.grader.record.people import merged_ids
from k8slab.classroom.hub import exam_files, hidden_checks
from k8slab.classroom.hub.admission import Admission
from k8slab.course.exercises import assessment


def remaining_access(
    book: Gradebook, restricted: Mapping[str, Access], exercises: Iterable[str], learner: str
) -> Access | None:
    """Return what a learner still has to meet to get an assignment's exercises, or None if these are not restricted.

    The code is needed only once, so that a learner can fetch a deleted notebook again.
    """
    names = [name for name in exercises if name in restricted]
    if not names:
        return None
    access = restricted[names[0]]
    opened = [book.get(values.EXAM_OPENED, Key(name, learner)) for name in names]
    return Access(access.opens) if all(opened) else access


def open_exam(
    book: Gradebook, course: Course, admission: Admission, *, name: str, login: str, code: str, now: datetime
) -> dict[str, bytes]:
    """Admit a learner to an assignment, and return its files with their own time limit. Raises Refused."""
    definition, restricted = book.get(values.ASSIGNMENT, Key(name)), course.restricted_exercises()
    exercises = list(definition.assignment.weights) if definition else []
    learner = merged_ids(book).get(login, login)
    access = remaining_access(book, restricted, exercises, learner)
    if definition is None or access is None:
        raise Refused(404, "the course has no such exam")
    admission.require(access, login, code, now)
    with book.change(login, f"Opened the exam {definition.assignment.title}", is_fixed=True):
        for key in (Key(one, learner) for one in exercises):
            book.put(values.EXAM_OPENED, key, book.get(values.EXAM_OPENED, key) or now)
    files, extra = dict[str, bytes](), extra_time(book, definition, learner)
    for exercise in exercises:
        files |= exam_files.read_files(book.folder / hidden_checks.FOLDER / exam_files.FOLDER, exercise)
    for path in [one for one in files if extra and one.endswith(f"/{assessment.FILE}")]:
        files[path] = _with_extra_time(files[path], login, extra)
    return files


def _with_extra_time(data: bytes, login: str, extra: str) -> bytes:
    settings = msgspec.json.decode(data, type=assessment.Assessment)
    minutes = math.ceil(with_extra_time(settings.minutes, extra)) - settings.minutes
    own = {assessment.login_digest(login): minutes} if minutes else {}
    return msgspec.json.encode(msgspec.structs.replace(settings, extra_minutes=own))
