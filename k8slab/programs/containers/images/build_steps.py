"""Commands inside an image that is being built: a `RUN` step, and a trial run of the finished image's program."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import Isolated, NotSimulated, not_simulated
from k8slab.programs.containers.images.built import account_in, unpacked, user_files
from k8slab.programs.containers.images.registry import ImageRegistry
from k8slab.programs.containers.images.repository import Image
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.built_image import Account, BuiltImage, Layer
from k8slab.programs.runtime.exchange import NO_NAME, Answer, HTTPRequest, Site
from k8slab.programs.runtime.filesystem import IMAGES_BUILT, MARK, Attributes, FileSystem
from k8slab.programs.runtime.host_barrier import as_server
from k8slab.programs.runtime.identity import ROOT, Identity
from k8slab.programs.runtime.image_queries import StepResult
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.outcome import Outcome
from k8slab.programs.runtime.packages import INSTALLED, anywhere, commands_of, exists
from k8slab.programs.runtime.resolver import Lookup
from k8slab.programs.runtime.servers import server_of
from k8slab.programs.runtime.system_files import OWN_FILES
from k8slab.programs.shell.commandline import command_node
from k8slab.programs.shell.run import Shell
from k8slab.programs.shell.syntax import Node

STEP_TIME, TRIAL_TIME = 3600 * SECOND, 20 * SECOND
_ABSENT = re.compile(r"(?i)no such|not found|not exist|can't (cd|open|stat)|cannot|could not|unable|no module|invalid")
"""Matches errors that can result from the missing output of a skipped command."""
_NO_MODULE = re.compile(
    r"(?:No module named|Cannot find module) '(?!\.|/|(?:flask|fastapi|express|redis)').*|ImportError.*"
)
"""Matches a missing library that an installed package may depend on, or provide under another name."""
_HARMLESS = re.compile(r"(npm|yarn|pip3?) (cache|prune|audit)|yarn config|update-ca-certificates|ldconfig|locale-gen")
_SKIPPED = re.compile(r"npx |git (?!--version)|pip3? (?!install|list|freeze|show|-)|pip3? .*( \.(\[| |$)|git\+)")
"""Matches commands whose simulation would fail, or invent a result."""
_UNLISTED = re.compile(r"a2(en|dis)\w+|docker-php-.+|pecl|pear|corepack|dpkg-.+|debconf-.+|update-.+|apt-key|keytool")
"""Matches commands that real base images have, although the catalogue does not list them."""
_COMPANIONS = {"git": "gcc g++ make unzip gpg ssh", "java": "yum dnf microdnf curl wget unzip"}
"""Commands that a real base image may have if it has another one."""
_OFTEN_MISTYPED = ("python", "python3", "pip", "node", "npm", "yarn")
_SYSTEM_FILE = re.compile(r"[ '](/etc/[^/ ]+|/usr/local/etc|/usr/share/zoneinfo|/var/log)/.*(No such file|nonexistent)")
"""Matches a missing file in a directory of which the catalogue lists only a part."""


class _ImageShell(Shell):
    """A shell without a network, which keeps its error messages even if they are redirected."""

    def __init__(self, image: Image, who: Account, arguments: dict[str, str], limit: int, wall: int) -> None:
        env = {"HOME": who.home, "HOSTNAME": "buildkitsandbox", **arguments, **image.env}
        files = {"/etc/hostname": "buildkitsandbox\n", **image.program.files}
        super().__init__(
            env, files, limit, wall, ask=self.offline, programs=dict.fromkeys(image.binaries, image.program), raw=True,
            cwd=image.workdir or "/", identity=Identity(*who[:3]), commands=commands_of(image.packages),
        )  # fmt: skip
        self.programs = {name: each for name, each in self.programs.items() if not self.installed(name.lstrip("/"))}
        self.errors: list[str] = []
        self.requests = 0
        self._results: dict[int, NotSimulated] = {}

    def run(self, node: Node) -> Outcome:
        """Run a script, and keep what it reports as not simulated."""
        with Isolated(self._keep):
            return super().run(node)

    def _keep(self, result: NotSimulated) -> None:
        self._results[len(self.errors)] = result

    def not_simulated_since(self, start: int) -> list[NotSimulated]:
        """Return the results whose notices are among the error messages from an index on."""
        return [self._results[index] for index in range(len(self.errors))[start:] if index in self._results]

    def forget_errors(self, start: int) -> None:
        """Drop the error messages from an index on, with their results."""
        del self.errors[start:]
        self._results = {index: result for index, result in self._results.items() if index < start}

    def offline(self, query: queries.Query[Any]) -> Any:
        """Answer a query as a container without a network would."""
        if isinstance(query, queries.HostQuery | queries.DnsQuery):
            self.requests += 1
        if isinstance(query, queries.Resolve):
            return Lookup(query.host, "", ())
        answers = {queries.Exchange: Answer(NO_NAME), queries.DnsQuery: Answer(NO_NAME), queries.Connect: (NO_NAME, "")}
        return {**answers, queries.MemoryUsage: 1 << 20, queries.Processes: [(1, "sh")]}.get(type(query), "")

    def write(self, text: str, fd: int = 1) -> None:
        """Write text to a file descriptor."""
        if fd == 2:
            self.errors.append(text)
        super().write(text, fd)

    def missing(self, name: str) -> None:
        """Report a missing command, as not simulated if the real image may have it."""
        short = name.rpartition("/")[2]
        is_listed = _UNLISTED.fullmatch(short) or any(
            short in names.split() and self.installed(other) for other, names in _COMPANIONS.items()
        )
        is_own = "/" in name and "bin/" not in name
        is_mistake = not re.fullmatch(r"[\w.+-]+", short) or sorted(short) in map(sorted, _OFTEN_MISTYPED)
        if is_listed or (self.has_installed and not is_own and not is_mistake and anywhere(short) is None):
            self.complain(not_simulated(f"k8slab: the command {short} is not simulated"))
        super().missing(name)

    @property
    def has_installed(self) -> bool:
        """Whether a package manager has added anything, whose files the lab does not know."""
        return any(
            path.startswith(INSTALLED) or "/node_modules/" in path or "-packages/" in path for path in self.files
        )


class _StepShell(_ImageShell):
    """The shell of a `RUN` step. It skips a command that is not simulated, or that needs such a command's output."""

    cause = ""
    """The command that an earlier step skipped, or the base if it is a placeholder."""
    skipped: list[str]
    outermost = ""

    def command(self, argv: list[str]) -> int:
        """Run one command, and return 0 if it is skipped."""
        if argv[0] in self.builtins or argv[0] in self.functions:
            return super().command(argv)
        effects = len(self.effects)
        errors = len(self.errors)
        requests = self.requests
        outer = self.outermost
        line = " ".join([argv[0].rpartition("/")[2], *argv[1:]])
        self.outermost = outer or line
        try:
            self.status = self._run_command(argv, line)
            cause = self.outermost if self.requests > requests else self.status and self.excuse(errors, self.outermost)
            if cause:
                self.effects[effects:] = [each for each in self.effects[effects:] if each[1] not in ("out", "err")]
                self.forget_errors(errors)
                self.status, self.requests = self._skip(cause), requests
        finally:
            self.outermost = outer
        return self.status

    def excuse(self, since: int, line: str) -> str:
        """Return the unsimulated command that explains a failure and its messages, or "" if the user is at fault."""
        errors = "".join(self.errors[since:])
        is_go = line.startswith("go ") and any(path.endswith(".go") for path in self.files)
        if (
            is_go
            or self.not_simulated_since(since)
            or _SYSTEM_FILE.search(errors)
            or (_NO_MODULE.search(errors) and self.has_installed)
        ):
            return line
        if errors and self.skipped:
            return self.skipped[0]
        return self.cause if _ABSENT.search(errors) else ""

    def _skip(self, line: str) -> int:
        self.skipped.append(line[:80])
        return 0

    def _run_command(self, argv: list[str], line: str) -> int:
        name, words = line.partition(" ")[0], [word for word in argv[1:] if not word.startswith("-")]
        if name in ("mvnw", "gradlew") and self.files.stat(self.path(argv[0])).mode & 0o111:
            return self._skip(line)
        if _HARMLESS.match(line) and (self.installed(name) or name not in ("npm", "yarn", "pip", "pip3")):
            return 0
        if self.installed(name) is None:
            return super().command(argv)
        if _SKIPPED.match(line):
            return self._skip(line)
        if name in ("apt", "apt-get", "apk", "yum", "dnf", "microdnf") and {"install", "add"} & {*words[:2]}:
            names = [
                word for before, word in pairwise(argv) if before not in ("-t", "--virtual", "-o") and word in words
            ]
            if unknown := [word for word in names[1:] if not exists(re.split("[=<>~/:@]", word)[0])]:
                self._skip(f"{name} {names[0]} {' '.join(unknown)}")
            argv = [word for word in argv if word not in unknown]
        if re.match(r"(npm|yarn)( -\S+)* (install|i|ci|add|global)( |$)|yarn( --(?!version)\S+)*$", line):
            return self._install_modules(argv, words)
        # pip falls back to the user's own directory, but the lab has one directory for all packages.
        held, self.identity = self.identity, ROOT if name in ("pip", "pip3") else self.identity
        try:
            return super().command(argv)
        finally:
            self.identity = held

    def _install_modules(self, argv: list[str], words: list[str]) -> int:
        """Run `npm install` or one of its relatives, and create the directory that a later step may copy."""
        if {"-g", "--global", "global"} & {*argv}:
            self.change("/usr/local/lib/node_modules/", "")
            return 0
        return super().command([argv[0], *(words or ["install"])]) or super().command(["mkdir", "-p", "node_modules"])


