"""The `helm` command line: finding the command, checking its flags, and errors for all that is not supported."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import Any

from k8slab.programs.helm.commands import COMMANDS
from k8slab.programs.helm.errors import REAL_HELM, HelmError, Unsupported, prefixed
from k8slab.programs.helm.flags import CHOICES, FLAGS, describe, is_unsimulated
from k8slab.programs.helm.repositories import OCI_ADVICE
from k8slab.programs.kubectl import command as kubectl
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import Flag
from k8slab.programs.kubectl.invocation import Invocation
from k8slab.programs.kubectl.waiting import Steps

_ALIASES = {
    **dict.fromkeys(("delete", "del", "un"), "uninstall"),
    **{"ls": "list", "hist": "history", "inspect": "show", "fetch": "pull"},
    **{"repo ls": "repo list", "repo rm": "repo remove", "repo up": "repo update"},
}
_SEE_HELP = "Run `helm help` for the commands, and `helm COMMAND --help` for their flags."
#: Alternatives to the most commonly used unsupported commands and flags.
_INSTEAD = {
    "dependency dep": "Put each dependency into the chart's `charts` directory, for example with `helm pull -d`.",
    "registry push": f"The lab has no OCI registries. {OCI_ADVICE}",
    "--username --password": "k8slab sends no credentials. Download the chart yourself, and install the archive.",
    "package": "Run `tar czf NAME.tgz DIRECTORY`, or install the directory.",
    "-g --generate-name": "Give the release a name.",
    "--set-json --set-file --set-literal": "Write the value into a file, and pass it with -f.",
}
_GROUPS = {name.split()[0] for name in COMMANDS if " " in name}


def steps(argv: list[str], session: Any, stdin: str, out: list[str], err: list[str]) -> Steps[int]:
    """Run a command like `kubectl.program.steps` does: append to `out` and `err`, and return the exit code."""
    try:
        with prefixed(""):
            name, rest = _find([*argv[1:], "--help"] if argv[:1] == ["help"] else argv)
            if name in COMMANDS:
                yield from _run(name, rest, session, stdin, out, err)
            elif name and name not in _GROUPS:
                raise Unsupported(f"`helm {name}`", _advice(name))
            elif "--version" in rest:
                raise Unsupported("`helm --version`", "Run `helm version`.")
            else:
                out.append(_help())
    except (HelmError, Unsupported) as error:
        err.append(f"Error: {error}\n")
        return 1
    return 0


def find_command(argv: list[str]) -> tuple[kubectl.Command, str, list[str]]:
    """Return the command that these words run, its path and the other words, as `kubectl.command.find` does.

    An unsupported command has no flags and no arguments.
    """
    try:
        name, rest = _find(argv)
    except (HelmError, Unsupported):
        name = ""
    return (_command(name), f"helm {name}", rest) if name in COMMANDS else (kubectl.Command(name), "helm", [])


def reads_stdin(argv: list[str]) -> bool:
    """Return whether a command line takes values from standard input."""
    try:
        return "-" in kubectl.parse(*find_command(argv)).flags.get("values", ())
    except CommandError:
        return False


def _command(name: str) -> kubectl.Command:
    return kubectl.Command(name, flags=tuple(FLAGS[each] for each in COMMANDS[name].flags.split()))


def _advice(word: str) -> str:
    return next((text for words, text in _INSTEAD.items() if word in words.split()), _SEE_HELP)


def _find(argv: list[str]) -> tuple[str, list[str]]:
    """Split the words into the command's name, such as `get values`, and its flags and arguments."""
    name, flags, words = "", [], iter(argv)
    while (not name or name in _GROUPS) and (word := next(words, None)) is not None:
        if word.startswith("-"):
            flags += _flag(word, words, _command("upgrade").flags, name)
        else:
            name = _ALIASES.get(name := f"{name} {word}".strip(), name)
    return name, [*flags, *words]


def _run(name: str, argv: list[str], session: Any, stdin: str, out: list[str], err: list[str]) -> Steps[None]:
    command, parser, rest = COMMANDS[name], _command(name), iter(argv)
    # kubectl's parser would also accept kubectl's global flags.
    for word in rest:
        if word == "--":
            break
        if word.startswith("-") and word != "-":
            _flag(word, rest, parser.flags, name)
    parsed = kubectl.parse(parser, f"helm {name}", argv)
    usage = f"helm {name} {command.arguments}".strip()
    if parsed.flags["help"]:
        out.append(f"{usage}: {command.summary}\n\nFlags:\n{describe((*parser.flags, FLAGS['namespace']))}")
        return
    words = command.arguments.split()
    least, most = sum(word[0] != "[" for word in words), len(parsed.args if "[...]" in words else words)
    if not least <= len(parsed.args) <= most:
        raise HelmError(f'"helm {name}" got the wrong number of arguments\n\nUsage:  {usage} [flags]')
    for flag, value in parsed.typed:
        if value not in CHOICES.get(flag.name, [value]):
            allowed = ", ".join(CHOICES[flag.name])
            raise HelmError(f'invalid argument "{value}" for "{flag.label}" flag: it must be one of {allowed}')
    if parsed.flags.get("atomic"):
        err.append("Flag --atomic has been deprecated, use --rollback-on-failure instead\n")
    inv = Invocation(parsed, session, stdin, None)
    inv.out, inv.err = out, err
    yield from command.run(inv) or ()


def _flag(word: str, following: Iterator[str], allowed: tuple[Flag, ...], command: str) -> list[str]:
    """Return a flag with the word that is its value, if it has one. Raises HelmError and Unsupported."""
    flags = (*allowed, FLAGS["namespace"], FLAGS["help"])
    known = {f"--{flag.name}": flag for flag in flags} | {f"-{flag.short}": flag for flag in flags if flag.short}
    spelling = word.partition("=")[0] if word.startswith("--") else word[:2]
    if spelling not in known:
        # A flag before the end of the command's name may belong to any command.
        if command not in COMMANDS or is_unsimulated(spelling, command):
            raise Unsupported(f"the flag {spelling} of `{f'helm {command}'.strip()}`", _advice(spelling))
        is_long = word.startswith("--")
        raise HelmError(f"unknown flag: {spelling}" if is_long else f"unknown shorthand flag: '{word[1:2]}' in {word}")
    if not word.startswith("--") and known[spelling].implied and word[2:3].isalpha():
        return [word, *_flag(f"-{word[2:]}", following, allowed, command)[1:]]
    return [word, *islice(following, word == spelling and known[spelling].implied is None)]


def _help() -> str:
    rows = "".join(f"  {f'{name} {each.arguments}':<26}{each.summary}\n" for name, each in COMMANDS.items())
    return (
        f"The Kubernetes package manager, simulated after Helm 4.\n\nCommands:\n{rows}\n"
        f"Run `helm COMMAND --help` for the flags of a command.\n{REAL_HELM}\n"
    )
