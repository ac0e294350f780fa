"""The folder that `--files` gives to an imported lesson as the terminal's working directory."""

from __future__ import annotations

import shlex
from pathlib import Path

from k8slab.base.storage.folders import is_shared
from k8slab.course.importer.material import Material, MaterialError
from k8slab.notebook.lab.files.folder import FolderContents, read_folder
from k8slab.notebook.terminal.host_disk import HOME
from k8slab.programs.runtime.image_queries import is_omitted

_PUBLIC_DOT_FILES = (".dockerignore", ".helmignore", ".gitignore")


def read_publishable(folder: Path, course: Path) -> tuple[FolderContents, list[str]]:
    """Return the files of a folder that a lesson may publish, and warnings about the others. Raises K8sLabError."""
    root, course = folder.resolve(), course.resolve()
    if is_shared(root) or root == course:
        raise MaterialError(f"{folder} holds more than this lab's files: give --files a folder of its own")
    found, copy = read_folder(folder), FolderContents()
    warnings = [f"{name}: left out, because it is unreadable or outside the folder" for name in found.skipped]
    for name, entry in found.files.items():
        real = (root / name).resolve()
        if course.is_relative_to(root) and real.is_relative_to(course):
            continue  # The course has the hidden checks and the earlier imports.
        if reason := _reason_to_leave_out(real.relative_to(root), entry.text):
            warnings.append(f"{name}: left out, because it is {reason}")
        else:
            copy.add(name, entry)
    if not copy.entries:
        raise MaterialError(f"{folder} has no files to copy: give --files another folder")
    return copy, warnings


def _reason_to_leave_out(path: Path, text: str) -> str:
    if any(part.startswith(".") and part not in _PUBLIC_DOT_FILES for part in path.parts):
        return "hidden"
    if text.lstrip().startswith("-----BEGIN") and "PRIVATE KEY-----" in text:
        return "a private key"
    return "too large" if is_omitted(text) else ""


def start_with(material: Material, copy: FolderContents) -> None:
    """Let a lesson's lab start with a copy, which replaces the same files in its set-up."""
    material.copy, scripts = copy, material.steps[0].scripts
    for name in copy.entries:
        scripts.files.pop(f"{HOME}/{name}", None)
    left_out = tuple(f"{name}: left out" for name in copy.entries)
    material.warnings = [warning for warning in material.warnings if not warning.startswith(left_out)]
    # A course that is published or zipped loses its files' modes.
    if programs := [f"{HOME}/{name}" for name, entry in copy.entries.items() if entry.attributes.mode & 0o100]:
        scripts.prepare += shlex.join(["chmod", "+x", *programs]) + "\n"
