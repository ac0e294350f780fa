"""The editions of a learner's copy of the course: the English one, and a folder such as `zh/` for each other language.

An edition is a complete copy with its own `.k8slab/` folder, but all editions share the progress of the English one.
"""

from __future__ import annotations

from pathlib import Path

from k8slab.base.i18n import ENGLISH, language, set_language

#: The folder that marks a learner's copy.
FOLDER = ".k8slab"
#: The file in that folder that marks an edition in another language. It holds the name of that language.
LANGUAGE = "language"


def course_root(start: Path) -> Path | None:
    """Return the learner's copy of the course that contains a folder, or None."""
    return next((folder for folder in (start, *start.parents) if (folder / FOLDER).is_dir()), None)


def english_root(root: Path) -> Path:
    """Return the root of the English copy that a translated edition belongs to.

    Any other root is returned unchanged.
    """
    is_edition = (root / FOLDER / LANGUAGE).is_file() and (root.parent / FOLDER).is_dir()
    return root.parent if is_edition else root


def editions(root: Path) -> dict[str, str]:
    """Return the names of a copy's other languages by language code. The code is also the edition's folder name."""
    marks = sorted(root.glob(f"*/{FOLDER}/{LANGUAGE}"))
    return {mark.parents[1].name: mark.read_text(encoding="utf-8").strip() for mark in marks}


def language_of(root: Path) -> str:
    """Return the language for the notebooks of a copy: its own if it has editions, and otherwise the current one."""
    if english_root(root) != root:
        return root.name
    return ENGLISH if language() != ENGLISH and (root / language() / FOLDER).is_dir() else language()


def follow_folder(folder: Path) -> None:
    """Use the language of the edition that contains a notebook's folder.

    The top folder of the English copy keeps the current language, because every learner creates new notebooks there.
    """
    root = course_root(folder)
    if root is not None and folder != english_root(root) and language_of(root) != language():
        set_language(language_of(root))
