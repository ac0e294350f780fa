"""`export`, `readonly`, `local` and `declare`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.shell.parameters import ordered
from k8slab.programs.shell.syntax import BASH
from k8slab.programs.shell.tracing import traced

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

Argv = list[str]
KINDS = "ilun"


def export(shell: Shell, argv: Argv) -> int:
    """Run `export` or `readonly`."""
    words = [word for word in argv[1:] if not re.fullmatch(r"-[pnfaA]+", word)]
    names = shell.exported if argv[0] == "export" else shell.readonly
    if not words:
        for name in sorted(name for name in names if name in shell.vars):
            value = shell.vars[name].replace("'", """'"'"'""")
            form = described(shell, name) if shell.dialect == BASH else f"{argv[0]} {name}='{value}'"
            shell.write(form + "\n")
        return 0
    if "-f" in argv:
        names.update(f"{word}()" for word in words)
        return 0
    for word in words:
        name, found, value = word.partition("=")
        if found and name.endswith("+") and shell.dialect == BASH:
            name, value = name[:-1], (shell.get(name[:-1]) or "") + value
        if not re.fullmatch(r"[A-Za-z_]\w*", name):
            shell.fault(
                f"`{word}': not a valid identifier" if shell.dialect == BASH else f"{name}: bad variable name", argv[0]
            )
            return 1 if shell.dialect == BASH else 2
        if found:
            shell.put(name, value)
            if "x" in shell.options and shell.dialect == BASH:
                shell.trace(f"{name}={traced(value, BASH) if value else ''}")
        if "-n" in argv:
            names.discard(name)
        else:
            names.add(name)
    return 0


def local(shell: Shell, argv: Argv) -> int:
    """Run `local` or `declare`. Variables are local inside a function; outside, `declare` sets global variables."""
    if not shell.depth and argv[0] == "local":
        said = "can only be used in a function" if shell.dialect == BASH else "not in a function"
        shell.fault(said, "local")
        return 1 if shell.dialect == BASH else 2
    flags = "".join(word[1:] for word in argv[1:] if word.startswith("-"))
    names = [word for word in argv[1:] if word[:1] not in ("-", "+", "")]
    if "f" in flags or "F" in flags:
        return _functions(shell, argv[0], names, "F" in flags)
    if "p" in flags or (not names and argv[0] != "local"):
        return _variables(shell, argv[0], names, flags.replace("p", ""))
    for word in names:
        name, found, value = word.partition("=")
        _declare(shell, flags, name.removesuffix("+"), value if found else None)
    return 0


def _declare(shell: Shell, flags: str, name: str, value: str | None) -> None:
    if shell.depth and "g" not in flags and name not in shell.local:
        inherited = shell.vars.get(name) if shell.dialect != BASH else None
        shell.shadow(name)
        if value is None and inherited is not None:
            shell.vars[name] = inherited
    kinds = "".join(letter for letter in flags if letter in KINDS)
    if "A" in flags:
        shell.vars.pop(name, None)
        shell.arrays[name] = {"": "", **shell.arrays.get(name, {})}
    elif "a" in flags and value is None:
        shell.arrays.setdefault(name, {})
    elif value is not None and "n" in kinds:
        shell.vars[name] = value
    if kinds:
        shell.kinds[name] = kinds
    if value is not None and "A" not in flags and "n" not in kinds:
        shell.put(name, value)
    if "x" in flags:
        shell.exported.add(name)
    if "r" in flags:
        shell.readonly.add(name)


def _functions(shell: Shell, command: str, names: Argv, briefly: bool) -> int:
    """Run `declare -f` or `declare -F`."""
    from k8slab.programs.shell.formatting import function_text

    status = 0
    for name in names or sorted(shell.functions):
        if name not in shell.functions:
            status = 1
        elif briefly:
            shell.write(f"{name}\n" if names else f"declare -f {name}\n")
        else:
            shell.write(function_text(name, shell.sources[name]))
    return status


def _variables(shell: Shell, command: str, names: Argv, letters: str) -> int:
    """Run `declare -p`. Without names, list the variables of one type, as in `declare -A`."""
    status = 0
    for name in names or sorted({*shell.vars, *shell.arrays}):
        text = described(shell, name)
        if not text:
            shell.fault(f"{name}: not found", command)
            status = 1
        elif names or {*letters} <= {*text.split()[1]}:
            shell.write(text + "\n")
    return status


def described(shell: Shell, name: str) -> str:
    """Return the `declare` command that recreates a variable, or "" if it does not exist."""
    letters = "".join(
        letter
        for letter, there in (
            ("A", "" in shell.arrays.get(name, {})), ("a", name in shell.arrays and "" not in shell.arrays[name]),
            *((each, each in shell.kinds.get(name, "")) for each in "iln"), ("r", name in shell.readonly),
            ("u", "u" in shell.kinds.get(name, "")), ("x", name in shell.exported),
        )
        if there
    )  # fmt: skip
    head = f"declare -{letters or '-'} {name}"
    if name in shell.arrays:
        return f"{head}={elements(shell.arrays[name])}"
    if name in shell.vars:
        return f"{head}={_quoted(shell.vars[name])}"
    return head if name in shell.kinds or name in shell.exported else ""


def elements(array: dict[Any, str]) -> str:
    """Format an array as the value of an assignment.

    >>> elements({0: "a", 1: "b c"}), elements({"": "", "web": "80"})
    ('([0]="a" [1]="b c")', '([web]="80" )')
    """
    pairs = [f"[{_key(key)}]={_quoted(array[key])}" for key in ordered(array)]
    return f"({' '.join(pairs)}{' ' * bool(pairs and '' in array)})"


def _key(key: object) -> str:
    return str(key) if re.fullmatch(r"[\w.-]+", str(key)) else _quoted(str(key))


def _quoted(text: str) -> str:
    if re.search(r"[\n\t\x00-\x1f]", text):
        return "$'" + text.replace("\\", "\\\\").replace("'", "\\'").replace("\n", "\\n").replace("\t", "\\t") + "'"
    return '"' + re.sub(r'([$`"\\])', r"\\\1", text) + '"'
