"""The `mysqli` extension: its classes and their procedural equivalents."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.php.databases import ASSOC, BOTH, NUM, OBJ, Table, unreached
from k8slab.programs.plugins.apps.php.state import Library, Machine
from k8slab.programs.plugins.apps.php.values import Kind, Thing, text
from k8slab.programs.plugins.apps.sql.driver import Connection, Failure

MODES = {"MYSQLI_ASSOC": 1, "MYSQLI_NUM": 2, "MYSQLI_BOTH": 3, "MYSQLI_REPORT_ERROR": 1, "MYSQLI_REPORT_STRICT": 2,
         "MYSQLI_REPORT_OFF": 0}  # fmt: skip
WAYS = {1: ASSOC, 2: NUM, 3: BOTH}


def throws(machine: Machine) -> bool:
    """Return whether mysqli throws exceptions on errors, which it does since PHP 8.1."""
    return [int(part) for part in machine.version.split(".")[:2]] >= [8, 1]


class MySQLi(Thing):
    """PHP's `mysqli` class: a connection to MySQL."""

    def __init__(self, machine: Machine, kind: Kind, host: Any = None, user: Any = "", password: Any = "",
                 db: Any = "", port: Any = None, *_: Any) -> None:  # fmt: skip
        super().__init__(kind)
        self.machine = machine
        self.items.update(connect_error=None, connect_errno=0, error="", errno=0, insert_id=0, affected_rows=0)
        name, _sign, behind = text(host).removeprefix("p:").partition(":")
        self.server = Connection(machine.shell, "mysql", name or "localhost", behind or port, text(user),
                                 text(password), text(db))  # fmt: skip
        if host is not None:
            self.connect()

    def connect(self) -> None:
        """Connect to the server. Raises Thrown."""
        machine = self.machine
        machine.flush()
        machine.state["mysqli"] = None
        try:
            self.server.ask("")
        except Failure as failure:
            said = unreached(failure, self.server) if failure.status <= 0 else failure.text
            code = 2002 if failure.status <= 0 else failure.code
            if throws(machine):
                raise machine.error("mysqli_sql_exception", said, code) from None
            machine.warn(f"mysqli::__construct(): ({'HY000'}/{code}): {said}")
            self.items.update(connect_error=said, connect_errno=code)
            machine.state["mysqli"] = said, code

    def run(self, sql: str, values: Any = ()) -> Any:
        """Run a statement. Return its result set, or a success flag if it has none."""
        self.machine.flush()
        self.items.update(error="", errno=0)
        try:
            rows = self.server.run(sql, values)
        except Failure as failure:
            self.items.update(error=failure.text, errno=failure.code)
            if throws(self.machine):
                raise self.machine.error("mysqli_sql_exception", failure.text, failure.code) from None
            return False
        self.items.update(insert_id=rows.inserted, affected_rows=rows.changed)
        return Result(Table(self.machine, rows)) if rows.columns else True

    def php_query(self, sql: str, *_: Any) -> Any:
        """Implement `mysqli::query()`."""
        return self.run(sql)

    def php_multi_query(self, sql: str) -> Any:
        """Implement `mysqli::multi_query()`."""
        return all(self.run(each) is not False for each in sql.split(";") if each.strip())

    def php_prepare(self, sql: str) -> Prepared:
        """Implement `mysqli::prepare()`."""
        return Prepared(self, sql)

    def php_real_connect(self, host: Any, user: Any = "", password: Any = "", db: Any = "", port: Any = 0, *_: Any
                         ) -> bool:  # fmt: skip
        """Implement `mysqli::real_connect()`."""
        self.server = Connection(self.machine.shell, "mysql", text(host), port, text(user), text(password), text(db))
        self.connect()
        return self.items["connect_error"] is None

    def php_real_escape_string(self, value: Any) -> str:
        """Implement `mysqli::real_escape_string()`."""
        return text(value).replace("\\", "\\\\").replace("'", "\\'").replace('"', '\\"')

    php_escape_string = php_real_escape_string

    def php_select_db(self, name: str) -> bool:
        """Implement `mysqli::select_db()`."""
        return self.run(f"USE `{name}`") is not False

    def php_begin_transaction(self, *_: Any) -> Any:
        """Implement `mysqli::begin_transaction()`."""
        return self.run("START TRANSACTION")

    def php_commit(self, *_: Any) -> Any:
        """Implement `mysqli::commit()`."""
        return self.run("COMMIT")

    def php_rollback(self, *_: Any) -> Any:
        """Implement `mysqli::rollback()`."""
        return self.run("ROLLBACK")

    def php_close(self, *_: Any) -> bool:
        """Implement `mysqli::close()`, and other methods that have no effect in the simulation."""
        return True

    php_ping = php_set_charset = php_autocommit = php_options = php_close

    def of_server_info(self) -> str:
        """Return the property `mysqli::$server_info`."""
        found = self.run("select version()")
        return text(found.table.next(NUM)[0]) if isinstance(found, Result) else ""

    def of_host_info(self) -> str:
        """Return the property `mysqli::$host_info`."""
        return f"{self.server.host} via TCP/IP"


