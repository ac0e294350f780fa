"""Key ranges of etcd requests: one key, a prefix, or an interval."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

OPEN = "\0"
"""The end of a range that has none."""


def meant(words: list[str], options: Mapping[str, str]) -> dict[str, Any]:
    """What a command line asks for."""
    end = OPEN if "from-key" in options else words[1] if len(words) > 1 else ""
    return {"key": words[0], "end": end, "prefix": "prefix" in options}


def complaint(words: list[str], options: Mapping[str, str], missing: str) -> str:
    """What is wrong with the words and flags that name keys; "" where nothing is."""
    both = {"prefix", "from-key"} & set(options)
    if not 1 <= len(words) <= 2:
        return missing
    if len(both) == 2:
        return "`--prefix` and `--from-key` cannot be set at the same time, choose one"
    if both and len(words) > 1:
        return "too many arguments, only accept one argument when `--prefix` or `--from-key` is set"
    return ""


def holds(key: str, asked: Mapping[str, Any]) -> bool:
    """Whether a request means a key."""
    if asked.get("prefix"):
        return key.startswith(asked["key"])
    if end := asked.get("end"):
        return bool(asked["key"] <= key and (end == OPEN or key < end))
    return bool(key == asked["key"])
