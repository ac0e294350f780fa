"""`pg_dump`, `pg_dumpall` and `pg_restore`: logical backups of databases, as backup Jobs use them."""

from __future__ import annotations

import hashlib
import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.postgres.dump_statements import Entry
from k8slab.programs.plugins.apps.sql.postgres.libpq import Order, ask, reached
from k8slab.programs.plugins.apps.sql.postgres.psql_session import loaded
from k8slab.programs.plugins.apps.sql.statements import split

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

Argv = list[str]
MAGIC = "PGDMP"
"""The magic string at the start of an archive, before its entries."""
LONG = {
    "file": "f", "format": "F", "table": "t", "schema": "n", "data-only": "a", "schema-only": "s", "clean": "c",
    "create": "C", "no-owner": "O", "no-privileges": "x", "no-acl": "x", "verbose": "v", "jobs": "j", "compress": "Z",
    "exclude-table": "T", "list": "l", "roles-only": "r", "globals-only": "g", "single-transaction": "1",
    "exit-on-error": "e", "version": "V",
}  # fmt: skip
SETTINGS = """SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
"""
TABLES = "SET default_tablespace = '';\n\nSET default_table_access_method = heap;\n"
FENCED = {13: 22, 14: 19, 15: 14, 16: 10, 17: 6}
"""The first minor version of each major version whose dumps restrict psql's backslash commands."""
DATA = ("TABLE DATA", "SEQUENCE SET")
FIRST_ID = 3200
ROLES = (
    "select rolname, rolsuper, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication, rolbypassrls from pg_roles "
    "where rolname not like 'pg\\_%'"
)
KINDS = {"SCHEMA": 2615, "DEFAULT": 2604, "CONSTRAINT": 2606, "FK CONSTRAINT": 2606, "TABLE DATA": 0, "SEQUENCE SET": 0,
         "SEQUENCE OWNED BY": 0}  # fmt: skip


def _restrict_key(version: str, seed: str) -> str:
    """Return the key with which a dump restricts psql's backslash commands, or "" for older versions."""
    numbers = [int(each) for each in re.findall(r"\d+", version)[:2]] + [0]
    if numbers[0] <= 17 and numbers[1] < FENCED.get(numbers[0], 99):
        return ""
    return "".join(hashlib.sha256(f"{seed}{at}".encode()).hexdigest() for at in range(2))[:63]


def script(archive: dict[str, Any], order: Order) -> str:
    """Return an archive as an SQL script."""
    entries = [Entry(*each) for each in archive["entries"]]
    bare, version, owner = "O" in order, archive["version"], archive["owner"]
    key = _restrict_key(version, archive["time"] + archive["db"])
    text = "--\n-- PostgreSQL database dump\n--\n\n" + (f"\\restrict {key}\n\n" if key else "")
    text += f"-- Dumped from database version {version}\n-- Dumped by pg_dump version {version}\n\n{SETTINGS}\n"
    if "C" in order:
        name = archive["db"]
        text += (f"--\n-- Name: {name}; Type: DATABASE; Schema: -; Owner: {owner}\n--\n\n"
                 f"CREATE DATABASE {name} WITH TEMPLATE = template0 ENCODING = 'UTF8' LOCALE_PROVIDER = libc "
                 f"LOCALE = 'en_US.utf8';\n\n\nALTER DATABASE {name} OWNER TO {owner};\n\n"
                 + (f"\\unrestrict {key}\n\\connect {name}\n\\restrict {key}\n" if key else f"\\connect {name}\n")
                 + f"\n{SETTINGS}\n")  # fmt: skip
    if "c" in order:
        dropped = [each.dropped for each in reversed(entries) if each.dropped]
        text += "".join(f"{each if 'if-exists' in order else each.replace('IF EXISTS ', '')}\n" for each in dropped)
    told = False
    for each in wanted(entries, order):
        if each.kind == "TABLE" and not told:
            text, told = text + TABLES + "\n", True
        owner = archive.get("owners", {}).get(each.owned, archive["owner"])
        head = "Data for Name" if each.kind == "TABLE DATA" else "Name"
        about = f"{each.name}; Type: {each.kind}; Schema: {each.schema}; Owner: {'-' if bare else owner}"
        text += f"--\n-- {head}: {about}\n--\n\n{each.text}\n\n"
        text += "\n" if each.kind != "TABLE DATA" and (bare or not each.owned) else ""
        text += f"\nALTER {each.owned} OWNER TO {owner};\n\n" if each.owned and not bare else ""
    return text + "--\n-- PostgreSQL database dump complete\n--\n\n" + (f"\\unrestrict {key}\n\n" if key else "")


