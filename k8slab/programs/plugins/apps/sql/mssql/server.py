"""The Microsoft SQL Server simulation: its databases, and the translation of Transact-SQL to SQLite."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.programs.plugins.apps.sql.engine import CHANGING, Engine, SqlError, identifiers
from k8slab.programs.plugins.apps.sql.statements import outside_quotes, pieces, split
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.server_files import Disk

FOLDER = "/var/opt/mssql/data"
SYSTEM = ("master", "tempdb", "model", "msdb")
VERSIONS = {"2017": ("14.0.3485.1", "Ubuntu 18.04.6"), "2019": ("15.0.4430.1", "Ubuntu 20.04.6"),
            "2022": ("16.0.4175.1", "Ubuntu 22.04.5"), "2025": ("17.0.1000.7", "Ubuntu 24.04.3")}  # fmt: skip
PASSWORDS = ("MSSQL_SA_PASSWORD", "SA_PASSWORD")
REWRITTEN = (
    (r"\[([^\]]+)\]", r'"\1"'), (r"\bdbo\.", ""), (r"\bgetdate\(\)|\bsysdatetime\(\)", "now()"),
    (r"\bisnull\(", "ifnull("), (r"\blen\(", "length("), (r"@@servername", "servername()"),
    (r"\bidentity\s*\(\s*\d+\s*,\s*\d+\s*\)", "auto_increment"), (r"\bn?varchar\s*\(\s*max\s*\)", "nvarchar(0)"),
    (r"@@version", "version()"), (r"\bdb_name\(\)", "current_db()"), (r"\bnewid\(\)", "uuid()"),
    (r"\bsys\.databases\b", "sys_databases"), (r"\bsys\.tables\b", "sys_tables"),
    (r"\bmaster\.sys_databases\b", "sys_databases"), (r"\binformation_schema\.tables\b", "information_tables"),
)  # fmt: skip
"""Patterns to rewrite outside quotes, each with its SQLite replacement."""


class Refusal(Exception):
    """A server error, with its number, level, state and message."""

    def __init__(self, number: int, text: str, level: int = 16, state: int = 1) -> None:
        super().__init__(text)
        self.said = [number, level, state, text]


@dataclass(frozen=True)
class SqlServer:
    """A running SQL Server. `origin` has its image name."""

    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a batch: `request.body` has `user`, `password`, `db` and `sql` as JSON."""
        return Batch(self, request, site).run() if request.protocol == "mssql" else Answer(OTHER)


