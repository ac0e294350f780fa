"""The environment of a running script: its shell, outputs, files, time and modules."""

from __future__ import annotations

import errno
import posixpath
import random
import sys
import weakref
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.common.cpu_bound import CORE, Watch
from k8slab.programs.plugins.apps.common.resume import started
from k8slab.programs.plugins.apps.python.allowlist import admit_module
from k8slab.programs.plugins.apps.python.builtin import Buffer
from k8slab.programs.plugins.apps.python.eval_exec import parsed
from k8slab.programs.plugins.apps.python.limits import MAX_TEXT, Busy, Unfollowed, bytes_of
from k8slab.programs.plugins.apps.python.request_handling import Place, Script, is_taken
from k8slab.programs.plugins.apps.python.stdlib.file_objects import File, refused
from k8slab.programs.plugins.apps.python.stdlib.signal_module import Signals
from k8slab.programs.plugins.apps.python.values import Module, Scope
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.meter import Meter
from k8slab.programs.runtime.outcome import FOREVER, Refused
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.evaluator import Walker
    from k8slab.programs.plugins.apps.python.stdlib.threading_module import ConcurrentTask
    from k8slab.programs.runtime.context import JobContext

MOMENT = 100 * MILLISECOND
FILE_STEPS = 50
HEAVY = 2000
"""The number of syntax nodes between two clock reads above which a loop counts as CPU-bound."""
MAX_COMPUTED = 300
"""The maximum number of long computations. A script with more is treated as computing forever."""
MEMORY_SPEED = 2000
"""The speed of memory allocation, in bytes per microsecond."""
OWN_MEMORY = 4 << 20
"""The interpreter's base memory usage in bytes."""
VERSION = "3.14.2"
"""The default Python version, if the image's environment names none."""
HELD_BACK = 8192
"""The size of Python's output buffer for pipes, in characters. Buffered output is missing from `kubectl logs`."""


