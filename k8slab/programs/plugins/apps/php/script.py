"""The interpreter for PHP statements and whole scripts."""

from __future__ import annotations

import random
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.common.cpu_bound import computed
from k8slab.programs.plugins.apps.php import databases, mysqli
from k8slab.programs.plugins.apps.php.calls import Return
from k8slab.programs.plugins.apps.php.evaluator import Walker
from k8slab.programs.plugins.apps.php.files import Stream
from k8slab.programs.plugins.apps.php.library import library
from k8slab.programs.plugins.apps.php.state import Exit, Lengthy, Page, Thrown, Unknown
from k8slab.programs.plugins.apps.php.statement_parser import Body, Class, parsed
from k8slab.programs.plugins.apps.php.syntax import Function, Node
from k8slab.programs.plugins.apps.php.system import CONSTANTS
from k8slab.programs.plugins.apps.php.times import Moment
from k8slab.programs.plugins.apps.php.tokens import Wrong
from k8slab.programs.plugins.apps.php.values import Array, Kind, Thing, equal, keyed, kind_of, listed, to_json, true
from k8slab.programs.runtime.budget import OverBudget

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

BUILTIN = (
    "Core date libxml pcre sqlite3 zlib ctype curl dom fileinfo filter hash iconv json mbstring SPL session openssl "
    "PDO posix readline standard tokenizer xml mysqlnd"
).split()
FAULTS = (
    "TypeError:Error ValueError:Error ArgumentCountError:TypeError ArithmeticError:Error DivisionByZeroError:"
    "ArithmeticError UnhandledMatchError:Error ErrorException:Exception RuntimeException:Exception LogicException:"
    "Exception InvalidArgumentException:LogicException DomainException:LogicException OutOfBoundsException:"
    "RuntimeException UnexpectedValueException:RuntimeException BadFunctionCallException:LogicException "
    "JsonException:Exception PDOException:RuntimeException mysqli_sql_exception:RuntimeException "
    "RedisException:Exception"
)
PRELUDE = "".join(
    f"class {name} {{ protected $message = ''; protected $code = 0; protected $file = ''; protected $line = 0; "
    "protected $previous = null; function __construct($message = '', $code = 0, $previous = null) { $this->message = "
    "$message; $this->code = $code; $this->previous = $previous; } function getMessage() { return $this->message; } "
    "function getCode() { return $this->code; } function getPrevious() { return $this->previous; } function getFile() "
    "{ return $this->file; } function getLine() { return $this->line; } function getTrace() { return []; } function "
    "getTraceAsString() { return '#0 {main}'; } function __toString() { return $this->message; } }\n"
    for name in ("Exception", "Error")
) + "".join("class {} extends {} {{}}\n".format(*each.split(":")) for each in FAULTS.split())


MAKERS: dict[str, Any] = {
    "PDO": databases.PDO, "mysqli": mysqli.MySQLi, "Redis": databases.Redis, "stdClass": None, "DateTime": Moment,
    "DateTimeImmutable": Moment, "DateTimeZone": lambda _, kind, *__: Thing(kind),
}  # fmt: skip
"""The constructors of PHP's built-in classes."""


class Break(Exception):
    """Raised by `break` or `continue`, with the number of loop levels."""

    def __init__(self, levels: int, goes_on: bool) -> None:
        super().__init__(levels)
        self.levels, self.goes_on = levels, goes_on


