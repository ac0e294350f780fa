"""Classification of file names: junk files, notebooks, YAML files, and numbered copies."""

from __future__ import annotations

import re

from k8slab.classroom.grader.intake.archives import is_archive
from k8slab.classroom.grader.repository.settings_file import SETTINGS_FILE as SETTINGS_FILE
from k8slab.classroom.grader.repository.yaml_names import is_kustomization as is_kustomization
from k8slab.classroom.grader.repository.yaml_names import is_yaml as is_yaml

_NOTEBOOK = re.compile(r".+\.ipynb(?:\s*\(\d+\))?(?:\.(?:txt|json|download))?", re.IGNORECASE)
_COPY = re.compile(r"(.+?)(?: ?\((\d+)\)|[-+](\d{1,2})| - Cop(?:y|ie)| copy| Kopie)((?:\.\w+)+)", re.IGNORECASE)
_LEFT_BEHIND = frozenset({"thumbs.db", "desktop.ini", "icon\r"})

HIDDEN = "hidden"
#: The folder of a repository that has the public checks of an instructor's own exercise.
CHECKS_FOLDER = ".k8slab"
#: The folders that tools fill with thousands of files. Each is listed as one entry, and is never read.
TOOL_FOLDERS = frozenset({".git", ".venv", ".terraform", "node_modules", "site-packages"})


def is_checkpoint(path: str) -> bool:
    """Return whether a path is a Jupyter checkpoint, which may be out of date."""
    return ".ipynb_checkpoints" in path or path.lower().endswith("-checkpoint.ipynb")


def why_no_work(path: str) -> str:
    """Return why a file is junk rather than a learner's work, or an empty string if it is not junk.

    >>> why_no_work("__MACOSX/._web.ipynb")
    "macOS' own data"
    """
    parts = path.split("/")
    if "__MACOSX" in parts or parts[-1].startswith("._") or parts[-1] == ".DS_Store":
        return "macOS' own data"
    if is_checkpoint(path):
        return "Jupyter's own copy"
    if parts[-1].lower() in _LEFT_BEHIND or parts[-1].startswith("~$"):
        return "left behind by a program"
    if not TOOL_FOLDERS.isdisjoint(parts):
        return "a tool's own folder"
    return HIDDEN if any(part.startswith(".") for part in parts) else ""


def is_notebook(name: str) -> bool:
    """Return whether a file name is a notebook's, even with a suffix added by a browser or editor.

    >>> [is_notebook(name) for name in ("Web.IPYNB", "web.ipynb.txt", "web.pdf")]
    [True, True, False]
    """
    return bool(_NOTEBOOK.fullmatch(name))


def is_work(name: str) -> bool:
    """Return whether a file can hold an answer: a notebook, a YAML file or an archive."""
    return is_notebook(name) or is_yaml(name) or is_archive(name)


def without_branch(name: str) -> str:
    """Return a repository's name without the branch that GitHub and GitLab add to its download.

    >>> without_branch("hw1-ada-main")
    'hw1-ada'
    """
    return re.sub(r"(?<=.)-(main|master)$", "", name)


def original(name: str) -> tuple[str, int]:
    """Return a copied file's original name and the copy's number, which is 0 if it is not a copy.

    >>> original("web (2).ipynb"), original("web-1.yaml"), original("web.ipynb")
    (('web.ipynb', 2), ('web.yaml', 1), ('web.ipynb', 0))
    """
    match = _COPY.fullmatch(name)
    return (match[1] + match[4], int(match[2] or match[3] or 1)) if match else (name, 0)
