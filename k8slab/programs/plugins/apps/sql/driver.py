"""The database connection shared by the drivers of Python, JavaScript and PHP."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.sql.statements import outside_quotes, split
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

PORTS = {"postgres": 5432, "mysql": 3306}
PLACE = re.compile(r"\$(\d+)|%\((\w+)\)s|%s|\?|(?<![:\w]):([a-zA-Z_]\w*)|%%")
"""Matches the parameter placeholders of the drivers: `$1`, `%(name)s`, `%s`, `?`, `:name`."""


class Failure(Exception):
    """The server rejected a statement or could not be reached.

    Attributes:
        code: MySQL's error number, or 0.
        state: the SQLSTATE.
        text: the error message.
        status: below 1 if the server was unreachable, as in `k8slab.programs.runtime.exchange`.
    """

    def __init__(self, text: str, code: int = 0, state: str = "", status: int = 1) -> None:
        super().__init__(text)
        self.text, self.code, self.state, self.status = text, code, state, status


class Rows(NamedTuple):
    """The result of a statement: `rows` as text, the column types in `kinds`, and the row count in `changed`."""

    columns: tuple[str, ...]
    rows: list[list[Any]]
    kinds: tuple[str, ...]
    changed: int
    inserted: int
    verb: str


class Connection:
    """A connection to a server.

    Args:
        shell: the shell that runs the client program.
        kind: `postgres` or `mysql`.
        host, port, user, password, db: the connection parameters from the program.
    """

    def __init__(self, shell: Context, kind: str, host: str, port: Any, user: str, password: str, db: str) -> None:
        self.shell, self.kind, self.host, self.port = shell, kind, host, int(port or PORTS[kind])
        self.known: dict[str, Any] = {
            "user": user,
            "password": password,
            "db": db or (kind == "postgres" and user) or "",
        }

    def ask(self, sql: str) -> dict[str, Any]:
        """Send a statement and return the server's reply. An empty statement only connects. Raises Failure."""
        local = self.host in ("localhost", "127.0.0.1")
        body = json.dumps({**self.known, "sql": sql, "local": local})
        request = HTTPRequest(protocol=self.kind, body=body, host=self.host, port=self.port)
        self.shell.tick()
        answer = Answer(*self.shell.ask(queries.Exchange(self.host, self.port, request)))
        self.shell.sleep(127 * SECOND if answer.status == -2 else MILLISECOND)
        if answer.status <= 0:
            raise Failure(self._unreached(answer.status), 2003 if self.kind == "mysql" else 0, "08006", answer.status)
        reply: dict[str, Any] = json.loads(answer.body)
        if "error" in reply:
            error = reply["error"]
            raise Failure(error[2], error[0], error[1]) if isinstance(error, list) else Failure(error, 0, _state(error))
        self.known |= {name: reply[name] for name in ("session", "db", "changed", "inserted") if name in reply}
        self.known["set"] = {**self.known.get("set", {}), **reply.get("set", {})}
        return reply

    def _unreached(self, status: int) -> str:
        if self.kind == "mysql":
            return f"Can't connect to MySQL server on '{self.host}:{self.port}' ({111 if status == 0 else -2})"
        if status == -1:
            return f'could not translate host name "{self.host}" to address: Name or service not known'
        why = "Connection refused" if status == 0 else "Connection timed out"
        address = self.shell.ask(queries.AddressOf(self.host)) or self.host
        place = f'"{self.host}"' + (f" ({address})" if address != self.host else "")
        asks = "\n\tIs the server running on that host and accepting TCP/IP connections?"
        return f"connection to server at {place}, port {self.port} failed: {why}{asks}"

    def run(self, sql: str, values: Any = ()) -> Rows:
        """Run a statement with its parameters. Raises Failure."""
        done, last = split(filled(sql, values, self.kind == "mysql"))
        statements = [each.strip() for each in (*done, last) if each.strip()]
        reply: dict[str, Any] = {}
        for each in statements or [""]:
            reply = self.ask(each)
        words = str(reply.get("tag") or reply.get("verb") or "").split()
        changed = int(words[-1]) if words and words[-1].isdecimal() else int(reply.get("changed", -1))
        rows, columns = reply.get("rows", []), tuple(reply.get("columns", ()))
        kinds = tuple(reply.get("kinds", ("text",) * len(columns)))
        verb = words[0].upper() if words else "SELECT"
        return Rows(columns, rows, kinds, len(rows) if changed < 0 else changed, int(reply.get("inserted", 0)), verb)


def _state(text: str) -> str:
    """Return the SQLSTATE for a PostgreSQL error message, for the errors that programs check."""
    known = {"duplicate key": "23505", "does not exist": "42P01", "already exists": "42P07", "syntax error": "42601",
             "password authentication": "28P01", "foreign key": "23503", "null value": "23502"}  # fmt: skip
    return next((state for part, state in known.items() if part in text), "XX000")


def literal(value: Any, doubled: bool = False) -> str:
    """Format a value as an SQL literal. With `doubled`, backslashes in strings are escaped.

    >>> literal("it's"), literal(None), literal(True), literal([1, "a"])
    ("'it''s'", 'NULL', 'true', "1, 'a'")
    """
    if value is None:
        return "NULL"
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, (int, float)):
        return str(value)
    if isinstance(value, (list, tuple)):
        return ", ".join(literal(each, doubled) for each in value)
    text = json.dumps(value) if isinstance(value, dict) else str(value)
    return "'" + (text.replace("\\", "\\\\") if doubled else text).replace("'", "''") + "'"


def filled(sql: str, values: Any, doubled: bool = False) -> str:
    """Substitute values for a statement's placeholders, except inside quotes.

    >>> filled("select $2, $1", [1, "a"]), filled("x = %s and y = '?'", (2,)), filled("x = :id", {"id": 3})
    ("select 'a', 1", "x = 2 and y = '?'", 'x = 3')
    """
    if not values:
        return sql
    named: Mapping[str, Any] = values if isinstance(values, Mapping) else {}
    places: Iterable[Any] = () if named else values if isinstance(values, (list, tuple)) else (values,)
    listed, left = list(places), iter(list(places))

    def value(found: re.Match[str]) -> str:
        if found[0] == "%%":
            return "%"
        name = found[2] or found[3]
        if name:
            return literal(named[name] if name in named else named[f":{name}"], doubled)
        return literal(listed[int(found[1]) - 1] if found[1] else next(left), doubled)

    return outside_quotes(sql, lambda part: PLACE.sub(value, part))


def converted(rows: Rows, kinds: Mapping[str, Callable[[str], Any]]) -> list[list[Any]]:
    """Convert the rows' values to a driver's types. Values of other types stay strings."""
    ways = [kinds.get(kind, str) for kind in rows.kinds]
    return [[None if value is None else way(value) for value, way in zip(row, ways, strict=False)] for row in rows.rows]
