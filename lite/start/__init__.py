"""The site's first page: a running cluster, the course by parts, and a playground."""

from __future__ import annotations

import json
import shutil
from html import escape
from itertools import groupby
from pathlib import Path
from string import Template
from urllib.parse import quote

from k8slab.course.path import OPEN, checks_beside
from k8slab.course.syllabus import Course, Entry, LessonEntry, read_course
from k8slab.widgets.module import BUNDLES
from lite.embed.start import NODE, REPLICAS
from lite.start import picture

HERE = Path(__file__).parent
#: The manual, if `make docs` has built it. A wheel has none.
MANUAL = HERE.parents[1] / "dist/docs"
_MANUAL_LINK = '<a href="docs/index.html">Manual</a>'


def write(course: Path, site: Path, url: str = "") -> None:
    """Write `index.html` and its files for a learner's copy of a course. `url` is the site's public address."""
    folder = site / "static/start"
    folder.mkdir(parents=True, exist_ok=True)
    picture.write(folder)
    (folder / "samples.json").write_text(json.dumps(samples()), "utf-8")
    for name in ("start", "playground"):
        shutil.copy(BUNDLES / f"site-{name}.js", folder / f"{name}.js")
    shutil.copy(BUNDLES / "LICENSES.txt", folder)
    shutil.copy(HERE / "preview.png", site)
    if has_manual := (MANUAL / "index.html").is_file():
        shutil.copytree(MANUAL, site / "docs", dirs_exist_ok=True)
    (site / "index.html").write_text(page(read_course(course), url, has_manual), "utf-8")


def samples() -> dict[str, str]:
    """Return the playground's manifests by title, which is the comment in a file's first line."""
    texts = (path.read_text("utf-8").partition("\n") for path in sorted(HERE.glob("samples/*.yaml")))
    return {title.removeprefix("# "): manifest for title, _, manifest in texts}


def page(course: Course, url: str, has_manual: bool) -> str:
    """Return the page's HTML."""
    parts = [(title, list(lessons)) for title, lessons in groupby(course.lessons, lambda lesson: lesson.part)]
    base = escape(url.rstrip("/") + "/") if url else ""
    return Template((HERE / "index.html").read_text("utf-8")).substitute(
        style=(HERE / "style.css").read_text("utf-8"),
        title=escape(course.title),
        size=_size(list(course.lessons)),
        base=base,
        url=f'<meta property="og:url" content="{base}">' if url else "",
        manual=_MANUAL_LINK if has_manual else "",
        first=_address(course.lessons[0], course),
        parts="\n".join(_part(title, lessons, course) for title, lessons in parts),
        node=NODE,
        replicas=REPLICAS,
    )


def _size(lessons: list[LessonEntry]) -> str:
    counts = {"lesson": len(lessons), "exercise": sum(len(lesson.exercises) for lesson in lessons)}
    return " and ".join(f"{count} {noun}{'s' * (count > 1)}" for noun, count in counts.items() if count)


def _part(title: str, lessons: list[LessonEntry], course: Course) -> str:
    heading = f"<div><h3>{escape(title)}</h3><p>{_size(lessons)}</p></div>" if title else ""
    return f'<div class="part">{heading}<ol>{"".join(_lesson(lesson, course) for lesson in lessons)}</ol></div>'


def _lesson(lesson: LessonEntry, course: Course) -> str:
    items = "".join(f"<li {_checks(one, course)}>{_link(one, course)}</li>" for one in lesson.exercises)
    exercises = f'<ul aria-label="Exercises">{items}</ul>' if items else ""
    time = f'<span class="time">{lesson.minutes} min</span>'
    return f'<li class="lesson" {_checks(lesson, course)}>{_link(lesson, course)}{time}{exercises}</li>'


def _checks(entry: Entry, course: Course) -> str:
    """Return the attributes that the page compares with the learner's progress."""
    checks = " ".join(one.name for one in checks_beside(entry))
    names = " ".join(course.names(entry.name))
    return f'data-name="{escape(entry.name)}" data-names="{escape(names)}" data-checks="{escape(checks)}"'


def _link(entry: Entry, course: Course) -> str:
    mark = f'<span class="mark" role="img" aria-label="No checks passed yet">{OPEN}</span>'
    return f'{mark}<a href="{_address(entry, course)}">{escape(entry.title)}</a>'


def _address(entry: Entry, course: Course) -> str:
    return f"notebooks/index.html?path={quote(entry.path.relative_to(course.root).as_posix(), safe='')}"
