"""``k8slab course check``: test a course's links, tracks, lessons and exercises before it is released."""

from __future__ import annotations

import contextlib
import re
import tempfile
import textwrap
from collections.abc import Callable, Collection, Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

from k8slab.course.lessons.short_tasks import MARKER, TaskError, load_tasks, solved, with_answer
from k8slab.course.publishing.folder import prepare
from k8slab.course.publishing.handout import LINK, target_of
from k8slab.course.publishing.track_validation import track_problems
from k8slab.course.structure.content import content
from k8slab.course.structure.release import ReleaseError, read_notebook, release_notebook
from k8slab.course.structure.syllabus import LESSONS, SUPPORT, Course, Entry, LessonEntry, read_course
from k8slab.errors import K8sLabError
from k8slab.grader.authoring.selfcheck import NOTE, check_exercise
from k8slab.grader.sandbox.session import Session, Template
from k8slab.grader.sources import NOT_INSTALLED, bundled_solutions, open_exercise

#: Seconds of CPU time for a lesson.
TIMEOUT = 300
#: The mark of a solved short task in a cell's output.
PASSED = 'class="k8slab-task" data-passed="true"'
#: The tags of a cell that may raise an exception, and of one whose command is meant to fail.
MAY_RAISE, SHOWS_ERROR = "raises-exception", "shows-error"
_REVIEW = """
from pathlib import Path
from k8slab.course.review.items import check_review
check_review(get_ipython(), Path({folder!r}).resolve())
"""
_CODE = re.compile(r"```.*?```|`[^`\n]*`", re.S)
_TARGET = re.compile(
    r"\]\(\s*<([^>]+)>|\]\(\s*([^)\s]+)|^ *\[[^\]^]+\]: +(\S+)|<(?:a|img)\s[^>]*?(?:href|src)=[\"']([^\"']+)", re.M
)


def check_course(root: Path, say: Callable[[str], object], bundled: bool = False) -> int:
    """Check all links, run the course's own lessons and test its own exercises; with ``bundled``, the others too.

    Returns 1 if there is a problem, else 0. Raises K8sLabError for an invalid course file.
    """
    course = read_course(root)
    own = [entry for entry in course.entries if _is_own(entry)]
    failures = 0

    def report(subject: str, problems: list[str]) -> None:
        nonlocal failures
        failures += len(problems)
        say(f"{'FAILED' if problems else 'ok':6}  {subject}")
        for problem in problems:
            say(textwrap.indent(problem, " " * 8))

    report("solution markers", unreleasable := [problem for entry in own for problem in _release_problems(entry)])
    if not unreleasable:
        report("links", [*_unknown_notebooks(course, own), *_dead_links(course)])
    for track in course.tracks:
        report(f"track {track.name}", track_problems(course, track))
    tested = course.entries if bundled else own
    with Template() if tested else contextlib.nullcontext() as template:
        for entry in tested:
            if isinstance(entry, LessonEntry):
                kind, (problems, notes) = "lesson", _lesson_problems(entry, template)
            else:
                kind, (problems, notes) = "exercise", _exercise_problems(entry, course, template)
            report(f"{kind} {entry.name}", problems)
            for note in notes:
                say(f"        {note}")
    for note in _notes(course, len(course.entries) - len(tested)):
        say(NOTE + note)
    say(f"{failures} {'problem' if failures == 1 else 'problems'} found." if failures else "No problems found.")
    return 1 if failures else 0


def _is_own(entry: Entry) -> bool:
    return not any(entry.path.resolve().is_relative_to(content() / part) for part in ("notebooks", "exercises"))


def _release_problems(entry: Entry) -> Iterator[str]:
    try:
        release_notebook(read_notebook(entry.path))
    except ReleaseError as error:
        yield f"{entry.path}: {error}"


def _markdown(path: Path) -> str:
    if path.suffix == ".md":
        return path.read_text(encoding="utf-8", errors="replace")
    cells = read_notebook(path)["cells"]
    return "\n\n".join("".join(cell["source"]) for cell in cells if cell["cell_type"] == "markdown")


def _unknown_notebooks(course: Course, own: list[Entry]) -> Iterator[str]:
    """Report misspelled links to notebooks, which a release would turn into plain text like those it leaves out."""
    known = {"start", *(entry.name for entry in (*course.entries, *read_course().entries))}
    for entry in own:
        for link in LINK.finditer(_CODE.sub("", _markdown(entry.path))):
            path = link["path"]
            is_support = (entry.path.parent / path).resolve().is_relative_to(entry.support.resolve())
            if path.endswith(".ipynb") and not is_support and target_of(path, course) not in known:
                yield f"{entry.path}: the link to {path} is dead: the course has no such lesson or exercise"


def _dead_links(course: Course) -> Iterator[str]:
    """Follow each local link in the learners' version. Links to the web are not followed."""
    with tempfile.TemporaryDirectory(prefix="k8slab-") as temporary:
        folder = Path(temporary).resolve()
        prepare(folder, course.root)
        sources = {entry.place: entry.path for entry in course.entries}
        for page in sorted([*folder.rglob("*.ipynb"), *folder.rglob("*.md")]):
            place = page.relative_to(folder).as_posix()
            for match in _TARGET.finditer(_CODE.sub("", _markdown(page))):
                link = match[match.lastindex or 0]
                if problem := _link_problem(link, page, folder):
                    yield f"{sources.get(place, place)}: the link to {link} is dead: {problem}"


