"""Data directories of databases: their owners, modes and file sizes."""

from __future__ import annotations

import re
from collections.abc import Collection

from k8slab.runtime.plugin import Store
from k8slab.runtime.registry import plugins

SIGNS = {"pg_isready": "PG_VERSION", "mysqladmin": "ibdata1"}
"""The file by which a directory is known to hold a database's data, wherever it is."""


def store_of(path: str, programs: Collection[str], files: Collection[str] = ()) -> tuple[str, Store] | None:
    """The store in which a path is, with the command that tells of it; PostgreSQL's is wherever `files` have it."""
    if "pg_isready" in programs and not re.match(r"/var/lib/postgresql($|/(data|pgdata|\d+)\b)", path):
        found = _by_sign(path, files, "pg_isready")
        if found or path.startswith(plugins().data_directories["pg_isready"].folder):
            return found
    if "kubeadm" in programs:
        return _by_sign(path, files, *SIGNS)  # a machine has those of its Pods
    if not path.startswith(("/var/lib/", "/data")):
        return None
    for command, store in plugins().data_directories.items():
        if command in programs and (path + "/").startswith(store.folder + "/"):
            return command, store
    return None


def _by_sign(path: str, files: Collection[str], *commands: str) -> tuple[str, Store] | None:
    """The store of one of some databases, where a path is in a directory that has its data."""
    folder = path
    while folder:
        above = folder.rpartition("/")[0]
        for command in commands:
            if f"{folder}/{SIGNS[command]}" in files and command in plugins().data_directories:
                return command, plugins().data_directories[command]._replace(folder=above)
        folder = above
    return None


def usual_size(path: str, programs: Collection[str], files: Collection[str] = ()) -> int:
    """How big a file of a database is whose content nobody has; 0 for others."""
    found = store_of(path, programs, files)
    return next((size for end, size in found[1].sizes.items() if path.endswith(end)), 0) if found else 0