def wanted(entries: list[Entry], order: Order) -> list[Entry]:
    """Return the entries that the options select."""
    if "a" in order:
        return [each for each in entries if each.kind in DATA]
    unwanted = (*(DATA if "s" in order else ()), *(("ACL",) if "x" in order else ()))
    return [each for each in entries if each.kind not in unwanted]


def _archive(shell: TerminalContext, order: Order, name: str) -> dict[str, Any] | None:
    asked = {"tables": order.own.get("t", []), "schema": "s" in order}
    if "inserts" in order or "column-inserts" in order:
        asked["inserts"] = "columns" if "column-inserts" in order else "rows"
    reply = reached(shell, name, order.options, dump=asked)
    if reply is None:
        return None
    if asked["tables"] and not reply["entries"]:
        shell.complain(f"{name}: error: no matching tables were found")
        return None
    return {**reply, "db": order.options.db}


def pg_dump(shell: TerminalContext, argv: Argv) -> int:
    """Run `pg_dump [options] DATABASE`."""
    order = Order(shell, argv, "fFtnTNjZES", LONG)
    archive = _archive(shell, order, "pg_dump")
    if archive is None:
        return 1
    kind, file = order.value("F", "p")[:1], order.value("f")
    text = script(archive, order) if kind == "p" else MAGIC + json.dumps(archive, ensure_ascii=False)
    if "v" in order:
        shell.complain("pg_dump: last built-in OID is 16383\npg_dump: reading extensions\npg_dump: reading schemas")
        for each in wanted([Entry(*each) for each in archive["entries"]], order):
            if each.kind in ("TABLE", "VIEW", "CONSTRAINT", "INDEX"):
                shell.complain(f'pg_dump: creating {each.kind} "{each.schema}.{each.name}"')
    if not file:
        shell.write(text)
    elif not shell.files.is_directory(shell.path(f"{file}/..")):
        shell.complain(f'pg_dump: error: could not open output file "{file}": No such file or directory')
        return 1
    else:
        shell.store(shell.path(f"{file}/toc.dat" if kind == "d" else file), text)
    return 0


def pg_dumpall(shell: TerminalContext, argv: Argv) -> int:
    """Run `pg_dumpall`, which dumps the roles and then each database."""
    order = Order(shell, argv, "flE", LONG)
    options = order.options
    options.db = "postgres" if options.db == options.user else options.db
    found = reached(shell, "pg_dumpall", options, sql=ROLES)
    if found is None:
        return 1
    text = ("--\n-- PostgreSQL database cluster dump\n--\n\nSET default_transaction_read_only = off;\n\n"
            "SET client_encoding = 'UTF8';\nSET standard_conforming_strings = on;\n\n--\n-- Roles\n--\n\n")  # fmt: skip
    secrets = (reached(shell, "pg_dumpall", options, passwords=True) or {}).get("passwords", {})
    words = ("SUPERUSER", "CREATEROLE", "CREATEDB", "LOGIN", "REPLICATION", "BYPASSRLS")
    for name, *rights in sorted(found["rows"]):
        told = [("" if right == "t" else "NO") + word for word, right in zip(words, rights, strict=True)]
        text += f"CREATE ROLE {name};\nALTER ROLE {name} WITH {' '.join([told[0], 'INHERIT', *told[1:]])}"
        text += f" PASSWORD '{secrets[name]}';\n" if name in secrets and "no-role-passwords" not in order else ";\n"
    text += "\n--\n-- User Configurations\n--\n\n\n"
    if not {"r", "g"} & {*order.own}:
        listed = reached(shell, "pg_dumpall", options, sql="select datname from pg_database order by datname") or {}
        for (name,) in listed.get("rows", []):
            if name != "template0" and (archive := _of(shell, order, name)) is not None:
                text += f'--\n-- Database "{name}" dump\n--\n\n'
                if name not in ("postgres", "template1"):
                    order.own["C"] = [""]
                else:
                    order.own.pop("C", None)
                    text += f"\\connect {name}\n\n"
                text += script(archive, order)
    text += "--\n-- PostgreSQL database cluster dump complete\n--\n\n"
    if order.value("f"):
        shell.store(shell.path(order.value("f")), text)
    else:
        shell.write(text)
    return 0


def _of(shell: TerminalContext, order: Order, name: str) -> dict[str, Any] | None:
    order.options.db = name
    return _archive(shell, order, "pg_dumpall")


