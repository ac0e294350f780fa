"""The site's first page: the path through the course, there before anything else is fetched."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterable
from html import escape
from pathlib import Path
from urllib.parse import quote

import k8slab
from k8slab.course.path import checks_beside
from k8slab.course.syllabus import ExerciseEntry, LessonEntry, read_course, syllabus

HERE = Path(__file__).parent
LOGO = Path(k8slab.__file__).parent / "kernel/logo/logo-svg.svg"


def write(course: Path, site: Path, fetched: Iterable[str]) -> None:
    """Write `index.html`; `fetched` are files of the site that every notebook needs."""
    lessons = syllabus(course)
    page = (HERE / "start.html").read_text(encoding="utf-8")
    for mark, text in {
        "<!-- title -->": escape(read_course(course).title),
        "<!-- first -->": _address(lessons[0], course),
        "<!-- lessons -->": "\n".join(_lesson(lesson, course) for lesson in lessons),
        "/* fetched */ []": json.dumps(list(fetched)),
    }.items():
        page = page.replace(mark, text)
    (site / "index.html").write_text(page, encoding="utf-8")
    shutil.copy(LOGO, site / "icon.svg")


def _lesson(lesson: LessonEntry, course: Path) -> str:
    exercises = "".join(f"<li {_about(one, course)}>{_link(one, course)}</li>" for one in lesson.exercises)
    time = f'<span class="time">{lesson.minutes} min</span>'
    return f'<li class="lesson" {_about(lesson, course)}>{_link(lesson, course)}{time}<ul>{exercises}</ul></li>'


def _about(entry: LessonEntry | ExerciseEntry, course: Path) -> str:
    """What the page compares with the checks that were met."""
    checks = " ".join(one.name for one in checks_beside(entry))
    names = " ".join(read_course(course).names(entry.name))
    return f'data-name="{escape(entry.name)}" data-names="{escape(names)}" data-checks="{escape(checks)}"'


def _link(entry: LessonEntry | ExerciseEntry, course: Path) -> str:
    return f'<span class="mark">○</span> <a href="{_address(entry, course)}">{escape(entry.title)}</a>'


def _address(entry: LessonEntry | ExerciseEntry, course: Path) -> str:
    return f"notebooks/index.html?path={quote(entry.path.relative_to(course).as_posix(), safe='')}"
