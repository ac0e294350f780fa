"""The commands `mysql`, `mariadb`, `mysqladmin` and `mysqldump`."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from html import escape
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.mysql.options import filed, options_of
from k8slab.programs.plugins.apps.sql.statements import pieces, split
from k8slab.programs.plugins.commands.network.http_client import patience
from k8slab.programs.plugins.commands.unix import processes
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.runtime.interaction import at_terminal, pause
from k8slab.programs.runtime.options import WrongOption
from k8slab.programs.runtime.outcome import Interrupted
from k8slab.programs.runtime.procfs import name_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
SHOWN = {
    "processlist": "show processlist", "proc": "show processlist", "variables": "show variables",
    "extended-status": "show status",
}  # fmt: skip
"""The `mysqladmin` commands that are equivalent to an SQL statement."""
LINE = re.compile(r"(?:use|source|status)\b|\\[su.]", re.IGNORECASE)
"""Matches the client commands that end at the line break, without a semicolon."""
CONDITIONAL = re.compile(r"/\*!\d*\s?(.*)\*/", re.DOTALL)
"""Matches an executable comment, `/*! ... */`, whose content the server runs."""
VERTICAL = "\0;"
"""The internal marker for `\\\\G`, which ends a statement and prints its rows vertically."""
USUAL = """\
  -u, --user=name         As whom to log in.
  -p, --password[=name]   The password, without a space before it; asked for if left out.
  -h, --host=name         The server, if it is not in this container.
  -P, --port=#            Its port.
  -D, --database=name     The database to begin in.
  -e, --execute=name      Run these statements and end.
"""
SOCKET = "/var/run/mysqld/mysqld.sock"


class Connection:
    """A MySQL client's connection to a server."""

    def __init__(self, shell: TerminalContext, options: dict[str, str], db: str = "") -> None:
        options = {**filed(shell, options), **options}
        self.shell, self.options, self.db = shell, options, db
        self.count, self.known = 0, dict[str, Any]()
        """The session state from the server, which is sent back with each statement."""
        self.maria = "MARIADB_VERSION" in shell.vars
        self.host, port = options.get("h") or "localhost", options.get("P") or "3306"
        if not port.isdecimal():
            suffix = port.lstrip("0123456789")[0]
            shell.complain(f"mysql: [ERROR] Unknown suffix '{suffix}' used for variable 'port' (value '{port}').")
            shell.complain(f"mysql: [ERROR] mysql: Error while setting value '{port}' to 'port'.")
            raise WrongOption(13)
        self.port = int(port)
        self.user = options.get("u") or "root"
        self.password = options.get("p") or shell.vars.get("MYSQL_PWD", "")
        if "p" in options and not options["p"] and "p" in options:
            self.password = self._typed()

    def _typed(self) -> str:
        return self.shell.secret("Enter password: ") or ""

    def ask(self, sql: str) -> dict[str, Any]:
        """Send a statement and return the server's reply. Its `error` has the number, SQLSTATE and message."""
        local = self.host == "localhost"
        asked = {"user": self.user, "password": self.password, "db": self.db, "sql": sql, "local": local, **self.known}
        request = HTTPRequest(protocol="mysql", body=json.dumps(asked), host=self.host, port=self.port)
        answer = self.shell.ask(queries.Exchange(self.host, self.port, request))
        if answer.status == -2:
            self.shell.sleep(patience(self.options.get("connect-timeout") or self.options.get("connect_timeout", "")))
        pause(self.shell, self.count)
        self.count += 1
        if answer.status <= 0:
            return {"error": self._unreached(answer.status)}
        reply: dict[str, Any] = json.loads(answer.body)
        self.db, self.password = reply.get("db", self.db), reply.get("password", self.password)
        self.known["set"] = {**self.known.get("set", {}), **reply.get("set", {})}
        self.known |= {name: reply[name] for name in ("session", "changed", "inserted") if name in reply}
        return reply

    def _unreached(self, status: int) -> list[Any]:
        what = "" if self.maria else "MySQL "
        if status == -1:
            return [2005, "HY000", f"Unknown {what or 'server '}{'server ' if what else ''}host '{self.host}' (-2)"]
        if self.host == "localhost":
            return [2002, "HY000", f"Can't connect to local {what}server through socket '{SOCKET}' (2)"]
        if self.maria:
            return [2002, "HY000", f"Can't connect to server on '{self.host}' ({115 if status == 0 else 110})"]
        why = 111 if status == 0 else 110
        return [2003, "HY000", f"Can't connect to MySQL server on '{self.host}:{self.port}' ({why})"]


