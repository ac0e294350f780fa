"""Data directories of databases: their owners, modes and file sizes."""

from __future__ import annotations

import re
from collections.abc import Collection

from k8slab.programs.runtime.plugin import Store
from k8slab.programs.runtime.registry import plugins

SIGNS = {"pg_isready": "PG_VERSION", "mysqladmin": "ibdata1"}
"""The marker file that identifies a database's data directory, by the database's client command."""


def store_of(path: str, programs: Collection[str], files: Collection[str] = ()) -> tuple[str, Store] | None:
    """Find the database whose data directory contains `path`, or return None.

    The result is the database's client command and its data directory description.

    PostgreSQL's is located by its marker file.
    """
    if "pg_isready" in programs and not re.match(r"/var/lib/postgresql($|/(data|pgdata|\d+)\b)", path):
        found = _by_sign(path, files, "pg_isready")
        if found or path.startswith(plugins().data_directories["pg_isready"].folder):
            return found
    if "kubeadm" in programs:
        return _by_sign(path, files, *SIGNS)  # A node has the data directories of its Pods.
    if not path.startswith(("/var/lib/", "/data")):
        return None
    for command, store in plugins().data_directories.items():
        if command in programs and (path + "/").startswith(store.folder + "/"):
            return command, store
    return None


def _by_sign(path: str, files: Collection[str], *commands: str) -> tuple[str, Store] | None:
    """Return the command and store of the database whose marker file is in a parent directory of `path`."""
    folder = path
    while folder:
        above = folder.rpartition("/")[0]
        for command in commands:
            if f"{folder}/{SIGNS[command]}" in files and command in plugins().data_directories:
                return command, plugins().data_directories[command]._replace(folder=above)
        folder = above
    return None


def usual_size(path: str, programs: Collection[str], files: Collection[str] = ()) -> int:
    """Return the typical size of a database file whose content is not simulated, or 0 for other files."""
    found = store_of(path, programs, files)
    return next((size for end, size in found[1].sizes.items() if path.endswith(end)), 0) if found else 0
