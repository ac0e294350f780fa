"""`getcap` and `setcap`: file capabilities, as in capabilities(7) and cap_from_text(3)."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.identity import CAPABILITIES
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
NAMES = [f"cap_{name.lower()}" for name in CAPABILITIES]
SETFCAP = 1 << CAPABILITIES.index("SETFCAP")
PING = "/usr/bin/ping"
"""The only program that has a file capability on Debian."""
USAGE = "usage: setcap [-h] [-n <rootid>] [-q] [-v] (-r|-|<caps>) <filename> [ ... (-r|-|<capsN>) <filenameN> ]"
PARTIAL = (
    "NOTE: Under Linux, effective file capabilities must either be empty, or\n"
    "      exactly match the union of selected permitted and inheritable bits."
)


def read(text: str) -> dict[str, str]:
    """Parse a capability string into the flags (`e`, `i`, `p`) of each capability. Raises ValueError.

    >>> read("cap_net_raw,cap_chown+ep cap_chown-e")
    {'cap_net_raw': 'ep', 'cap_chown': 'p'}
    """
    held: dict[str, set[str]] = {}
    for clause in text.lower().split():
        given = re.fullmatch(r"([a-z_,]*)((?:[-+=][eip]*)+)", clause)
        if given is None:
            raise ValueError(clause)
        chosen, changes = given[1], given[2]
        names = NAMES if chosen in ("all", "") else chosen.split(",")
        if not set(names) <= set(NAMES) or (not chosen and changes[0] != "="):
            raise ValueError(clause)
        for operator, flags in re.findall(r"([-+=])([eip]*)", changes):
            for name in names:
                old = held.get(name, set())
                held[name] = (
                    set(flags) if operator == "=" else old | set(flags) if operator == "+" else old - set(flags)
                )
    return {name: "".join(sorted(flags)) for name, flags in held.items() if flags}


def written(held: dict[str, str]) -> str:
    """Format capabilities as `getcap` shows them.

    >>> written({"cap_net_raw": "ep", "cap_chown": "ep"})
    'cap_chown,cap_net_raw=ep'
    """
    groups = {flags: [name for name in NAMES if held.get(name) == flags] for flags in sorted(set(held.values()))}
    return " ".join(f"{'' if names == NAMES else ','.join(names)}={flags}" for flags, names in groups.items())


def getcap(shell: Context, argv: Argv) -> int:
    """Run `getcap`, with -r and -v."""
    options = parse(shell, argv, "hlnrv")
    if not options.words:
        shell.complain("usage: getcap [-h] [-l] [-n] [-r] [-v] <filename> [<filename> ...]")
        return 1
    status = 0
    for given in options.words:
        top = shell.path(given).rstrip("/")
        if not shell.files.exists(top or "/"):
            shell.complain(f"{given} (No such file or directory)")
            status = 1
            continue
        found = [top]
        if "r" in options:
            known = shell.files.walk(top or "/") if "v" in options else sorted({PING, *shell.files.attributes})
            found = [path for path in known if path == top or path.startswith(top + "/")]
        for path in found:
            held = shell.files.stat(path).capabilities if path in shell.files else ""
            shown = given.rstrip("/") + path[len(top) :]
            if held or "v" in options:
                shell.write(f"{shown} {held}".rstrip() + "\n")
    return status


def setcap(shell: Context, argv: Argv) -> int:
    """Run `setcap CAPABILITIES FILE ...` or `setcap -r FILE`. With -v it only verifies."""
    words = [word for word in argv[1:] if word not in ("-q", "-v")]
    if not words or len(words) % 2 or "-h" in words:
        shell.complain(USAGE)
        return int("-h" not in words)
    if shell.identity.uid or not (shell.is_machine or shell.identity.capabilities & SETFCAP):
        shell.complain("unable to set CAP_SETFCAP effective capability: Operation not permitted")
        return 1
    for text, given in zip(words[::2], words[1::2], strict=True):
        try:
            held = read("" if text == "-r" else shell.slurp() if text == "-" else text)
        except ValueError:
            shell.complain(f"fatal error: Invalid argument\n{USAGE}")
            return 1
        path = shell.path(given)
        if "-v" in argv:
            same = path in shell.files and shell.files.stat(path).capabilities == written(held)
            shell.write(f"{given}: OK\n" if same else f"{given} differs in [pe]\n")
            if not same:
                return 1
        elif fault := _set_capabilities(shell, path, held):
            shell.complain(f"{fault[0]}Failed to set capabilities on file '{given}': {fault[1]}")
            return 1
    return 0


def _set_capabilities(shell: Context, path: str, held: dict[str, str]) -> tuple[str, str] | None:
    """Set a file's capabilities. Return None on success, and otherwise a note and the error message."""
    if path not in shell.files:
        there = shell.files.is_directory(path)
        return "", "Invalid argument" if there else "No such file or directory"
    if len({"e" in flags for flags in held.values()}) > 1:
        return f"{PARTIAL}\n", "Invalid argument"
    shell.describe(path, shell.files.stat(path)._replace(capabilities=written(held)))
    return None
