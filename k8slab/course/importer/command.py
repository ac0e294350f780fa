"""The import of one lab or scenario into a course folder."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

import yaml

from k8slab import textfile
from k8slab.api import yaml_reader
from k8slab.course.importer.killercoda import INDEX, read_scenario
from k8slab.course.importer.limitations import limitations
from k8slab.course.importer.markdown_lab import read_lab
from k8slab.course.importer.material import Material, MaterialError
from k8slab.course.importer.notebook import lesson_files
from k8slab.course.structure.syllabus import COURSE_FILE, LESSONS, SUPPORT, read_course

_NAME = re.compile(r"[a-z]([a-z0-9-]{0,61}[a-z0-9])?")


def import_lesson(
    path: Path, course: Path, say: Callable[[str], object], name: str = "", nodes: Sequence[str] = ()
) -> None:
    """Write a lesson into a course, which is created if needed. Raises K8sLabError before anything is written."""
    material = _read(path)
    material.name, material.nodes = name or _default_name(material), list(nodes) or material.nodes
    for option, value in (("--name", material.name), *(("--nodes", node) for node in material.nodes)):
        if not _NAME.fullmatch(value):
            raise MaterialError(f"{value!r} is not a valid name: give {option} with lower-case letters, digits and '-'")
    lessons = course / LESSONS
    for taken in filter(Path.exists, (lessons / f"{material.name}.ipynb", lessons / SUPPORT / material.name)):
        raise MaterialError(f"{taken} exists: delete it, or choose another name with --name")
    _keep_directory(material)
    files = {lessons / place: data for place, data in lesson_files(material).items()}
    problems = limitations(material)
    if listed := _listed(course / COURSE_FILE, material):
        files[course / COURSE_FILE] = listed.encode()
    for file, data in files.items():
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(data)
        say(f"wrote {file}")
    if copied := material.steps[0].scripts.files:
        say(f"Learners get these files on the node: {', '.join(copied)}")
    for problem in problems:
        say(f"warning: {problem}")
    first = "" if listed else f"Add {material.name} to the lessons in {course / COURSE_FILE}. "
    say(f"{first}Solve the lesson once before you hand it out: k8slab lab --course {course}")


def _read(path: Path) -> Material:
    if (path / INDEX).is_file() or (path.name == INDEX and path.is_file()):
        return read_scenario(path.parent if path.is_file() else path)
    if inner := min(path.glob(f"*/{INDEX}"), default=None):
        raise MaterialError(f"{path} is a folder of scenarios: import them one by one, such as {inner.parent}")
    page = path / "README.md" if path.is_dir() else path
    if page.is_file() and page.suffix.lower() in (".md", ".markdown"):
        return read_lab(page)
    problem = "cannot be imported" if path.exists() else "does not exist"
    raise MaterialError(f"{path} {problem}: give a Markdown file, or a folder with Killercoda's {INDEX}")


def _default_name(material: Material) -> str:
    """Return a name from the file's, which does not replace a bundled lesson or exercise."""
    name = re.sub(r"[^a-z0-9]+", "-", material.name.lower()).lstrip("0123456789-")[:50].rstrip("-") or "imported"
    bundled = read_course()
    return f"{name}-lab" if any(name in bundled.names(entry.name) for entry in bundled.entries) else name


def _keep_directory(material: Material) -> None:
    """Carry the working directory on after the first `cd`, because each cell starts in the home directory."""
    before = ""
    for step in material.steps:
        for at, block in enumerate(step.blocks):
            if block.is_command:
                after = "\nWORKDIR=$PWD" if re.search(r"(^|[;&]) *cd\b", block.text, re.M) else ""
                step.blocks[at] = block._replace(text=before + block.text + after)
                before = 'cd "$WORKDIR"\n' if after else before


def _listed(file: Path, material: Material) -> str:
    """Return the course file with the lesson at its end, or "" if the file does not end with a list of lessons."""
    entry = yaml.safe_dump([material.name])
    if not file.exists():
        return f"title: {json.dumps(' '.join(material.title.split()), ensure_ascii=False)}\nlessons:\n{entry}"
    # Appending keeps the instructor's comments.
    text = textfile.read(file).rstrip() + "\n"
    for indent in ("", "  ", "    "):
        with suppress(yaml_reader.YamlError, LookupError, TypeError, AttributeError):
            data = yaml_reader.load(text + indent + entry)
            *earlier, last = (data.get("parts") or [data])[-1]["lessons"]
            if last == material.name:
                return text if last in earlier else text + indent + entry
    return ""
