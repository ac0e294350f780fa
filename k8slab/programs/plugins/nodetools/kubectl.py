"""`kubectl` in containers and on nodes."""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.kubectl.preview import preview
from k8slab.programs.machine.kubectl_session import HELD, is_followed
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.console import ERR, OUT
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.kubectl.command import Parsed
    from k8slab.programs.runtime.context import Context, TerminalContext

TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token"
SO_FAR = (
    "k8slab: this shows the current state, and no later changes. To watch those, run it in a cell or on a node, and "
    "in the background without a pipe."
)
KREW = (
    "k8slab: krew cannot download plugins in a lab. `kubectl ctx` and `kubectl ns` are built in,\nand any "
    "program named kubectl-NAME on your PATH works as a plugin."
)
TOOK = 100 * MILLISECOND
"""The simulated time for kubectl's start-up and API discovery."""


def _reads(shell: TerminalContext, parsed: Parsed) -> bool:
    """Return whether the command reads standard input: as a manifest (`-f -`), or for a container (`-i`)."""
    if parsed.flags.get("stdin"):
        return not (shell.is_terminal if shell.is_live else at_terminal(shell))
    return "-" in parsed.flags.get("filename", ())


def kubectl(shell: TerminalContext, argv: list[str]) -> int:
    """Run kubectl. A command that waits for something is retried as lab time passes."""
    parsed = preview(argv[1:])
    if parsed.verb == "proxy" and TOKEN in shell.files:
        return _proxy(shell, argv, parsed)
    if argv[1:3] == ["plugin", "list"] and (found := plugins(shell)):
        shell.write("The following compatible plugins are available:\n\n" + "".join(f"{each}\n" for each in found))
        return 0
    follows = _follows(shell, parsed)
    is_snapshot = follows and parsed.verb != "attach" and not is_followed(shell)
    if is_snapshot:
        kept = [(flag, text) for flag, text in parsed.typed if flag.name not in ("follow", "watch", "watch-only")]
        argv = [argv[0], *parsed.rewritten(kept)]
    stdin = shell.slurp() if _reads(shell, parsed) else ""
    if shell.background and shell.attended and parsed.verb == "delete" and parsed.flags["wait"]:
        return _delete_in_background(shell, argv, stdin)
    return _run(shell, argv, stdin, follows, is_snapshot)


def _delete_in_background(shell: Context, argv: list[str], stdin: str) -> int:
    """Run `kubectl delete` in the background: return after the time that an undisturbed deletion would take.

    Waiting for the deletion itself would advance the whole cluster past states that the foreground should see.
    """
    lasts = shell.ask(queries.KubectlDuration(argv[1:], stdin))
    code = _run(shell, [*argv, "--wait=false"], stdin, follows=False)
    if lasts is None:
        shell.block()
    shell.sleep(lasts)
    return code


def _run(shell: Context, argv: list[str], stdin: str, follows: bool, is_snapshot: bool = False) -> int:
    began = shell.now
    while True:
        code, out, err, again, *more = shell.ask(queries.Kubectl(argv[1:], shell, stdin, shell.now - began))
        if again in (0, HELD):
            break
        shell.sleep(again)
    shell.sleep(0 if follows else TOOK)
    if err.startswith("error: unknown command") and (plugin := _plugin(shell, argv)):
        return shell.command(plugin)
    written, chunks, *_ = *more, (), ()
    for path, text in written:
        shell.store(path, text)
    for stream, text in chunks or [(OUT, out), (ERR, err and err.removesuffix("\n") + "\n")]:
        shell.write(text, 1 if stream == OUT else 2)
    if argv[1:2] == ["krew"]:
        shell.complain(not_simulated(KREW))
    # A real watch that fails ends in the same way, so only a successful one needs the notice.
    if is_snapshot and not code:
        shell.complain(not_simulated(SO_FAR, "ignored"))
    if again == HELD or (follows and not code):
        shell.block()
    return int(code)


def _follows(shell: TerminalContext, parsed: Parsed) -> bool:
    """Return whether the command streams until it is interrupted. In a cell, it ends when no more output comes."""
    if parsed.verb in ("get", "events") and (parsed.flags["watch"] or parsed.flags.get("watch-only")):
        return not shell.is_live and (shell.background or not shell.attended)
    return not shell.is_live and shell.background and (parsed.verb == "attach" or bool(parsed.flags.get("follow")))


def plugins(shell: Context) -> list[str]:
    """Return the programs named `kubectl-...` in the directories of PATH."""
    folders = shell.vars.get("PATH", "").split(":")
    return sorted(
        path
        for path in shell.files
        if path.rpartition("/")[2].startswith("kubectl-") and path.rpartition("/")[0] in folders
    )


def _plugin(shell: Context, argv: list[str]) -> list[str]:
    """Return the command line of the kubectl plugin that the arguments name, or an empty list."""
    words = list(takewhile(lambda word: not word.startswith("-"), argv[1:]))
    for count in range(len(words), 0, -1):
        name = "-".join(["kubectl", *(word.replace("-", "_") for word in words[:count])])
        if any(path.endswith(f"/{name}") for path in plugins(shell)):
            return [name, *argv[1 + count :]]
    own = {"ctx": "kubectx", "ns": "kubens"}.get(words[0]) if words else None
    return [own, *argv[2:]] if own and shell.is_machine else []


class Relay(NamedTuple):
    """`kubectl proxy` in a container: it forwards requests to the API server with the ServiceAccount's token."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Forward a request to the API server, and return the response."""
        host = site.env.get("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc")
        port = int(site.env.get("KUBERNETES_SERVICE_PORT", 443))
        headers = (*request.headers, ("Authorization", f"Bearer {site.files.get(TOKEN, '')}"))
        sent = request._replace(host=host, port=port, tls=True, trusts=None, headers=headers)
        return Answer(*site.ask(queries.Exchange(host, port, sent)))


def _proxy(shell: Context, argv: list[str], parsed: Parsed) -> int:
    port = parsed.flags["port"]
    shell.write(f"Starting to serve on {parsed.flags['address']}:{port}\n")
    program = Program(ready_after=0, ports=(port,), memory="18Mi", cpu=1, server=Relay())
    shell.emit("serve", program, argv)
    shell.block()
    return 0
