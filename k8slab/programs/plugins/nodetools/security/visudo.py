"""`visudo`: checks the syntax of sudo rules, as described in sudoers(5)."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.path_lookup import found_in_path
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

RULES = "/etc/sudoers"
_COMMAND = r"!*(?:[A-Z][A-Z0-9_]*|/[^\s,]*(?: [^,]*)?|sudoedit [^,]*|list)"
_SPEC = rf"(?:\([^()]*\) ?)?(?:[A-Z_]+: ?)*{_COMMAND}"
LINE = re.compile(
    r"(?:#.*|Defaults(?:[@:!>]\S+)? \S.*|(?:User|Runas|Host|Cmnd|Cmd)_Alias [A-Z][A-Z0-9_]* ?= ?\S.*"
    rf"|@include(?:dir)? \S+|[^\s=,]+(?: ?, ?[^\s=,]+)* [^\s=][^=]*= ?{_SPEC}(?: ?, ?{_SPEC})* ?(?:#.*)?)?"
)
"""Matches a valid sudoers line with single spaces: a comment, defaults, an alias, an include or a user rule."""


def visudo(shell: Context, argv: list[str]) -> int:
    """Run `visudo -c`, with -f FILE and -q. Without -c, open the file in the editor."""
    options = parse(shell, argv, "cf:qsOP", {"check": "c", "file": "f", "quiet": "q", "strict": "s"})
    given = options.get("f") or next(iter(options.words), RULES)
    if "c" not in options:
        return shell.start("visudo", ["vi", given])
    path = shell.path(given)
    if path not in shell.files or not shell.readable(path):
        why = "Permission denied" if path in shell.files else "No such file or directory"
        shell.complain(f"visudo: unable to open {given}: {why}")
        return 1
    for place in (path, *_included(shell, path)):
        text = shell.files[place].replace("\\\n", "  ")
        for number, line in enumerate(text.splitlines(), 1):
            if not LINE.fullmatch(" ".join(line.split())):
                shell.complain(f"{place}:{number}: syntax error\n{line}")
                return 1
    if "q" not in options:
        shell.write("".join(f"{place}: parsed OK\n" for place in (path, *_included(shell, path))))
    return 0


def allows(shell: JobContext, words: list[str]) -> bool:
    """Return whether sudoers lets the current user run a command as another user. No password is required."""
    if RULES not in shell.files:
        return False
    own, names = user_names(shell).get(shell.identity.uid, ""), group_names(shell)
    groups = {f"%{names.get(gid, gid)}" for gid in (shell.identity.gid, *shell.identity.groups)}
    place = found_in_path(shell, words[0]) or words[0]
    for path in (RULES, *_included(shell, RULES)):
        for line in shell.files[path].replace("\\\n", " ").splitlines():
            who = next(iter(line.split()), "")
            commands = re.sub(r"\([^()]*\)|\b[A-Z_]+:", "", line.partition("=")[2]).split(",")
            granted = {each.split()[0] for each in commands if each.strip()}
            if who in {own, "ALL", *groups} and granted & {"ALL", place}:
                return True
    return False


def _included(shell: Context, path: str) -> list[str]:
    """Return the files that a sudoers file includes. In a directory, names with a dot are skipped."""
    found: list[str] = []
    for folder, place in re.findall(r"^[@#]include(dir)?\s+(\S+)", shell.files[path], re.MULTILINE):
        names = [f"{place}/{name}" for name in shell.files.names(place) if "." not in name] if folder else [place]
        found += [name for name in names if name in shell.files]
    return found
