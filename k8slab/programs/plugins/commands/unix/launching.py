"""Commands that launch other commands: flock, run-parts, nsenter, unshare."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.processes import elsewhere
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.options import parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
SYS_ADMIN = 1 << 21
"""The bit of CAP_SYS_ADMIN, which is required to create or enter namespaces."""
_KINDS = {"mount": "m", "uts": "u", "ipc": "i", "net": "n", "pid": "p", "user": "U", "cgroup": "C", "time": "T"}
_NAMES = {letter: {"mount": "mnt"}.get(name, name) for name, letter in _KINDS.items()}


def flock(shell: TerminalContext, argv: Argv) -> int:
    """Run `flock FILE COMMAND`. The lock is always free in the simulation."""
    long = {"exclusive": "x", "shared": "s", "nonblock": "n", "nb": "n", "unlock": "u", "wait": "w", "timeout": "w",
            "command": "c", "close": "o", "conflict-exit-code": "E"}  # fmt: skip
    options = parse(shell, argv, "xsnue:w:oE:F", long, until_word=True)
    if not options.words:
        usage(shell, "flock", "not enough arguments", "[-sxun] FD | { FILE [-c] PROG ARGS }")
        return 64 if shell.gnu else 1
    target, *words = options.words
    if not words:
        if target.isdigit() and int(target) in {*shell.outputs, *shell.inputs}:
            return 0
        shell.complain(
            f"flock: {target}: Bad file descriptor" if target.isdigit() else f"flock: bad file descriptor: '{target}'"
        )
        return 65 if target.isdigit() else 64
    if shell.path(target) not in shell.files and not shell.files.is_directory(shell.path(target)):
        shell.store(shell.path(target), "")
    if words[0] in ("-c", "--command"):
        words = ["sh", "-c", *words[1:]]
    return shell.start("flock", words)


def run_parts(shell: JobContext, argv: Argv) -> int:
    """Run `run-parts DIRECTORY`, which runs each program in the directory in name order."""
    options = parse(shell, argv, "a:tvlu:", {"arg": "a", "test": "t", "verbose": "v", "list": "l", "report": "v"})
    given = options.words[-1] if options.words else "."
    path = shell.path(given).rstrip("/")
    if not shell.files.is_directory(path):
        verb = "failed to open directory " if shell.gnu else ""
        shell.complain(f"run-parts: {verb}{given}: No such file or directory")
        return int(shell.gnu)
    status = 0
    for name in shell.files.names(path):
        shown = f"{given.rstrip('/')}/{name}"
        if not re.fullmatch(r"[\w-]+", name, re.A) or not shell.check("-x", f"{path}/{name}"):
            continue
        if options.values.keys() & {"t", "l"}:
            shell.write(shown + "\n")
            continue
        code = shell.command([shown if "/" in shown else f"./{shown}", *([options.get("a")] if "a" in options else [])])
        if code:
            said = f"{shown} exited with return code {code}" if shell.gnu else f"{shown}: exit status {code}"
            shell.complain(f"run-parts: {said}")
            status = 1
    return status


def _by_number(argv: Argv) -> Argv:
    """Rewrite nsenter options that name namespace files (`--mount=/proc/1/ns/mnt`) to use a target PID."""
    words: Argv = []
    left = [*argv]
    while left and (words[-1:] in (["-t"], ["--target"]) or (left[0].startswith("-") and left[0] != "--")):
        word = left.pop(0)
        named = re.fullmatch(r"(--[a-z]+=|-[a-zA-Z])/(?:host/)?proc/(\d+)/ns/\w+", word)
        target = re.fullmatch(r"(?:-([a-zA-Z]*)t=?|--target=)(\d+)", word)
        if named:
            words += ["-t", named[2], named[1].rstrip("=")]
        elif target:
            words += [*([f"-{target[1]}"] if target[1] else []), "-t", target[2]]
        else:
            words.append(word)
    return [*words, *left]


def nsenter(shell: JobContext, argv: Argv) -> int:
    """Run `nsenter -t 1 -m -u -n -i sh`, with which a privileged Pod enters its node's namespaces."""
    long = {**_KINDS, "target": "t", "all": "a", "root": "r", "wd": "w", "preserve-credentials": "F"}
    words = [argv[0], *_by_number(argv[1:])]
    options = parse(shell, words, "t:muinpUCTarwF", long, until_word=True)
    if "t" not in options:
        shell.complain("nsenter: no target PID specified" + " for --all" * ("a" in options))
        return 1
    command = options.words or [shell.vars.get("SHELL", "/bin/sh")]
    kinds = [letter for letter in "UCiunpmT" if letter in options]
    if not shell.identity.capabilities & SYS_ADMIN and not shell.is_machine:
        kind = _NAMES[kinds[0]] if kinds else "ipc"
        gnu = (
            f"reassociate to namespace 'ns/{kind}' failed"
            if shell.gnu
            else f"setns(): can't reassociate to {kind} namespace"
        )
        shell.complain(f"nsenter: {gnu}: Operation not permitted")
        return 1
    target = options.get("t")
    if not any(str(number) == target for number, _ in shell.ask(queries.Processes())):
        shell.complain(
            f"nsenter: cannot open /proc/{target}/ns/{_NAMES[(kinds or ['i'])[0]]}: No such file or directory"
        )
        return 1
    root = f"/proc/{target}/root"
    shell.path(root)
    if options.values.keys() & {"m", "a", "r"} and shell.files.is_directory(root):
        return elsewhere(shell, root, command)
    inside = shell.ask(node_queries.RunInNetworkOf(int(target), tuple(command))) if shell.is_machine else None
    if inside is not None and options.values.keys() & {"n", "a"}:
        code, text = inside
        shell.write(text)
        return int(code)
    return shell.start("nsenter", command)


def unshare(shell: Context, argv: Argv) -> int:
    """Run `unshare`, which fails in unprivileged containers."""
    long = {**_KINDS, "fork": "f", "map-root-user": "r", "mount-proc": "P", "map-user": "M"}
    options = parse(shell, argv, "muinpUCTfrP", long, until_word=True)
    if not shell.identity.capabilities & SYS_ADMIN and not shell.is_machine and options.values.keys() - {"f"}:
        shell.complain(
            "unshare: unshare failed: Operation not permitted"
            if shell.gnu
            else "unshare: unshare(0x0): Operation not permitted"
        )
        return 1
    return shell.start("unshare", options.words or ["sh"])
