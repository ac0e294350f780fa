"""`Process`: one run of a program on virtual time.

Everything about a process can be computed from its start, so no polling is needed: the kubelet asks when it will exit,
when its responses next change, and what it has logged so far.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from k8slab.base.kubernetes_version import RELEASE
from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.containers.execution import EXEC_LIMIT, LOOK_AHEAD, YEAR
from k8slab.programs.containers.resource_usage import SHELL_MEMORY, Consumption, grows_to
from k8slab.programs.containers.webserver import current_files, respond
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.budget import REQUEST_STEPS, Budget, OutOfMemory, OutOfSteps
from k8slab.programs.runtime.console import INTERRUPT, MAIN, first_at
from k8slab.programs.runtime.exchange import (
    CHANGING,
    EMPTY,
    LOOPBACK,
    OTHER,
    OUT_OF_MEMORY,
    REFUSED,
    Answer,
    HTTPRequest,
)
from k8slab.programs.runtime.identity import EVERYTHING
from k8slab.programs.runtime.origin import Origin, own_address
from k8slab.programs.runtime.outcome import Outcome
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.queries import Query
from k8slab.programs.runtime.resolver import gateway_of
from k8slab.programs.runtime.servers import is_restless
from k8slab.programs.shell.endless import endless, has_while_loop, tails_file

with lazy_imports(globals()):
    from k8slab.programs.containers.command_support import runs_here
    from k8slab.programs.runtime.crash import crashed
    from k8slab.programs.shell.checkpoint import asks
    from k8slab.programs.shell.commandline import command_node
    from k8slab.programs.shell.run import Shell

BESIDE = 7
"""The PID of a process that a probe or hook starts."""
SELDOM = 16
"""A probe whose result may change over time is re-evaluated after 1/SELDOM of the process's age.

A probe that depends on other Pods is re-evaluated every time.
"""
FILED = 900 * SECOND
"""Microseconds for which probe requests are written to a log on a volume; later ones would only keep an idle lab busy.
"""
CLOCKS = frozenset(("date", "python", "python3", "find"))
"""Commands with which a probe can check the age of something."""
OUTLIVED = "k8slab: the lab keeps this container running. A real one exits if `tail -f` finds no file"
PROBE = (("User-Agent", f"kube-probe/{RELEASE}"), ("Accept", "*/*"))


@dataclass(frozen=True)
class Ending:
    """How and when a process ends: `reason` is Completed, Error or OOMKilled."""

    at: int
    code: int
    reason: str


class Inquiry:
    """Tracker of whether a script queries the container's own program, or asks for its unknown `ports`."""

    def __init__(self, ports: tuple[int, ...] | None) -> None:
        self.asked, self._ports = False, ports
        self.hosts: set[str] = set()
        """The hosts that the script has contacted."""

    def ask(self, further: Any, query: Query[Any]) -> Any:
        """Record a query and forward it."""
        self.asked = self.asked or (isinstance(query, queries.PortQuery) and query.host in LOOPBACK)
        self.asked = self.asked or (isinstance(query, queries.Ports) and self._ports is None)
        if isinstance(query, queries.HostQuery):
            self.hosts.add(query.host)
        return further(query)


