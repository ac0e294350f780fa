"""State of a running PHP script: its variables, output and errors."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.apps.php.settings import extensions, settings
from k8slab.apps.php.syntax import Function, Node
from k8slab.apps.php.values import Array, Kind, Thing, text
from k8slab.runtime.meter import Meter

if TYPE_CHECKING:
    from k8slab.runtime.context import JobContext

Cell = list[Any]
"""A variable: references are several names for one."""
TURNS = 200_000
MAX_TEXT = 1 << 23


class Thrown(Exception):
    """An exception of a script."""

    def __init__(self, value: Thing) -> None:
        super().__init__(str(value.items.get("message", "")))
        self.value = value


class Exit(Exception):
    """`exit`, with its code."""

    def __init__(self, code: int = 0) -> None:
        super().__init__(code)
        self.code = code


class Unknown(Exception):
    """Something of PHP that this lab does not know."""


class Lengthy(Exception):
    """A script computes for longer than a lab does."""


class Closure(NamedTuple):
    """A function as a value, with its variables and its object."""

    function: Function
    variables: dict[str, Cell]
    this: Any = None
    kind: Kind | None = None


class Page(NamedTuple):
    """A page that a script makes: what was asked, and how the server calls itself.

    Attributes:
        server: `$_SERVER`.
        fields: `$_GET`, `$_POST`, `$_COOKIE`.
        body: what was sent.
    """

    server: dict[str, Any]
    fields: dict[str, Array]
    body: str = ""


class Machine:
    """A running script.

    Args:
        shell: whose program it is.
        file: the script's path, or what PHP calls one without a file.
        page: the request, where a server runs the script.
    """

    def __init__(self, shell: JobContext, file: str, page: Page | None = None) -> None:
        self.shell, self.file, self.page = shell, file, page
        self.meter = Meter(shell.budget)
        self.line = self.silent = self.turns = 0
        self.globals: dict[str, Cell] = {}
        self.scope = self.globals
        self.this: Thing | None = None
        self.kind: Kind | None = None
        self.said: list[str] = []
        self.buffers: list[list[str]] = []
        self.logged: list[str] = []
        self.status, self.headers = 200, list[tuple[str, str]]()
        self.functions: dict[str, Function] = {}
        self.kinds: dict[str, Kind] = {}
        self.constants: dict[str, Any] = {}
        self.endings: list[Any] = []
        self.state: dict[str, Any] = {}
        self.version = shell.vars.get("PHP_VERSION") or "8.3.28"
        self.settings = settings(shell.vars, shell.files)

    def text(self, value: Any) -> str:
        """A value as text, as objects tell theirs."""
        raise NotImplementedError

    def method(self, holder: Thing, name: str, given: list[Any], named: dict[str, Any] | None = None) -> Any:
        """Call a method of an object."""
        raise NotImplementedError

    def of_kind(self, kind: Kind, name: str, given: list[Any]) -> Any:
        """Call a function of a class."""
        raise NotImplementedError

    def static(self, inner: Node, name: str) -> Cell:
        """A variable of a class."""
        raise NotImplementedError

    def apply(self, function: Any, given: list[Any]) -> Any:
        """Call a function that was given as a value."""
        raise NotImplementedError

    def value(self, node: Node) -> Any:
        """What an expression gives."""
        raise NotImplementedError

    def run(self, body: Any) -> None:
        """Walk statements."""
        raise NotImplementedError

    def copied(self, value: Any) -> Any:
        """Return what an assignment gives, and charge it: arrays are values, objects are not."""
        if type(value) is not Array:
            return value
        self.meter.budget.spend(8 + len(value) // 16)
        found = Array()
        found.update(value)
        found.next = value.next
        if Array in set(map(type, value.values())):
            found.update({key: self.copied(each) for key, each in value.items()})
        return self.meter.made(found)

    def say(self, said: str) -> None:
        """Print."""
        self.meter.budget.hold(len(said))
        (self.buffers[-1] if self.buffers else self.said).append(said)

    def flush(self) -> None:
        """Let out what was printed."""
        if self.said and not self.page:
            self.meter.budget.release(sum(map(len, self.said)))
            self.shell.write("".join(self.said))
            self.said = []

    def sleep(self, delay: int) -> None:
        """Let time pass."""
        self.flush()
        self.turns = 0
        self.shell.sleep(delay)

    def turn(self) -> None:
        """A loop goes round. Raises Lengthy where it does so for too long."""
        self.turns += 1
        budget = self.meter.budget
        # A long computation, as on the page of the autoscaling walkthrough, ends normally before the budget does.
        if self.turns > TURNS or (self.turns > TURNS // 10 and budget.steps > budget.max_steps * 0.9):
            raise Lengthy

    def warn(self, said: str, kind: str = "Warning") -> None:
        """Tell of a fault; the script goes on."""
        if not self.silent:
            self.complain(kind, said, f" in {self.file}", f" on line {self.line}")

    def complain(self, kind: str, said: str, place: str, line: str) -> None:
        """A message of PHP, for a browser or a console, or only for the log."""
        shows = self.settings["display_errors"] not in ("", "0", "stderr")
        if not self.page and shows:
            self.say(f"\n{kind}: {said}{place}{line}\n")
            return
        self.log(f"PHP {kind}:  {said}{place}{line}")
        if not shows:
            self.status = 500 if self.page and kind.endswith("error") else self.status
            return
        place, line = (f"{words} <b>{rest}</b>" for words, _, rest in (place.rpartition(" "), line.rpartition(" ")))
        self.say(f"<br />\n<b>{kind}</b>:  {said}{place}{line}<br />\n")

    def log(self, said: str) -> None:
        """Write a line to the log: that of the server, or standard error."""
        if self.page:
            self.meter.budget.hold(len(said))
            self.logged.append(said)
        else:
            self.flush()
            self.shell.write(f"{said}\n", 2)

    def error(self, kind: str, said: str, code: Any = 0) -> Thrown:
        """An exception of one of PHP's classes."""
        found = Thing(self.kinds[kind.lower()])
        found.items.update(message=said, code=code, file=self.file, line=self.line, previous=None)
        return Thrown(found)

    def uncaught(self, thrown: Thrown) -> None:
        """Tell of an exception that nobody caught."""
        items, name = thrown.value.items, thrown.value.kind.name
        place = f"{items['file']}:{items['line']}"
        said = text(items.get("message", ""))
        head = f"Uncaught {name}: {said}" if said else f"Uncaught {name}"
        self.complain("Fatal error", f"{head} in {place}\nStack trace:\n#0 {{main}}\n  thrown",
                      f" in {items['file']}", f" on line {items['line']}")  # fmt: skip

    def has(self, extension: str) -> bool:
        """Whether an extension is there: the official images have few until one is installed."""
        variables, files = self.shell.vars, self.shell.files
        return not variables.get("PHP_INI_DIR") or extension in extensions(variables, files)


def bearable(count: int, size: int = 1) -> int:
    """So many items of some size, where a lab bears them. Raises Unknown."""
    if count * size > MAX_TEXT:
        raise Unknown("texts and arrays of this size")
    return count


def undefined(machine: Machine, kind: str, name: Any) -> None:
    """Tell of a variable or a key that is not there, as this version of PHP does."""
    if int(machine.version.split(".")[0]) < 8:
        shown = name if kind == "variable" else str(name)
        machine.warn(f"Undefined {'offset' if isinstance(name, int) else 'index' if kind != 'variable' else kind}: "
                     f"{shown}", "Notice")  # fmt: skip
        return
    shown = f"${name}" if kind == "variable" else f'"{name}"' if isinstance(name, str) else str(name)
    machine.warn(f"Undefined {kind} {shown}")


Library = dict[str, Callable[..., Any]]
