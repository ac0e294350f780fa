"""The people of a class, and the one rule that matches a row of a list, or a submission, to one of them.

An identifier is any text that names one person for good: an address, a login, an ID number, or `SYSTEM:NUMBER` for a
system's own ID. Identifiers have no type, because one system's login is another's address.
"""

from __future__ import annotations

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from k8slab.classroom.grader.lms.class_list import Learner
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.submission import as_id

#: How much a source is trusted to give a person's ID: a file's name, the instructor's list, a learning system's list.
UNLISTED, OWN_LIST, SYSTEM_LIST = range(3)
#: The systems that number their learners anew in each assignment.
_RENUMBERING = ("Moodle",)


class Person(Struct, omit_defaults=True):
    """A learner's identifiers besides their ID, the rank of the source of that ID, and the IDs that it replaced."""

    identifiers: list[str] = []
    rank: int = UNLISTED
    former: list[str] = []


class Mention(Struct):
    """A row or a submission that names a person. ``id`` is the one that it would give a new learner."""

    id: str
    name: str
    identifiers: list[str]
    rank: int = UNLISTED


class People(Struct):
    """What a gradebook knows about its learners, all by ID.

    ``merged`` has the learner whom a merged ID belongs to. ``others`` has the IDs that are known to be somebody else's.
    """

    names: dict[str, str] = {}
    persons: dict[str, Person] = {}
    merged: dict[str, str] = {}
    others: dict[str, list[str]] = {}


class Match(NamedTuple):
    """The learner whom a mention names. That is in doubt if only their name has matched."""

    id: str
    is_new: bool = False
    is_by_name: bool = False


def as_identifier(text: str) -> str:
    """Return the form in which identifiers are compared."""
    return unicodedata.normalize("NFKC", clean(text)).strip().casefold()


def name_key(name: str) -> str:
    """Return the form in which names are compared.

    >>> name_key("Älpha, Learner") == name_key("learner_alpha")
    True
    """
    without_accents = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFD", as_identifier(name)))
    return " ".join(sorted(re.findall(r"[^\W_]+", unicodedata.normalize("NFC", without_accents))))


def are_different(name: str, other: str) -> bool:
    """Return whether two names are known, and have no word in common."""
    words = [set(name_key(one).split()) for one in (name, other)]
    return all(words) and not words[0] & words[1]


def _as_saved(identifier: str) -> str:
    """Return an identifier in the form that a spreadsheet may give it.

    >>> _as_saved("01001"), _as_saved("1001.0"), _as_saved("s01")
    ('1001', '1001', 's01')
    """
    number = re.fullmatch(r"0*(\d+?)(?:\.0+)?", identifier)
    return number[1] if number else identifier


def addresses_of(people: People, learner: str) -> set[str]:
    """Return a learner's email addresses."""
    return {one for one in (as_identifier(learner), *people.persons.get(learner, Person()).identifiers) if "@" in one}


def system_identifiers(system: str, key: str) -> list[str]:
    """Return the identifier for a learner's key in a system, unless that changes with each assignment."""
    if not (system and key) or system in _RENUMBERING:
        return []
    # Two systems may give one number to different learners.
    return [as_identifier(f"{system}:{key}" if key.isdigit() else key)]


def mentions_of(learners: Iterable[Learner]) -> list[Mention]:
    """Return a mention of each learner of some lists."""
    found = []
    for learner in learners:
        identifiers = []
        for row in learner.rows:
            key, *others = row.roster.ids(row.number)
            identifiers += [key] if row.roster.is_own_list else system_identifiers(row.roster.layout.system, key)
            identifiers += others
        usable = dict.fromkeys(as_identifier(one) for one in identifiers if any(map(str.isalnum, one)))
        rank = OWN_LIST if learner.rows[0].roster.is_own_list else SYSTEM_LIST
        found.append(Mention(as_id(learner.id), clean(learner.name), list(usable), rank))
    return found


