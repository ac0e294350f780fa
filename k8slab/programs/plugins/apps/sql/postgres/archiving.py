"""PostgreSQL's archiver, which runs `archive_command` for each completed WAL segment."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.common import init_scripts

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

STATUS = "/pg_wal/archive_status/"
TRIES = 3


def _name(number: int) -> str:
    return f"00000001{number:016X}"


def done(talk: Talk) -> list[str]:
    """Return the names of the archived WAL segments."""
    head = talk.folder + STATUS
    return sorted(path[len(head) : -5] for path in talk.files if path.startswith(head) and path.endswith(".done"))


def archive(talk: Talk) -> list[str]:
    """Archive a completed WAL segment, and return the log lines.

    A segment is completed by `pg_switch_wal`, or when the server stops, as it does during the image's first start.
    """
    if "opening" not in talk.asked and "pg_switch_wal" not in str(talk.asked.get("sql")).lower():
        return []
    settings, name = talk.settings, _name(len(done(talk)) + 1)
    following = f"{talk.folder}/standby.signal" in talk.files
    if settings["archive_mode"].value == "off" or not settings["archive_command"].value or following:
        return []
    talk.write(f"{talk.folder}/pg_wal/{name}", "")
    command = settings["archive_command"].value.replace("%p", f"pg_wal/{name}").replace("%f", name)
    argv = ["sh", "-c", f'cd "$1"; {command}', "sh", talk.folder]
    code, said = init_scripts.run(argv, talk, talk.site, talk.server, "postgres")
    if not code:
        talk.write(f"{talk.folder}{STATUS}{name}.done", "")
        return []
    talk.site.memory["unarchived"] = talk.site.memory.get("unarchived", 0) + TRIES
    failed = [*said.splitlines(), f"LOG:  archive command failed with exit code {code}"]
    failed += [f"DETAIL:  The failed archive command was: {command}"]
    given_up = f'WARNING:  archiving write-ahead log file "{name}" failed too many times, will try again later'
    return [*failed * TRIES, given_up]
