"""Start-up of MySQL and MariaDB from an image's variables and command line."""

from __future__ import annotations

from itertools import pairwise

from k8slab.programs.plugins.apps.sql.mysql.server import MySQL
from k8slab.programs.runtime.bitnami import FOLDERS, NAMED
from k8slab.programs.runtime.entrypoints import program as entrypoint_for
from k8slab.programs.runtime.exchange import Server
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env
from k8slab.programs.runtime.program import Program

entrypoint = entrypoint_for("mysqld")


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    maria = "MARIADB_VERSION" in env or "mariadb" in origin.image
    options = tuple(
        # an option's value may be a separate argument
        word if "=" in word or after.startswith("-") else f"{word}={after}"
        for word, after in pairwise((*origin.argv, "-"))
        if word.startswith("--")
    )
    if NAMED in env:
        version = env.get("APP_VERSION") or ("12.1.2" if maria else "9.5.0")
        name = "mariadb" if maria else "mysql"
        places = (f"--basedir=/opt/bitnami/{name}/", f"--socket=/opt/bitnami/{name}/tmp/mysql.sock")
        return MySQL(version + "-MariaDB" * maria, maria, (*places, *options), FOLDERS[name])
    version = env.get("MARIADB_VERSION", "12.1.2").partition(":")[2] or env.get("MARIADB_VERSION", "12.1.2")
    named = f"{version.partition('+')[0]}-MariaDB" if maria else (env.get("MYSQL_VERSION") or "9.5.0").partition("-")[0]
    return MySQL(named, maria, options)