def _link_problem(link: str, page: Path, folder: Path) -> str:
    if re.match(r"[a-zA-Z][\w+.-]+:|//|#practice=", link):  # The JupyterLab extension handles `#practice=` links.
        return ""
    parts = urlsplit(link)
    target = (page.parent / unquote(parts.path)).resolve() if parts.path else page
    if not target.is_relative_to(folder) or not target.exists():
        return f"learners do not get this file (a lesson's files belong in {LESSONS}/{SUPPORT}/NAME/)"
    if parts.fragment and target.suffix in (".ipynb", ".md"):
        text = _markdown(target)
        # JupyterLab's anchor is the heading with hyphens for spaces.
        headings = [re.sub(r"[`*]", "", one).replace(" ", "-") for one in re.findall(r"^#+ +(.+?) *$", text, re.M)]
        if unquote(parts.fragment) not in {*headings, *re.findall(r"(?:id|name)=[\"']([^\"']+)", text)}:
            return "there is no such heading"
    return ""


def _lesson_problems(lesson: LessonEntry, template: Template) -> tuple[list[str], list[str]]:
    """Run a lesson's solutions, wrong answers and review items in the grader's sandbox. Return problems and notes.

    A cell tagged ``raises-exception`` may fail. A command's error is a note, unless its cell is tagged ``shows-error``.
    """
    problems, notes = [], []
    with contextlib.closing(Session(template, TIMEOUT)) as session:
        for path in filter(Path.is_file, lesson.support.rglob("*")):
            session.provide(f"{SUPPORT}/{lesson.name}/{path.relative_to(lesson.support).as_posix()}", path.read_bytes())
        try:
            cells, tasks = read_notebook(lesson.path)["cells"], load_tasks(lesson.support)
        except (ReleaseError, TaskError) as error:
            return [str(error)], []

        def run(number: int, source: str, tags: Collection[str] = ()) -> str:
            answer = session.run(number, source)
            printed = "".join("".join(one["text"]) for one in answer["outputs"] if one.get("name") == "stderr").strip()
            if printed and not {MAY_RAISE, SHOWS_ERROR} & {*tags}:
                where, advice = f"{lesson.path}, cell {number}", f"If that is intended, tag the cell {SHOWS_ERROR}"
                notes.append(f"{NOTE}{where} prints an error. {advice}: {printed.splitlines()[0]}")
            if answer["status"] != "ok" and MAY_RAISE not in tags:
                errors = [f"{one['ename']}: {one['evalue']}" for one in answer["outputs"] if "ename" in one]
                problems.append(f"{lesson.path}, cell {number}: {'; '.join(errors) or answer['status']}")
            return "".join(one.get("data", {}).get("text/html", "") for one in answer["outputs"])

        for number, cell in enumerate(cells, 1):
            if cell["cell_type"] != "code":
                continue
            source, tags = "".join(cell["source"]), cell.get("metadata", {}).get("tags", ())
            name = marker[1] if (marker := MARKER.search(source)) else ""
            if name and name not in tasks:
                problems.append(f"{lesson.path}, cell {number}: tasks.yaml has no task {name!r}")
            for wrong, _check in tasks[name].wrong_answers() if name in tasks else ():
                if PASSED in run(number, with_answer(name, wrong), [MAY_RAISE]):
                    problems.append(f"{lesson.path}, cell {number}: a wrong answer to {name!r} passes")
            if PASSED not in run(number, solved(source, tasks), tags) and name in tasks:
                problems.append(f"{lesson.path}, cell {number}: the answer to {name!r} does not pass")
        if lesson.support.is_dir():
            run(len(cells) + 1, _REVIEW.format(folder=f"{SUPPORT}/{lesson.name}"), [SHOWS_ERROR])
    return problems, notes


def _exercise_problems(exercise: Entry, course: Course, template: Template) -> tuple[list[str], list[str]]:
    """Return the problems of an exercise, and advice on its sample solutions."""
    lines: list[str] = []
    try:
        with open_exercise(exercise.support, course.root / "grading") as sources:
            failed = check_exercise(sources.exercises / exercise.name, sources.rubrics, lines.append, template)
    except K8sLabError as error:
        return [str(error)], []
    details = f"For details, run: k8slab exercise check {exercise.support} --rubrics {course.root / 'grading'}"
    return [f"{lines[-1]}\n{details}"] if failed else [], [line for line in lines if line.startswith(NOTE)]


def _notes(course: Course, untested: int) -> Iterator[str]:
    listed = {entry.path.resolve() for entry in course.entries}
    for path in sorted([*course.root.glob(f"{LESSONS}/*.ipynb"), *course.root.glob("exercises/*/exercise.ipynb")]):
        if path.resolve() not in listed:
            yield f"{path} is not listed in {course.file.name}, so learners do not get it."
    if untested:
        yield f"{untested} bundled lessons and exercises were not run; --all runs them too."
    if bundled_solutions() is None and any(not _is_own(one) for lesson in course.lessons for one in lesson.exercises):
        yield f"{NOT_INSTALLED}."
