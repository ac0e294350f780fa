"""Request handling for Python scripts that run a server.

The interpreter's state is not stored. For each request, the script is replayed up to where it waits, with its original
files and query results. Its variables are then restored to their values after the last request.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.common.cpu_bound import COMPUTED
from k8slab.programs.plugins.apps.common.resume import PROBES, Start, back_to, is_remote, to_present
from k8slab.programs.plugins.apps.python.limits import Busy, Unfollowed, own_precision
from k8slab.programs.plugins.apps.python.server_state import Heap
from k8slab.programs.plugins.apps.python.tracebacks import summary
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.console import NULL
from k8slab.programs.runtime.exchange import (
    CHANGING,
    EMPTY,
    LOOPBACK,
    OTHER,
    OUT_OF_MEMORY,
    REFUSED,
    Answer,
    HTTPRequest,
    Site,
)
from k8slab.programs.runtime.outcome import FOREVER, Blocked, Horizon, Leave

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session
    from k8slab.programs.runtime.context import JobContext

PATIENCE = 3600 * SECOND
#: The responses to test requests that depend only on the request, variables and files. Loads repeat these very often.
_SAMPLES: dict[Any, tuple[Script, Answer]] = {}
MAX_SAMPLES = 256
_RANDOM = re.compile(r"random|uuid|secrets|alarm|itimer")


class Place(NamedTuple):
    """The runtime environment of a server process.

    Attributes:
        local: whether it listens only on the loopback interface.
        log: the file that receives its log, or "" for the container's log.
    """

    local: bool = False
    log: str = ""

    @classmethod
    def of(cls, shell: JobContext, host: str) -> Place:
        """Return the environment of a server that a shell starts on the address `host`."""
        target = shell.outputs.get(2, NULL)
        log = target[1] if isinstance(target, tuple) else "/dev/null" * (target is NULL)
        return cls(host in LOOPBACK, log)

    def refuses(self, request: HTTPRequest, site: Site) -> bool:
        """Return whether a loopback-only server refuses a request."""
        return self.local and is_remote(request, site)

    def logged(self, answer: Answer, site: Site) -> Answer:
        """Redirect a response's log lines to the server's log file, if it has one."""
        if not self.log or not answer.log:
            return answer
        text = site.files.get(self.log, "") + "".join(line + "\n" for line in answer.log)
        return answer._replace(log=(), files=answer.files + ((self.log, text),) * (self.log != "/dev/null"))


ANYWHERE = Place()


def is_taken(shell: JobContext, port: int) -> bool:
    """Return whether a process in the Pod already listens on a port."""
    return shell.ask_outside is not None and bool(shell.ask(queries.Connect("127.0.0.1", port))[0] > 0)


@dataclass(frozen=True)
class Placed:
    """A server that needs no script, with its runtime environment."""

    server: Any
    place: Place

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        if self.place.refuses(request, site):
            return Answer(REFUSED)
        return self.place.logged(self.server.answer(request, site), site)


@dataclass(frozen=True)
class Script:
    """A script that runs a server, with the data needed to replay it.

    Args:
        argv: the command line.
        start: its start time, working directory and recorded query results.
        place: its runtime environment.
        memory: its base memory usage in bytes, without large values.
    """

    argv: tuple[str, ...]
    start: Start
    place: Place = ANYWHERE
    memory: int = 0

    def places(self, port: int) -> list[str]:
        """Return the loopback address if the server is bound only to it."""
        return ["127.0.0.1"] if self.place.local else []

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request with the script's server. Output from the replayed start-up is discarded."""
        if self.place.refuses(request, site):
            return Answer(REFUSED)
        key = (request, site.started, *site.env.items(), *site.files.items()) if request.unheard else None
        script, answer = _SAMPLES.get(key, (None, None))
        if answer is not None and script == self:
            return answer
        with own_precision():
            session = self._replay_to_listen(request, site)
            answer = self._answer(session, request, site)
        if key is None or answer.status >= 400 or answer.files or answer.exits is not None or _varies(session):
            return answer
        # The date and the log would show whether an answer comes from the cache.
        answer = answer._replace(headers=tuple(one for one in answer.headers if one[0].lower() != "date"), log=())
        if len(_SAMPLES) >= MAX_SAMPLES:
            _SAMPLES.clear()
        _SAMPLES[key] = self, answer
        return answer

    def _answer(self, session: Session, request: HTTPRequest, site: Site) -> Answer:
        server, shell = session.servers.get(request.port), session.shell
        if server is None:
            return Answer(REFUSED)
        if request.protocol not in getattr(server, "PROTOCOLS", ("http",)):
            return Answer(OTHER)
        to_present(shell, site)
        shell.budget = session.meter.budget = site.budget
        session.timely, session.walker.nodes, session.signals.ends = False, 0, (FOREVER, 0)
        session.random.seed(f"{site.hostname} {site.wall} {site.served}")
        start, session.begun, heap = shell.now, len(shell.effects), Heap(session)
        heap.load()
        answer = _attempt(server, request)
        heap.save()
        session.over = session.walker.ended = True
        # A thread started by the handler ends the process. The simulation exits at once.
        if session.signals.ends[0] < FOREVER:
            answer = answer._replace(exits=session.signals.ends[1])
        if 0 < self.start.who.memory < self.memory + session.most:
            answer = Answer(EMPTY, exits=OUT_OF_MEMORY)
        if request.header("User-Agent").startswith(PROBES) and (session.timely or shell.answered):
            site.memory[CHANGING] = "others" if shell.answered else "time"
        effects = shell.effects[session.begun :]
        said = "".join(value for _, kind, value, _ in effects if kind in ("out", "err"))
        files = tuple((path, whole(text)) for _, kind, path, text in effects if kind == "file")
        log = (*said.splitlines(), *answer.log)
        answer = answer._replace(log=log, files=files, took=answer.took + shell.now - start)
        return self.place.logged(answer, site)

    def _replay_to_listen(self, request: HTTPRequest, site: Site) -> Session:
        """Replay the script up to the point where it waits for requests."""
        from k8slab.programs.plugins.apps.python.interpreter import begun

        for limit in (None, PATIENCE):
            shell = back_to(self.start, site, limit)
            session = begun(self.argv, shell)
            if request.port in session.servers:
                break
        return session


def _varies(session: Session) -> bool:
    """Return whether a response may depend on more than the request and the files: on time, chance or other servers."""
    may_be_random = any(map(_RANDOM.search, (session.source, *session.sources)))
    return bool(session.timely or session.shell.answered or session.tasks or may_be_random)


def _attempt(server: Any, request: HTTPRequest) -> Answer:
    """Return a server's response, also if its script exits or uses an unsupported feature."""
    try:
        answer: Answer = server.answer(request)
    except (SystemExit, Leave) as leave:
        code = next(iter(leave.args), None)
        return Answer(EMPTY, exits=code if isinstance(code, int) else int(code is not None))
    except (Unfollowed, Busy) as reason:
        if not str(reason):
            return Answer(200, not_simulated(COMPUTED, "ignored"), took=SECOND)
        said = not_simulated(f"k8slab: not simulated in Python: {reason}")
        return Answer(500, said + "\n", log=(said,))
    except (Blocked, Horizon):
        return Answer(0, took=PATIENCE)
    except (Exception, KeyboardInterrupt, OverBudget):
        raise
    except BaseException as error:  # The script raised this exception itself, for example a `KeyboardInterrupt`.
        return Answer(EMPTY, log=(summary(error).rstrip("\n"),), exits=1)
    return answer
