"""The commands `psql`, `createdb` and `pg_isready`."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.sql.postgres import psql_commands
from k8slab.programs.plugins.apps.sql.postgres.libpq import SOCKET, Options, Order, ask, reached, unreached, where
from k8slab.programs.plugins.apps.sql.postgres.pg_dump import MAGIC
from k8slab.programs.plugins.apps.sql.postgres.psql_session import COPY, loaded, say, tell
from k8slab.programs.plugins.apps.sql.statements import pieces, split
from k8slab.programs.plugins.commands.network.http_client import patience
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
CREATING = {"owner": "O", "template": "T", "encoding": "E", "superuser": "s", "createrole": "r"}
RIGHTS = {"s": "superuser createdb createrole", "createdb": "createdb", "r": "createrole", "replication": "replication"}
FAILED = {"createdb": "database creation", "dropdb": "database removal", "createuser": "creation of new role",
          "dropuser": 'removal of role "{}"'}  # fmt: skip
STOPPED = 3
"""The exit code after an error with `ON_ERROR_STOP`."""


def version(shell: Context) -> str:
    """Return the PostgreSQL version of an image, from its environment variables."""
    own = shell.vars.get("APP_VERSION", "") if shell.vars.get("BITNAMI_APP_NAME") == "postgresql" else ""
    return str(shell.vars.get("PG_VERSION") or own.removesuffix(".0") or shell.vars.get("PG_MAJOR") or "18")


def _about(shell: Context) -> str:
    full = version(shell)
    return full.partition("-")[0] + (f" (Debian {full})" if "-" in full and "alpine" not in shell.image else "")


def psql(shell: JobContext, argv: Argv) -> int:
    """Run `psql [options] [database [user]]`."""
    options = Options(shell, argv[1:])
    if "V" in options.flags:
        shell.write(f"psql (PostgreSQL) {_about(shell)}\n")
        return 0
    if "l" in options.flags:
        options.db = "postgres"
    first = ask(shell, options)
    if first.status <= 0:
        shell.complain(f"psql: error: {unreached(shell, options, first.status)}")
        return 2
    refusal = json.loads(first.body)
    if refusal.get("fatal"):
        shell.complain(f"psql: error: {where(shell, options)}{refusal['error']}")
        return 2
    actions = options.actions or ([("c", "\\l")] if "l" in options.flags else [])
    if not actions and at_terminal(shell):
        return _converse(shell, options)
    code = 0
    if "1" in options.flags:
        ask(shell, options, sql="begin")
    for letter, value in actions or [("f", "-")]:
        code = _command(shell, options, value) if letter == "c" else run_file(shell, options, value)
        if code and "ON_ERROR_STOP" in options.variables:
            break
    if "1" in options.flags:
        ask(shell, options, sql="rollback" if code else "commit")
    return code


def _command(shell: JobContext, options: Options, text: str) -> int:
    """Run the argument of `-c`: a backslash command, or statements in a single transaction."""
    if text.lstrip().startswith("\\"):
        return psql_commands.special(shell, options, text.strip())
    done, rest = split(text)
    statements = [*done, *([rest] if rest else [])]
    together = len(statements) > 1 and "1" not in options.flags
    if together:
        ask(shell, options, sql="begin", implicit=True)
    code = 0
    for each in statements:
        code = say(shell, options, each, source=text)
        if code:
            break
    if together:
        ask(shell, options, sql="rollback" if code else "commit")
    return code


def run_file(shell: JobContext, options: Options, name: str) -> int:
    """Run a file or standard input, and return psql's exit code."""
    place = ""
    if name == "-":
        text = str(shell.slurp())
    elif (path := shell.path(name)) in shell.files:
        text, place = str(shell.files[path]), name
    else:
        shell.complain(f"psql: error: {name}: No such file or directory")
        return 1
    if text.startswith(MAGIC):
        shell.write(
            "The input is a PostgreSQL custom-format dump.\n"
            "Use the pg_restore command-line client to restore this dump to a database.\n\n"
        )
        return 1
    for number, kind, part in _steps(text):
        if kind == "special":
            if re.match(r"\\q\b", part):
                break
            code = psql_commands.special(shell, options, part)
        elif kind == "made":
            code = _gexec(shell, options, _filled(part, options.variables))
        elif kind == "wide":
            code = say(shell, options.wide(), _filled(part, options.variables))
        elif kind == "copy":
            statement, _, rows = part.partition("\0")
            code = loaded(shell, options, statement, rows)
        else:
            said = f"psql:{place}:{number}: " if place else ""
            code = say(shell, options, _filled(part, options.variables), place=said)
        if code and "ON_ERROR_STOP" in options.variables and options.variables["ON_ERROR_STOP"] not in ("0", "off"):
            return STOPPED
    return 0


def _gexec(shell: TerminalContext, options: Options, query: str) -> int:
    """Run `\\gexec`, which executes each value in a query's result as a statement."""
    reply = json.loads(ask(shell, options, sql=query).body)
    if "rows" not in reply:
        return tell(shell, options, reply)
    return max((say(shell, options, each) for row in reply["rows"] for each in row if each), default=0)


