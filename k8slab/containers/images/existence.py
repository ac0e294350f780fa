"""Existence of images that are not in the catalogue: plausible names exist, typos do not."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from itertools import pairwise

from k8slab.containers.images.reference import DEFAULT_DOMAIN, Reference

NOWHERE = ".invalid"
"""The domain of names that lead nowhere (RFC 2606). One in `.example` stands for somebody's own registry."""
LIBRARY = "library/"
_CONFESSED = re.compile(
    r"(do(es)?n?[-_]?(no)?t|not|non|never|no)[-_]?(exist|found|such|there)|no[-_]?such|missing[-_]?image"
    r"|(wrong|bad|fake|invalid|bogus|broken|typo|unknown)[-_]?(image|name|tag|repo|registry|version)|^(nope|bogus|typo)$"
)
"""Names that say of themselves that there is no such image."""
SHORT = 5
BESIDE = frozenset(pair for row in ("qwertyuiop", "asdfghjkl", "zxcvbnm") for pair in pairwise(row))
"""Letters beside each other on a keyboard."""


def exists(reference: Reference, published: Iterable[str]) -> bool:
    """Whether an image that nobody described is to be expected in reality.

    Args:
        reference: its name.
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
    """Whether a name is one that people give to what they build themselves: nothing but a word of their own."""
    is_word = reference.domain == DEFAULT_DOMAIN and reference.path.startswith(LIBRARY)
    return is_word and reference.path.removeprefix(LIBRARY) not in _names()[0]


def slipped(name: str, meant: str) -> bool:
    """Whether a name is another one with a slip: letters in the wrong order, one left out, added or wrong.

    In short names a wrong letter is one beside the right one on a keyboard.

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
        if (one + other).isdigit():  # another release, as `static-debian11` is
            return False
        return len(meant) > SHORT or bool(BESIDE & {(one, other), (other, one)})
    return wrong[-1] - wrong[0] < SHORT - 1 and sorted(name) == sorted(meant)


@cache
def _names() -> tuple[frozenset[str], frozenset[str]]:
    from k8slab.containers.catalog import names

    return names()
