"""A container for one command of a program, without a cluster around it."""

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.budget import REQUEST_STEPS, Budget
from k8slab.programs.runtime.exchange import Answer, Site
from k8slab.programs.runtime.outcome import Blocked, Horizon, Leave
from k8slab.programs.runtime.resolver import Lookup
from k8slab.programs.shell.run import Shell

WALL = 1_797_562_553 * SECOND
"""2026-12-18 02:55:53."""


class Sandbox:
    """Runs commands one after another on the same files; `world` answers what they ask."""

    def __init__(self, files=None, env=None, world=None, limit=3600):
        self.files, self.env = dict(files or {}), {"HOSTNAME": "web-1", **(env or {})}
        self.world, self.limit = world, limit * SECOND
        self.served, self.memory = None, {}
        self.address = "127.0.0.1"

    def run(self, command, *argv, stdin="", **options):
        """Exit code (None: it goes on) and what it wrote."""
        self.shell = shell = Shell(
            self.env, self.files, self.limit, WALL, ask=self.world or self.ask, raw=True, **options
        )
        shell.stdin = stdin
        try:
            code = command(shell, list(argv))
        except (Blocked, Horizon):
            code = None
        except Leave as leave:
            code = leave.args[0]
        shell.settle(None)  # what went on beside the command
        self.keep([(path, text) for _, kind, path, text in shell.effects if kind == "file"])
        self.served = next((value for _, kind, value, _ in shell.effects if kind == "serve"), self.served)
        return code, "".join(value for _, kind, value, _ in shell.effects if kind in ("out", "err"))

    def ask(self, query):
        """Names are known, ports are free, and requests reach what was started last."""
        if isinstance(query, queries.AddressOf):
            return "" if query.host.startswith("nowhere") else "10.0.0.1"
        if isinstance(query, queries.Resolve):
            return Lookup(query.host, query.host, tuple(filter(None, [self.ask(queries.AddressOf(query.host))])))
        if not isinstance(query, queries.Exchange):
            return 0, ""
        return self.request(query.request._replace(port=query.port, client=self.address))

    def request(self, request):
        """Let the server that was started last answer."""
        if self.served is None or request.port not in self.served.ports:
            return Answer(0)
        answer = self.served.server.answer(
            request,
            Site(
                self.env, self.files, WALL, WALL, 0, self.ask, memory=self.memory, request_budget=Budget(REQUEST_STEPS)
            ),
        )
        self.keep(answer.files)
        return answer

    def keep(self, changes):
        """Change the files."""
        for path, text in changes:
            if text is None:
                self.files.pop(path, None)
            else:
                self.files[path] = text
