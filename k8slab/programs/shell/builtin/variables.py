"""Builtins for variables and options, such as `read`, `set`, `unset`, `shift` and `getopts`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.escapes import quoted
from k8slab.programs.runtime.options import accept_only, parse
from k8slab.programs.shell.builtin.declare import elements
from k8slab.programs.shell.syntax import BASH, DASH

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]
_LETTERS = {
    "errexit": "e",
    "nounset": "u",
    "xtrace": "x",
    "noglob": "f",
    "allexport": "a",
    "noexec": "n",
    "verbose": "v",
    "noclobber": "C",
    "errtrace": "E",
    "monitor": "m",
}
_NAMES = {
    "bash": """
        allexport braceexpand emacs errexit errtrace functrace hashall histexpand history ignoreeof interactive-comments
        keyword monitor noclobber noexec noglob nolog notify nounset onecmd physical pipefail posix privileged verbose
        vi xtrace
    """.split(),
    "dash": """
        errexit noglob ignoreeof interactive monitor noexec stdin xtrace verbose vi emacs noclobber allexport notify
        nounset privileged nolog debug
    """.split(),
    "ash": """
        errexit noglob ignoreeof monitor noexec xtrace verbose noclobber allexport notify nounset errtrace vi pipefail
    """.split(),
}
"""The names of `set -o`, in the order in which each shell lists them."""
_READS = {"dash": "pr", "ash": "prtndsu"}
"""The option letters that `read` supports in shells other than bash."""


def show_env(shell: Shell, argv: Argv) -> int:
    """Run `printenv`, or `env` with optional variables and a command."""
    words = argv[1:]
    if argv[0].endswith("printenv"):
        if not words:
            return _print_env(shell)
        found = [shell.vars[name] for name in words if name in shell.exported and name in shell.vars]
        shell.write("".join(value + "\n" for value in found))
        return 0 if len(found) == len(words) else 1
    with shell.apart():
        while words and words[0].startswith("-"):
            option = words.pop(0)
            if option in ("-i", "-", "--ignore-environment"):
                shell.vars, shell.exported = {}, set()
            elif (hit := re.fullmatch(r"(-u|--unset|-C|--chdir)=?(.*)", option)) and (hit[2] or words):
                value = hit[2] or words.pop(0)
                if "u" in hit[1]:
                    shell.vars.pop(value, None)
                else:
                    shell.cwd = shell.path(value)
            else:
                accept_only(shell, ["env", option], "-0|--null")
        while words and re.match(r"[^=]+=", words[0]):
            name, _, value = words.pop(0).partition("=")
            shell.vars[name] = value
            shell.exported.add(name)
        if words:
            return shell.start("env", words)
        return _print_env(shell, "\0" if {"-0", "--null"} & {*argv} else "\n")


def _print_env(shell: Shell, end: str = "\n") -> int:
    shell.write("".join(f"{name}={value}{end}" for name, value in shell.vars.items() if name in shell.exported))
    return 0


def unset(shell: Shell, argv: Argv) -> int:
    """Run `unset`."""
    for name in (word for word in argv[1:] if not word.startswith("-")):
        element = re.fullmatch(r"(\w+)\[(.*)\]", name)
        if name in shell.readonly:
            shell.fault(
                f"{name}: " + ("cannot unset: readonly variable" if shell.dialect == BASH else "is read only"), "unset"
            )
            return 1 if shell.dialect == BASH else 2
        if element and element[1] in shell.arrays:
            array = shell.arrays[element[1]]
            shell.replace_values([array.pop(shell.key(array, element[2]), "")])
        elif "-f" not in argv and (name in shell.vars or name in shell.arrays):
            shell.forget(name)
        else:
            shell.functions.pop(name, None)
        shell.exported.discard(name)
        shell.kinds.pop(name, None)
    return 0


def set_options(shell: Shell, argv: Argv) -> int:
    """Run `set`: change options and positional parameters."""
    words = argv[1:]
    if not words:
        quote = quoted if shell.dialect == BASH else _single
        lines = {name: quote(value) for name, value in shell.vars.items()}
        lines |= {name: elements(array) for name, array in shell.arrays.items()}
        shell.write("".join(f"{name}={lines[name]}\n" for name in sorted(lines)))
        return 0
    while words and re.match(r"[-+]", words[0]):
        word = words.pop(0)
        if word in ("--", "-"):
            shell.arguments = words
            return 0
        change = shell.options.add if word[0] == "-" else shell.options.discard
        if wrong := re.search("[^A-Za-z]", word[1:]):
            return _no_option(shell, wrong[0], word[0])
        for letter in word[1:]:
            if letter != "o":
                change(letter)
            elif words:
                name = words.pop(0)
                if name not in _NAMES[shell.dialect]:
                    return _no_option(shell, name)
                change(_LETTERS.get(name, name))
            else:
                return _listed(shell, word[0] == "+")
    if words:
        shell.arguments = words
    return 0


def _no_option(shell: Shell, name: str, sign: str = "-o ") -> int:
    """Report an invalid option of `set`. Shells other than bash exit on this error."""
    if shell.dialect != BASH:
        shell.fault(f"{'I' if shell.dialect == DASH else 'i'}llegal option {sign}{name}", "set")
    elif sign == "-o ":
        shell.fault(f"{name}: invalid option name", "set")
    else:
        shell.fault(f"{sign}{name}: invalid option", "set")
        shell.complain("set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]")
    return 2


def _listed(shell: Shell, commands: bool) -> int:
    """Print the state of the options for `set -o`, or as commands for `set +o`."""
    held = {name: _LETTERS.get(name, name) in shell.options for name in _NAMES[shell.dialect]}
    held.update(dict.fromkeys({"braceexpand", "hashall", "interactive-comments"} & held.keys(), True))
    if commands:
        shell.write("".join(f"set {'-' if on else '+'}o {name}\n" for name, on in held.items()))
        return 0
    form = "{:<15}\t{}\n" if shell.dialect == BASH else "{:<16}{}\n"
    shell.write("Current option settings\n" * (shell.dialect == DASH))
    shell.write("".join(form.format(name, "on" if on else "off") for name, on in held.items()))
    return 0


def _single(value: str) -> str:
    return "'" + value.replace("'", "'\\''") + "'"


def shift(shell: Shell, argv: Argv) -> int:
    """Run `shift`."""
    count = int(argv[1]) if len(argv) > 1 and argv[1].isdigit() else 1
    if count > len(shell.arguments):
        if shell.dialect == "dash":
            shell.fault("can't shift that many", "shift")
            return 2
        return 1
    shell.arguments = shell.arguments[count:]
    return 0


def read(shell: Shell, argv: Argv) -> int:
    """Run `read`, with -r, -p, -t, -n, -a, -d, -s and -u."""
    flags, names = _read_options(argv[1:])
    wrong = next((each for each in flags if each not in _READS.get(shell.dialect, each)), "")
    if wrong:
        shell.fault(f"{'I' if shell.dialect == DASH else 'i'}llegal option -{wrong}", "read")
        return 2
    if "p" in flags and shell.is_terminal:
        shell.write(flags["p"], 2)
    fd = int(flags.get("u", "0")) if flags.get("u", "0").isdigit() else 0
    source = shell.inputs.get(fd)
    if source is not None and "t" in flags and source.line_waits():
        if not re.fullmatch(r"\d*\.?\d*", flags["t"]):
            shell.fault(f"{flags['t']}: invalid timeout specification", "read")
            return 1
        limit = shell.now + int(float(flags["t"].strip(".") or 0) * SECOND)
        arrival = source.following()
        if arrival is None or arrival.at > limit:
            shell.sleep(limit - shell.now)
            return 142 if shell.dialect == BASH else 1
    whole, ended = _until(shell, fd, flags)
    line = whole.removesuffix("\n")
    while "r" not in flags and line.endswith("\\") and whole.endswith("\n"):
        whole = shell.readline(fd)
        line = line[:-1] + whole.removesuffix("\n")
    line = line if "r" in flags else re.sub(r"\\(.)", r"\1", line)
    _assign(shell, flags, names or ["REPLY"], line, bool(names))
    return 0 if ended else 1


def _until(shell: Shell, fd: int, flags: dict[str, str]) -> tuple[str, bool]:
    """Read input for `read`. Return the text and whether the delimiter or the character count was reached."""
    if flags.get("d", "\n") in ("", "\n") and "d" not in flags:
        whole = shell.readline(fd)
        count = int(most) if (most := flags.get("n") or flags.get("N", "")).isdigit() else None
        if count is not None and len(whole) > count:
            shell.inputs[fd].back(whole[count:])
            return whole[:count], True
        return whole, whole.endswith("\n")
    delimiter, text = flags["d"][:1] or "\0", ""
    while line := shell.readline(fd):
        text += line
        if delimiter in text:
            head, _, tail = text.partition(delimiter)
            shell.inputs[fd].back(tail)
            return head + "\n", True
    return text, False


def _read_options(words: Argv) -> tuple[dict[str, str], Argv]:
    flags: dict[str, str] = {}
    rest = list(words)
    while rest and re.match(r"-.", rest[0]):
        letters = rest.pop(0)[1:]
        for index, letter in enumerate(letters):
            if letter in "ptnNduai":
                flags[letter] = letters[index + 1 :] or (rest.pop(0) if rest else "")
                break
            flags[letter] = ""
    return flags, rest


def _assign(shell: Shell, flags: dict[str, str], names: Argv, line: str, split: bool) -> None:
    if "a" in flags:
        shell.vars.pop(flags["a"], None)
        shell.arrays[flags["a"]] = dict(enumerate(shell.words_of(line)))
        return
    if not split:
        shell.put(names[0], line)
        return
    separators = shell.vars.get("IFS", " \t\n")
    blanks = "".join(each for each in separators if each in " \t\n")
    rest = line.strip(blanks) if blanks else line
    for name in names[:-1]:
        found = re.match(_gap(separators, blanks), rest, re.S) if separators else None
        shell.put(name, found[1] if found else rest)
        rest = rest[found.end() :] if found else ""
    last = rest
    if separators and blanks != separators and last and last[-1] in separators and last.count(last[-1]) == 1:
        last = last[:-1]
    shell.put(names[-1], last)


def _gap(separators: str, blanks: str) -> str:
    """Return a regular expression that matches a field and the separator after it."""
    every, white = re.escape(separators), re.escape(blanks)
    others = re.escape("".join(each for each in separators if each not in blanks))
    space = f"[{white}]*" if white else ""
    return f"([^{every}]*)" + (
        f"(?:{space}[{others}]{space}|[{white}]+)" if others and white else f"[{every}]{'+' if white else ''}"
    )


def getopts(shell: Shell, argv: Argv) -> int:
    """Run `getopts`."""
    if len(argv) < 3:
        if shell.dialect == BASH:
            shell.complain("getopts: usage: getopts optstring name [arg ...]")
        else:
            more = (
                "Usage: getopts optstring var [arg...]"
                if shell.dialect == DASH
                else "usage: getopts optstring var [arg]"
            )
            shell.fault(more, "getopts")
        return 2
    spec, name = argv[1], argv[2]
    words = argv[3:] or shell.arguments
    index, place = int(shell.vars.get("OPTIND", "1")), int(shell.vars.get("_place", "1"))
    word = words[index - 1] if index <= len(words) else ""
    if not re.match(r"-.", word) or word == "--":
        shell.vars["OPTIND"] = str(index + (word == "--"))
        shell.vars[name] = "?"
        return 1
    letter = word[place]
    shell.vars.pop("OPTARG", None)
    place += 1
    at = spec.find(letter) if letter != ":" else -1
    result = letter if at >= 0 else "?"
    if at < 0:
        _wrong_option(shell, spec, letter, "illegal option -- " if shell.dialect == BASH else "Illegal option -")
    elif spec[at + 1 : at + 2] == ":":
        if place < len(word):
            shell.vars["OPTARG"] = word[place:]
        elif index < len(words):
            index += 1
            shell.vars["OPTARG"] = words[index - 1]
        else:
            result = ":" if spec[:1] == ":" else "?"
            lacks = "option requires an argument -- " if shell.dialect == BASH else "No arg for -"
            _wrong_option(shell, spec, letter, lacks, " option" * (shell.dialect != BASH))
        place = len(word)
    if place >= len(word):
        index, place = index + 1, 1
    shell.vars.update({"OPTIND": str(index), "_place": str(place), name: result})
    return 0


def _wrong_option(shell: Shell, spec: str, letter: str, said: str, after: str = "") -> None:
    if spec[:1] == ":":
        shell.vars["OPTARG"] = letter
    else:
        shell.complain(f"{shell.name}: {said}{letter}" if shell.dialect == BASH else f"{said}{letter}{after}")


def let(shell: Shell, argv: Argv) -> int:
    """Run `let`. The exit code is 1 if the last expression is 0."""
    value = 0
    for word in argv[1:]:
        value = shell.arithmetic(word, "let")
    return 0 if value else 1


def map_file(shell: Shell, argv: Argv) -> int:
    """Run `mapfile` or `readarray`: read the lines of standard input into an array."""
    options = parse(shell, argv, "td:n:s:")
    name, end = (*options.words, "MAPFILE")[0], options.get("d", "\n")[:1] or "\0"
    *ended, last = shell.slurp().split(end)
    lines = [line if "t" in options or end == "\0" else line + end for line in ended] + [last] * bool(last)
    shell.vars.pop(name, None)
    shell.arrays[name] = dict(enumerate(lines[options.number("s", 0) :][: options.number("n", 0) or None]))
    return 0
