"""jq's regular expressions: `test`, `match`, `capture`, `scan`, `split` and the matching for `sub`."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from k8slab.base.patterns import PatternError
from k8slab.programs.plugins.commands.unix.jq.values import JqFault, named
from k8slab.programs.runtime.globs import Pattern

MAX_SEARCHED = 2_000_000_000
"""The maximum number of characters that one function call may search. Each search counts the whole string."""


def _pattern(value: Any, pattern: Any, flags: str) -> Pattern:
    for each in (value, pattern):
        if not isinstance(each, str):
            raise JqFault(f"{named(each)} cannot be matched, as it is not a string")
    if set(flags) - set("gimnpslx"):
        raise JqFault(f"{flags} is not a valid modifier string")
    own = "".join(letter for letter in "sx" if letter in flags.replace("p", "s"))
    text = re.sub(r"\(\?<(?![=!])", "(?P<", pattern)
    try:
        return Pattern(f"(?{own}){text}" if own else text, "i" in flags, longest=False)
    except PatternError as error:
        raise JqFault(f"{pattern} (at offset 0) is not a valid regex: {error}") from None


def _hits(value: Any, pattern: Any, flags: Any) -> Iterator[tuple[Pattern, Any]]:
    if isinstance(pattern, list):
        pattern, flags = (*pattern, None)[:2]
    compiled, at = _pattern(value, pattern, flags or ""), 0
    room = MAX_SEARCHED
    while at <= len(value) and (hit := compiled.search(value, at)):
        if (room := room - len(value) - 5000) < 0:
            raise JqFault("these are more matches than the lab's memory limit for jq allows")
        yield compiled, hit
        at = hit.end() + (hit.end() == hit.start())
        if "g" not in (flags or ""):
            return


def matches(value: Any, pattern: Any, flags: Any = "") -> list[dict[str, Any]]:
    """Return the match objects of `match`. Without the flag `g`, only the first is returned."""
    found = []
    for compiled, hit in _hits(value, pattern, flags):
        names = {number: name for name, number in compiled.names.items()}
        groups = [
            {"offset": hit.start(at), "length": len(hit[at] or ""), "string": hit[at], "name": names.get(at)}
            for at in range(1, len(hit.groups()) + 1)
        ]
        found.append({"offset": hit.start(), "length": len(hit[0]), "string": hit[0], "captures": groups})
    return found


def tested(value: Any, pattern: Any, flags: Any = "") -> bool:
    """Return whether a pattern matches, like `test`."""
    return next(_hits(value, pattern, flags), None) is not None


def scanned(value: Any, pattern: Any, flags: Any = "") -> list[Any]:
    """Return the result of `scan`: for each match, its groups, or the matched text if there are no groups."""
    return [list(hit.groups()) or hit[0] for _, hit in _hits(value, pattern, (flags or "") + "g")]


def captured(match: Any) -> dict[str, Any]:
    """Return the named groups of a match object."""
    return {each["name"]: each["string"] for each in match["captures"] if each["name"]}


def split(value: Any, pattern: Any, flags: Any) -> list[str]:
    """Split a string at a regular expression, like `split`."""
    found, at = [], 0
    for hit in matches(value, pattern, (flags or "") + "g"):
        found.append(value[at : hit["offset"]])
        at = hit["offset"] + hit["length"]
    return [*found, value[at:]]
