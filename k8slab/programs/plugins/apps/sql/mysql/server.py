"""A running MySQL or MariaDB: its databases, and the statements that change and read their tables."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from k8slab.programs.plugins.apps.common import init_scripts
from k8slab.programs.plugins.apps.sql import operators, stored_routines
from k8slab.programs.plugins.apps.sql.columns import NUMBERS, Item, Kind
from k8slab.programs.plugins.apps.sql.engine import CHANGING, Engine, Result, SqlError, identifiers
from k8slab.programs.plugins.apps.sql.expressions import execute, selected
from k8slab.programs.plugins.apps.sql.functions import neat, rounded
from k8slab.programs.plugins.apps.sql.mysql import information_schema, replication, variables
from k8slab.programs.plugins.apps.sql.mysql.accounts import ACCOUNTS, admitted, visible
from k8slab.programs.plugins.apps.sql.mysql.dialect import FUNCTIONS, from_mysql
from k8slab.programs.plugins.apps.sql.mysql.information_schema import SYSTEM
from k8slab.programs.plugins.apps.sql.mysql.privileges import permit
from k8slab.programs.plugins.apps.sql.routines import Raised
from k8slab.programs.plugins.apps.sql.statements import plain_quotes, touched
from k8slab.programs.plugins.apps.sql.transactions import Session
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site

FOLDER = "/var/lib/mysql"
LAYOUT = (
    "#innodb_redo/", "auto.cnf", "binlog.000001", "binlog.index", "ca-key.pem", "ca.pem", "client-cert.pem",
    "client-key.pem", "ib_buffer_pool", "ibdata1", "ibtmp1", "mysql.ibd", "mysql.sock", "performance_schema/",
    "private_key.pem", "public_key.pem", "server-cert.pem", "server-key.pem", "sys/", "undo_001", "undo_002",
)  # fmt: skip
OLDER = (
    "auto.cnf", "ca-key.pem", "ca.pem", "ib_buffer_pool", "ib_logfile0", "ib_logfile1", "ibdata1", "ibtmp1",
    "performance_schema/", "sys/",
)  # fmt: skip
MARIA = (
    "aria_log.00000001", "aria_log_control", "ddl_recovery.log", "ib_buffer_pool", "ib_logfile0", "ibdata1", "ibtmp1",
    "multi-master.info", "mysql_upgrade_info", "performance_schema/", "sys/",
)  # fmt: skip
"""The files in a MariaDB data directory besides its databases."""
MAX_ATTACHED = 8


class Refusal(Exception):
    """A server error, with its number, SQLSTATE and message."""

    def __init__(self, code: int, state: str, text: str) -> None:
        super().__init__(text)
        self.code, self.state, self.text = code, state, text


@dataclass(frozen=True)
class MySQL:
    """A running MySQL or MariaDB server.

    Args:
        version: the version that `version()` returns.
        maria: whether the server is MariaDB.
        options: the server's command-line options.
        folder: the data directory. The rest of the server code sees it mapped to the default path.
    """

    version: str
    maria: bool = False
    options: tuple[str, ...] = ()
    folder: str = FOLDER

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a statement: `request.body` has `user`, `password`, `db` and `sql` as JSON."""
        if request.protocol != "mysql":
            return Answer(OTHER, self._greeting())
        if self.folder == FOLDER:
            return Talk(self, request, site).run()
        usual = site._replace(files=moved(site.files, self.folder, FOLDER))
        answer = Talk(self, request, usual).run()
        return answer._replace(files=tuple(moved(dict(answer.files), FOLDER, self.folder).items()))

    def _greeting(self) -> str:
        """Return the readable part of the handshake that the server sends to every client."""
        return f"J\n{self.version}{'mysql_native_password' if self.maria else 'caching_sha2_password'}\n"


def moved(files: Mapping[str, Any], old: str, new: str) -> dict[str, Any]:
    """Return the files with the paths under one directory moved to another.

    >>> moved({"/a/x": "1", "/ab": "2"}, "/a", "/c")
    {'/c/x': '1', '/ab': '2'}
    """
    return {new + path[len(old) :] if path.startswith(old + "/") else path: text for path, text in files.items()}


