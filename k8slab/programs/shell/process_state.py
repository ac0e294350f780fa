"""State of a running script: time, standard streams, files, and answers to its queries."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, cast

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.runtime import costs
from k8slab.programs.runtime.appended_files import Version, after_write, whole
from k8slab.programs.runtime.budget import Budget, OutOfMemory
from k8slab.programs.runtime.console import (
    CLOSED,
    ERR,
    MAIN,
    NULL,
    OUT,
    SAVED,
    SAVED_AS,
    SCREEN,
    FullScreen,
    Input,
    SavedAs,
    text_input,
)
from k8slab.programs.runtime.crash import Unanswered, mistake
from k8slab.programs.runtime.dialects import ASH
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.filesystem import MARK, Attributes, FileSystem
from k8slab.programs.runtime.host_barrier import unconfined
from k8slab.programs.runtime.identity import ROOT, Identity
from k8slab.programs.runtime.mounts import Mount
from k8slab.programs.runtime.outcome import (
    FOREVER,
    MAX_STEPS,
    MAX_TEXT,
    STEP,
    UNFINISHED,
    Blocked,
    EffectKind,
    Horizon,
    Interrupted,
    Job,
    Pipe,
)
from k8slab.programs.runtime.process_files import USUAL_MASK, Disk, time_of
from k8slab.programs.runtime.queries import Ask, Query, T
from k8slab.programs.runtime.raw_tcp import Conversation
from k8slab.programs.runtime.signals import OWN, PENDING
from k8slab.programs.runtime.system_files import virtual_files
from k8slab.programs.runtime.users import is_furnished

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext
    from k8slab.programs.runtime.wakeups import Wakeups

TERMINAL = -1
"""The pseudo file descriptor for `/dev/tty`."""
BURST = 32
"""The minimum number of simultaneous queries that count as a burst."""
RAPID, RAPID_SERIES, AHEAD_OF_TIME = 50 * MILLISECOND, 100, 5 * SECOND
"""Thresholds for asking queries ahead of time.