class Session:
    """One run of Python in a container.

    Args:
        shell: the shell that started it.
        name: the script's name, for messages.
        argv: the value of `sys.argv`.
        unbuffered: whether `-u` was given.
    """

    def __init__(self, shell: JobContext, name: str, argv: list[str], unbuffered: bool) -> None:
        self.shell, self.name, self.argv = shell, name, argv
        terminal = at_terminal(shell)
        at_once = unbuffered or terminal or bool(shell.vars.get("PYTHONUNBUFFERED"))
        self.stdout = Buffer(shell.write, 0 if at_once else HELD_BACK, self._now, terminal)
        self.stderr = Buffer(self._complain, 0, self._now, terminal)
        self.random = random.Random(f"{shell.vars.get('HOSTNAME')} {shell.wall} {shell.pid}")
        self.walker: Walker | None = None
        self.meter = Meter(shell.budget)
        self.source = ""
        self.line: list[str] = []
        self.answers = False
        """Whether this run is a replay that only answers a request."""
        self.servers: dict[int, Any] = {}
        """The script's servers, by port."""
        self.env = tuple((name, value) for name, value in shell.vars.items() if name in shell.exported)
        """The environment variables at the start."""
        self.began, self._asked, self._cwd = shell.now, shell.answered, shell.cwd
        self.tasks: list[ConcurrentTask] = []
        """The script's background threads and tasks."""
        self.watch = Watch(shell)
        self.timely = False
        """Whether the script has read the clock."""
        self.signals = Signals(self)
        self.beside = False
        """Whether the code that is now running belongs to a background task."""
        self.held = self.most = 0
        """The current and the peak memory usage, in bytes."""
        self.piled = 0
        """The part of the memory usage that is in lists of small values."""
        self.sources: dict[str, str] = {}
        """The names of local modules, by their source text."""
        self.opened: weakref.WeakKeyDictionary[File, None] = weakref.WeakKeyDictionary()
        """The files that are still referenced, in the order in which they were opened."""
        self.thread: Any = None
        """The current thread's object, created on first use."""
        self.last: list[Callable[[], Any]] = []
        """The functions to call when the script exits."""
        self.undo: list[Callable[[], Any]] = []
        """The cleanup functions to call when the interpreter stops running this script."""
        self.owed = 0
        """Microseconds of short delays that have not yet been added to the clock."""
        self.over = False
        self.stops = False
        """Whether the script has set an event, which usually tells its threads to stop."""
        self.modules: dict[str, Any] = {}
        self.names: dict[str, Any] = {}
        """The script's global variables."""
        self.spaces = {"": self.names}
        """The namespaces of the script and of its local modules."""
        self.begun = 0
        """The number of effects that were recorded before the current request."""
        self.computed = 0
        """The number of long computations so far."""
        self._busy: Any = None  # The effect of the last long computation.
        self._rested = shell.now  # The time of the last sleep.
        self._stored: Any = None  # The effect of the last file write.

    def look(self) -> None:
        """Record that the script reads the clock, and advance time if it is busy-waiting."""
        self.timely = True
        walker: Any = self.walker
        if walker.nodes > HEAVY and walker.whiles and walker.whiles[-1][0].lineno == walker.at.lineno:
            # The iterations of a loop that works until a deadline get longer, so that few need to be interpreted.
            walker.nodes = 0
            self.compute(MOMENT + (self.shell.now - self._rested) // 10)
        elif self.watch.look():
            walker.nodes = 0

    def _now(self) -> int:
        return self.shell.now

    def _complain(self, text: str) -> None:
        self.shell.complain(text.removesuffix("\n"))

    @property
    def version(self) -> str:
        """The image's Python version, from PYTHON_VERSION."""
        return str(self.shell.vars.get("PYTHON_VERSION") or VERSION)

    @property
    def wall(self) -> int:
        """Unix time in microseconds."""
        return self.shell.wall + self.shell.now

    @property
    def seconds(self) -> float:
        """Unix time in seconds. Reading it counts as a clock read by the script."""
        self.look()
        return self.wall / SECOND

    def reckon(self) -> None:
        """Update the memory usage of lists of small values, if the container has a memory limit."""
        if self.shell.identity.memory and self.walker is not None and not self.beside:
            inner = [scope.names for _, scope in self.walker.whiles[-1:] if scope.names is not self.names]
            piled = sum(bytes_of(value) for names in (self.names, *inner) for value in names.values())
            if abs(more := piled - self.piled) >= MAX_TEXT:
                self.piled = piled
                self.weigh(more)

    def count(self, amount: int) -> None:
        """Count memory that an earlier request allocated."""
        self.held += amount

    def weigh(self, amount: int) -> None:
        """Allocate memory, which takes lab time, or free it if the amount is negative."""
        if self.over:
            return
        self.held += amount
        self.shell.emit("memory", amount)
        if amount > 0:
            self.most = max(self.most, self.held)
            self.shell.sleep(amount // MEMORY_SPEED)

    def sleep(self, seconds: float, until: Callable[[], int] | None = None) -> None:
        """Sleep for some seconds, but not past the time that `until` returns."""
        if not isinstance(seconds, (int, float)):
            raise TypeError(f"'{type(seconds).__name__}' object cannot be interpreted as an integer")
        if seconds < 0:
            raise ValueError("sleep length must be non-negative")
        self.go_on()
        self.shell.tick()
        self.reckon()
        if self.walker is not None:
            self.walker.nodes = 0
        end, self.owed = self.shell.now + max(1, round(seconds * SECOND) + self.owed), 0
        if until is not None or not self.signals.pass_quietly(end):
            self.signals.wait(lambda: min(end, until() if until else FOREVER))
        self._rested = self.shell.now

    def turn(self) -> None:
        """Start a loop iteration, which may have to wait for other processes."""

    def spend(self, time: int) -> None:
        """Let some microseconds pass.

        Short delays are batched, because each clock advance rescans the script's effects.
        """
        self.owed += time
        if self.owed >= MOMENT:
            owed, self.owed = self.owed, 0
            self.shell.sleep(owed)

    def compute(self, time: int) -> None:
        """Use the CPU for some microseconds. Busy periods with short pauses between them are merged."""
        effects, now = self.shell.effects, self.shell.now + self.owed
        if time >= MOMENT:
            place = next((at for at in range(len(effects) - 1, -1, -1) if effects[at] is self._busy), None)
            if place is not None and effects[place][3] >= now - MOMENT:
                effects[place] = (*effects[place][:3], now + time)
            else:
                place = len(effects)
                effects.append((now, "cpu", CORE, now + time))
            self._busy = effects[place]
            self.computed += 1
            if self.computed > MAX_COMPUTED:
                raise Busy
        self.spend(time)

    def go_on(self) -> None:
        """Start the background tasks that were waiting for the main thread to block."""
        for task in [each for each in self.tasks if each.waits]:
            task.begin()

    def finish(self) -> None:
        """Wait for the non-daemon tasks after the script's main code has finished."""
        self.go_on()
        for task in self.tasks:
            if not task.daemon:
                task.join()

    def leave(self) -> None:
        """Shut down cleanly: run the exit functions, close files and flush the output."""
        while self.last:
            self.last.pop()()
        for file in list(self.opened):
            file.close()
        self.stdout.flush()

    def gone(self) -> None:
        """Clean up after the process has exited: end its threads and free its memory."""
        shell = self.shell
        for task in self.tasks:
            if task.job is not None and task.job in shell.jobs and (task.name or task.end <= shell.now):
                shell.end_job(task.job, 9)
                shell.jobs.remove(task.job)
                shell.effects.extend(task.job.effects)
        self.weigh(-self.held)

    def pause(self, until: Callable[[], int] = lambda: FOREVER) -> None:
        """Wait for a signal whose handler ends the script, or until the time that `until` returns."""
        self.go_on()
        self.signals.wait(until)

    def listen(
        self, port: int, server: Any, until: Callable[[], int] = lambda: FOREVER, memory: int = 14, host: str = ""
    ) -> None:
        """Listen on a port, and block while serving.

        Args:
            port: the port number.
            server: an object whose method `answer` handles requests.
            until: a function that returns the time at which serving stops.
            memory: the program's base memory usage in MiB, without large values.
            host: the address to listen on, or "" for all addresses.
        """
        shell, first = self.shell, not self.servers
        self.servers[port] = server
        if not self.answers:
            size = (memory << 20) + max(0, self.held - OWN_MEMORY)
            line = ["python", "-c", self.source, *self.argv[1:]] if self.name == "<stdin>" else self.line
            served: Any = Script(
                tuple(line),
                started(shell, self.began, self._asked)._replace(cwd=self._cwd, env=self.env),
                Place.of(shell, host),
                memory << 20,
            )
            if not hasattr(server, "accept") and is_taken(shell, port):  # A plain socket has already bound its port.
                raise OSError(98, "Address already in use")
            program = Program(
                ready_after=0, ports=tuple(self.servers), memory=size, cpu=1, stop_code=None, server=served
            )
            shell.effects.append((shell.now, "serve" if first else "reload", program, self.line))
        self.pause(until)
        if not self.answers:
            shell.emit("quit", program)

    def exists(self, path: str) -> bool:
        """Return whether a file or directory exists."""
        return self.shell.files.exists(self.shell.path(str(path)))

    def read(self, path: str) -> str:
        """Read a file's text. Raises FileNotFoundError or IsADirectoryError."""
        full = self.shell.path(str(path))
        if full in self.shell.files:
            who = self.shell.identity
            if who.uid and not self.shell.files.allows(full, who.uid, (who.gid, *who.groups), 4):
                raise refused("Permission denied", path)
            text = str(self.shell.files[full])
            self.meter.budget.spend(FILE_STEPS + len(text) // 8192)
            return text
        if self.exists(path):
            raise IsADirectoryError(errno.EISDIR, "Is a directory", str(path))
        raise refused("No such file or directory", path)

    def store(self, path: str, text: str, appended: int | None = None) -> None:
        """Write a file, of which an append adds the last `appended` characters. Raises OSError if not allowed."""
        if len(text) > MAX_TEXT:
            raise Unfollowed("a file of many megabytes")
        # The steps are added without a budget check, because this may run in a finalizer, which cannot raise.
        self.meter.budget.steps += FILE_STEPS + len(text) // 8192
        full = self.shell.path(str(path))
        folder = full.rpartition("/")[0]
        if folder not in ("", "/data", "/app") and not self.exists(folder):
            raise refused("No such file or directory", path)
        effects = self.shell.effects
        count = len(effects)
        try:
            self.shell.save(full, text if appended is None else text[len(text) - appended :], appended is not None)
        except Refused as refusal:
            raise refused(refusal.reason, path) from None
        again = len(effects) == count + 1 and count > self.begun and effects[-2] is self._stored
        if again and effects[-2][:3] == effects[-1][:3]:
            # The previous write is dropped because no time has passed. Otherwise a long log would be stored once per
            # line.
            self.shell.join_last_writes(appended is not None)
        self._stored = effects[-1] if effects else None

    def change(self, path: Any, text: str | None, folder: bool = False) -> None:
        """Create a directory (text ""), or remove a file or directory (text None).

        Raises OSError if that is not allowed.
        """
        try:
            self.shell.store(self.shell.path(str(path)).rstrip("/") + "/" * folder, text)
        except Refused as refusal:
            raise refused(refusal.reason, path) from None

    def open(self, path: str, mode: str = "r", buffering: int = -1, *more: Any, **named: Any) -> File:
        """Open a file, like the built-in `open()`."""
        if not set(mode) <= set("rwaxbt+"):
            raise ValueError(f"invalid mode: '{mode}'")
        if "x" in mode and self.exists(path):
            raise FileExistsError(errno.EEXIST, "File exists", path)
        file = File(self, str(path), mode)
        self.opened[file], file.at_once = None, buffering in (0, 1)
        return file

    def load(self, name: str) -> Any:
        """Import a module. Raises ModuleNotFoundError or Unfollowed."""
        from k8slab.programs.plugins.apps.python.packages import installed
        from k8slab.programs.plugins.apps.python.stdlib.modules import MODULES

        if name not in self.modules:
            if (own := self._own(name)) is not None:
                self.modules[name] = own
            elif name in MODULES:
                self.modules[name] = admit_module(MODULES[name](self))
            elif (found := installed(self, name)) is not None:
                self.modules[name] = admit_module(found)
            elif name.partition(".")[0] in sys.stdlib_module_names:
                raise Unfollowed(f"the module {name}")
            else:
                raise ModuleNotFoundError(f"No module named '{name.partition('.')[0]}'", name=name)
        return self.modules[name]

    def _own(self, name: str) -> Module | None:
        """Load a module from the script's directory or from PYTHONPATH. Returns None if there is none."""
        shell, walker = self.shell, self.walker
        beside = posixpath.dirname(shell.path(self.name)) if self.name.endswith(".py") else shell.cwd
        added = self.modules["sys"].names["path"] if "sys" in self.modules else ()
        for place in (beside, *filter(None, (*shell.vars.get("PYTHONPATH", "").split(":"), *added))):
            root = shell.path(f"{str(place).rstrip('/')}/{name.replace('.', '/')}")
            path = next((each for each in (f"{root}.py", f"{root}/__init__.py") if each in shell.files), None)
            if path is not None and walker is not None:
                found = self.modules[name] = Module(name)
                self.spaces[name] = found.names
                found.names["__name__"], found.names["__file__"] = name, path
                self.sources[str(shell.files[path])] = path
                with walker.frame("<module>"):
                    walker.run(parsed(str(shell.files[path])).body, Scope(found.names))
                return found
        return None
