"""The log and the other output of a process."""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import NotSimulated
from k8slab.base.sim.timestamps import rfc3339, rfc3339_micro
from k8slab.programs.containers.execution import when
from k8slab.programs.containers.images.declaration import UserSettings
from k8slab.programs.containers.running_servers import RunningServers
from k8slab.programs.containers.webserver import site_of
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.console import MAIN, first_at
from k8slab.programs.runtime.exchange import Answer, Talker
from k8slab.programs.runtime.host_barrier import as_server
from k8slab.programs.runtime.mounts import room
from k8slab.programs.runtime.origin import Origin, apache_date, javascript_date, klog, own_address, redis_date, versions
from k8slab.programs.runtime.outcome import FOREVER, LOST, UNFINISHED
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.registry import server_spec

with lazy_imports(globals()):
    from k8slab.programs.containers.ignored_settings import notices
    from k8slab.programs.runtime.crash import crashed

MAX_SAID = 10_000
"""Maximum number of request log lines that a process keeps."""


class Speech(RunningServers):
    """A process with a log and other output.

    Attributes:
        settings: what the manifest gave its container, if the log has to name the settings that are ignored.
        lock: the lock on its data directory that it holds or waits for, which the kubelet manages.
    """

    __slots__ = ("lock", "settings")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.settings: UserSettings | None = None
        self.lock: Any = None

    def note(self, answer: Answer, now: int) -> None:
        """Record a request's effects: its log lines, and any exit that it causes."""
        self.served += 1
        self.said.extend((now, line) for line in answer.log)
        del self.said[:-MAX_SAID]
        if answer.exits is not None:
            self.left = (now + answer.took, answer.exits)

    def reload(self, program: Program, now: int) -> None:
        """Record and log a reload of the server's configuration."""
        self.reread = program
        self.reloads += 1
        wall = rfc3339(self.wall + now - self.started)
        for text in (
            "signal 1 (SIGHUP) received from 47, reconfiguring", "reconfiguring", 'using the "epoll" event method',
            "start worker processes",
        ):  # fmt: skip
            self.said.append((now, f"{wall[:10].replace('-', '/')} {wall[11:19]} [notice] 1#1: {text}"))

    def take_leave(self, program: Program, now: int) -> None:
        """Record a graceful shutdown, so that the server's shutdown messages appear in its log."""
        server = program.server if isinstance(program.server, str) else type(program.server).__name__.lower()
        if server_spec(server).shutdown_log and (program.logs or self.script is not None):
            self.farewell = self.farewell or (now, server)

    def logs(self, until: int) -> list[tuple[int, str]]:
        """Return the log up to `until`, as (lab time, line)."""
        lines = self._own_logs(until)
        if found := self._notices(until):
            lines = sorted([*found, *lines], key=when)
        said = [line for line in self.said if line[0] <= until]
        if self.farewell is not None and self.farewell[0] <= until:
            at, server = self.farewell
            said += [(at, self._dated(line, at)) for line in server_spec(server).shutdown_log]
        return sorted([*lines, *said], key=when) if said else lines

    def _notices(self, until: int) -> list[tuple[int, str]]:
        """Return the lines about what is not simulated. A program that refuses to start logs only its error."""
        if self.settings is None or until < self.started or (self.script is None and self.refusal(self.program)):
            return []
        return notices(self, until)

    def not_simulated_until(self, until: int) -> list[NotSimulated]:
        """Return what the image ignores, and what the script has reported as not simulated up to a lab time."""
        ignored = [NotSimulated(line.removeprefix("k8slab: "), "ignored") for _, line in self._notices(until)]
        return ignored + [result for result, at in self.not_simulated.items() if at <= until]

    def ends_mid_line(self, until: int) -> bool:
        """Return whether the script's output up to `until` lacks a final newline."""
        for at, kind, text, detail in reversed(self._upto(until).effects if self.script is not None else ()):
            if self.started + at <= until and kind in ("log", "out", "err"):
                return bool(detail == UNFINISHED if kind == "log" else not text.endswith("\n"))
        return False

    def complaints(self, until: int) -> set[tuple[int, str]]:
        """Return the log lines that the script wrote to standard error."""
        effects = () if self.script is None else self._upto(until).effects
        said = ((at, text) for at, kind, text, stream in effects if kind == "err" or (kind, stream) == ("log", "err"))
        return {(self.started + at, line) for at, text in said for line in text.splitlines()}

    def _own_logs(self, until: int) -> list[tuple[int, str]]:
        if self.script is None:
            return [*self._service_logs(self.program, self.started, until), *self._told_by_server(until)]
        lines: list[tuple[int, str]] = []
        partial = ""
        outcome = self._upto(until)
        for at, kind, value, _ in outcome.effects:
            if self.started + at > until:
                break
            if kind == "log":
                lines.append((self.started + at, value))
            elif kind in ("out", "err"):
                *whole, partial = (partial + value).split("\n")
                lines.extend((self.started + at, line) for line in whole)
            elif kind == "serve":
                lines.extend(self._service_logs(value, self.started + at, until))
        if partial:
            lines.append((until, partial))
        if self.is_lost(outcome, until - 1):
            lines.append((self.started + (outcome.again_at or 0), LOST))
        return lines

    def _told_by_server(self, until: int) -> list[tuple[int, str]]:
        server = self.program.server
        if not isinstance(server, Talker):
            return []
        try:
            lines = as_server(server, server.told, site_of(self, until))
        except OverBudget as error:
            return [(self.started, str(error))]
        except Exception as error:
            return [(self.started, crashed(self.image, error))]
        return [(self.started + at - self.wall, line) for at, line in lines]

    def events(self, until: int, since: int = 0) -> list[tuple[int, str, Any]]:
        """Return the process's output and side effects in time order, as (lab time, kind, value).

        The kinds are `out`, `err`, `file` (with the time, path and content), `signal`,
        `reload` (with the reloaded server), `serve` (with a starting
        server and its command line), `quit` (with an exiting server), `memory` (bytes) and `cpu` (millicores), each
        with an amount and its end in lab time, and `screen` (with a request for an editor or pager).

        A script's events are returned as far as they are computed, and a server's log up to lab time `until`.
        Events before the lab time `since` may be left out.
        """
        found: list[tuple[int, str, Any]] = [(at, "out", line + "\n") for at, line in self.said if at <= until]
        if self.script is None:
            found.extend((at, "out", line + "\n") for at, line in self._notices(until))
            found.extend((at, "out", line + "\n") for at, line in self._service_logs(self.program, self.started, until))
            found.sort(key=when)
            return found
        effects = self._upto(until).effects
        first = first_at(effects, since - self.started) if effects is self._merged else 0
        for offset, kind, value, detail in effects[first:]:
            at = self.started + offset
            if kind == "log":
                found.append((at, "out", value + "\n"))
            elif kind in ("out", "err", MAIN, "signal", "reload", "quit", "screen"):
                found.append((at, kind, value))
            elif kind == "file":
                found.append((at, kind, (at, value, detail)))
            elif kind in ("memory", "cpu"):
                found.append((at, kind, (value, FOREVER if detail is None else self.started + detail)))
            elif kind == "serve":
                found.append((at, kind, (value, detail)))
                found.extend((moment, "out", line + "\n") for moment, line in self._service_logs(value, at, until))
        found.sort(key=when)
        return found

    def refusal(self, program: Program) -> str:
        """Return the error with which a program exits at startup, or an empty string if it starts."""
        if program.needs_env and not any(self.env.get(name) for name in program.needs_env):
            return program.needs_env_log or "missing configuration"
        given = {name: self.env[name] for name in program.refuses_env if name in self.env}
        if any(program.refuses_env[name] in ("*", value) for name, value in given.items()):
            return program.refuses_env_log or "wrong configuration"
        if program.writes_to and all(room(self.mounts, place) for place in program.writes_to):
            return ""
        if program.needs_root_log and self.identity.uid:
            return program.needs_root_log
        if program.needs_writable_log and self.identity.read_only:
            return program.needs_writable_log
        startup_error = server_spec(program.server).startup_error
        return startup_error(self, program) if startup_error else ""

    def _service_logs(self, program: Program, start: int, until: int) -> list[tuple[int, str]]:
        refusal = self.refusal(program)
        if refusal:
            lines = refusal.splitlines()
            at = start + 100 * MILLISECOND
            return [(at, self._dated(line, at)) for line in lines if at <= until]
        found = [(start + at, self._dated(line, start + at)) for at, line in program.logs if start + at <= until]
        if program.log_every:
            period, line = program.log_every
            count = min((until - start) // period, 100_000)
            found.extend((start + turn * period, line) for turn in range(1, count + 1))
            found.sort()
        return found

    def _dated(self, line: str, at: int) -> str:
        """Fill in a log line's placeholders in braces: timestamps in various formats, and the hostname."""
        if "{" not in line:
            return line
        now = rfc3339(self.wall + at - self.started)
        wall = self.wall + at - self.started
        for word, text in (
            ("{day}", now[:10]),
            ("{micro}", rfc3339_micro(wall)),
            ("{date}", now[:10].replace("-", "/")),
            ("{time}", now[11:19]),
            ("{iso}", f"{now[:10]} {now[11:19]}.000"),
            ("{klog}", klog(wall, "")),
            ("{redis}", redis_date(wall)),
            ("{fpm}", redis_date(wall)[:20].replace(" ", "-", 2)),
            ("{javascript}", javascript_date(wall)),
            ("{unix}", str(wall // SECOND)),
            ("{version}", versions(Origin(self.image).tag, "")["version"] if "{version}" in line else ""),
            ("{hostname}", self.env.get("HOSTNAME", "")),
            ("{apache}", apache_date(wall)),
            ("{address}", own_address(self.image_files()) if "{address}" in line else ""),
        ):
            line = line.replace(word, text)
        return line
