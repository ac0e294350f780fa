"""Blocking execution of shell scripts on a node: `lab.node("worker-1").sh("systemctl status kubelet")`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import collecting, not_simulated
from k8slab.base.sim.user_actions import Origin
from k8slab.engine.cluster.machine import MachineHandle
from k8slab.engine.kubelet.processes.listeners import Listener
from k8slab.engine.kubelet.server.execs import SINGLE_WRITES
from k8slab.errors import CommandError
from k8slab.explain.hints.failed_pulls import with_advice
from k8slab.notebook.terminal.background import Follower, Held
from k8slab.notebook.terminal.caller import Caller
from k8slab.notebook.terminal.infinite_loops import LOOP_TIME, is_endless
from k8slab.notebook.terminal.keyboard import ScriptKeyboard
from k8slab.notebook.terminal.node_access import UNREACHABLE, NodeAccess, login_error
from k8slab.notebook.terminal.node_session import NodeSession
from k8slab.notebook.terminal.running_command import new_command, running
from k8slab.notebook.terminal.ssh import prompted, with_logins
from k8slab.programs.kubectl import run
from k8slab.programs.kubectl.failure import STOPPED_WAITING
from k8slab.programs.kubectl.output import Output
from k8slab.programs.kubectl.preview import speaks_first
from k8slab.programs.kubectl.waiting import complete
from k8slab.programs.machine.kubectl_session import HELD
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.host_barrier import unconfined
from k8slab.programs.runtime.outcome import FOREVER, Job
from k8slab.programs.runtime.packages import commands_of, packages_of
from k8slab.programs.runtime.queries import Query
from k8slab.programs.shell import Shell
from k8slab.programs.shell.commandline import command_node

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab

REFRESH_AFTER = SECOND // 10
"""After a sleep of at least this length, a script reads the node's disk again."""


class Machine(MachineHandle):
    """A handle for root shell access to a node, as ``lab.node(name)`` returns it.

    Changes to the machine are part of the lab's history, so forks and saved labs include them.

    Examples:
        >>> node = Lab().node("worker-1")
        >>> node.services["kubelet"].stop()
        >>> node.run("systemctl is-active kubelet").stdout.strip()
        'inactive'
    """

    def __init__(self, lab: Lab, name: str) -> None:
        super().__init__(lab.cluster, name)
        self._lab = lab

    def sh(self, script: str, stdin: str = "", echo: bool = True) -> Output:
        """Run shell commands as root and print their output. Lab time passes until they finish.

        Args:
            script: A command or a bash script.
            stdin: The standard input.
            echo: Whether to print the output.

        Returns:
            The output and the exit code, which is 255 if the node is powered off.

        Examples:
            >>> output = Lab().node("worker-1").sh("hostname")
            worker-1
        """
        output = self.run(script, stdin)
        if echo:
            output.show()
        return output

    def run(self, script: str, stdin: str = "", session: Caller | None = None) -> Output:
        """Run shell commands like ``sh``, without printing their output. ``session`` is for internal use."""
        if error := login_error(self._lab, self.name):
            return Output("", error, UNREACHABLE)
        typed = new_command(self._lab, script, self.name, stdin)
        with running(self._lab, Origin.SCRIPT, typed), collecting() as results:
            output = _ScriptRun(self, self._lab, session or Caller(self._lab.keyboard)).run(with_logins(script), stdin)
            typed.write(output._in_order)
        output.not_simulated = tuple(results)
        return output


