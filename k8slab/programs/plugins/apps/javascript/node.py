"""The command `node`: `-e`, `-p`, scripts with their modules, and the servers that they build from `http`."""

from __future__ import annotations

import random
import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.common.cpu_bound import COMPUTED, Watch, computed
from k8slab.programs.plugins.apps.common.resume import PROBES, Start, back_to, is_remote, started, to_present
from k8slab.programs.plugins.apps.javascript import builtin, inspection
from k8slab.programs.plugins.apps.javascript.evaluator import Walker
from k8slab.programs.plugins.apps.javascript.heap import Heap
from k8slab.programs.plugins.apps.javascript.promises import Loop
from k8slab.programs.plugins.apps.javascript.scope import Scope
from k8slab.programs.plugins.apps.javascript.server_state import remembered
from k8slab.programs.plugins.apps.javascript.syntax import is_whole, parse
from k8slab.programs.plugins.apps.javascript.tokens import ScriptError
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, Thrown, module, number, text
from k8slab.programs.plugins.apps.python.limits import Busy, Unfollowed
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.exchange import CHANGING, Answer, HTTPRequest, Site
from k8slab.programs.runtime.interaction import at_terminal, typed
from k8slab.programs.runtime.outcome import Horizon, Leave
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
START = 40 * MILLISECOND
PATIENCE = 60 * SECOND
TIMER_STEPS = 40
"""The budget steps charged each time a timer fires."""
LISTENS = re.compile(r"\.listen\(")
TIMELY = re.compile(r"Date|uptime|hrtime|setTimeout|setInterval|Math\.random")
"""Matches scripts whose responses can change over time."""