class Batch(Disk):
    """The server's handler for one batch, which is the statements between two GO commands."""

    def __init__(self, server: SqlServer, request: HTTPRequest, site: Site) -> None:
        self.server, self.site = server, site
        self.asked: dict[str, Any] = json.loads(request.body)
        self.db: str = self.asked.get("db") or "master"
        self.counts, self.uuid = True, identifiers(site)
        super().__init__(site.files)

    @property
    def databases(self) -> list[str]:
        """The names of all databases, in creation order."""
        made = str(self.files.get(f"{FOLDER}/databases", "")).split("\n")
        return [*SYSTEM, *filter(None, made)]

    def run(self) -> Answer:
        """Run the batch's statements in order, up to the first error."""
        replies: list[dict[str, Any]] = []
        password = next((self.site.env[name] for name in PASSWORDS if name in self.site.env), "")
        login = str(self.asked.get("user", ""))
        if login.lower() != "sa" or self.asked.get("password") != password:
            return Answer(200, json.dumps({"login": f"Login failed for user '{login}'."}))
        try:
            done, rest = split(self.asked["sql"])
            for text in (*done, rest):
                replies += [self._statement(each) for each in apart(text)]
        except Refusal as refusal:
            replies.append({"error": refusal.said})
        said = {"replies": replies, "counts": self.counts, "db": self.db, "server": self.site.hostname}
        return Answer(200, json.dumps(said, ensure_ascii=False, default=str), files=tuple(self.writes.items()))

    def _statement(self, text: str) -> dict[str, Any]:
        for pattern, action in OWN:
            if found := re.fullmatch(pattern, text.strip(), re.IGNORECASE | re.DOTALL):
                return action(self, found)
        engine = self._engine()
        try:
            prepared = rewritten(text)
            result = engine.run(prepared)
            if CHANGING.match(prepared):
                self.write(f"{FOLDER}/{self.db}.mdf", engine.dump(self.db))
            if result.columns is None:
                verb = text.split()[0].lower()
                return {"changed": result.changed} if verb in ("insert", "update", "delete") else {}
            declared = {column.name: column.type.lower() for table in engine.tables(self.db)
                        for column in engine.columns(self.db, table)}  # fmt: skip
            kinds = [declared.get(name) or usual(name, index, result.rows) for index, name in enumerate(result.columns)]
            names = ["" if re.search(r"[()@*]", name) else name for name in result.columns]
            return {"columns": names, "types": kinds, "rows": result.rows}
        except SqlError as error:
            raise explained(str(error), text) from None
        finally:
            engine.close()

    def _engine(self) -> Engine:
        tag = self.server.origin.tag[:4]
        year = tag if tag in VERSIONS else "2022"
        number, system = VERSIONS[year]
        about = (
            f"Microsoft SQL Server {year} (RTM) - {number} (X64) \n\tCopyright (C) {year} Microsoft Corporation\n"
            f"\tDeveloper Edition (64-bit) on Linux ({system} LTS) <X64>"
        )
        now = rfc3339_micro(self.site.wall)
        functions: dict[str, Callable[..., Any]] = {
            "version": lambda: about, "servername": lambda: self.site.hostname, "current_db": lambda: self.db,
            "uuid": self.uuid, "now": lambda: f"{now[:10]} {now[11:23]}", "serverproperty": lambda name: {
                "productversion": number, "edition": "Developer Edition (64-bit)", "machinename": self.site.hostname,
            }.get(str(name).lower()),
        }  # fmt: skip
        engine = Engine({self.db: self.files.get(f"{FOLDER}/{self.db}.mdf", "")}, self.site.wall, functions)
        tables = engine.tables(self.db)
        engine.add("known", {
            "sys_databases": ("name, database_id, state_desc", [
                (name, number, "ONLINE") for number, name in enumerate(self.databases, 1)]),
            "sys_tables": ("name, object_id", [(name, 901578250 + at) for at, name in enumerate(tables)]),
            "information_tables": ("table_catalog, table_schema, table_name, table_type", [
                (self.db, "dbo", name, "BASE TABLE") for name in tables]),
        })  # fmt: skip
        return engine

    def use(self, found: re.Match[str]) -> dict[str, Any]:
        """Handle `USE`."""
        name = found[1].strip('[]"')
        if name.lower() not in [each.lower() for each in self.databases]:
            raise Refusal(911, f"Database '{name}' does not exist. Make sure that the name is entered correctly.")
        self.db = next(each for each in self.databases if each.lower() == name.lower())
        return {"said": f"Changed database context to '{self.db}'."}

    def create(self, found: re.Match[str]) -> dict[str, Any]:
        """Handle `CREATE DATABASE`."""
        name = found[1].strip('[]"')
        if name in self.databases:
            raise Refusal(1801, f"Database '{name}' already exists. Choose a different database name.", 16, 3)
        self.write(f"{FOLDER}/databases", "\n".join([*self.databases[len(SYSTEM) :], name]))
        return {}

    def drop(self, found: re.Match[str]) -> dict[str, Any]:
        """Handle `DROP DATABASE`."""
        name = found[2].strip('[]"')
        if name not in self.databases[len(SYSTEM) :]:
            if found[1]:
                return {}
            why = "because it does not exist or you do not have permission."
            raise Refusal(3701, f"Cannot drop the database '{name}', {why}", 11)
        left = [each for each in self.databases[len(SYSTEM) :] if each != name]
        self.write(f"{FOLDER}/databases", "\n".join(left))
        self.write(f"{FOLDER}/{name}.mdf", None)
        return {}

    def tell(self, found: re.Match[str]) -> dict[str, Any]:
        """Handle `PRINT`."""
        return {"said": found[1].replace("''", "'")}

    def count(self, found: re.Match[str]) -> dict[str, Any]:
        """Handle `SET NOCOUNT`."""
        self.counts = found[1].lower() == "off"
        return {}

    def silent(self, found: re.Match[str]) -> dict[str, Any]:
        """Accept a statement that has no visible effect."""
        return {}


