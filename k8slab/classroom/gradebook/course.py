"""The course of a gradebook: the exercises that can be assigned, their hidden checks, and ``course.toml``."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from k8slab.base.file_names import find_file
from k8slab.classroom.grader.intake.access import Access
from k8slab.classroom.grader.intake.assignment_rules import read_assignments
from k8slab.classroom.grader.intake.drafts import Drafts
from k8slab.classroom.grader.intake.sources import TABLES, Sources, open_sources
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.definitions import follow_course, outline_of, read_definitions


class Course:
    """A course on this computer. The folders are those of `open_sources`. `follow` sets ``titles`` and ``drafts``."""

    def __init__(self, course: Path | None = None, exercises: Path | None = None, rubrics: Path | None = None) -> None:
        self.folders = course, exercises, rubrics
        self.titles: dict[str, str] = {}
        self.drafts: Drafts = {}
        self._followed: tuple[set[str], list[int]] | None = None

    @property
    def has_checks(self) -> bool:
        """Whether the hidden checks are meant to be here."""
        return True

    @contextmanager
    def open(self) -> Iterator[Sources]:
        """Yield the exercises and the hidden checks. Raises K8sLabError."""
        with open_sources(*self.folders, whole=True) as sources:
            yield sources

    def restricted_exercises(self) -> dict[str, Access]:
        """Return the exercises that learners get only after an opening time or with a code. Only a hub has them."""
        return {}

    def settings_files(self) -> list[Path]:
        """Return the files that list the exercises and the assignments, and those that can complete a draft."""
        course, _, rubrics = self.folders
        if course is None:
            return [find_file(rubrics / TABLES)] if rubrics else []
        own = sorted([*course.glob("exercises/*/*.*"), *course.glob("grading/*/checks.py")])
        return [find_file(course / "course.yaml"), find_file(course / "grading" / TABLES), *own]

    def _modified(self) -> list[int]:
        return [path.stat().st_mtime_ns if path.exists() else 0 for path in self.settings_files()]

    @property
    def has_changed(self) -> bool:
        """Whether a settings file has changed since the last `follow`."""
        return self._followed is None or self._followed[1] != self._modified()

    def follow(self, book: Gradebook, *, always: bool = False) -> None:
        """Copy the assignments and outlines to a gradebook, unless it has them already. Raises K8sLabError."""
        assigned = {name for one in read_definitions(book) for name in one.assignment.weights}
        state = assigned, self._modified()
        if always or state != self._followed:
            self.copy_to(book, assigned)
            self._followed = state

    def copy_to(self, book: Gradebook, assigned: set[str]) -> None:
        """Copy the course's assignments, and the outlines of their exercises and of the ``assigned`` ones."""
        with self.open() as sources:
            rubrics = sources.load()
            self.titles = {name: rubric.title for name, rubric in rubrics.items()}
            self.titles |= {name: outline_of(book, name).title for name in sources.drafts}
            self.drafts = sources.drafts
            assignments = read_assignments(sources.settings, [*rubrics, *sources.without_rubric])
            outlines = {name: rubrics[name].outline() for name in sorted({*assigned, *assignments} & rubrics.keys())}
            follow_course(book, assignments, outlines, self.titles if sources.settings else (), sources.drafts)
