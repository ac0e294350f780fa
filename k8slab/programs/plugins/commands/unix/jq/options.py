"""The command line of `jq`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.json_input import InputFault, documents
from k8slab.programs.runtime.options import unknown_notice

LONG = {
    "raw-output": "r", "compact-output": "c", "null-input": "n", "slurp": "s", "exit-status": "e", "raw-input": "R",
    "sort-keys": "S", "join-output": "j", "monochrome-output": "M", "color-output": "C", "ascii-output": "a",
    "from-file": "f", "tab": "t", "stream": "T", "seq": "q", "unbuffered": "u", "help": "h", "version": "V",
}  # fmt: skip
SHORT = frozenset("rcnseRSjMCafhV")
USAGE = (
    "Use jq --help for help with command-line options,\n"
    "or see the jq manpage, or online docs  at https://stedolan.github.io/jq"
)
NAMING = {"--arg": "value", "--argjson": "text", "--slurpfile": "filename", "--rawfile": "filename"}


class Settings:
    """A parsed jq command line.

    Args:
        words: the arguments after `jq`.
        read: a function that returns a file's content, or None if the file does not exist.

    Attributes:
        flags: the letters of the options that are set.
        indent: the indentation per level, or None for compact output.
        variables: the values of `$name` variables.
        words: the program and the files.

    Raises InputFault for an invalid argument.
    """

    def __init__(self, words: list[str], read: Callable[[str], str | None]) -> None:
        self.flags: set[str] = set()
        self.indent: str | None = "  "
        self.variables: dict[str, Any] = {}
        self.words: list[str] = []
        self._read = read
        self._positional: list[Any] = []
        self._gathers = ""
        left = list(words)
        while left:
            self._word(left.pop(0), left)
        named = dict(self.variables)
        self.variables["ARGS"] = {"positional": self._positional, "named": named}
        if "c" in self.flags:
            self.indent = None
        elif "t" in self.flags:
            self.indent = "\t"

    def _word(self, word: str, left: list[str]) -> None:
        if word in NAMING:
            self._variable(word, left)
        elif word in ("--args", "--jsonargs"):
            self._gathers = word
        elif word == "--indent":
            number = left.pop(0) if left else ""
            if not number.isdigit() or int(number) > 7:
                raise InputFault(
                    "jq: Cannot indent more than 7 characters" if number else "jq: --indent takes one parameter"
                )
            self.indent = " " * int(number) or None
        elif word[:2] == "--" and word[2:] in LONG:
            self.flags.add(LONG[word[2:]])
        elif word[:1] == "-" and len(word) > 1:
            if set(word[1:]) - SHORT or word[:2] == "--":
                raise InputFault(f"jq: Unknown option {word}\n{USAGE}\n{unknown_notice('jq', word)}")
            self.flags |= set(word[1:])
        elif self._gathers and self.words:
            self._positional.append(word if self._gathers == "--args" else _given(word, "--jsonargs"))
        else:
            self.words.append(word)

    def _variable(self, option: str, left: list[str]) -> None:
        """Parse `--arg name value`, `--argjson`, `--slurpfile` or `--rawfile`."""
        if len(left) < 2:
            raise InputFault(f"jq: {option} takes two parameters (e.g. {option} varname {NAMING[option]})")
        name, given = left.pop(0), left.pop(0)
        if option in ("--arg", "--argjson"):
            self.variables[name] = given if option == "--arg" else _given(given, option)
            return
        text = self._read(given)
        if text is None:
            raise InputFault(
                f"jq: Bad JSON in --{option[2:]} {name} {given}: Could not open {given}: No such file or directory"
            )
        self.variables[name] = text if option == "--rawfile" else [value for _, value in documents(text)]


def _given(text: str, option: str) -> Any:
    try:
        [(_, value)] = documents(text)
    except ValueError:
        raise InputFault(f"jq: Invalid JSON text passed to {option}\n{USAGE}") from None
    return value