class Matcher:
    """Matches mentions to people, and learns from each. ``people`` is the result, and ``renamed`` has the new IDs."""

    def __init__(self, people: People) -> None:
        self.people = People(dict(people.names), dict(people.persons), dict(people.merged), dict(people.others))
        self.renamed: dict[str, str] = {}
        self._by_identifier: dict[str, set[str]] = defaultdict(set)
        self._by_local_part: dict[str, set[str]] = defaultdict(set)
        self._by_name: dict[str, set[str]] = defaultdict(set)
        for learner in people.names:
            self._index(learner)

    def add(self, mentions: Sequence[Mention], taken: Collection[str] = ()) -> list[Match]:
        """Return the match for each mention of one list.

        Only after a merge can two of them name one learner, or one of the ``taken`` learners.
        A mention names the learner with its ID, or else with one of its identifiers. If it has none that lasts, it
        may name the only listed learner with its name.
        """
        # A value that several rows share, such as `n/a`, identifies nobody.
        often = Counter(identifier for one in mentions for identifier in one.identifiers)
        mentions = [
            replace(one, identifiers=[each for each in one.identifiers if often[each] == 1]) for one in mentions
        ]
        claimed = {*taken, *filter(None, map(self._known, mentions))}
        names = Counter(name_key(one.name) for one in mentions)
        matches = []
        for one in mentions:
            namesakes = self._by_name.get(name_key(one.name), set()) if names[name_key(one.name)] == 1 else set()
            if learner := self._known(one) or self._identified(one, claimed):
                matches.append(Match(self._learn(learner, one)))
            elif not one.identifiers and (learner := self._only(namesakes - claimed, one)):
                matches.append(Match(learner, is_by_name=True))
            else:
                matches.append(Match(self._learn(one.id, one), is_new=True))
            claimed.add(matches[-1].id)
        return [one._replace(id=self.current(one.id)) for one in matches]

    def reassigned(self, mentions: Iterable[Mention]) -> str:
        """Return a sentence on the first mention that has a learner's ID with another name and address, or ""."""
        for one in mentions:
            name, listed = self.people.names.get(one.id, ""), {each for each in one.identifiers if "@" in each}
            known = addresses_of(self.people, one.id)
            if listed and known and not listed & known and are_different(one.name, name):
                return (
                    f"the list gives the ID {one.id} to {one.name}, but in the gradebook it is that of {name}. Delete "
                    "that ID, or its whole column if that only numbers the rows, and add the list again"
                )
        return ""

    def current(self, learner: str) -> str:
        """Return the ID that a learner has after all mentions so far."""
        return self.renamed.get(learner, learner)

    def _known(self, one: Mention) -> str:
        return one.id if one.id in self.people.names else self.current(self.people.merged.get(one.id, ""))

    def _identified(self, one: Mention, claimed: set[str]) -> str:
        """Return the learner who has the first identifier that anyone has. A login matches an address in a list."""
        identifiers = [as_identifier(one.id), *one.identifiers]
        found = [(each, self._by_identifier.get(_as_saved(each), set())) for each in identifiers]
        for each in one.identifiers if one.rank else ():
            login, at, _ = each.partition("@")
            found.append((login, (self._by_identifier if at else self._by_local_part).get(login, set())))
        if not one.rank and len(owners := self._by_local_part.get(identifiers[0], set())) == 1:
            found.append((identifiers[0], {each for each in owners if self.people.persons.get(each, Person()).rank}))
        for identifier, learners in found:
            learner = self._only(learners - claimed, one)
            is_other = are_different(one.name, self.people.names.get(learner, ""))
            # A number or a login can mean another person in another list, which their names then show.
            if learner and ("@" in identifier or ":" in identifier or not is_other):
                return learner
        return ""

    def _only(self, learners: set[str], one: Mention) -> str:
        possible = [learner for learner in learners if one.id not in self.people.others.get(learner, ())]
        return possible[0] if len(possible) == 1 else ""

    def _learn(self, learner: str, one: Mention) -> str:
        """Give a learner the identifiers of a mention, and return their ID.

        That becomes the mention's if its source ranks higher, or as high and the ID is new, like a changed address.
        """
        person, name = self.people.persons.get(learner) or Person(), self.people.names.get(learner, "")
        known = [as_identifier(learner), *person.identifiers]
        # A list of a lower rank may have told the new address first.
        outdated = [known[0], *person.former] if "@" in learner and "@" in one.id else known
        is_newer = one.rank == person.rank > UNLISTED and _as_saved(as_identifier(one.id)) not in map(
            _as_saved, outdated
        )
        if one.id != learner and one.id not in self.people.merged and (one.rank > person.rank or is_newer):
            self._forget(learner)
            person = replace(person, former=[*person.former, known[0]])
            self.renamed = {old: one.id if now == learner else now for old, now in self.renamed.items()}
            self.renamed.pop(one.id, None)
            self.renamed[learner], learner = one.id, one.id
        identifiers = [each for each in dict.fromkeys([*known, *one.identifiers]) if each != as_identifier(learner)]
        # A download may have only a form of the name, such as `alphaada`.
        self.people.names[learner] = (one.name or name) if one.rank and not person.rank else (name or one.name)
        if identifiers or one.rank:
            self.people.persons[learner] = Person(identifiers, max(person.rank, one.rank), person.former)
        self._index(learner)
        return learner

    def _entries(self, learner: str) -> Iterator[set[str]]:
        person = self.people.persons.get(learner) or Person()
        for identifier in (as_identifier(learner), *person.identifiers):
            yield self._by_identifier[_as_saved(identifier)]
            if "@" in identifier:
                yield self._by_local_part[identifier.partition("@")[0]]
        if person.rank and (name := name_key(self.people.names[learner])):
            yield self._by_name[name]

    def _index(self, learner: str) -> None:
        for learners in self._entries(learner):
            learners.add(learner)

    def _forget(self, learner: str) -> None:
        for learners in self._entries(learner):
            learners.discard(learner)
        del self.people.names[learner]
        self.people.persons.pop(learner, None)
