"""The service's copy of a course's hidden checks and assignments, which ``k8slab hub`` writes.

``class-data/checks`` has ``exercises/`` and ``grading/`` if the hub grades, and the instructor's own ``course.toml``
if the course has one. ``drafts.json`` says why the hub cannot grade the course's drafts. ``exams/`` has the files that
learners get only after an opening time or with a code.
"""

from __future__ import annotations

import json
import shlex
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from k8slab.base import storage
from k8slab.base.file_names import find_file
from k8slab.classroom.grader.intake.assignment_rules import read_assignments
from k8slab.classroom.grader.intake.drafts import described
from k8slab.classroom.grader.intake.sources import NOT_INSTALLED, TABLES, Sources, open_sources
from k8slab.classroom.hub.permissions import is_public
from k8slab.course_files.syllabus import read_course
from k8slab.errors import K8sLabError

FOLDER = "checks"
_DRAFTS = "drafts.json"


def installed(data: Path) -> Sources | None:
    """Return what the service with the private folder ``data`` grades with, or None if it has no hidden checks."""
    folder = data / FOLDER
    drafts = json.loads((folder / _DRAFTS).read_bytes()) if (folder / _DRAFTS).is_file() else {}
    if not (drafts or find_file(folder / "grading" / TABLES).is_file()):
        return None
    return Sources(folder / "exercises", folder / "grading", settings=folder, drafts=drafts)


@contextmanager
def replacing(data: Path, source: Path | None, with_checks: bool, warn: Callable[[str], object]) -> Iterator[Path]:
    """Yield a new copy, which replaces the earlier one if the block ends without an error. Raises K8sLabError.

    The block updates the learners' course, so an error in either the course or the checks changes neither.
    ``source`` is the course, or None for the bundled one.
    """
    if source and _has_readable_solutions(source):
        raise K8sLabError(
            f"learners could read the solutions and hidden checks in {source}: run "
            f"`chmod 700 {shlex.quote(str(source))}`, and then this command again"
        )
    warnings = []
    with storage.writing_folder(data / FOLDER, replace=True) as staged:
        # On a new hub, the files are staged outside the private folder.
        staged.chmod(0o700)
        if with_checks:
            warnings += _copy_checks(source, staged)
        elif installed(data):
            warnings.append(
                f"the hub no longer grades: the hidden checks in {data / FOLDER} were removed, because they may not "
                "match the updated course. To grade on the hub, run this command again with --with-checks"
            )
        warnings += _copy_assignments(source, data / FOLDER / TABLES, staged)
        yield staged
    for warning in warnings:
        warn(warning)


def _copy_checks(source: Path | None, staged: Path) -> list[str]:
    """Validate and copy the exercises and their hidden checks, and return warnings."""
    with open_sources(source) as sources:
        sources.load()
        _copy_folder(sources.exercises, staged / "exercises")
        _copy_folder(sources.rubrics, staged / "grading")
    warnings = [described(name, reason) for name, reason in sources.drafts.items()]
    if sources.drafts:
        storage.write(staged / _DRAFTS, json.dumps(sources.drafts), private=True)
    if sources.unavailable:
        warnings.append(f"the hub cannot grade {', '.join(sources.unavailable)}, because {NOT_INSTALLED}")
    return warnings


def _copy_folder(source: Path, target: Path) -> None:
    target.mkdir(mode=0o700)
    for path in source.iterdir():
        if path.is_file():
            # `writing_folder` waits for the disk when all files are written.
            storage.write(target / path.name, path.read_bytes(), private=True, sync=False)
        elif path.is_dir() and path.name != "__pycache__":
            _copy_folder(path, target / path.name)


def _copy_assignments(source: Path | None, earlier: Path, staged: Path) -> list[str]:
    """Validate and copy the instructor's ``course.toml``, and return warnings. ``earlier`` is the previous copy."""
    if source and (own := find_file(source / "grading" / TABLES)).is_file():
        read_assignments(own.parent, [one.name for lesson in read_course(source).lessons for one in lesson.exercises])
        storage.write(staged / TABLES, own.read_bytes(), private=True)
        return []
    if not earlier.is_file():
        return []
    if source and _is_release(source):
        storage.write(staged / TABLES, earlier.read_bytes(), private=True)
        return [
            f"the assignments in {earlier} were not updated, because {source} is the learners' version: "
            "if they have changed, give your course folder to --course"
        ]
    raise K8sLabError(
        f"this would remove the hub's assignments and deadlines, because {source or 'the bundled course'} has no "
        f"grading/{TABLES}: give the hub's course to --course, or delete {earlier} if they should go"
    )


def _is_release(source: Path) -> bool:
    return read_course(source).file.parent.name.startswith(".")


def _has_readable_solutions(source: Path) -> bool:
    files = [*source.glob("exercises/*/exercise.ipynb"), *source.glob("grading/*/*")]
    return any(map(is_public, files)) and not _is_release(source)