def contents(built: BuiltImage, registry: ImageRegistry) -> tuple[dict[str, str], tuple[str, ...], bool]:
    """Return an image's files and packages, and whether its base is only a placeholder."""
    image = unpacked(built, registry)
    return {**(user_files(image) if built.base else {}), **image.program.files}, image.packages, image.program.stand_in


def run_step(
    registry: ImageRegistry, built: BuiltImage, argv: tuple[str, ...], arguments: dict[str, str], wall: int
) -> StepResult:
    """Run the command of a `RUN` step inside an image, and return the files that it changed."""
    image = unpacked(built, registry)
    who = account_in(image, image.user)
    if who is None:
        return StepResult(Layer(""), f"unable to find user {image.user}: no matching entries in passwd file\n", "1")
    if not image.shell and argv[0] not in image.program.files:
        return StepResult(Layer(""), f'exec: "{argv[0]}": stat {argv[0]}: no such file or directory\n', "1")
    shell = _StepShell(image, who, arguments, STEP_TIME, wall)
    shell.skipped, shell.cause = [], built.not_simulated or f"FROM {built.base}" * image.program.stand_in
    before = shell.files.copy()
    outcome = shell.run(command_node(list(argv), shell.commands))
    output = "".join(text for _, kind, text, _ in outcome.effects if kind in ("out", "err"))
    error = "never" if outcome.exit_at is None else str(outcome.code or "")
    # A builtin such as `cd` is never skipped, because the commands after it would run in the wrong directory.
    if outcome.code and (cause := shell.excuse(-1, argv[-1][:80])):
        error, shell.skipped = "", [*shell.skipped, cause]
    layer = Layer("", _changes(before, shell.files), "".join(shell.skipped[:1]))
    return StepResult(layer, output, error, outcome.exit_at or 0, shell.budget.steps)