def reaches(site: Site, place: str, user: str, password: str, database: str) -> bool:
    """Return whether a server application can log in at `host` or `host:port`, and use a database unless it is ""."""
    host, _, port = place.partition(":")
    body = json.dumps({"user": user, "password": password, "db": database, "sql": "select 1", "local": False})
    request = HTTPRequest(protocol="mysql", body=body, host=host, port=int(port or 3306))
    answer = site.ask(queries.Exchange(host, int(port or 3306), request)) if site.ask is not None else None
    return answer is not None and answer.status > 0 and "error" not in json.loads(answer.body)


def boxed(reply: dict[str, Any], titles: bool = True) -> str:
    """Format rows as a table with borders."""
    heads, rows = reply["columns"], [["NULL" if each is None else each for each in row] for row in reply["rows"]]
    numeric = reply.get("numeric") or [False] * len(heads)
    room = reply.get("room") or [False] * len(heads)
    widths = [max(4 * room[at], *(len(str(line[at])) for line in [heads, *rows])) for at in range(len(heads))]
    rule = "+" + "+".join("-" * (width + 2) for width in widths) + "+\n"

    def line(values: list[str], right: list[bool]) -> str:
        cells = [f"{value:>{w}}" if r else f"{value:<{w}}" for value, w, r in zip(values, widths, right, strict=True)]
        return "| " + " | ".join(cells) + " |\n"

    body = "".join(line(row, numeric) for row in rows)
    return rule + (line(heads, [False] * len(heads)) + rule if titles else "") + body + rule


def upright(reply: dict[str, Any]) -> str:
    """Format rows vertically, with one line per column, as `\\G` requests."""
    width, text = max(map(len, reply["columns"]), default=0), ""
    for number, row in enumerate(reply["rows"], 1):
        text += f"{'*' * 27} {number}. row {'*' * 27}\n"
        for name, value in zip(reply["columns"], row, strict=True):
            text += f"{name:>{width}}: {'NULL' if value is None else value}\n"
    return text


def _bare(value: str) -> str:
    return value.replace("\\", "\\\\").replace("\n", "\\n").replace("\t", "\\t")


def bare_rows(reply: dict[str, Any], heads: bool) -> str:
    """Format rows as tab-separated values."""
    rows = [["NULL" if each is None else _bare(str(each)) for each in row] for row in reply["rows"]]
    return "".join("\t".join(row) + "\n" for row in ([reply["columns"]] if heads and rows else []) + rows)


def mysql(shell: TerminalContext, argv: Argv) -> int:
    """Run `mysql [options] [database]`."""
    options, words = options_of(argv[1:])
    maria = "MARIADB_VERSION" in shell.vars
    if "V" in options:
        version = shell.vars.get("MARIADB_VERSION") or shell.vars.get("MYSQL_VERSION") or "9.5.0"
        product = f"Ver 15.2 Distrib {version}-MariaDB" if maria else f"Ver {version.partition('-')[0]}"
        shell.write(f"{argv[0]}  {product} for Linux on x86_64 (MySQL Community Server - GPL)\n")
        return 0
    if options.get("p") and not maria:
        shell.complain("mysql: [Warning] Using a password on the command line interface can be insecure.")
    if len(words) > 1 or options.keys() & {"help", "?"}:
        shell.write(f"Usage: {argv[0]} [OPTIONS] [database]\n{USUAL}")
        return int(len(words) > 1)
    link = Connection(shell, options, options.get("D") or (words[0] if words else ""))
    first = link.ask("")
    if "error" in first:
        code, state, text = first["error"]
        shell.complain(f"ERROR {code} ({state}): {text}")
        return 1
    terminal = at_terminal(shell)
    if "e" not in options and terminal:
        return _repl(shell, link, maria)
    text = options["e"] if "e" in options else shell.slurp()
    framed = "t" in options or (terminal and not {"B", "s"} & options.keys())
    code = 0
    for line, each in statements(text):
        if each.lower().split("\n")[0].strip() in ("exit", "quit", "\\q"):
            break
        code = _say(shell, link, each, line, framed) or code
        if code and "f" not in options:
            return code
    return code


