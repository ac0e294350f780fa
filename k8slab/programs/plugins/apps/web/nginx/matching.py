"""Matching of server names and regular expressions in an nginx configuration."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.patterns import PatternError, compiled


def matched(pattern: str, text: str, folded: bool) -> Any:
    """Search a string for a regular expression in linear time, and return the match or None.

    >>> [bool(matched(r"/\\.(?!well-known).*", path, False)) for path in ("/.env", "/.well-known/x", "/a")]
    [True, False, False]
    """
    pattern = re.sub(r"\(\?<(?=\w)", "(?P<", pattern)
    unlike = re.fullmatch(r"(.*?)\(\?!([^()]*)\)(.*)", pattern)
    try:
        if not unlike:
            return compiled(pattern, ignore_case=folded).search(text)
        first, refused, rest = (compiled(part, ignore_case=folded) for part in unlike.groups())
        for hit in first.finditer(text):
            if refused.match(text, hit.end()) is None and (found := rest.match(text, hit.end())):
                return found
    except PatternError:
        pass
    return None


def exactly(name: str, host: str) -> bool:
    """Return whether a server name equals a host name, ignoring case."""
    return name.lower() == host.lower()


def by_star(name: str, host: str) -> bool:
    """Return whether a wildcard server name, such as `*.example.com`, matches a host name."""
    if name.startswith((".", "*.")):
        tail = name.lstrip("*")
        return host.endswith(tail) or (name.startswith(".") and host == tail[1:])
    return name.endswith(".*") and host.startswith(name[:-1])


def by_pattern(name: str, host: str) -> bool:
    """Return whether a regex server name (starting with `~`) matches a host name."""
    return name.startswith("~") and bool(matched(name[1:], host, False))