class Script:
    """One run of a script.

    Args:
        shell: the shell that started the script.
        name: the script's file name, for error messages.
        argv: `process.argv` from the script's name on.
    """

    def __init__(self, shell: JobContext, name: str, argv: Argv) -> None:
        self.shell, self.name, self.argv = shell, name, argv
        self.began, self.asked = shell.now, shell.answered
        self.servers: dict[int, Any] = {}
        self.local: tuple[int, ...] = ()
        """The ports on which it listens only on the loopback interface."""
        self.heard: dict[str, Any] = {}
        """The handlers for `process` events, such as `exit` and `uncaughtException`."""
        self.process: Any = None
        self.ends = False
        """True if the script has a SIGTERM handler."""
        self.loop = Loop(shell, self._turn)
        self.walker = Walker(self.loop, {}, Heap(shell.budget))
        chance = random.Random(f"{shell.vars.get('HOSTNAME')} {shell.wall} {shell.pid} {shell.now}")
        self.watch = Watch(shell)
        builtin.names(self.walker, self._clock, chance.random, self.where)
        self.walker.names["console"] = module(
            log=self.log, info=self.log, debug=self.log, error=self.complain, warn=self.complain, table=self.log
        )
        self.scope = Scope(dict(self.walker.names))
        self.modules: dict[str, Any] = {}
        self.loaded: dict[str, Thing] = {}
        """The `module` object of each of the script's files, by path."""
        self.scopes: dict[str, Scope] = {}
        """The top-level scope of each file that the script has required, by path."""
        self.source = ""
        self.module: Callable[[str], Any]
        """The function that loads a module by name."""

    def _clock(self) -> int:
        """Return the Unix time in microseconds."""
        if self.watch.look():
            self.walker.nodes = 0
        return self.shell.wall + self.shell.now

    def _turn(self) -> None:
        self.shell.tick()
        self.walker.heap.budget.spend(TIMER_STEPS)
        self.walker.nodes = 0

    def where(self) -> str:
        """Return the current source location, as it appears in a stack trace."""
        self.walker.heap.budget.spend(100 + len(self.source) // 128)
        lines = self.source.splitlines()
        line = lines[self.walker.line - 1] if 0 < self.walker.line <= len(lines) else ""
        return f"{self.name}:{self.walker.line}:{len(line) - len(line.lstrip()) + 1}"

    def log(self, *values: Any) -> Any:
        """Implement `console.log`."""
        self.shell.write(inspection.line(values) + "\n")
        return UNDEFINED

    def complain(self, *values: Any) -> Any:
        """Implement `console.error`."""
        self.shell.complain(inspection.line(values))
        return UNDEFINED

    def begin(self, source: str) -> Any:
        """Run a script until it first waits, and return its last value. Raises ScriptError, Thrown, Unfollowed."""
        self.source = source
        statements = parse(source)
        module_scope = Scope({"this": Thing({})}, self.scope, True)
        self.top = module_scope
        self.walker.names.update(module_scope.names)
        walk = self.walker.run(statements, module_scope)
        promise = self.loop.task(walk)
        promise.heard = promise.state != "rejected"
        self.loop.settle()
        return promise.value

    def ending(self, code: Any = UNDEFINED) -> int:
        """Run the `exit` handler, and return the exit code."""
        found = self.process.items.get("exitCode", 0) if code is UNDEFINED else code
        code = int(number(found or 0))
        if (action := self.heard.pop("exit", None)) is not None:
            self.walker.call(action, UNDEFINED, [code])
        return code

    def finish(self) -> int:
        """Run the event loop until it is empty, and return the exit code."""
        while True:
            try:
                self.loop.run()
                break
            except Thrown as thrown:
                self.mend(thrown)
        if self.servers:
            self.shell.block()
        return self.ending()

    def mend(self, thrown: Thrown) -> None:
        """Pass an uncaught exception to the script's handler, or re-raise it if there is none."""
        action = self.heard.get("uncaughtException") or self.heard.get("unhandledRejection")
        if action is None:
            raise thrown
        self.walker.call(action, UNDEFINED, [thrown.value])


def node(shell: JobContext, argv: Argv) -> int:
    """Run `node -e SCRIPT`, `node -p VALUE`, `node FILE`, `node -v`, or a script from standard input."""
    from k8slab.programs.plugins.apps.javascript.modules import furnish

    if argv[1:2] in (["-v"], ["--version"]):
        shell.write(f"v{version(shell)}\n")
        return 0
    shell.sleep(START)
    words, letters = list(argv[1:]), ""
    while words and words[0].startswith("-") and words[0] != "-":
        word = words.pop(0)
        letters += {"--eval": "e", "--print": "p"}.get(word, word[1:] if word[1:2] != "-" else "")
        if "e" in letters or "p" in letters:
            break
    inline = "e" in letters or "p" in letters
    if not words and at_terminal(shell):
        return _repl(shell)
    name, source = ("[eval]", words[0] if words else "") if inline else _file(shell, words)
    if source is None:
        return 1
    script = Script(shell, name, words[1 if inline else 0 :])
    furnish(script)
    return run(script, source, argv, "p" in letters)


def version(shell: Context) -> str:
    """Return the Node.js version."""
    return str(shell.vars.get("NODE_VERSION") or "24.12.0")


def _file(shell: Context, words: Argv) -> tuple[str, str | None]:
    if not words or words[0] == "-":
        return "[stdin]", shell.slurp()
    path = shell.path(words[0])
    found = next((each for each in (path, path + ".js", path + "/index.js") if each in shell.files), None)
    if found is None:
        shell.complain(
            f"node:internal/modules/cjs/loader:1386\n  throw err;\n  ^\n\nError: Cannot find module '{path}'\n"
            "    at Module._resolveFilename (node:internal/modules/cjs/loader:1383:15) {\n"
            f"  code: 'MODULE_NOT_FOUND',\n  requireStack: []\n}}\n\nNode.js v{version(shell)}"
        )
        return "", None
    return found, str(shell.files[found])


def run(script: Script, source: str, argv: Argv, shows: bool = False) -> int:
    """Run a script to its end, and return its exit code."""
    shell = script.shell
    try:
        try:
            value = script.begin(source)
        except Thrown as thrown:
            script.mend(thrown)
            value = UNDEFINED
        if shows:
            script.log(value)
        if script.servers:
            served = Server(tuple(argv), started(shell, script.began, script.asked), script.local)
            stop = 0 if script.ends else None
            program = Program(
                ready_after=0, ports=tuple(script.servers), memory="38Mi", cpu=1, stop_code=stop, server=served
            )
            shell.emit("serve", program, argv)
        return script.finish()
    except ScriptError as error:
        line = _line_of(source, error.line)
        said = f"{script.name}:{error.line}\n{line}\n\n\nSyntaxError: {error.text}\n"
        shell.complain(f"{said}\nNode.js v{version(shell)}")
    except Thrown as thrown:
        shell.complain(_uncaught(script, thrown, source))
    except Busy:
        return computed(shell, bool(script.walker.endless))
    except Unfollowed as error:
        port = LISTENS.search(source)
        ending = "a placeholder server runs instead of the script" if port else "the script exits with code 1"
        shell.complain(
            not_simulated(
                f"k8slab: {error} is not simulated in Node.js: {ending}", "placeholder" if port else "refused"
            )
        )
        if port:
            body = f"A k8slab placeholder responds, because {error} is not simulated in Node.js\n"
            shell.emit("serve", Program(ready_after=0, stop_code=None, body=body), argv)
            shell.block()
    return 1


def _line_of(source: str, number: int) -> str:
    """Return a line of the source by number, clamped to the lines that exist."""
    lines = source.split("\n")
    return lines[min(max(number, 1), len(lines)) - 1]


def _uncaught(script: Script, thrown: Thrown, source: str) -> str:
    at = thrown.line or script.walker.line
    line = _line_of(source, at)
    value = thrown.value
    said = inspection.shown(value) if isinstance(value, Thing) else text(value)
    hint = (
        "" if isinstance(value, Thing) else "\n(Use `node --trace-uncaught ...` to show where the exception was thrown)"
    )
    caret = " " * (len(line) - len(line.lstrip())) + "^"
    tail = f"\n\nNode.js v{version(script.shell)}"
    if not hint:
        return f"{script.name}:{at}\n{line}\n{caret}\n\n{said}{tail}"
    return f"{script.name}:{at}\n{line}\n{caret}\n{said}{hint}{tail}"


def _repl(shell: JobContext) -> int:
    """Run the interactive REPL in a terminal."""
    from k8slab.programs.plugins.apps.javascript.modules import furnish

    shell.write(f'Welcome to Node.js v{version(shell)}.\nType ".help" for more information.\n')
    script = Script(shell, "REPL1", [])
    furnish(script)
    while True:
        line = typed(shell, "> ", "| ", is_whole)
        if not line or line.strip() in (".exit", "process.exit()"):
            return 0
        try:
            value = script.walker.finished(script.walker.run(parse(line), script.scope))
            shell.write(inspection.shown(value) + "\n")
        except ScriptError as error:
            shell.write(f"Uncaught SyntaxError: {error.text}\n")
        except Unfollowed as error:
            shell.write(not_simulated(f"k8slab: {error} is not simulated in Node.js\n"))
        except Thrown as thrown:
            shell.write(f"Uncaught {text(thrown.value)}\n")


# -- servers --------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Server:
    """A script that runs an HTTP server: its command line, its state at startup, and its loopback-only ports."""

    argv: tuple[str, ...]
    start: Start
    local: tuple[int, ...] = ()

    def places(self, port: int) -> list[str]:
        """Return the loopback address if a port is bound only to it."""
        return ["127.0.0.1"] if port in self.local else []

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Pass a request to the script's server. Output from before the request is not part of its log."""
        if request.port in self.local and is_remote(request, site):
            return Answer(0)
        if request.protocol != "http":
            return Answer(400)
        script: Script | None = None
        try:
            script = self._replay_script(request, site)
            return _served(script, request, site)
        except Leave as leave:
            return Answer(0, exits=int(leave.args[0]))
        except Thrown as thrown:
            said = _uncaught(script, thrown, script.source) if script is not None else ""
            return Answer(0, log=tuple(said.splitlines()), exits=1)
        except Busy:
            return Answer(200, COMPUTED, took=SECOND)
        except (ScriptError, Unfollowed) as error:
            return Answer(500, log=(not_simulated(f"k8slab: {error} is not simulated in Node.js"),))

    def _replay_script(self, request: HTTPRequest, site: Site) -> Script:
        """Rebuild the script's current state by replaying it from its start."""
        from k8slab.programs.plugins.apps.javascript.modules import furnish

        for limit in (None, PATIENCE):
            shell = back_to(self.start, site, limit)
            words = [word for word in self.argv[1:] if not word.startswith("-")]
            inline = len(words) < len(self.argv) - 1 and words[0] not in shell.files
            name, source = ("[eval]", words[0]) if inline else _file(shell, words)
            script = Script(shell, name, words)
            furnish(script)
            with suppress(Horizon):
                script.begin(source or "")
                script.loop.run()
            if request.port in script.servers:
                break
        return script


def _served(script: Script, request: HTTPRequest, site: Site) -> Answer:
    """Send one request to the script's server, and return the response."""
    from k8slab.programs.plugins.apps.javascript.web import Exchange

    if request.port not in script.servers:
        return Answer(0)
    shell = script.shell
    to_present(shell, site)
    start, effects = shell.now, len(shell.effects)
    exchange = Exchange(script, request)
    script.walker.nodes = 0
    script.walker.heap.budget = shell.budget = site.budget
    with remembered(script):
        script.walker.call(script.servers[request.port], UNDEFINED, [exchange.incoming, exchange.outgoing])
        exchange.send_body()
        script.loop.settle()
        script.loop.run(lambda: exchange.over or shell.now - start > PATIENCE)
    if request.header("User-Agent").startswith(PROBES) and (shell.answered or TIMELY.search(script.source)):
        site.memory[CHANGING] = "others" if shell.answered else "time"
    said = "".join(value for _, kind, value, _ in shell.effects[effects:] if kind in ("out", "err"))
    files = tuple((path, whole(text)) for _, kind, path, text in shell.effects[effects:] if kind == "file")
    return exchange.answer()._replace(log=tuple(said.splitlines()), files=files, took=shell.now - start)
