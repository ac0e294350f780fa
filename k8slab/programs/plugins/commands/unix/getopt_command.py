"""`getopt`, which reorders a script's arguments so that the options come first."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
_OWN = {"options": "o", "longoptions": "l", "name": "n", "quiet": "q", "quiet-output": "Q", "unquoted": "u",
        "alternative": "a", "test": "T", "shell": "s"}  # fmt: skip
ENHANCED = 4
"""The exit code of `getopt --test` for the enhanced version, which supports long options."""


def getopt(shell: Context, argv: Argv) -> int:
    """Run `getopt ab: "$@"` or `getopt -o ab: -l alpha,beta: -n NAME -- "$@"`."""
    own, words = _settings(argv[1:])
    if "T" in own:
        return ENHANCED
    quotes = "o" in own and "u" not in own
    if "o" not in own:
        if not words:
            shell.complain("getopt: missing optstring argument\nTry 'getopt --help' for more information.")
            return 2
        own["o"] = words.pop(0)
    order = _Order(own["o"].lstrip("+-"), own.get("l", ""), quotes)
    order.read(words)
    if "q" not in own:
        for complaint in order.complaints:
            shell.complain(f"{own.get('n', 'getopt')}: {complaint}")
    if "Q" not in own:
        shell.write(order.text() + "\n")
    return 1 if order.complaints else 0


def _settings(words: Argv) -> tuple[dict[str, str], Argv]:
    """Return the options of `getopt` itself, and the remaining arguments."""
    own: dict[str, str] = {}
    left = list(words)
    while left and left[0].startswith("-"):
        word = left.pop(0)
        if word == "--":
            break
        name, equals, value = word[2:].partition("=") if word[:2] == "--" else (word[1:2], word[2:], word[2:])
        letter = next((short for long, short in _OWN.items() if name in (long, short) or long.startswith(name)), name)
        if letter in "olns" and not equals:
            value = left.pop(0) if left else ""
        own[letter] = f"{own[letter]},{value}" if letter == "l" and letter in own else value
    return own, left


class _Order:
    """A script's arguments, reordered with the options first.

    Attributes:
        complaints: the error messages for invalid arguments.
    """

    def __init__(self, letters: str, names: str, quotes: bool) -> None:
        self.letters, self.quotes = letters, quotes
        self.names = {name.rstrip(":"): name.count(":") for name in names.replace(" ", ",").split(",") if name}
        self.found: list[str] = []
        self.rest: list[str] = []
        self.complaints: list[str] = []

    def text(self) -> str:
        """Return the arguments as one line for `eval set --`."""
        return "".join(f" {word}" for word in [*self.found, "--", *map(self._quoted, self.rest)])

    def _quoted(self, word: str) -> str:
        return "'" + word.replace("'", "'\\''") + "'" if self.quotes else word

    def read(self, words: Argv) -> None:
        """Sort the arguments into options and operands."""
        left = list(words)
        while left:
            word = left.pop(0)
            if word == "--":
                self.rest.extend(left)
                return
            if word.startswith("--"):
                self._long(word, left)
            elif word.startswith("-") and len(word) > 1:
                self._cluster(word[1:], left)
            else:
                self.rest.append(word)

    def _long(self, word: str, left: Argv) -> None:
        given, equals, value = word[2:].partition("=")
        known = [given] if given in self.names else [name for name in self.names if name.startswith(given)]
        if len(known) != 1:
            said = f"option '{word}' is ambiguous; possibilities: " + " ".join(f"'--{name}'" for name in known)
            self.complaints.append(said if known else f"unrecognized option '{word}'")
            return
        takes = self.names[known[0]]
        if takes == 1 and not equals and not left:
            self.complaints.append(f"option '--{known[0]}' requires an argument")
            return
        if equals and not takes:
            self.complaints.append(f"option '--{known[0]}' doesn't allow an argument")
            return
        self.found.append(f"--{known[0]}")
        if takes:
            self.found.append(self._quoted(value if equals or takes == 2 else left.pop(0)))

    def _cluster(self, cluster: str, left: Argv) -> None:
        for at, letter in enumerate(cluster):
            place = self.letters.find(letter) if letter != ":" else -1
            if place < 0:
                self.complaints.append(f"invalid option -- '{letter}'")
                continue
            takes = len(self.letters[place + 1 : place + 3]) - len(self.letters[place + 1 : place + 3].lstrip(":"))
            inline = cluster[at + 1 :]
            if takes == 1 and not inline and not left:
                self.complaints.append(f"option requires an argument -- '{letter}'")
                return
            self.found.append(f"-{letter}")
            if takes:
                self.found.append(self._quoted(inline or (left.pop(0) if takes == 1 else "")))
                return