def _steps(text: str) -> Iterator[tuple[int, str, str]]:
    """Yield a script's statements, backslash commands and `COPY` data, each with the number of its last line."""
    current, lines, at = "", text.splitlines(), 0
    while at < len(lines):
        line, at = lines[at], at + 1
        if re.match(r"\s*\\(?!g(exec|x)?\s*$)", line) and not _open(current):
            if split(current)[1] and not re.match(r"\s*\\g", line):
                yield at, "sql", current.strip()
            current = ""
            yield at, "special", line.strip()
            continue
        shown = re.search(r"\s*\\(gexec|gx|g)\s*$", line)
        current += (line[: shown.start()] + ";" if shown else line) + "\n"
        done, rest = split(current)
        for each in done:
            if (copy := COPY.fullmatch(each)) and copy[2].lower().startswith("from"):
                end = next((end for end in range(at, len(lines)) if lines[end] == "\\."), len(lines))
                yield at, "copy", each + "\0" + "\n".join(lines[at:end])
                at = end + 1
            else:
                yield at, {"gx": "wide", "gexec": "made"}.get(shown[1] if shown else "", "sql"), each + ";"
        current = rest + "\n" if done and rest else "" if done else current
    if current.strip() and split(current)[1]:
        yield at, "sql", current.strip()


def _open(text: str) -> bool:
    """Return whether a text ends inside a quoted string."""
    return any(kind in ("single", "double") and (len(part) < 2 or part[-1] != part[0]) for kind, part in pieces(text))


def _filled(text: str, variables: dict[str, str]) -> str:
    """Substitute psql variables in a statement: `:name`, `:'name'` and `:"name"`."""

    def value(found: re.Match[str]) -> str:
        sign, name = found[1] or "", found[2]
        return sign + variables[name].replace(sign, sign * 2 if sign else "") + sign if name in variables else found[0]

    return re.sub(r"(?<![:\w]):(['\"]?)(\w+)\1", value, text) if variables else text


def created(shell: TerminalContext, argv: Argv) -> int:
    """Run `createdb`, `dropdb`, `createuser` or `dropuser`, with psql's connection options."""
    name = argv[0].rpartition("/")[2]
    verb, what = ("create" if name.startswith("create") else "drop"), ("database" if name.endswith("db") else "user")
    # For these tools, `-d` means the CREATEDB attribute, not a database name.
    order = Order(shell, ["--createdb" if word == "-d" else word for word in argv], "OTEcl", CREATING)
    options = order.options
    target, options.db = options.db, "template1" if options.db == "postgres" else "postgres"
    more = [
        f'{word} "{order.value(letter)}"' for letter, word in (("O", "owner"), ("T", "template")) if letter in order
    ]
    more += [word for letter, word in RIGHTS.items() if letter in order and name == "createuser"]
    if reached(shell, name, options) is None:
        return 1
    sql = f'{verb} {what} {"if exists " * ("if-exists" in order)}"{target}" {" ".join(more)}'
    if said := json.loads(ask(shell, options, sql=sql).body).get("error"):
        shell.complain(f"{name}: error: {FAILED[name].format(target)} failed: {said}")
    return int(bool(said))


def _converse(shell: JobContext, options: Options) -> int:
    """Run an interactive session on a terminal."""
    shell.write(f'psql ({_about(shell)})\nType "help" for help.\n\n')
    text = ""
    while True:
        shell.write(f"{options.db}{_mark(text)}{'#' if options.superuser else '>'} ")
        try:
            line = shell.readline()
        except Interrupted:
            text = ""
            continue
        word = line.strip()
        if not line or (not text and word in ("\\q", "exit", "quit")):
            return 0
        if not text and word.startswith("\\"):
            psql_commands.special(shell, options, word)
            continue
        done, text = split(text + line)
        text += "\n" if text else ""
        for each in done:
            say(shell, options, each + ";")


def _mark(text: str) -> str:
    """Return the prompt character that shows why a statement is incomplete."""
    kinds = [part for kind, part in pieces(text) if kind not in ("single", "double", "comment")]
    return "=" if not text else "'" if _open(text) else "(" if sum(map(_deep, kinds)) > 0 else "-"


def _deep(text: str) -> int:
    return text.count("(") - text.count(")")


def pg_isready(shell: TerminalContext, argv: Argv) -> int:
    """Run `pg_isready`, which checks whether the server accepts connections."""
    limit = Origin("", tuple(argv)).option("t", "timeout") or next((w[2:] for w in argv if w[:2] == "-t"), "3")
    words = [word for last, word in pairwise(argv) if word[:2] != "-t" and last not in ("-t", "--timeout")]
    options = Options(shell, words)
    options.flags["w"], options.patience = "", patience(limit)
    status = ask(shell, options).status
    place = f"{options.host or SOCKET}:{options.port}"
    if "q" not in options.flags:
        shell.write(f"{place} - {'accepting connections' if status > 0 else 'no response'}\n")
    return 0 if status > 0 else 2