class Talk(Session):
    """The server's handler for one statement."""

    def __init__(self, server: MySQL, request: HTTPRequest, site: Site) -> None:
        self.server: MySQL = server
        self.request, self.site = request, site
        self.budget = site.budget
        self.uuid = identifiers(site)
        self.asked: dict[str, Any] = json.loads(request.body)
        self.db: str = self.asked.get("db") or ""
        near = request.client in ("", "127.0.0.1") and self.asked.get("local", True)
        self.place, self.host = "localhost" if near else request.client or "127.0.0.1", "%"
        """The client's address, and the host part of its account."""
        super().__init__(site, self.asked.get("session", 0))

    def run(self) -> Answer:
        """Execute the statement, and return the response."""
        log: tuple[str, ...] = ()
        try:
            if ACCOUNTS not in self.files and (failure := self._begin()):
                return init_scripts.given_up(failure, 1, self)
            reply = self._answer()
        except OverBudget as error:
            if ACCOUNTS not in self.site.files:
                raise  # A half-initialised data directory must not be kept.
            reply, self.writes = {"error": [1317, "70100", str(error)]}, self.changes
        except Refusal as refusal:
            reply = {"error": [refusal.code, refusal.state, refusal.text]}
            if self.server.maria and refusal.code == 1045 and "opening" not in self.asked:
                log = (f"{rfc3339_text(self.site.wall)} {self.site.served + 8} [Warning] {refusal.text}",)
        reply["session"] = self.asked.get("session") or self.site.served + 8
        files = self.settled()
        if self.asked.get("sql") and (
            news := {path: text for path, text in files if replication.SHARED.fullmatch(path)}
        ):
            replication.replicas(self, news)
        return Answer(200, json.dumps(reply, ensure_ascii=False, default=str), log=log, files=files)

    def _answer(self) -> dict[str, Any]:
        """Return the reply to a client, a replica or the server's source. Raises Refusal."""
        if "relay" in self.asked:
            return replication.relayed(self)
        if "fetch" in self.asked:
            self._authenticate()
            return replication.given(self)
        replication.follow(self)
        self._authenticate()
        permit(self, self.asked["sql"].strip())
        self._may_write(self.asked["sql"])
        reply = self.statement(self.asked["sql"]) if self.asked["sql"] else {}
        return {**reply, "db": self.db}

    # -- the first start --------------------------------------------------------------------------------------------

    def _given(self, name: str) -> str:
        """Return an image variable with the prefix MARIADB_ or MYSQL_, or the content of its `_FILE` variant."""
        for prefix in ("MARIADB", "MYSQL"):
            value = self.site.env.get(f"{prefix}_{name}")
            path = self.site.env.get(f"{prefix}_{name}_FILE")
            if value or path:
                return value or self.files.get(str(path), "").strip()
        return ""

    @property
    def first_user(self) -> tuple[str, str]:
        """The user that the image creates, and that user's database."""
        return self._given("USER"), self._given("DATABASE")

    def _begin(self) -> str:
        """Initialize an empty data directory as the image's entrypoint does: accounts, a database and init scripts.

        Returns the error output of an init script that fails.
        """
        accounts = {"root": self._given("ROOT_PASSWORD")}
        if user := self._given("USER"):
            accounts[user] = self._given("PASSWORD")
        self.write(ACCOUNTS, json.dumps(accounts))
        version = self.server.version
        for name in MARIA if self.server.maria else OLDER if version.startswith("5.") else LAYOUT:
            self.write(f"{FOLDER}/{name}", "")
        first = self._given("DATABASE")
        if first:
            self.write(self.path(first), "")
        told = {f"MYSQL_{name}": self._given(name) for name in ("ROOT_PASSWORD", "DATABASE", "USER", "PASSWORD")}
        client = 'MYSQL_PWD="$MYSQL_ROOT_PASSWORD" mysql -uroot $MYSQL_DATABASE <'
        failure = init_scripts.filled(client, self, self.site, self.server, "mysql", told)
        self.site.memory.pop(replication.STOPPED, None)  # the scripts ran in a temporary server, which has since exited
        return failure

    @staticmethod
    def path(name: str) -> str:
        """Return the path of the file that stores a database."""
        return f"{FOLDER}/{name}/tables.ibd"

    @property
    def settings(self) -> dict[str, str]:
        """The server's variables."""
        return variables.settings(self)

    @property
    def databases(self) -> list[str]:
        """The names of all databases."""
        head, tail = FOLDER + "/", "/tables.ibd"
        own = {path[len(head) : -len(tail)] for path in self.files if path.startswith(head) and path.endswith(tail)}
        older = self.server.version.startswith(("5.5", "5.6"))
        return sorted({*own, *(SYSTEM[:-1] if older else SYSTEM)})

    def _authenticate(self) -> None:
        """Authenticate the client, and check the selected database."""
        user, password = self.asked.get("user", "root"), self.asked.get("password", "")
        self.host = admitted(self, user, password)
        if not self.host:
            given = "YES" if password else "NO"
            raise Refusal(1045, "28000", f"Access denied for user '{user}'@'{self.place}' (using password: {given})")
        if self.db:
            self.enter(self.db)

    def enter(self, name: str) -> None:
        """Select a database. Raises Refusal if it does not exist or the user has no access."""
        seen = visible(self)
        if name in seen:
            return
        if len(seen) == len(self.databases):
            raise Refusal(1049, "42000", f"Unknown database '{name}'")
        raise Refusal(
            1044, "42000", f"Access denied for user '{self.asked['user']}'@'{self.host}' to database '{name}'"
        )

    def _may_write(self, text: str) -> None:
        """Reject writes on a read-only replica. With `super-read-only`, root's writes are rejected too."""
        settings = self.settings
        changes = CHANGING.match(text or "") or re.match(r"\s*grant\b", text or "", re.IGNORECASE)
        for name, user in (("super_read_only", "root"), ("read_only", "")):
            if changes and settings.get(name) == "ON" and (user or self.asked.get("user", "root") != "root"):
                option = f"--{name.replace('_', '-')}"
                raise Refusal(
                    1290,
                    "HY000",
                    f"The MySQL server is running with the {option} option so it cannot execute this statement",
                )

    # -- statements -------------------------------------------------------------------------------------------------

    def statement(self, text: str) -> dict[str, Any]:
        """Run a statement. Raises Refusal."""
        from k8slab.programs.plugins.apps.sql.mysql.show import OWN, outdated

        outdated(self, text.strip())
        for pattern, action in OWN:
            found = re.fullmatch(pattern, text.strip(), re.IGNORECASE | re.DOTALL)
            if found:
                return action(self, found)
        return self.on_tables(text)

    def engine(self, text: str | None) -> Engine:
        """Return an engine with the databases that a statement needs, the current one first. Raises Refusal."""
        text = text or ""
        own = [name for name in self.databases if name not in SYSTEM]
        named = [name for name in own if name != self.db and re.search(rf"\b{re.escape(name)}`?\s*\.", text)]
        names = [self.db if self.db in own else "", *named][:MAX_ATTACHED]
        kept = {name: self.files.get(self.path(name), "") if name else "" for name in names}
        now = rfc3339_text(self.site.wall)
        functions: dict[str, Callable[..., Any]] = {
            **FUNCTIONS, "version": lambda: self.server.version,
            **dict.fromkeys(("database", "schema"), lambda: self.db or None),
            **dict.fromkeys(("user", "session_user", "system_user"), lambda: self._who(self.place)),
            "current_user": lambda: self._who(self.host),
            **dict.fromkeys(("curdate", "current_date", "utc_date"), lambda: now[:10]),
            **dict.fromkeys(("curtime", "current_time"), lambda: now[11:]),
            **dict.fromkeys(("sysdate", "localtime", "utc_timestamp"), lambda *_: now),
            "connection_id": lambda: self.asked.get("session") or self.site.served + 8,
            "kept_": lambda name: self.asked.get("set", {}).get(f"@{name.lower()}"), "setting": self.variable,
            "uuid": self.uuid, "found_rows": lambda: 1,
            "row_count": lambda: self.asked.get("changed", -1),
            "last_insert_id": lambda *_: self.asked.get("inserted", 0),
        }  # fmt: skip
        try:
            engine = Engine(kept, self.site.wall, functions, mysql=True, budget=self.budget)
            operators.define(engine)
        except SqlError as error:
            raise Refusal(1033, "HY000", f"Incorrect information in file: '{self.db}' ({error})") from None
        if str(self.asked.get("set", {}).get("foreign_key_checks", "ON")).upper() in ("0", "OFF"):
            engine.look("pragma foreign_keys = off")
        stored_routines.attach(self, engine)
        return engine

    def variable(self, name: str) -> Any:
        """Return the value of `@@name`."""
        value = self.settings.get(name.lower())
        if value is None:
            raise ValueError(f"Unknown system variable '{name}'")
        switch = variables.SETTINGS.get(name.lower()) in ("ON", "OFF") and "gtid" not in name.lower()
        number = {"ON": 1, "OFF": 0}.get(value) if switch else None
        return int(value) if value.isdecimal() else value if number is None else number

    def _who(self, host: str) -> str:
        return f"{self.asked.get('user', 'root')}@{host}"

    def on_tables(self, text: str) -> dict[str, Any]:
        """Run a statement on the tables. Raises Refusal."""
        from k8slab.programs.plugins.apps.sql.mysql.errors import explained

        prepared = from_mysql(plain_quotes(text, True))
        if unknown := next(
            (name for name in re.findall(r"setting\('(\w+)'\)", prepared) if name.lower() not in self.settings), ""
        ):
            raise Refusal(1193, "HY000", f"Unknown system variable '{unknown}'")
        if not self.db and any(verb == "create" and "." not in name for verb, name in touched(text)):
            raise Refusal(1046, "3D000", "No database selected")
        engine = self.engine(prepared)
        try:
            self._check_table_case(engine, text)
            information_schema.add(self, engine, prepared)
            result = execute(engine, plain_quotes(text, True), from_mysql, True, self.settings["sql_mode"])
            if CHANGING.match(prepared):
                self.keep(engine)
            return self._reply(text, result, engine)
        except SqlError as error:
            raise explained(error, text, self, engine) from None
        finally:
            engine.close()

    def _check_table_case(self, engine: Engine, text: str) -> None:
        """Raise SqlError if a table name matches only in another case, because SQLite ignores case."""
        for verb, name in touched(text):
            schema, _, table = name.rpartition(".")
            there = engine.tables(schema or self.db) if verb != "create" and (schema or self.db) in engine.names else []
            if (
                table not in there
                and table.lower() in map(str.lower, there)
                and self.settings["lower_case_table_names"] == "0"
            ):
                raise SqlError(f"no such table: {name}")

    errors = (Raised, Refusal)
    """The exceptions that a stored routine can catch."""

    @property
    def routines_path(self) -> str:
        """The path of the file with the database's routines and triggers."""
        return f"{FOLDER}/mysql/routines/{self.db}.json"

    def execute(self, engine: Engine, text: str) -> Result:
        """Run a statement of a routine. Raises Refusal."""
        from k8slab.programs.plugins.apps.sql.mysql.errors import explained

        mode = engine.cache.get("mode") or engine.cache.setdefault("mode", self.settings["sql_mode"])
        try:
            return execute(engine, plain_quotes(text, True), from_mysql, False, mode)
        except SqlError as error:
            raise explained(error, text, self, engine) from None

    @staticmethod
    def raised(text: str) -> Refusal:
        """Return the error that a routine raises with a message of its own."""
        return Refusal(1644, "45000", text)

    def keep(self, engine: Engine) -> None:
        """Save the databases that an engine has changed."""
        for name in engine.names:
            if name and name not in SYSTEM and (text := engine.dump(name)) != self.files.get(self.path(name)):
                self.write(self.path(name), text)

    def _reply(self, text: str, result: Result, engine: Engine) -> dict[str, Any]:
        verb = text.split()[0].lower()
        if result.columns is None:
            inserted = engine.look("select last_insert_rowid()")[0][0] if verb == "insert" else 0
            first = inserted - result.changed + 1 if inserted else 0
            return {"changed": result.changed, "verb": verb, **({"inserted": first} if first else {})}
        there = engine.every_column()
        columns = selected(engine, text, result.columns)
        kinds = [each.kind for each in columns]
        rows = [[_shown(value, each) for value, each in zip(row, kinds, strict=True)] for row in result.rows]
        numeric = [
            each.name in (*NUMBERS, "boolean") or (not each.name and _numbers([row[at] for row in result.rows]))
            for at, each in enumerate(kinds)
        ]
        declares = r"\bmysql`?\.`?user\b" if self.server.maria else r"\binformation_schema\b"
        if re.search(declares, text, re.IGNORECASE) and not self.server.version.startswith("5."):
            columns = [
                each if each.alias or not re.fullmatch(r"[\w.]+", each.text) else Item(name, name)
                for each, name in zip(columns, result.columns, strict=True)
            ]
        required = {each.name.lower(): each.required or bool(each.key) for each in there}
        room = [_is_nullable(each.text, required) for each in columns]
        return {
            "columns": [_heading(each) for each in columns],
            "rows": rows,
            "numeric": numeric,
            "room": room,
            "kinds": [each.name for each in kinds],
        }


