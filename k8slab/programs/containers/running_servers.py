"""The server programs that run in a process, and their titles in `ps`."""

from __future__ import annotations

from collections.abc import Sequence

from k8slab.programs.containers.file_history import FileHistory
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.registry import process_spec
from k8slab.programs.runtime.titles import (
    CHILD,
    RENEWAL,
    WORKER,
    becomes,
    children,
    pausing,
    program_of,
    started_by,
    titles,
)
from k8slab.programs.shell.endless import only_asks

DAEMON = 40
"""The PID of the first server that a script starts in the background."""


class RunningServers(FileHistory):
    """A process that knows which server programs its command line or its script has started."""

    __slots__ = ()

    def _acting(self, now: int, port: int | None = None) -> Program | None:
        """Return the server program running at `now`, preferring the one on `port`; None if only the script runs."""
        return self._started(now, port)[0]

    def serving(self, now: int, port: int) -> Program | None:
        """Return the server program that answers on a port at `now`, or None if none does."""
        program = self._acting(now, port)
        return program if program is not None and (program.ports is None or port in program.ports) else None

    def line(self, now: int, port: int | None = None) -> tuple[str, ...]:
        """Return the command line of the server program running at `now`."""
        return tuple(self._started(now, port)[1])

    def _started(self, now: int, port: int | None) -> tuple[Program | None, Sequence[str]]:
        """Return the server program running at `now` and its command line, preferring the one on `port`."""
        servers = self._servers(now)
        if len(servers) > 1 and port is not None:
            own = [each for each in servers if port in (each[0].ports or ())]
            servers = own or [each for each in servers if each[0].ports is None] or servers
        return servers[0] if servers else (None, ())

    def _servers(self, now: int) -> list[tuple[Program, Sequence[str]]]:
        """Return the server programs running at `now`, each with its command line."""
        if self.script is None:
            return [(self.reread or self.program, self.argv)]
        if only_asks(self.script):
            return []
        found: list[tuple[Program, Sequence[str]]] = []
        for at, kind, program, argv in self._select(now, "serve", "reload", "quit"):
            if self.started + at > now:
                break
            if kind in ("serve", "reload") and not (argv and tuple(argv) in self.felled):
                found = (
                    _renewed(found, program, argv) if kind == "reload" and found else [*found, (program, argv or ())]
                )
            elif kind == "quit":
                found = [each for each in found if each[0] != program]
        return _renewed(found, self.reread, None) if found and self.reread else found

    def titles(self) -> list[list[object]]:
        """Return the PIDs and titles of its main processes, as `ps` shows them."""
        found = self._titles()
        for pid, line in self.daemons().items():
            found = [*found, *([int(str(number)) + pid - 1, title] for number, title in titles(line))]
        return [[int(str(pid)) + self.renewal(title), title] for pid, title in found]

    def renewal(self, title: object) -> int:
        """Return the offset added to a process's PID because reloads have replaced the worker processes."""
        return RENEWAL * self.reloads if title == WORKER else 0

    def _titles(self) -> list[list[object]]:
        """Return the PIDs and titles that follow from the command line."""
        alone = becomes(self.script)
        if alone and self.clock and not self.running and (pause := pausing(self.script, self.clock.now - self.started)):
            return [[1, " ".join(self.argv)], [CHILD, pause]]
        name = self.image.rpartition("/")[2].partition(":")[0]
        found = titles(alone or self.argv or (f"/app/{name}",), started_by(name))
        return found if len(found) > 1 else [*found, *children(self.script, waits=not alone)]

    def daemons(self) -> dict[int, tuple[str, ...]]:
        """Return the command lines of the servers that the script has started in the background, by PID."""
        if self.script is None or self.clock is None or only_asks(self.script):
            return {}
        known = {program_of(title) for _, title in self._titles()}
        effects = self.running.effects if self.running is not None else self._select(self.clock.now, "serve")
        found: dict[int, tuple[str, ...]] = {}
        for at, kind, _, argv in effects:
            if kind == "serve" and argv and self.started + at <= self.clock.now and tuple(argv) not in self.felled:
                name = program_of(titles(tuple(argv))[0][1])
                if process_spec(name).is_daemon and name not in known:
                    known.add(name)
                    found[DAEMON + 10 * len(found)] = tuple(argv)
        return found


def _renewed(
    servers: list[tuple[Program, Sequence[str]]], program: Program, argv: Sequence[str] | None
) -> list[tuple[Program, Sequence[str]]]:
    """Return the servers with the first one of the same type replaced by its reloaded program."""
    alike = (number for number, (each, _) in enumerate(servers) if type(each.server) is type(program.server))
    place = next(alike, 0)
    return [*servers[:place], (program, argv or servers[place][1]), *servers[place + 1 :]]
