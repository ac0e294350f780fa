"""Names of hosts and patterns of paths, as nginx' configuration has them."""

from __future__ import annotations

import re
from typing import Any

from k8slab.patterns import PatternError, compiled


def matched(pattern: str, text: str, folded: bool) -> Any:
    """Where a pattern fits, in time that grows with the text alone; None where it does not.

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
    """Whether a server's name is a host's."""
    return name.lower() == host.lower()


def by_star(name: str, host: str) -> bool:
    """Whether it is one with a star, such as `*.example.com`."""
    if name.startswith((".", "*.")):
        tail = name.lstrip("*")
        return host.endswith(tail) or (name.startswith(".") and host == tail[1:])
    return name.endswith(".*") and host.startswith(name[:-1])


def by_pattern(name: str, host: str) -> bool:
    """Whether it is a pattern that fits."""
    return name.startswith("~") and bool(matched(name[1:], host, False))
