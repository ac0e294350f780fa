"""Parameter expansion, `${name...}`: defaults, substrings, lengths, replacements and arrays."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime.appended_files import weight
from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.globs import glob, trimmed
from k8slab.programs.runtime.outcome import Leave
from k8slab.programs.shell.syntax import BASH, Word

if TYPE_CHECKING:
    from k8slab.programs.shell.expansion import Expansion


BUCKETS = 1024
"""The number of buckets in bash's hash table for associative arrays."""
KEPT = ("FUNCNAME", "BASH_SOURCE", "BASH_LINENO", "BASH_VERSINFO")
"""The arrays that bash maintains itself. The first three are the fields of a call frame."""
_ONLY_BASH = {"ash": ("^", "^^", ",", ",,"), "dash": ("^", "^^", ",", ",,", ":", "/", "//")}
"""The operators that each shell other than bash does not support."""


_TRANSFORMS: dict[str, Callable[[str], str]] = {
    "@Q": lambda text: "'" + text.replace("'", "'\\''") + "'", "@U": str.upper, "@L": str.lower,
    "@u": lambda text: text[:1].upper() + text[1:], "@E": lambda text: unescape(text)[0],
}  # fmt: skip


def substituted(shell: Expansion, name: str, subscript: Any, operator: str, words: tuple[Word, ...]) -> list[str]:
    """Apply a parameter expansion, and return one value, or several for `$@` and `${a[@]}`."""
    if operator == "bad" and shell.dialect == BASH:
        shell.fault(f"{name}: bad substitution")
        raise Leave(1)
    if shell.dialect != "bash" and (operator in ("bad", *_ONLY_BASH[shell.dialect]) or operator[:1] == "!"):
        shell.fault("Bad substitution" if shell.dialect == "dash" else "syntax error: bad substitution")
        raise Leave(2)
    if operator == "names":  # ${!PREFIX@}
        every = {*shell.vars, *shell.arrays}
        return sorted(each for each in every if each.startswith(name))
    if operator[:1] == "!":
        return _indirect(shell, name, subscript, operator[1:], words)
    values = _values(shell, name, subscript)
    if operator == "length":
        return [str(len(values or ()) if _is_list(name, subscript) else weight((values or [""])[0]))]
    if operator.lstrip(":") in ("-", "=", "?", "+") and operator != ":":
        return _defaulted(shell, name, operator, words, values)
    if values is None:
        if "u" in shell.options and not _is_list(name, subscript):
            unbound = f"{'$' * name.isdigit()}{name}: unbound variable"
            shell.fault(unbound if shell.dialect == "bash" else f"{name}: parameter not set")
            raise Leave(_unset_code(shell))
        values = []
    if operator == ":":
        return _part(shell, words, values, name, subscript)
    if operator and values:
        values = [_changed(shell, value, operator, words) for value in values]
    return values if _is_list(name, subscript) else [" ".join(values)]


def _unset_code(shell: Expansion) -> int:
    """Return the exit code for an unset variable. At the top level of `bash -c`, it is 127."""
    if shell.dialect != BASH:
        return 2
    return 1 if shell.nesting > shell.began or shell.from_file or "e" in shell.options else 127


def ordered(array: dict[Any, str]) -> list[Any]:
    """Return an array's subscripts in bash's order: numbers ascending, names by FNV-1 hash bucket.

    >>> ordered({"": "", "web": "80", "db": "5432"}), ordered({7: "b", 3: "a"})
    (['db', 'web'], [3, 7])
    """
    keys = [key for key in array if key != ""]
    if all(isinstance(key, int) for key in keys):
        return sorted(keys)
    keys.reverse()  # Within a bucket, the later key comes first.
    return sorted(keys, key=_bucket)


def _bucket(key: object) -> int:
    number = 2166136261
    for byte in str(key).encode("utf-8", "surrogateescape"):
        number = (number * 16777619 ^ (byte if byte < 128 else byte - 256)) & 0xFFFFFFFF  # Bash hashes signed chars.
    return number % BUCKETS


def _is_list(name: str, subscript: Any) -> bool:
    return name in ("@", "*") or (subscript is not None and len(subscript) == 1 and subscript[0][1] in ("@", "*"))


def _values(shell: Expansion, name: str, subscript: Any) -> list[str] | None:
    """Return a variable's values before any operator is applied, or None if it is unset."""
    name = shell.referred(name)
    if name in ("@", "*"):
        return list(shell.arguments) or None
    if subscript is None:
        value = shell.get(name)
        return None if value is None else [value]
    array = shell.arrays.get(name)
    if array is None and name in KEPT:
        array = dict(enumerate(kept(shell, name)))
    if array is None:
        value = shell.vars.get(name)
        array = {} if value is None else {0: value}
    if _is_list(name, subscript):
        return [array[key] for key in ordered(array)] or None
    value = array.get(shell.key(array, shell.text(subscript)))
    return None if value is None else [value]


