"""PHP's database clients: PDO, mysqli, the `pg_...` functions, and Redis."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.php.state import Library, Machine, Thrown, Unknown
from k8slab.programs.plugins.apps.php.values import Array, Kind, Thing, listed, number, text
from k8slab.programs.plugins.apps.sql.driver import Connection, Failure, Rows, converted, literal
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

NAMES = {"42S02": "Base table or view not found", "42P01": "Undefined table",
         "42000": "Syntax error or access violation",
         "42601": "Syntax error", "23000": "Integrity constraint violation", "23505": "Unique violation", "42S22":
         "Column not found", "42703": "Undefined column", "23503": "Foreign key violation"}  # fmt: skip
TYPES: dict[str, Callable[[str], Any]] = {
    **dict.fromkeys("int integer int2 int4 int8 bigint smallint tinyint serial bigserial".split(), int),
    **dict.fromkeys(("float", "double", "float8", "real"), float), "boolean": lambda value: value in ("t", "true", "1"),
}  # fmt: skip
MODES = {"FETCH_ASSOC": 2, "FETCH_NUM": 3, "FETCH_BOTH": 4, "FETCH_OBJ": 5, "FETCH_COLUMN": 7, "FETCH_KEY_PAIR": 12}
ASSOC, NUM, BOTH, OBJ, COLUMN, PAIRS = MODES.values()


def unreached(failure: Failure, connection: Connection) -> str:
    """Return PHP's error message for a failed connection."""
    if failure.status == -1:
        return f"php_network_getaddresses: getaddrinfo for {connection.host} failed: Name or service not known"
    return "Connection refused" if failure.status == 0 else "Connection timed out"


class Table:
    """A result set whose rows are fetched one at a time."""

    def __init__(self, machine: Machine, rows: Rows) -> None:
        self.machine, self.rows, self.at = machine, rows, 0
        self.values = converted(rows, TYPES)

    def next(self, mode: int) -> Any:
        """Fetch the next row in a fetch mode. Returns False after the last row."""
        if self.at >= len(self.values):
            return False
        row, names = self.values[self.at], self.rows.columns
        self.at += 1
        if mode == COLUMN:
            return row[0]
        if mode == NUM:
            return listed(row)
        if mode == OBJ:
            return Thing(self.machine.kinds["stdclass"], dict(zip(names, row, strict=False)))
        found = Array()
        for at, (name, value) in enumerate(zip(names, row, strict=False)):
            found.put(name, value)
            if mode == BOTH:
                found.put(at, value)
        return found

    def all(self, mode: int) -> Array:
        """Fetch all remaining rows."""
        if mode == PAIRS:
            return Array({row[0]: row[1] for row in self.values})
        found = []
        while (row := self.next(mode)) is not False:
            found.append(row)
        return listed(found)