class _Shell(Shell):
    """The shell of one script. It sees the changes that other processes make on the node while time passes.

    Attributes:
        login: the script that this shell runs.
    """

    login: _ScriptRun
    attended = True
    glance = 10 * SECOND
    patience = 1200 * SECOND
    speaking = False
    """True while a command runs whose output must appear before what watches report about its effects."""

    def command(self, argv: list[str]) -> int:
        """Run one command and return its exit code. Background watches then print what it changed."""
        if self.background or not speaks_first(argv):
            return super().command(argv)
        self.speaking = True
        try:
            return super().command(argv)
        finally:
            self.speaking = False
            self.login.listen()

    def launch(self, node: Any) -> Job:
        """Start a background job, after writing the script's changes to the node."""
        self.login._synchronize()
        return super().launch(node)

    def sleep(self, delay: int) -> None:
        """Let time pass. After a longer sleep, read the disk and the output of watches again."""
        if delay < REFRESH_AFTER or self.background:
            super().sleep(delay)
            return
        end = self.now + delay
        # A watch with a time limit must not print events from after that limit.
        for moment in sorted({end, *(job.end for job in self.login.following() if self.now < job.end < end)}):
            super().sleep(moment - self.now)
            self.login.look()
            if moment < end or not self.speaking:
                self.login.listen()


