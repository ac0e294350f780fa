"""The rules for which files of a folder are copied into a lab, and with which text."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable
from itertools import accumulate

from k8slab.notebook.terminal.files.record import digest
from k8slab.notebook.terminal.host_disk import HostDisk
from k8slab.programs.runtime.filesystem import NODE_SETTINGS
from k8slab.programs.runtime.image_queries import BULKY, Entry

_TOOL_FILES = (*BULKY, ".hg", ".svn", ".ipynb_checkpoints", ".ds_store", "__macosx", "thumbs.db", "desktop.ini")
#: Notebooks and saved labs would put each earlier copy into the next one. macOS writes a `._NAME` beside each file.
_GENERATED = re.compile(r"\.ipynb$|\.k8slab(\.|$)|^\.[_~]")
#: The names by which venv (PEP 405) and conda mark an environment, whatever its directory is called.
_ENVIRONMENT_MARKERS = ("pyvenv.cfg", "conda-meta")
_INVALID = re.compile(r"[\x00-\x1f\x7f\\\ud800-\udfff]|(^|/)\.{0,2}(/|$)")


def is_excluded(name: str) -> bool:
    """Return whether a relative path is never copied, in either direction.

    >>> [is_excluded(name) for name in ("app/.git/HEAD", ".kube/config", "lab.ipynb", "app/.env")]
    [True, True, True, False]
    """
    parts = name.lower().split("/")
    return parts[0] in NODE_SETTINGS or any(part in _TOOL_FILES or _GENERATED.search(part) for part in parts)


def is_excluded_in(folder: str, name: str) -> bool:
    """Return whether a path in a real folder is never copied, because of its name or as part of an environment."""
    disk = HostDisk([folder])
    directories = accumulate((part for part in name.split("/") if part not in ("", ".")), posixpath.join)
    markers = (f"{folder}/{one}/{marker}" for one in directories for marker in _ENVIRONMENT_MARKERS)
    return is_excluded(name) or any(map(disk.exists, markers))


def environments(names: Iterable[str]) -> tuple[str, ...]:
    """Return the directories of the virtual environments to which some relative paths belong.

    >>> environments(["env/pyvenv.cfg", "tools/base/conda-meta/history", "app/main.py", "pyvenv.cfg"])
    ('env/', 'tools/base/')
    """
    splits = (f"{name}/".partition(f"/{marker}/") for name in names for marker in _ENVIRONMENT_MARKERS)
    return tuple(dict.fromkeys(f"{directory}/" for directory, marker, _rest in splits if marker))


def is_valid(name: str) -> bool:
    """Return whether a name is a relative path that stays in its folder, and has no control characters."""
    return _INVALID.search(name) is None


def digest_on_disk(folder: str, name: str) -> str:
    """Return the digest that a real file would have in a lab, or "" if it cannot be read."""
    entry = HostDisk([folder]).entry(f"{folder}/{name}", keeps_archives=True)
    return digest(text_on_node(name, entry)) if entry is not None and entry.names is None else ""


def text_on_node(name: str, entry: Entry) -> str:
    """Return a file's text. A script gets Unix line endings, because git on Windows checks it out with CRLF."""
    is_script = (name.endswith(".sh") or entry.text.startswith("#!")) and "\0" not in entry.text
    return entry.text.removeprefix("\ufeff").replace("\r\n", "\n") if is_script else entry.text
