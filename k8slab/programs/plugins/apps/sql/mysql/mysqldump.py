"""`mysqldump`: exports a database as SQL statements that recreate it, as backup Jobs do."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.mysql.client import Connection
from k8slab.programs.plugins.apps.sql.mysql.options import options_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

Argv = list[str]
KEPT = (
    "CHARACTER_SET_CLIENT CHARACTER_SET_RESULTS COLLATION_CONNECTION TIME_ZONE UNIQUE_CHECKS FOREIGN_KEY_CHECKS "
    "SQL_MODE SQL_NOTES"
)
"""The session variables that a dump changes at its start and restores at its end."""
SINCE = {"TIME_ZONE": 40103, "UNIQUE_CHECKS": 40014, "FOREIGN_KEY_CHECKS": 40014, "SQL_NOTES": 40111}
GIVEN = {"TIME_ZONE": "'+00:00'", "UNIQUE_CHECKS": "0", "FOREIGN_KEY_CHECKS": "0", "SQL_NOTES": "0",
         "SQL_MODE": "'NO_AUTO_VALUE_ON_ZERO'"}  # fmt: skip
SYSTEM = ("information_schema", "performance_schema", "sys", "mysql")
NUMERIC = re.compile(r"(tiny|small|medium|big)?int|decimal|float|double|bit|year")
NO_TABLESPACES = (
    "mysqldump: Error: 'Access denied; you need (at least one of) the PROCESS privilege(s) for this operation' when "
    "trying to dump tablespaces"
)
USAGE = """Usage: mysqldump [OPTIONS] database [tables]
OR     mysqldump [OPTIONS] --databases [OPTIONS] DB1 [DB2 DB3...]
OR     mysqldump [OPTIONS] --all-databases [OPTIONS]
For more options, use mysqldump --help"""


def _sorted_out(words: Argv) -> tuple[Argv, dict[str, str], Argv]:
    """Split the arguments into connection options, mysqldump's own options, and database or table names."""
    connection, own, names = list[str](), dict[str, str](), list[str]()
    short = {"-A": "all-databases", "-B": "databases", "-d": "no-data", "-t": "no-create-info", "-r": "result-file",
             "-w": "where"}  # fmt: skip
    words = list(words)
    while words:
        word = words.pop(0)
        if word in ("-h", "-u", "-P", "--host", "--user", "--port") and words:
            connection += [word, words.pop(0)]
        elif re.match(r"-[hupP]|--(host|user|password|port|defaults)\b", word):
            connection.append(word)
        elif word[:1] == "-":
            name, sign, value = short.get(word, word.lstrip("-")).partition("=")
            valued = name in ("result-file", "where", "ignore-table") and words and not sign
            own[name] = words.pop(0) if valued else value
        else:
            names.append(word)
    return connection, own, names


def mysqldump(shell: TerminalContext, argv: Argv) -> int:
    """Run `mysqldump [options] DATABASE [TABLE...]`, `--databases` or `--all-databases`, with mysql's options."""
    connection, own, names = _sorted_out(argv[1:])
    given, _ = options_of(connection)
    if "all-databases" not in own and not names:
        shell.complain(USAGE)
        return 1
    link = Connection(shell, given)
    if given.get("p") and not link.maria:
        shell.complain("mysqldump: [Warning] Using a password on the command line interface can be insecure.")
    first = link.ask("select version(), now()")
    if "error" in first:
        code, _, text = first["error"]
        shell.complain(f"mysqldump: Got error: {code}: {_quoted(text, link.maria)} when trying to connect")
        return 2
    version, now = first["rows"][0]
    rights = str(link.ask("show grants").get("rows"))
    if not (link.maria or {"no-tablespaces", "y"} & own.keys() or re.search(r"(PROCESS|ALL)[^']* ON \*\.\*", rights)):
        shell.complain(NO_TABLESPACES)
    several = bool({"all-databases", "databases"} & own.keys())
    if "all-databases" in own:
        names = [name for (name,) in link.ask("show databases")["rows"] if name not in SYSTEM]
    dump = _Dump(link, own, version)
    databases = names if several else names[:1]
    text = dump.head("" if several else names[0])
    code = 0
    for database in databases:
        reply = link.ask(f"use `{database}`")
        if "error" in reply:
            number, _, said = reply["error"]
            shell.complain(f"mysqldump: Got error: {number}: {_quoted(said, link.maria)} when selecting the database")
            code = 2
            break
        if several:
            text += dump.created(database)
        found = dict(link.ask("show full tables")["rows"])
        wanted = [*found] if several or not names[1:] else names[1:]
        if missing := [name for name in wanted if name not in found]:
            shell.complain(f'mysqldump: Couldn\'t find table: "{missing[0]}"')
            code = 6
            break
        hidden = own.get("ignore-table", "").rpartition(".")[2]
        text += "".join(dump.table(name) for name in wanted if found[name] == "BASE TABLE" and name != hidden)
        text += "".join(dump.view(name) for name in wanted if found[name] == "VIEW")
        text += dump.routines(database) if {"routines", "R"} & own.keys() else ""
    text += "" if code else dump.foot(now)
    if own.get("result-file"):
        shell.store(shell.path(own["result-file"]), text)
    else:
        shell.write(text)
    return code


