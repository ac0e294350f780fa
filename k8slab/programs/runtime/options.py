"""Option parsing for commands, as in getopt(3)."""

from __future__ import annotations

import re
from itertools import takewhile
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.accepted_options import unaccepted
from k8slab.programs.runtime.busybox_usage import SYNOPSES
from k8slab.programs.runtime.long_options import letter_of
from k8slab.programs.runtime.outcome import Leave

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


class Options(NamedTuple):
    """A parsed command line.

    Attributes:
        values: the value of each given option, by letter or long name; "" if it takes no value.
        words: the positional arguments.
    """

    values: dict[str, str]
    words: list[str]

    def __contains__(self, name: object) -> bool:
        return name in self.values

    def get(self, name: str, default: str = "") -> str:
        """Return the value of an option."""
        return self.values.get(name, default)

    def number(self, name: str, default: int) -> int:
        """Return the value of an option as an integer."""
        text = self.values.get(name, "")
        return int(text) if text.lstrip("-+").isdigit() else default


class WrongOption(Leave):
    """Raised for an unknown option, after the command has printed its error."""


def parse(
    shell: Context, argv: Argv, letters: str, long: dict[str, str] | None = None, until_word: bool = False
) -> Options:
    """Parse a command's options.

    Args:
        shell: the context that prints the error for an unknown option.
        argv: the command line.
        letters: the valid option letters; one followed by a colon takes a value.
        long: maps long options to their letters.
        until_word: stop at the first non-option word, as `env` and `timeout` do.

    Raises WrongOption for an invalid option.
    """
    values: dict[str, str] = {}
    words: list[str] = []
    left = list(argv[1:])
    while left:
        word = left.pop(0)
        if word == "--":
            words.extend(left)
            break
        if word.startswith("--"):
            name, equals, value = word[2:].partition("=")
            short = (
                (long or {}).get(name)
                or (letter_of(argv[0], name) if shell.gnu else "")
                or _resolve_abbreviation(name, long or {})
            )
            if not short and name in ("help", "version") and not equals:
                raise _described(shell, argv[0].rpartition("/")[2], name)
            if not short:
                musl = f"unrecognized option: {word[2:]}"
                raise _unknown(shell, argv[0], musl if is_musl(shell) else f"unrecognized option '{word}'", f"--{name}")
            takes = short in letters and letters[letters.index(short) + 1 : letters.index(short) + 2] == ":"
            values[short] = value if equals else left.pop(0) if takes and left else ""
        elif word.startswith("-") and len(word) > 1:
            _cluster(shell, argv[0], word[1:], letters, left, values)
        else:
            words.append(word)
            if until_word:
                words.extend(left)
                break
    return Options(values, words)


def _resolve_abbreviation(name: str, long: dict[str, str]) -> str:
    """Resolve an abbreviated long option to its letter, as getopt does; "" if it is unknown or ambiguous."""
    found = {letter for each, letter in long.items() if name and each.startswith(name)}
    return found.pop() if len(found) == 1 and name not in ("help", "version") else ""


def usage(shell: Context, name: str, missing: str, form: str) -> int:
    """Print a command's usage message for missing arguments, and return the exit code."""
    if shell.gnu:
        shell.complain(f"{name}: {missing}\nTry '{name} --help' for more information.")
    else:
        form = SYNOPSES.get(name, form or "[OPTIONS]")
        shell.complain(f"BusyBox v1.37.0 (2024-09-26 21:31:42 UTC) multi-call binary.\n\nUsage: {name} {form}")
    return 1


GNU_VERSIONS = {
    "grep": "grep (GNU grep) 3.11", "sed": "sed (GNU sed) 4.9", "tar": "tar (GNU tar) 1.35",
    "find": "find (GNU findutils) 4.10.0", "xargs": "xargs (GNU findutils) 4.10.0", "gzip": "gzip 1.13",
    "diff": "diff (GNU diffutils) 3.10", "cmp": "cmp (GNU diffutils) 3.10", "patch": "GNU patch 2.8",
    "ps": "ps from procps-ng 4.0.4", "free": "free from procps-ng 4.0.4", "top": "top from procps-ng 4.0.4",
}  # fmt: skip


