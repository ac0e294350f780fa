"""Start-up errors of the official database images.

A read-only root file system does not affect the data directory: the images declare a volume for it, which the container
runtime creates if the Pod mounts none.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from k8slab.programs.runtime.bitnami import MAKER
from k8slab.programs.runtime.mounts import room

if TYPE_CHECKING:
    from k8slab.programs.runtime.plugin import ContainerProcess
    from k8slab.programs.runtime.program import Program

READ_ONLY = "Read-only file system"
AS_ROOT = """\
"root" execution of the PostgreSQL server is not permitted.
The server must be started under an unprivileged user ID to prevent
possible system security compromise.  See the documentation for
more information on how to properly start the server."""
MOUNT_POINT = """\
The files belonging to this database system will be owned by user "postgres".
This user must also own the server process.

initdb: error: directory "{}" exists but is not empty
initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.
initdb: hint: Using a mount point directly as the data directory is not recommended.
Create a subdirectory under the mount point."""
HAS_FILES = """\
{micro} 0 [ERROR] --initialize specified but the data directory has files in it. Aborting.
{micro} 0 [ERROR] Aborting"""
REMOVED = {
    "ignore-db-dir": (8, 0), "query-cache-size": (8, 0), "query-cache-type": (8, 0), "query-cache-limit": (8, 0),
    "innodb-file-format": (8, 0), "innodb-large-prefix": (8, 0), "default-authentication-plugin": (8, 4),
    "expire-logs-days": (8, 4), "master-info-repository": (8, 4), "mysql-native-password": (9, 0),
}  # fmt: skip
"""The MySQL options found in older manifests, each with the version that removed it."""


def unwritable(process: ContainerProcess, program: Program) -> str:
    """Return the error output of a database that cannot start, or "" if it can or the program is no database."""
    if program.server not in ("postgres", "mysql") or MAKER in process.image:
        return ""
    name = process.image.rpartition("/")[2].partition("@")[0].partition(":")[0]
    server, words = IMAGES.get(name, ("", None))
    if words is None or program.server != server:
        return ""
    if process.argv[:1] == ("postgres",) and not process.identity.uid:
        return AS_ROOT
    error = _on_new_disk(process, server) or (_outdated(process) if name == "mysql" else "")
    return error or (words(process) if process.identity.read_only else "")


def _on_new_disk(process: ContainerProcess, server: str) -> str:
    """Return the error of a database that cannot initialize its data directory, because it contains lost+found."""
    if server == "postgres":
        folder = (process.env.get("PGDATA") or "/var/lib/postgresql/data").rstrip("/")
        mark, error = "PG_VERSION", MOUNT_POINT.format(folder)
    elif process.env.get("MYSQL_VERSION", "").startswith("5.7"):  # Other versions accept the directory.
        folder, mark = _setting(process, "datadir", "/var/lib/mysql").rstrip("/"), "ibdata1"
        error = "" if re.search("ignore[-_]db[-_]dir", _settings(process)) else HAS_FILES
    else:
        return ""
    return error if f"{folder}/lost+found/" in process.files and f"{folder}/{mark}" not in process.files else ""


def _outdated(process: ContainerProcess) -> str:
    version = tuple(map(int, re.findall(r"\d+", process.env.get("MYSQL_VERSION", ""))[:2]))
    for name, since in REMOVED.items():
        if version >= since and (value := _setting(process, name.replace("-", "[-_]"), "")):
            return (
                f"{{micro}} 0 [ERROR] [MY-000067] [Server] unknown variable '{name}={value}'.\n"
                "{micro} 0 [ERROR] [MY-010119] [Server] Aborting"
            )
    return ""


def _setting(process: ContainerProcess, name: str, usual: str) -> str:
    """Return a setting's value from the command line, or else from the last configuration file that sets it."""
    pattern = rf"(?:^[ \t]*|--|-c ?){name} *= *['\"]?([^\s'\",]*)"
    found: list[str] = re.findall(pattern, _settings(process), re.MULTILINE)
    return found[-1] if found else usual


def _settings(process: ContainerProcess) -> str:
    """Return the text of the configuration files, followed by the command line."""
    files = [str(text) for path, text in process.files.items() if path.endswith((".cnf", ".conf"))]
    return "\n".join([*files, " ".join(process.argv)])


def _postgres(process: ContainerProcess) -> str:
    data = process.env.get("PGDATA", "")
    if data and not data.startswith("/var/lib/postgresql/") and not room(process.mounts, data):
        return f"mkdir: cannot create directory ‘{data}’: {READ_ONLY}"
    sockets = _setting(process, "unix_socket_directories", "/var/run/postgresql")
    if not sockets or room(process.mounts, sockets):
        return ""
    return (
        f"chmod: changing permissions of '/var/run/postgresql': {READ_ONLY}\n"
        f'{{iso}} UTC [1] FATAL:  could not create lock file "{sockets}/.s.PGSQL.5432.lock": {READ_ONLY}\n'
        "{iso} UTC [1] LOG:  database system is shut down"
    )


def _mysql(process: ContainerProcess) -> str:
    temporary = _setting(process, "tmpdir", process.env.get("TMPDIR") or "/tmp")
    socket = _setting(process, "socket", "/var/run/mysqld/mysqld.sock")
    if not room(process.mounts, temporary):
        why = f"mysqld: Can't create/write to file '{temporary}/ibXq3Tzk' (OS errno 30 - {READ_ONLY})"
    elif not room(process.mounts, socket):
        why = f"{{micro}} 0 [ERROR] [MY-010273] [Server] Could not create unix socket lock file {socket}.lock."
    else:
        return ""
    return why + "\n{micro} 0 [ERROR] [MY-010119] [Server] Aborting"


def _mariadb(process: ContainerProcess) -> str:
    temporary = _setting(process, "tmpdir", process.env.get("TMPDIR") or "/tmp")
    if not room(process.mounts, temporary):
        why = f"mariadbd: Can't create/write to file '{temporary}/ibXq3Tzk' (Errcode: 30 \"{READ_ONLY}\")"
    elif not room(process.mounts, _setting(process, "socket", "/run/mysqld/mysqld.sock")):
        why = f"Can't start server : Bind on unix socket: {READ_ONLY}"
    else:
        return ""
    return f"{{day}} {{time}} 0 [ERROR] {why}\n{{day}} {{time}} 0 [ERROR] Aborting"


IMAGES: dict[str, tuple[str, Callable[[ContainerProcess], str] | None]] = {
    **dict.fromkeys(("postgres", "postgis", "pgvector"), ("postgres", _postgres)),
    "mysql": ("mysql", _mysql),
    "mariadb": ("mysql", _mariadb),
}
"""The server and its start-up check, by the last part of an image name. Other vendors' images use other paths."""
