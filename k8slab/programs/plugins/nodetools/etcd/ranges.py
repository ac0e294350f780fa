"""Key ranges of etcd requests: one key, a prefix, or an interval."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.kube.etcd.requests import OPEN


def meant(words: list[str], options: Mapping[str, str]) -> dict[str, Any]:
    """Return the key range that a command line selects."""
    end = OPEN if "from-key" in options else words[1] if len(words) > 1 else ""
    return {"key": words[0], "end": end, "prefix": "prefix" in options}


def complaint(words: list[str], options: Mapping[str, str], missing: str) -> str:
    """Validate the arguments that select a key range. Return the error message, or ""."""
    both = {"prefix", "from-key"} & set(options)
    if not 1 <= len(words) <= 2:
        return missing
    if len(both) == 2:
        return "`--prefix` and `--from-key` cannot be set at the same time, choose one"
    if both and len(words) > 1:
        return "too many arguments, only accept one argument when `--prefix` or `--from-key` is set"
    return ""
