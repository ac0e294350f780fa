"""Analysis of a command line: whether the simulated shell can run it in its image."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterator
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.runtime.filesystem import removed
from k8slab.programs.runtime.packages import added
from k8slab.programs.runtime.registry import plugins
from k8slab.programs.runtime.versions import version_told
from k8slab.programs.shell import ShellSyntaxError, parse
from k8slab.programs.shell.builtin.table import BUILTINS
from k8slab.programs.shell.commandline import command_node

if TYPE_CHECKING:
    from k8slab.programs.containers.images import Image
    from k8slab.programs.containers.process import Process

PLAIN = frozenset(
    (
        *SHELLS,
        *"cat curl date dig echo env false hostname ls nslookup ping printenv sleep tail true wget whoami".split(),
    )
)
"""Names that, as a container's first argument, mean a command and not a subcommand such as `server` or `test`."""
READERS = frozenset(("cat", "cp", "mv", "cd", "source", ".", "tar", *SHELLS))
"""Commands that need the files that they name."""
SEARCHES = frozenset(("pgrep", "pidof", "pkill", "killall"))
"""Commands that search for processes by name, which only the image's real program would match."""
INTERPRETERS = frozenset(("python", "python3", "perl"))
"""Interpreters that run files from the image, unless they get a program in an option such as -c."""
WRAPPERS = frozenset(("exec", "timeout", "env", "nohup", "nice", "setsid"))
PLACES = (
    *("/tmp", "/dev", "/proc", "/var/run", "/run", "/etc/passwd", "/etc/group", "/etc/hosts", "/etc/hostname"),
    *("/etc/resolv.conf", "/etc/os-release"),
)
"""Directories and files that every container has."""
BINARIES = ("", "/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin")
DEPTH = 3
_PATH = re.compile(r"""(?<![\w./$}])/[\w.@/-]+""")

Files = Collection[str]


def runs_here(
    argv: list[str],
    named: bool,
    files: Files | dict[str, str],
    places: tuple[str, ...] = (),
    commands: Collection[str] = (),
) -> bool:
    """Return whether the simulated shell can run a command line as the real container would.

    Args:
        argv: the command line.
        named: true if the Pod sets the command, and not only arguments for the image's entrypoint.
        files: the container's known files.
        places: the mount paths of volumes.
        commands: the commands installed in the image; its clients, such as psql, count as well as the usual ones.
    """
    if not argv or (not named and _name(argv[0]) not in PLAIN):
        return False
    try:
        return _known(command_node(argv), files, (*PLACES, *places), {*commands} - plugins().commands.keys(), DEPTH)
    except ShellSyntaxError:
        return True


def has_command(image: Image, process: Process, argv: list[str], files: dict[str, str]) -> bool:
    """Return whether the runtime finds the program of an exec, a probe or a hook in a container with these files."""
    path, name = argv[0], argv[0].rpartition("/")[2]
    if image.any_command or path in image.binaries or name in image.binaries or name in process.program.checks:
        return True
    folders = [process.cwd] if "/" in path else process.env.get("PATH", "").split(":")
    if any(posixpath.normpath(posixpath.join(folder, path)) in files for folder in folders):
        return True
    return image.shell and (
        (name in (process.commands or plugins().commands) and name not in removed(files))
        or name in added(files)
        or version_told(name, argv, process.env, process.image) is not None
    )


def lacks_command(image: Image | None, process: Process, argv: list[str], files: dict[str, str]) -> bool:
    """Return whether a command cannot start. A placeholder may have any program, but no tools without a shell."""
    if image is None or not argv or has_command(image, process, argv, files):
        return False
    return not image.program.stand_in or (not image.shell and argv[0].rpartition("/")[2] in plugins().commands)