class Script(Walker):
    """A running script, with a method `do_KIND` for each kind of statement."""

    def prepare(self, argv: list[str]) -> None:
        """Set up PHP's built-in classes, constants and variables before the script starts."""
        self.kinds = {name.lower(): Kind(name, maker=maker) for name, maker in MAKERS.items()}
        self.kinds["pdo"].constants |= databases.MODES
        self.run(parsed(PRELUDE, True))
        for kind in self.kinds.values():
            kind.above |= {"throwable"} if kind.above & {"exception", "error"} else set()
        self.constants = {**CONSTANTS, **mysqli.MODES, "PHP_MAJOR_VERSION": int(self.version.split(".")[0])}
        streams = ("stdout", "stderr") if self.page else ("stdin", "stdout", "stderr")
        self.constants |= {name.upper(): Stream(f"php://{name}", "r") for name in streams}
        variables = {name: value for name, value in self.shell.vars.items() if name != "_"}
        page = self.page or Page({}, {})
        at = (self.shell.wall + self.shell.now) / SECOND
        server = {**variables, **page.server, "REQUEST_TIME": int(at), "REQUEST_TIME_FLOAT": at}
        both = Array({**page.fields.get("_GET", {}), **page.fields.get("_POST", {})})
        given = {"_ENV": Array(variables), "_SERVER": Array(server), "_REQUEST": both, "_FILES": Array()}
        given |= {name: page.fields.get(name, Array()) for name in ("_GET", "_POST", "_COOKIE")}
        self.globals = self.scope = {name: [value] for name, value in given.items()}
        if not self.page:
            self.globals |= {"argv": [listed(argv)], "argc": [len(argv)]}
            server_values = self.globals["_SERVER"][0]
            server_values.update(argv=listed(argv), argc=len(argv))

    def run(self, body: Any) -> None:
        """Run statements. Function and class declarations are hoisted."""
        for _, node in body:
            if node[0] == "function":
                self.functions.setdefault(node[1].name.lower(), node[1])
        self.meter.budget.spend(1 + len(body) // 2)
        for line, node in body:
            self.line = line
            getattr(self, f"do_{node[0]}")(*node[1:])

    def do_html(self, said: str) -> None:
        """Print the text outside the PHP tags."""
        self.say(said)

    def do_echo(self, values: list[Node]) -> None:
        """Run the statement `echo`."""
        for each in values:
            self.say(self.text(self.value(each)))

    def do_do(self, inner: Node) -> None:
        """Run an expression statement."""
        self.value(inner)

    def do_if(self, arms: list[tuple[Node, Body]], otherwise: Body) -> None:
        """Run the statement `if`."""
        for condition, body in arms:
            if true(self.value(condition)):
                self.run(body)
                return
        self.run(otherwise)

    def _round(self, body: Body) -> bool:
        """Run one iteration of a loop's body, and return whether the loop continues."""
        self.turn()
        try:
            self.run(body)
        except Break as jump:
            if jump.levels > 1:
                raise Break(jump.levels - 1, jump.goes_on) from None
            return jump.goes_on
        return True

    def do_while(self, condition: Node, body: Body) -> None:
        """Run the statement `while`."""
        while true(self.value(condition)) and self._round(body):
            pass

    def do_until(self, body: Body, condition: Node) -> None:
        """Run the statement `do { } while`."""
        while self._round(body) and true(self.value(condition)):
            pass

    def do_for(self, starts: list[Node], conditions: list[Node], steps: list[Node], body: Body) -> None:
        """Run the statement `for`."""
        for each in starts:
            self.value(each)
        while all([true(self.value(each)) for each in conditions][-1:]) and self._round(body):
            for each in steps:
                self.value(each)

    def do_foreach(self, subject: Node, key: Node | None, value: Node, shared: bool, body: Body) -> None:
        """Run the statement `foreach`."""
        found = self.value(subject)
        if isinstance(found, Thing):
            found = found.each() if hasattr(found, "each") else Array(found.items)
        if not isinstance(found, Array):
            self.warn(f"foreach() argument must be of type array|object, {kind_of(found)} given")
            return
        self.meter.budget.spend(len(found) // 16)
        for name, item in list(found.items()):
            if key:
                self.assign(key, name)
            self.assign(value, item if shared else self.copied(item))
            goes_on = self._round(body)
            if shared:
                found[keyed(name)] = self.value(value)
            if not goes_on:
                break

    def do_switch(self, subject: Node, cases: list[tuple[Node | None, Body]]) -> None:
        """Run the statement `switch`."""
        found = self.value(subject)
        hits = [at for at, (value, _) in enumerate(cases) if value is not None and equal(found, self.value(value))]
        start = hits[0] if hits else next((at for at, (value, _) in enumerate(cases) if value is None), len(cases))
        self._round([each for _, body in cases[start:] for each in body])

    def do_break(self, levels: int) -> None:
        """Run the statement `break`."""
        raise Break(levels, False)

    def do_continue(self, levels: int) -> None:
        """Run the statement `continue`."""
        raise Break(levels, True)

    def do_return(self, inner: Node | None) -> None:
        """Run the statement `return`."""
        raise Return(self.value(inner) if inner else None)

    def do_function(self, function: Function) -> None:
        """Declare a function. Only nested functions need this, because the others are hoisted."""
        self.functions[function.name.lower()] = function

    def do_class(self, written: Class) -> None:
        """Declare a class."""
        self.declare(written)

    def do_define(self, name: str, inner: Node) -> None:
        """Run the statement `const NAME = 1`."""
        self.constants[name] = self.value(inner)

    def do_global(self, names: list[tuple[str, Any]]) -> None:
        """Run the statement `global $a`."""
        for name, _ in names:
            self.scope[name] = self.globals.setdefault(name, [None])

    def do_kept(self, names: list[tuple[str, Any]]) -> None:
        """Declare static variables in a function, as in `static $a = 1`."""
        for name, start in names:
            place = self.state.setdefault("kept", {})
            mark = (id(start), self.line, name)
            if mark not in place:
                place[mark] = [self.value(start) if start else None]
            self.scope[name] = place[mark]

    def do_unset(self, places: list[Node]) -> None:
        """Run the statement `unset($a)`."""
        for each in places:
            if each[0] == "var":
                self.scope.pop(each[1], None)
            elif each[0] == "prop":
                self.value(each[1]).items.pop(self.text(self.value(each[2])), None)
            elif isinstance(holder := self.holder(each[1]), Array):
                holder.pop(keyed(self.value(each[2])), None)

    def do_try(self, body: Body, catches: list[Any], last: Body) -> None:
        """Run the statement `try`."""
        try:
            self._caught(body, catches)
        except (Thrown, Return, Break):  # `finally` does not run after `exit`, an exhausted budget or Ctrl-C.
            self.run(last)
            raise
        self.run(last)

    def _caught(self, body: Body, catches: list[Any]) -> None:
        try:
            self.run(body)
        except Thrown as thrown:
            names = thrown.value.kind.above
            arm = next((each for each in catches if {kind.lstrip("\\").lower() for kind in each[0]} & names), None)
            if arm is None:
                raise
            if arm[1]:
                self.scope[arm[1]] = [thrown.value]
            self.run(arm[2])

    def on_include(self, sign: str, inner: Node, line: int) -> Any:
        """Run another file's statements for `include` or `require`."""
        name = self.text(self.value(inner))
        self.line = line
        once = self.state.setdefault("included", set())
        folder = self.file.rpartition("/")[0]
        places = [name] if name.startswith("/") else [f"{self.shell.cwd}/{name}", f"{folder}/{name}"]
        path = next((each for each in map(self.shell.path, places) if each in self.shell.files), None)
        if path is None:
            if "vendor/" in name:
                raise Unknown(f"{sign} {name}")
            self.warn(f"{sign}({name}): Failed to open stream: No such file or directory")
            if sign.startswith("include"):
                self.warn(f"include(): Failed opening '{name}' for inclusion (include_path='.:/usr/local/lib/php')")
                return False
            raise self.error("Error", f"Failed opening required '{name}' (include_path='.:/usr/local/lib/php')")
        if sign.endswith("_once") and path in once:
            return True
        once.add(path)
        before, self.file = self.file, path
        try:
            self.run(parsed(str(self.shell.files[path])))
        except Return as returned:
            return returned.value
        finally:
            self.file = before
        return 1


def run(shell: JobContext, source: str, file: str, argv: list[str], page: Page | None = None, inside: bool = False,
        server: str = "Command Line Interface") -> tuple[Script, int]:  # fmt: skip
    """Run a script to its end. Return the script, which holds its output, and the exit code."""
    script = Script(shell, file, page)
    script.state = {"random": random.Random(f"{shell.wall + shell.now} {file}"), "server": server, "builtin": BUILTIN,
                    "sapi": "apache2handler" if page else "cli", "library": library()[0]}  # fmt: skip
    script.prepare(argv)
    code = _ended(script, lambda: script.run(parsed(source, inside)))
    for each in script.endings:
        code = _ended(script, lambda each=each: script.apply(each, [])) or code
    while script.buffers:
        script.said.append("".join(script.buffers.pop()))
    if "session" in script.state:
        shell.files.put(f"/tmp/sess_{script.state['session']}", to_json(script.globals["_SESSION"][0]))
    script.flush()
    return script, code


def _ended(script: Script, action: Any) -> int:
    """Run a part of a script, handle its errors, and return the exit code."""
    try:
        action()
    except Exit as leave:
        return leave.code
    except Return:
        return 0
    except Thrown as thrown:
        script.uncaught(thrown)
        return 255
    except Wrong as wrong:
        script.complain("Parse error", str(wrong), f" in {script.file}", f" on line {wrong.line}")
        return 255
    except (Unknown, RecursionError) as unknown:
        said = not_simulated(f"k8slab: `{unknown}` is not simulated in PHP: the script exits with code 1")
        script.logged.append(said)
        script.flush()
        if script.page is None:
            script.shell.complain(said)
        return 1
    except OverBudget:
        script.flush()
        raise
    except Lengthy:
        script.flush()
        return computed(script.shell, False)
    return 0
