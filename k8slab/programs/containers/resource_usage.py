"""Resource usage of a process: memory, CPU, process IDs, disk and outgoing requests."""

from __future__ import annotations

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.containers.process_output import Speech
from k8slab.programs.runtime.appended_files import sizes
from k8slab.programs.runtime.program import Program
from k8slab.programs.shell.endless import endless, pours

with lazy_imports(globals()):
    from k8slab.programs.shell.checkpoint import asks
    from k8slab.programs.shell.loop_analysis import Turn, fetches, sending, turn_of

MIB = 1 << 20
SHELL_MEMORY = MIB
FILLS = "fills"
"""The key in `kept` that marks an endless script whose files grow enough to matter; only such scripts are checked for
writes.
"""
LOG_PREFIX = 46
"""Length in bytes of the time, stream and tag that the runtime puts before each log line."""
LOG_LIMIT = 50 * MIB
"""Logs are rotated at 10Mi, and five files are kept (containerLogMaxSize, containerLogMaxFiles)."""


class Consumption(Speech):
    """A process with resource usage."""

    __slots__ = ()

    def memory(self, now: int) -> int:
        """Return the working set in bytes, including that of exec commands in the container."""
        return self._own_memory(now) + self._used_beside("memory", now)

    def _used_beside(self, kind: str, now: int) -> int:
        """Return the usage of exec commands.

        It is clamped to 0, because a killed writer's file may have been removed.
        """
        return max(0, sum(amount for _, each, amount, until in self.beside if each == kind and now < until))

    def _own_memory(self, now: int) -> int:
        program = self._acting(now)
        if program is None and endless(self.script):
            return SHELL_MEMORY
        if program is None:
            return SHELL_MEMORY + sum(v for at, _, v, _ in self._select(now, "memory") if self.started + at <= now)
        used = program.memory + program.memory_growth * max(0, now - self.started) // SECOND
        return min(used, program.memory_limit) if program.memory_limit else used

    def memory_bound(self, limit: int | None) -> int | None:
        """Return an upper bound on the memory usage, or None if there is none.

        `limit` is the container's memory limit.
        """
        if self.script is None:
            program = self.program
            most = program.memory if not program.memory_growth else program.memory_limit
        elif endless(self.script):
            most = SHELL_MEMORY
        else:
            most = SHELL_MEMORY + sum(value for _, kind, value, _ in self._told().effects if kind == "memory")
            most += sum(value.memory for _, kind, value, _ in self._told().effects if kind == "serve")
        return limit if most is None else most

    def cpu(self, now: int) -> int:
        """Return the millicores demanded by the process and exec commands, excluding request handling."""
        return self._own_cpu(now) + self._used_beside("cpu", now)

    def _own_cpu(self, now: int) -> int:
        program = self._acting(now)
        if program is not None:
            starting = program.startup_cpu is not None and not self._up(program, now)
            return program.startup_cpu if starting else program.cpu
        if endless(self.script):
            return self.turn().millicores
        return 1 + self._active_usage("cpu", now)

    def sample_usage(self, at: int) -> tuple[int, int, int, bool]:
        """Return `cpu`, `memory`, the CPU time of a request, and whether the first two stay the same as time passes.

        A script is not run any further, so that sampling has no side effects.
        """
        own = self.reread or self.program
        if self.script is None and not self.beside and own.startup_cpu is None and not own.memory_growth:
            return own.cpu, min(own.memory, own.memory_limit or own.memory), self.program.cpu_per_request, True
        self._is_sampled = True
        try:
            program = self._acting(at)
            varies = any(at < until for _, _, _, until in self.beside)
            if program is not None:
                is_starting = program.startup_cpu is not None and not self._up(program, at)
                varies = varies or is_starting or bool(program.memory_growth)
            if self.script is not None and not varies:
                varies = self._upto(at).again_at is not None or any(
                    self.started + (end if kind == "cpu" else begin) > at
                    for begin, kind, _, end in self._select(at, "cpu", "memory", "serve", "quit")
                )
            return self.cpu(at), self.memory(at), self.program.cpu_per_request, not varies
        finally:
            self._is_sampled = False

    def pids(self, now: int) -> int:
        """Return the number of processes and threads."""
        program = self._acting(now)
        return (
            program.pids
            if program is not None
            else 1 + (0 if endless(self.script) else self._active_usage("pids", now))
        )

    def _active_usage(self, kind: str, now: int) -> int:
        """Return the sum of the temporary effects of one kind that are active at `now`."""
        found = self._select(now, kind)
        return sum(value for at, _, value, until in found if self.started + at <= now < self.started + until)

    def turn(self) -> Turn:
        """Return the summary of one iteration of an endless script."""
        if self._turn is None:
            self._turn = turn_of(self.script, self.env, self.image_files(), self.mounts)
        return self._turn

    def sends(self) -> dict[tuple[str, int, str], float]:
        """Return the requests per second that the process sends continuously, by (host, port, path)."""
        if self.script is not None:
            return self.turn().requests if endless(self.script) and fetches(self.script) else {}
        return sending(self.program.sends) if self.program.sends else {}

    def questions(self) -> float:
        """Return the number of queries per second that an endless script sends."""
        return self.turn().questions if self.script is not None and endless(self.script) and asks(self.script) else 0

    def written(self, now: int) -> dict[str, int]:
        """Return the bytes that the process has written, by path."""
        found: dict[str, int] = {}
        program = self._acting(now)
        if program is not None and (program.disk or program.disk_growth):
            found[program.disk_path] = program.disk + program.disk_growth * max(0, now - self.started) // SECOND
        if self.script is not None and endless(self.script):
            writes = [(self.started + at, path, text) for at, path, text in self.outside]
            grown = self.turn().growth if FILLS in self.kept else {}
            found |= {path: rate * (now - self.started) // SECOND for path, rate in grown.items()}
        else:
            writes = self.own_writes(now)
        return found | sizes((path, text) for at, path, text in writes if at <= now + 1)

    def uses(self, now: int) -> dict[int, tuple[int, int]]:
        """Return the millicores and bytes in use, by the PID of each exec command; 0 is the process itself."""
        wanted = {0: (0, 0) if self.running else (self._own_cpu(now), self._own_memory(now))}
        for pid, kind, amount, until in self.beside:
            cpu, memory = wanted.get(pid, (0, 0))
            if now < until:
                wanted[pid] = (cpu + amount, memory) if kind == "cpu" else (cpu, memory + amount)
        total, most = sum(cpu for cpu, _ in wanted.values()), self.identity.cpu or self.identity.machine.cores * 1000
        return {pid: (cpu * most // max(most, total), memory) for pid, (cpu, memory) in wanted.items()}

    def log_bytes(self, now: int) -> int:
        """Return the size of the retained log in bytes."""
        if self.script is not None and endless(self.script):
            return 0
        if self.script is None and self.program.log_every:
            period, line = self.program.log_every
            return min((now - self.started) // period * (len(line) + LOG_PREFIX), LOG_LIMIT)
        return min(sum(len(line) + LOG_PREFIX for _, line in self.logs(now)), LOG_LIMIT)

    def may_fill(self, limited: bool) -> bool:
        """Return whether the process's writes may fill the node's disk or, if `limited`, reach a storage limit."""
        if self.script is None:
            return bool(self.program.disk_growth or self.program.disk >= 1024 * MIB or (limited and self.program.disk))
        if endless(self.script):
            if (limited or pours(self.script)) and sum(self.turn().growth.values()) > (0 if limited else MIB):
                self.kept[FILLS] = True
            return FILLS in self.kept
        kinds = ("size", "file") if limited else ("size",)
        return any(kind in kinds for _, kind, _, _ in self._told().effects)

    def _up(self, program: Program, now: int) -> bool:
        return now >= self.started + program.ready_after


def grows_to(program: Program, limit: int | None) -> int | None:
    """Return the microseconds until the program's memory exceeds the limit, or None if it never does."""
    if not limit:
        return None
    if program.memory > limit:
        return 300 * MILLISECOND
    if not program.memory_growth or (program.memory_limit and program.memory_limit <= limit):
        return None
    return (limit - program.memory) * SECOND // program.memory_growth + SECOND
