"""Environment variables of Bitnami's images, translated to those of the official images."""

from __future__ import annotations

from collections.abc import Mapping

from k8slab.programs.runtime.registry import plugins

MAKER = "bitnami"
ALIASES = {
    "POSTGRES_USER": ("POSTGRESQL_USERNAME",),
    "POSTGRES_PASSWORD": ("POSTGRESQL_PASSWORD",),
    "POSTGRES_PASSWORD_FILE": ("POSTGRESQL_PASSWORD_FILE",),
    "POSTGRES_DB": ("POSTGRESQL_DATABASE", "POSTGRES_DATABASE"),
    "MONGO_INITDB_ROOT_USERNAME": ("MONGODB_ROOT_USER",),
    "MONGO_INITDB_ROOT_PASSWORD": ("MONGODB_ROOT_PASSWORD",),
    "MONGO_INITDB_ROOT_PASSWORD_FILE": ("MONGODB_ROOT_PASSWORD_FILE",),
    "RABBITMQ_DEFAULT_USER": ("RABBITMQ_USERNAME",),
    "RABBITMQ_DEFAULT_PASS": ("RABBITMQ_PASSWORD",),
}
"""The official images' variables and their Bitnami names."""
USUAL = {"MONGO_INITDB_ROOT_PASSWORD": ("MONGO_INITDB_ROOT_USERNAME", "root")}
"""The default user variable and name that apply if a password variable is set."""


FOLDERS = {"postgres": "/bitnami/postgresql/data", "mysql": "/bitnami/mysql/data", "mariadb": "/bitnami/mariadb/data"}
"""The data directory of each Bitnami database."""
NAMED = "BITNAMI_APP_NAME"
"""A variable of Bitnami's images. Containers in older saved labs lack it and keep their data elsewhere."""
NOBODY = "\0"
"""A password that can never be entered."""


def ignored_settings(env: Mapping[str, str]) -> list[str]:
    """Return a log line for each variable that asks a Bitnami database to be a replica. Only Redis obeys those."""
    modes = (name for name in env if name.endswith(("_REPLICATION_MODE", "_REPLICA_SET_MODE")))
    return [
        f"k8slab: {name}={env[name]} is not simulated, so this server runs alone and copies no data"
        for name in (modes if env.get(NAMED, "redis") != "redis" else ())
        if env[name] not in ("", "master", "primary")
    ]


def settled(env: Mapping[str, str], image: str, files: Mapping[str, str] | None = None) -> Mapping[str, str]:
    """Return the environment with Bitnami's variables translated to those of the official image."""
    if MAKER not in image:
        return env
    found = {name: env[other] for name, others in ALIASES.items() for other in others if env.get(other)}
    found = {user: value for name, (user, value) in USUAL.items() if name in found} | found
    known = {**found, **env}
    if version := plugins().version_variables.get(env.get(NAMED, "")):
        known[version] = env["APP_VERSION"]
    return {**known, **_with_superuser(known, files or {})} if env.get(NAMED) == "postgresql" else known


def _with_superuser(env: Mapping[str, str], files: Mapping[str, str]) -> dict[str, str]:
    """Return variables that keep the superuser `postgres`, as Bitnami does, and add any other configured user.

    The other user is passed in `SECOND_USER` and `SECOND_PASSWORD`.
    """
    own = {"PGDATA": env.get("PGDATA") or FOLDERS["postgres"]}
    user = env.get("POSTGRES_USER") or "postgres"
    if user == "postgres":
        return own

    def secret(name: str) -> str:
        return str(files.get(env.get(f"{name}_FILE", ""), "")).rstrip("\n") or env.get(name, "")

    password = secret("POSTGRESQL_POSTGRES_PASSWORD") or secret("POSTGRES_POSTGRES_PASSWORD") or NOBODY
    return own | {
        "POSTGRES_USER": "postgres",
        "POSTGRES_PASSWORD": password,
        "POSTGRES_DB": env.get("POSTGRES_DB") or "postgres",
        "SECOND_USER": user,
        "SECOND_PASSWORD": secret("POSTGRES_PASSWORD"),
    }
