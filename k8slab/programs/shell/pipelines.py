"""Subshells, pipelines, `$(...)` and background jobs."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, MINUTE
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.machine import hard_links
from k8slab.programs.runtime import costs
from k8slab.programs.runtime.budget import OutOfMemory, OutOfSteps, OverBudget
from k8slab.programs.runtime.console import EOF, TEXT, Arrival, Input, text_input
from k8slab.programs.runtime.filesystem import FIFO
from k8slab.programs.runtime.jobs import written
from k8slab.programs.runtime.outcome import FOREVER, KILLED, MAX_STEPS, STEP, Blocked, Horizon, Job, Pipe
from k8slab.programs.runtime.signals import NAMES, OWN
from k8slab.programs.shell.endless import endless, spins
from k8slab.programs.shell.redirections import PIPE_BYTES, Redirections
from k8slab.programs.shell.syntax import Node, script

AHEAD, SLOW_STEP = 2 * MINUTE, 20 * MILLISECOND
"""The minimum time that a background loop is simulated ahead, and the time per step allowed for it."""
SPARE, CORE = 1000, 1000
"""The steps left to a script after a job has used up the budget, and the millicores of a busy job."""
ONE_GO = 100 * MILLISECOND
_APPEND = (("text", "-a", False),)
_STATE = ("vars", "arrays", "kinds", "exported", "readonly", "functions", "options", "traps", "outputs", "inputs")


class Pipelines(Redirections):
    """The layer of the shell interpreter that runs subshells, pipelines and background jobs."""

    loops = 0
    _job_stopped = False
    made = started = captured = 0
    launcher = 0
    """The PID of the shell that started the current job."""
    followers: tuple[tuple[int, str, Any], ...] = ()
    """The background `tail -f` jobs, each as its PID, the followed file and its output."""
    armed: dict[str, Any] = {}
    """The variables, functions and other state of the shell that last set a trap."""
    awaited = ""
    """The path of the named pipe that is being read."""
    listeners: tuple[tuple[Job, str, Node, dict[int, Any]], ...] = ()
    """The jobs that wait for a write to a named pipe, each with the path, its commands and its outputs."""
    limits: dict[str, str] = {}
    """The limits set by `ulimit`, by option letter."""
    detached: tuple[int, ...] = ()
    """The PIDs of the jobs started with `&`."""
    readers: tuple[Node, ...] = ()
    """The later commands of the current pipeline, which are already running."""
    outlived = False
    """True if detached jobs outlive the script. They do unless it is the container's main process."""

    def leaving(self, node: Node) -> int:
        """Run a script to its end, and return its exit code."""
        raise NotImplementedError

    def new_pid(self) -> int:
        """Allocate and return the next PID."""
        self.started += 1
        return self.pid + 6 + self.started

    @contextmanager
    def apart(self) -> Iterator[None]:
        """Run the enclosed code in a subshell, so that only changes to files and time persist."""
        self.budget.spend(costs.SUBSHELL + (len(self.vars) + len(self.jobs)) // 64)
        held, stored = {name: getattr(self, name) for name in _STATE}, self.budget.stored
        place, arguments, loops, jobs = self.cwd, self.arguments, self.loops, self.jobs
        sinks, self.sinks, limits, mask = self.sinks, [], self.limits, self.umask
        inherited, self.inherited = self.inherited, jobs or self.inherited
        for name, value in held.items():
            setattr(self, name, value.copy())
        self.traps = {"ERR": self.traps["ERR"]} if "E" in self.options and "ERR" in self.traps else {}
        self.jobs = []
        self.nesting += 1
        self.loops = 0
        try:
            yield
        finally:
            for job in self.jobs:
                jobs.append(job)
            for name, value in held.items():
                setattr(self, name, value)
            self.cwd, self.arguments, self.loops, self.jobs = place, arguments, loops, jobs
            self.sinks, self.inherited, self.limits, self.umask = sinks, inherited, limits, mask
            self.nesting -= 1
            self.budget.stored = stored

    def capture(self, node: Node) -> str:
        """Run a node in a subshell, and return its output without NUL bytes, which variables cannot hold."""
        return self.printed(node).replace("\0", "")

    def printed(self, node: Node) -> str:
        """Run a node in a subshell and return all that it prints."""
        pipe, line = Pipe(), self.line
        self.captured += 1
        if node[0] == "cmd" and not node[1] and not node[2] and [each[1] for each in node[3]] == ["<"]:
            node = ("cmd", (), ((("text", "cat", True),),), node[3], node[4])  # $(< file)
        with self.apart():
            self.outputs[1] = pipe
            if self.dialect == "bash" and "inherit_errexit" not in self.options:
                self.options.discard("e")
            self.captures_within += 1
            try:
                self.status = self.leaving(node)
            finally:
                self.captures_within, self.line = self.captures_within - 1, line
        return self.bounded(pipe.text)

    def pipeline(self, nodes: tuple[Node, ...]) -> list[int]:
        """Run a pipeline, and return the exit codes.

        Each command reads the previous command's output at the time it is written.
        """
        start, source, codes, end = self.now, self.input, [], self.now
        ending: BaseException | None = None
        piped, readers = self.piped, self.readers
        for number, node in enumerate(nodes):
            pipe = Pipe() if number < len(nodes) - 1 else None
            before, ending = ending, None
            budget, self.now = self.max_steps - self.steps, start
            with self._here() if pipe is None and "lastpipe" in self.options else self.apart():
                self.inputs[0], self.readers = source, (*nodes[number + 1 :], *readers)
                if pipe is not None:
                    self.outputs[1] = pipe
                    self.piped = self.repeats if piped is None else piped
                try:
                    with self._share() if pipe is not None else nullcontext():
                        codes.append(self.leaving(node))
                except (Horizon, Blocked, OutOfSteps) as reason:
                    ending = reason
                    codes.append(141)
                    if self.steps > self.max_steps:
                        self.max_steps += max(budget, 1000)
            self.piped, self.readers = piped, readers
            if number and ending is None and len(source.buffer) - source.at > PIPE_BYTES:
                codes[number - 1] = 141  # The writer gets SIGPIPE, because more output remained than a pipe holds.
            if before is not None and ending is None:
                end = max(end, self._unread(source))
            end = max(end, self.now)
            source = _reader(pipe, ending, self.now) if pipe is not None else source
        self.now = end
        if ending is not None:
            raise ending
        return codes

    @contextmanager
    def _here(self) -> Iterator[None]:
        """Run a subshell whose variables are kept, for the last command under `shopt -s lastpipe`."""
        with self.apart():
            variables, arrays = self.vars, self.arrays
            yield
        self.vars, self.arrays = variables, arrays

    def _unread(self, source: Input) -> int:
        """Return the time at which a writer notices that its pipe is closed, which is its next write."""
        following = source.following()
        unread = isinstance(source.ending, OutOfSteps) and source.at < len(source.buffer)
        if following is not None or source.endless or unread:
            return max(self.now, following.at if following is not None else 0)
        if isinstance(source.ending, (Horizon, OutOfSteps)):
            raise source.ending
        raise Blocked

    def launch(self, node: Node) -> Job:
        """Start a node as a background job.

        The job is simulated immediately, and its effects are scheduled for their own times.
        """
        # The cost grows because a job copies the files, and nested jobs are passed up to the parent.
        self.budget.spend(costs.JOB + len(self.files) + len(self.children) // 4 + len(self.coming) // 64)
        number = max((job.number for job in self.children if job.end > self.now), default=0) + 1
        job = Job(self.new_pid(), written(node), self.now, number)
        held, files, coming, seen = self.effects, self.files.copy(), list(self.coming), self.seen
        background, self.background = self.background, True
        outer, self.job = self.job, self.job or job.pid
        launcher, self.launcher = self.launcher, self.pid
        self.effects = job.effects
        start = self.now
        # The job has its own list of answers, because it runs concurrently with the script.
        if self.answered == len(self.answers):
            self.answers.append([])
        learned = self.answers, self.answered + 1
        self.answers, self.answered = self.answers[self.answered], 0
        armed, self.armed = self.armed, {}
        self._foresee(job, node)
        job.state, self.armed = self.armed, armed
        self.answers, self.answered = learned
        self.effects, self.files, self.coming, self.seen = held, files, coming, seen
        self.background, self.now, self.job, self.launcher = background, start, outer, launcher
        for at, kind, path, text in job.effects:
            if kind == "file":
                self.expect(at, path, text)
        self.jobs.append(job)
        return job

    def _foresee(self, job: Job, node: Node) -> None:
        """Simulate a job. An endless job is simulated for a limited time, with its own step budget."""
        limit, most, steps = self.limit, self.max_steps, self.steps
        budget = most - steps
        far = 2 * max(self.asking_until, self.now) + AHEAD
        own = min(far // SLOW_STEP, 10 * MAX_STEPS)
        if far < FOREVER and endless(node):
            self.limit, self.max_steps = min(limit, far), steps + own
        elif far < FOREVER:
            self.max_steps = steps + min(budget, max(own, MAX_STEPS))
        try:
            with self.apart(), self._share():
                self.inputs[0] = text_input("")
                job.code = self.leaving(node)
            job.end = self.now
        except OutOfMemory as error:
            self._report_once(error)
            job.code, job.end = KILLED, self.now
        except OutOfSteps as error:
            self._report_once(error)
            job.effects.append((self.now, "cpu", CORE, FOREVER))
        except Blocked:
            if self.awaited and not job.effects:
                self.listeners += ((job, self.awaited, node, dict(self.outputs)),)
            self.awaited = ""
        except Horizon:
            spent = self.steps > self.max_steps and far < FOREVER
            # An immediate replay would use up the same steps again.
            job.horizon, most = (max(self.now, far), self.steps + SPARE) if spent else (self.now, most)
            if spins(node) or (spent and self.now - job.start <= (self.steps - steps) * STEP):
                job.effects.append((job.start, "cpu", CORE, FOREVER))
        self.limit, self.max_steps = limit, self.steps + budget if endless(node) else most
        # The whole script is replayed at the job's horizon.
        if job.horizon is not None and job.horizon > self.asking_until:
            self.limit = min(limit, job.horizon + AHEAD)

    def _report_once(self, error: OverBudget) -> None:
        """Report why a job was stopped, only once, so that a fork bomb does not flood the log."""
        if not self._job_stopped:
            self.report(not_simulated(str(error)))
        self._job_stopped = True

    @contextmanager
    def _share(self) -> Iterator[None]:
        """Keep some steps back from a command that runs ahead, so that the rest of the script can still run."""
        budget = self.budget
        reserve = max(0, budget.max_steps - budget.steps) // 4
        budget.max_steps -= reserve
        try:
            yield
        finally:
            budget.max_steps += reserve

    def end_job(self, job: Job, number: int) -> None:
        """Terminate a background job with a signal."""
        self.effects.extend((self.now, "quit", value, None) for _, kind, value, _ in job.effects if kind == "serve")
        for at, kind, path, text in job.kill(self.now, number):
            if kind == "file" and (at, path, text) in self.coming[self.seen :]:
                self.coming.remove((at, path, text))
        start, background, self.background = self.now, self.background, True
        held, self.effects = self.effects, job.effects
        try:
            job.code = self.last_words(job.state, number)
            job.end = self.now
        finally:
            self.effects, self.now, self.background = held, start, background

    def arm(self) -> None:
        """Save the shell's state after a trap is set, so that the trap can run if the shell is killed."""
        self.armed = {name: getattr(self, name) for name in _STATE}

    def last_words(self, state: dict[str, Any], number: int) -> int:
        """Run another shell's trap for the signal that terminates it, and return its exit code."""
        action = state.get("traps", {}).get(NAMES.get(number))
        if not action or not isinstance(action, str):
            return 128 + number
        status = self.status
        with self.apart(), suppress(Blocked):
            for name, value in state.items():
                setattr(self, name, value.copy())
            self.jobs = list(self.inherited)  # The other shell's jobs were passed up to this one.
            try:
                return self.leaving(script(f"{action}\nexit {128 + number}", self.dialect))
            finally:
                self.jobs, self.status = [], status
        return 128 + number

    def settle(self, exit_at: int | None) -> list[Job]:
        """Merge the effects that background jobs had while the script ran, and return the jobs that outlive it."""
        end = FOREVER if exit_at is None else exit_at
        left = [job for job in self.jobs if self.outlived and job.pid in self.detached and job.end > end]
        # The container already keeps track of a server that has started.
        left = [job for job in left if not any(kind == "serve" and at <= end for at, kind, _, _ in job.effects)]
        self.effects = [effect for effect in self.effects if effect[0] <= end] if end < FOREVER else self.effects
        for job in self.jobs:
            self.effects.extend(each for each in job.effects if (each[0] <= end or job in left) and each[2] is not OWN)
        if left:
            self.effects.append((end, "job", left[0].pid, None))
            self.effects.append((end, "left", left[0].command, max(job.end for job in left)))
        self.effects.sort(key=_offset)
        return left

    def connect(self, direction: str, node: Node) -> str:
        """Set up a process substitution, `<(...)` or `>(...)`, and return its `/dev/fd` path."""
        self.made += 1
        path = f"/dev/fd/{63 - self.made % 50}"
        if direction == "<":
            text = self.printed(node)  # This runs first, because a job inside the command replaces `self.files`.
            self.files.put(path, text)
        else:
            self.files.put(path, "")
            self.sinks.append((path, node, dict(self.outputs)))
        return path

    def drain(self, held: int) -> None:
        """Run the commands in `>(...)` on the text that was written to them."""
        waiting, self.sinks = self.sinks[held:], self.sinks[:held]
        for path, node, outputs in waiting:
            self._feed(node, outputs, self.files[path])

    def _feed(self, node: Node, outputs: dict[int, Any], text: str) -> None:
        held = self.status, self.line
        with self.apart():
            self.inputs[0], self.outputs = text_input(text), dict(outputs)
            self.options.discard("x")
            self.leaving(node)
        self.status, self.line = held

    def keep(self, held: int) -> None:
        """Feed the command in `exec > >(tee log)` line by line, because the script may never end."""
        waiting, self.sinks = self.sinks[held:], self.sinks[:held]
        for path, node, outputs in waiting:
            reader = self._line_by_line(node, outputs)
            self.outputs = {fd: reader if each == ("file", path) else each for fd, each in self.outputs.items()}

    def _line_by_line(self, node: Node, outputs: dict[int, Any]) -> Callable[[str], None]:
        rest = ""

        def read(text: str) -> None:
            nonlocal node, rest
            lines, end, rest = (rest + text).rpartition("\n")
            if end:
                self._feed(node, outputs, lines + end)
                node = _appending(node)

        return read

    def change(self, path: str, text: str | None) -> None:
        """Change a file, and notify the background jobs that follow it or wait to read it."""
        if dict.__contains__(self.files, hard_links.TABLE) and path != hard_links.TABLE:
            self._end_hard_links(path, text)
        before = self.files.get(path, "") if self.followers else ""
        super().change(path, text)
        for pid, followed, target in self.followers:
            alive = any(job.pid == pid and job.end > self.now for job in (*self.inherited, *self.jobs))
            if followed == path and text and alive:
                self.pass_on(text.removeprefix(before), target)
        for job, pipe, node, outputs in self.listeners:
            if pipe == path and text and job.code == 0:
                with suppress(Blocked):
                    self._feed(node, outputs, "")
                    job.end = self.now

    def _end_hard_links(self, path: str, text: str | None) -> None:
        """Forget the hard links of a file that changes, and say so if its other names now have outdated contents."""
        others, table = hard_links.unlinked(self.files, path)
        if others and text != self.files.get(path):
            super().change(hard_links.TABLE, table)
            if text is not None:
                self.report(not_simulated(hard_links.NOTICE.format(path, ", ".join(others)), "ignored"))

    def content(self, path: str) -> str:
        """Return a file's text. A job that blocks here on a named pipe is run again after a write."""
        self.awaited = path
        if self.seen < len(self.coming) and self.files.stat(path).mode & 0o170000 == FIFO:
            # Writes to a named pipe in quick succession are returned by a single read.
            times = [at - self.now for at, name, _ in self.coming[self.seen :] if name == path]
            self.sleep(max((each for each in times if 0 < each < ONE_GO), default=0))
        text = super().content(path)
        self.awaited = ""
        return text


def _appending(node: Any) -> Any:
    """Return a command with `>` and `tee` changed to append, so that a rerun continues its files."""
    if not isinstance(node, tuple):
        return node
    if node[:1] == ("cmd",) and node[2][:1] == ((("text", "tee", False),),) and (_APPEND not in node[2]):
        return (*node[:2], (node[2][0], _APPEND, *node[2][1:]), *node[3:])
    return ("1", ">>", node[2]) if node[:2] == ("1", ">") else tuple(map(_appending, node))


def _reader(pipe: Pipe, ending: BaseException | None, end: int) -> Input:
    """Return the input that a command reads from the previous command in a pipeline."""
    arrivals = [Arrival(at, TEXT, text) for at, text in pipe.texts]
    if ending is None and not pipe.endless:
        arrivals.append(Arrival(end, EOF))
    source = Input(arrivals, False)
    source.ending, source.endless, source.bulk = ending, pipe.endless, pipe.bulk
    return source


def _offset(effect: tuple[int, str, Any, Any]) -> int:
    return effect[0]
