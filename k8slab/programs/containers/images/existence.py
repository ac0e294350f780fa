"""Existence of images that are not in the catalogue: plausible names exist, typos do not."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from itertools import pairwise

from k8slab.programs.containers.images.reference import DEFAULT_DOMAIN, Reference

NOWHERE = ".invalid"
"""The reserved domain of names that never resolve (RFC 2606). A name in `.example` counts as a private registry."""
LIBRARY = "library/"
_CONFESSED = re.compile(
    r"(do(es)?n?[-_]?(no)?t|not|non|never|no)[-_]?(exist|found|such|there)|no[-_]?such|missing[-_]?image"
    r"|(wrong|bad|fake|invalid|bogus|broken|typo|unknown)[-_]?(image|name|tag|repo|registry|version)|^(nope|bogus|typo)$"
)
"""Matches names that declare themselves nonexistent, such as `does-not-exist`."""
SHORT = 5
BESIDE = frozenset(pair for row in ("qwertyuiop", "asdfghjkl", "zxcvbnm") for pair in pairwise(row))
"""Pairs of letters that are adjacent on a keyboard."""


def exists(reference: Reference, published: Iterable[str]) -> bool:
    """Return whether an image outside the catalogue plausibly exists.

    Args:
        reference: the parsed image name.
        published: full names of the repositories that are known.
    """
    if reference.domain.partition(":")[0].endswith(NOWHERE):
        return False
    if any(_CONFESSED.search(part) for part in (*reference.path.split("/"), reference.tag)):
        return False
    folder, _, name = reference.repository.rpartition("/")
    if reference.domain == DEFAULT_DOMAIN and reference.path.startswith(LIBRARY):
        official, missing = _names()
        if name in official or name in missing:
            return name in official
    owner = folder.rpartition("/")
    for known in published:
        where, _, other = known.rpartition("/")
        if where == folder and slipped(name, other):
            return False
        theirs = where.rpartition("/")
        if other == name and owner[0] == theirs[0] and slipped(owner[2], theirs[2]):
            return False
    return True


def is_own(reference: Reference) -> bool:
    """Return whether a name looks like a locally built image: a single word that is not an official image."""
    is_word = reference.domain == DEFAULT_DOMAIN and reference.path.startswith(LIBRARY)
    return is_word and reference.path.removeprefix(LIBRARY) not in _names()[0]


def slipped(name: str, meant: str) -> bool:
    """Return whether `name` is a typo of `meant`: letters transposed, or one missing, added or wrong.

    In short names, a wrong letter counts only if it is adjacent to the right one on a keyboard.

    >>> slipped("ngnix", "nginx"), slipped("busbox", "busybox"), slipped("shop", "ghost"), slipped("mango", "mongo")
    (True, True, False, False)
    """
    if name == meant or min(len(name), len(meant)) < SHORT - 1 or len(meant) < SHORT or name[0] != meant[0]:
        return False
    if abs(len(name) - len(meant)) == 1:
        short, long = sorted((name, meant), key=len)
        return any(long[:place] + long[place + 1 :] == short for place in range(len(long)))
    if len(name) != len(meant):
        return False
    wrong = [place for place, (one, other) in enumerate(zip(name, meant, strict=True)) if one != other]
    if len(wrong) == 1:
        one, other = name[wrong[0]], meant[wrong[0]]
        if (one + other).isdigit():  # a different release, such as `static-debian11`
            return False
        return len(meant) > SHORT or bool(BESIDE & {(one, other), (other, one)})
    return wrong[-1] - wrong[0] < SHORT - 1 and sorted(name) == sorted(meant)


@cache
def _names() -> tuple[frozenset[str], frozenset[str]]:
    from k8slab.programs.containers.catalog import names

    return names()
