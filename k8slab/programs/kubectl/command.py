"""The command tree: command lookup, flag parsing, and suggestions for mistyped commands.

Follows spf13/cobra as kubectl configures it.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from importlib import import_module
from typing import Any

from k8slab.programs.kubectl.failure import CommandError, FlagError, UsageError
from k8slab.programs.kubectl.flags import GLOBAL, Flag
from k8slab.programs.kubectl.waiting import Steps


@dataclass(frozen=True)
class Command:
    """One command (or group of commands, when it has no `run`); its help is in `manual.yaml`."""

    name: str
    run: Callable[[Any], Steps[None] | None] | None = None
    flags: tuple[Flag, ...] = ()
    aliases: tuple[str, ...] = ()
    commands: Sequence[Command] = ()
    hidden: bool = False

    def answers_to(self, name: str) -> bool:
        """Return whether `name` is the command's name or one of its aliases."""
        return name == self.name or name in self.aliases


class Modules(Sequence[Command]):
    """The subcommands of a group, each imported from its module on first use.

    Args:
        package: the package that contains the modules.
        places: maps each command name to its module and variable. These commands have no aliases.
    """

    def __init__(self, package: str, places: Mapping[str, str]) -> None:
        self._package, self._places = package, places

    @property
    def names(self) -> Collection[str]:
        """The names of the commands."""
        return self._places.keys()

    def named(self, name: str) -> Command | None:
        """Return the command with this name, or None."""
        module, _, variable = self._places.get(name, "").partition(".")
        return getattr(import_module(f"{self._package}.{module}"), variable) if module else None

    def __iter__(self) -> Iterator[Command]:
        return (self.named(name) for name in self._places)

    def __len__(self) -> int:
        return len(self._places)

    def __getitem__(self, index: Any) -> Any:
        return tuple(self)[index]


@dataclass
class Parsed:
    """A parsed command line.

    `dash` is the number of arguments before `--`, or -1 without it. `typed` lists the flags with their raw values, in
    order.
    """

    command: Command
    path: str
    flags: dict[str, Any] = field(default_factory=dict)
    given: dict[str, Any] = field(default_factory=dict)
    args: list[str] = field(default_factory=list)
    dash: int = -1
    typed: list[tuple[Flag, str]] = field(default_factory=list)

    @property
    def verb(self) -> str:
        """The command without the program's name, such as `rollout status`."""
        return self.path.partition(" ")[2]

    def rewritten(self, typed: Iterable[tuple[Flag, str]]) -> list[str]:
        """Return the words after the program's name for the same command with other flags."""
        before, after = (self.args, []) if self.dash < 0 else (self.args[: self.dash], ["--", *self.args[self.dash :]])
        return [*self.verb.split(), *before, *(f"--{flag.name}={text}" for flag, text in typed), *after]

    @property
    def line(self) -> str:
        """The command line as `--record` stores it: arguments first, then all flags by their long names."""
        return " ".join([self.path, *self.args, *(f"--{flag.name}={text}" for flag, text in self.typed)])


def find(root: Command, argv: list[str]) -> tuple[Command, str, list[str]]:
    """Return the command that `argv` names, its path (`kubectl rollout status`) and the remaining arguments."""
    command, path, rest = root, root.name, list(argv)
    while True:
        index = _first_word(command, rest)
        found = _child(command, rest[index]) if index is not None else None
        if found is None:
            return command, path, rest
        command, path, rest = found, f"{path} {found.name}", rest[:index] + rest[index + 1 :]


def first_word(command: Command, argv: list[str]) -> str:
    """Return the first argument that is neither a flag nor a flag's value, or ""."""
    index = _first_word(command, argv)
    return "" if index is None else argv[index]


def _child(command: Command, name: str) -> Command | None:
    if isinstance(command.commands, Modules):
        return command.commands.named(name)
    return next((child for child in command.commands if child.answers_to(name)), None)


def _first_word(command: Command, argv: list[str]) -> int | None:
    """Return the index of the first argument that is neither a flag nor a flag's value."""
    skip = False
    for index, word in enumerate(argv):
        if skip:
            skip = False
        elif word == "--":
            return None
        elif word.startswith("-") and len(word) > 1:
            skip = _takes_next(command, word)
        else:
            return index
    return None


def _takes_next(command: Command, word: str) -> bool:
    """Return whether the next word is this flag's value, which cobra assumes for unknown flags."""
    if "=" in word:
        return False
    if word.startswith("--"):
        flag = _by_name(command).get(word[2:].replace("_", "-"))
    elif len(word) == 2:
        flag = _by_short(command).get(word[1:])
    else:
        return False
    return flag is None or flag.implied is None