class PDO(Thing):
    """PHP's `PDO` class: a database connection."""

    def __init__(self, machine: Machine, kind: Kind, source: str, user: Any = "", password: Any = "",
                 options: Any = None) -> None:  # fmt: skip
        super().__init__(kind)
        driver, _, rest = source.partition(":")
        told = dict(part.strip().partition("=")[::2] for part in rest.split(";") if part.strip())
        if driver not in ("pgsql", "mysql") or not machine.has(f"pdo_{driver}"):
            if driver == "sqlite":
                raise Unknown("SQLite")
            raise self.failed(machine, "could not find driver")
        self.machine, self.mode, self.error = machine, BOTH, ""
        self.server = Connection(machine.shell, "postgres" if driver == "pgsql" else "mysql",
                                 told.get("host") or "localhost", told.get("port"), text(user or told.get("user")),
                                 text(password or told.get("password")), told.get("dbname", ""))  # fmt: skip
        for name, value in (options or {}).items():
            self.php_setattribute(name, value)
        machine.flush()
        try:
            self.server.ask("")
        except Failure as failure:
            said = unreached(failure, self.server) if failure.status <= 0 else failure.text
            if driver == "pgsql":
                head = failure.text.removeprefix("FATAL:  ").removeprefix("FATAL: ")
                place = f'connection to server at "{self.server.host}", port {self.server.port} failed: FATAL:  '
                raise self.failed(machine, f"SQLSTATE[08006] [7] {place if failure.status > 0 else ''}{head}", 7
                                  ) from None  # fmt: skip
            code = 2002 if failure.status <= 0 else failure.code
            raise self.failed(machine, f"SQLSTATE[HY000] [{code}] {said}", code) from None

    @staticmethod
    def failed(machine: Machine, said: str, code: Any = 0) -> Thrown:
        """Create a `PDOException`."""
        return machine.error("PDOException", said, code)

    def run(self, sql: str, values: Any = ()) -> Table:
        """Run a statement. Raises Thrown."""
        self.machine.flush()
        try:
            return Table(self.machine, self.server.run(sql, values))
        except Failure as failure:
            state = failure.state or "HY000"
            code = failure.code or 7
            said = failure.text if self.server.kind == "mysql" else f"ERROR:  {failure.text.removeprefix('ERROR:  ')}"
            line = f"SQLSTATE[{state}]: {NAMES.get(state, 'General error')}: {code} {said}"
            raise self.failed(self.machine, line, state) from None

    def php_query(self, sql: str, mode: Any = None, *_: Any) -> Thing:
        """Implement `PDO::query()`."""
        found = self.php_prepare(sql)
        found.table = self.run(sql)
        found.mode = mode or self.mode
        return found

    def php_exec(self, sql: str) -> int:
        """Implement `PDO::exec()`."""
        return self.run(sql).rows.changed

    def php_prepare(self, sql: str, *_: Any) -> Statement:
        """Implement `PDO::prepare()`."""
        return Statement(self, sql)

    def php_setattribute(self, name: Any, value: Any) -> bool:
        """Implement `PDO::setAttribute()`. The error mode is ignored, because errors are always thrown."""
        if name == "ATTR_DEFAULT_FETCH_MODE":
            self.mode = value
        return True

    def php_getattribute(self, name: Any) -> Any:
        """Implement `PDO::getAttribute()`."""
        if name == "ATTR_SERVER_VERSION":
            return text(self.run("select version()").next(COLUMN)).removeprefix("PostgreSQL ").partition(" ")[0]
        return "pgsql" if self.server.kind == "postgres" else "mysql"

    def php_lastinsertid(self, *_: Any) -> str:
        """Implement `PDO::lastInsertId()`."""
        if self.server.kind == "postgres":
            return text(self.run("select lastval()").next(COLUMN))
        return str(self.server.known.get("inserted", 0))

    def php_quote(self, value: Any, *_: Any) -> str:
        """Implement `PDO::quote()`."""
        return literal(text(value))

    def php_begintransaction(self) -> bool:
        """Implement `PDO::beginTransaction()`."""
        return bool(self.run("begin"))

    def php_commit(self) -> bool:
        """Implement `PDO::commit()`."""
        return bool(self.run("commit"))

    def php_rollback(self) -> bool:
        """Implement `PDO::rollBack()`."""
        return bool(self.run("rollback"))


class Statement(Thing):
    """PHP's `PDOStatement` class: a prepared statement and its result set."""

    shares = ("bindparam",)

    def __init__(self, pdo: PDO, sql: str) -> None:
        super().__init__(Kind("PDOStatement", maker=PDO))
        self.items["queryString"] = sql
        self.pdo, self.sql, self.mode = pdo, sql, pdo.mode
        self.bound: dict[Any, Any] = {}
        self.table = Table(pdo.machine, Rows((), [], (), 0, 0, ""))

    def php_execute(self, given: Any = None) -> bool:
        """Implement `PDOStatement::execute()`."""
        values = {key: each[0] if isinstance(each, list) else each for key, each in self.bound.items()}
        if isinstance(given, Array):
            values = {key + 1 if isinstance(key, int) else key: each for key, each in given.items()}
        named = {str(key).lstrip(":"): each for key, each in values.items() if isinstance(key, str)}
        self.table = self.pdo.run(self.sql, named or [values[key] for key in sorted(values)])
        return True

    def php_bindvalue(self, key: Any, value: Any, *_: Any) -> bool:
        """Implement `PDOStatement::bindValue()`."""
        self.bound[key] = value
        return True

    def php_bindparam(self, key: Any, value: Any, *_: Any) -> bool:
        """Implement `PDOStatement::bindParam()`. The variable is read when the statement runs."""
        self.bound[key[0] if isinstance(key, list) else key] = value
        return True

    def php_fetch(self, mode: Any = None, *_: Any) -> Any:
        """Implement `PDOStatement::fetch()`."""
        return self.table.next(mode or self.mode)

    def php_fetchall(self, mode: Any = None, *_: Any) -> Array:
        """Implement `PDOStatement::fetchAll()`."""
        return self.table.all(mode or self.mode)

    def php_fetchcolumn(self, *_: Any) -> Any:
        """Implement `PDOStatement::fetchColumn()`."""
        return self.table.next(COLUMN)

    def php_fetchobject(self, *_: Any) -> Any:
        """Implement `PDOStatement::fetchObject()`."""
        return self.table.next(OBJ)

    def php_setfetchmode(self, mode: int, *_: Any) -> bool:
        """Implement `PDOStatement::setFetchMode()`."""
        self.mode = mode
        return True

    def php_rowcount(self) -> int:
        """Implement `PDOStatement::rowCount()`."""
        return self.table.rows.changed

    def php_columncount(self) -> int:
        """Implement `PDOStatement::columnCount()`."""
        return len(self.table.rows.columns)

    def each(self) -> Array:
        """Return the rows for `foreach`."""
        return self.table.all(self.mode)