After RAPID_SERIES queries less than RAPID apart, those of the next seconds are asked immediately. A loop without
checkpoints would otherwise replay the script from its start for each query.
"""
PIECE = 100
"""The memory overhead of each write to a pipe, in bytes."""
EVENT = 5
"""The cost in steps of delivering one write to a client."""


def _unchanged(state: Any) -> Any:
    return state


class Surroundings(Disk):
    """The process state of a running script: time, standard streams, files and query answers.

    Args:
        env: the environment variables.
        files: file contents by path; the mapping is copied.
        limit: offset (microseconds) up to which to run.
        wall: Unix time in microseconds at offset 0.
        answers: the recorded answers to earlier queries; new answers are appended.
        ask: the function that answers queries, called only for those before `asking_until`.
        asking_until: the present, as an offset; later queries cannot be answered yet.
        programs: the foreground server that each command starts, or None if it cannot be started here.
        checks: names of commands that succeed when the container's own program is ready.
        term_at: offset at which SIGTERM arrives; matters only to scripts with a trap.
        max_steps: the maximum number of commands to run.
        console: standard input as it arrives; without one it is empty.
        raw: whether to record output unchanged instead of line by line.
        outside: the `(offset, path, text)` writes that other processes make while the script runs.
        cwd: the working directory.
        pid: the shell's PID.
        identity: the user and groups that the shell runs as.
        mounts: the volume mounts.
        commands: the installed commands by name, or None for all known commands.
        dialect: the shell dialect (`words.ASH`, DASH or BASH).
        changing: whether other processes may write to the files at any time; `outside` lists their writes up to the
            limit.
        begun: the start of the container or node in Unix microseconds, or 0 if it starts with the script.

    Attributes:
        budget: the steps and memory that all commands of the process share.
        kinds: the `declare` attributes of each variable, as option letters.
        sources: the source text of each function.
        sinks: the files that commands in `>(...)` will read, each with its command and outputs.
        inherited: the background jobs of a subshell's parent shell.
        called: the running functions, the innermost last.
        calls: the line from which each running function was called.
        frames: the call stack of functions and sourced files, each as name, source file and line of the call.
        homes: the file in which each function was defined.
        nesting: the current subshell depth.
        umask: the permission bits that are cleared on new files.
        aliases: the aliases by name.
        image: the container's image, as written in the Pod spec.
    """

    _burst = 0
    rapid = 0
    """The number of queries in rapid succession since the last checkpoint."""
    _asked_at = _ahead_until = -FOREVER
    image = ""
    attended = False
    """True if a user sees the output, even though the input is not a terminal."""
    is_live = False
    """True if the script runs in the lab's terminal, where waits take real time and Ctrl-C works."""
    doing: tuple[str, ...] = ()
    """The arguments of the running command."""
    successor: tuple[str, ...] = ()
    """The command that replaces the shell process at the end of the script."""
    repeats = 0
    """The nesting depth of `while` loops, counted across subshells."""
    captures_within = 0
    """The nesting depth of `$(...)`."""
    glide: Callable[[int], bool] | None = None
    """A function that advances the present to an offset, or returns False if another event comes first."""
    piped: int | None = None
    """The loop depth at which the current pipe writer started. Its reader may exit before a nested loop runs again."""
    sourced = ""
    """The file that is being sourced with `.`, as the script named it."""
    hashed: dict[str, int]
    """The shell's hash table: the commands found so far, and how often each has run."""
    from_file = False
    """True if the shell reads its commands from a file."""
    wakeups: Wakeups | None = None
    """The record of the script's waits, if the caller needs one."""

    def __init__(
        self,
        env: dict[str, str],
        files: dict[str, str],
        limit: int = FOREVER,
        wall: int = 0,
        answers: list[Any] | None = None,
        ask: Ask | None = None,
        asking_until: int = FOREVER,
        programs: dict[str, Any] | None = None,
        checks: dict[str, tuple[int, str]] | None = None,
        term_at: int | None = None,
        max_steps: int = MAX_STEPS,
        console: Input | None = None,
        raw: bool = False,
        outside: Sequence[tuple[int, str, str | None]] = (),
        cwd: str = "/",
        pid: int = 1,
        identity: Identity = ROOT,
        mounts: tuple[Mount, ...] = (),
        commands: Mapping[str, Any] | None = None,
        dialect: str = ASH,
        changing: bool = False,
        begun: int = 0,
    ) -> None:
        self.env: Mapping[str, str] = env
        self.vars: dict[str, str] = dict(env)
        self.arrays: dict[str, dict[Any, str]] = {}
        self.exported = set(env)
        self.readonly: set[str] = set()
        self.kinds: dict[str, str] = {}
        self.limit, self.wall = limit, wall
        self.answers = answers if answers is not None else []
        self.answered = 0
        self.ask_outside, self.asking_until = ask, asking_until
        self.programs, self.checks = programs or {}, checks or {}
        self.term_at, self.max_steps = term_at, max_steps
        self.now = self.status = self.steps = 0
        self.budget = Budget()
        self.options: set[str] = set()
        self.traps: dict[str, Any] = {}
        self.effects: list[tuple[int, str, Any, Any]] = []
        self.grown: dict[str, Version] = {}
        """The latest version of each large file that the script wrote."""
        self.outputs: dict[int, Any] = {1: OUT, 2: ERR}
        self.inputs: dict[int, Input] = {0: console if console is not None else text_input("")}
        self.tty = self.inputs[0]
        """The input of `/dev/tty`, which is unaffected by redirections of standard input."""
        self.partial = {OUT: "", ERR: ""}
        self.raw = raw
        self.changing = changing
        self.coming = sorted(outside, key=time_of)
        self.seen = 0
        self.cwd, self.pid, self.identity, self.mounts = cwd, pid, identity, mounts
        self.commands: Mapping[str, Any] | None = commands
        self.dialect = dialect
        self.files: FileSystem = FileSystem(
            files, mounts, commands, virtual_files(cast("JobContext", self), files), begun or wall
        )
        self.files.user = identity[:2] if identity.uid else None
        if identity.uid and is_furnished(home := env.get("HOME", "")) and not self.files.is_directory(home):
            self.files.put(f"{home}/", "")
            self.files.put(home + MARK, str(Attributes(0o755, identity.uid, identity.gid)))
        self.background = False
        self.functions: dict[str, Any] = {}
        self.sources: dict[str, str] = {}
        self.sinks: list[tuple[str, Any, dict[int, Any]]] = []
        self.called: list[str] = []
        self.calls: list[int] = []
        self.frames: list[tuple[str, str, int]] = []
        self.homes: dict[str, str] = {}
        self.nesting = 0
        self.arguments: list[str] = []
        self.name = "bash" if dialect == "bash" else "sh"
        self.jobs: list[Job] = []
        self.inherited: list[Job] = []
        self.umask = USUAL_MASK
        self.aliases: dict[str, str] = {}
        self.hashed = {}
        self.line = 1
        self.interrupts = console.interrupts() if console is not None else []
        self._catch_up()

    @property
    def title(self) -> str:
        """The command line of the shell itself."""
        own = {ASH: "/bin/sh", "dash": "/bin/sh"}.get(self.dialect, "/bin/bash")
        return f"{own} {self.name}" if self.from_file else own.rpartition("/")[2]

    @property
    def input(self) -> Input:
        """Standard input."""
        if 0 not in self.inputs:
            self.inputs[0] = text_input("")  # Standard input was closed with `<&-`.
        return self.inputs[0]

    @property
    def stdin(self) -> str | None:
        """The unread part of standard input, or None if more may still arrive."""
        return None if self.input.terminal or self.input.waits() else self.input.peek()

    @stdin.setter
    def stdin(self, text: str) -> None:
        self.inputs[0] = text_input(text)

    # -- time -------------------------------------------------------------------------------------------------------

    def sleep(self, delay: int) -> None:
        """Advance the time. Raises Horizon if it passes the limit, and Interrupted on Ctrl-C."""
        cut = self.interrupts[0] if self.interrupts and not self.background else FOREVER
        if self.term_at is not None and not self.background and self.trap is None and self.handler() is not None:
            delay = min(delay, max(0, self.term_at - self.now))  # Only a TERM trap waits for the command to end.
        interrupted = cut <= self.now + delay
        self.now = max(self.now, cut) if interrupted else self.now + delay
        if self.wakeups is not None:
            self.wakeups.add(self.now)
        if self.now > self.limit:
            raise Horizon
        seen = self.seen
        self._catch_up()
        if self.seen > seen and not self.background:
            for _, path, name in self.coming[seen : self.seen]:
                if self.notices(path, name):
                    self.signal(name)
        if interrupted:
            del self.interrupts[0]
            raise Interrupted
        if self.term_at is not None and self.now >= self.term_at and not self.background and self.handler() is not None:
            self.term_at = None
            self.signal("TERM")

    def await_input(self, at: int) -> None:
        """Advance the time to the offset at which input arrives."""
        self.sleep(max(0, at - self.now))

    def await_jobs(self, jobs: Sequence[Job], any_one: bool) -> None:
        """Wait until the end times of background jobs are known. This class knows them from the start."""

    def loop(self) -> Callable[[T], T]:
        """Begin a loop that may run for a long time.

        Each iteration begins with `state = turn(state)`, where `turn` is the returned function and `state` holds the
        loop's own variables, which must not be changed in place. This lets a terminal resume the loop at its last
        iteration.
        """
        return _unchanged

    def notices(self, path: str, name: str | None) -> bool:
        """Return whether an external write is a signal for this shell.

        PID 1 receives only the signals that it traps.
        """
        return path in (PENDING, OWN) and (name in self.traps if self.pid == 1 else path == OWN)

    def _catch_up(self) -> None:
        """Apply the writes that other processes have made up to the current time."""
        while self.seen < len(self.coming) and self.coming[self.seen][0] <= self.now:
            at, path, text = self.coming[self.seen]
            self.seen += 1
            if path != OWN:
                # Appends from before the start may be in the initial files already.
                self.files.put(path, after_write(dict.get(self.files, path, ""), text) if at else whole(text))

    def block(self) -> None:
        """Block forever, or until Ctrl-C."""
        if self.interrupts and not self.background:
            self.sleep(max(0, self.interrupts[0] - self.now))
        raise Blocked

    @property
    def trap(self) -> Any:
        """The action of the SIGTERM trap: a script or a syntax node."""
        return self.traps.get("TERM")

    @trap.setter
    def trap(self, action: Any) -> None:
        if action is None:
            self.traps.pop("TERM", None)
        else:
            self.traps["TERM"] = action

    @property
    def captures(self) -> bool:
        """True if standard output is redirected away from the container's standard output."""
        return self.outputs.get(1) != OUT

    @property
    def children(self) -> list[Job]:
        """The shell's own jobs, and those that earlier scripts started in the same terminal."""
        return [*(job for job in self.inherited if job.start < 0), *self.jobs]

    def handler(self) -> Any:
        """Return the trap that runs on SIGTERM, or None if there is none."""
        return self.traps.get("TERM", self.traps.get("EXIT") if self.dialect == "bash" else None)

    def signal(self, name: str) -> None:
        """Deliver a signal that the script traps."""
        raise NotImplementedError

    def tick(self) -> None:
        """Count a step. Raises Horizon after `max_steps` of them, and OutOfSteps."""
        self.budget.spend(costs.COMMAND if self.now > 10 * STEP * self.steps else costs.BUSY_COMMAND)
        self.steps += 1
        if self.steps > self.max_steps:
            raise Horizon

    # -- outputs ----------------------------------------------------------------------------------------------------

    def write(self, text: str, fd: int = 1) -> None:
        """Write text to a file descriptor, by default standard output."""
        self.pass_on(text, self.outputs.get(fd, NULL))

    def pass_on(self, text: str, target: Any) -> None:
        """Write text to the target of a file descriptor, such as a pipe, a file or the log."""
        self.budget.spend(1 + len(text) // 1024)
        if target is NULL or not text:
            return
        if isinstance(target, Pipe):
            target.size += len(text) + PIECE
            if not self.budget.fits(2 * target.size):  # The reader joins the pieces, which doubles the memory.
                raise OutOfMemory
            target.texts.append((self.now, text))
        elif isinstance(target, Conversation):
            self.budget.check(len(target.sent) + len(text))
            target.sent += text
        elif isinstance(target, tuple):
            self.append_to(target[1], text)
        elif callable(target):
            target(text)
        elif self.raw or target is MAIN:
            self.budget.spend(EVENT + costs.of_keeping(text) + 2 * text.count("\n"))
            self.effects.append((self.now, target, text, None))
        else:
            self.budget.spend(costs.of_keeping(text) + 4 * text.count("\n") + len(self.partial[target]) // 4096)
            *lines, self.partial[target] = (self.partial[target] + text).split("\n")
            self.effects.extend((self.now, "log", line, ERR if target == ERR else None) for line in lines)

    def emit(self, kind: EffectKind, value: Any, detail: Any = None) -> None:
        """Record an effect at the present time."""
        self.effects.append((self.now, kind, value, detail))

    def complain(self, text: str) -> None:
        """Write a line to standard error."""
        self.write(text + "\n", 2)

    def report(self, line: object) -> None:
        """Write a `k8slab:` line to the container's standard error, whatever is redirected."""
        self.flush()
        self.effects.append((self.now, ERR, f"{line}\n", None) if self.raw else (self.now, "log", str(line), ERR))

    prompts = False
    """True if the shell reads commands at a prompt, so error messages have no line numbers."""

    def fault(self, text: str, builtin: str = "") -> None:
        """Print an error message of the shell itself, with the prefix that its dialect uses."""
        name = f"{builtin}: " if builtin else ""
        if self.dialect == "dash":
            place = f"{self.sourced}: " if self.sourced and not builtin else ""
            self.complain(f"{self.name}: {self.line}: {place}{name}{text}")
        elif self.dialect == "bash" and self.prompts and not self.sourced:
            self.complain(f"bash: {name}{text}")
        elif self.dialect == "bash":
            self.complain(f"{self.frames[-1][1] if self.frames else self.name}: line {self.line}: {name}{text}")
        else:
            in_file = self.from_file or self.sourced
            counts = in_file or (builtin and not self.is_terminal)
            place = f"line {self.line if in_file else 0}: " if counts else ""
            file = f"{self.sourced}: " if self.sourced and not builtin else ""
            self.complain(f"{self.name}: {file}{name}{place}{text}")

    def tool_fault(self, text: str, tool: str) -> None:
        """Print an error message of a built-in tool. BusyBox prefixes it with `sh:`."""
        if self.dialect == ASH:
            self.complain(f"sh: {text}")
        else:
            self.fault(text, tool)

    @property
    def on_screen(self) -> bool:
        """True if standard output goes to a terminal."""
        return self.outputs.get(1) == OUT and (self.attended or self.is_terminal)

    @property
    def is_terminal(self) -> bool:
        """True if standard input is a terminal."""
        return self.input.terminal

    @property
    def has_screen(self) -> bool:
        """True if standard output is the lab's terminal, which can show an editor and redraw its screen."""
        if self.captures or self.background or not self.tty.terminal:
            return False
        return any(each.kind == SCREEN and each.at <= self.now for each in self.tty.arrivals)

    @property
    def window(self) -> tuple[int, int]:
        """The terminal's rows and columns."""
        return self.tty.size(self.now)

    def full_screen(self, request: FullScreen) -> Iterator[str | SavedAs]:
        """Show an editor or a pager, and yield each text that the user saves until it is closed."""
        self.emit("screen", request)
        kinds = SAVED, SAVED_AS, CLOSED
        for reply in [each for each in self.tty.arrivals if each.at > self.now and each.kind in kinds]:
            self.await_input(reply.at)
            if reply.kind == CLOSED:
                return
            yield reply.text if reply.kind == SAVED else SavedAs(*reply.text.partition("\0")[::2])
        self.block()

    def flush(self) -> None:
        """Log unfinished lines."""
        for stream, text in self.partial.items():
            if text:
                self.effects.append((self.now, "log", text, UNFINISHED))
                self.partial[stream] = ""

    # -- standard input ---------------------------------------------------------------------------------------------

    def readline(self, fd: int = 0) -> str:
        """Return the next input line with its newline, or "" at the end. Waits for typed input."""
        source = self.inputs.get(fd)
        if source is None:
            return ""
        while (line := source.line()) is None:
            arrival = source.following()
            if arrival is None:
                if source.ending is not None:
                    raise source.ending
                self.block()
            self.await_input(arrival.at)
            source.take(arrival)
            self.budget.spend(2 + len(source.buffer) // 4096)
        self.budget.spend(1 + len(line) // 256)
        return line

    def secret(self, prompt: str) -> str | None:
        """Prompt on the terminal, ignoring redirections, and return the reply; None if there is no terminal."""
        if not self.tty.terminal:
            return None
        self.inputs[TERMINAL], self.outputs[TERMINAL] = self.tty, OUT
        self.write(prompt, TERMINAL)
        typed = self.readline(TERMINAL).removesuffix("\n")
        self.write("\n", TERMINAL)
        del self.inputs[TERMINAL], self.outputs[TERMINAL]
        return typed

    def lines(self) -> Iterator[str]:
        """Yield the lines of standard input as they arrive."""
        while line := self.readline():
            yield line

    def slurp(self) -> str:
        """Read standard input to its end, and return it."""
        if self.input.endless:
            return self._endless()
        known = self.input.known_by()
        if known is not None:
            self.await_input(known)
            text = self.bounded(self.input.rest())
            self.budget.spend(costs.of_reading(text))
            return text
        lines, size = [], 0
        while line := self.readline():
            lines.append(line)
            size += len(line)
            if size > MAX_TEXT:
                self.bounded("".join(lines))
        return "".join(lines)

    def _endless(self) -> str:
        """Return a sample of endless input if the output is a pipe. Otherwise use CPU and block forever."""
        text = self.input.rest()
        if isinstance(self.outputs.get(1), Pipe):
            self.outputs[1].endless = True
            return text
        self.effects.append((self.now, "cpu", 1000, FOREVER))
        self.block()
        return ""

    # -- the world outside ------------------------------------------------------------------------------------------

    def ask(self, query: Query[T]) -> T:
        """Return the answer to a query outside the container. Raises Horizon if it lies in the future."""
        gap, self._asked_at = self.now - self._asked_at, self.now
        # A client that sends many requests at one instant waits for all of them afterwards.
        count = self._burst // 2 if self._burst >= BURST else 1
        self._burst = 1 if gap else self._burst + 1
        if gap:
            self.rapid = self.rapid + count if gap < RAPID * count else 0
        if self.answered == len(self.answers):
            is_future = self.now > max(self.asking_until, self._ahead_until)
            if self.ask_outside is None or (is_future and not self._glides()):
                raise Horizon
            if self.rapid > RAPID_SERIES and self.now <= self.asking_until:
                self._ahead_until = self.now + AHEAD_OF_TIME
            learned = self._answer(query)
            # Answering may have advanced this same script, which then recorded the answer.
            if self.answered == len(self.answers):
                self.answers.append(learned)
        answer = self.answers[self.answered]
        self.answered += 1
        if isinstance(answer, Unanswered):
            raise Unanswered(*answer.args)
        if isinstance(answer, Answer):
            # Half of the server's steps count, because a replay of the script does not ask again.
            self.budget.spend(costs.REQUEST + answer.steps // 2 + len(answer.body) // 256)
            if gap == 0 or self.rapid > RAPID_SERIES:
                self.budget.spend(costs.RAPID_REPLAY if gap else costs.RAPID_REQUEST)
        return answer

    def _glides(self) -> bool:
        """Try to advance the present to this query, and return whether it moved.

        Background jobs and pipe writers that may be cut short do not advance it.
        """
        cut_short = self.background or self.piped not in (None, self.repeats)
        if self.glide is None or cut_short or not self.glide(self.now):
            return False
        self.asking_until = self.now
        return True

    @unconfined
    def _answer(self, query: Query[Any]) -> Any:
        """Ask a query. An exception is returned as an answer, so that replays find each answer in its place."""
        try:
            return self.ask_outside(query) if self.ask_outside else None
        except Exception as error:
            if self.attended and isinstance(error, Horizon):
                raise  # A command on a node waited past its `timeout`.
            return Unanswered(mistake(error))

    def execute(self, node: Any) -> int:
        """Run one syntax node, then store and return its exit status."""
        raise NotImplementedError

    def command(self, argv: list[str]) -> int:
        """Run one command with its arguments, then store and return its exit status."""
        raise NotImplementedError
