"""`pg_basebackup`, `pg_ctl`, `vacuumdb`, `reindexdb`, `pg_config` and `pg_controldata`."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.sql.postgres.libpq import Options, Order, reached
from k8slab.programs.plugins.commands.unix.fileops import make_directory
from k8slab.programs.runtime.options import unknown_notice

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
LONG = {"pgdata": "D", "format": "F", "wal-method": "X", "checkpoint": "c", "write-recovery-conf": "R", "slot": "S",
        "create-slot": "C", "progress": "P", "verbose": "v", "label": "l", "gzip": "z", "compress": "Z"}  # fmt: skip
AS_ROOT = """pg_ctl: cannot be run as root
Please log in (using, e.g., "su") as the (unprivileged) user that will
own the server process."""
BEGUN = """initiating base backup, waiting for checkpoint to complete
checkpoint completed
write-ahead log start point: 0/2000028 on timeline 1
starting background WAL receiver"""
DONE = """write-ahead log end point: 0/2000100
waiting for background process to finish streaming ...
syncing data to disk ...
renaming backup_manifest.tmp to backup_manifest
base backup completed"""


def pg_basebackup(shell: TerminalContext, argv: Argv) -> int:
    """Run `pg_basebackup -D DIRECTORY [-R] [-P] [-v]`, which copies a server's data. `-R` sets up a standby."""
    order = Order(shell, argv, "DFXcSlZrT", LONG)
    options, folder = order.options, shell.path(order.value("D")).rstrip("/")
    if not order.value("D"):
        shell.complain("pg_basebackup: error: no target directory specified")
        return 1
    if any(path.startswith(f"{folder}/") for path in shell.files):
        shell.complain(f'pg_basebackup: error: directory "{order.value("D")}" exists but is not empty')
        return 1
    options.db = "replication"
    reply = reached(shell, "pg_basebackup", options, backup=order.value("S") if "C" in order else "")
    if reply is None:
        return 1
    if "v" in order:
        slot = order.value("S")
        made = f'created {"" if slot else "temporary "}replication slot "{slot or "pg_basebackup_92"}"'
        for line in (*BEGUN.splitlines(), *([made] if not slot or "C" in order else [])):
            shell.complain(f"pg_basebackup: {line}")
    shell.sleep(SECOND)
    if order.value("F", "p")[:1] == "t":
        make_directory(shell, ["mkdir", "-p", folder])
        shell.store(f"{folder}/base.tar", "")
        shell.store(f"{folder}/pg_wal.tar", "")
    else:
        _fill(shell, order, folder, reply["files"])
    if "P" in order:
        size = reply["size"] // 1024
        for done, count in ((0, 0), (size, 0), (size, 1)):
            shell.complain(f"{done:>{len(str(size))}}/{size} kB ({100 if done else 0}%), {count}/1 tablespace")
    if "v" in order:
        for line in DONE.splitlines():
            shell.complain(f"pg_basebackup: {line}")
    return 0


def _fill(shell: Context, order: Order, folder: str, files: dict[str, str]) -> None:
    """Write the files of a base backup, and the standby configuration if it was requested."""
    make_directory(shell, ["mkdir", "-p", *sorted({(folder + path).rpartition("/")[0] for path in files})])
    for path, text in files.items():
        shell.store(folder + path, text)
    shell.store(f"{folder}/backup_label", "START WAL LOCATION: 0/2000028 (file 000000010000000000000002)\n")
    shell.store(f"{folder}/backup_manifest", '{ "PostgreSQL-Backup-Manifest-Version": 1 }\n')
    if "R" in order:
        options = order.options
        told = {"user": options.user, "password": options.password, "host": options.host, "port": options.port}
        line = " ".join(f"{name}={value}" for name, value in told.items() if value)
        slot = f"primary_slot_name = '{order.value('S')}'\n" if "S" in order else ""
        auto = files.get("/postgresql.auto.conf", "")
        shell.store(f"{folder}/postgresql.auto.conf", f"{auto}primary_conninfo = '{line}'\n{slot}")
        shell.store(f"{folder}/standby.signal", "")


def _asked(shell: TerminalContext, name: str, words: Argv, **asked: Any) -> dict[str, Any] | None:
    """Send a request to the local server, and return its reply or None."""
    return reached(shell, name, Options(shell, ["-d", "postgres", *words]), **asked)


