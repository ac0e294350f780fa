"""The data directory of PostgreSQL's official image, which moved to /var/lib/postgresql/MAJOR/docker in version 18."""

from __future__ import annotations

from k8slab.programs.plugins.apps.common import init_scripts
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.servers import giving_up

OLD_DIRECTORY = "/var/lib/postgresql/data"
OLD_LAYOUT = (
    "k8slab: from version 18 on, the real image refuses to start with its data at /var/lib/postgresql/data. "
    "Use postgres:17, set PGDATA, or mount a new volume at /var/lib/postgresql"
)
_REFUSAL = (
    "Error: in 18+, these Docker images are configured to store database data in a",
    '       format which is compatible with "pg_ctlcluster" (specifically, using',
    "       major-version-specific directory names).",
    "",
    "       Counter to that, there appears to be PostgreSQL data in:",
)


def data_directory(env: Env, files: Files) -> str:
    """Return the data directory. Data of the same version stays in the old one, even if a script starts the server."""
    major, directory = env.get("PG_MAJOR"), env.get("PGDATA") or OLD_DIRECTORY
    is_new = directory == f"/var/lib/postgresql/{major}/docker" and f"{directory}/PG_VERSION" not in files
    return OLD_DIRECTORY if is_new and files.get(f"{OLD_DIRECTORY}/PG_VERSION") == f"{major}\n" else directory


def prepare(program: Program, origin: Origin, env: dict[str, str], files: Files) -> Program | None:
    """Return the program for a container's volumes. The entrypoint refuses a volume or data in the old directory."""
    major = env.get("PG_MAJOR", "")
    default = f"/var/lib/postgresql/{major}/docker"
    old_major = str(files.get(f"{OLD_DIRECTORY}/PG_VERSION", "")).strip()
    is_new = env.get("PGDATA") == default and f"{default}/PG_VERSION" not in files
    if is_new and (old_major or OLD_DIRECTORY in origin.mounts):
        names_version = major.isdecimal() and int(major) >= 18 and origin.tag.startswith(major)
        # A manifest without a version was written for an earlier image, and a stored lab can have its data there.
        is_tolerated = old_major == major if old_major else not names_version
        if not is_tolerated:
            place = OLD_DIRECTORY if old_major else f"{OLD_DIRECTORY} (unused mount/volume)"
            return giving_up(program, *_REFUSAL, f"         {place}", OLD_LAYOUT).but(server=None)
        env["PGDATA"] = OLD_DIRECTORY
        program = program.but(logs=((0, OLD_LAYOUT), *program.logs))
    if env.get("PGDATA") and program.disk:
        program = program.but(disk_path=f"{env['PGDATA'].rstrip('/')}/base")
    return init_scripts.prepare(program, origin, env, files)