def statements(text: str) -> Iterator[tuple[int, str]]:
    """Yield each statement of a script with its first line number. `DELIMITER` changes the terminator.

    >>> [*statements("use a\\nselect 1;\\nDELIMITER //\\nbegin; end//\\nDELIMITER ;\\nselect 2")]
    [(1, 'use a'), (2, 'select 1'), (4, 'begin; end'), (6, 'select 2')]
    """
    sign, current, first = ";", "", 1
    if "/*!" in text:
        text = "".join(CONDITIONAL.sub(r"\1", part) if kind == "comment" else part for kind, part in pieces(text))
    for number, line in enumerate(text.replace("\\G", VERTICAL).splitlines(), 1):
        word = line.strip()
        if not current.strip():
            current, first = "", number
            if found := re.match(r"delimiter\s+(\S+)", word, re.IGNORECASE):
                sign = found[1]
                continue
            if LINE.match(word) and ";" not in word:
                yield number, word
                continue
        current += line + "\n"
        if sign == ";":
            done, current = split(current)
            current += "\n" if current else ""
        else:
            *done, current = current.split(sign)
        for each in done:
            yield first, each.strip()
            first = number
    if current.strip():
        yield first, current.strip()


def _say(shell: TerminalContext, link: Connection, each: str, line: int, framed: bool) -> int:
    """Send a statement and print the answer."""
    options, text = link.options, each.removesuffix(VERTICAL[0]).rstrip()
    if text.lower() in ("status", "\\s"):
        shell.write(about(link))
        return 0
    if found := re.fullmatch(r"(?:source|\\\.)\s+(\S+)", text, re.IGNORECASE):
        path = shell.path(found[1])
        if path not in shell.files:
            shell.complain(f"ERROR at line {line}: Failed to open file '{found[1]}', error: 2")
            return 1
        return max((_say(shell, link, part, at, framed) for at, part in statements(str(shell.files[path]))), default=0)
    reply = link.ask(text)
    if "v" in options:
        shell.write(f"{'-' * 14}\n{text}\n{'-' * 14}\n\n")
    if "error" in reply:
        code, state, said = reply["error"]
        shell.complain(
            (f"{'-' * 14}\n{text}\n{'-' * 14}\n\n" if link.maria and not text.lower().startswith("use") else "")
            + f"ERROR {code} ({state}) at line {line}: {said}"
        )
        return 1
    if not reply.get("columns"):
        return 0
    heads = not {"N", "s"} & options.keys()
    if text != each or "E" in options:
        shell.write(upright(reply))
    elif "H" in options:
        shell.write(web(reply, heads))
    elif "v" in options:
        _tell(shell, reply, False)
    else:
        shell.write(boxed(reply, heads) if framed and reply["rows"] else bare_rows(reply, heads))
    return 0


def web(reply: dict[str, Any], heads: bool) -> str:
    """Format rows as an HTML table, for `-H`."""
    rows = [["NULL" if each is None else str(each) for each in row] for row in reply["rows"]]
    text = "<TR>" + "".join(f"<TH>{escape(head)}</TH>" for head in reply["columns"]) + "</TR>" if heads else ""
    text += "".join("<TR>" + "".join(f"<TD>{escape(each)}</TD>" for each in row) + "</TR>" for row in rows)
    return f"<TABLE BORDER=1>{text}</TABLE>"


def about(link: Connection) -> str:
    """Return the output of the `status` command."""
    rows = {row[0]: row[1] for row in link.ask("show status")["rows"]}
    version, comment, user = link.ask("select version(), @@version_comment, current_user()")["rows"][0]
    where = "Localhost via UNIX socket" if link.host == "localhost" else f"{link.host} via TCP/IP"
    facts = [
        ("Connection id", str(link.known.get("session", 8))), ("Current database", link.db), ("Current user", user),
        ("SSL", "Not in use"), ("Current pager", "stdout"), ("Using outfile", "''"), ("Using delimiter", ";"),
        ("Server version", f"{version} {comment}"), ("Protocol version", "10"), ("Connection", where),
        ("Server characterset", "utf8mb4"), ("Db     characterset", "utf8mb4"), ("Client characterset", "utf8mb4"),
        ("Conn.  characterset", "utf8mb4"), ("UNIX socket", SOCKET), ("Uptime", uptime(int(rows["Uptime"]))),
    ]  # fmt: skip
    lines = "".join(f"{name}:{chr(9) * max(1, 3 - (len(name) + 1) // 8)}{value}\n" for name, value in facts)
    product = "mysql  Ver 15.1 Distrib" if link.maria else "mysql  Ver"
    return f"{'-' * 14}\n{product} {version} for Linux on x86_64\n\n{lines}\n{counted(rows)}\n{'-' * 14}\n\n"


