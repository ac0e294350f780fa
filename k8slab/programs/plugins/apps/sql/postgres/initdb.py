"""`initdb`, which creates the data directory for scripts that start PostgreSQL themselves."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.sql.postgres.libpq import Order
from k8slab.programs.plugins.apps.sql.postgres.server import LAYOUT
from k8slab.programs.plugins.commands.unix.fileops import make_directory

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

LONG = {"pgdata": "D", "auth": "A", "encoding": "E", "pwfile": "P", "locale": "L", "data-checksums": "k"}
BEGUN = """\
The files belonging to this database system will be owned by user "{user}".
This user must also own the server process.

The database cluster will be initialized with locale "en_US.utf8".
The default database encoding has accordingly been set to "UTF8".
The default text search configuration will be set to "english".

Data page checksums are {sums}.

"""
STEPS = """\
creating subdirectories ... ok
selecting dynamic shared memory implementation ... posix
selecting default "max_connections" ... 100
selecting default "shared_buffers" ... 128MB
selecting default time zone ... Etc/UTC
creating configuration files ... ok
running bootstrap script ... ok
performing post-bootstrap initialization ... ok
syncing data to disk ... ok

"""
TRUSTING = """\
initdb: warning: enabling "trust" authentication for local connections
initdb: hint: You can change this by editing pg_hba.conf or using the option -A, or --auth-local and --auth-host, \
the next time you run initdb."""
AS_ROOT = """\
initdb: error: cannot be run as root
initdb: hint: Please log in (using, e.g., "su") as the (unprivileged) user that will own the server process."""
NO_FOLDER = """\
initdb: error: no data directory specified
initdb: hint: You must identify the directory where the data for this database system will reside.  Do this with \
either the invocation option -D or the environment variable PGDATA."""
FULL = """\
initdb: error: directory "{0}" exists but is not empty
initdb: hint: If you want to create a new database system, either remove or empty the directory "{0}" or run initdb \
with an argument other than "{0}"."""
DONE = """\

Success. You can now start the database server using:

    pg_ctl -D {} -l logfile start

"""


def initdb(shell: Context, argv: list[str]) -> int:
    """Run `initdb [-D DIRECTORY] [--pwfile FILE]`."""
    order = Order(shell, argv, "DAEPL", LONG)
    if shell.identity.uid == 0:
        shell.complain(AS_ROOT)
        return 1
    given = order.value("D") or shell.vars.get("PGDATA", "")
    folder = shell.path(given).rstrip("/")
    if not given:
        shell.complain(NO_FOLDER)
        return 1
    major = (shell.vars.get("PG_VERSION") or "18").partition(".")[0]
    shell.write(BEGUN.format(user="postgres", sums="enabled" if int(major) >= 18 else "disabled"))
    if any(path.startswith(f"{folder}/") for path in shell.files):
        shell.complain(FULL.format(given))
        return 1
    there = shell.files.exists(folder)
    make_directory(shell, ["mkdir", "-p", folder])
    for name, text in LAYOUT.items():
        if not name.startswith("postmaster"):
            shell.store(f"{folder}/{name}", text.format(major))
    shell.sleep(SECOND)
    made = f"fixing permissions on existing directory {given}" if there else f"creating directory {given}"
    shell.write(f"{made} ... ok\n{STEPS}")
    if "A" not in order:
        shell.complain(TRUSTING)
    shell.write(DONE.format(given))
    return 0
