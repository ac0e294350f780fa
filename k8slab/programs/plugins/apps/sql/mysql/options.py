"""Option parsing for MySQL clients: the command line and the option files."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.sql.mysql.variables import CONFIGURATION, grouped

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
LONG = {
    "user": "u", "host": "h", "port": "P", "execute": "e", "database": "D", "password": "p", "skip-column-names": "N",
    "batch": "B", "silent": "s", "table": "t", "version": "V", "socket": "S", "force": "f", "vertical": "E",
    "verbose": "v", "html": "H",
}  # fmt: skip
VALUED = frozenset((*"uhPeDS", "connect-timeout", "connect_timeout", "protocol", "default-character-set", "ssl-mode"))
FILES = ("defaults-file", "defaults-extra-file")


def filed(shell: Context, options: dict[str, str]) -> dict[str, str]:
    """Return the `[client]` options from the system's option files, the files given, and `~/.my.cnf`."""
    paths = sorted(path for path in shell.files if path.startswith(CONFIGURATION) and path.endswith(".cnf"))
    paths += [
        *(shell.path(options[name]) for name in FILES if name in options),
        f"{shell.vars.get('HOME', '')}/.my.cnf",
    ]
    lines = [line for path in paths for line in grouped(str(shell.files.get(path, "")), ("client",))]
    pairs = ([each.strip() for each in line.split("=", 1)] for line in lines if "=" in line)
    return {LONG[name]: value.strip("'\"") for name, value in pairs if name in LONG}


def options_of(words: Argv) -> tuple[dict[str, str], Argv]:
    """Return the options by letter, and the other arguments. `-p` takes a value only without a space."""
    found: dict[str, str] = {}
    left: Argv = []
    words = list(words)
    while words:
        word = words.pop(0)
        if word.startswith("--"):
            name, equals, value = word[2:].partition("=")
            letter = LONG.get(name, name)
            found[letter] = value if equals or letter not in VALUED or not words else words.pop(0)
        elif word.startswith("-") and len(word) > 1:
            letters = word[1:]
            while letters:
                letter, letters = letters[0], letters[1:]
                found[letter] = ""
                if letter in VALUED or letter == "p":
                    found[letter] = letters or (words.pop(0) if letter in VALUED and words else "")
                    break
        else:
            left.append(word)
    return found, left
