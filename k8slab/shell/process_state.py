"""State of a running script: time, standard streams, files, and answers to its queries."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, cast

from k8slab.runtime import costs
from k8slab.runtime.appended_files import Version, whole
from k8slab.runtime.budget import Budget, OutOfMemory
from k8slab.runtime.console import CLOSED, ERR, MAIN, NULL, OUT, SAVED, SCREEN, FullScreen, Input, text_input
from k8slab.runtime.crash import Unanswered, mistake
from k8slab.runtime.dialects import ASH
from k8slab.runtime.exchange import Answer
from k8slab.runtime.filesystem import MARK, Attributes, FileSystem
from k8slab.runtime.host_barrier import unconfined
from k8slab.runtime.identity import ROOT, Identity
from k8slab.runtime.mounts import Mount
from k8slab.runtime.outcome import (
    FOREVER,
    MAX_STEPS,
    MAX_TEXT,
    STEP,
    Blocked,
    EffectKind,
    Horizon,
    Interrupted,
    Job,
    Pipe,
)
from k8slab.runtime.process_files import USUAL_MASK, Disk, time_of
from k8slab.runtime.queries import Ask, Query, T
from k8slab.runtime.raw_tcp import Conversation
from k8slab.runtime.signals import OWN, PENDING
from k8slab.runtime.system_files import virtual_files
from k8slab.runtime.users import is_furnished
from k8slab.sim.clock import MILLISECOND, SECOND

if TYPE_CHECKING:
    from k8slab.runtime.context import JobContext

TERMINAL = -1
"""In place of a descriptor: `/dev/tty`."""
BURST = 32
"""The number of questions at one instant from which they count as a series."""
RAPID, RAPID_SERIES, AHEAD_OF_TIME = 50 * MILLISECOND, 100, 5 * SECOND
"""After RAPID_SERIES questions that are less than RAPID apart, those of the next seconds are asked at once. A loop
without checkpoints would otherwise run again from the start of the script for each question."""
PIECE = 100
"""Bytes that each write into a pipe takes besides its text."""
EVENT = 5
"""Steps to deliver one write to a client."""


def _unchanged(state: Any) -> Any:
    return state


class Surroundings(Disk):
    """What a running script has around it: time, standard input and outputs, files, answers from outside.

    Args:
        env: environment.
        files: path to content; copied.
        limit: offset (microseconds) up to which to run.
        wall: Unix time in microseconds at offset 0.
        answers: what was learned from outside so far; grows.
        ask: bound function that answers queries, called only for those before `asking_until`.
        asking_until: the present, as an offset: later questions cannot be answered yet.
        programs: name of a command to the program that it starts (a server in the foreground); None: one that cannot be
            started here.
        checks: names of commands that succeed when the container's own program is ready.
        term_at: offset at which SIGTERM arrives; matters only to scripts with a trap.
        max_steps: how many commands to run at most.
        console: standard input as it arrives; without one it is empty.
        raw: keep what is written as it is, instead of by lines.
        outside: `(offset, path, text)` that others write into the file system while the script runs.
        cwd: the working directory.
        pid: the shell's own process number.
        identity: as whom it runs.
        mounts: where volumes are.
        commands: what is installed, by name; None: everything that is known.
        dialect: which shell it is (`words.ASH`, DASH, BASH).
        changing: others may write into its files at any time; `outside` tells of it up to the limit.
        begun: when its container or machine started, in microseconds since 1970; 0: with it.

    Attributes:
        budget: the steps and memory that all commands of the process share.
        kinds: what `declare` said of variables, by its letters.
        sources: the text of functions.
        sinks: files that commands in `>(...)` will read, with these and their outputs.
        inherited: what runs in the background of the shell around a subshell.
        called: the functions that run, the innermost last.
        calls: the lines from which they were called.
        frames: these and the files that `.` reads: name, the file in which that stands, the line of the call.
        homes: the file in which each function was defined.
        nesting: in how many subshells one is.
        umask: who may do nothing with new files.
        aliases: what names stand for at a prompt.
        image: the container's, as the Pod names it.
    """

    _burst = 0
    rapid = 0
    """Questions in rapid succession since the last checkpoint."""
    _asked_at = _ahead_until = -FOREVER
    image = ""
    attended = False
    """Whether somebody looks at what its commands print, though nobody types."""
    is_live = False
    """Whether it runs in the lab's terminal, where waiting takes real time and the user can press Ctrl-C."""
    doing: tuple[str, ...] = ()
    """The command that runs."""
    successor: tuple[str, ...] = ()
    """The command for which the process' shell leaves its place at the end."""
    repeats = 0
    """In how many `while` loops one is, whatever subshells are between."""
    captures_within = 0
    """In how many `$(...)` one is."""
    glide: Callable[[int], bool] | None = None
    """Moves the present on to an offset; False where something else happens before."""
    piped: int | None = None
    """In how many `while` loops a command began whose output another one reads: that may end before any more turns."""
    sourced = ""
    """The file that it reads with `.`, as that was named."""
    hashed: dict[str, int]
    """Commands that it has found, and how often it has run them."""
    from_file = False
    """The shell reads its commands from a file."""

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
        """The last version of each longer file that it wrote."""
        self.outputs: dict[int, Any] = {1: OUT, 2: ERR}
        self.inputs: dict[int, Input] = {0: console if console is not None else text_input("")}
        self.tty = self.inputs[0]
        """What `/dev/tty` reads, wherever standard input comes from."""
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
            self.inputs[0] = text_input("")  # somebody has closed it: `<&-`
        return self.inputs[0]

    @property
    def stdin(self) -> str | None:
        """What is left of standard input, where all of it is there; None where somebody may still write."""
        return None if self.input.terminal or self.input.waits() else self.input.peek()

    @stdin.setter
    def stdin(self, text: str) -> None:
        self.inputs[0] = text_input(text)

    # -- time -------------------------------------------------------------------------------------------------------

    def sleep(self, delay: int) -> None:
        """Let time pass. Raises Horizon where that is beyond the limit, Interrupted at Ctrl-C."""
        cut = self.interrupts[0] if self.interrupts and not self.background else FOREVER
        if self.term_at is not None and not self.background and self.trap is None and self.handler() is not None:
            delay = min(delay, max(0, self.term_at - self.now))  # only a trap for TERM waits for the command to end
        interrupted = cut <= self.now + delay
        self.now = max(self.now, cut) if interrupted else self.now + delay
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
        """Let time pass until the offset at which input arrives."""
        self.sleep(max(0, at - self.now))

    def await_jobs(self, jobs: Sequence[Job], any_one: bool) -> None:
        """Wait until the ends of background jobs are known. Here they are known from their start."""

    def loop(self) -> Callable[[T], T]:
        """Begin a loop that may run for a long time.

        Each turn begins with `state = turn(state)`, where `turn` is the result and `state` holds the loop's own
        variables, which must not be changed in place. A terminal resumes the loop at its last turn that way.
        """
        return _unchanged

    def notices(self, path: str, name: str | None) -> bool:
        """Whether what others write is a signal for this shell; a container's first process has only those it traps."""
        return path in (PENDING, OWN) and (name in self.traps if self.pid == 1 else path == OWN)

    def _catch_up(self) -> None:
        """What others have written by now is there."""
        while self.seen < len(self.coming) and self.coming[self.seen][0] <= self.now:
            _, path, text = self.coming[self.seen]
            self.seen += 1
            if path != OWN:
                self.files.put(path, whole(text))

    def block(self) -> None:
        """Stay in the foreground for ever, or until Ctrl-C."""
        if self.interrupts and not self.background:
            self.sleep(max(0, self.interrupts[0] - self.now))
        raise Blocked

    @property
    def trap(self) -> Any:
        """What is done at SIGTERM: a script, or a node."""
        return self.traps.get("TERM")

    @trap.setter
    def trap(self, action: Any) -> None:
        if action is None:
            self.traps.pop("TERM", None)
        else:
            self.traps["TERM"] = action

    @property
    def captures(self) -> bool:
        """Whether standard output goes elsewhere than to the container's."""
        return self.outputs.get(1) != OUT

    @property
    def children(self) -> list[Job]:
        """The shell's own jobs, with those of earlier scripts in the same terminal, which began before its time."""
        return [*(job for job in self.inherited if job.start < 0), *self.jobs]

    def handler(self) -> Any:
        """What the script does at SIGTERM; None: nothing."""
        return self.traps.get("TERM", self.traps.get("EXIT") if self.dialect == "bash" else None)

    def signal(self, name: str) -> None:
        """A signal arrives that the script handles."""
        raise NotImplementedError

    def tick(self) -> None:
        """Count a step. Raises Horizon after `max_steps` of them, and OutOfSteps."""
        self.budget.spend(costs.COMMAND if self.now > 10 * STEP * self.steps else costs.BUSY_COMMAND)
        self.steps += 1
        if self.steps > self.max_steps:
            raise Horizon

    # -- outputs ----------------------------------------------------------------------------------------------------

    def write(self, text: str, fd: int = 1) -> None:
        """Standard output: to whoever reads it, a file, or the log."""
        self.pass_on(text, self.outputs.get(fd, NULL))

    def pass_on(self, text: str, target: Any) -> None:
        """Write to what a descriptor leads to."""
        self.budget.spend(1 + len(text) // 1024)
        if target is NULL or not text:
            return
        if isinstance(target, Pipe):
            target.size += len(text) + PIECE
            if not self.budget.fits(2 * target.size):  # The reader joins the pieces.
                raise OutOfMemory
            target.texts.append((self.now, text))
        elif isinstance(target, Conversation):
            self.budget.check(len(target.sent) + len(text))
            target.sent += text
        elif isinstance(target, tuple):
            self.store(target[1], self.files.get(target[1], "") + text)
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
        """A line on standard error."""
        self.write(text + "\n", 2)

    def report(self, line: object) -> None:
        """Write a `k8slab:` line to the container's standard error, whatever is redirected."""
        self.flush()
        self.effects.append((self.now, ERR, f"{line}\n", None) if self.raw else (self.now, "log", str(line), ERR))

    prompts = False
    """It reads its commands at a prompt, where lines have no numbers."""

    def fault(self, text: str, builtin: str = "") -> None:
        """A complaint of the shell itself, as each shell begins it."""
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
        """A complaint of a tool that is a part of the shell; busybox begins it with the shell's own name."""
        if self.dialect == ASH:
            self.complain(f"sh: {text}")
        else:
            self.fault(text, tool)

    @property
    def on_screen(self) -> bool:
        """Whether standard output goes to a terminal."""
        return self.outputs.get(1) == OUT and (self.attended or self.is_terminal)

    @property
    def is_terminal(self) -> bool:
        """Whether somebody types."""
        return self.input.terminal

    @property
    def has_screen(self) -> bool:
        """Whether standard output is the lab's terminal, which can show an editor and redraw its screen."""
        if self.captures or self.background or not self.tty.terminal:
            return False
        return any(each.kind == SCREEN and each.at <= self.now for each in self.tty.arrivals)

    @property
    def window(self) -> tuple[int, int]:
        """The terminal's rows and columns."""
        return self.tty.size(self.now)

    def full_screen(self, request: FullScreen) -> Iterator[str]:
        """Show an editor or a pager, and yield each text that the user saves until it is closed."""
        self.emit("screen", request)
        for reply in [each for each in self.tty.arrivals if each.at > self.now and each.kind in (SAVED, CLOSED)]:
            self.await_input(reply.at)
            if reply.kind == CLOSED:
                return
            yield reply.text
        self.block()

    def flush(self) -> None:
        """Log unfinished lines."""
        for stream, text in self.partial.items():
            if text:
                self.effects.append((self.now, "log", text, None))
                self.partial[stream] = ""

    # -- standard input ---------------------------------------------------------------------------------------------

    def readline(self, fd: int = 0) -> str:
        """The next line of standard input with its newline, "" at its end; waits for what is typed."""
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
        """What whoever sits at the terminal types after a prompt, wherever inputs and outputs go; None: nobody does."""
        if not self.tty.terminal:
            return None
        self.inputs[TERMINAL], self.outputs[TERMINAL] = self.tty, OUT
        self.write(prompt, TERMINAL)
        typed = self.readline(TERMINAL).removesuffix("\n")
        self.write("\n", TERMINAL)
        del self.inputs[TERMINAL], self.outputs[TERMINAL]
        return typed

    def lines(self) -> Iterator[str]:
        """The lines of standard input, each when it comes."""
        while line := self.readline():
            yield line

    def slurp(self) -> str:
        """All of standard input up to its end."""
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
        """Some of what never ends, for one who passes it on; who wants all of it reads for ever."""
        text = self.input.rest()
        if isinstance(self.outputs.get(1), Pipe):
            self.outputs[1].endless = True
            return text
        self.effects.append((self.now, "cpu", 1000, FOREVER))
        self.block()
        return ""

    # -- the world outside ------------------------------------------------------------------------------------------

    def ask(self, query: Query[T]) -> T:
        """Learn something from outside the container. Raises Horizon where only the future can tell."""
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
            if self.answered == len(self.answers):  # who was asked may have run this very script on, to look at it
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
        """Whether the present moves on to this question; what runs beside others does not take it along."""
        cut_short = self.background or self.piped not in (None, self.repeats)
        if self.glide is None or cut_short or not self.glide(self.now):
            return False
        self.asking_until = self.now
        return True

    @unconfined
    def _answer(self, query: Query[Any]) -> Any:
        """What the world outside says. A mistake there is kept, too: other runs find each answer in its place."""
        try:
            return self.ask_outside(query) if self.ask_outside else None
        except Exception as error:
            return Unanswered(mistake(error))

    def execute(self, node: Any) -> int:
        """Run one node; returns and keeps its status."""
        raise NotImplementedError

    def command(self, argv: list[str]) -> int:
        """Run one command with its arguments; returns and keeps its status."""
        raise NotImplementedError
