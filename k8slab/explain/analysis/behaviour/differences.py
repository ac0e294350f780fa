"""The differences between two versions of an object, as short lines in YAML notation."""

from __future__ import annotations

import difflib
import math
from collections.abc import Iterator
from typing import Any

import yaml

from k8slab.kube.api.differences import changed_fields

#: In characters: the longest value that is shown whole, and the unchanged text that is kept before a difference.
_MAX_VALUE, _CONTEXT = 80, 20


def one_line(value: Any) -> str:
    """Return a value in YAML notation, cut to one short line."""
    text = _yaml(value)
    return text[:_MAX_VALUE] + ("…" if text[_MAX_VALUE:] else "")


def differences(old: Any, new: Any, path: str = "") -> Iterator[str]:
    """Yield a line for each field that differs between two JSON values. Long values show the part that differs.

    >>> list(differences({"spec": {}}, {"spec": {"paused": False}}))
    ['spec.paused: null → false']
    """
    for place, left, right in changed_fields(old, new, path):
        if isinstance(left, list) and isinstance(right, list) and len(left) == len(right):
            for index, pair in enumerate(zip(left, right, strict=True)):
                yield from differences(*pair, f"{place}[{index}]")
        elif isinstance(left, str) and isinstance(right, str) and "\n" in left and "\n" in right:
            yield from (_line(place, *pair) for pair in _changed_lines(left, right))
        else:
            yield _line(place, left, right)


def _changed_lines(old: str, new: str) -> Iterator[tuple[str, str]]:
    """Yield each group of changed lines before and after. Indentation is kept only if nothing else differs."""
    before, after = old.splitlines(keepends=True), new.splitlines(keepends=True)
    for how, start, end, new_start, new_end in difflib.SequenceMatcher(None, before, after).get_opcodes():
        if how != "equal":
            left, right = "".join(before[start:end]), "".join(after[new_start:new_end])
            yield (left, right) if left.strip() == right.strip() else (left.strip(), right.strip())


def _line(path: str, old: Any, new: Any) -> str:
    texts = _yaml(old), _yaml(new)
    shared = next((index for index, (a, b) in enumerate(zip(*texts, strict=False)) if a != b), min(map(len, texts)))
    start = max(shared - _CONTEXT, 0) if max(map(len, texts)) > _MAX_VALUE else 0
    left, right = (
        ("…" if start else "") + text[start : start + _MAX_VALUE] + ("…" if text[start + _MAX_VALUE :] else "")
        for text in texts
    )
    return f"{path}: {left} → {right}"


class _OneLineDumper(yaml.SafeDumper):
    """A dumper that escapes line breaks, which the default styles would print."""

    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        """Represent a scalar, in double quotes if it has a line break."""
        return super().represent_scalar(tag, value, '"' if "\n" in value else style)


def _yaml(value: Any) -> str:
    text = yaml.dump(
        value, Dumper=_OneLineDumper, default_flow_style=True, width=math.inf, allow_unicode=True, sort_keys=False
    )
    return text.removesuffix("\n...\n").strip()