class Process(Consumption):
    """One run of a program or shell script: its exit, and its responses to requests and probes."""

    __slots__ = ()

    def ending(self, memory_limit: int | None = None, glides: bool = False) -> tuple[Ending | None, int | None]:
        """Return the process's exit if it is known, and the lab time at which to check again if it is not yet.

        With `glides`, the script may advance the clock to its next queries if nothing else is due before them.
        """
        if self.left is not None:
            return _ending(*self.left), None
        if self.script is None:
            return self._service_ending(memory_limit), None
        if endless(self.script) and not any(each.kind == INTERRUPT for each in self.arrivals or ()):
            if failure := self._tail_failure():
                return failure, None
            return None, self._again(self._told(glides)) if self.followed else None
        outcome = self._told(glides)
        fatal = self._out_of_memory(outcome, memory_limit)
        if fatal is not None and (outcome.exit_at is None or fatal <= outcome.exit_at):
            return Ending(self.started + fatal, 137, "OOMKilled"), None
        if outcome.exit_at is not None:
            return _ending(self.started + outcome.exit_at, OUT_OF_MEMORY if outcome.killed else outcome.code), None
        if outcome.again_at is not None:
            return None, self._again(outcome)
        return self._served_ending(outcome, memory_limit), None

    def _tail_failure(self) -> Ending | None:
        """Return the script's exit if `tail -f` finds no file. A costly script is run for only a minute."""
        if not tails_file(self.script) or asks(self.script):
            return None
        is_short = self.shared is None and not has_while_loop(self.script)
        outcome = self._forecast(self.started + (YEAR if is_short else LOOK_AHEAD))
        # Simulated servers do not create all of their log files.
        if outcome.exit_at is None or any(kind == "serve" for _, kind, _, _ in outcome.effects):
            return None
        # The kubelet first sees the container running, so a sidecar lets the app start and finds the file on restart.
        return _ending(self.started + outcome.exit_at + 2 * SECOND, outcome.code)

    def _own_logs(self, until: int) -> list[tuple[int, str]]:
        """Return the script's log, with a notice if `tail -f` has ended a script whose container keeps running."""
        lines = super()._own_logs(until)
        if self.script is None or self.neighbour is not None or not (tails_file(self.script) and endless(self.script)):
            return lines
        outcome = self._upto(until)
        if outcome.exit_at is None or self.started + outcome.exit_at > until or not outcome.code:
            return lines
        is_interrupted = any(each.kind == INTERRUPT for each in self.arrivals or ())
        return lines if is_interrupted or self._tail_failure() else [*lines, (self.started + outcome.exit_at, OUTLIVED)]

    def last_iteration(self) -> tuple[int, dict[str, str]] | None:
        """Return the lab time and the variables at the checkpoint of the script's loop; None if it has none."""
        state = self._point[0].state if self._point is not None else None
        return (self.started + state["now"], state["vars"]) if state else None

    def skip_iterations(self, until: int) -> None:
        """Continue the script's loop of requests at a later lab time.

        The journal does not record this, so it is only for a fork that is thrown away.
        """
        if self._point is not None and self.started + self._point[0].state["now"] < until:
            point, told = self._point
            del self.answers[point.state["answered"] :]
            self._point = point._replace(state=point.state | {"now": until - self.started}, before=None), told
            self._outcome, self._reach, self._asked = None, -1, -1

    def _again(self, outcome: Outcome) -> int | None:
        """Return the lab time at which the script must be simulated further, or None."""
        if outcome.again_at is None or self.is_lost(outcome, self.clock.now):
            return None
        return max(self.started + outcome.again_at, int(self.clock.now) + MILLISECOND)

    def _service_ending(
        self, memory_limit: int | None, program: Program | None = None, since: int = 0
    ) -> Ending | None:
        program = program or self.program
        start = self.started + since
        if self.refusal(program):
            return Ending(start + 200 * MILLISECOND, 1, "Error")
        endings = []
        fatal = grows_to(program, memory_limit)
        if fatal is not None:
            endings.append((start + fatal, 137, "OOMKilled"))
        if program.runs_for is not None:
            endings.append((start + program.runs_for, program.exit_code, ""))
        if not endings:
            return None
        at, code, reason = min(endings)
        return Ending(at, code, reason) if reason else _ending(at, code)

    def _served_ending(self, outcome: Outcome, memory_limit: int | None) -> Ending | None:
        for at, kind, program, _ in outcome.effects:
            if kind == "serve":
                return self._service_ending(memory_limit, program, at)
        return None

    def _out_of_memory(self, outcome: Outcome, memory_limit: int | None) -> int | None:
        if not memory_limit:
            return None
        used = SHELL_MEMORY
        for at, kind, value, _ in outcome.effects:
            if kind == "memory":
                used += value
                if used > memory_limit:
                    return at
        return None

    def terminate(self, now: int) -> Ending | None:
        """Return how the process exits on SIGTERM at `now`, or None if it ignores the signal."""
        program = self._acting(now)
        traps = self.script is not None and not endless(self.script) and self._traps(now)
        if program is not None and not (traps and program.stop_code is None):
            if program.stop_code is not None:
                self.take_leave(program, now)
            return None if program.stop_code is None else _ending(now + program.stop_after, program.stop_code)
        if not traps:
            return None
        self.term_at = now - self.started
        self._outcome = self._point = None
        outcome = self._forecast(now + EXEC_LIMIT)
        return None if outcome.exit_at is None else _ending(max(now, self.started + outcome.exit_at), outcome.code)

    def _traps(self, now: int) -> bool:
        """Return whether the script has a SIGTERM trap."""
        return any(self.started + at <= now for at, _, _, _ in self._select(now, "trap"))

    def is_defenceless(self, now: int) -> bool:
        """Return whether the process is a script without a SIGTERM trap."""
        return self.script is not None and (endless(self.script) or not self._traps(now))

    def trapped(self, now: int) -> set[str]:
        """Return the names of the other signals that the script traps."""
        return {name for _, name, _ in self.effects("handler", now)}

    def ready(self, now: int) -> bool:
        """Return whether the program's own health checks succeed."""
        program = self._acting(now)
        return program is not None and self._up(program, now) and not self._unhealthy(program, now)

    def listens(self, port: int, now: int) -> bool:
        """Return whether a connection to the port is accepted."""
        return self._listens(port, now) or any(guest.listens(port, now) for guest in self.guests)

    def _listens(self, port: int, now: int) -> bool:
        program = self._acting(now, port)
        if program is not None:
            known = program.ports is None or port in program.ports
            return known and self._up(program, now)
        return any(value == port and self.started + at <= now for at, _, value, _ in self._select(now, "listen"))

    def bound(self, now: int) -> tuple[int, ...]:
        """Return the ports that the process has claimed since its start, even if it is not serving yet."""
        others = tuple(port for guest in self.guests for port in guest.bound(now))
        if servers := self._servers(now):
            return (*(port for program, _ in servers for port in program.ports or ()), *others)
        return others + tuple(value for at, _, value, _ in self._select(now, "listen") if self.started + at <= now)

    def answer(self, request: HTTPRequest, now: int) -> Answer:
        """Return the response to a probe's GET request."""
        # The probe itself checks that its scheme matches the program's use of TLS.
        request = request._replace(tls=self.program.tls or (request.tls and self.has_certificate(request.port, now)))
        filed = self._files_probes(now)
        if filed:
            request = request._replace(client=gateway_of(own_address(self.files_at(now))))
        answer = self.exchange(request, now, self._restless)
        if (filed or CHANGING in self.kept) and self.publish is not None:
            for file, text in answer.files:
                self.publish(self, file, text)
        return answer

    def has_certificate(self, port: int, now: int) -> bool:
        """Return whether a server's own configuration enables TLS on a port, as nginx's `listen 443 ssl` does."""
        handshake = HTTPRequest(port=port, tls=True, protocol="tls")
        return "BEGIN CERTIFICATE" in self.exchange(handshake, now, False).body

    def _files_probes(self, now: int) -> bool:
        """Return whether this is a recently started nginx that logs probes to a volume for a sidecar."""
        is_early = self.program.server == "nginx" and now - self.started < FILED
        return is_early and any(mount.path.startswith("/var/log") for mount in self.mounts)

    def exchange(self, request: HTTPRequest, now: int, noted: bool = True) -> Answer:
        """Return the response to a request. If `noted`, the resulting log lines are kept."""
        if not self._listens(request.port, now):
            guest = next((each for each in self.guests if each.listens(request.port, now)), None)
            return guest.exchange(request, now, noted) if guest is not None else Answer(REFUSED)
        program = self._acting(now, request.port)
        if program is None:
            return Answer(200)
        if self._unhealthy(program, now):
            return Answer(500)
        budget = Budget(REQUEST_STEPS)
        try:
            answer = respond(self, program, request, now, budget)
        except OutOfMemory as error:
            answer = Answer(EMPTY, log=(str(error),), exits=OUT_OF_MEMORY)
        except OutOfSteps as error:
            answer = Answer(500 if request.protocol == "http" else OTHER, f"{error}\n", log=(str(error),))
        except Exception as error:
            said = crashed(self.image or "the server", error)
            answer = Answer(500 if request.protocol == "http" else OTHER, said + "\n", log=(said,))
        if noted:
            self.note(answer, now)
        return answer._replace(steps=answer.steps + budget.steps) if budget.steps else answer

    def server_on(self, port: int, now: int) -> Any:
        """Return the simulated server that answers on a port, or None."""
        program = self._acting(now, port)
        return program.server if program is not None else None

    def places(self, port: int, now: int) -> list[str]:
        """Return the addresses to which the server's configuration binds a port, if it names any."""
        found = getattr(self.server_on(port, now), "places", None)
        return [address.replace("localhost", "127.0.0.1") for address in found(port)] if found else []

    def execute(
        self, argv: list[str], now: int, hook: bool = False, commands: Mapping[str, Any] | None = None
    ) -> tuple[int, str, int]:
        """Run a command in the container, and return its exit code, output and duration in microseconds.

        Code -1 means that the command does not exist; the output is then the runtime's message. A `hook` does not wait
        for a stand-in to be ready. If given, `commands` are the node's commands, run as root from outside the
        container.
        """
        program = self._acting(now)
        who = self.identity._replace(uid=0, capabilities=EVERYTHING) if commands else self.identity
        commands = commands or self.commands
        verdict = (0, "ok\n") if hook or self.ready(now) else (1, "")
        if self.program.stand_in and not runs_here(
            argv, True, self.files_at(now), tuple(mount.path for mount in self.mounts), commands or ()
        ):
            return *verdict, 0
        names = program.checks if program else self.program.checks
        files, own = current_files(self, now), Inquiry(self.program.ports)
        shell = Shell(
            self.env,
            files,
            EXEC_LIMIT,
            self.wall + now - self.started,
            ask=partial(own.ask, partial(self.ask_with, files)) if self.ask else None,
            checks=dict.fromkeys(names, verdict),
            cwd=self.cwd,
            identity=who,
            mounts=self.mounts,
            commands=commands,
            begun=self.wall,
            pid=BESIDE,
        )
        outcome = shell.run(command_node(argv, commands))
        others = own.hosts - {*LOOPBACK, "0.0.0.0", self.env.get("HOSTNAME")}
        if not hook and ((others and others != {own_address(files)}) or not CLOCKS.isdisjoint(shell.hashed)):
            # as a probe, the command may fail later even if nothing changes in the container
            self.kept[CHANGING] = "others"
        for at, kind, text, _ in outcome.effects:
            if kind == MAIN:
                self.said.extend((now + at, line) for line in text.splitlines())
            elif kind == "reload":
                self.reload(text, now + at)
        if self.publish is not None:
            for _, kind, path, text in outcome.effects:
                if kind == "file":
                    self.publish(self, path, whole(text))
        output = "".join(line + "\n" for at, kind, line, _ in outcome.effects if kind == "log")
        if self.program.stand_in and (outcome.exit_at is None or (outcome.code and own.asked)):
            return *verdict, 0  # a stand-in's response says nothing about the real program
        if outcome.exit_at is None:
            return 0, output, EXEC_LIMIT
        return outcome.code, output, outcome.exit_at

    def next_change(self, now: int) -> int | None:
        """Return the next time after `now` at which any response may change, or None if none ever will."""
        if self._restless:
            return now + SECOND
        program = self._acting(now)
        served = program is not None or self.script is None
        changes = self._service_changes(program or self.program, now) if served else []
        if CHANGING in self.kept:
            # Time-dependent responses mostly change soon after the start.
            rarely = (now - self.started) // SELDOM if self.kept[CHANGING] == "time" else 0
            changes.append(now + max(SECOND, rarely))
        if self.script is not None and not (program is not None and CHANGING in self.kept):
            changes.append(self._script_change(now) or now)
        return min((at for at in changes if at > now), default=None)

    def _script_change(self, now: int) -> int | None:
        """Return the next time at which the script does something that a probe can notice."""
        ahead = now + LOOK_AHEAD
        outcome = self._forecast(ahead)
        for at, kind, _, _ in outcome.effects[first_at(outcome.effects, now - self.started + 1) :]:
            if kind in ("file", "listen", "serve", "quit"):
                return self.started + at
        return None if outcome.again_at is None and not endless(self.script) else ahead

    @property
    def _restless(self) -> bool:
        return is_restless(self.program, Origin(self.image, self.argv))

    def _unhealthy(self, program: Program, now: int) -> bool:
        if program.unhealthy_after is None:
            return False
        since = now - self.started - program.unhealthy_after
        return since >= 0 and (program.unhealthy_for is None or since < program.unhealthy_for)

    def _service_changes(self, program: Program, now: int) -> list[int]:
        changes = [self.started + program.ready_after]
        if program.unhealthy_after is not None:
            changes.append(self.started + program.unhealthy_after)
            if program.unhealthy_for is not None:
                changes.append(changes[-1] + program.unhealthy_for)
        return changes


def _ending(at: int, code: int) -> Ending:
    if code == OUT_OF_MEMORY:
        return Ending(at, 137, "OOMKilled")
    return Ending(at, code, "Completed" if code == 0 else "Error")
