"""A login, a remote command or a background job on a node, run step by step."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.user_actions import Origin, UserAction
from k8slab.engine.cluster.machine import MachineHandle
from k8slab.notebook.terminal.caller import host_network
from k8slab.notebook.terminal.files.hints import FileHints
from k8slab.notebook.terminal.files.record import has_copy
from k8slab.notebook.terminal.host_disk import HostDisk, is_beside_notebook
from k8slab.notebook.terminal.interactive.kubectl_process import KubectlProcess
from k8slab.notebook.terminal.interactive.live_shell import LiveShell, Wait, Wake
from k8slab.notebook.terminal.interactive.replay_log import Cursor, Diverged, Log, Snapshot
from k8slab.notebook.terminal.interactive.waits import Console, LineRequest, Process, ScreenRequest
from k8slab.notebook.terminal.node_access import UNREACHABLE, NodeAccess, login_error
from k8slab.notebook.terminal.running_command import new_command, program_of
from k8slab.notebook.terminal.shell_state import TABLES
from k8slab.notebook.terminal.ssh import with_logins
from k8slab.notebook.terminal.typed_paths import in_script
from k8slab.notebook.terminal.typed_urls import TypedNames
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.console import ERR, OUT, Input, text_input
from k8slab.programs.runtime.dialects import BASH
from k8slab.programs.runtime.host_barrier import unconfined
from k8slab.programs.runtime.outcome import FOREVER, KILLED, Effect, Horizon, Interrupted
from k8slab.programs.runtime.packages import commands_of, packages_of
from k8slab.programs.runtime.queries import Query
from k8slab.programs.shell import Shell
from k8slab.programs.shell.commandline import command_node
from k8slab.programs.shell.interactive import interact
from k8slab.programs.shell.syntax import Node, script

MAX_JOBS, MAX_LOGINS = 50, 10
"""The maximum number of background jobs in one terminal, and the maximum nesting of logins."""
CHEAP, REST = 300, 200
"""Throttling: after more than CHEAP commands and waits, a script pauses REST microseconds for each.

