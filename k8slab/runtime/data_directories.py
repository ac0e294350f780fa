"""Data directories of databases: their owners, modes and file sizes."""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import NamedTuple

KILO, MEGA = 1 << 10, 1 << 20


class Store(NamedTuple):
    """One of them: the modes of its files and directories, and sizes by the ends of names."""

    folder: str
    file: int
    directory: int
    sizes: dict[str, int]


_MYSQL = {
    "ibdata1": 12 * MEGA, "ibtmp1": 12 * MEGA, "mysql.ibd": 31 * MEGA, "undo_001": 16 * MEGA, "undo_002": 16 * MEGA,
    "binlog.000001": 3_122_100, "binlog.index": 16, "ib_buffer_pool": 5519, "auto.cnf": 56, "ib_logfile0": 48 * MEGA,
    "ib_logfile1": 48 * MEGA, "key.pem": 1705, ".pem": 1112, "aria_log.00000001": 417_792, "aria_log_control": 52,
}  # fmt: skip
_MONGO = {"WiredTiger": 50, "WiredTiger.lock": 21, ".wt": 20 * KILO, "mongod.lock": 2, "storage.bson": 114}
STORES = {
    "pg_isready": Store("/var/lib/postgresql", 0o600, 0o700, {"000000010000000000000001": 16 * MEGA}),
    "mysqladmin": Store("/var/lib/mysql", 0o640, 0o750, _MYSQL),
    "mongosh": Store("/data/db", 0o600, 0o700, _MONGO),
    "redis-server": Store("/data", 0o600, 0o700, {}),
}
"""By a command that their image has."""
SIGNS = {"pg_isready": "PG_VERSION", "mysqladmin": "ibdata1"}
"""The file by which a directory is known to hold a database's data, wherever it is."""


def store_of(path: str, programs: Collection[str], files: Collection[str] = ()) -> tuple[str, Store] | None:
    """The store in which a path is, with the command that tells of it; PostgreSQL's is wherever `files` have it."""
    if "pg_isready" in programs and not re.match(r"/var/lib/postgresql($|/(data|pgdata|\d+)\b)", path):
        found = _by_sign(path, files, "pg_isready")
        if found or path.startswith(STORES["pg_isready"].folder):
            return found
    if "kubeadm" in programs:
        return _by_sign(path, files, *SIGNS)  # a machine has those of its Pods
    if not path.startswith(("/var/lib/", "/data")):
        return None
    for command, store in STORES.items():
        if command in programs and (path + "/").startswith(store.folder + "/"):
            return command, store
    return None


def _by_sign(path: str, files: Collection[str], *commands: str) -> tuple[str, Store] | None:
    """The store of one of some databases, where a path is in a directory that has its data."""
    folder = path
    while folder:
        above = folder.rpartition("/")[0]
        for command in commands:
            if f"{folder}/{SIGNS[command]}" in files:
                return command, STORES[command]._replace(folder=above)
        folder = above
    return None


def usual_size(path: str, programs: Collection[str], files: Collection[str] = ()) -> int:
    """How big a file of a database is whose content nobody has; 0 for others."""
    found = store_of(path, programs, files)
    return next((size for end, size in found[1].sizes.items() if path.endswith(end)), 0) if found else 0
