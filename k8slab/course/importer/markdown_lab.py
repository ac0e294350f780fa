"""The reader of a lab that is one Markdown file, with the files that its commands name."""

from __future__ import annotations

from pathlib import Path

from k8slab.course.importer.markdown_blocks import LessonPage
from k8slab.course.importer.material import Folder, Material, MaterialError, MaterialPage
from k8slab.course.importer.named_files import add_named_files, repository
from k8slab.course.importer.scripts import StepScripts
from k8slab.kube.api import yaml_reader

NODES = ("control-plane-1", "worker-1", "worker-2")


def read_lab(path: Path, name: str, workdir: Path | None = None) -> Material:
    """Read a Markdown file whose commands start in `workdir`, or in its folder or a parent. Raises K8sLabError."""
    place = path.parent.resolve()
    folder = Folder(place, repository(place), workdir)
    text = folder.read(path.name)
    if not text.strip():
        raise MaterialError(f"{path} is empty")
    title, text = _without_front_matter(text)
    page, step = LessonPage(text), MaterialPage(path.name, [], StepScripts())
    material = Material(folder, name, page.take_title() or title or name, [step], list(NODES))
    bases = [workdir.resolve()] if workdir else [place, *place.parents]
    add_named_files(material, page.commands, bases)
    material.fill(step, page)
    return material


def _without_front_matter(text: str) -> tuple[str, str]:
    """Return the title in a page's YAML front matter, and the page with blank lines in its place."""
    lines = text.split("\n")
    if lines[0].rstrip() != "---":
        return "", text
    end = next((number for number, line in enumerate(lines) if number and line.rstrip() == "---"), 0)
    try:
        fields = yaml_reader.load("\n".join(lines[1:end]), as_text=True)
    except yaml_reader.YamlError:
        return "", text
    if not isinstance(fields, dict):  # The first line is a thematic break.
        return "", text
    title = fields.get("title")
    return title if isinstance(title, str) else "", "\n" * (end + 1) + "\n".join(lines[end + 1 :])