OWN: tuple[tuple[str, Callable[[Batch, re.Match[str]], dict[str, Any]]], ...] = (
    (r"use\s+(\S+)", Batch.use),
    (r"create\s+database\s+(\S+).*", Batch.create),
    (r"drop\s+database\s+(if\s+exists\s+)?(\S+)", Batch.drop),
    (r"print\s+N?'(.*)'", Batch.tell),
    (r"set\s+nocount\s+(on|off)", Batch.count),
    (r"(?:set\s+(?:ansi_nulls|quoted_identifier)|alter\s+(?:login|database)|exec\s+sp_configure|reconfigure).*",
     Batch.silent),
)  # fmt: skip
"""The statements that the server handles itself instead of passing them to SQLite."""
BEGINS = frozenset("select insert update delete create drop alter use print set exec truncate with".split())


def apart(text: str) -> list[str]:
    """Split statements that are separated only by line breaks, without semicolons.

    >>> apart("USE shop\\nSELECT * FROM a\\n  WHERE b = 1")
    ['USE shop', 'SELECT * FROM a\\n  WHERE b = 1']
    """
    found, depth, fresh = [""], 0, True
    for kind, part in pieces(text):
        depth += (part == "(") - (part == ")")
        verb = found[-1].split()[0].lower() if found[-1].split() else ""
        joins = (verb, part.lower()) in (("insert", "select"), ("update", "set"), ("alter", "drop"), ("with", "select"))
        if kind == "word" and fresh and not depth and part.lower() in BEGINS and found[-1].strip() and not joins:
            found.append("")
        fresh = "\n" in part if kind == "space" else False
        found[-1] += part
    return [each.strip() for each in found if each.strip()]


def rewritten(text: str) -> str:
    """Translate a Transact-SQL statement to SQLite."""

    def change(plain: str) -> str:
        for pattern, other in REWRITTEN:
            plain = re.sub(pattern, other, plain, flags=re.IGNORECASE)
        return plain

    text = outside_quotes(re.sub(r"\bN'", "'", text), change)
    top = re.match(r"(\s*select\s+(?:distinct\s+)?)top\s*\(?\s*(\d+)\s*\)?\s+(.*)", text, re.IGNORECASE | re.DOTALL)
    return f"{top[1]}{top[3]} limit {top[2]}" if top else text


def usual(name: str, index: int, rows: list[tuple[Any, ...]]) -> str:
    """Infer the type of a result column that no table declares."""
    if name == "name" or name.startswith("table_"):
        return "nvarchar(128)"
    if all(isinstance(row[index], int) for row in rows) and rows:
        return "int"
    return "nvarchar(300)" if "version" in name else "nvarchar(256)"


def explained(error: str, text: str) -> Refusal:
    """Convert an SQLite error to the matching SQL Server error."""
    if found := re.match(r"no such table: (?:\w+\.)?(\S+)", error):
        return Refusal(208, f"Invalid object name '{found[1]}'.")
    if found := re.match(r"no such column: (\S+)", error):
        return Refusal(207, f"Invalid column name '{found[1]}'.")
    if found := re.match(r"table \"?([^\" ]+)\"? already exists", error):
        return Refusal(2714, f"There is already an object named '{found[1]}' in the database.", 16, 6)
    if found := re.match(r"UNIQUE constraint failed: (\w+)", error):
        key = f"Violation of PRIMARY KEY constraint. Cannot insert duplicate key in object 'dbo.{found[1]}'."
        return Refusal(2627, key, 14)
    if found := re.match(r"NOT NULL constraint failed: (\w+)\.(\w+)", error):
        there = f"column '{found[2]}', table '{found[1]}'"
        return Refusal(515, f"Cannot insert the value NULL into {there}; column does not allow nulls.")
    if found := re.match(r"near \"(.*?)\": syntax error", error):
        return Refusal(102, f"Incorrect syntax near '{found[1]}'.", 15)
    verb = (text.split() or [""])[0]
    return Refusal(102, f"Incorrect syntax near '{verb}'. (k8slab: {error})", 15)


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    return SqlServer(origin)
