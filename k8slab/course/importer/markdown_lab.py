"""The reader of a lab that is one Markdown file, with the files that its commands name."""

from __future__ import annotations

import posixpath
import re
from pathlib import Path

from k8slab.course.importer.markdown_blocks import split
from k8slab.course.importer.material import Folder, Material, MaterialError, Step
from k8slab.course.importer.scripts import StepScripts

NODES = ("control-plane-1", "worker-1", "worker-2")
_FRONT_MATTER = re.compile(r"\A---\n(\w.*?)\n---\n", re.S)
#: The files that commands may bring along. The lesson is published, so it takes no documents or keys.
_SUFFIXES = (".yaml", ".yml", ".json", ".sh", ".txt", ".conf", ".properties", ".html", ".tpl", ".sql")


def read_lab(path: Path) -> Material:
    """Read a Markdown file. Raises K8sLabError."""
    path = path.resolve()
    folder = Folder(path.parent)
    text = folder.read(path.name)
    if not text.strip():
        raise MaterialError(f"{path} is empty")
    name = folder.root.name if path.stem.lower() in ("readme", "index", "_index") else path.stem
    title = name
    if front := _FRONT_MATTER.match(text):
        found = re.search(r"^title: *(.+)", front[1], re.M)
        title, text = found[1].strip("'\" ") if found else title, text[front.end() :]
    if heading := re.match(r"\s*# +(.+)", text):
        title, text = heading[1], text[heading.end() :]
    material = Material(folder, name, title, [Step(path.name, split(text), StepScripts())], list(NODES))
    _add_named_files(material, "\n".join(block.text for block in material.steps[0].blocks if block.is_command))
    return material


def _add_named_files(material: Material, commands: str) -> None:
    names = re.findall(r"[\w./-]+", commands)
    for folder in dict.fromkeys(re.findall(r"(?:\s-[fk][ =]|\bcd |kustomize |from-file=|\s\./)([\w./-]+)", commands)):
        names += [f"{folder}/{name}" for name in material.folder.below(folder)]
    for name in dict.fromkeys(map(posixpath.normpath, names)):
        is_wanted = name.endswith(_SUFFIXES) and (path := material.folder.find(name)) and path.is_file()
        if is_wanted and material.add_file(name, f"/root/{name}") and re.fullmatch(r"[\w./-]+\.sh", name):
            material.steps[0].scripts.prepare += f"chmod +x /root/{name}\n"
