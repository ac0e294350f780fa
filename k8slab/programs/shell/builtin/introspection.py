"""`hash`, `times`, `compgen` and `enable`."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.path_lookup import found_in_path
from k8slab.programs.shell.syntax import BASH, DASH

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]
_KEYWORDS = "if then else elif fi case esac for select while until do done in function time { } ! [[ ]] coproc".split()
_ACTIONS = {"function": "A", "command": "c", "builtin": "b", "variable": "v", "keyword": "k", "file": "f",
            "directory": "d", "user": "u", "alias": "a", "export": "e", "group": "g"}  # fmt: skip


def times(shell: Shell, argv: Argv) -> int:
    """Run `times`: print the CPU time of the shell and its children, which is always zero."""
    none = "0m0.000000s" if shell.dialect == DASH else "0m0.000s"
    shell.write(f"{none} {none}\n" * 2)
    return 0


def remember(shell: Shell, argv: Argv) -> int:
    """Run `hash`: show or change the cached locations of commands."""
    options = parse(shell, argv, "rdtlp:") if shell.dialect == BASH else parse(shell, argv, "rv")
    if options.values.keys() & {"r", "d"}:
        for name in options.words or list(shell.hashed):
            shell.hashed.pop(name, None)
        return 0
    status = 0
    for name in options.words:
        path = found_in_path(shell, name)
        if "t" in options and name in shell.hashed:
            shell.write(path + "\n")
        elif "t" in options or not (path or name in shell.builtins or name in shell.functions):
            shell.fault(f"{name}: not found", "hash")
            status = 1
        elif path:
            shell.hashed[name] = 0
    if not options.words and shell.dialect == BASH:
        rows = "".join(f"{hits:>4}\t{found_in_path(shell, name)}\n" for name, hits in shell.hashed.items())
        shell.write("hits\tcommand\n" + rows if rows else "hash: hash table empty\n")
    elif not options.words:
        shell.write("".join(f"{found_in_path(shell, name)}\n" for name in shell.hashed))
    return status


def enable(shell: Shell, argv: Argv) -> int:
    """Run `enable`: list the builtins."""
    if len(argv) < 2 or argv[1] in ("-a", "-p"):
        shell.write("".join(f"enable {name}\n" for name in sorted(shell.builtins)))
    return 0


def complete(shell: Shell, argv: Argv) -> int:
    """Run `compgen`: print the possible completions."""
    options = parse(shell, argv, "abcdefgkuvA:W:P:S:o:X:G:")
    kinds = {letter for letter in options.values if letter in "abcdefgkuv"}
    if "A" in options:
        kinds.add(_ACTIONS.get(options.get("A"), ""))
    start = (options.words or [""])[0]
    found = [word for kind in "acbekvfduAg" if kind in kinds for word in _words(shell, kind, start)]
    if "G" in options:
        found += [
            name for name in shell.field((("text", options.get("G"), False),)) if shell.files.exists(shell.path(name))
        ]
    if "W" in options:
        found += shell.words_of(options.get("W"))
    chosen = [word for word in found if word.startswith(start)]
    shell.write("".join(f"{options.get('P')}{word}{options.get('S')}\n" for word in chosen))
    return 0 if chosen else 1


def _words(shell: Shell, kind: str, start: str) -> Iterable[str]:
    everything: dict[str, Callable[[], Iterable[str]]] = {
        "a": lambda: sorted(shell.aliases),
        "A": lambda: sorted(shell.functions),
        "b": lambda: sorted(shell.builtins),
        "k": lambda: _KEYWORDS,
        "v": lambda: sorted(shell.vars.keys() | shell.arrays.keys()),
        "e": lambda: sorted(shell.exported & shell.vars.keys()),
        "c": lambda: [*_KEYWORDS, *sorted(shell.functions), *sorted(shell.builtins), *sorted(shell.commands or ())],
        "u": lambda: [line.partition(":")[0] for line in shell.files.get("/etc/passwd", "").splitlines()],
        "g": lambda: [line.partition(":")[0] for line in shell.files.get("/etc/group", "").splitlines()],
    }
    if kind in everything:
        return everything[kind]()
    folder, slash, _ = start.rpartition("/")
    base = shell.path(folder or "/") if slash else shell.cwd
    names = [f"{folder}{slash}{name}" for name in sorted(shell.files.names(base))]
    return [name for name in names if kind == "f" or shell.files.is_directory(shell.path(name))]
