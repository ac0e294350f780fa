"""The record of the files that were copied into a lab. It is a node's file, so forks and saved labs have it too."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING

from k8slab.programs.runtime.filesystem import ADDED_FILES

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab


def has_copy(lab: Lab) -> bool:
    """Return whether files were copied into a lab. A relative path then never means the real disk."""
    return record_text(lab, ADDED_FILES) is not None


def copied_digests(lab: Lab) -> dict[str, str]:
    """Return the digest of each copied file, by its name relative to the home directory."""
    lines = (line.partition(" ") for line in (record_text(lab, ADDED_FILES) or "").split("\n") if line)
    return {name: value for value, _space, name in lines}


def formatted(digests: dict[str, str]) -> str:
    """Return the text of a record: a line with the digest and the name of each file."""
    return "".join(f"{value} {name}\n" for name, value in sorted(digests.items()))


def digest(text: str) -> str:
    """Return the digest of a file's text. It is short, because a share link has little room."""
    return hashlib.sha256(text.encode("utf-8", "surrogatepass")).hexdigest()[:12]


def record_text(lab: Lab, path: str) -> str | None:
    """Return the text of a record on the first node, or None if there is none."""
    first = next(iter(lab.cluster.kubelets.values()), None)
    if first is None:
        return None
    text = first.files.stored(path)
    return first.files.written(path) if text is None else text
