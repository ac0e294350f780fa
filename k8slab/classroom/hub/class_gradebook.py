"""The gradebook of a hub, in the service's private folder.

The folders of versions stay the proof of a hand-in, and the gradebook follows them. So a hand-in never waits for it.
"""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from k8slab.base.file_names import find_file
from k8slab.base.hub_client.protocol import Refused
from k8slab.classroom.gradebook.course import Course
from k8slab.classroom.gradebook.inputs import SUBMISSIONS
from k8slab.classroom.gradebook.runner import Options
from k8slab.classroom.gradebook.web import Site
from k8slab.classroom.grader.intake.access import Access
from k8slab.classroom.grader.intake.assignment_rules import read_access, read_assignments
from k8slab.classroom.grader.intake.sources import TABLES, Sources
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import follow_course, outline_of, read_definitions
from k8slab.classroom.grader.record.people import merged_ids
from k8slab.classroom.grader.record.quiz_attempts import close_if_over, open_quizzes
from k8slab.classroom.grader.run.graded_batch import Files
from k8slab.classroom.hub import hidden_checks
from k8slab.classroom.hub.catalogue import Catalogue
from k8slab.classroom.hub.feedback import FeedbackStore
from k8slab.classroom.hub.grader_account import process_options
from k8slab.classroom.hub.submissions import Submissions, Version
from k8slab.errors import K8sLabError

_IMPORTED = "feedback imported"
_NUMBER = r"-?\d{1,9}(?:\.\d+)?"
_MARK = re.compile(rf'<meta name="k8slab-mark"\s+content="(\S+) ({_NUMBER}) ({_NUMBER})"')
#: The mark in a stored English feedback page that has no `k8slab-mark` tag.
_EARLIER_MARK = re.compile(rf'<div class="score">()({_NUMBER}) of ({_NUMBER}) points')


class HubCourse(Course):
    """The hub's course, with the hidden checks and the ``course.toml`` that ``k8slab hub`` has copied, if any."""

    def __init__(self, catalogue: Catalogue, data: Path) -> None:
        super().__init__()
        self._catalogue, self._data = catalogue, data

    @property
    def has_checks(self) -> bool:
        """Whether the administrator has given the service the hidden checks."""
        return hidden_checks.installed(self._data) is not None

    @contextmanager
    def open(self) -> Iterator[Sources]:
        """Yield the service's copy of the checks. Raises K8sLabError."""
        if (sources := hidden_checks.installed(self._data)) is None:
            raise K8sLabError("this hub does not have the hidden checks: grade on another computer")
        yield sources

    def restricted_exercises(self) -> dict[str, Access]:
        """Return the exercises that ``k8slab hub`` has kept out of the learners' course. Raises K8sLabError."""
        return read_access(self._data / hidden_checks.FOLDER)

    def settings_files(self) -> list[Path]:
        """Return the files that ``k8slab hub`` replaces."""
        folder = self._data / hidden_checks.FOLDER
        return [self._catalogue.course.file, folder / TABLES, find_file(folder / "grading" / TABLES)]

    def copy_to(self, book: Gradebook, assigned: set[str]) -> None:
        """Copy the assignments and outlines. Without its hidden checks, only an exercise's title is known."""
        self.titles = {one.name: one.title for lesson in self._catalogue.course.lessons for one in lesson.exercises}
        sources = hidden_checks.installed(self._data)
        rubrics, self.drafts = (sources.load(), sources.drafts) if sources else ({}, {})
        assignments = read_assignments(self._data / hidden_checks.FOLDER, {*self.titles, *rubrics})
        outlines = {
            name: rubrics[name].outline()
            if name in rubrics
            else outline_of(book, name)._replace(title=self.titles[name], draft="")
            for name in sorted({*assigned, *assignments} & {*self.titles, *rubrics})
        }
        follow_course(book, assignments, outlines, assigned, self.drafts)


def _grader_process(data: Path) -> dict[str, Any]:
    if not isolation.shuts_in():
        raise K8sLabError("the hub's machine cannot isolate notebooks, which needs Landlock: grade on another computer")
    return process_options(data)


def as_stored(version: Version) -> values.Version:
    """Return a version as the gradebook has it."""
    return values.Version(version.login, version.number, version.time, f"{version.exercise}/{version.folder.name}")


