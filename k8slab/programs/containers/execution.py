"""Execution of a program or script in virtual time: its inputs, and the effects computed so far.

Everything about a process can be computed from its start, so no polling is needed.
"""

from __future__ import annotations

import copy
import gc
from collections.abc import Callable, Mapping
from typing import Any, Protocol, Self

from msgspec.structs import astuple
from msgspec.structs import replace as replaced

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import MAX_RESULTS, Isolated, NotSimulated
from k8slab.programs.containers.webserver import unhidden
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.appended_files import Appends, as_append, thinned, whole
from k8slab.programs.runtime.budget import MEMORY, PROCESS_STEPS, Budget
from k8slab.programs.runtime.console import EOF, SCREEN, SIZE, TEXT, Arrival, Input, Terminal, add_input, first_at
from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.runtime.distribution import files_of
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.identity import ROOT, Identity
from k8slab.programs.runtime.mounts import Mount, mount_of, uncovered
from k8slab.programs.runtime.outcome import FOREVER, MAX_STEPS, STEP, Effect, Outcome
from k8slab.programs.runtime.packages import commands_of
from k8slab.programs.runtime.plugin import Command
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.queries import Ask, Query
from k8slab.programs.runtime.resolver import CONFIGURATION, HOSTS
from k8slab.programs.runtime.sockets import ACCEPTED
from k8slab.programs.runtime.wakeups import Wakeups
from k8slab.programs.shell.endless import endless, is_felt, may_read_files, only_asks

with lazy_imports(globals()):
    from k8slab.programs.containers.file_changes import FileChanges
    from k8slab.programs.containers.placeholder_page import PlaceholderPage
    from k8slab.programs.containers.response_samples import Samples
    from k8slab.programs.shell import pacing
    from k8slab.programs.shell.checkpoint import Checkpoint, asks, go_on, main_loops
    from k8slab.programs.shell.loop_analysis import Turn
    from k8slab.programs.shell.run import Shell

LOOK_AHEAD = 60 * SECOND
MARGIN = 4
"""A script runs ahead by its age divided by this number, so that the next looks need no further run."""
BUSY = 10 * MAX_STEPS * STEP
"""The offset by which a script that never sleeps has run the maximum number of commands."""
EXPENSIVE = PROCESS_STEPS // 8
SHARED_WRITE = "shared write"
"""The key in `kept` for the time of another Pod's last write. More may follow, so the script runs less far ahead."""
MAX_WRITES = 200
"""Maximum number of external writes that a process keeps before it thins them out."""
EXEC_LIMIT = 3600 * SECOND
YEAR = EXEC_LIMIT * 24 * 365
TOO_MANY = "Error from server (TooManyRequests): Too many requests, please try again later.\n"


class SharedVolumes(Protocol):
    """The volumes that the containers of a Pod share, as one of their processes sees them."""

    generation: int
    """A number that changes when the writes are computed again."""
    is_ahead: bool
    """Whether the Pod's scripts have run far ahead together. Their outcomes hold only until one of them gets input."""

    def writes(self, process: Any, until: int, since: int = -FOREVER) -> list[tuple[int, str, Any]]:
        """Return other containers' writes to a process's volumes, as (lab time, path, text)."""

    def run_ahead(self, until: int) -> int:
        """Run the scripts beyond a lab time if that pays off. Return the lab time reached, or else `until`."""