def _described(shell: Context, name: str, what: str) -> WrongOption:
    """Handle `--help` and `--version`, which all GNU tools support. BusyBox prints the usage for both."""
    if not shell.gnu:
        usage(shell, name, "", "")
        return WrongOption(what == "version")
    if what == "version":
        shell.write(GNU_VERSIONS.get(name, f"{name} (GNU coreutils) 9.7") + "\n")
    else:
        shell.write(f"Usage: {name} {SYNOPSES.get(name, '[OPTION]... [FILE]...')}\n")
    return WrongOption(0)


def is_musl(shell: Context) -> bool:
    """Return whether getopt comes from Alpine's musl, which has its own messages."""
    return shell.commands is not None and "apk" in shell.commands and not shell.gnu


def _cluster(shell: Context, tool: str, cluster: str, letters: str, left: Argv, values: dict[str, str]) -> None:
    for index, letter in enumerate(cluster):
        at = letters.find(letter) if letter != ":" else -1
        if at < 0:
            musl = f"unrecognized option: {letter}"
            raise _unknown(shell, tool, musl if is_musl(shell) else f"invalid option -- '{letter}'", f"-{letter}")
        if letters[at + 1 : at + 2] != ":":
            values[letter] = ""
            continue
        inline = cluster[index + 1 :]
        if not inline and not left:
            musl = f"option requires an argument: {letter}"
            raise _unknown(shell, tool, musl if is_musl(shell) else f"option requires an argument -- '{letter}'")
        values[letter] = inline or left.pop(0)
        return


def unknown_notice(program: str, option: str) -> str:
    """Report and return the notice for an unknown option, if the lab knows only some of the program's options."""
    return not_simulated(f"k8slab: the option {option} of {program} is not simulated, or does not exist")


def unsimulated_notice(program: str, option: str) -> str:
    """Report and return the error for an option that the real program is known to have."""
    return not_simulated(f"k8slab: the option {option} of {program} is not simulated")


def accept_only(shell: Context, argv: Argv, pattern: str) -> None:
    """Raise WrongOption for an option that does not match a pattern, for a command that reads its own options."""
    for word in takewhile("--".__ne__, argv[1:]):
        if re.match(r"--?[A-Za-z]", word) and not re.fullmatch(pattern, word):
            name = argv[0].rpartition("/")[2]
            if word in ("--help", "--version"):
                raise _described(shell, name, word[2:])
            shell.complain(unknown_notice(name, word.partition("=")[0]))
            raise WrongOption(1)


def check_options(shell: Context, program: str, argv: Argv) -> None:
    """Report an option that `accepted_options` does not list. Raises WrongOption unless the program may continue."""
    option, fails = unaccepted(program, argv)
    if option:
        shell.complain(unknown_notice(program, option))
    if fails:
        raise WrongOption(1)


def _unknown(shell: Context, tool: str, said: str, option: str = "") -> WrongOption:
    name = tool.rpartition("/")[2]
    shell.complain(f"{name}: {said}")
    if shell.gnu:
        shell.complain(f"Try '{name} --help' for more information.")
    elif name in SYNOPSES:
        usage(shell, name, "", "")
    if option:
        shell.complain(unknown_notice(name, option))
    return WrongOption(2 if name in ("ls", "grep", "sort") and shell.gnu else 1)


def refuse(shell: Context, notice: str) -> int:
    """Report and print the notice of a command that is not simulated, and return its exit code."""
    shell.complain(not_simulated(notice))
    return 1


def no_effect(shell: Context, argv: list[str]) -> int:
    """Report that a command has no effect. Return 0, so that a set-up script or a build continues."""
    command = " ".join([argv[0].rpartition("/")[2], *argv[1:]])[:80]
    shell.complain(not_simulated(f"k8slab: `{command}` has no effect in this simulation", "ignored"))
    return 0