def require_total(definitions: Sequence[values.Definition], page: bytes) -> None:
    """Raise Refused for the feedback on one exercise if the class page has made that a part of a total."""
    mark = _MARK.search(page.decode(errors="replace"))
    for one in (each.assignment for each in definitions if each.source == values.PAGE):
        if mark and one.has_total and mark[1] in one.weights:
            raise Refused(
                400,
                f"this zip has marks for {mark[1]} alone, but here it is a part of {one.title}: create an assignment "
                "with the same exercises and points in `k8slab gradebook`, and upload its feedback",
            )


class ClassDataSite(Site):
    """The gradebook of a folder with a hub's versions and feedback, which may be a copy on another computer."""

    def __init__(self, folder: Path, course: Course, title: str, options: Options) -> None:
        super().__init__(folder, course, title, options)
        self._submissions, self._feedback = Submissions(folder / SUBMISSIONS), FeedbackStore(folder / "feedback")
        self._followed: dict[str, set[str]] = {}
        self._lock = threading.Lock()

    def follow(self, book: Gradebook) -> None:
        """Record the new versions, and the removal of those whose folders the administrator has deleted."""
        self.import_feedback(book)
        with self._lock:
            for exercise in sorted({*self._submissions.exercises(), *self._followed}):
                if (folders := self._submissions.folders(exercise)) != self._followed.get(exercise):
                    self._follow_versions(book, exercise)
                    self._followed[exercise] = folders
        super().follow(book)

    def _follow_versions(self, book: Gradebook, exercise: str) -> None:
        known = book.all(values.VERSION, [exercise])
        found = {
            Key(exercise, one.login, str(one.number)): as_stored(one) for one in self._submissions.versions(exercise)
        }
        changed = sorted(key for key in known.keys() | found.keys() if known.get(key) != found.get(key))
        logins = list(dict.fromkeys(key.learner for key in changed))
        whose = f"{len(logins)} learners" if logins[3:] else ", ".join(logins)
        with book.change("the hub", f"Listed the versions of {exercise} from {whose}", is_fixed=True):
            for key in changed:
                book.put(values.VERSION, key, found.get(key))

    def import_feedback(self, book: Gradebook) -> None:
        """Publish, once, the feedback that the hub stored before it had a gradebook, so that learners keep it."""
        if not book.note(_IMPORTED):
            self.publish_uploaded(book, self._feedback.recipients(), "the hub")

    def publish_uploaded(self, book: Gradebook, recipients: Sequence[tuple[str, str]], author: str) -> None:
        """Publish the uploaded feedback of some logins and exercises."""
        totals = {name: one.assignment.name for one in read_definitions(book, ()) for name in one.subjects}
        versions = {(one.login, one.exercise, one.timestamp): one for one in self._submissions.versions()}
        merged = merged_ids(book)
        with book.change(author, f"Published uploaded feedback (pages: {len(recipients)})"):
            for login, exercise in recipients:
                (contents, timestamp), files = self._feedback.contents(login, exercise), Files()
                page = next(iter(contents.values())).decode(errors="replace")
                mark, version = (
                    _MARK.search(page) or _EARLIER_MARK.search(page),
                    versions.get((login, exercise, timestamp)),
                )
                published = values.Published(
                    score=float(mark[2]) if mark else None,
                    max_score=float(mark[3]) if mark else None,
                    files={name: files.add(content) for name, content in contents.items()},
                    versions=[as_stored(version).folder] if version else [],
                )
                # The page of a total comes in the folder of its first exercise.
                subject = totals.get(exercise, exercise) if mark and mark[1] not in ("", exercise) else exercise
                book.add_files(files)
                book.put(values.PUBLISHED, Key(subject, merged.get(login, login)), published)
            book.set_note(_IMPORTED, "yes")


class HubSite(ClassDataSite):
    """The gradebook as a hub's class page."""

    is_hub = True

    def __init__(self, data: Path, catalogue: Catalogue) -> None:
        super().__init__(data, HubCourse(catalogue, data), catalogue.course.title, Options(process=_grader_process))

    def follow(self, book: Gradebook) -> None:
        """Record the new versions, and close the supervised quizzes that are over."""
        super().follow(book)
        for quiz in open_quizzes(book):
            close_if_over(book, quiz, datetime.now(UTC))


def kind_of_site(folder: Path) -> type[Site]:
    """Return the class that serves a folder on the instructor's computer."""
    return ClassDataSite if Submissions(folder / SUBMISSIONS).versions() else Site
