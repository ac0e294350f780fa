"""Where lessons and exercises lie: in a learner's folder, in the installed package, or in the source tree."""

from __future__ import annotations

from difflib import get_close_matches
from pathlib import Path

from k8slab.errors import K8sLabError


class CourseError(K8sLabError):
    """The course cannot be copied; the message says what to do."""


def content() -> Path:
    """The folder that holds `notebooks/` and `exercises/`: the package's own copy, or the source tree."""
    package = Path(__file__).resolve().parents[1]
    for folder in (package / "content", package.parent):
        if (folder / "notebooks").is_dir():
            return folder
    raise CourseError("the course's notebooks are not installed with this package: install k8slab again")


def is_handed_out(folder: Path) -> bool:
    """Whether a folder belongs to the installed package, where nobody works."""
    return Path(__file__).resolve().parents[1] / "content" in folder.resolve().parents


def find(name: str, start: Path) -> Path | None:
    """Return the folder with the checks of a lesson or exercise, or None if the name is unknown.

    The search begins near ``start`` and ends in the bundled course, so a notebook that was moved still finds its files.
    A name from an earlier release falls back to the current name.
    """
    found = _find(name, start)
    if found is None:
        from k8slab.course.syllabus import renamed  # The course file's reader imports this module.

        current = renamed().get(name)
        found = _find(current, start) if current else None
    return found


def _find(name: str, start: Path) -> Path | None:
    parts = ("", "exercises", "support", "lessons/support", "en", "notebooks/en/support")
    for base in (start, *start.parents[:3], *_handed_out()):
        for folder in (*(base / part / name for part in parts), base):
            if folder.name == name and any((folder / file).is_file() for file in ("checks.py", "questions.yaml")):
                return folder
    return None


def nearest(name: str) -> str:
    """The lesson or exercise of this release whose name is most like this one; empty where none is."""
    checks = (
        path
        for base in _handed_out()
        for part in ("notebooks/en/support", "exercises")
        for path in base.glob(f"{part}/*/checks.py")
    )
    return next(iter(get_close_matches(name, [path.parent.name for path in checks], 1)), "")


def _handed_out() -> list[Path]:
    try:
        return [content()]
    except CourseError:
        return []
