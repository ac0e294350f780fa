"""The one rule that finds a person by an identifier, among the rows of lists and among a gradebook's learners.

An identifier is any text that names one person for good: an address, a login, an ID number, or `SYSTEM:NUMBER` for a
system's own ID. Identifiers have no type, because one system's login is another's address.
"""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator
from enum import Enum, auto
from typing import Generic, NamedTuple, TypeVar

from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.submission import same_id

Owner = TypeVar("Owner", bound=Hashable)


def as_identifier(text: str) -> str:
    """Return the form in which identifiers are stored."""
    return unicodedata.normalize("NFKC", clean(text)).strip().casefold()


def as_saved(identifier: str) -> str:
    """Return an identifier in the form that a spreadsheet may give it.

    >>> as_saved("01001"), as_saved("1001.0"), as_saved("s01")
    ('1001', '1001', 's01')
    """
    number = re.fullmatch(r"0*(\d+?)(?:\.0+)?", identifier)
    return number[1] if number else identifier


def name_key(name: str) -> str:
    """Return the form in which names are compared.

    >>> name_key("Älpha, Learner") == name_key("learner_alpha")
    True
    """
    without_accents = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFD", as_identifier(name)))
    return " ".join(sorted(re.findall(r"[^\W_]+", unicodedata.normalize("NFC", without_accents))))


def are_different(name: str, other: str) -> bool:
    """Return whether two names are known and have no word in common. A name in another script may be the same one.

    >>> are_different("Learner A", "Second Person"), are_different("Learner A", "学生一")
    (True, False)
    """
    keys = name_key(name), name_key(other)
    first, second = ({unicodedata.name(one, "?").split()[0] for one in key if one.isalnum()} for key in keys)
    return bool(first & second) and set(keys[0].split()).isdisjoint(keys[1].split())


class Likeness(Enum):
    """How two identifiers agree. A ``LOGIN`` begins the other's address, and a ``NUMBER`` differs in its zeros."""

    EXACT = auto()
    LOGIN = auto()
    NUMBER = auto()


class Found(NamedTuple, Generic[Owner]):
    """Those who have an identifier."""

    identifier: str
    owners: set[Owner]
    likeness: Likeness


class IdentifierIndex(Generic[Owner]):
    """People by their identifiers."""

    def __init__(self) -> None:
        self._exact: dict[str, set[Owner]] = defaultdict(set)
        self._saved: dict[str, set[Owner]] = defaultdict(set)
        self._by_local_part: dict[str, set[Owner]] = defaultdict(set)

    def add(self, owner: Owner, identifiers: Iterable[str]) -> None:
        """Give a person some identifiers."""
        for owners in self._entries(identifiers):
            owners.add(owner)

    def remove(self, owner: Owner, identifiers: Iterable[str]) -> None:
        """Take some identifiers from a person."""
        for owners in self._entries(identifiers):
            owners.discard(owner)

    def search(self, identifiers: Iterable[str]) -> Iterator[Found[Owner]]:
        """Yield who has each of some identifiers: exactly, or else in another form.

        >>> index = IdentifierIndex()
        >>> index.add("A", ["a@example.edu", "007"])
        >>> [one.likeness.name for one in index.search(["A", "7", "007", "b"])]
        ['LOGIN', 'NUMBER', 'EXACT']
        """
        for one in _keys(identifiers):
            login, at, _ = one.partition("@")
            if owners := self._exact.get(one):
                yield Found(one, owners, Likeness.EXACT)
            elif owners := (self._exact if at else self._by_local_part).get(login):
                yield Found(login, owners, Likeness.LOGIN)
            elif owners := self._saved.get(as_saved(one)):
                yield Found(one, owners, Likeness.NUMBER)

    def _entries(self, identifiers: Iterable[str]) -> Iterator[set[Owner]]:
        for one in _keys(identifiers):
            yield self._exact[one]
            yield self._saved[as_saved(one)]
            if "@" in one:
                yield self._by_local_part[one.partition("@")[0]]


def _keys(identifiers: Iterable[str]) -> Iterator[str]:
    """Yield identifiers as a file's name may have them, with `_` for a space."""
    return (same_id(one) for one in map(as_identifier, identifiers) if one)
