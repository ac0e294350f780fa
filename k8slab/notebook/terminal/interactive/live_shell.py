"""The shell of an interactive terminal, which resumes after a wait by replaying logged inputs."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.notebook.terminal.interactive.builtin_commands import BUILTIN_COMMANDS
from k8slab.notebook.terminal.interactive.replay_log import Cursor, Snapshot
from k8slab.notebook.terminal.interactive.waits import Condition, LineRequest, Process, ScreenRequest, Waitable, joined
from k8slab.programs.runtime import costs, node_queries, queries
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.console import ERR, OUT, FullScreen, SavedAs
from k8slab.programs.runtime.crash import Unanswered
from k8slab.programs.runtime.jobs import written
from k8slab.programs.runtime.outcome import FOREVER, KILLED, Blocked, Effect, Horizon, Interrupted, Job, Leave, Pipe
from k8slab.programs.shell import Shell
from k8slab.programs.shell.builtin.table import SHELL_BUILTINS
from k8slab.programs.shell.syntax import Node

if TYPE_CHECKING:
    from k8slab.notebook.terminal.interactive.script import Script

T = TypeVar("T")
SHORT, AHEAD = 100 * MILLISECOND, 2 * SECOND
"""Limits in microseconds for running ahead of the lab's clock.

A delay up to SHORT does not wait for the clock, unless the shell already leads it by AHEAD.

Commands therefore respond immediately, even in a paused lab, and an endless loop does a bounded amount of work in each
poll.
"""
ENDED_JOBS = 32
"""The number of finished jobs that `wait` remembers."""
MAX_GENERATIONS = 4
"""The maximum nesting of background jobs. A fork bomb dies out at this depth."""
_EXITS = ("exit", "logout", "reboot")
_STREAMS = {1: OUT, 2: ERR}


class Wake(NamedTuple):
    """The result of a wait, and the changes that happened during it.

    Attributes:
        result: the wait's result, or the exception that ends it (`Interrupted`, or `Horizon` at a time limit).
        clock: the lab's time, as an offset.
        files: changed files; None for a removed one.
        jobs: the exit codes of finished jobs, by process ID.
        window: the terminal's rows and columns.
    """

    result: Any
    clock: int
    files: dict[str, Any]
    jobs: dict[int, int]
    window: tuple[int, int]


class Wait:
    """A log entry for one wait, with the offset at which `timeout` ends it; `wake` is None until it is over."""

    def __init__(self, waitable: Waitable, limit: int) -> None:
        self.waitable, self.limit = waitable, limit
        self.wake: Wake | None = None


class _Effects(list[Effect]):
    """A list of a shell's side effects, such as output and file writes, that applies each only once."""

    def __init__(self, shell: LiveShell) -> None:
        super().__init__()
        self._shell = shell

    def append(self, effect: Effect) -> None:
        super().append(effect)
        if self._shell.cursor.is_new_effect():
            self._shell.owner.perform(effect)

    def extend(self, effects: Iterable[Effect]) -> None:
        for effect in effects:
            self.append(effect)


class _Loop:
    """A callable that checkpoints each loop iteration.

    The latest checkpoint replaces the log of all earlier iterations.
    """

    def __init__(self, shell: LiveShell) -> None:
        self._shell, self._cursor = shell, shell.cursor
        self._saved: list[Any] = self._cursor.next("loop", list)
        self._start, self._waits = self._cursor.position, shell.owner.waits
        self._resumes = bool(self._saved)

    def __call__(self, state: T) -> T:
        shell, cursor = self._shell, self._cursor
        if self._resumes:
            self._resumes = False
            snapshot, state, cursor.effects, cursor.clock = self._saved
            snapshot.restore(shell)
        elif shell.owner.waits > self._waits and cursor.is_live and cursor.is_at_end and shell.can_resume():
            del cursor.log.entries[self._start :]
            cursor.position, self._waits, shell.budget.steps = self._start, shell.owner.waits, 0
            self._saved[:] = Snapshot.of(shell), state, cursor.effects, cursor.clock
        return state


_BUILTINS = {dialect: {**table, **BUILTIN_COMMANDS} for dialect, table in SHELL_BUILTINS.items()}


