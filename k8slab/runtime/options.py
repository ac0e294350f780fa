"""Option parsing for commands, as in getopt(3)."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from k8slab.runtime.busybox_usage import SYNOPSES
from k8slab.runtime.long_options import letter_of
from k8slab.runtime.outcome import Leave

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

Argv = list[str]


class Options(NamedTuple):
    """A command line taken apart.

    Attributes:
        values: what was given for each option, by its letter or long name; "" where it takes nothing.
        words: the rest.
    """

    values: dict[str, str]
    words: list[str]

    def __contains__(self, name: object) -> bool:
        return name in self.values

    def get(self, name: str, default: str = "") -> str:
        """The value of an option."""
        return self.values.get(name, default)

    def number(self, name: str, default: int) -> int:
        """The value of an option as a whole number."""
        text = self.values.get(name, "")
        return int(text) if text.lstrip("-+").isdigit() else default


class WrongOption(Leave):
    """A command does not know an option; it has said so."""


def parse(
    shell: Context, argv: Argv, letters: str, long: dict[str, str] | None = None, until_word: bool = False
) -> Options:
    """Take options apart.

    Args:
        shell: hears the complaint about an unknown option.
        argv: the command line.
        letters: those that there are; one with a colon behind it takes a value.
        long: long options to their letters.
        until_word: options end at the first word that is none, as for `env` and `timeout`.

    Raises WrongOption.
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
                (long or {}).get(name) or (letter_of(argv[0], name) if shell.gnu else "") or _begun(name, long or {})
            )
            if not short and name in ("help", "version") and not equals:
                raise _described(shell, argv[0].rpartition("/")[2], name)
            if not short:
                musl = f"unrecognized option: {word[2:]}"
                raise _unknown(shell, argv[0], musl if is_musl(shell) else f"unrecognized option '{word}'")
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


def _begun(name: str, long: dict[str, str]) -> str:
    """The letter of the one long option that begins so, as getopt takes them; "" where none or several do."""
    found = {letter for each, letter in long.items() if name and each.startswith(name)}
    return found.pop() if len(found) == 1 and name not in ("help", "version") else ""


def usage(shell: Context, name: str, missing: str, form: str) -> int:
    """Say how a command is used, where words are missing; returns the exit code."""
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
    """`--help` and `--version`, which all tools of GNU know; busybox shows how a command is used for both."""
    if not shell.gnu:
        usage(shell, name, "", "")
        return WrongOption(what == "version")
    if what == "version":
        shell.write(GNU_VERSIONS.get(name, f"{name} (GNU coreutils) 9.7") + "\n")
    else:
        shell.write(f"Usage: {name} {SYNOPSES.get(name, '[OPTION]... [FILE]...')}\n")
    return WrongOption(0)


def is_musl(shell: Context) -> bool:
    """Whether getopt is that of Alpine's C library, which has words of its own."""
    return shell.commands is not None and "apk" in shell.commands and not shell.gnu


def _cluster(shell: Context, tool: str, cluster: str, letters: str, left: Argv, values: dict[str, str]) -> None:
    for index, letter in enumerate(cluster):
        at = letters.find(letter) if letter != ":" else -1
        if at < 0:
            musl = f"unrecognized option: {letter}"
            raise _unknown(shell, tool, musl if is_musl(shell) else f"invalid option -- '{letter}'")
        if letters[at + 1 : at + 2] != ":":
            values[letter] = ""
            continue
        inline = cluster[index + 1 :]
        if not inline and not left:
            musl = f"option requires an argument: {letter}"
            raise _unknown(shell, tool, musl if is_musl(shell) else f"option requires an argument -- '{letter}'")
        values[letter] = inline or left.pop(0)
        return


def _unknown(shell: Context, tool: str, said: str) -> WrongOption:
    name = tool.rpartition("/")[2]
    shell.complain(f"{name}: {said}")
    if shell.gnu:
        shell.complain(f"Try '{name} --help' for more information.")
    elif name in SYNOPSES:
        usage(shell, name, "", "")
    return WrongOption(2 if name in ("ls", "grep", "sort") and shell.gnu else 1)
