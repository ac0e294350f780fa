"""The notebook and the support files of an imported lesson."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterator
from urllib.parse import unquote

import msgspec
import yaml

from k8slab.course.importer.material import Material, Step
from k8slab.course.importer.scripts import FILE, READING_TIME
from k8slab.course.structure.block_yaml import BlockDumper
from k8slab.course.structure.new_notebook import new_cell, notebook_text
from k8slab.course.structure.syllabus import SUPPORT

_HOW = (
    "Run the next cell to start the cluster. A cell that starts with `%%node` runs on the simulated node, after "
    f"{READING_TIME} seconds of lab time. You can also use the terminal."
)
_CHECKS = f'''"""The checks of this lesson: the verify scripts in {FILE}."""

from pathlib import Path

from k8slab.course.importer import Scripts

CHECKS = Scripts(Path(__file__).parent).checks()
'''
_LINK = re.compile(r"(?P<start>!?\[(?P<label>[^\[\]\n]*)\]\()(?P<target>[^()\s]+)(?P<end>(?: \"[^\"\n]*\")?\))")
_IMAGE = re.compile(r"(?P<start><img\s[^<>]*?src=[\"'])(?P<target>[^\"'<>]+)(?P<end>[^<>]*>)(?P<label>)")
_CODE = re.compile(r"(```.*?```)", re.S)
_PICTURES = (".png", ".jpg", ".jpeg", ".gif", ".svg", ".webp")
#: JupyterLab runs the command that this HTML attribute names, and some commands run Python.
_COMMAND_LINK = re.compile("data-commandlinker", re.I)


def lesson_files(material: Material) -> dict[str, bytes]:
    """Return the lesson's files by their path in `lessons/`. The names of the lesson and its nodes must be valid."""
    support = f"{SUPPORT}/{material.name}"
    scripts = msgspec.to_builtins([step.scripts for step in material.steps])
    files = {f"{support}/{FILE}": yaml.dump(scripts, Dumper=BlockDumper, sort_keys=False, allow_unicode=True).encode()}
    if any(step.scripts.verify for step in material.steps):
        files[f"{support}/checks.py"] = _CHECKS.encode()
    sources = [("markdown", f"# {' '.join(material.title.split())}\n\n{_HOW}"), ("code", _setup_cell(material))]
    sources += [cell for number in range(len(material.steps)) for cell in _cells(material, number, files)]
    cells = [
        new_cell(kind, "setup" if at == 1 else f"cell-{at}", _COMMAND_LINK.sub("data-removed", source))
        for at, (kind, source) in enumerate(sources)
    ]
    about = {"lesson": material.name, "minutes": material.minutes or max(10, len(cells) // 5 * 5)}
    return {f"{material.name}.ipynb": notebook_text(cells, about).encode(), **files}


def _setup_cell(material: Material) -> str:
    first, *others = material.nodes
    has_checks = any(step.scripts.verify for step in material.steps)
    lines = [
        "%load_ext k8slab\nfrom k8slab import Lab",
        *["from k8slab.course import Lesson"] * has_checks,
        "from k8slab.course.importer import Scripts\n",
        *[f'lesson = Lesson("{material.name}")'] * has_checks,
        f'lab = Lab(control_planes=["{first}"], workers={json.dumps([{"name": name} for name in others])})',
        f'scripts = Scripts("{SUPPORT}/{material.name}")\nscripts.set_up(lab)\nlab.dock()',
    ]
    return "\n".join(lines)


def _cells(material: Material, number: int, files: dict[str, bytes]) -> Iterator[tuple[str, str]]:
    # Only the body of `%%node` is never expanded or read as Python, and reaches no real file or address.
    step, magic = material.steps[number], f"%%node {material.nodes[0]}\n"
    if step.scripts.title:
        yield "markdown", f"## {step.scripts.title}"
    if number and step.scripts.has_set_up:
        yield "code", f"scripts.set_up(lab, step={number})"
    for block in step.blocks:
        if block.is_command:
            yield "code", magic + block.text
        elif block.text:
            yield "markdown", _with_pictures(block.text, material, step, files)
    if step.scripts.verify:
        if not any(block.is_command for block in step.blocks):
            yield "code", magic + "# Type your commands here, or use the terminal.\n"
        yield "code", f"lesson.check(task={number})"


def _with_pictures(text: str, material: Material, step: Step, files: dict[str, bytes]) -> str:
    """Add the text's pictures to `files`, and replace its other local links with their labels."""

    def relink(link: re.Match[str]) -> str:
        if re.match(r"https?:|mailto:|data:image/", link["target"]):
            return link[0]
        target = unquote(link["target"])
        suffix = posixpath.splitext(target)[1].lower()
        for name in (posixpath.join(posixpath.dirname(step.source), target), target):
            if suffix in _PICTURES and material.folder.find(name):
                place = f"{SUPPORT}/{material.name}/picture-{len(files)}{suffix}"
                files[place] = material.folder.read_bytes(name)
                return link["start"] + place + link["end"]
        material.warnings.append(f"{step.source}: the link to {target} is left out")
        return link["label"]

    parts = _CODE.split(text)
    return "".join(part if at % 2 else _IMAGE.sub(relink, _LINK.sub(relink, part)) for at, part in enumerate(parts))