def _changes(before: FileSystem, after: FileSystem) -> dict[str, str | None]:
    """Return the changed files, without their times, so that equal contents give an equal image ID."""
    old, new = before.plain(), after.plain()
    changes: dict[str, str | None] = {path: new.get(path) for path in old | new if old.get(path) != new.get(path)}
    for path in [path for path, text in changes.items() if text and path.endswith(MARK)]:
        attributes = Attributes.parse(new[path])._replace(at=0)
        changes[path] = str(attributes)
        if before.exists(path[:-1]) and before.stat(path[:-1]) == attributes and path[:-1] not in changes:
            del changes[path]
    return {path: text for path, text in changes.items() if not path.startswith((*OWN_FILES, "/proc/", "/dev/"))}


# i18n: engine
def placeholder_reason(built: BuiltImage, registry: ImageRegistry) -> str:
    """Return why an image's program cannot be simulated, or "". This starts it, and requests its first page."""
    image = unpacked(built, registry)
    argv, who = [*image.entrypoint, *image.cmd], account_in(image, image.user)
    if built.not_simulated:
        return f"the build did not simulate `{built.not_simulated}`"
    if image.program.stand_in:
        return f"its base image {built.base} is not simulated"
    if archive := next((path for path in built.changes if path.endswith(".war")), ""):
        return f"the application in {archive} is not simulated"
    if not argv or who is None or image.any_command:
        return ""
    shell = _ImageShell(image, who, {}, TRIAL_TIME, IMAGES_BUILT)
    outcome = shell.run(command_node(argv, shell.commands))
    results = [each for each in shell.not_simulated_since(0) if outcome.code or each.effect == "placeholder"]
    said = "".join(shell.errors) if outcome.code or results else ""
    for _, kind, program, words in outcome.effects:
        if kind == "serve" and not said and (server := server_of(program, Origin("", tuple(words or ())), shell.vars)):
            site = Site(shell.env, outcome.files, IMAGES_BUILT + shell.now, IMAGES_BUILT, ask=shell.offline, memory={})
            request = HTTPRequest("/", port=(*(program.ports or ()), 80)[0])
            try:
                with Isolated(results.append):
                    answer = as_server(server, server.answer, request, site)
            except OverBudget:
                continue
            said = "\n".join(answer.log)
    if notice := next((each for each in results if each.effect != "ignored"), None):
        reason = re.sub(r"(, so|:) (the script|it|a placeholder|this copy) .*", "", notice.message)
        return re.sub(r"^not simulated in (\w+): (.*)", r"\2 is not simulated in \1", reason)
    if (module := _NO_MODULE.search(said)) and shell.has_installed:
        return f"the installed packages are not fully simulated ({module[0][:80]})"
    is_old = "SyntaxError" in said and image.env.get("PYTHON_VERSION", "").startswith("2.")
    return "Python 2 is not simulated" if is_old else ""
