"""The one rule that finds a person by an identifier, among the rows of lists and among a gradebook's learners.

An identifier is any text that names one person for good: an address, a login, an ID number, or `SYSTEM:NUMBER` for a
system's own ID. Identifiers have no type, because one system's login is another's address.
"""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Generic, NamedTuple, TypeVar

from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.submission import same_id

Owner = TypeVar("Owner", bound=Hashable)


def as_identifier(text: str) -> str:
    """Return the form in which identifiers are stored."""
    return unicodedata.normalize("NFKC", clean(text)).strip().casefold()


def as_saved(identifier: str) -> str:
    """Return an identifier in the form that a spreadsheet or a file's name may give it.

    >>> as_saved("01001"), as_saved("1001.0"), as_saved("s01"), as_saved("Learner A")
    ('1001', '1001', 's01', 'learner_a')
    """
    plain = same_id(as_identifier(identifier))
    number = re.fullmatch(r"0*(\d+?)(?:\.0+)?", plain)
    return number[1] if number else plain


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


class Found(NamedTuple, Generic[Owner]):
    """Those who have an identifier. With ``is_login``, it is a login on one side and begins an address on the other."""

    identifier: str
    owners: set[Owner]
    is_login: bool = False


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

    def search(self, identifiers: Sequence[str]) -> Iterator[Found[Owner]]:
        """Yield who has each of some identifiers, and then who has it as a login instead of an address, or vice versa.

        >>> index = IdentifierIndex()
        >>> index.add("A", ["a@example.edu", "007"])
        >>> [(one.identifier, one.is_login) for one in index.search(["A", "7"]) if one.owners]
        [('7', False), ('a', True)]
        """
        wanted = [as_identifier(one) for one in identifiers if one]
        for one in wanted:
            yield Found(one, self._exact.get(one) or self._saved.get(as_saved(one), set()))
        for one in wanted:
            login, at, _ = one.partition("@")
            yield Found(login, (self._exact if at else self._by_local_part).get(login, set()), is_login=True)

    def _entries(self, identifiers: Iterable[str]) -> Iterator[set[Owner]]:
        for one in filter(None, map(as_identifier, identifiers)):
            yield self._exact[one]
            yield self._saved[as_saved(one)]
            if "@" in one:
                yield self._by_local_part[one.partition("@")[0]]
