"""A `psql` session: sends each statement and prints its result."""

from __future__ import annotations

import csv
import io
import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.postgres.libpq import Options, ask
from k8slab.programs.plugins.apps.sql.postgres.psql_output import aligned, expanded, separated, web

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

COPY = re.compile(r"copy\s+(.*?)\s+(from\s+stdin|to\s+stdout)\b(.*)", re.IGNORECASE | re.DOTALL)


def say(shell: TerminalContext, options: Options, text: str, place: str = "", source: str = "") -> int:
    """Send a statement, and print the server's reply.

    Args:
        shell: the command's context.
        options: the connection and output options.
        text: the statement.
        place: the file and line, as a prefix for errors.
        source: the whole input that contains the statement.
    """
    copy = COPY.fullmatch(text.strip().rstrip(";"))
    if copy and copy[2].lower().startswith("to"):
        text_out, _ = exported(shell, options, text)
        shell.write(text_out or "")
        return int(text_out is None)
    reply = json.loads(ask(shell, options, sql=text, source=source or text).body)
    return tell(shell, options, reply, place)


def exported(shell: TerminalContext, options: Options, order: str) -> tuple[str | None, int]:
    """Run `COPY ...

    TO STDOUT`, and return its text and row count. After an error, which is printed, the text is None.
    """
    found = COPY.fullmatch(order.strip().rstrip(";"))
    what, how = (found[1], found[3]) if found else ("", "")
    query, names = re.fullmatch(r"\((.*)\)", what, re.DOTALL), re.fullmatch(r"([\w.\"]+)\s*\((.*)\)", what)
    sql = query[1] if query else f"select {names[2]} from {names[1]}" if names else f"select * from {what}"
    reply = json.loads(ask(shell, options, sql=sql).body)
    if "error" in reply:
        tell(shell, options, reply)
        return None, 0
    if "csv" in how.lower():
        return separated(reply, "header" not in how.lower()), len(reply["rows"])
    return tabbed(reply["rows"]), len(reply["rows"])


def tabbed(rows: list[list[Any]]) -> str:
    """Format rows in the text format of `COPY`.

    >>> tabbed([["1", None, "a\\tb"]])
    '1\\t\\\\N\\ta\\\\tb\\n'
    """
    signs = {"\\": r"\\", "\t": r"\t", "\n": r"\n", "\r": r"\r"}
    return "".join(
        "\t".join(
            r"\N" if each is None else re.sub(r"[\\\t\n\r]", lambda hit: signs[hit[0]], str(each)) for each in row
        )
        + "\n"
        for row in rows
    )


def loaded(shell: TerminalContext, options: Options, statement: str, rows: str, place: str = "") -> int:
    """Run `COPY ... FROM STDIN`. `place` is the prefix for errors."""
    reply = json.loads(ask(shell, options, sql=statement, rows=rows_of(rows, statement)).body)
    return tell(shell, options, reply, place)


def tell(shell: Context, options: Options, reply: dict[str, Any], place: str = "") -> int:
    """Print a reply. Return 1 if it is an error, and otherwise 0."""
    if "error" in reply:
        shell.complain(place + reply["error"])
        return 1
    if reply.get("notice") and options.settings.get("client_min_messages") not in ("warning", "error"):
        shell.complain(place + reply["notice"])
    if "columns" in reply:
        shell.write(rendered(options, reply))
    if reply.get("tag") and "q" not in options.flags:
        shell.write(reply["tag"] + "\n")
    return 0


def rendered(options: Options, reply: dict[str, Any]) -> str:
    """Format rows in the output format that the options select."""
    flags, bare, null = options.flags, "t" in options.flags, options.variables.get("null", "")
    if "csv" in flags:
        return separated(reply, bare)
    if "H" in flags:
        return web(reply, bare)
    if "x" in flags:
        return expanded(reply, bare, null)
    return aligned(reply, "A" in flags, bare, flags.get("F", "|"), null)


def rows_of(text: str, how: str) -> list[list[str | None]]:
    """Parse `COPY` data as CSV or tab-separated text. `how` has the options, which may name another delimiter.

    >>> rows_of("1\\ta\\n2\\t\\\\N", "copy t from stdin"), rows_of("a,b\\n1,", "csv header")
    ([['1', 'a'], ['2', None]], [['1', None]])
    >>> rows_of("1|a", "delimiter '|'")
    [['1', 'a']]
    """
    sign = re.search(r"delimiter\s+(?:as\s+)?'(.)'", how, re.IGNORECASE)
    if "csv" in how.lower():
        rows = [
            [each or None for each in row] for row in csv.reader(io.StringIO(text), delimiter=sign[1] if sign else ",")
        ]
        return rows[1:] if "header" in how.lower() else rows
    lines = [line.split(sign[1] if sign else "\t") for line in text.splitlines() if line != "\\."]
    marks = {"n": "\n", "t": "\t", "r": "\r"}
    return [[None if each == r"\N" else re.sub(r"\\(.)", lambda hit: marks.get(hit[1], hit[1]), each) for each in row]
            for row in lines]  # fmt: skip