def _by_name(command: Command) -> dict[str, Flag]:
    return {flag.name: flag for flag in (*GLOBAL, *command.flags)}


def _by_short(command: Command) -> dict[str, Flag]:
    return {flag.short: flag for flag in (*GLOBAL, *command.flags) if flag.short}


def parse(command: Command, path: str, argv: list[str]) -> Parsed:
    """Parse flags and arguments. Raises FlagError with pflag's message."""
    reader = _Reader(command, path)
    rest = list(argv)
    while rest:
        word = rest.pop(0)
        if word == "--":
            reader.result.dash = len(reader.result.args)
            reader.result.args += rest
            break
        if word.startswith("--"):
            reader.long(word[2:], rest)
        elif word.startswith("-") and len(word) > 1:
            reader.shorts(word[1:], rest)
        else:
            reader.result.args.append(word)
    return reader.finish()


class _Reader:
    def __init__(self, command: Command, path: str) -> None:
        self.names, self.letters, self.path = _by_name(command), _by_short(command), path
        self.result = Parsed(command, path)

    def long(self, word: str, rest: list[str]) -> None:
        name, equals, value = word.partition("=")
        flag = self.names.get(name.replace("_", "-"))
        if not name or name.startswith(("-", "=")):
            raise FlagError(f"bad flag syntax: --{word}", self.path)
        if flag is None:
            raise FlagError(f"unknown flag: --{name}", self.path)
        if equals:
            self._set(flag, value)
        elif flag.implied is not None:
            self._set(flag, flag.implied)
        elif rest:
            self._set(flag, rest.pop(0))
        else:
            raise FlagError(f"flag needs an argument: --{name}", self.path)

    def shorts(self, letters: str, rest: list[str]) -> None:
        while letters:
            word, letter, letters = letters, letters[0], letters[1:]
            flag = self.letters.get(letter)
            if flag is None:
                raise FlagError(f"unknown shorthand flag: '{letter}' in -{word}", self.path)
            if letters.startswith("=") and letters != "=":
                return self._set(flag, letters[1:])
            if flag.implied is not None:
                self._set(flag, flag.implied)
            elif letters:
                return self._set(flag, letters)
            elif rest:
                return self._set(flag, rest.pop(0))
            else:
                raise FlagError(f"flag needs an argument: '{letter}' in -{word}", self.path)

    def _set(self, flag: Flag, text: str) -> None:
        self.result.typed.append((flag, text))
        try:
            self.result.given[flag.name] = flag.read(text, self.result.given.get(flag.name))
        except ValueError as error:
            raise FlagError(f'invalid argument "{text}" for "{flag.label}" flag: {error}', self.path) from None

    def finish(self) -> Parsed:
        result = self.result
        for flag in self.names.values():
            default = list(flag.default) if flag.kind in ("slice", "array") else flag.default
            result.flags[flag.name] = result.given.get(flag.name, default)
        missing = [flag.name for flag in self.names.values() if flag.required and flag.name not in result.given]
        if missing and not result.flags["help"]:
            names = '", "'.join(missing)
            raise CommandError(f'required flag(s) "{names}" not set')
        return result


def unknown_command(root: Command, name: str) -> CommandError:
    """Return the error for an unknown top-level command, with cobra's suggestions."""
    text = f'error: unknown command "{name}" for "{root.name}"'
    close = suggestions(root, name)
    if close:
        text += "\n\nDid you mean this?" + "".join(f"\n\t{each}" for each in close)
    return CommandError(text, plain=True)


def unknown_subcommand(path: str, args: list[str]) -> CommandError:
    """Return the error for an unknown subcommand of a group such as `rollout`."""
    return UsageError('unknown command "{}"'.format(" ".join(args)), path)


def suggestions(root: Command, name: str) -> list[str]:
    """Return the commands that are within two edits of `name` or start with it."""
    typed = name.lower()
    return [
        child.name
        for child in root.commands
        if not child.hidden and (distance(typed, child.name) <= 2 or child.name.startswith(typed))
    ]


def distance(one: str, other: str) -> int:
    """Return the Levenshtein distance between two strings."""
    row = list(range(len(other) + 1))
    for i, a in enumerate(one, 1):
        previous, row[0] = row[0], i
        for j, b in enumerate(other, 1):
            previous, row[j] = row[j], min(row[j] + 1, row[j - 1] + 1, previous + (a != b))
    return row[-1]
