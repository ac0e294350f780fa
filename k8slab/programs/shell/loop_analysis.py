"""Analysis of endless loops: their long-run behaviour, measured in a trial run."""

from __future__ import annotations

from typing import Any, NamedTuple
from urllib.parse import urlsplit

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.appended_files import sizes
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.mounts import Mount
from k8slab.programs.runtime.outcome import STEP
from k8slab.programs.runtime.queries import Query
from k8slab.programs.runtime.registry import plugins
from k8slab.programs.runtime.resolver import Lookup
from k8slab.programs.shell.checkpoint import clients
from k8slab.programs.shell.run import Shell
from k8slab.programs.shell.syntax import Node

TRIAL = 10 * SECOND
TRIAL_STEPS = 500
FETCHERS = ("wget", "curl")
CORE = 1000
HASTE = 50
"""How many times faster a real shell runs a busy loop than the simulated shell."""
INNER = (queries.AddressOf, queries.Resolve, queries.Processes, queries.Tasks, queries.Ports)
"""Queries that no other program notices."""
AROUND: dict[type, Any] = {
    queries.Processes: ((1, "sh"),), queries.Ports: (), queries.RootFiles: {}, queries.Environment: {},
    queries.MemoryUsage: 1 << 20, queries.Sysctl: "", queries.Tasks: {}, queries.WriteRootFile: None,
}  # fmt: skip
"""The answers that a loop gets about its own container during a trial run."""

Target = tuple[str, int, str]
"""The target of a request: host, port and path."""


class Turn(NamedTuple):
    """The load that a loop produces, assuming that its queries are answered immediately.

    Attributes:
        millicores: CPU usage.
        requests: requests per second, by target.
        questions: queries of any kind per second.
        growth: bytes written per second to each directory, keyed by the path of one file in it.
    """

    millicores: int
    requests: dict[Target, float]
    questions: float
    growth: dict[str, int] = {}


class _World:
    """A stub environment for trial runs that answers queries immediately and counts them."""

    def __init__(self) -> None:
        self.asked: dict[Target, int] = {}
        self.questions = 0

    def ask(self, query: Query[Any]) -> Any:
        """Answer a query as if every name resolves and every server responds."""
        self.questions += not isinstance(query, INNER)
        match query:
            case queries.AddressOf():
                return "10.96.0.1"
            case queries.Resolve(host):
                return Lookup(host, host, ("10.96.0.1",))
            case queries.Exchange(host, port, request):
                self.count((host, port, request.path))
                return Answer(200)
        return AROUND.get(type(query), (200, ""))

    def talk(self, shell: Shell, argv: list[str]) -> int:
        """Stand in for a non-HTTP client: count one query and succeed."""
        self.questions += 1
        shell.sleep(MILLISECOND)
        return 0

    def press(self, shell: Shell, argv: list[str]) -> int:
        """Stand in for a load generator: count one query and run for one second."""
        self.questions += 1
        shell.sleep(SECOND)
        return 0

    def count(self, target: Target) -> None:
        """Count one request to a target."""
        self.asked[target] = self.asked.get(target, 0) + 1


def turn_of(script: Node, env: dict[str, str], files: dict[str, str], mounts: tuple[Mount, ...] = ()) -> Turn:
    """Run a loop for ten seconds or a few hundred commands, and return the load that it produces."""
    world = _World()
    commands = {**plugins().commands, **dict.fromkeys(clients().difference(plugins().commands), world.talk)}
    commands |= dict.fromkeys(("ab", "hey", "wrk"), world.press)
    shell = Shell(env, files, TRIAL, ask=world.ask, max_steps=TRIAL_STEPS, commands=commands, mounts=mounts)
    shell.skips = False
    outcome = shell.run(script)
    # A command that blocks (`tail -f`) is idle for the rest of the trial.
    waits = outcome.exit_at is None and outcome.again_at is None
    elapsed = TRIAL if waits else max(shell.now, 1)
    burnt = sum(value for _, kind, value, _ in shell.effects if kind == "cpu")
    own = min(CORE, CORE * shell.steps * STEP // elapsed)
    rates = {target: count * SECOND / elapsed for target, count in world.asked.items()}
    return Turn(max(1, burnt or own), rates, world.questions * SECOND / elapsed, _growth(shell, elapsed, own == CORE))


def _growth(shell: Shell, elapsed: int, spins: bool) -> dict[str, int]:
    """Return the growth rate of directories in the second half of a trial.

    Files that are written once or overwritten add nothing.
    """
    writes = [(at, path, text) for at, kind, path, text in shell.effects if kind == "file"]
    most: dict[str, int] = {}
    for _, path, text in (each for each in writes if each[0] <= elapsed // 2):
        for name, size in sizes([(path, text)]).items():
            most[name] = max(size, most.get(name, 0))
    more: dict[str, int] = {}
    for path, size in sizes((path, text) for _, path, text in writes).items():
        name = path.rpartition("/")[0] + "/growing"
        more[name] = more.get(name, 0) + size - most.get(path, 0)
    return {name: size * (HASTE if spins else 1) * 2 * SECOND // elapsed for name, size in more.items() if size > 0}


def fetches(node: Any) -> bool:
    """Return whether a script calls `wget` or `curl`."""
    if isinstance(node, tuple):
        return any(map(fetches, node))
    return node in FETCHERS


def sending(sends: tuple[str, float]) -> dict[Target, float]:
    """Convert a program's URL and request rate into a rate by target.

    >>> sending(("http://web/cart", 20))
    {('web', 80, '/cart'): 20.0}
    """
    parts = urlsplit(sends[0] if "//" in sends[0] else f"http://{sends[0]}")
    port = parts.port or (443 if parts.scheme == "https" else 80)
    return {(parts.hostname or "", port, parts.path or "/"): float(sends[1])}