def programs_in(argv: list[str]) -> list[str]:
    """Return the program of a command line, and those that its script calls by a literal name.

    >>> programs_in(["sh", "-c", "cd /app && exec ./check"])
    ['sh', './check']
    """
    try:
        node = command_node(argv)
    except ShellSyntaxError:
        return argv[:1]
    own = {*BUILTINS, *(each[1] for each in _nodes(node, "function"))}
    lines = (_inner([_literal(word) for word in each[2]]) for each in _nodes(node, "cmd"))
    return [*dict.fromkeys((argv[0], *(line[0] for line in lines if line and line[0] and line[0] not in own)))]


def names_missing(argv: list[str], files: Files | dict[str, str]) -> bool:
    """Return whether a command line names a missing file, not counting the programs themselves.

    >>> names_missing(["/bin/sh", "-c", "test -f /tmp/ready"], ["/etc/hosts"]), names_missing(["/bin/cat"], [])
    (True, False)
    """
    named = (path.rstrip("/.") for word in argv for path in _PATH.findall(word))
    return any(path not in files and path.rpartition("/")[0] not in BINARIES for path in named)


def _known(node: Any, files: Any, places: tuple[str, ...], clients: Collection[str], depth: int) -> bool:
    defined = {each[1] for each in _nodes(node, "function")}
    for _, _, words, *_ in _nodes(node, "cmd"):
        line = [_literal(word) for word in words]
        line = _inner(line)
        if not line:
            continue
        name = _name(line[0] or "")
        if name not in defined and name not in clients and not _command(name, line, files, places, clients, depth):
            return False
    return True


def _inner(line: list[str | None]) -> list[str | None]:
    """Strip wrappers such as `exec` and `timeout`, with their options, from a command line."""
    while len(line) > 1 and line[0] in WRAPPERS:
        line = line[1:]
        while len(line) > 1 and (line[0] is None or line[0][:1] in "-+0123456789" or "=" in line[0]):
            line = line[1:]
    return line


def _command(
    name: str, line: list[str | None], files: Any, places: tuple[str, ...], clients: Collection[str], depth: int
) -> bool:
    if line[0] in files:
        return _script(files, line[0], places, clients, depth)
    if name in SEARCHES or (name not in plugins().commands and name not in BUILTINS):
        return False
    if name in INTERPRETERS:
        return len(line) > 2 and line[1] in ("-c", "-e")
    if name not in READERS:
        return True
    paths = [word for word in line[1:] if word is not None and word.startswith("/")]
    if name in ("cp", "mv"):
        paths = paths[:-1]
    if name in (*SHELLS, "source", ".") and paths and paths[0] in files:
        return _script(files, paths[0], places, clients, depth)
    return all(_is_there(path, files, places) for path in paths)


def _script(files: Any, path: str, places: tuple[str, ...], clients: Collection[str], depth: int) -> bool:
    """Return whether the simulated shell can run a script file."""
    if not depth or not isinstance(files, dict):
        return depth > 0
    try:
        return _known(parse(files[path]), files, places, clients, depth - 1)
    except ShellSyntaxError:
        return False


def _is_there(path: str, files: Files, places: tuple[str, ...]) -> bool:
    folder = path.rstrip("/") + "/"
    return (
        path == "/"
        or path in files
        or any(folder.startswith(place.rstrip("/") + "/") for place in places)
        or any(name.startswith(folder) for name in files)
    )


def _nodes(node: Any, kind: str) -> Iterator[tuple[Any, ...]]:
    """Yield all syntax nodes of one kind in a script."""
    if isinstance(node, tuple):
        if node and node[0] == kind and len(node) > 1 and not isinstance(node[1], bool):
            yield node
        for part in node:
            yield from _nodes(part, kind)


def _literal(word: Any) -> str | None:
    """Return a word's literal text, or None if it is known only at run time."""
    return "".join(piece[1] for piece in word) if all(piece[0] == "text" for piece in word) else None


def _name(command: str) -> str:
    """Return a command's base name if it is in a standard directory, otherwise its full path."""
    folder, _, name = command.rpartition("/")
    return name if folder in BINARIES else command