class Execution:
    """One run of a program or shell script from lab time `started`: its inputs, and the effects that follow.

    Args:
        program: the program that runs, or the image's own program if a script runs instead.
        started: lab time of the start.
        wall: Unix time in microseconds at the start.
        script: the parsed script or command line, if the container runs one.
        env: the environment variables.
        files: the container's file system at the start.
        serves: commands that start the image's program (`exec nginx -g "daemon off;"`).
        declared: the container ports in the spec.
        ask: bound function that answers queries to the world outside.
        clock: provides the current time for queries.
        argv: the command line.
        stdin, tty: whether it has standard input or a terminal; its output is then kept raw instead of by lines.
        raw: keep the output raw even without stdin or tty.
        neighbour: the container's main process, if this process runs beside it.
        verdict: the exit code and output of the program's own health checks.
        cwd, pid: its working directory and PID.
        mounts: the volume mounts, which hide the image's files at their paths.
        image: the image name in the Pod's spec.
        born: the API revision at its start, at which lazily needed objects are looked up.
        publish: bound function `(process, path, text)`, called for the files that probes and hooks write.
        packages: the packages installed in its image; empty means all known ones.
        shared: the Pod's volumes, if another container mounts one that this container can write to.

    Attributes:
        arrivals: the input received on standard input; None if it has no stdin.
        outside: external writes to its file system, as `(offset, path, text)`.
        appends: the writes of its script's last run that were appends, if others can write to its files.
        said: its log lines about requests, as (lab time, line).
        served: the number of requests that it has served.
        left: (lab time, exit code) if a request made it exit.
        kept: its server's state between requests.
        running: the shell that is simulating its script right now, if any.
        names: /etc/hosts and /etc/resolv.conf as the kubelet wrote them, cached on the first query.
        reread: its server's program after the last configuration reload.
        reloads: the number of configuration reloads.
        followed: true if its endless script's requests are sent on time; otherwise they are sent only when observed.
        guests: the servers started with exec in its container.
        beside: the resource usage of exec commands, as (PID, kind, amount, end in lab time).
        felled: the command lines of its background servers that a signal has killed.
        not_simulated: the lab time at which its script first reaches each thing that is not simulated.
        page: the page that it serves if it is a placeholder.
        samples: the sampled responses of the servers that it sends requests to.
    """

    __slots__ = (
        "_allowance",
        "_asked",
        "_complete",
        "_cost",
        "_file_changes",
        "_is_sampled",
        "_merged",
        "_outcome",
        "_point",
        "_reach",
        "_selected",
        "_thin_at",
        "_turn",
        "_wakeups",
        "answers",
        "appends",
        "argv",
        "arrivals",
        "ask",
        "beside",
        "born",
        "clock",
        "cwd",
        "declared",
        "env",
        "etc",
        "farewell",
        "felled",
        "files",
        "followed",
        "guests",
        "identity",
        "image",
        "kept",
        "left",
        "mounts",
        "names",
        "neighbour",
        "not_simulated",
        "outside",
        "packages",
        "page",
        "pid",
        "program",
        "publish",
        "raw",
        "reloads",
        "reread",
        "running",
        "said",
        "samples",
        "script",
        "served",
        "serves",
        "shared",
        "started",
        "term_at",
        "terminal",
        "verdict",
        "wall",
    )

    def __init__(
        self,
        program: Program,
        started: int,
        wall: int,
        script: tuple[Any, ...] | None = None,
        env: dict[str, str] | None = None,
        files: dict[str, str] | None = None,
        serves: tuple[str, ...] = (),
        declared: tuple[int, ...] = (),
        ask: Ask | None = None,
        clock: Any = None,
        argv: tuple[str, ...] = (),
        stdin: bool = False,
        tty: bool = False,
        raw: bool = False,
        neighbour: Execution | None = None,
        verdict: tuple[int, str] = (1, ""),
        cwd: str = "/",
        pid: int = 1,
        etc: Callable[[], dict[str, str]] | None = None,
        identity: Identity = ROOT,
        mounts: tuple[Mount, ...] = (),
        shared: SharedVolumes | None = None,
        packages: tuple[str, ...] = (),
        image: str = "",
        publish: Callable[[Any, str, str | None], None] | None = None,
        born: str = "",
    ) -> None:
        self.program = program
        self.started = started
        self.wall = wall
        self.script = script
        self.env = env or {}
        hidden = tuple(mount.path for mount in mounts if mount.whole)
        self.files = {**unhidden(program.files, hidden), **(files or {})} if files or mounts else program.files
        self.etc = etc
        self.names: dict[str, str] | None = None
        self.identity = identity
        self.mounts = mounts
        self.shared = shared
        self.packages = packages
        self.image = image
        self.publish = publish
        self.born = born
        self.serves = serves
        self.declared = declared
        self.ask = ask
        self.clock = clock
        self.argv = argv
        self.arrivals: list[Arrival] | None = [] if stdin or tty else None
        self.terminal = Terminal() if tty else None
        self.raw = raw or stdin or tty
        self.neighbour = neighbour
        self.verdict = verdict
        self.cwd = cwd
        self.pid = pid
        self.outside: list[tuple[int, str, str | None]] = []
        self.answers: list[Any] = []
        self.term_at: int | None = None
        self.said: list[tuple[int, str]] = []
        self.farewell: tuple[int, str] | None = None
        """The time of the stop signal and the server's type; the shutdown log lines are generated when read."""
        self.served = 0
        self.not_simulated: dict[NotSimulated, int] = {}
        self.left: tuple[int, int] | None = None
        self.kept: dict[Any, Any] = {}
        self.followed = False
        self.guests: list[Any] = []
        self.samples: Samples | None = None
        self.page: PlaceholderPage | None = None
        self.reread: Program | None = None
        self.reloads = 0
        self.running: Shell | None = None
        self.beside: list[tuple[int, str, int, int]] = []
        self.felled: set[tuple[str, ...]] = set()
        self._outcome: Outcome | None = None
        self._is_sampled = False  # whether `_upto` must not run the script
        self._reach = self._asked = -1
        self._point: tuple[Checkpoint, list[Any]] | None = None
        self._merged: list[Any] = []
        self._selected: tuple[Outcome | None, dict[tuple[str, ...], list[Effect]]] = None, {}
        self._wakeups = Wakeups()
        self._file_changes: FileChanges | None = None
        self.appends: Appends = {}
        self._turn: Turn | None = None
        self._cost = 0
        self._allowance = pacing.RECENT
        self._complete: Any = None
        self._thin_at = MAX_WRITES

    @property
    def commands(self) -> Mapping[str, Command] | None:
        """The commands installed in its container, by name; None means all known ones."""
        return commands_of(self.packages) if self.packages else None

    def type(self, text: str, now: int) -> None:
        """Write text to the process's standard input. With a terminal, it is treated as keystrokes."""
        if self.arrivals is None:
            return
        at = now - self.started + 1
        add_input(self.arrivals, self.terminal.type(text, at) if self.terminal else [Arrival(at, TEXT, text)])
        self.forget(now if self._marks_prompts() else None)

    def end_input(self, now: int) -> None:
        """Close the process's standard input."""
        if self.arrivals is not None:
            self.arrivals.append(Arrival(now - self.started + 1, EOF))
            self.forget()

    def resize(self, rows: int, columns: int, now: int) -> None:
        """Change the size of the process's terminal."""
        if self.terminal is not None:
            self.arrivals.append(Arrival(now - self.started + 1, SIZE, f"{rows} {columns}"))
            self.forget(now if self._marks_prompts() else None)

    def tell_screen(self, kind: str, text: str, now: int) -> None:
        """Forward an editor message from the lab's terminal (`console.SCREEN`, `SAVED`, `CLOSED`)."""
        if self.terminal is not None:
            self.arrivals.append(Arrival(now - self.started + 1, kind, text))
            self.forget(now if self._marks_prompts() else None)

    def _marks_prompts(self) -> bool:
        """Return whether the process is a plain shell in the lab's terminal, whose prompts are checkpoints."""
        is_shell = self.terminal is not None and len(self.argv) == 1 and self.argv[0].rpartition("/")[2] in SHELLS
        return is_shell and any(arrival.kind == SCREEN for arrival in self.arrivals or ())

    def touch(self, path: str, text: str | None, now: int) -> None:
        """Record an external write to a file of the container; None removes the file."""
        is_noticed = path == ACCEPTED or not (self._only_serves() or self._only_writes_to(path, text))
        self.outside.append((now - self.started + 1, path, whole(text)))
        if len(self.outside) > self._thin_at:
            self.outside = thinned(self.outside)
            self._thin_at = max(MAX_WRITES, len(self.outside) * 9 // 8)  # The last version of each file stays.
        if is_noticed:
            self.forget(now)

    def _only_writes_to(self, path: str, text: str | None) -> bool:
        """Return whether the script reads no file, and a write changes only a known file's content or time.

        The script then makes the same appends as before, so it need not run again.
        """
        if self.script is None or self.shared or self.neighbour or text is None or may_read_files(self.script):
            return False
        before = next((known for _, name, known in reversed(self.outside) if name == path), None)
        if before is None or mount_of(self.mounts, path.removesuffix(MARK)) is None or not self._records_appends:
            return False
        return path[-1:] != MARK or Attributes.parse(before)[:4] == Attributes.parse(text)[:4]

    @property
    def _records_appends(self) -> bool:
        """Whether another process can write to the same files."""
        return bool(self.shared or self.neighbour) or any(not mount.read_only for mount in self.mounts)

    def _only_serves(self) -> bool:
        """Return whether the script only serves requests forever, regardless of its files."""
        told = self._outcome
        if told is None or told.exit_at is not None or told.again_at is not None:
            return False
        kinds = {kind for _, kind, _, _ in told.effects}
        return "serve" in kinds and "follow" not in kinds

    def forget(self, now: int | None = None) -> None:
        """Discard the precomputed effects, or with `now` only those from that time on."""
        stopped_at = self._outcome.stopped_at if self._outcome is not None else None
        if stopped_at is not None and self.clock and self.started + stopped_at < self.clock.now:
            return  # The script was stopped in the past, and another run would only use up the same steps.
        self._outcome = self._complete = None
        if self._point is not None:
            point, told = self._point
            if now is None or self.started + point.state["now"] > now:
                self._point = (point.before, told[: point.told]) if now is not None and point.before else None
        self._reach = self._asked = -1

    def image_files(self) -> dict[str, str]:
        """Return the initial file system: the image's files, mounted volumes, and the kubelet's files in /etc."""
        if self.etc is None:
            return self.files
        base = files_of(self.image, "busybox" in self.packages, "apk" in self.packages) if self.packages else {}
        made = {self.cwd.rstrip("/") + "/": ""} if self.cwd.strip("/") else {}
        return {**uncovered(base, self.mounts), **self.etc(), **made, **self.files}

    def marked(self, at: int, path: str, text: Any) -> Any:
        """Return the content of the script's write at a lab time, marked if it is an append."""
        counts = self.appends.get((at - self.started, path, len(text))) if text is not None else None
        return as_append(text, counts[-1]) if counts else text

    def _marked(self, writes: list[tuple[int, Any, Any]]) -> list[tuple[int, Any, Any]]:
        return [(at, path, self.marked(at, path, text)) for at, path, text in writes] if self.appends else writes

    def effects(self, kind: str, until: int, since: int = -FOREVER) -> list[tuple[int, Any, Any]]:
        """Return the effects of one kind after `since` and up to `until`, as (lab time, value, detail).

        `file` includes other writers.
        """
        if kind != "file":
            return self._own_effects(kind, until, since)
        theirs = self.shared.writes(self, until, since) if self.shared is not None else []
        own = self._own_effects("file", until, since)
        own = self._with_outside(self._marked(own) if self.neighbour is None else own, until, since)
        return sorted([*theirs, *own], key=when) if theirs else own

    def _with_outside(self, own: list[tuple[int, Any, Any]], until: int, since: int) -> list[tuple[int, Any, Any]]:
        if not self.outside:
            return own
        # `touch` stamps a write one microsecond later, so include that to make it visible now.
        stamped = ((self.started + at, path, text) for at, path, text in self.outside)
        return sorted([*(write for write in stamped if since < write[0] <= until + 1), *own], key=when)

    @property
    def predictable_until(self) -> int:
        """The lab time up to which the last run has predicted the script, which may then need an outside answer."""
        known = self._outcome
        if known is not None and (known.exit_at or 0) > self._reach:
            return self.started  # A pipeline such as `tail -f | head` ends at the run's limit, so the limit matters.
        if known is None or known.again_at is None or known.again_at > self._reach or known.stopped_at is not None:
            return FOREVER
        return self.started + known.again_at - 1

    def inputs(self) -> tuple[Any, ...]:
        """Return a fingerprint of the inputs so far, to detect when the precomputed effects are stale."""
        return len(self.outside), len(self.arrivals or ()), self.term_at

    def _own_effects(self, kind: str, until: int, since: int = -FOREVER) -> list[tuple[int, Any, Any]]:
        if self.script is None or (kind == "file" and only_asks(self.script)):
            return []
        effects, started = self._select(until, kind), self.started
        wanted = effects[first_at(effects, since - started + 1) : first_at(effects, until - started + 1)]
        return [(started + at, value, detail) for at, _, value, detail in wanted]

    def _select(self, until: int, *kinds: str) -> list[Effect]:
        """Return the effects of some kinds in time order, at least up to lab time `until`. They are cached."""
        outcome = self._upto(until)
        if outcome is not self._selected[0]:
            self._selected = outcome, {}
        cache = self._selected[1]
        if kinds not in cache:
            cache[kinds] = sorted((effect for effect in outcome.effects if effect[1] in kinds), key=when)
        return cache[kinds]

    def story(self, until: int) -> Outcome | None:
        """Return the script's outcome, computed at least up to lab time `until`; None if there is no script."""
        return None if self.script is None else self._forecast(until)

    def _forecast(self, until: int) -> Outcome:
        """Return the outcome on which timers may rely.

        No timer is reset when another container gets input, so what follows from its writes after `until` is left out.
        """
        outcome, limit = self._upto(until), until - self.started
        if self.shared is None or not self.shared.is_ahead:
            return outcome
        ends = (outcome.exit_at, outcome.again_at, outcome.stopped_at)
        again_at = self._wakeups.after(limit)
        if again_at is None or any(end is not None and end <= limit for end in ends):
            return outcome
        return Outcome(outcome.effects[: first_at(outcome.effects, limit + 1)], None, 0, again_at, outcome.files)

    def last_gap(self, until: int) -> int | None:
        """Return the lab time up to which loop iterations were last skipped, or None if none were."""
        gaps = self._own_effects(pacing.SKIP, until) if self.samples is not None else ()
        return gaps[-1][0] if gaps else None

    def complete(self) -> Self:
        """Return a copy that skips fewer iterations of a load generator, for a reader of the whole log."""
        if self._complete is None:
            twin = copy.copy(self)
            twin.answers, twin._allowance = [], pacing.COMPLETE
            twin._outcome = twin._point = None
            twin._merged = []
            twin._reach = twin._asked = -1
            self._complete = twin
        self._complete.outside = self.outside
        found: Self = self._complete
        return found

    def _told(self, glides: bool = False) -> Outcome:
        """Return the script's outcome as far ahead as it can be computed now."""
        known, now = self._outcome, self.clock.now if self.clock else self.started
        if self.shared is not None:
            if self.shared.is_ahead or known is None or known.again_at is not None:
                self.shared.run_ahead(now + LOOK_AHEAD)
            if self.shared.is_ahead:
                return self._forecast(now + LOOK_AHEAD)
            known = self._outcome
        if known is not None and known.stopped_at is not None:
            return known
        if known is not None and self.started + (known.again_at or 0) > now:
            if known.spent:
                return known  # another run would get no further
            if self.kept.get(SHARED_WRITE) == now and self.shared is None and not may_read_files(self.script):
                return known  # The other Pod's write has not changed what the script does.
        if self._outcome is None or self._outcome.again_at is not None:
            # For a loop that matters only through its side effects, the near future is enough.
            reach = self._limit_look_ahead(2 * (now - self.started) + LOOK_AHEAD if is_felt(self.script) else YEAR)
            outcome = self._run(reach, MAX_STEPS, glides)
            if self.is_lost(outcome, now):
                if (outcome.again_at or 0) > BUSY:  # A script that mostly sleeps would spend its steps on many hours.
                    reach = min(reach, 2 * (now - self.started))
                outcome = self._run(reach, glides=glides)
            self._outcome, self._reach = outcome, reach
        return self._outcome

    def is_lost(self, outcome: Outcome, now: int) -> bool:
        """Return whether a run used up its steps before `now`, with no loop checkpoint to continue from."""
        stopped = outcome.spent and outcome.again_at is not None
        return stopped and self._point is None and self.started + outcome.again_at <= now

    def _limit_look_ahead(self, limit: int) -> int:
        """Limit how far ahead the script is run, because others' writes are known only for the near future."""
        is_written = SHARED_WRITE in self.kept and self.kept[SHARED_WRITE] == self.clock.now
        if self.clock is None or (self.shared is None and self.neighbour is None and not is_written):
            return limit
        return min(limit, self.clock.now + LOOK_AHEAD - self.started)

    def _upto(self, now: int) -> Outcome:
        """Return the script's outcome at least up to `now`. The horizon doubles, so that frequent calls stay cheap."""
        if self._is_sampled:
            return self._outcome or Outcome([], None, 0, None, {})
        if self.running is not None and self.running.looked_at:
            # The script is querying its own Pod. Return its effects so far to avoid endless recursion.
            told = self._point[1] if self._point else []
            return Outcome([*told, *self.running.effects], None, 0, None, self.running.files)
        offset = now - self.started
        wanted = offset
        if self.shared is not None and (self.shared.is_ahead or self._ends_before(offset)):
            wanted = self.shared.run_ahead(now) - self.started
        if self._outcome is not None and self._outcome.stopped_at is not None:
            return self._outcome
        if self._ends_before(offset):
            margin = offset // MARGIN if self.shared is None else 0
            reach = max(wanted, self._limit_look_ahead(max(2 * self._reach, offset + margin, 10 * SECOND)))
            if self._outcome is not None and self._cost > EXPENSIVE:
                reach = max(reach, 2 * self._reach)  # Each run starts from the beginning, so there must be few of them.
            reach = reach if self.samples is None else offset  # The last iterations before that time are not skipped.
            outcome = self._run(reach)
            self._outcome, self._reach = outcome, reach
        again_at, present = self._outcome.again_at, self.clock.now - self.started if self.clock else offset
        if again_at is not None and self._asked < again_at <= min(offset, present):
            self._outcome = self._run(self._reach)
        return self._outcome

    def _ends_before(self, offset: int) -> bool:
        """Return whether the script has to run again to reach an offset."""
        return self._outcome is None or (self._reach < offset and self._outcome.again_at is not None)

    def _run(self, limit: int, max_steps: int = 10 * MAX_STEPS, glides: bool = False) -> Outcome:
        outcome, budget = self._run_shell(limit, max_steps, glides)
        self._cost = budget.steps
        if outcome.killed or budget.stored > MEMORY // 32 or budget.steps > EXPENSIVE:
            gc.collect()  # A shell is in reference cycles, and the values of a few restarts would add up to gigabytes.
        return outcome

    def _run_shell(self, limit: int, max_steps: int, glides: bool) -> tuple[Outcome, Budget]:
        present = self._asked = self.clock.now - self.started if self.clock else limit
        point, told = self._point or (None, [])
        others = self._others(limit)
        if point is not None:
            others = [write for write in others if write[0] > point.state["now"]]
        if point is not None and (self.neighbour or self).shared is not None:
            # The checkpoint may lack earlier appends, so the script gets each file's whole content.
            others = [(at, path, whole(text)) for at, path, text in others]
        since = 0 if point is None else point.state["now"]
        shell = Shell(
            self.env,
            self.image_files() if point is None else point.files,
            limit,
            self.wall,
            self.answers,
            self._question if self.ask else None,
            present,
            dict.fromkeys(self.serves, self.program if self.neighbour is None else None),
            dict.fromkeys(self.program.checks, self.verdict),
            self.term_at,
            max_steps,
            None if self.arrivals is None else Input(self.arrivals, self.terminal is not None, since),
            self.raw,
            others,
            self.cwd,
            self.pid,
            self.identity,
            self.mounts,
            self.commands,
            changing=self.shared is not None or self.neighbour is not None,
            begun=self.wall if self.neighbour is None else self.neighbour.wall,
        )
        shell.outlived = self.neighbour is not None
        shell.image = (self.neighbour or self).image
        if self.shared is not None:
            shell.wakeups = self._wakeups = Wakeups()
        if self._records_appends:
            shell.appends = self.appends = self.appends if point is not None else {}
        if glides:
            shell.glide = self._glide
        typed = any(arrival.kind != EOF for arrival in self.arrivals or ())
        if asks(self.script) and (not typed or endless(self.script)):
            shell.main = main_loops(self.script)
        shell.pacer, shell.marks_prompts = self._pacer(), self._marks_prompts()
        outer, self.running = self.running, shell
        shell.looked_at = outer is not None
        try:
            with Isolated(self._keep_not_simulated):
                outcome = shell.run(self.script) if point is None else go_on(shell, point)
        finally:
            self.running = outer
        if shell.point is not None:
            before, known = shell.point.before, 0
            if before is not None:
                known = len(told) + before.effects
            elif point is not None:
                before, known = (point, len(told)) if point.state["now"] <= present else (point.before, point.told)
            mark = shell.point._replace(before=before and before._replace(before=None), told=known)
            self._point = mark, told + shell.effects[: mark.effects]
        if outcome.spent and outcome.again_at == shell.now and self._point is None and max_steps > MAX_STEPS:
            outcome = outcome._replace(stopped_at=shell.now)
        if shell.marks_prompts:
            return outcome._replace(effects=self._with_echoes(told, outcome.effects, min(since, present))), shell.budget
        if told:
            outcome = outcome._replace(effects=told + outcome.effects)
        echoes = [(arrival.at, "out", arrival.echo, None) for arrival in self.arrivals or () if arrival.echo]
        if echoes:
            outcome = outcome._replace(effects=sorted([*echoes, *outcome.effects], key=when))
        return outcome, shell.budget

    def _keep_not_simulated(self, result: NotSimulated) -> None:
        if self.running is not None and len(self.not_simulated) < MAX_RESULTS:
            self.not_simulated.setdefault(result, self.started + self.running.now)

    def _with_echoes(self, told: list[Any], new: list[Any], since: int) -> list[Any]:
        """Return an interactive shell's effects and the terminal's echoes, sorted by time.

        The last run's result is reused up to the offset `since`, so that late commands cost no more than early ones.
        """
        since, start = since if self._merged else 0, len(told)
        # The effects of one command are not sorted, but none is later than the prompt that follows it.
        while start and not (told[start - 1][1] == "screen" and told[start - 1][0] < since):
            start -= 1
        typed = self.arrivals[first_at(self.arrivals, since) :]
        echoes = [(arrival.at, "out", arrival.echo, None) for arrival in typed if arrival.echo]
        recent = [effect for effect in (*echoes, *told[start:], *new) if effect[0] >= since]
        self._merged = self._merged if since else []
        self._merged[first_at(self._merged, since) :] = sorted(recent, key=when)
        return self._merged

    def _pacer(self) -> pacing.Pacer:
        """Create the pacer of one run; it may skip iterations only if no server is affected by the requests."""
        if self.samples is None:
            return pacing.Pacer()
        return pacing.Pacer(self._allowance, [at - self.started for at in self.samples.changes()])

    def _glide(self, offset: int) -> bool:
        """Advance the clock to one of the script's queries, if nothing else is due before it."""
        if not self.clock.glide(self.started + offset):
            return False
        self._asked = offset
        return True

    def _question(self, query: Query[Any]) -> Any:
        if isinstance(query, queries.Kubectl) and self._is_without_side_effects():
            return 1, "", TOO_MANY, 0
        if isinstance(query, queries.Exchange | queries.DnsQuery) and self._is_without_side_effects():
            query = replaced(query, request=query.request._replace(unheard=len(self.answers) + 1))
        if self.running is None:
            return self.ask_with({}, query)
        answer = self.ask_with(self.running.files, query)
        if isinstance(query, queries.Exchange) and self.samples is not None:
            return self.samples.then(astuple(query), self.started + self.running.now, Answer(*answer))
        return answer

    def ask_with(self, files: Mapping[str, Any], query: Query[Any]) -> Any:
        """Send a query to the outside, with /etc/hosts and /etc/resolv.conf from `files` if they were edited."""
        if self.neighbour is None and isinstance(query, queries.MemoryUsage):
            return 1 << 20  # a script that queries its own usage
        if self.neighbour is None and isinstance(query, queries.ProcessQuery):
            return self.ask(queries.FromProcess(self, query))
        main = self if self.neighbour is None else self.neighbour
        if isinstance(query, queries.HostQuery) and main.etc is not None:
            if main.names is None:
                main.names = {path: main.etc().get(path, "") for path in (HOSTS, CONFIGURATION)}
            found = {path: str(files.get(path, "")) for path in main.names}
            if found != main.names:
                return self.ask(queries.WithEtcFiles(found, query))
        return self.ask(query)

    def _is_without_side_effects(self) -> bool:
        """Return whether the script's queries must have no side effects, because they are sent only when observed."""
        return self.neighbour is None and not self.followed and endless(self.script)

    def _others(self, limit: int) -> list[tuple[int, str, str | None]]:
        """Return other writers' changes to the process's files, up to the offset ``limit``."""
        if self.neighbour is None and self.shared is None:
            return self.outside
        until = self.started + limit
        if self.neighbour is None:
            theirs = self.shared.writes(self, until)
        else:
            theirs = self.neighbour.foreign_writes(until, self.started)
        there = [(max(0, at - self.started), path, text) for at, path, text in theirs]
        return sorted([*there, *self.outside], key=when)

    def foreign_writes(self, until: int, since: int) -> list[tuple[int, Any, Any]]:
        """Return the writes that a process started beside this one sees, except direct external writes."""
        theirs = self.shared.writes(self, until, since) if self.shared is not None else []
        return [*theirs, *self._marked(self._own_effects("file", until, since))]


def when(event: tuple[Any, ...]) -> int:
    """Return an event's time, as a sort key."""
    return event[0]