class _ScriptRun(NodeAccess):
    """One run of a script on a node. Its changes reach the node at its next query or sleep, and at its end."""

    def __init__(self, machine: Machine, lab: Lab, caller: Caller) -> None:
        super().__init__(machine, lab)
        self.caller, self.network, self.typed_files = caller, caller.network, caller.host
        self.started = lab.cluster.clock.now
        self.written = 0
        self.shell: Any = None
        self.disk: dict[str, Any] = {}
        """The node's files when the script last read them."""
        self.held: list[Held] = []
        """The commands of this script that hold ports open."""
        self.shown = 0
        """The number of the shell's effects whose output an interactive user has already seen."""

    def run(self, script: str, stdin: str, cwd: str = "/root") -> Output:
        """Run a script to its end and return its output."""
        self.disk = self.read_disk()
        limit = LOOP_TIME if is_endless(script) else FOREVER
        self.shell = _Shell(
            self.environment(), dict(self.disk), limit, wall=self.lab.cluster.clock.unix_us, ask=self._ask,
            raw=True, cwd=cwd, pid=2190, commands=commands_of(packages_of("machine")),
            begun=self.lab.cluster.clock.epoch,
        )  # fmt: skip
        self.shell.login = self
        self.shell.stdin = stdin
        self.shell.options.add("expand_aliases")
        self.terminal.restore(self.shell, self.started)
        self.listen()
        outcome = self.shell.run(command_node(["bash", "-c", script]))
        self.terminal.save(self.shell, self.started)
        self._forget_ended(self.shell.now)
        self._synchronize()
        begun = [each for job in self.following() for each in job.effects if each[0] > self.shell.now]
        pieces = outcome.effects[self.shown :] + (begun if outcome.exit_at is not None else [])
        texts = {kind: "".join(value for _, each, value, _ in pieces if each == kind) for kind in ("out", "err")}
        waits = self.held[-1:] if outcome.exit_at is None else []
        running = [held for held in self.held if self._runs(held) or held in waits]
        for held in running:
            self.background.keep(held, next((job.pid for job in self.shell.jobs if self._is(job, held)), 0))
        if outcome.exit_at is None and running:
            word = running[-1].command.split()[1]
            texts["err"] += f"k8slab: this command keeps running in the background. To stop it, run `pkill -f {word}`\n"
        elif outcome.stopped_at is not None:
            return Output(texts["out"], texts["err"], 137)
        elif outcome.exit_at is None and outcome.again_at is not None and self.shell.now >= self.shell.patience:
            texts["err"] += (
                "k8slab: the lab stopped waiting for this script. To wait for longer, run its loop in the terminal\n"
            )
        elif outcome.exit_at is None:
            texts["err"] += "k8slab: this command would run forever, so it was stopped\n"
        return Output(texts["out"], texts["err"], outcome.code if outcome.exit_at is not None else 130)

    def new_output(self) -> str:
        """Return the script's output since the last call, and leave it out of the final output."""
        pieces = self.shell.effects[self.shown :]
        self.shown += len(pieces)
        return "".join(value for _, each, value, _ in pieces if each in ("out", "err"))

    @unconfined
    def look(self) -> None:
        """Refresh the shell's view of the node's files with the changes that other processes made."""
        self._synchronize()
        before, self.disk = self.disk, self.read_disk()
        for path in {**before, **self.disk}:
            if before.get(path) != self.disk.get(path):
                self.shell.files.put(path, self.disk.get(path))

    @unconfined
    def listen(self) -> None:
        """Write the new output of background watches (`kubectl get -w &`) to the terminal or to files."""
        shell = self.shell
        self._forget_ended(shell.now - 1)
        for each in self.background.followers.values():
            text = each.sequel.more()
            if text and isinstance(each.target, tuple):
                shell.store(each.target[1], shell.files.get(each.target[1], "") + text)
            elif text and each.target in ("out", "err"):
                shell.effects.append((shell.now, each.target, text, None))
        for job in self.following():
            is_over = self.background.followers[job.pid].sequel.is_over
            if is_over is not None and is_over():
                job.end, job.code = min(job.end, shell.now), 0

    def following(self) -> list[Job]:
        """Return the background jobs that are watches."""
        return [job for job in (*self.shell.jobs, *self.shell.inherited) if job.pid in self.background.followers]

    def _forget_ended(self, until: int) -> None:
        for job in self.following():
            if job.end <= until:
                self.background.end(job.pid)

    def _ask(self, query: Query[Any]) -> Any:
        self._synchronize()
        match query:
            case node_queries.Login(host, script, typed):
                return self._ssh(host, script, typed)
            case node_queries.TypedLine():
                return self._read_answer()
            case node_queries.OpenView(url):
                return self.lab._open_view(url, is_cell=True)
            case queries.Helm(words, shell, stdin):
                return self._helm(words, shell, stdin)
            case queries.Kubectl(words, shell, stdin):
                return self._kubectl(words, shell, stdin)
            case queries.KubectlDuration(words, stdin):
                return self._duration_on_fork(words, stdin)
            case node_queries.PullImage(image) | node_queries.BaseImage(image):
                return with_advice(self.lab, image, self.answer(query))
        return self.answer(query)

    def _session(self, shell: Any) -> NodeSession:
        session = NodeSession(self.lab, self.shell, self.caller)
        session.deadline = None if shell.background else self.started + shell.limit
        return session

    def _kubectl(self, words: list[str], shell: Any, stdin: str) -> tuple[Any, ...]:
        """Run kubectl, and return the answer to `queries.Kubectl`."""
        session = self._session(shell)
        keyboard = ScriptKeyboard(session.keyboard, self, shell)
        session.keyboard = keyboard if session.keyboard is not None else None
        result = run(words, session, stdin)
        if shell.outputs.get(2) in ("out", "err") and not shell.background:
            shown = result.stdout if not shell.captures else ""
            session.add_hints(words, stdin, Output(shown, result.stderr, result.exit_code))
        waited = self.lab.cluster.clock.now - self.started - shell.now
        if waited > 0 and not shell.background:
            shell.sleep(waited)
        if session.forwards:
            self.held.append(Held(" ".join(["kubectl", *words]), session.forwards))
        for sequel in session.sequels or ():
            self.background.followers[shell.job] = Follower(sequel, shell.outputs.get(1))
        held = session.forwards or session.sequels
        chunks = [] if keyboard.kept else result.chunks
        return result.exit_code, keyboard.kept + result.stdout, result.stderr, HELD if held else 0, (), chunks

    def _helm(self, words: list[str], shell: Any, stdin: str) -> tuple[int, str, str]:
        """Run helm, and return its exit code, output and errors."""
        from k8slab.programs.helm.program import steps

        session, out, err = self._session(shell), list[str](), list[str]()
        code = complete(steps(words, session, stdin, out, err), session)
        if (waited := self.lab.cluster.clock.now - self.started - shell.now) > 0 and not shell.background:
            shell.sleep(waited)
        return code, "".join(out), "".join(err)

    def _read_answer(self) -> str:
        """Return the user's answer to the question that a command has just printed, or "" without a user."""
        if self.caller.keyboard is None:
            return ""
        before, newline, question = self.new_output().rpartition("\n")
        self.caller.keyboard.show(before + newline)
        try:
            return str(self.caller.keyboard.read(question)) + "\n"
        except (EOFError, KeyboardInterrupt):
            return ""

    def _duration_on_fork(self, words: list[str], stdin: str) -> int | None:
        """Return the microseconds that a kubectl command takes on a copy of the lab; None if endless."""
        try:
            copy = self.lab.fork()  # type: ignore[attr-defined]
        except CommandError:  # a learner's controller holds state that cannot be copied
            return 0
        began = copy.clock.now
        result = run(words, NodeSession(copy, self.shell, self.caller._replace(keyboard=None, hints=None)), stdin)
        took: int = copy.clock.now - began
        return None if STOPPED_WAITING in result.stderr else took

    def _open(self) -> dict[int, tuple[Any, int]]:
        """Return the forwarding target of each local port that this script or an earlier one opened."""
        own = {port: to for held in self.held if self._runs(held) for port, to in held.ports.items()}
        return {**self.background.ports, **own}

    def _listeners(self) -> list[Listener]:
        """Return the listening sockets of background commands such as `kubectl port-forward`, for `ss`."""
        jobs = [job for job in (*self.shell.jobs, *self.shell.inherited) if job.start >= 0]
        own = {job.pid: held for held in self.held for job in jobs if self._is(job, held)}
        commands = (self.background.commands | own).items()
        return [Listener(held.address, port, "kubectl", pid) for pid, held in commands for port in held.ports]

    def _runs(self, held: Held) -> bool:
        """Return whether a command of this script still runs in the background."""
        return any(self._is(job, held) for job in (*self.shell.jobs, *self.shell.inherited) if job.start >= 0)

    def _is(self, job: Job, held: Held) -> bool:
        return held.command.split()[-1] in job.command and job.end > self.shell.now

    def _ssh(self, host: str, script: str, typed: str) -> tuple[int, str, str]:
        """Run `ssh` to another node."""
        host = self.node_at(host)
        if host not in self.lab.cluster.kubelets:
            return UNREACHABLE, "", login_error(self.lab, host)
        other = Machine(self.lab, host)
        output = (
            other.run(script, typed, self.caller._replace(host=None, network=None)) if script else self._prompt(other)
        )
        self.started = self.lab.cluster.clock.now - self.shell.now
        return output.exit_code, output.stdout, output.stderr

    def _prompt(self, other: Machine) -> Output:
        """Run `ssh` without a command, which prompts the user for commands."""
        keyboard, reached = self.caller.keyboard, other.run("")
        if reached.exit_code:
            return reached
        if keyboard is None:
            name = other.name
            notice = (
                f"k8slab: interactive input is not available here: run `ssh {name} COMMAND`, or start a cell with "
                f'"%%node {name}"\n'
            )
            if not self.lab._has_cells:
                notice = f"k8slab: interactive input is not available here: run `ssh {name} COMMAND`\n"
            return Output("", not_simulated(notice), UNREACHABLE)

        def run(command: str, place: str) -> tuple[str, str]:
            login = _ScriptRun(other, self.lab, Caller(keyboard))
            output = login.run(command, "", place)
            return output.stdout + output.stderr, login.shell.cwd

        keyboard.show(self.new_output())
        prompted(keyboard, other.name, run)
        return Output("", "", 0)

    @unconfined
    def _synchronize(self) -> None:
        """Write the script's changes to the node, and advance the cluster to the script's time."""
        # The effects of a background job reach the node through the main script, at their own time.
        effects = [] if self.shell.background else self.shell.effects[self.written :]
        last = {each[2]: each for each in effects if each[1] == "file"} if len(effects) > SINGLE_WRITES else {}
        for effect in effects:
            _, kind, path, text = effect
            if kind == "signal":
                self.kill(*path[:2])
            if kind == "file" and last.get(path, effect) is effect:  # Of many writes, keep the last per file.
                self.write(path, text)
        self.written += len(effects)
        behind = self.started + self.shell.now - self.lab.cluster.clock.now
        if behind > 0 and self.background.readers:
            self.lab.cluster.run_until(self.background.gather, behind)
        elif behind > 0:
            self.lab.cluster.advance(behind)
