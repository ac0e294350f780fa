"""The environment of a running script: its shell, outputs, files, time and modules."""

from __future__ import annotations

import errno
import posixpath
import random
import sys
import weakref
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.apps.common.cpu_bound import CORE, Watch
from k8slab.apps.common.resume import started
from k8slab.apps.python.allowlist import admit_module
from k8slab.apps.python.builtin import Buffer
from k8slab.apps.python.eval_exec import parsed
from k8slab.apps.python.limits import MAX_TEXT, Busy, Unfollowed, bytes_of
from k8slab.apps.python.request_handling import Place, Script, is_taken
from k8slab.apps.python.stdlib.file_objects import File, refused
from k8slab.apps.python.stdlib.signal_module import Signals
from k8slab.apps.python.values import Module, Scope
from k8slab.runtime.interaction import at_terminal
from k8slab.runtime.meter import Meter
from k8slab.runtime.outcome import FOREVER, Refused
from k8slab.runtime.program import Program
from k8slab.sim.clock import MILLISECOND, SECOND

if TYPE_CHECKING:
    from k8slab.apps.python.evaluator import Walker
    from k8slab.apps.python.stdlib.threading_module import Task
    from k8slab.runtime.context import JobContext

MOMENT = 100 * MILLISECOND
FILE_STEPS = 50
HEAVY = 2000
"""Parts of the syntax tree between two looks at the clock that count as work."""
MAX_COMPUTED = 300
"""Loops that compute for long; a script that has more of them counts as computing for ever."""
MEMORY_SPEED = 2000
"""Bytes per microsecond that a program fills."""
OWN_MEMORY = 4 << 20
"""What Python needs before a script does anything."""
VERSION = "3.14.2"
"""Python's, where the image's environment names none."""
HELD_BACK = 8192
"""Characters that Python keeps before it writes them to a pipe, so that they miss in `kubectl logs` until then."""


