"""The backslash commands (meta-commands) of `psql`."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.sql.postgres.libpq import SOCKET, Options, ask, where
from k8slab.programs.plugins.apps.sql.postgres.psql_session import rows_of, say, tell

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
LISTS = frozenset("l dt d du dn dx di ds dv df dT db dp z".split())
"""The backslash commands that list server objects."""
SAME = {"list": "l", "dg": "du", "dtv": "dt", "dit": "d"}
TOGGLES = {
    "x": ("x", "Expanded display is {}."),
    "timing": ("timing", "Timing is {}."),
    "t": ("t", "Tuples only is {}."),
    "a": ("A", "Output format is {}."),
    "H": ("H", "Output format is {}."),
}
"""The commands that toggle an option, each with the option's letter and psql's confirmation."""
SAID = {
    "pager": {"off": "Pager usage is off.", "on": "Pager is used for long output.", "always": "Pager is always used."},
    "footer": {"off": "Default footer is off.", "on": "Default footer is on."},
}


def special(shell: JobContext, options: Options, line: str) -> int:
    """Run a backslash command, and return psql's exit code."""
    name, *words = line.removeprefix("\\").rstrip(";").split() or [""]
    if name in ("c", "connect"):
        return _connect(shell, options, words)
    if name == "conninfo":
        place = f'via socket in "{SOCKET}"' if not options.host else f'on host "{options.host}"'
        about = (
            f'You are connected to database "{options.db}" as user "{options.user}" {place} at port "{options.port}".'
        )
        shell.write(about + "\n")
    elif name in TOGGLES:
        return _toggle(shell, options, name, words)
    elif name in ("i", "include", "ir") and words:
        from k8slab.programs.plugins.apps.sql.postgres.psql import run_file

        return run_file(shell, options, words[0])
    elif name == "copy":
        return _copy(shell, options, line)
    elif name == "!":
        shell.run_sh(line[2:].strip())
    elif name == "echo":
        shell.write(" ".join(word.strip("'") for word in words) + "\n")
    elif name == "encoding":
        shell.write("" if words else "UTF8\n")
    elif name == "set" and words:
        options.variables[words[0]] = " ".join(words[1:]).strip("'")
    elif name == "pset":
        _form(shell, options, words)
    elif name in (
        "q",
        "unset",
        "o",
        "r",
        "p",
        "g",
        "w",
        "set",
        "h",
        "?",
        "help",
        "prompt",
        "setenv",
        "cd",
        "watch",
        "restrict",
        "unrestrict",
    ):
        return 0
    else:
        return _list(shell, options, name, words)
    return 0


def _connect(shell: TerminalContext, options: Options, words: Argv) -> int:
    """Run `\\c DATABASE [USER]`."""
    held = options.db, options.user
    options.db = words[0].strip('"') if words and words[0] != "-" else options.db
    options.user = words[1] if len(words) > 1 else options.user
    reply = json.loads(ask(shell, options).body)
    if "error" in reply:
        shell.complain(where(shell, options) + f"{reply['error']}\nPrevious connection kept")
        options.db, options.user = held
        return 1
    shell.write(f'You are now connected to database "{options.db}" as user "{options.user}".\n')
    return 0


def _list(shell: TerminalContext, options: Options, name: str, words: Argv) -> int:
    """Run a backslash command that lists server objects."""
    plain = re.sub(r"[+S]+$", "", name)
    what = SAME.get(plain, plain)
    if what not in LISTS:
        shell.complain(f"invalid command \\{name}")
        return 1
    asked = [what + "+" * name.endswith("+"), *words[:1]]
    reply = json.loads(ask(shell, options, describe=asked).body)
    if "none" in reply:
        if "q" not in options.flags:
            shell.complain(reply["none"])
        return int(what == "d" and len(asked) > 1)
    return tell(shell, options, reply)


def _toggle(shell: Context, options: Options, name: str, words: Argv) -> int:
    """Toggle an output option."""
    letter, said = TOGGLES[name]
    if words[:1] == ["auto"]:
        shell.write("Expanded display is used automatically.\n")
        return 0
    on = words[0] in ("on", "1", "true") if words else letter not in options.flags
    if on:
        options.flags[letter] = ""
    else:
        options.flags.pop(letter, None)
    states = {"A": ("unaligned", "aligned"), "H": ("html", "aligned")}.get(letter, ("on", "off"))
    if "q" not in options.flags:
        shell.write(said.format(states[0] if on else states[1]) + "\n")
    return 0


def _form(shell: Context, options: Options, words: Argv) -> None:
    """Run `\\pset OPTION VALUE`."""
    name, value = words[0] if words else "", " ".join(words[1:]).strip("'")
    if name == "null":
        options.variables["null"] = value
        shell.write(f'Null display is "{value}".\n')
    elif name in ("expanded", "tuples_only"):
        _toggle(shell, options, "x" if name == "expanded" else "t", [value] if value else [])
    elif name == "format":
        options.flags = {key: held for key, held in options.flags.items() if key not in ("A", "H", "csv")}
        options.flags |= {{"unaligned": "A", "html": "H", "csv": "csv"}.get(value, "aligned"): ""}
        shell.write(f"Output format is {value}.\n")
    elif value in SAID.get(name, {}):
        shell.write(SAID[name][value] + "\n")


def _copy(shell: TerminalContext, options: Options, line: str) -> int:
    """Run `\\copy TABLE from|to 'FILE' ...`, which reads or writes a file on the client."""
    found = re.fullmatch(r"\\copy\s+(.*?)\s+(from|to)\s+(\S+)\s*(.*?);?", line, re.IGNORECASE | re.DOTALL)
    if not found:
        shell.complain("\\copy: arguments required")
        return 1
    name = found[3].strip("'\"")
    if found[2].lower() == "from":
        path = shell.path(name)
        if name.lower() != "stdin" and path not in shell.files:
            shell.complain(f"{name}: No such file or directory")
            return 1
        text = shell.slurp() if name.lower() == "stdin" else str(shell.files[path])
        asked = {"sql": f"copy {found[1]} from stdin", "rows": rows_of(text, found[4])}
        return tell(shell, options, json.loads(ask(shell, options, **asked).body))
    order = f"copy {found[1]} to stdout {found[4]}"
    if name.lower() == "stdout":
        return say(shell, options, order)
    from k8slab.programs.plugins.apps.sql.postgres.psql_session import exported

    text, count = exported(shell, options, order)
    if text is None:
        return 1
    shell.store(shell.path(name), text)
    shell.write(f"COPY {count}\n")
    return 0
