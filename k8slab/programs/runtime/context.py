"""The interface through which a simulated program uses files, I/O, time and the network. The shell implements it.

Most programs take a `Context`. The few that control a terminal take a `TerminalContext`, and those that run shell code
or manage jobs take a `JobContext`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from typing import Any, Protocol

from k8slab.programs.runtime.budget import Budget
from k8slab.programs.runtime.console import FullScreen, Input, SavedAs
from k8slab.programs.runtime.filesystem import Attributes, FileSystem
from k8slab.programs.runtime.identity import Identity
from k8slab.programs.runtime.mounts import Mount
from k8slab.programs.runtime.outcome import Effect, EffectKind, Job, Outcome, Refused
from k8slab.programs.runtime.queries import Ask, Query, T
from k8slab.programs.runtime.wakeups import Wakeups

Node = Any
"""A parsed piece of shell code."""


class Context(Protocol):
    """The process in which a program runs.

    Attributes:
        vars: the variables; `exported` names those that children inherit, and `env` is the container's own environment.
        identity: the user, groups and capabilities.
        now: microseconds since the process started.
        wall: Unix time in microseconds at which the process started.
        commands: the installed commands; None if the image's packages are unknown.
        dialect: the shell that started the program (`k8slab.programs.runtime.dialects`).
        budget: the steps and memory that the program must charge.
    """

    vars: dict[str, str]
    exported: set[str]
    env: Mapping[str, str]
    cwd: str
    pid: int
    identity: Identity
    files: FileSystem
    mounts: tuple[Mount, ...]
    now: int
    wall: int
    image: str
    commands: Mapping[str, Any] | None
    dialect: str
    budget: Budget

    @property
    def is_machine(self) -> bool:
        """Whether the program runs directly on a node instead of in a container."""

    @property
    def gnu(self) -> bool:
        """Whether the image has the GNU tools instead of BusyBox."""

    @property
    def hostname(self) -> str:
        """The host name."""

    def write(self, text: str, fd: int = 1) -> None:
        """Write to standard output, or to another file descriptor."""

    def complain(self, text: str) -> None:
        """Write a line to standard error."""

    def readline(self, fd: int = 0) -> str:
        """Read the next line of standard input; "" at its end."""

    def lines(self) -> Iterator[str]:
        """Yield the lines of standard input as they arrive."""

    def slurp(self) -> str:
        """Read all of standard input."""

    def path(self, name: str) -> str:
        """Convert a file name from the command line to an absolute path."""

    def spelt(self, name: str) -> str:
        """Return a file name's absolute path, without resolving the `..data` links in volumes."""

    def readable(self, path: str) -> bool:
        """Tell whether the user may read a file."""

    def content(self, path: str) -> str:
        """Read a file or a named pipe."""

    def store(self, path: str, text: str | None) -> None:
        """Write or remove (None) a file. Raises Refused."""

    def save(self, path: str, text: str, append: bool) -> None:
        """Write text to a file or device, as the shell's `>` and `>>` do. Raises Refused."""

    def change(self, path: str, text: str | None) -> None:
        """Write or remove a file without checking permissions."""

    def describe(self, path: str, attributes: Attributes) -> None:
        """Set a file's mode, owner and times."""

    def sleep(self, delay: int) -> None:
        """Sleep for `delay` microseconds of simulated time."""

    def block(self) -> None:
        """Wait forever, or until Ctrl-C."""

    def tick(self) -> None:
        """Charge one loop iteration to the process's step budget."""

    def chance(self, name: str) -> bytes:
        """Return deterministic random bytes."""

    def installed(self, name: str) -> Any:
        """Return the implementation of the command `name`, or None if it is not installed."""

    def command(self, argv: list[str]) -> int:
        """Run a command and return its exit code."""

    def start(self, starter: str, argv: list[str]) -> int:
        """Run an executable as a child of the program `starter`, and return its exit code.

        Shell functions and builtins are not considered.
        """

    def ask(self, query: Query[T]) -> T:
        """Send a query, such as a DNS lookup or a request, out of the process and return the answer."""

    def emit(self, kind: EffectKind, value: Any, detail: Any = None) -> None:
        """Record a side effect of the process, such as starting a server, at the current time."""