class Result(Thing):
    """PHP's `mysqli_result` class: a result set."""

    def __init__(self, table: Table) -> None:
        super().__init__(Kind("mysqli_result", maker=MySQLi))
        self.table = table
        self.items.update(num_rows=len(table.values), field_count=len(table.rows.columns))

    def php_fetch_assoc(self) -> Any:
        """Implement `mysqli_result::fetch_assoc()`."""
        return self._next(ASSOC)

    def _next(self, mode: int) -> Any:
        found = self.table.next(mode)
        return None if found is False else found

    def php_fetch_row(self) -> Any:
        """Implement `mysqli_result::fetch_row()`."""
        return self._next(NUM)

    def php_fetch_array(self, mode: int = 3) -> Any:
        """Implement `mysqli_result::fetch_array()`."""
        return self._next(WAYS[mode])

    def php_fetch_object(self, *_: Any) -> Any:
        """Implement `mysqli_result::fetch_object()`."""
        return self._next(OBJ)

    def php_fetch_all(self, mode: int = 2) -> Any:
        """Implement `mysqli_result::fetch_all()`."""
        return self.table.all(WAYS[mode])

    def php_free(self) -> None:
        """Implement `mysqli_result::free()`."""

    php_close = php_free_result = php_free

    def each(self) -> Any:
        """Return the rows for `foreach`."""
        return self.table.all(ASSOC)


class Prepared(Thing):
    """PHP's `mysqli_stmt` class: a prepared statement."""

    shares = ("bind_param", "bind_result")

    def __init__(self, connection: MySQLi, sql: str) -> None:
        super().__init__(Kind("mysqli_stmt", maker=MySQLi), connection.items)
        self.connection, self.sql = connection, sql
        self.found: Any = None
        self.bound: list[Any] = []
        self.into: list[Any] = []

    def php_bind_param(self, _: Any, *cells: Any) -> bool:
        """Implement `mysqli_stmt::bind_param()`. The variables are read when the statement runs."""
        self.bound = list(cells)
        return True

    def php_bind_result(self, *cells: Any) -> bool:
        """Implement `mysqli_stmt::bind_result()`."""
        self.into = list(cells)
        return True

    def php_execute(self, given: Any = None) -> bool:
        """Implement `mysqli_stmt::execute()`."""
        values = list(given.values()) if given else [cell[0] if isinstance(cell, list) else cell for cell in self.bound]
        self.found = self.connection.run(self.sql, values)
        return self.found is not False

    def php_get_result(self) -> Any:
        """Implement `mysqli_stmt::get_result()`."""
        return self.found

    def php_fetch(self) -> Any:
        """Implement `mysqli_stmt::fetch()`."""
        row: Any = self.found.table.next(NUM) if isinstance(self.found, Result) else False
        if row is False:
            return None
        for cell, value in zip(self.into, row.values(), strict=False):
            cell[0] = value
        return True

    def php_close(self) -> bool:
        """Implement `mysqli_stmt::close()`."""
        return True

    php_store_result = php_free_result = php_close


def _connect(machine: Machine, *given: Any) -> Any:
    found = MySQLi(machine, machine.kinds["mysqli"], *given)
    return False if found.items["connect_error"] else found


def _method(name: str) -> Any:
    return lambda machine, holder, *given: machine.method(holder, name, list(given))


def _property(name: str) -> Any:
    return lambda machine, holder: (getattr(holder, f"of_{name}", None) or (lambda: holder.items.get(name)))()


def _failure(at: int) -> Any:
    return lambda machine: (machine.state.get("mysqli") or (None, 0))[at]


METHODS = (
    "query prepare real_escape_string select_db begin_transaction commit rollback close ping set_charset multi_query "
    "fetch_assoc fetch_row fetch_array fetch_object fetch_all free_result real_connect autocommit options"
)
MYSQLI: Library = {
    "mysqli_connect": _connect, "mysqli_connect_error": _failure(0), "mysqli_connect_errno": _failure(1),
    "mysqli_init": lambda machine: MySQLi(machine, machine.kinds["mysqli"]),
    **{f"mysqli_{name}": _method(name) for name in METHODS.split()},
    **{f"mysqli_{name}": _property(name) for name in
       "error errno insert_id affected_rows num_rows get_server_info get_host_info".split()},
    "mysqli_get_server_info": _property("server_info"), "mysqli_get_host_info": _property("host_info"),
    "mysqli_stmt_bind_param": lambda machine, holder, *given: holder.php_bind_param(*given),
    "mysqli_stmt_execute": _method("execute"), "mysqli_stmt_get_result": _method("get_result"),
    "mysqli_stmt_close": _method("close"),
}  # fmt: skip
