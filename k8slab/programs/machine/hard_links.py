"""Hard links, which the lab stores as copies. A table of them lets a write say that the other name misses it."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping

TABLE = "/run/hard-links"
"""The file that lists a container's or a node's hard links, as JSON pairs of paths."""
NOTICE = "k8slab: hard links are not simulated, so this change of {} does not reach {}. Use `ln -s` instead"


def with_links(files: Mapping[str, str], pairs: Iterable[tuple[str, str]]) -> str:
    """Return the table's text with more pairs of a file and its link."""
    return json.dumps([*_pairs(files), *pairs])


def unlinked(files: Mapping[str, str], path: str) -> tuple[list[str], str | None]:
    """Return the other names of a file, and the table's text without that file, or None if it is then empty."""
    pairs = _pairs(files)
    others = [name for pair in pairs if path in pair for name in pair if name != path]
    rest = [pair for pair in pairs if path not in pair]
    return others, json.dumps(rest) if rest else None


def _pairs(files: Mapping[str, str]) -> list[tuple[str, str]]:
    try:
        return [(str(one), str(other)) for one, other in json.loads(files.get(TABLE) or "[]")]
    except (ValueError, TypeError):
        return []  # The table is an ordinary file, which a user can overwrite.