class TerminalContext(Context, Protocol):
    """A context with access to file descriptors, devices and the terminal.

    Attributes:
        background: the program runs as a background job.
        attended: a user watches the output.
        glance: how long the user watches a command that never ends.
    """

    inputs: dict[int, Input]
    outputs: dict[int, Any]
    background: bool
    attended: bool
    glance: int
    is_live: bool

    @property
    def input(self) -> Input:
        """Standard input."""

    @property
    def stdin(self) -> str | None:
        """The rest of standard input; None if more may arrive."""

    @stdin.setter
    def stdin(self, text: str) -> None: ...

    @property
    def is_terminal(self) -> bool:
        """Whether standard input is a terminal."""

    @property
    def on_screen(self) -> bool:
        """Whether standard output is a terminal."""

    @property
    def captures(self) -> bool:
        """Whether standard output is redirected."""

    @property
    def has_screen(self) -> bool:
        """Whether standard output is the lab's terminal, which can show an editor and redraw its screen."""

    @property
    def window(self) -> tuple[int, int]:
        """The terminal's rows and columns."""

    def full_screen(self, request: FullScreen) -> Iterator[str | SavedAs]:
        """Open an editor or pager, and yield the file's content each time the user saves it."""

    def loop(self) -> Callable[[T], T]:
        """Begin a potentially long loop, and return a function to call on each iteration.

        The caller passes the loop's variables through that function.
        """

    def report(self, line: object) -> None:
        """Write a `k8slab:` line to standard error, whatever is redirected."""

    def secret(self, prompt: str) -> str | None:
        """Read a password from the terminal; None if there is no terminal."""

    def device(self, path: str, count: int) -> str:
        """Read bytes from a device such as /dev/urandom."""

    def watched(self, end: int) -> None:
        """Stop a never-ending command at time `end`, when the user stops watching its output."""


class JobContext(TerminalContext, Protocol):
    """A program context that also exposes the shell's internal state, such as jobs and signals.

    `k8slab.programs.shell` documents the members.
    """

    answered: int
    answers: list[Any]
    armed: dict[str, Any]
    ask_outside: Ask | None
    asking_until: int
    changing: bool
    checks: dict[str, tuple[int, str]]
    coming: list[tuple[int, str, str | None]]
    doing: tuple[str, ...]
    effects: list[Effect]
    followers: tuple[tuple[int, str, Any], ...]
    functions: dict[str, Any]
    inherited: list[Job]
    interrupts: list[int]
    job: Any
    jobs: list[Job]
    launcher: int
    limit: int
    line: int
    made: int
    nesting: int
    programs: dict[str, Any]
    readers: tuple[Node, ...]
    repeats: int
    replaced: bool
    root: str
    scripted: bool
    seen: int
    status: int
    steps: int
    successor: tuple[str, ...]
    wakeups: Wakeups | None
    term_at: int | None
    traps: dict[str, Any]
    umask: int

    def join_last_writes(self, is_append: bool) -> None:
        """Record the last two writes, which changed one file at one time, as one. `is_append` describes the last."""

    @property
    def builtins(self) -> dict[str, Any]: ...
    @property
    def children(self) -> list[Job]: ...
    @property
    def tick_of_files(self) -> int: ...
    @property
    def title(self) -> str: ...
    def apart(self) -> AbstractContextManager[None]: ...
    def bounded(self, text: str) -> str: ...
    def capture(self, node: Node) -> str: ...
    def check(self, operator: str, value: str) -> bool: ...
    def denial(self, path: str, making: bool = False) -> str: ...
    def end_job(self, job: Job, number: int) -> None: ...
    def execute(self, node: Node) -> int: ...
    def expect_text(self, length: int) -> None: ...
    def fault(self, text: str, builtin: str = "") -> None: ...
    def held_below(self, top: str) -> int: ...
    def held_on_disk(self) -> int: ...
    def in_path(self, name: str) -> bool: ...
    def install(self, package: str) -> None: ...
    def is_mounted(self, path: str) -> bool: ...
    def last_words(self, state: dict[str, Any], number: int) -> int: ...
    def launch(self, node: Node) -> Job: ...
    def leaving(self, node: Node) -> int: ...
    def memory_at(self, path: str) -> int | None: ...
    def parse_sh(self, line: str) -> Node: ...
    def parsed(self, script: Any) -> Any: ...
    def perform(self, name: str, command: Any, argv: list[str]) -> int: ...
    def printed(self, node: Node) -> str: ...
    def put(self, name: str, value: str) -> None: ...
    def removal_denial(self, path: str) -> str: ...
    def report_refusal(self, argv: list[str], refusal: Refused) -> None: ...
    def room_at(self, path: str) -> int: ...
    def run(self, node: Node) -> Outcome: ...
    def run_sh(self, line: str) -> Outcome: ...
    def signal(self, name: str) -> None: ...
    def tool_fault(self, text: str, tool: str) -> None: ...
