"""Privilege checks of MySQL."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.sql.mysql.accounts import named, rights
from k8slab.programs.plugins.apps.sql.statements import touched

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk

SERVER_WIDE = (
    (r"(create|drop)\s+user\b", ("CREATE USER",), "CREATE USER"),
    (r"flush\s+privileges\b", ("RELOAD",), "RELOAD"),
    (r"show\s+(slave|replica)\s+status", ("SUPER", "REPLICATION CLIENT", "SLAVE MONITOR"), "SUPER, REPLICATION CLIENT"),
    (r"set\s+(@@)?(global|persist)\b", ("SUPER", "SYSTEM_VARIABLES_ADMIN"), "SUPER or SYSTEM_VARIABLES_ADMIN"),
)
"""Statement patterns, each with the privileges of which one is required, and their name in error messages."""


def holds(talk: Talk, right: str, database: str = "*", table: str = "*") -> bool:
    """Return whether the current user has a privilege on a table, a database or the whole server."""
    for what, place, _ in rights(talk)[talk.asked.get("user", "root")]["grants"]:
        schema, _, name = place.replace("`", "").replace("\\_", "_").replace("%", "?*").partition(".")
        given = {each.partition("(")[0].strip() for each in what.split(", ")}
        if given & {right, "ALL PRIVILEGES"} and fnmatchcase(database, schema) and name in ("*", table):
            return True
    return False


def permit(talk: Talk, text: str) -> None:
    """Raise Refusal if the current user lacks the privileges for a statement."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    user = talk.asked.get("user", "root")
    if user == "root":
        return
    for pattern, wanted, called in SERVER_WIDE:
        if re.match(pattern, text, re.IGNORECASE) and not any(holds(talk, each) for each in wanted):
            raise Refusal(
                1227, "42000", f"Access denied; you need (at least one of) the {called} privilege(s) for this operation"
            )
    whole = re.match(r"(create|drop)\s+(?:database|schema)\s+(?:if\s+(?:not\s+)?exists\s+)?(\S+)", text, re.IGNORECASE)
    if whole and not holds(talk, whole[1].upper(), name := named(whole[2])[0]):
        raise Refusal(1044, "42000", f"Access denied for user '{user}'@'{talk.host}' to database '{name}'")
    for verb, written in touched(text):
        database, _, table = written.rpartition(".")
        database, right = database or talk.db, "DROP" if verb == "truncate" else verb.upper()
        guarded = database in talk.databases and not database.endswith("_schema") and table.lower() != "dual"
        if guarded and not holds(talk, right, database, table):
            what = f"`{database}`.`{table}`" if talk.server.maria else f"'{table}'"
            raise Refusal(1142, "42000", f"{right} command denied to user '{user}'@'{talk.place}' for table {what}")