def pg_ctl(shell: JobContext, argv: Argv) -> int:
    """Run `pg_ctl status|reload|promote|stop [-D DIRECTORY]`."""
    if shell.identity.uid == 0:
        shell.complain(AS_ROOT)
        return 1
    order = Order(shell, argv, "DlmotcsW", {"pgdata": "D", "mode": "m", "timeout": "t", "log": "l"})
    verbs = [word for word in argv[1:] if word in ("status", "reload", "promote", "stop", "start", "restart")]
    folder = order.value("D") or shell.vars.get("PGDATA", "")
    if not folder:
        shell.complain("pg_ctl: no database directory specified and environment variable PGDATA unset\n"
                       'Try "pg_ctl --help" for more information.')  # fmt: skip
        return 1
    owner = shell.vars.get("POSTGRES_USER", "postgres")
    verb, sql = verbs[0] if verbs else "", {"reload": "select pg_reload_conf()", "promote": "select pg_promote()"}
    state = _asked(shell, "pg_ctl", ["-U", owner], sql="select pg_is_in_recovery()")
    if state is None:
        shell.complain("pg_ctl: no server running")
        return 3 if verb == "status" else 1
    if verb == "status":
        shell.write(f"pg_ctl: server is running (PID: 1)\n{shell.files.get(folder + '/postmaster.opts', '')}")
    elif verb == "promote" and state["rows"][0][0] != "t":
        shell.complain("pg_ctl: cannot promote server; server is not in standby mode")
        return 1
    elif verb in sql:
        _asked(shell, "pg_ctl", ["-U", owner], sql=sql[verb])
        said = "waiting for server to promote.... done\nserver promoted" if verb == "promote" else "server signaled"
        shell.write(said + "\n")
    elif verb == "start":
        shell.complain("pg_ctl: another server might be running; trying to start server anyway")
        return 1
    elif verb in ("stop", "restart"):
        shell.write("waiting for server to shut down....")
        shell.run_sh("kill -INT 1")
        shell.write(" done\nserver stopped\n")
    else:
        shell.complain('pg_ctl: no operation specified\nTry "pg_ctl --help" for more information.')
        return 1
    return 0


def maintained(shell: TerminalContext, argv: Argv) -> int:
    """Run `vacuumdb` or `reindexdb`. `-a` selects all databases."""
    name = argv[0].rpartition("/")[2]
    order = Order(shell, argv, "tjnNP", {"all": "a", "table": "t", "analyze": "z", "quiet": "q", "jobs": "j"})
    options = order.options
    options.db = "postgres" if "a" in order else options.db
    reply = reached(shell, name, options, sql="select datname from pg_database where datname <> 'template0' order by 1")
    if reply is None:
        return 1
    for (database,) in reply["rows"] if "a" in order else [[options.db]]:
        if "q" not in order:
            shell.write(f'{name}: {"vacuuming" if name == "vacuumdb" else "reindexing"} database "{database}"\n')
    return 0


def _version(shell: Context) -> str:
    full = shell.vars.get("PG_VERSION") or "18.1"
    return full.partition("-")[0] + (f" (Debian {full})" if "-" in full else "")


def pg_config(shell: Context, argv: Argv) -> int:
    """Run `pg_config`, which prints the version and the installation directories."""
    home = f"/usr/lib/postgresql/{_version(shell).partition('.')[0]}"
    known = {"--bindir": f"{home}/bin", "--pkglibdir": f"{home}/lib", "--libdir": "/usr/lib/x86_64-linux-gnu",
             "--sharedir": home.replace("lib", "share", 1), "--version": f"PostgreSQL {_version(shell)}"}  # fmt: skip
    wrong = next((word for word in argv[1:] if word not in known), None)
    if wrong:
        shell.complain(f'pg_config: invalid argument: {wrong}\nTry "pg_config --help" for more information.')
        shell.complain(unknown_notice("pg_config", wrong))
        return 1
    lines = [known[word] for word in argv[1:]] or [f"{name[2:].upper()} = {text}" for name, text in known.items()]
    shell.write("\n".join(lines) + "\n")
    return 0


def pg_controldata(shell: Context, argv: Argv) -> int:
    """Run `pg_controldata [-D] [DIRECTORY]`, which prints the control data of a data directory."""
    folder = shell.path(next((word for word in argv[1:] if word[:1] != "-"), shell.vars.get("PGDATA", "")))
    if f"{folder}/PG_VERSION" not in shell.files:
        place = f'"{folder}/global/pg_control"'
        shell.complain(f"pg_controldata: error: could not open file {place} for reading: No such file or directory")
        return 1
    behind = f"{folder}/standby.signal" in shell.files
    number = int(hashlib.md5(str(shell.files.get(f"{folder}/global/roles.json")).encode()).hexdigest()[:14], 16)
    told = {
        "pg_control version number": "1800" if _version(shell) >= "18" else "1300",
        "Database system identifier": str(7 * 10**18 + number % 10**18),
        "Database cluster state": "in archive recovery" if behind else "in production",
        "Latest checkpoint location": "0/2000060", "Latest checkpoint's REDO location": "0/2000028",
        "Latest checkpoint's REDO WAL file": "000000010000000000000002", "Latest checkpoint's TimeLineID": "1",
        "wal_level setting": "replica", "max_connections setting": "100", "Database block size": "8192",
        "Bytes per WAL segment": "16777216", "Data page checksum version": "1" if _version(shell) >= "18" else "0",
    }  # fmt: skip
    shell.write("".join(f"{name + ':':<38}{value}\n" for name, value in told.items()))
    return 0
