"""Semantic versions and version ranges, as Helm reads them (github.com/Masterminds/semver)."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

_SUFFIX = r"(?:-([0-9A-Za-z.-]+))?(?:\+([0-9A-Za-z.-]+))?"
_VERSION = re.compile(rf"v?(\d{{1,19}})(?:\.(\d{{1,19}}))?(?:\.(\d{{1,19}}))?{_SUFFIX}")
_PART = r"(\d{1,19}|[xX*])"
_TERM = re.compile(
    rf"\s*+(!=|>=|=>|<=|=<|~>|[=><~^]?)\s*+v?{_PART}(?:\.{_PART})?(?:\.{_PART})?{_SUFFIX}(?:\s*+,|\s++|$)"
)
_MAX_LENGTH = 1000


class Version(NamedTuple):
    """A version. `numbers` are major, minor and patch."""

    numbers: tuple[int, ...]
    prerelease: str
    metadata: str = ""

    @property
    def rank(self) -> tuple[Any, ...]:
        """The sort key. A prerelease comes before its release."""
        parts = [(0, int(part), "") if part.isdigit() else (1, 0, part) for part in self.prerelease.split(".")]
        return self.numbers, not self.prerelease, parts

    def __str__(self) -> str:
        suffixes = (f"{mark}{text}" for mark, text in (("-", self.prerelease), ("+", self.metadata)) if text)
        return ".".join(map(str, self.numbers)) + "".join(suffixes)


def parse(text: str) -> Version:
    """Parse `1.2.3`, `v1.2` or `1.2.3-rc.1`. Raises ValueError."""
    found = _VERSION.fullmatch(text) if len(text) < _MAX_LENGTH else None
    if found is None:
        raise ValueError("invalid semantic version")
    return Version(tuple(int(part or 0) for part in found.groups()[:3]), found[4] or "", found[5] or "")


def is_valid(text: str) -> bool:
    """Return whether a text is a version. A number in its prerelease must not have a leading zero."""
    try:
        version = parse(text)
    except ValueError:
        return False
    parts = [part for suffix in (version.prerelease, version.metadata) if suffix for part in suffix.split(".")]
    return all(parts) and not any(re.fullmatch(r"0\d+", part) for part in version.prerelease.split("."))


def satisfies(constraint: str, text: str) -> bool:
    """Return whether a version is in a range such as `>=1.2, <2 || ^3`. Raises ValueError."""
    ranges = re.sub(r"(\S+)\s+-\s+(\S+)", r">=\1, <=\2", constraint[:_MAX_LENGTH]).split("||")
    groups = [list(_TERM.finditer(each)) for each in ranges]
    for each, terms in zip(ranges, groups, strict=True):
        if not terms or "".join(term[0] for term in terms).strip() != each.strip() or len(constraint) > _MAX_LENGTH:
            raise ValueError(f'improper constraint: "{constraint}"')
    version = parse(text)
    # A prerelease matches only a range that names a prerelease.
    groups = [terms for terms in groups if not version.prerelease or any(term[5] for term in terms)]
    return any(all(_holds(term, version) for term in terms) for terms in groups)


def is_compatible(constraint: str, text: str) -> bool:
    """Return `satisfies`, or False if the range or the version is invalid."""
    try:
        return satisfies(constraint, text)
    except ValueError:
        return False


def _holds(term: re.Match[str], version: Version) -> bool:
    parts = [*term.groups("x")[1:4], "x"]
    count = next(index for index, part in enumerate(parts) if not part.isdigit())
    given = tuple(map(int, parts[:count]))
    lowest = Version((*given, 0, 0, 0)[:3], term[5] or "").rank
    is_within = version.rank == lowest if count == 3 else version.numbers[:count] == given
    is_at_least = version.rank >= lowest
    match term[1]:
        case "!=":
            return not is_within
        case ">":
            return is_at_least and not is_within
        case ">=" | "=>":
            return is_at_least
        case "<":
            return not is_at_least
        case "<=" | "=<":
            return is_within or not is_at_least
        case "~" | "~>":
            return is_at_least and (given == (0, 0, 0) or version.numbers[: min(count, 2)] == given[:2])
        case "^":
            fixed = next((index + 1 for index, number in enumerate(given) if number), count)
            return is_at_least and version.numbers[:fixed] == given[:fixed]
    return is_within and is_at_least
