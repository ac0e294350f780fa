"""The command `sqlcmd` of mssql-tools."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.commands.network.http_client import Options, parse
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
LETTERS = "SUPdQqiohswtlacHvVyYmKfDuN"
ODBC = "Sqlcmd: Error: Microsoft ODBC Driver {} for SQL Server : "
NEWER = "/opt/mssql-tools18/"
"""The path of mssql-tools18, the first version that verifies the server's certificate."""
WIDTHS = {"int": 11, "integer": 11, "bigint": 20, "smallint": 6, "tinyint": 4, "bit": 3, "float": 22, "real": 14,
          "money": 21, "date": 16, "datetime": 23, "datetime2": 38, "uniqueidentifier": 36}  # fmt: skip
"""The display width of a column in characters, by type."""
RIGHT = frozenset("int integer bigint smallint tinyint bit float real money decimal numeric".split())
MOST = 256
"""The display width of a string type without a declared length."""


def sqlcmd(shell: TerminalContext, argv: Argv) -> int:
    """Run `sqlcmd`, with -S, -U, -P, -d, -Q, -q, -i, -b, -h, -s, -W and -C. Statements are sent at GO."""
    options = parse(argv[1:], LETTERS, frozenset())
    if options.has("?", "version"):
        shell.write("Microsoft (R) SQL Server Command Line Tool\nVersion 18.4.0001.1 Linux\n")
        return 0
    session = Session(shell, options, argv[0].startswith(NEWER))
    if not session.send("", shows=False):
        return 1
    if options.has("Q", "q"):
        good = session.send(options.value("Q", "q"))
        return int(not good and options.has("b"))
    if path := options.value("i"):
        if shell.path(path) not in shell.files:
            shell.complain(f"Sqlcmd: '{path}': Invalid filename.")
            return 1
        return session.batches(str(shell.files[shell.path(path)]).splitlines())
    if at_terminal(shell):
        return _repl(shell, session)
    return session.batches(shell.slurp().splitlines())


def _repl(shell: Context, session: Session) -> int:
    """Run the interactive prompt until `exit`."""
    number, text = 1, ""
    while True:
        shell.write(f"{number}> ")
        try:
            line = shell.readline()
        except Interrupted:
            return 0
        word = line.strip().lower()
        if not line or word in ("exit", "quit"):
            return 0
        if word == "go":
            session.send(text)
            number, text = 1, ""
        else:
            number, text = number + 1, text + line


class Session:
    """A connection to a server.

    Args:
        shell: the shell that runs the command.
        options: the command line.
        newer: whether this is the `sqlcmd` of mssql-tools18.
    """

    def __init__(self, shell: Context, options: Options, newer: bool = False) -> None:
        self.shell, self.options = shell, options
        self.lead = ODBC.format(18 if newer else 17)
        self.trusts = not newer or options.has("C") or options.value("N") in ("o", "optional")
        place = re.sub(r"^tcp:", "", options.value("S") or "localhost")
        self.host, _, port = place.partition(",")
        self.host = self.host.partition("\\")[0].replace("(local)", "localhost")
        self.port = int(port) if port.isdecimal() else 1433
        self.db = options.value("d") or "master"

    def batches(self, lines: Argv) -> int:
        """Run a script, whose batches end at GO."""
        text = ""
        for line in lines:
            if line.strip().lower() not in ("go", "exit", "quit"):
                text += line + "\n"
                continue
            if text.strip() and not self.send(text) and self.options.has("b"):
                return 1
            text = ""
            if line.strip().lower() != "go":
                return 0
        return 0 if not text.strip() or self.send(text) else int(self.options.has("b"))

    def send(self, text: str, shows: bool = True) -> bool:
        """Run a batch, print its results, and return whether it succeeded."""
        shell, options, lead = self.shell, self.options, self.lead
        password = options.value("P") or shell.vars.get("SQLCMDPASSWORD", "")
        asked = {"user": options.value("U"), "password": password, "db": self.db, "sql": text}
        request = HTTPRequest(protocol="mssql", body=json.dumps(asked), host=self.host, port=self.port)
        status, body, *_ = shell.ask(queries.Exchange(self.host, self.port, request))
        if status <= 0:
            shell.sleep(8 * SECOND)
            code = {-1: "0x2AF9", -2: "0x102"}.get(status, "0x2749")
            shell.complain(f"{lead}Login timeout expired.\n{lead}TCP Provider: Error code {code}.")
            why = "A network-related or instance-specific error has occurred while establishing a connection to"
            shell.complain(f"{lead}{why} {self.host}. Server is not found or not accessible.")
            return False
        shell.sleep(5 * MILLISECOND)
        if not self.trusts:
            verify = "error:0A000086:SSL routines::certificate verify failed:self-signed certificate"
            shell.complain(f"{lead}SSL Provider: [{verify}].\n{lead}Client unable to establish connection.")
            return False
        said = json.loads(body)
        if "login" in said:
            shell.complain(f"{lead}{said['login']}.")
            return False
        self.db = said["db"]
        good = [self._show(reply, said) for reply in said["replies"]] if shows else []
        return all(good)

    def _show(self, reply: dict[str, Any], said: dict[str, Any]) -> bool:
        write = self.shell.write
        if "error" in reply:
            number, level, state, text = reply["error"]
            write(f"Msg {number}, Level {level}, State {state}, Server {said['server']}, Line 1\n{text}\n")
            return False
        if "said" in reply:
            write(reply["said"] + "\n")
        if "columns" in reply:
            write(self._table(reply))
        count = len(reply["rows"]) if "rows" in reply else reply.get("changed")
        if count is not None and said["counts"]:
            write(f"\n({count} rows affected)\n")
        return True

    def _table(self, reply: dict[str, Any]) -> str:
        gap, bare = self.options.value("s") or " ", self.options.has("W")
        rows = [["NULL" if value is None else str(value) for value in row] for row in reply["rows"]]
        kinds = [kind.partition("(")[0] for kind in reply["types"]]
        widths = [max(_width(kind), len(name)) for kind, name in zip(reply["types"], reply["columns"], strict=True)]
        head = [reply["columns"], ["-" * width for width in widths]] if self.options.value("h") != "-1" else []
        if bare:
            columns = zip(reply["columns"], *rows, strict=True)
            head = [reply["columns"], ["-" * max(map(len, each)) for each in columns]] if head else []
            return "".join(gap.join(row) + "\n" for row in (*head, *rows))
        lines = [
            gap.join(
                cell.rjust(width) if kind in RIGHT and line not in head[:1] else cell.ljust(width)
                for cell, width, kind in zip(line, widths, kinds, strict=True)
            )
            for line in (*head, *rows)
        ]
        return "".join(line + "\n" for line in lines)


def _width(kind: str) -> int:
    """Return the display width of a column type.

    >>> _width("nvarchar(50)"), _width("int"), _width("decimal(10,2)")
    (50, 11, 12)
    """
    name, _, rest = kind.partition("(")
    digits = re.match(r"\d+", rest)
    if name in ("decimal", "numeric"):
        return int(digits[0]) + 2 if digits else 20
    return WIDTHS.get(name) or (min(int(digits[0]), MOST * 2) if digits else 0) or MOST