def pg_restore(shell: TerminalContext, argv: Argv) -> int:
    """Run `pg_restore [-d DATABASE] [-l] FILE`, which restores an archive or lists its entries."""
    valued = re.compile(r"-[dUhpjtnfFL]|--(dbname|username|host|port|jobs|table|file)")
    named = [at for at, word in enumerate(argv) if at and word[:1] != "-" and not valued.fullmatch(argv[at - 1])]
    file = argv[named[-1]] if named else ""
    order = Order(shell, [word for at, word in enumerate(argv) if at not in named], "fFtnjLIPS", LONG)
    path = shell.path(file)
    path = f"{path}/toc.dat" if f"{path}/toc.dat" in shell.files else path
    given = any(re.match(r"-d|--dbname", word) for word in argv)
    if not given and not {"l", "f"} & {*order.own}:
        shell.complain("pg_restore: error: one of -d/--dbname and -f/--file must be specified")
        return 1
    if file and path not in shell.files:
        shell.complain(f'pg_restore: error: could not open input file "{file}": No such file or directory')
        return 1
    text = str(shell.files[path]) if file else str(shell.slurp())
    if not text.startswith(MAGIC):
        plain = text.startswith("--\n-- PostgreSQL database")
        shell.complain("pg_restore: error: input file appears to be a text format dump. Please use psql." if plain
                       else "pg_restore: error: input file does not appear to be a valid archive")  # fmt: skip
        return 1
    archive = json.loads(text.removeprefix(MAGIC))
    if "l" in order:
        shell.write(_contents(archive))
        return 0
    if "f" in order:
        told = script(archive, order)
        if order.value("f") == "-":
            shell.write(told)
        else:
            shell.store(shell.path(order.value("f")), told)
        return 0
    return _restored(shell, order, archive)


def _contents(archive: dict[str, Any]) -> str:
    """Return the table of contents that `pg_restore -l` prints."""
    version, entries = archive["version"], archive["entries"]
    made = archive["time"].replace("T", " ").replace("Z", " UTC")
    lines = [f"Archive created at {made}", f"    dbname: {archive['db']}", f"    TOC Entries: {len(entries) + 4}",
             "    Compression: gzip", "    Dump Version: 1.15-0", "    Format: CUSTOM", "    Integer: 4 bytes",
             "    Offset: 8 bytes", f"    Dumped from database version: {version}",
             f"    Dumped by pg_dump version: {version}", "", "", "Selected TOC Entries:", ""]  # fmt: skip
    text = ";\n" + "".join(f"; {line}".rstrip() + "\n" for line in lines)
    for at, (kind, schema, name, *_) in enumerate(entries):
        number = 0 if kind.startswith("SEQUENCE ") else 16384 + at
        text += f"{FIRST_ID + at}; {KINDS.get(kind, 1259)} {number} {kind} {schema} {name} {archive['owner']}\n"
    return text


def _restored(shell: TerminalContext, order: Order, archive: dict[str, Any]) -> int:
    """Run an archive's statements. Statements that fail are reported and skipped."""
    options, wrong = order.options, 0
    if reached(shell, "pg_restore", options) is None:
        return 1
    entries = wanted([Entry(*each) for each in archive["entries"]], order)
    tables = order.own.get("t", [])
    entries = [each for each in entries if not tables or each.name in tables]
    steps = [each.dropped if "if-exists" in order else each.dropped.replace("IF EXISTS ", "")
             for each in reversed(entries) if each.dropped and "c" in order]  # fmt: skip
    for each in entries:
        steps.append(each.text)
        if each.owned and "O" not in order:
            steps.append(f"ALTER {each.owned} OWNER TO {archive.get('owners', {}).get(each.owned, archive['owner'])};")
    options.flags["q"] = ""
    for text in steps:
        if text.startswith("COPY "):
            statement, _, rows = text.partition("\n")
            table = statement.split()[1].rpartition(".")[2]
            said = f'pg_restore: error: COPY failed for table "{table}": '
            wrong += loaded(shell, options, statement.rstrip(";"), rows.removesuffix("\\.\n"), said)
            continue
        for part in split(text)[0]:
            reply = json.loads(ask(shell, options, sql=part).body)
            if "error" in reply:
                wrong += 1
                shell.complain(
                    f"pg_restore: error: could not execute query: {reply['error']}\nCommand was: {part};\n\n"
                )
                if "e" in order:
                    return 1
    if wrong:
        shell.complain(f"pg_restore: warning: errors ignored on restore: {wrong}")
    return int(bool(wrong))