def uptime(seconds: int) -> str:
    """Format a server's uptime.

    >>> uptime(3725), uptime(59)
    ('1 hour 2 min 5 sec', '59 sec')
    """
    days, rest = divmod(seconds, 86400)
    parts = ((days, "days"), (rest // 3600, "hours"), (rest // 60 % 60, "min"), (rest % 60, "sec"))
    first = next((at for at, (amount, _) in enumerate(parts) if amount), 3)
    return " ".join(f"{amount} {name.removesuffix('s') if amount == 1 else name}" for amount, name in parts[first:])


def counted(rows: dict[str, Any]) -> str:
    """Return the statistics line that `status` and `mysqladmin` print."""
    asked, age = int(rows["Questions"]), max(int(rows["Uptime"]), 1)
    return (
        f"Threads: {rows['Threads_running']}  Questions: {asked}  Slow queries: 0  Opens: 119  Flush tables: 3  "
        f"Open tables: {rows['Open_tables']}  Queries per second avg: {asked / age:.3f}"
    )


def _repl(shell: TerminalContext, link: Connection, maria: bool) -> int:
    """Run the interactive prompt."""
    product = "MariaDB" if maria else "MySQL"
    release = next(iter(link.ask("select version()").get("rows") or [["8.4.7"]]))[0]
    maker = "mariadb.org binary distribution" if maria else "MySQL Community Server - GPL"
    shell.write(
        f"Welcome to the {product} monitor.  Commands end with ; or \\g.\nYour {product} connection id is 8\n"
        f"Server version: {release} {maker}\n\n"
        "Type 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n"
    )
    text, sign = "", ";"
    while True:
        prompt = f"MariaDB [{link.db or '(none)'}]> " if maria else "mysql> "
        shell.write(f"{'->':>{len(prompt) - 1}} " if text else prompt)
        try:
            line = shell.readline()
        except Interrupted:
            text = ""
            continue
        word = line.strip().rstrip(";").lower()
        if not line or (not text and word in ("exit", "quit", "\\q")):
            shell.write("Bye\n")
            return 0
        if not text and word.startswith("use ") and not line.strip().endswith(";"):
            line = line.strip() + ";"
        if not text and (found := re.match(r"\s*delimiter\s+(\S+)", line, re.IGNORECASE)):
            sign = found[1]
            continue
        line = text + line.replace("\\G", VERTICAL).replace("\\g", ";")
        if sign == ";":
            done, text = split(line)
        else:
            *done, text = map(str.strip, line.split(sign))
        text += "\n" if text else ""
        for each in done:
            _tell(shell, link.ask(each.removesuffix(VERTICAL[0]).rstrip()), each.endswith(VERTICAL[0]))


def _tell(shell: Context, reply: dict[str, Any], vertical: bool) -> None:
    """Print a reply as the interactive client does."""
    if "error" in reply:
        code, state, said = reply["error"]
        shell.complain(f"ERROR {code} ({state}): {said}")
    elif reply.get("used"):
        shell.write("Database changed\n")
    elif "columns" in reply:
        count = len(reply["rows"])
        rows = f"{count} row{'' if count == 1 else 's'} in set" if count else "Empty set"
        shell.write((upright(reply) if vertical else boxed(reply) if count else "") + f"{rows} (0.00 sec)\n\n")
    else:
        count = reply["changed"]
        more = f"Rows matched: {count}  Changed: {count}  Warnings: 0\n" if reply["verb"] == "update" else ""
        more = f"Records: {count}  Duplicates: 0  Warnings: 0\n" if reply["verb"] == "insert" and count > 1 else more
        shell.write(f"Query OK, {count} row{'' if count == 1 else 's'} affected (0.00 sec)\n{more}\n")


def mysqladmin(shell: JobContext, argv: Argv) -> int:
    """Run `mysqladmin ping`, `status`, `create` or `version`."""
    options, words = options_of(argv[1:])
    if options.get("p") and "MARIADB_VERSION" not in shell.vars:
        shell.complain("mysqladmin: [Warning] Using a password on the command line interface can be insecure.")
    link = Connection(shell, options)
    action = words[0] if words else "ping"
    changes = {"create": "create database ", "drop": "drop database "}
    reply = link.ask(changes[action] + " ".join(words[1:]) if action in changes else "")
    if "error" in reply:
        code, _, said = reply["error"]
        name = argv[0].rpartition("/")[2]
        if "s" not in options:
            shell.complain(f"{name}: connect to server at '{link.host}' failed\nerror: '{said}'{_advice(link, code)}")
        return int(action != "ping" or code != 1045)  # a server that refuses the password is alive
    if action == "ping":
        shell.write("mysqld is alive\n")
    elif action == "drop":
        shell.write(f'Database "{words[-1]}" dropped\n')
    elif action in ("status", "version"):
        rows = {row[0]: row[1] for row in link.ask("show status")["rows"]}
        if action == "version":
            version = link.ask("select version()")["rows"][0][0]
            shell.write(
                f"{argv[0]}  Ver {version} for Linux on x86_64\n\nServer version\t\t{version}\nProtocol version\t10\n"
            )
            shell.write(f"Connection\t\tLocalhost via UNIX socket\nUNIX socket\t\t{SOCKET}\n")
            shell.write(f"Uptime:\t\t\t{uptime(int(rows['Uptime']))}\n\n{counted(rows)}\n")
        else:
            shell.write(f"Uptime: {rows['Uptime']}  {counted(rows)}\n")
    elif action in SHOWN:
        reply = link.ask(SHOWN[action])
        reply["rows"] = [["" if each is None else each for each in row] for row in reply["rows"]]
        shell.write(boxed({**reply, "numeric": None}))
    elif action == "password" and len(words) > 1:
        link.ask(f"set password = '{words[1]}'")
    elif action == "shutdown" and link.host in ("localhost", "127.0.0.1"):
        servers = [pid for pid, title in processes.table(shell) if name_of(title) in ("mysqld", "mariadbd")]
        return processes.kill(shell, ["kill", str(servers[0])]) if servers else 0
    elif action not in ("create", "drop", "shutdown", "refresh", "reload") and not action.startswith("flush-"):
        shell.complain(f"{argv[0]}: Unknown command: '{action}'")
        return 1
    return 0


def _advice(link: Connection, code: int) -> str:
    """Return the advice that `mysqladmin` prints if it cannot connect."""
    if code == 2003:
        return (
            f"\nCheck that mysqld is running on {link.host} and that the port is {link.port}.\n"
            f"You can check this by doing 'telnet {link.host} {link.port}'"
        )
    return f"\nCheck that mysqld is running and that the socket: '{SOCKET}' exists!" if code == 2002 else ""


def mysqlcheck(shell: TerminalContext, argv: Argv) -> int:
    """Run `mysqlcheck [--all-databases | DATABASE [TABLE...]]`. Simulated tables are never damaged."""
    options, words = options_of([word for word in argv[1:] if not word.startswith("--") or "=" in word])
    if options.get("p") and "MARIADB_VERSION" not in shell.vars:
        shell.complain("mysqlcheck: [Warning] Using a password on the command line interface can be insecure.")
    link = Connection(shell, options)
    every = "--all-databases" in argv or "A" in options
    reply = link.ask(
        "select table_schema, table_name from information_schema.tables where table_type = 'BASE TABLE' "
        "and table_schema <> 'information_schema' order by 1, 2"
    )
    if "error" in reply:
        code, _, said = reply["error"]
        shell.complain(f"{argv[0]}: Got error: {code}: {said} when trying to connect")
        return 2
    for schema, name in reply["rows"]:
        if every or (words[:1] == [schema] and name in (words[1:] or [name])):
            shell.write(f"{f'{schema}.{name}':<50} OK\n")
    return 0


def mysqlshow(shell: TerminalContext, argv: Argv) -> int:
    """Run `mysqlshow [DATABASE]`, which lists the databases or one database's tables."""
    options, words = options_of(argv[1:])
    link = Connection(shell, options)
    reply = link.ask(f"show tables from `{words[0]}`" if words else "show databases")
    if "error" in reply:
        code, _, said = reply["error"]
        shell.complain(f"{argv[0]}: {f'Cannot get list of tables from {words[0]}: ' if code == 1049 else ''}{said}")
        return 1
    title = "Tables" if words else "Databases"
    width = max(len(row[0]) for row in [[title], *reply["rows"]])
    reply["columns"] = [f"{title:^{width}}"]
    shell.write((f"Database: {words[0]}\n" if words else "") + boxed(reply))
    return 0
