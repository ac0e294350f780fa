"""Titles of lessons and links to them, for findings of a diagnosis."""

from __future__ import annotations

import os
import re
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from k8slab.base.i18n.editions import FOLDER, course_root, english_root


def lesson_link(name: str) -> tuple[str, str]:
    """Return a lesson's title and its link from the current folder. Outside a course, return its name and no link."""
    with suppress(OSError, ValueError):
        root = course_root(Path.cwd())
        # A track numbers its lessons itself, so the notebook's own number would mislead.
        number = r"(?:\d+\. )?" if root and (english_root(root) / FOLDER / "track.json").is_file() else ""
        for path in sorted((root / "lessons").glob("*.ipynb")) if root else ():
            if path.stem.partition("-")[2] == name:
                title = re.search(rf'"# {number}([^"\\]+)', path.read_text(encoding="utf-8"))
                return title[1] if title else name, quote(Path(os.path.relpath(path)).as_posix())
    return name, ""