class Session:
    """One run of Python in a container.

    Args:
        shell: what started it.
        name: of the script, for its messages.
        argv: `sys.argv`.
        unbuffered: `-u` was given.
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
        """It was begun only to answer a request."""
        self.servers: dict[int, Any] = {}
        """What answers requests, by port."""
        self.env = tuple((name, value) for name, value in shell.vars.items() if name in shell.exported)
        """The variables with which it was started."""
        self.began, self._asked, self._cwd = shell.now, shell.answered, shell.cwd
        self.tasks: list[Task] = []
        """What goes on beside the script's own statements."""
        self.watch = Watch(shell)
        self.timely = False
        """Somebody has asked what time it is."""
        self.signals = Signals(self)
        self.beside = False
        """What is walked now goes on beside the script's own statements."""
        self.held = self.most = 0
        """Bytes of memory that it holds, and the most that they ever were."""
        self.piled = 0
        """Those of them that are in lists of small values."""
        self.sources: dict[str, str] = {}
        """The names of the modules beside it, by their text."""
        self.opened: weakref.WeakKeyDictionary[File, None] = weakref.WeakKeyDictionary()
        """Files that somebody still holds, in the order in which they were opened."""
        self.thread: Any = None
        """The thread that runs, once somebody asks for it."""
        self.last: list[Callable[[], Any]] = []
        """What is done at the script's end."""
        self.undo: list[Callable[[], Any]] = []
        """What is done when nobody walks it any more."""
        self.owed = 0
        """Microseconds that have passed already, in moments too short to count alone."""
        self.over = False
        self.stops = False
        """An event was set, by which threads are told to end."""
        self.modules: dict[str, Any] = {}
        self.names: dict[str, Any] = {}
        """The script's own names."""
        self.spaces = {"": self.names}
        """Those, and the names of the modules that lie beside it."""
        self.begun = 0
        """How many effects there were before it answers a request."""
        self.computed = 0
        """Loops that have computed for long."""
        self._busy: Any = None  # the effect of the last loop that computed for long
        self._rested = shell.now  # when it last slept
        self._stored: Any = None  # the effect of the last file that was written

    def look(self) -> None:
        """The script looks at the clock."""
        self.timely = True
        walker: Any = self.walker
        if walker.nodes > HEAVY and walker.whiles and walker.whiles[-1][0].lineno == walker.at.lineno:
            # Each turn of a loop that works until a certain time lasts longer, so that few are walked.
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
        """The image's Python, as its environment names it."""
        return str(self.shell.vars.get("PYTHON_VERSION") or VERSION)

    @property
    def wall(self) -> int:
        """Unix time in microseconds."""
        return self.shell.wall + self.shell.now

    @property
    def seconds(self) -> float:
        """Unix time."""
        self.look()
        return self.wall / SECOND

    def reckon(self) -> None:
        """Under a memory limit, count what lists of many small values take by now."""
        if self.shell.identity.memory and self.walker is not None and not self.beside:
            inner = [scope.names for _, scope in self.walker.whiles[-1:] if scope.names is not self.names]
            piled = sum(bytes_of(value) for names in (self.names, *inner) for value in names.values())
            if abs(more := piled - self.piled) >= MAX_TEXT:
                self.piled = piled
                self.weigh(more)

    def count(self, amount: int) -> None:
        """Memory that an earlier request has taken."""
        self.held += amount

    def weigh(self, amount: int) -> None:
        """The process takes more memory, which needs a moment, or gives some back."""
        if self.over:
            return
        self.held += amount
        self.shell.emit("memory", amount)
        if amount > 0:
            self.most = max(self.most, self.held)
            self.shell.sleep(amount // MEMORY_SPEED)

    def sleep(self, seconds: float, until: Callable[[], int] | None = None) -> None:
        """Let time pass, but not beyond an offset."""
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
        """A loop begins again: it may have to wait for what others do."""

    def spend(self, time: int) -> None:
        """Some microseconds pass. They add up first, for each new moment means another look at all that it has done."""
        self.owed += time
        if self.owed >= MOMENT:
            owed, self.owed = self.owed, 0
            self.shell.sleep(owed)

    def compute(self, time: int) -> None:
        """The processor is busy for some microseconds; short pauses between such times are not told apart."""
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
        """Time passes: what has waited for the script's own statements begins."""
        for task in [each for each in self.tasks if each.waits]:
            task.begin()

    def finish(self) -> None:
        """The script's own statements are done; what goes on beside them may keep it from ending."""
        self.go_on()
        for task in self.tasks:
            if not task.daemon:
                task.join()

    def leave(self) -> None:
        """Python ends in good order, whatever its exit code is."""
        while self.last:
            self.last.pop()()
        for file in list(self.opened):
            file.close()
        self.stdout.flush()

    def gone(self) -> None:
        """The process has ended: so have its threads, which are no jobs of the shell, and its memory is free."""
        shell = self.shell
        for task in self.tasks:
            if task.job is not None and task.job in shell.jobs and (task.name or task.end <= shell.now):
                shell.end_job(task.job, 9)
                shell.jobs.remove(task.job)
                shell.effects.extend(task.job.effects)
        self.weigh(-self.held)

    def pause(self, until: Callable[[], int] = lambda: FOREVER) -> None:
        """Wait for a signal whose handler ends the script, or up to an offset."""
        self.go_on()
        self.signals.wait(until)

    def listen(
        self, port: int, server: Any, until: Callable[[], int] = lambda: FOREVER, memory: int = 14, host: str = ""
    ) -> None:
        """Serve on a port, and wait there.

        Args:
            port: which one.
            server: has a method `answer` for requests.
            until: the offset at which it ends.
            memory: mebibytes that the program needs, without its large values.
            host: the address at which it listens; "": all.
        """
        shell, first = self.shell, not self.servers
        self.servers[port] = server
        if not self.answers:
            size = (memory << 20) + max(0, self.held - OWN_MEMORY)
            line = ["python", "-c", self.source, *self.argv[1:]] if self.name == "<stdin>" else self.line
            served: Any = Script(
                tuple(line),
                started(shell, self.began, self._asked)._replace(cwd=self._cwd),
                Place.of(shell, host),
                self.env,
                memory << 20,
            )
            if not hasattr(server, "accept") and is_taken(shell, port):  # a plain socket has its port already
                raise OSError(98, "Address already in use")
            program = Program(
                ready_after=0, ports=tuple(self.servers), memory=size, cpu=1, stop_code=None, server=served
            )
            shell.effects.append((shell.now, "serve" if first else "reload", program, self.line))
        self.pause(until)
        if not self.answers:
            shell.emit("quit", program)

    def exists(self, path: str) -> bool:
        """Whether there is such a file or directory."""
        return self.shell.files.exists(self.shell.path(str(path)))

    def read(self, path: str) -> str:
        """A file's text. Raises FileNotFoundError, IsADirectoryError."""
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

    def store(self, path: str, text: str) -> None:
        """Write a file. Raises OSError where that is not allowed."""
        if len(text) > MAX_TEXT:
            raise Unfollowed("a file of many megabytes")
        self.meter.budget.steps += FILE_STEPS + len(text) // 8192  # a finalizer may get here, which cannot raise
        full = self.shell.path(str(path))
        folder = full.rpartition("/")[0]
        if folder not in ("", "/data", "/app") and not self.exists(folder):
            raise refused("No such file or directory", path)
        effects = self.shell.effects
        count = len(effects)
        try:
            self.shell.save(full, text, False)
        except Refused as refusal:
            raise refused(refusal.reason, path) from None
        again = len(effects) == count + 1 and count > self.begun and effects[-2] is self._stored
        if again and effects[-2][:3] == effects[-1][:3]:
            del effects[-2]  # nobody can have read it: a long log would else be kept once a line
        self._stored = effects[-1] if effects else None

    def change(self, path: Any, text: str | None, folder: bool = False) -> None:
        """Make a directory (""), or remove that or a file (None). Raises OSError where that is not allowed."""
        try:
            self.shell.store(self.shell.path(str(path)).rstrip("/") + "/" * folder, text)
        except Refused as refusal:
            raise refused(refusal.reason, path) from None

    def open(self, path: str, mode: str = "r", buffering: int = -1, *more: Any, **named: Any) -> File:
        """`open()`."""
        if not set(mode) <= set("rwaxbt+"):
            raise ValueError(f"invalid mode: '{mode}'")
        if "x" in mode and self.exists(path):
            raise FileExistsError(errno.EEXIST, "File exists", path)
        file = File(self, str(path), mode)
        self.opened[file], file.at_once = None, buffering in (0, 1)
        return file

    def load(self, name: str) -> Any:
        """A module. Raises ModuleNotFoundError, Unfollowed."""
        from k8slab.apps.python.packages import installed
        from k8slab.apps.python.stdlib.modules import MODULES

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
        """A module from a file beside the script, or below PYTHONPATH."""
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