def rfc3339_text(wall: int) -> str:
    """Format a timestamp as MySQL does."""
    from k8slab.base.sim.timestamps import rfc3339

    now = rfc3339(wall)
    return f"{now[:10]} {now[11:19]}"


def _heading(column: Item) -> str:
    """Return a result column's heading: its alias, or its expression without surrounding quotes."""
    if column.alias:
        return column.alias
    if column.text.lower() == "null":
        return "NULL"
    name = re.sub(r"^(?:`?\w+`?\.)+(?=`?\w+`?$)", "", column.text)
    return name[1:-1] if re.fullmatch(r"'[^']*'|\"[^\"]*\"|`[^`]*`", name) else name


def _is_nullable(expression: str, required: dict[str, bool]) -> bool:
    """Return whether a column can be NULL, so that the client must reserve width for it."""
    name = expression.rpartition(".")[2].strip("`").lower()
    return (
        not required[name] if name in required else bool(re.match(r"(sum|avg|min|max)\s*\(", expression, re.IGNORECASE))
    )


def _numbers(values: list[Any]) -> bool:
    """Return whether all non-NULL values are numbers, which are right-aligned."""
    there = [each for each in values if each is not None]
    return bool(there) and all(isinstance(each, int | float) for each in there)


def _shown(value: Any, of: Kind) -> Any:
    """Format a value as text. A quotient has four more decimals than its dividend."""
    if value is None:
        return None
    if isinstance(value, int | float):
        if of.name == "ratio":
            return f"{rounded(value, of.digits + 4):.{of.digits + 4}f}"
        if of.name == "numeric" and of.digits >= 0:
            return f"{rounded(value, of.digits):.{of.digits}f}"
        return str(int(value)) if value == int(value) and abs(value) < 1e15 else repr(value)
    text = value.decode("utf-8", "replace") if isinstance(value, bytes) else str(value)
    return neat(text) if of.name in ("json", "jsonb") else text


def table(columns: list[str], rows: list[Any]) -> dict[str, Any]:
    """Return a reply with these columns and rows."""
    return {"columns": columns, "rows": [[each if each is None else str(each) for each in row] for row in rows]}
