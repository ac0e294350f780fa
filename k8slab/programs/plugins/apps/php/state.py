"""State of a running PHP script: its variables, output and errors."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.programs.plugins.apps.php.settings import extensions, settings
from k8slab.programs.plugins.apps.php.syntax import Function, Node
from k8slab.programs.plugins.apps.php.values import Array, Kind, Thing, text
from k8slab.programs.runtime.meter import Meter

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Cell = list[Any]
"""The storage of a variable. References share one cell."""
TURNS = 200_000
MAX_TEXT = 1 << 23


class Thrown(Exception):
    """An exception thrown in a script."""

    def __init__(self, value: Thing) -> None:
        super().__init__(str(value.items.get("message", "")))
        self.value = value


class Exit(Exception):
    """Raised by `exit`, with the exit code."""

    def __init__(self, code: int = 0) -> None:
        super().__init__(code)
        self.code = code


class Unknown(Exception):
    """Raised for a PHP feature that the simulation does not support."""


class Lengthy(Exception):
    """Raised if a script computes for too long to be simulated."""


class Closure(NamedTuple):
    """A closure: a function with its captured variables and its `$this`."""

    function: Function
    variables: dict[str, Cell]
    this: Any = None
    kind: Kind | None = None


class Page(NamedTuple):
    """The HTTP request that a script handles.

    Attributes:
        server: the contents of `$_SERVER`.
        fields: the contents of `$_GET`, `$_POST` and `$_COOKIE`.
        body: the request body.
    """

    server: dict[str, Any]
    fields: dict[str, Array]
    body: str = ""


class Machine:
    """The state of a running script.

    Args:
        shell: the context of the PHP process.
        file: the script's path, or PHP's name for code without a file.
        page: the request, if a web server runs the script.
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
        """Convert a value to a string, using `__toString()` for objects."""
        raise NotImplementedError

    def method(self, holder: Thing, name: str, given: list[Any], named: dict[str, Any] | None = None) -> Any:
        """Call a method of an object."""
        raise NotImplementedError

    def of_kind(self, kind: Kind, name: str, given: list[Any]) -> Any:
        """Call a static method of a class."""
        raise NotImplementedError

    def static(self, inner: Node, name: str) -> Cell:
        """Return the cell of a static property."""
        raise NotImplementedError

    def apply(self, function: Any, given: list[Any]) -> Any:
        """Call a callable value."""
        raise NotImplementedError

    def value(self, node: Node) -> Any:
        """Evaluate an expression."""
        raise NotImplementedError

    def run(self, body: Any) -> None:
        """Run statements."""
        raise NotImplementedError

    def copied(self, value: Any) -> Any:
        """Return a value for assignment. Arrays are copied and charged to the budget, and objects are shared."""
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
        """Append text to the output or to the active output buffer."""
        self.meter.budget.hold(len(said))
        (self.buffers[-1] if self.buffers else self.said).append(said)

    def flush(self) -> None:
        """Write the pending output to standard output, unless the script serves a web request."""
        if self.said and not self.page:
            self.meter.budget.release(sum(map(len, self.said)))
            self.shell.write("".join(self.said))
            self.said = []

    def sleep(self, delay: int) -> None:
        """Flush the output, and sleep for `delay` microseconds."""
        self.flush()
        self.turns = 0
        self.shell.sleep(delay)

    def turn(self) -> None:
        """Count a loop iteration. Raises Lengthy if there are too many."""
        self.turns += 1
        budget = self.meter.budget
        # A long computation, as on the page of the autoscaling walkthrough, ends normally before the budget does.
        if self.turns > TURNS or (self.turns > TURNS // 10 and budget.steps > budget.max_steps * 0.9):
            raise Lengthy

    def warn(self, said: str, kind: str = "Warning") -> None:
        """Report a warning or notice. The script continues."""
        if not self.silent:
            self.complain(kind, said, f" in {self.file}", f" on line {self.line}")

    def complain(self, kind: str, said: str, place: str, line: str) -> None:
        """Report a PHP error message in the page, on the console, or only in the log."""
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
        """Write a line to the web server's log, or else to standard error."""
        if self.page:
            self.meter.budget.hold(len(said))
            self.logged.append(said)
        else:
            self.flush()
            self.shell.write(f"{said}\n", 2)

    def error(self, kind: str, said: str, code: Any = 0) -> Thrown:
        """Create an exception of one of PHP's built-in classes."""
        found = Thing(self.kinds[kind.lower()])
        found.items.update(message=said, code=code, file=self.file, line=self.line, previous=None)
        return Thrown(found)

    def uncaught(self, thrown: Thrown) -> None:
        """Report an uncaught exception."""
        items, name = thrown.value.items, thrown.value.kind.name
        place = f"{items['file']}:{items['line']}"
        said = text(items.get("message", ""))
        head = f"Uncaught {name}: {said}" if said else f"Uncaught {name}"
        self.complain("Fatal error", f"{head} in {place}\nStack trace:\n#0 {{main}}\n  thrown",
                      f" in {items['file']}", f" on line {items['line']}")  # fmt: skip

    def has(self, extension: str) -> bool:
        """Return whether an extension is available. In the official images, most must be installed first."""
        variables, files = self.shell.vars, self.shell.files
        return not variables.get("PHP_INI_DIR") or extension in extensions(variables, files)


def bearable(count: int, size: int = 1) -> int:
    """Return `count` if that many items of the given size are within the size limit. Raises Unknown otherwise."""
    if count * size > MAX_TEXT:
        raise Unknown("texts and arrays of this size")
    return count


def undefined(machine: Machine, kind: str, name: Any) -> None:
    """Warn about an undefined variable or array key, in the wording of this PHP version."""
    if int(machine.version.split(".")[0]) < 8:
        shown = name if kind == "variable" else str(name)
        machine.warn(f"Undefined {'offset' if isinstance(name, int) else 'index' if kind != 'variable' else kind}: "
                     f"{shown}", "Notice")  # fmt: skip
        return
    shown = f"${name}" if kind == "variable" else f'"{name}"' if isinstance(name, str) else str(name)
    machine.warn(f"Undefined {kind} {shown}")


Library = dict[str, Callable[..., Any]]
