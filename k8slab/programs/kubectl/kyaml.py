"""KYAML, `kubectl get -o kyaml`: YAML in flow style that cannot be misread (sigs.k8s.io/yaml/kyaml).

Strings are always quoted, and keys are quoted if they are ambiguous. Indentation has no meaning.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.programs.kubectl import goyaml

_KEY = re.compile(r"[\w./][\w./-]*")
_TRUTH = frozenset(("t", "T", "f", "F"))
_ESCAPES = {"\\": "\\\\", '"': '\\"', "\r": "\\r", "\0": "\\0", "\a": "\\a", "\b": "\\b", "\f": "\\f", "\v": "\\v"}


def dump(value: Any) -> str:
    """Serialize a value as one document with sorted keys, ending in a newline."""
    return f"---\n{_shown(value, 0)}\n"


def _shown(value: Any, depth: int) -> str:
    if isinstance(value, dict):
        return _map(value, depth)
    if isinstance(value, (list, tuple)):
        return _list(value, depth)
    if isinstance(value, str):
        return _text(value, depth)
    return goyaml.dump(value).strip()


def _map(value: dict[str, Any], depth: int) -> str:
    if not value:
        return "{}"
    inner = "  " * (depth + 1)
    lines = [f"{inner}{_key(key)}: {_shown(value[key], depth + 1)},\n" for key in sorted(value)]
    return "{\n" + "".join(lines) + "  " * depth + "}"


def _list(items: Any, depth: int) -> str:
    if not items:
        return "[]"
    if all(isinstance(item, dict) for item in items) or all(isinstance(item, (list, tuple)) for item in items):
        return "[" + ", ".join(_shown(item, depth) for item in items) + "]"
    inner = "  " * (depth + 1)
    return "[\n" + "".join(f"{inner}{_shown(item, depth + 1)},\n" for item in items) + "  " * depth + "]"


def _key(key: str) -> str:
    is_plain = _KEY.fullmatch(key) and key not in _TRUTH and not goyaml.needs_quotes(key)
    return key if is_plain else _text(key, 0)


def _text(text: str, depth: int) -> str:
    if "\n" not in text:
        return f'"{_escaped(text)}"'
    return '"\\\n' + "".join(_lines(text, "  " * (depth + 1))) + "  " * (depth + 1) + '"'


def _lines(text: str, indent: str) -> Iterator[str]:
    """Yield the lines of a multiline string. A backslash preserves leading whitespace."""
    *lines, last = text.split("\n")
    for line, end in [*((line, "\\n\\\n") for line in lines), (last, "\\\n")]:
        if line or end != "\\\n":
            first = "\\" if line.startswith((" ", "\t")) else " "
            yield f"{indent}{first}{_escaped(line)}{end}"


def _escaped(text: str) -> str:
    shown = "".join(_ESCAPES.get(sign, sign) for sign in text)
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f]", lambda match: f"\\x{ord(match[0]):02x}", shown)
