"""The material to import, and the only access to its files."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path

from k8slab import textfile
from k8slab.course.importer.markdown_blocks import Block
from k8slab.course.importer.scripts import StepScripts
from k8slab.errors import K8sLabError

MAX_BYTES, MAX_FILES = 50_000_000, 5_000


class MaterialError(K8sLabError):
    """The material cannot be imported. The message names the file."""


class Folder:
    """The folder of the material. No name or link leads out of it, or to a hidden file."""

    def __init__(self, root: Path) -> None:
        self.root, self._bytes_left = root.resolve(), MAX_BYTES

    def find(self, name: str) -> Path | None:
        """Return the path of an existing file or folder, or None if there is none that may be read."""
        # On Windows, resolving a network path would connect to its server.
        if re.search(r"^/|[\\:\0]", name):
            return None
        path = Path(os.path.realpath(self.root / name))
        is_inside = path.is_relative_to(self.root) and os.path.exists(path)
        return path if is_inside and not any(one[0] == "." for one in path.relative_to(self.root).parts) else None

    def read_bytes(self, name: str) -> bytes:
        """Return a file's content. Raises MaterialError."""
        return self._checked(name).read_bytes()

    def read(self, name: str) -> str:
        """Return a file's text with Unix line endings. Raises MaterialError or EncodingError."""
        return textfile.read(self._checked(name))

    def _checked(self, name: str) -> Path:
        if (path := self.find(name)) is None or not path.is_file():
            raise MaterialError(f"{self.root} has no file {name!r}. Hidden files and files outside it are not read")
        self._bytes_left -= path.stat().st_size
        if self._bytes_left < 0:
            raise MaterialError(f"{path}: a lesson's files may have {MAX_BYTES // 10**6} MB in total: remove some")
        return path

    def below(self, name: str) -> list[str]:
        """Return the files below a subfolder, relative to it. Raises MaterialError if there are too many."""
        base = self.find(name)
        paths = list(islice(base.rglob("*"), MAX_FILES + 1)) if base else []
        if len(paths) > MAX_FILES:
            raise MaterialError(f"{base} has more than {MAX_FILES} files: remove some")
        return sorted(path.relative_to(base).as_posix() for path in paths if path.is_file())


@dataclass
class Step:
    """One page of the material. `source` is the name of its Markdown file."""

    source: str
    blocks: list[Block]
    scripts: StepScripts


@dataclass
class Material:
    """A lab or scenario. The first step is the introduction, and the first node runs the control plane."""

    folder: Folder
    name: str
    title: str
    steps: list[Step]
    nodes: list[str]
    minutes: int = 0
    warnings: list[str] = field(default_factory=list)

    def add_file(self, name: str, target: str) -> bool:
        """Let the introduction put a text file on the node. Return False, with a warning, for any other file."""
        try:
            if self.folder.find(name) and "\0" not in (text := self.folder.read(name)):
                self.steps[0].scripts.files[target] = text
                return True
        except textfile.EncodingError:
            pass
        self.warnings.append(f"{name}: left out, because it is hidden, not text, or outside the folder")
        return False