A long pipeline has no checkpoints, and replaying it in every frame would leave no CPU time for the lab.
"""
PROFILE = "export SHELL=/bin/bash SHLVL=1 TERM=xterm-256color; alias k=kubectl; [ ! -f ~/.bashrc ] || . ~/.bashrc"
DIVERGED = "k8slab: the shell was restarted because the commands of a pipeline changed each other's files.\n"


class _Frozen:
    """A file that is computed when it is first read, such as a log. A replay reads the same text."""

    def __init__(self, source: object) -> None:
        self._source = source

    def __str__(self) -> str:
        self._source = text = str(self._source)
        return text


class Script(Process):
    """A resumable shell process on a node: a login, a remote command or a background job.

    Args:
        console: the script's terminal.
        node: the node's name.
        program: the parsed script; None reads commands at a prompt.
        stdin: the standard input; None is the keyboard.

    Attributes:
        action: the record of the command that started it, if it is a background job.
        has_screen: whether it may open an editor or redraw the screen.
        host: the real files that the user typed in the current command.
        started: the lab time from which its shell counts.
        waits, work: the number of waits, and of waits plus commands, in the current run.
    """

    action: UserAction | None = None
    shell: LiveShell
    waits: int
    work: int

    def __init__(self, console: Console, node: str, program: Node | None = None, stdin: str | None = None) -> None:
        super().__init__()
        self.console, self.node, self._program = console, node, program
        self.access: NodeAccess = NodeAccess(MachineHandle(console.cluster, node), console.lab)
        self.has_screen, self.depth = True, 0
        self.started, self._wall = console.clock.now, console.clock.unix_us
        self.waits = self.work = self._rests_until = 0
        self.host: HostDisk | None = None
        self._typed_lines, self._typed_names = list[str](), TypedNames()
        self._log = Log()
        self._pending: list[Wait] = []
        self._children: list[Process] = []
        self._jobs: dict[int, Script] = {}
        self._writes: dict[str, Any] = {}
        self._on_disk: set[str] = set()
        self._written: set[str] = set()
        self._is_interrupted = False
        self.shell = self._new_shell(LiveShell, self._read_disk())
        self.shell.owner, self.shell._window = self, console.window
        self.shell.tty = self.shell.inputs[0] = Input([], True) if stdin is None else text_input(stdin)
        self._start = Snapshot.of(self.shell)

    def _new_shell(self, kind: Any, files: dict[str, Any]) -> Any:
        shell = kind(
            self.access.environment(), files, wall=self._wall, ask=self._answer, max_steps=FOREVER, raw=True,
            cwd="/root", pid=2190, commands=commands_of(packages_of("machine")), dialect=BASH,
            begun=self.console.clock.epoch,
        )  # fmt: skip
        shell.scripted = True
        return shell

    def inherit(self, earlier: Script) -> None:
        """Take over the variables, aliases, functions and directory of an earlier login, before the first step."""
        for name in TABLES:
            getattr(self.shell, name).update(getattr(earlier.shell, name))
        if self.shell.files.is_directory(earlier.shell.cwd):
            self.shell.cwd = earlier.shell.cwd
        self.shell.vars["PWD"] = self.shell.cwd
        self._start = Snapshot.of(self.shell)

    def copy_shell(self, snapshot: Snapshot) -> Shell:
        """Return a non-interactive shell restored from a snapshot, for a program that outlives a replay."""
        shell: Shell = self._new_shell(Shell, {})
        snapshot._replace(inputs={}).restore(shell)
        shell.outputs, shell.max_steps = {1: OUT, 2: ERR}, shell.steps + 20_000
        return shell

    # -- running ----------------------------------------------------------------------------------------------------

    @unconfined
    def step(self) -> None:
        """Resume the script if an event that it is waiting for has occurred."""
        if self.code is not None:
            return
        if login_error(self.console.lab, self.node):
            self.kill(UNREACHABLE, f"\nConnection to {self.node} closed by remote host.\n" * self.has_screen)
            return
        for wait in self._pending:
            wait.waitable.step()
        if not self._pending or self._is_interrupted or any(map(self._is_due, self._pending)):
            self._run()

    def _is_due(self, wait: Wait) -> bool:
        if self.console.clock.now < self._rests_until and wait.waitable.request() is None:
            return False
        return wait.waitable.is_ready() or self.console.clock.now - self.started >= wait.limit

    def _run(self) -> None:
        self._pending, self.waits, self.work = [], 0, 0
        self.shell.rewind(self._start, Cursor(self._log, clock=self._start.attributes["now"]))
        try:
            outcome = self.shell.run(self._program or ("callback", self._prompt))
        except Diverged:
            self._log, self._pending = Log(), []
            if self._program is not None:
                self.kill(KILLED, DIVERGED)
                return
            self.write(ERR, DIVERGED)
            self._run()
            return
        finally:
            self._flush()
        awaited = [wait.waitable for wait in self._pending]
        for child in [each for each in self._children if each not in awaited]:
            self._children.remove(child)
            child.kill()
        self._rests_until = self.console.clock.now + (self.work * REST if self.work > CHEAP else 0)
        if outcome.exit_at is not None or not self._pending:
            is_remote = self._program is None and self.depth > 0
            code = KILLED if outcome.exit_at is None else outcome.code
            self.kill(code, f"Connection to {self.node} closed.\n" * is_remote)

    def _prompt(self) -> None:
        self.shell.options.add("expand_aliases")
        self.shell.status = interact(self.shell, BASH, script(PROFILE, BASH))

    @unconfined
    def begin_command(self, command: str) -> None:
        """Record a command that was entered at the prompt, and give it access to the files that it names."""
        typed, self._typed_lines = "".join(self._typed_lines), []
        # A script can make the prompt read from a file, so the command must be what came from the keyboard.
        is_typed = f"\n{typed}".endswith(f"\n{command}")
        if command.strip():
            details = new_command(self.console.lab, command.strip(), self.node)
            details.directory, details.is_typed = self.shell.cwd, is_typed
            gate = self.console.cluster.gate
            self.console.begin(gate.new_action(Origin.TERMINAL, program_of(command), details), self)
        self._grant(command if is_typed else "")

    def _grant(self, command: str) -> None:
        """Give access to the real files and URLs that a command names, and end that of the previous command."""
        self.access.network = host_network(self.console.lab, self._typed_names.urls_in(command))
        paths = in_script(command, self._typed_names.aliases)
        lab = self.console.lab
        readable = [] if has_copy(lab) else list(filter(is_beside_notebook, paths.readable))
        self.host = HostDisk(readable, unrestricted=paths.unrestricted) if readable else None
        self.access.typed_files = self.host
        if self.console.is_helpful and self.node == next(iter(lab.cluster.kubelets)):
            self.console.file_hints = FileHints(lab, command, "terminal", self.shell.cwd)

    @unconfined
    def wake(self, wait: Wait) -> Wake | None:
        """Return the result of a shell's wait if it is over; otherwise mark it pending and return None."""
        self._flush()
        now = self.console.clock.now - self.started
        result: Any
        if self._is_interrupted:
            self._is_interrupted, result = False, Interrupted
        elif wait.waitable.is_ready():
            result = wait.waitable.take()
            if isinstance(wait.waitable, LineRequest) and wait.waitable.is_typed:
                self._typed_lines.append(result)
        elif now >= wait.limit:
            result = Horizon
        else:
            self._pending.append(wait)
            return None
        codes = {job.pid: self.job_code(job.pid) for job in (*self.shell.jobs, *self.shell.inherited)}
        ended = {pid: code for pid, code in codes.items() if code is not None}
        is_streaming = isinstance(wait.waitable, Process) and wait.waitable.code is None
        return Wake(result, now, {} if is_streaming else self._changed_files(), ended, self.console.window)

    def request(self) -> LineRequest | ScreenRequest | None:
        """Return the foreground command's pending request for user input, or None."""
        return next(filter(None, (wait.waitable.request() for wait in self._pending)), None)

    def reader(self) -> Script | None:
        """Return the script that is reading a line: this one, or a login on another node. None if there is none."""
        awaited = self._pending[0].waitable if self._pending else None
        return self if isinstance(awaited, LineRequest) else awaited.reader() if isinstance(awaited, Script) else None

    @property
    def is_idle(self) -> bool:
        """Whether the script waits for nothing but the user, with no time limit."""
        for wait in self._pending:
            awaited = wait.waitable
            is_idle = awaited.is_idle if isinstance(awaited, Script) else awaited.request() is awaited
            if not is_idle or wait.limit < FOREVER:
                return False
        return True

    def interrupt(self) -> bool:
        """Pass Ctrl-C to the foreground command. A script without a prompt is killed by its parent instead."""
        if any(wait.waitable.interrupt() for wait in self._pending):
            return True
        self._is_interrupted = self._program is None
        return self._is_interrupted

    def kill(self, code: int = KILLED, message: str = "") -> None:
        """End the script and its foreground processes; its background jobs continue."""
        for child in self._children:
            child.kill()
        self._children, self._pending, self._log = [], [], Log()
        if self.code is None:
            self.finish(code, message)

    # -- the node ---------------------------------------------------------------------------------------------------

    @unconfined
    def perform(self, effect: Effect) -> None:
        """Apply one side effect of the shell: output, a file write or a signal.

        File writes are deferred until the next query or wait, so only the last version is written.
        """
        _, kind, value, detail = effect
        if kind in (OUT, ERR):
            self.write(kind, value)
        elif kind == "file":
            self._writes.pop(value, None)
            self._writes[value] = detail
        elif kind == "signal":
            self._flush()
            self.access.kill(*value[:2])

    def _flush(self) -> None:
        writes, self._writes = self._writes, {}
        for path, text in writes.items():
            self.access.write(path, text)
        self._written.update(writes)
        self._on_disk.update(writes)

    def _answer(self, query: Query[Any]) -> Any:
        self._flush()
        return "" if isinstance(query, node_queries.TypedLine) else self.access.answer(query)

    def _read_disk(self) -> dict[str, Any]:
        disk = {
            path: each if isinstance(each, str) else _Frozen(each) for path, each in self.access.read_disk().items()
        }
        self._on_disk.update(disk)
        return disk

    def _changed_files(self) -> dict[str, Any]:
        """Return the files that differ between the node and the shell's copy of its disk."""
        disk, own = self._read_disk(), self.shell.files.plain()
        changed = {path: text for path, text in disk.items() if own.get(path) != text}
        changed |= {path: None for path in own if path not in disk and path in self._on_disk}
        if self.shell.readers:
            # Later commands of the pipeline have not been replayed yet, and will write their files again.
            return {path: text for path, text in changed.items() if path not in self._written}
        if self.shell.cursor.log is self._log and self.shell.can_resume():
            self._written.clear()
        return changed

    # -- other processes --------------------------------------------------------------------------------------------

    def _started(self, child: Process) -> Process:
        """Run a child process's first step and return the child. If it keeps running, its output bypasses the shell."""
        child.step()
        if child.code is None:
            self._children.append(child)
            child.connect(self.shell.direct_sinks() if child.streams else {})
        return child

    @unconfined
    def start_kubectl(self, words: list[str], stdin: str, is_helm: bool = False) -> Process:
        """Start kubectl or helm as a child of this script, and return the process."""
        self._flush()
        shell = self.copy_shell(Snapshot.of(self.shell))
        return self._started(
            KubectlProcess(self, shell, words, stdin, self.has_screen, self.shell.is_terminal, is_helm)
        )

    @unconfined
    def start_login(self, login: node_queries.Login) -> Process:
        """Start a command, or a shell with a prompt, on another node."""
        self._flush()
        node = self.access.node_at(login.host)
        error = login_error(self.console.lab, node) or "ssh: too many nested logins\n" * (self.depth >= MAX_LOGINS)
        if error:
            failed = Process()
            failed.finish(UNREACHABLE, error)
            return failed
        has_keyboard = login.streams and self.shell.is_terminal
        program = command_node([BASH, "-c", with_logins(login.script)]) if login.script or not has_keyboard else None
        child = Script(self.console, node, program, None if has_keyboard else login.typed)
        child.streams, child.depth = login.streams, self.depth + 1
        child.has_screen = login.streams and self.shell.has_screen
        return self._started(child)

    @unconfined
    def start_job(self, pid: int, program: Node) -> bool:
        """Start a background job with a copy of the shell's state; False if there are too many."""
        if len(self.console.jobs) >= MAX_JOBS:
            return False
        self._flush()
        job = Script(self.console, self.node, program, "")
        state = Snapshot.of(self.shell)
        own = {"jobs": [], "inherited": [], "traps": {}, "prompts": False, "limit": FOREVER, "job": pid}
        job._start = Snapshot(state.attributes | own, state.files, job._start.inputs)
        job.started, job.has_screen, job.depth = self.started, False, self.depth
        job.host, job.access.network, job.access.typed_files = self.host, self.access.network, self.host
        job.connect(dict.fromkeys((OUT, ERR), self.write))
        known = {each.pid for each in (*self.shell.jobs, *self.shell.inherited)}
        self._jobs = {number: each for number, each in self._jobs.items() if each.code is None or number in known}
        self._jobs[pid], job.action = job, self.console.cluster.gate.actions.current
        self.console.jobs.append(job)
        job.step()  # The next command may use the job's port.
        return True

    @unconfined
    def kill_job(self, pid: int, number: int) -> None:
        """End a background job with a signal."""
        if pid in self._jobs:
            self._jobs[pid].kill(128 + number)

    def job_code(self, pid: int) -> int | None:
        """Return the exit code of a background job; None while it runs, or if it is not this script's."""
        return self._jobs[pid].code if pid in self._jobs else None
