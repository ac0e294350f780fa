"""Start-up of PostgreSQL from an image's variables and command line."""

from __future__ import annotations

from k8slab.programs.plugins.apps.sql.postgres.server import Postgres
from k8slab.programs.runtime.bitnami import NAMED
from k8slab.programs.runtime.entrypoints import program as entrypoint_for
from k8slab.programs.runtime.exchange import Server
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Argv, Env
from k8slab.programs.runtime.program import Program

_PLACES = (("config_file", "postgresql.conf"), ("hba_file", "pg_hba.conf"))
"""The configuration files that Bitnami's image names on the command line."""
WORKERS = ("checkpointer", "background writer", "walwriter", "autovacuum launcher", "logical replication launcher")
entrypoint = entrypoint_for("postgres")


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    if NAMED in env:
        places = tuple(f"--{name}=/opt/bitnami/postgresql/conf/{file}" for name, file in _PLACES)
        version = ".".join(env.get("APP_VERSION", "18.1").split(".")[:2])
        return Postgres(version, (*origin.argv, *places), origin.image)
    full = env.get("PG_VERSION") or "18.1-1.pgdg13+2"
    return Postgres(
        full.partition("-")[0] + (f" (Debian {full})" if "-" in full and "alpine" not in origin.tag else ""),
        tuple(origin.argv),
        origin.image,
    )


def titles(words: Argv) -> list[list[object]]:
    """Return the postmaster and its background workers."""
    return [[1, "postgres"], *([pid, f"postgres: {part} "] for pid, part in enumerate(WORKERS, 62))]