def _quoted(text: str, maria: bool) -> str:
    return f'"{text}"' if maria else text


class _Dump:
    """The writer of one dump."""

    def __init__(self, link: Connection, own: dict[str, str], version: str) -> None:
        self.link, self.own, self.version = link, own, version
        self.said = not {"skip-comments", "compact"} & own.keys()

    def head(self, database: str) -> str:
        """Return the dump's header."""
        number = self.version.partition("-")[0]
        told = f"MariaDB dump 10.19  Distrib {number}-MariaDB, for debian-linux-gnu" if self.link.maria else (
            f"MySQL dump 10.13  Distrib {number}, for Linux")  # fmt: skip
        text = "/*M!999999\\- enable the sandbox mode */ \n" if self.link.maria else ""
        if self.said:
            text += (f"-- {told} (x86_64)\n--\n-- Host: {self.link.host}    Database: {database}\n-- {'-' * 54}\n"
                     f"-- Server version\t{self.version}\n\n")  # fmt: skip
        if "compact" in self.own:
            return text
        for name in KEPT.split():
            since = SINCE.get(name, 40101)
            value = f", {name}={GIVEN[name]}" if name in GIVEN and name != "TIME_ZONE" else ""
            text += f"/*!{since} SET @OLD_{name}=@@{name}{value} */;\n"
            if name == "COLLATION_CONNECTION":
                text += f"/*!{40101 if self.link.maria else 50503} SET NAMES utf8mb4 */;\n"
            elif name == "TIME_ZONE":
                text += "/*!40103 SET TIME_ZONE='+00:00' */;\n"
        return text

    def foot(self, now: str) -> str:
        """Return the dump's footer."""
        text = "" if "compact" in self.own else "/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;\n\n"
        for name in "SQL_MODE FOREIGN_KEY_CHECKS UNIQUE_CHECKS CHARACTER_SET_CLIENT CHARACTER_SET_RESULTS " \
                "COLLATION_CONNECTION SQL_NOTES".split() if text else ():  # fmt: skip
            text += f"/*!{SINCE.get(name, 40101)} SET {name}=@OLD_{name} */;\n"
        return text + (f"\n-- Dump completed on {now}\n" if self.said else "")

    def _title(self, text: str) -> str:
        return f"\n--\n-- {text}\n--\n\n" if self.said else "\n"

    def created(self, database: str) -> str:
        """Return the statements that create a database and select it."""
        text = self._title(f"Current Database: `{database}`")
        if "add-drop-database" in self.own:
            text += f"/*!40000 DROP DATABASE IF EXISTS `{database}`*/;\n\n"
        return text + f"CREATE DATABASE /*!32312 IF NOT EXISTS*/ `{database}`;\n\nUSE `{database}`;\n"

    def table(self, name: str) -> str:
        """Return the statements that recreate a table and its rows."""
        text = ""
        if "no-create-info" not in self.own:
            since = 40101 if self.link.maria else 50503
            text += self._title(f"Table structure for table `{name}`")
            text += "" if {"skip-add-drop-table", "compact"} & self.own.keys() else f"DROP TABLE IF EXISTS `{name}`;\n"
            made = self.link.ask(f"show create table `{name}`")["rows"][0][1]
            text += ("/*!40101 SET @saved_cs_client     = @@character_set_client */;\n"
                     f"/*!{since} SET character_set_client = utf8mb4 */;\n{made};\n"
                     "/*!40101 SET character_set_client = @saved_cs_client */;\n")  # fmt: skip
        if "no-data" in self.own:
            return text
        where = f" where {self.own['where']}" if self.own.get("where") else ""
        kinds = [row[1] for row in self.link.ask(f"describe `{name}`")["rows"]]
        rows = [_values(row, kinds) for row in self.link.ask(f"select * from `{name}`{where}")["rows"]]
        text += self._title(f"Dumping data for table `{name}`")
        if "skip-extended-insert" in self.own:
            filled = "".join(f"INSERT INTO `{name}` VALUES {row};\n" for row in rows)
        else:
            between, begin = (",\n", "\n") if self.link.maria else (",", " ")
            filled = f"INSERT INTO `{name}` VALUES{begin}{between.join(rows)};\n" if rows else ""
        return text + (f"LOCK TABLES `{name}` WRITE;\n/*!40000 ALTER TABLE `{name}` DISABLE KEYS */;\n{filled}"
                       f"/*!40000 ALTER TABLE `{name}` ENABLE KEYS */;\nUNLOCK TABLES;\n"
                       + self.triggers(name))  # fmt: skip

    def triggers(self, table: str) -> str:
        """Return the statements that recreate a table's triggers."""
        if "skip-triggers" in self.own:
            return ""
        rows = [row for row in self.link.ask("show triggers")["rows"] if row[2] == table]
        return "".join(
            f"DELIMITER ;;\n/*!50003 CREATE*/ /*!50017 DEFINER=`root`@`localhost`*/ /*!50003 TRIGGER `{name}` "
            f"{when} {event} ON `{table}` FOR EACH ROW {text} */;;\nDELIMITER ;\n"
            for name, event, _, text, when, *_ in rows
        )

    def routines(self, database: str) -> str:
        """Return the statements that recreate a database's procedures and functions."""
        text = self._title(f"Dumping routines for database '{database}'")
        for kind in ("FUNCTION", "PROCEDURE"):
            for _, name, *_ in self.link.ask(f"show {kind} status where db = '{database}'")["rows"]:
                made = self.link.ask(f"show create {kind} `{name}`")["rows"][0][2]
                text += f"/*!50003 DROP {kind} IF EXISTS `{name}` */;\nDELIMITER ;;\n{made} ;;\nDELIMITER ;\n"
        return text

    def view(self, name: str) -> str:
        """Return the statements that recreate a view."""
        made = self.link.ask(f"show create view `{name}`").get("rows", [["", ""]])[0][1]
        dropped = f"/*!50001 DROP VIEW IF EXISTS `{name}`*/;\n"
        return self._title(f"Final view structure for view `{name}`") + f"{dropped}/*!50001 {made} */;\n"


def _values(row: list[Any], kinds: list[str]) -> str:
    """Format a row for an `INSERT` statement.

    >>> _values(["1", "o'k", None], ["int", "text", "text"])
    "(1,'o\\\\'k',NULL)"
    """
    signs = {"\\": "\\\\", "\n": "\\n", "\r": "\\r", "'": "\\'", '"': '\\"'}
    told = (
        "NULL" if value is None else str(value) if NUMERIC.match(kind)
        else "'" + re.sub(r"[\\\n\r'\"]", lambda hit: signs[hit[0]], str(value)) + "'"
        for value, kind in zip(row, kinds, strict=True)
    )  # fmt: skip
    return f"({','.join(told)})"