class LiveShell(Shell):
    """A shell for interactive terminals that can be replayed from a log. `owner` is its `Script`."""

    owner: Script
    cursor: Cursor
    is_live = attended = True
    skips = False
    _window = (24, 80)
    generation = 0
    """The nesting depth of this shell in background jobs."""

    def rewind(self, start: Snapshot, cursor: Cursor) -> None:
        """Reset the shell to a snapshot, so that its script can be replayed from the log at `cursor`."""
        start.restore(self)
        self.cursor, self.effects = cursor, _Effects(self)

    # -- the log ----------------------------------------------------------------------------------------------------

    @contextmanager
    def _branch(self, is_pipeline: bool = False) -> Iterator[None]:
        parent = self.cursor
        self.cursor = parent.child(is_pipeline)
        try:
            yield
        except Horizon:
            parent.is_suspended |= self.now <= self.limit and not parent.is_pipeline
            raise
        finally:
            self.cursor = parent

    @contextmanager
    def apart(self) -> Iterator[None]:
        """Run the `with` block as a subshell that has its own replay log."""
        with self._branch(), super().apart():
            yield

    def pipeline(self, nodes: tuple[Node, ...]) -> list[int]:
        """Run a pipeline; one that would never end waits for Ctrl-C."""
        try:
            with self._branch(is_pipeline=True):
                return super().pipeline(nodes)
        except Blocked:
            self.block()
            raise

    def loop(self) -> Callable[[T], T]:
        """Return a callback that checkpoints the shell's state at each iteration of a loop."""
        return _Loop(self)

    def can_resume(self) -> bool:
        """Return whether a snapshot can capture all state, which requires that no pipe or connection is open."""
        outputs = all(isinstance(target, str | tuple) for target in self.outputs.values())
        return outputs and all(getattr(source, "ending", True) is None for source in self.inputs.values())

    def tick(self) -> None:
        """Count one executed command towards the script's CPU throttling and the step limit."""
        self.owner.work += 1
        super().tick()

    # -- waiting ----------------------------------------------------------------------------------------------------

    def _wait(self, create: Callable[[], Waitable]) -> Any:
        """Wait for an event and return its result, or raise Horizon to suspend the script until then.

        Raises Interrupted at Ctrl-C.
        """
        cursor = self.cursor
        wait = cursor.next("wait", lambda: Wait(create(), self.limit))
        if wait.wake is None and cursor.is_live:
            wait.wake = self.owner.wake(wait)
        if wait.wake is None:
            cursor.is_suspended = True
            raise Horizon
        self.owner.waits += 1
        self.owner.work += 1
        result, cursor.clock, files, jobs, window = wait.wake
        # A typed line starts at the lab's time, so that the shell does not get further ahead with each command.
        self.now = cursor.clock if isinstance(wait.waitable, LineRequest) else max(self.now, cursor.clock)
        self._window = window
        for path, text in files.items():
            self.files.put(path, text)
        for job in (*self.jobs, *self.inherited):
            if job.pid in jobs:
                job.end, job.code = 0, jobs[job.pid]
        if result is Horizon:
            self.now = self.limit + 1
        if result is Horizon or result is Interrupted:
            raise result
        return result

    def sleep(self, delay: int) -> None:
        """Advance the shell's time, and wait for the lab's clock if the delay is noticeable."""
        end = self.now + delay
        if delay > SHORT or end > self.cursor.clock + AHEAD:
            due = self.owner.started + (end if delay > SHORT else end - AHEAD + SHORT)
            clock = self.owner.console.clock
            if self.owner.started + self.limit < due:
                self.block()
            self._wait(lambda: Condition(lambda: clock.now >= due))
        self.now = max(self.now, end)
        if self.now > self.limit:
            raise Horizon

    def await_input(self, at: int) -> None:
        """Advance the shell's clock to the time `at` when input arrives from a pipe."""
        self.now = max(self.now, at)
        self.cursor.clock = max(self.cursor.clock, at)

    def block(self) -> None:
        """Wait for Ctrl-C. An endless writer such as `yes` stops instead, so that its reader can run."""
        target = self.outputs.get(1)
        if isinstance(target, Pipe) and target.endless:
            raise Blocked
        self._wait(lambda: Condition(bool))

    # -- the user ---------------------------------------------------------------------------------------------------

    @property
    def builtins(self) -> dict[str, Any]:
        """The builtin commands, with those that only a terminal has."""
        return _BUILTINS[self.dialect]

    @property
    def window(self) -> tuple[int, int]:
        """The terminal's rows and columns at the end of the last wait."""
        return self._window

    @property
    def has_screen(self) -> bool:
        """True if standard output is the terminal and this shell is in the foreground."""
        return self.owner.has_screen and not self.captures

    def readline(self, fd: int = 0) -> str:
        """Return the next line of an input; "" at its end."""
        source = self.inputs.get(fd)
        if source is self.tty and source.terminal and source.line_waits():
            line: str = self._wait(lambda: LineRequest(partial(self.owner.copy_shell, Snapshot.of(self))))
            source.back(line)
            source.ended = not line
        try:
            return super().readline(fd)
        except Horizon:
            self.cursor.is_suspended |= self.now <= self.limit
            raise

    def full_screen(self, request: FullScreen) -> Iterator[str | SavedAs]:
        """Show an editor or a pager, and yield each text that the user saves until it is closed."""
        opened = self.cursor.next("screen", lambda: ScreenRequest(request))

        def with_current_files() -> ScreenRequest:
            opened.shell = partial(self.owner.copy_shell, Snapshot.of(self))
            return opened

        while (text := self._wait(with_current_files)) is not None:
            yield text

    def note_command(self, text: str) -> None:
        """Give a command at the prompt access to the real files and URLs that the user typed in it."""
        if self.prompts:
            self.cursor.next("command", lambda: self.owner.begin_command(text))

    def entered(self, node: Node) -> None:
        """Run a typed command. As in an interactive bash, an error in it does not end the shell."""
        if not self.prompts:
            super().entered(node)
            return
        held = self.loops, self.repeats, self.readers, self.piped
        ended = [job for job in self.jobs if job.end <= self.now][:-ENDED_JOBS]
        self.jobs[:] = [job for job in self.jobs if job not in ended]
        self.detached = tuple(job.pid for job in self.jobs)
        self.budget.steps, self.doing = 0, ()
        try:
            self.execute(node)
        except Leave as leave:
            if self.replaced or "e" in self.options or (self.doing and self.doing[0] in _EXITS):
                raise
            self.status = leave.args[0]
        except (OverBudget, RecursionError) as error:
            self.report(error if isinstance(error, OverBudget) else "bash: commands are nested too deeply")
            self.status = KILLED
        finally:
            self.loops, self.repeats, self.readers, self.piped = held
        self.budget.steps = 0

    # -- the world outside ------------------------------------------------------------------------------------------

    def ask(self, query: Any) -> Any:
        """Return the response to a query. The query is sent only in the first run that reaches it."""
        answer: Any
        if isinstance(query, queries.Kubectl):
            if not self.cursor.next("settled", self.owner.console.is_settled):
                self._wait(lambda: Condition(self.owner.console.is_settled))
            start = partial(self.owner.start_kubectl, query.words, query.stdin, isinstance(query, queries.Helm))
            code, output = self._attend(start, streams_at_once=False)
            answer = (code, *joined(output), 0) + (((), output) if type(query) is queries.Kubectl else ())
        elif isinstance(query, node_queries.Login):
            code, output = self._attend(partial(self.owner.start_login, query), query.streams)
            answer = code, *joined(output)
        else:
            answer = self.cursor.next(type(query).__name__, lambda: self._answer(query))
            self.budget.spend(costs.REQUEST)
        if isinstance(answer, Unanswered):
            raise Unanswered(*answer.args)
        return answer

    def _attend(self, start: Callable[[], Process], streams_at_once: bool) -> tuple[int, list[tuple[str, str]]]:
        """Start a process and pass on its output until it ends; return its exit code and the rest of its output."""
        process = self.cursor.next("process", start)
        turn = self.loop()
        while True:
            turn(None)
            code, output = self._wait(lambda: process)
            if code is not None and not streams_at_once:
                return code, output
            for stream, text in output:
                self.write(text, 1 if stream == OUT else 2)
            if code is not None:
                return code, []

    def direct_sinks(self) -> dict[str, Any]:
        """Return callbacks, by stream, that send a child process's output straight to the script's streams."""
        targets = {stream: self.outputs.get(fd) for fd, stream in _STREAMS.items()}
        return {stream: partial(self._relay, target) for stream, target in targets.items() if target in (OUT, ERR)}

    def _relay(self, target: str, stream: str, text: str) -> None:
        self.owner.write(target, text)

    # -- jobs -------------------------------------------------------------------------------------------------------

    def launch(self, node: Node) -> Job:
        """Start a background job.

        A job that shares a pipe or a program's memory with this shell runs to completion now.
        """
        number = max((job.number for job in self.children if job.end > self.now), default=0) + 1
        job = Job(self.new_pid(), written(node), self.now, number)
        self.generation += 1
        try:
            if self.generation > MAX_GENERATIONS or not self._start_job(job, node):
                self.fault("fork: Resource temporarily unavailable")
                job.end, job.code = 0, 1
        finally:
            self.generation -= 1
        self.jobs.append(job)
        return job

    def _start_job(self, job: Job, node: Node) -> bool:
        if node[0] == "callback" or not self.can_resume():
            with self.apart():
                job.code = self.leaving(node)
            job.end = 0
            return True
        if self.prompts:
            self.complain(f"[{job.number}] {job.pid}")
        is_started = self.cursor.next("job", lambda: self.owner.start_job(job.pid, node))
        self._wait(lambda: Condition(lambda: True))  # Pick up the files that the job has created.
        return is_started

    def end_job(self, job: Job, number: int) -> None:
        """End a background job with a signal."""
        self.cursor.next("kill", lambda: self.owner.kill_job(job.pid, number))
        job.end, job.code = 0, 128 + number

    def await_jobs(self, jobs: Sequence[Job], any_one: bool) -> None:
        """Wait until all of the jobs have ended, or any one."""
        running = [job.pid for job in jobs if job.end >= FOREVER]
        if running and not (any_one and len(running) < len(jobs)):
            enough = any if any_one else all
            self._wait(lambda: Condition(lambda: enough(self.owner.job_code(pid) is not None for pid in running)))