def kept(shell: Expansion, name: str) -> list[str]:
    """Return one of bash's built-in arrays. The call stack arrays start with the innermost call."""
    if name == "BASH_VERSINFO":
        return ["5", "2", "15", "1", "release", "x86_64-pc-linux-gnu"]
    frames = [("main", shell.name, 0)] * shell.from_file + shell.frames
    if name == "FUNCNAME" and not shell.called:
        return []
    return [str(frame[KEPT.index(name)]) for frame in reversed(frames)]


def chosen(shell: Expansion, name: str, subscript: Any, operator: str, words: tuple[Word, ...]) -> Word | None:
    """Return the word of `${name:-word}` or `${name:+word}` if the expansion uses it, or else None."""
    values = _values(shell, name, subscript)
    missing = values is None or (operator[0] == ":" and not any(values))
    return words[0] if missing == (operator[-1] == "-") else None


def _indirect(shell: Expansion, name: str, subscript: Any, operator: str, words: tuple[Word, ...]) -> list[str]:
    if subscript is not None and _is_list(name, subscript):
        return [str(key) for key in ordered(shell.arrays.get(shell.referred(name), {}))]
    if shell.referred(name) != name:
        return [shell.referred(name)]
    other = re.fullmatch(r"([^\[]+)(?:\[(.*)\])?", "".join(_values(shell, name, subscript) or ()))
    if other is None:
        shell.fault(f"{name}: invalid indirect expansion")
        raise Leave(1)
    element = None if other[2] is None else (("text", other[2], False),)
    return substituted(shell, other[1], element, operator, words)


def _defaulted(
    shell: Expansion, name: str, operator: str, words: tuple[Word, ...], values: list[str] | None
) -> list[str]:
    missing = values is None or (operator.startswith(":") and not any(values))
    action, default = operator[-1], words[0] if words else ()
    if action == "+":
        return [] if missing else [shell.text(default)]
    if not missing:
        return values
    text = shell.text(default)
    if action == "=":
        shell.put(name, text)
    elif action == "?":
        null = "parameter null or not set" if shell.dialect == "bash" else "parameter not set or null"
        usual = null if operator[0] == ":" else "parameter not set"
        shell.fault(f"{name}: {text or usual}")
        raise Leave(_unset_code(shell))
    return [text]


def _part(shell: Expansion, words: tuple[Word, ...], values: list[str], name: str, subscript: Any) -> list[str]:
    start = shell.arithmetic(shell.text(words[0]))
    length = shell.arithmetic(shell.text(words[1])) if len(words) > 1 else None
    if _is_list(name, subscript):
        whole = [shell.name, *values] if name in ("@", "*") else values
        start = start if start >= 0 else len(whole) + start
        return whole[start : None if length is None else start + length]
    value = values[0] if values else ""
    start = start if start >= 0 else max(len(value) + start, 0)
    end = len(value) if length is None else start + length if length >= 0 else len(value) + length
    if length is not None and length < 0 and end < start and shell.dialect == BASH:
        shell.fault(f"{shell.text(words[1])}: substring expression < 0")
        raise Leave(1)
    return [value[start : max(end, start)]]


def _changed(shell: Expansion, value: str, operator: str, words: tuple[Word, ...]) -> str:
    shell.budget.spend(2 + len(value) // 256)
    if operator[0] in "#%":
        return trimmed(value, shell.pattern(words[0]), operator[0] == "%", len(operator) == 2)
    if operator[0] == "/":
        return _replaced(shell, value, operator, words)
    if operator[0] in "^,":
        change = str.upper if operator[0] == "^" else str.lower
        return change(value) if len(operator) == 2 else change(value[:1]) + value[1:]
    return _TRANSFORMS.get(operator, str)(value)


def _replaced(shell: Expansion, value: str, operator: str, words: tuple[Word, ...]) -> str:
    pattern, new = shell.pattern(words[0]), shell.text(words[1]) if len(words) > 1 else ""
    if not pattern:
        return value
    if pattern[0] in "#%" and operator == "/":
        at_end = pattern[0] == "%"
        if len(pattern) == 1:
            return value + new if at_end else new + value
        rest = trimmed(value, pattern[1:], at_end, True)
        if rest == value:
            return value
        return rest + new if at_end else new + rest
    wanted, found, at = glob(pattern), list[str](), 0
    while at < len(value) and (hit := wanted.search(value, at)) and hit.end() > hit.start():
        shell.budget.spend(4 + len(value) // 512)
        shell.expect_text(len(found) * len(new))
        found.append(value[at : hit.start()] + new)
        at = hit.end()
        if operator == "/":
            break
    return shell.bounded("".join(found) + value[at:])