class Redis(Thing):
    """PHP's `Redis` class, whose methods are the server's commands."""

    host, port, password, db = "localhost", 6379, "", 0

    def __init__(self, machine: Machine, kind: Kind, *_: Any) -> None:
        super().__init__(kind)
        self.machine = machine

    def php_connect(self, host: str, port: Any = 6379, *_: Any) -> bool:
        """Implement `Redis::connect()`."""
        self.host, self.port = host.removeprefix("tcp://"), int(number(port))
        return bool(self._send("ping", may_refuse=True))

    php_pconnect = php_connect

    def php_auth(self, password: Any) -> bool:
        """Implement `Redis::auth()`."""
        self.password = text(password[len(password) - 1] if isinstance(password, Array) else password)
        return bool(self._send("ping"))

    def php_select(self, db: int) -> bool:
        """Implement `Redis::select()`."""
        self.db = db
        return True

    def php_close(self) -> bool:
        """Implement `Redis::close()`."""
        return True

    def __getattr__(self, name: str) -> Any:
        """Return a method that sends the Redis command of that name."""
        if not name.startswith("php_"):
            raise AttributeError(name)
        return lambda *given: self._send(name[4:], *given)

    def _send(self, name: str, *given: Any, may_refuse: bool = False) -> Any:
        words = [text(each) for value in given for each in (value.values() if isinstance(value, Array) else [value])]
        body = json.dumps({"argv": [name, *words], "db": self.db, "auth": self.password})
        request = HTTPRequest(protocol="redis", body=body, host=self.host, port=self.port)
        self.machine.flush()
        self.machine.shell.tick()
        answer = Answer(*self.machine.shell.ask(queries.Exchange(self.host, self.port, request)))
        self.machine.sleep(MILLISECOND)
        if answer.status <= 0:
            gone = f"php_network_getaddresses: getaddrinfo for {self.host} failed: Name or service not known"
            raise self.machine.error("RedisException", gone if answer.status == -1 else "Connection refused")
        reply = json.loads(answer.body)
        if isinstance(reply, dict) and "error" in reply:
            if may_refuse:
                return True
            raise self.machine.error("RedisException", reply["error"])
        if name == "hgetall":
            return Array(dict(zip(reply[::2], reply[1::2], strict=True)))
        if isinstance(reply, dict):
            return reply["status"] == "OK" or reply["status"]
        return listed(reply) if isinstance(reply, list) else False if reply is None else reply


def _pg_connect(machine: Machine, told: str, *_: Any) -> Any:
    fields = dict(part.partition("=")[::2] for part in told.replace("'", "").split())
    place = f"host={fields.get('host', 'localhost')};port={fields.get('port', 5432)}"
    source = f"pgsql:{place};dbname={fields.get('dbname', '')}"
    try:
        return PDO(machine, machine.kinds["pdo"], source, fields.get("user"), fields.get("password"))
    except Thrown as thrown:
        said = str(thrown).partition("[7] ")[2]
        machine.warn(f"pg_connect(): Unable to connect to PostgreSQL server: {said}")
        return False


def _pg_query(machine: Machine, connection: PDO, sql: str, values: Any = None) -> Any:
    try:
        found = connection.php_prepare(sql)
        found.table = connection.run(sql, list(values.values()) if values else ())
        return found
    except Thrown as thrown:
        connection.error = str(thrown).partition(": 7 ")[2]
        machine.warn(f"pg_query(): Query failed: {connection.error}")
        return False


POSTGRES: Library = {
    "pg_connect": _pg_connect, "pg_query": _pg_query, "pg_query_params": _pg_query, "pg_close": lambda *_: True,
    "pg_fetch_assoc": lambda machine, found, *_: found.table.next(ASSOC), "pg_num_rows": lambda machine, found:
    len(found.table.values), "pg_fetch_row": lambda machine, found, *_: found.table.next(NUM),
    "pg_fetch_array": lambda machine, found, *_: found.table.next(BOTH), "pg_fetch_all": lambda machine, found, *_:
    found.table.all(ASSOC), "pg_fetch_object": lambda machine, found, *_: found.table.next(OBJ),
    "pg_last_error": lambda machine, found=None: found.error if found else "", "pg_affected_rows":
    lambda machine, found: found.table.rows.changed,
}  # fmt: skip
