"""Ownership, grants and privilege checks of PostgreSQL."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.postgres import roles
from k8slab.programs.plugins.apps.sql.postgres.errors import pointed
from k8slab.programs.plugins.apps.sql.statements import folded, parts, touched

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

LETTERS = {"insert": "a", "select": "r", "update": "w", "delete": "d", "truncate": "D", "references": "x",
           "trigger": "t", "usage": "U", "create": "C"}  # fmt: skip
"""The letter of each privilege, as `\\dp` prints it."""
GRANT = re.compile(
    r"(grant|revoke)\s+(.*?)\s+on\s+(all\s+tables\s+in\s+schema\s|schema\s|table\s|tables(?=\s)|)\s*(.*?)\s*"
    r"\b(?:to|from)\s+(.*?)(?:\s+(?:with|cascade)\b.*)?$",
    re.DOTALL,
)
NEEDED = (
    (r"create\s+database\b", "createdb", "permission denied to create database"),
    (r"create\s+(user|role)\b", "createrole",
     "permission denied to create role\nDETAIL:  Only roles with the CREATEROLE attribute may create roles."),
)  # fmt: skip
"""The statements that require a role attribute."""


class Privileges:
    """The owners and grants in the current database.

    Tables are named `schema.name`, and `LATER` is the key pattern for a role's future tables.
    """

    LATER = "{}.*{}"

    def __init__(self, talk: Talk) -> None:
        self.talk, self.path = talk, f"{talk.folder}/global/privileges/{talk.db}"
        kept: dict[str, Any] = json.loads(talk.files.get(self.path, "{}"))
        self.owners: dict[str, str] = kept.get("owners", {})
        self.grants: dict[str, dict[str, str]] = kept.get("grants", {})

    def save(self) -> None:
        """Save the owners and grants."""
        self.talk.write(self.path, json.dumps({"owners": self.owners, "grants": self.grants}))

    def owner(self, name: str) -> str:
        """Return the owner of a table or schema. The empty name means the database."""
        from k8slab.programs.plugins.apps.sql.postgres.administration import owners

        usual = owners(self.talk).get(self.talk.db, self.talk.owner) if name in ("", "public") else self.talk.owner
        return self.owners.get(name, usual)

    def tables(self) -> list[str]:
        """Return all tables and views, in search path order."""
        engine = self.talk.engine()
        try:
            return [f"{schema}.{name}" for schema in engine.names for name in engine.tables(schema)]
        finally:
            engine.close()

    def made(self, before: list[str]) -> None:
        """Assign new tables to the current role, with the default privileges.

        A renamed table keeps its owner and grants.
        """
        now, actor = self.tables(), self.talk.actor
        gone = [
            (self.owners.pop(name, self.talk.owner), self.grants.pop(name, {})) for name in before if name not in now
        ]
        for name in [name for name in now if name not in before]:
            later = [self.grants.get(self.LATER.format(place, actor), {}) for place in ("", name.partition(".")[0])]
            self.owners[name], self.grants[name] = gone[0] if gone else (actor, {**later[0], **later[1]})
        self.save()

    def give(self, name: str, role: str) -> None:
        """Set the owner of a table or schema."""
        self.owners[name] = role
        self.save()

    def change(self, text: str) -> None:
        """Apply a `GRANT`, `REVOKE` or `ALTER DEFAULT PRIVILEGES` statement for tables or schemas."""
        if (found := GRANT.search(text := text.replace('"', ""))) is None:
            return
        kind, names, there = " ".join(found[3].split()), parts(found[4]), self.tables()
        if kind == "tables":
            place, role = (re.search(rf"\b{words}\s+([\w-]+)", text) for words in (r"in\s+schema", r"for\s+\w+"))
            names = [self.LATER.format(place[1] if place else "", role[1] if role else self.talk.actor)]
        elif kind.startswith("all"):
            names = [name for name in there if name.partition(".")[0] in names]
        elif kind != "schema":
            names = [name for each in names if (name := full(each, there))]
        asked = {LETTERS.get(word, "") for word in re.findall(r"\w+", found[2])}
        asked = {*("UC" if kind == "schema" else "arwdDxt")} if found[2].startswith("all") else asked
        for name in names:
            held = self.grants.setdefault(name, {})
            for whom in parts(found[5]):
                left = {*held.get(whom, "")} | asked if found[1] == "grant" else {*held.get(whom, "")} - asked
                held[whom] = "".join(letter for letter in LETTERS.values() if letter in left)
        self.save()

    def may(self, name: str, letter: str = "") -> bool:
        """Return whether the current role has a privilege, directly or through membership.

        Without a letter, check for ownership.
        """
        known, selves = roles.of(self.talk), [self.talk.actor, "public"]
        for each in selves:
            selves += [group for group in known.get(each, roles.Role()).groups if group not in selves]
        given = "".join(self.grants.get(name, {}).get(each, "") for each in selves)
        given += "rU" * ("pg_read_all_data" in selves) + "awdU" * ("pg_write_all_data" in selves)
        if name == "public":
            given += "U" if int(self.talk.server.version.split(".")[0]) >= 15 else "UC"
        return self.owner(name) in selves or bool(letter and letter in given)

    def refused(self, source: str) -> str:
        """Return the permission error for a statement, or "" if the current role may run it."""
        role = roles.of(self.talk).get(self.talk.actor, roles.Role())
        if role.may("superuser"):
            return ""
        text = re.sub(r"^table\s", "select * from ", folded(source))
        for pattern, right, said in NEEDED:
            if re.match(pattern, text) and not role.may(right):
                return said
        there = self.tables()
        for verb, written in touched(text):
            name = full(written, there)
            schema, _, table = (name or written).rpartition(".")
            schema = schema or self.talk.schemas[0]
            if (
                (name or verb == "create")
                and schema in self.talk.schemas
                and not self.may(schema, "UC"[verb == "create"])
            ):
                return f"permission denied for schema {schema}" + pointed(source, written)
            if name and verb in ("drop", "alter", "index") and not (self.may(name) or self.may(schema)):
                return f"must be owner of table {table}"
            if name and verb in LETTERS and verb != "create" and not self.may(name, LETTERS[verb]):
                return f"permission denied for table {table}"
        return ""

    def needing(self, role: str) -> str:
        """Return the dependencies that prevent dropping a role, one per line."""
        held = [("owner of", name) for name in ("", *self.owners) if self.owner(name) == role]
        held += [("privileges for", name) for name, given in self.grants.items() if given.get(role) and "*" not in name]
        called = {name: f"{'table' if '.' in name else 'schema'} {name.removeprefix('public.')}" for _, name in held}
        return "\n".join(f"{how} {called[name] if name else f'database {self.talk.db}'}" for how, name in held)

    def disown(self, role: str, heir: str) -> None:
        """Run `REASSIGN OWNED`, which gives a role's tables to `heir`, or `DROP OWNED`, which drops them and its
        grants.
        """
        owned = [name for name, owner in self.owners.items() if owner == role]
        if not heir and (tables := [name for name in owned if "." in name]):
            self.talk.statement(f"drop table if exists {', '.join(tables)}")
        self.owners |= dict.fromkeys(owned, heir or self.talk.owner)
        for given in () if heir else self.grants.values():
            given.pop(role, None)
        self.save()

    def listed(self, name: str) -> str:
        """Return a table's privileges as `\\dp` shows them."""
        given, owner = self.grants.get(name, {}), self.owner(name)
        own = {owner: "arwdDxt" + "m" * (int(self.talk.server.version.split(".")[0]) >= 17)} if given else {}
        pairs = {**own, **given, **own}.items()
        return "\n".join(f"{'' if whom == 'public' else whom}={held}/{owner}" for whom, held in pairs if held)

    def granted(self, name: str, called: str) -> str:
        """Return the GRANT statements that restore the privileges on a table or schema."""
        words = {letter: word.upper() for word, letter in LETTERS.items()}
        given = {whom: ",".join(words[each] for each in held) for whom, held in self.grants.get(name, {}).items()}
        return "\n".join(f"GRANT {what} ON {called} TO {whom};" for whom, what in given.items() if what)


def full(written: str, there: list[str]) -> str:
    """Resolve a table name to `schema.name`, or return "" if there is no such table.

    >>> full("t", ["app.t", "public.t"]), full("public.t", ["app.t", "public.t"]), full("x", [])
    ('app.t', 'public.t', '')
    """
    return next((name for name in there if written in (name, name.partition(".")[2])), "")
