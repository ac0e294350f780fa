"""Analysis of endless loops: their long-run behaviour, measured in a trial run."""

from __future__ import annotations

from typing import Any, NamedTuple
from urllib.parse import urlsplit

from k8slab.runtime import queries
from k8slab.runtime.appended_files import sizes
from k8slab.runtime.exchange import Answer
from k8slab.runtime.mounts import Mount
from k8slab.runtime.outcome import STEP
from k8slab.runtime.queries import Query
from k8slab.runtime.registry import plugins
from k8slab.runtime.resolver import Lookup
from k8slab.shell.checkpoint import clients
from k8slab.shell.run import Shell
from k8slab.shell.syntax import Node
from k8slab.sim.clock import MILLISECOND, SECOND

TRIAL = 10 * SECOND
TRIAL_STEPS = 500
FETCHERS = ("wget", "curl")
CORE = 1000
HASTE = 50
"""How many more turns a real shell takes than a lab's in a loop that never waits."""
INNER = (queries.AddressOf, queries.Resolve, queries.Processes, queries.Tasks, queries.Ports)
"""Queries that no other program notices."""
AROUND: dict[type, Any] = {
    queries.Processes: ((1, "sh"),), queries.Ports: (), queries.RootFiles: {}, queries.Environment: {},
    queries.MemoryUsage: 1 << 20, queries.Sysctl: "", queries.Tasks: {}, queries.WriteRootFile: None,
}  # fmt: skip
"""What a loop on trial learns of its own container."""

Target = tuple[str, int, str]
"""Host, port, path."""


class Turn(NamedTuple):
    """The habits of a loop: processor time, and what it asks as long as answers come at once.

    Attributes:
        millicores: of a processor.
        requests: per second, by target.
        questions: per second, of any kind.
        growth: bytes per second that it adds to files, by the path of one in each directory.
    """

    millicores: int
    requests: dict[Target, float]
    questions: float
    growth: dict[str, int] = {}


class _World:
    """Answers everything at once, and counts what it is asked."""

    def __init__(self) -> None:
        self.asked: dict[Target, int] = {}
        self.questions = 0

    def ask(self, query: Query[Any]) -> Any:
        """Every name exists, every server answers."""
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
        """A client of another program than a web server: it has asked, and is content."""
        self.questions += 1
        shell.sleep(MILLISECOND)
        return 0

    def press(self, shell: Shell, argv: list[str]) -> int:
        """A load generator: it is busy for a while."""
        self.questions += 1
        shell.sleep(SECOND)
        return 0

    def count(self, target: Target) -> None:
        """One more request."""
        self.asked[target] = self.asked.get(target, 0) + 1


def turn_of(script: Node, env: dict[str, str], files: dict[str, str], mounts: tuple[Mount, ...] = ()) -> Turn:
    """Run a loop for ten seconds, or for some hundred commands, and see how often it does what."""
    world = _World()
    commands = {**plugins().commands, **dict.fromkeys(clients().difference(plugins().commands), world.talk)}
    commands |= dict.fromkeys(("ab", "hey", "wrk"), world.press)
    shell = Shell(env, files, TRIAL, ask=world.ask, max_steps=TRIAL_STEPS, commands=commands, mounts=mounts)
    shell.skips = False
    outcome = shell.run(script)
    # What waits for others (`tail -f`) does nothing for the rest of the time.
    waits = outcome.exit_at is None and outcome.again_at is None
    elapsed = TRIAL if waits else max(shell.now, 1)
    burnt = sum(value for _, kind, value, _ in shell.effects if kind == "cpu")
    own = min(CORE, CORE * shell.steps * STEP // elapsed)
    rates = {target: count * SECOND / elapsed for target, count in world.asked.items()}
    return Turn(max(1, burnt or own), rates, world.questions * SECOND / elapsed, _growth(shell, elapsed, own == CORE))


def _growth(shell: Shell, elapsed: int, spins: bool) -> dict[str, int]:
    """By how much directories grew in the second half of a trial: what is written only once, or anew, adds nothing."""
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
    """Whether a script asks web servers for something."""
    if isinstance(node, tuple):
        return any(map(fetches, node))
    return node in FETCHERS


def sending(sends: tuple[str, float]) -> dict[Target, float]:
    """The target of a program's requests.

    >>> sending(("http://web/cart", 20))
    {('web', 80, '/cart'): 20.0}
    """
    parts = urlsplit(sends[0] if "//" in sends[0] else f"http://{sends[0]}")
    port = parts.port or (443 if parts.scheme == "https" else 80)
    return {(parts.hostname or "", port, parts.path or "/"): float(sends[1])}
