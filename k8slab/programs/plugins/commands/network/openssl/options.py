"""Option parser for `openssl`, whose long options have a single dash."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

VALUED = frozenset(
    "in out key keyout inform outform subj days newkey config addext extensions extfile CA CAkey CAserial CAfile "
    "signkey set_serial passin passout pass checkend ext reqexts section algorithm pkeyopt name connect servername "
    "cert verify hmac mac salt k kfile iter hash nameopt untrusted port starttls passwd copy_extensions keyform".split()
)
FLAGS_TOO = frozenset(["verify", "hash", "ext"])
"""Options that take a value in some subcommands only."""


class Given:
    """The parsed arguments of an openssl subcommand.

    Attributes:
        command: the subcommand's name.
        values: the values given for each option; "" for an option without a value.
        words: the positional arguments.
    """

    def __init__(self, shell: Context, words: list[str], flags: tuple[str, ...] = (), command: str = "") -> None:
        self.shell, self.command = shell, command
        self.values: dict[str, list[str]] = {}
        self.words: list[str] = []
        left = list(words)
        while left:
            word = left.pop(0)
            name = word.lstrip("-")
            if not word.startswith("-") or word == "-":
                self.words.append(word)
            elif name in VALUED and name not in flags and left:
                self.values.setdefault(name, []).append(left.pop(0))
            else:
                self.values.setdefault(name, []).append("")

    def __contains__(self, name: object) -> bool:
        return name in self.values

    def get(self, name: str, default: str = "") -> str:
        """Return the last value of an option."""
        return self.values[name][-1] if name in self.values else default

    def read(self, name: str, what: str) -> str | None:
        """Return the content of the file that an option names, or stdin if the option is absent.

        If the file is unreadable, print an error and return None.
        """
        if name not in self.values:
            return self.shell.slurp()
        given = self.get(name)
        path = self.shell.path(given)
        if path in self.shell.files and self.shell.readable(path):
            return self.shell.files[path]
        reason = "Permission denied" if path in self.shell.files else "No such file or directory"
        self.shell.complain(f"Could not open file or uri for loading {what} from {given}: {reason}")
        return None

    def save(self, text: str, name: str = "out", mode: int | None = None) -> None:
        """Write to the file that an option names, or to standard output."""
        given = self.get(name)
        if not given or given == "-":
            self.shell.write(text)
            return
        self.shell.save(given, text, False)
        if mode is not None:
            self.shell.command(["chmod", f"{mode:o}", given])
