"""`ssh NODE` without a command: the lines after it, up to `exit`, run on that node."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from shlex import quote
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.kubectl.terminal import Keyboard

HOME = "/root"
PROMPT = re.compile(r"root@([\w.-]+):\S*# ")
"""The prompt of a node's shell, with the node's name."""
HERE_DOCUMENT = re.compile(r"(?<!<)<<-?[ \t]*['\"]?(\w+)")
"""The start of a here-document, with the word that ends it."""
_LOGIN = re.compile(r"(ssh(?: +-[iplo] +\S+| +-[A-Zqtv]+)* +[\w@.][\w@.-]*) *(?:#.*)?")
_ROOT = re.compile(r"(sudo +(-[is]|bash|su( +-)?)|su( +-)?)( +root)? *(#.*)?")
"""A command that opens a root shell, which needs its own `exit`."""
_EXIT = re.compile(r"(exit|logout) *(#.*)?")
_CLOSED = re.compile(r"""(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<!\S)#[^\n]*+|[^'"\\])*+""", re.DOTALL)


def commands(lines: Iterable[str]) -> Iterator[str]:
    """Yield whole commands, joining the lines of a quoted string, a here-document or a backslash continuation.

    >>> list(commands(["cat <<E", "exit", "E", "echo 'a", "b'", "ls"]))
    ['cat <<E\\nexit\\nE', "echo 'a\\nb'", 'ls']
    """
    held: list[str] = []
    end = ""
    for line in lines:
        held.append(line)
        if end:
            if line.strip() != end:
                continue
            end = ""
        elif ends := [word for word in HERE_DOCUMENT.findall(line) if not word[0].isdigit()]:  # `1 << 2` is a shift.
            end = ends[0]
            continue
        elif not _CLOSED.fullmatch("\n".join(held)):
            continue
        yield "\n".join(held)
        held = []
    if held:
        yield "\n".join(held)


def prompt_of(node: str) -> str:
    """Return the prompt of a node's shell in the home directory."""
    return f"root@{node}:~# "


def with_logins(script: str) -> str:
    """Rewrite a script so that each `ssh` without a command gets the following lines as its command.

    >>> with_logins("ssh worker-1\\nsudo -i\\nhostname\\nexit\\nexit\\nls")
    'ssh worker-1 hostname\\nls'
    """
    if "ssh " not in script:
        return script
    left, lines = commands(script.split("\n")), []
    for command in left:
        login = _LOGIN.fullmatch(command)
        there = "\n".join(_session(left)).strip() if login else ""
        lines.append(f"{login[1]} {quote(there)}" if login and there else command)
    return "\n".join(lines)


def _session(left: Iterator[str]) -> Iterator[str]:
    """Yield the commands up to the `exit` that ends a login. Root shells are dropped, because the user is root."""
    opened: list[bool] = []
    for command in left:
        if _EXIT.fullmatch(command) and not opened:
            return
        if _EXIT.fullmatch(command):
            yield from [command] * opened.pop()
        elif _ROOT.fullmatch(command):
            opened.append(False)
        else:
            opened += [True] * bool(_LOGIN.fullmatch(command))
            yield command


def prompted(keyboard: Keyboard, host: str, run: Callable[[str, str], tuple[str, str]]) -> None:
    """Run an interactive ssh session: prompt for commands and run them until the user exits.

    `run` takes a command and a directory, and returns the output and the new directory.
    """
    place = HOME

    def typed() -> Iterator[str]:
        while True:
            try:
                yield keyboard.read(f"root@{host}:{re.sub(f'^{HOME}(?=/|$)', '~', place)}# ")
            except (EOFError, KeyboardInterrupt):
                return

    for command in commands(typed()):
        if _EXIT.fullmatch(command.strip()):
            break
        text, place = run(command, place)
        keyboard.show(text)
    keyboard.show(f"logout\nConnection to {host} closed.\n")
