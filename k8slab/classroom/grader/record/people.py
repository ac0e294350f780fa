"""The people in a gradebook: how they join and leave it, and how they get a new ID. All writes need a change."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any

from msgspec.structs import replace

from k8slab.classroom.grader.intake.people import Mention, People, Proposal, Registry, mentions_of
from k8slab.classroom.grader.intake.submitters import brightspace_user, key_identifiers
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.lms.class_list import merged as merged_terms
from k8slab.classroom.grader.lms.identifiers import LOCAL_KINDS, Identifier, IdKind, as_identifier, hub_login, name_key
from k8slab.classroom.grader.model.submission import same_id
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.attention import accepted_names, name_concern
from k8slab.classroom.grader.record.database import Gradebook, Key, Kind
from k8slab.classroom.grader.run.graded_batch import StoredResult

#: What `possible_duplicates` says of learners who share only that.
SAME_NAME = "the name"
#: What belongs to a learner in all assignments.
PERSONAL: tuple[Kind[Any], ...] = (
    values.LOGIN,
    values.MERGED,
    values.OTHER_PERSON,
    values.WITHDRAWN,
    values.MEMBER,
    values.PROPOSAL,
)


#: The number of participants whom a worksheet may lack as teachers. In a large class, a tenth of its rows counts.
_TEACHERS = 3


def read_people(book: Gradebook, logins: Iterable[str] = ()) -> People:
    """Return a gradebook's learners, without their keys. ``logins`` are those of the hub's users."""
    people = People(
        {key.learner: name for key, name in book.all(values.LEARNER).items()},
        {key.learner: person for key, person in book.all(values.PERSON).items()},
        merged_ids(book),
    )
    for key in book.all(values.OTHER_PERSON):
        people.others.setdefault(key.learner, []).append(key.item)
        people.others.setdefault(key.item, []).append(key.learner)
    for login in sorted(logins):
        learner = people.merged.get(login, login)
        people.names.setdefault(learner, "")
        people.persons[learner] = people.person(learner).with_identifiers([hub_login(login)])
    return people


def people_for(book: Gradebook, lists: Iterable[Iterable[Mention]] | None, logins: Iterable[str] = ()) -> People:
    """Return the learners with all that is needed to match some lists, or any list if there are none yet."""
    people = read_people(book, {*logins, *book.learners(values.VERSION)})
    people.proposals = read_proposals(book)
    for key in book.keys(values.MARK):
        people.marked.setdefault(key.learner, []).append(key.subject)
    identifiers = [each for mentions in lists or () for one in mentions for each in one.identifiers]
    has_downloads = lists is None or any(
        each.kind is IdKind.PARTICIPANT or each.issuer == "Brightspace" for each in identifiers
    )
    owners = dict(_keys_in_results(book)) if has_downloads else {}
    issuers = None if has_downloads else {each.issuer for each in identifiers if each.kind is IdKind.ROW}
    owners |= {
        Identifier(kind, key.item, key.subject): key.learner for key, kind in book.all(values.KEY, issuers).items()
    }
    for identifier, learner in owners.items():
        people.keys.setdefault(learner, []).append(identifier)
    return people


def _keys_in_results(book: Gradebook) -> Iterator[tuple[Identifier, str]]:
    """Yield the numbers under which work has come, with their learners, unless a match by name is still open."""
    accepted = accepted_names(book)
    for key, stored in book.all(values.RESULT).items():
        origin = stored.result.origin
        if stored.matched_name and (key.learner, name_concern(stored.matched_name)) not in accepted:
            continue
        if origin.system == "Moodle":
            yield from ((one, key.learner) for one in key_identifiers(origin.system, origin.key, [key.subject]))
        elif origin.system == "Brightspace" and not origin.terms.group:
            yield brightspace_user(stored.own_id or key.learner), key.learner


def merged_ids(book: Gradebook) -> dict[str, str]:
    """Return the learner whom each merged ID belongs to."""
    return {key.item: key.learner for key in book.keys(values.MERGED)}


def read_proposals(book: Gradebook) -> list[Proposal]:
    """Return the proposals that nobody has answered."""
    return [replace(one, learner=key.learner) for key, one in sorted(book.all(values.PROPOSAL).items())]


def put_proposals(book: Gradebook, proposals: Iterable[Proposal]) -> None:
    """Store the proposals that are new."""
    for one in proposals:
        if book.get(values.PROPOSAL, key := Key("", one.learner, one.other.id)) is None:
            book.put(values.PROPOSAL, key, one)


def put_key(book: Gradebook, learner: str, identifier: Identifier, *, is_present: bool) -> None:
    """Store or remove a learner's row in a list, or their participant number in an exercise."""
    book.put(values.KEY, Key(identifier.issuer, learner, identifier.value), identifier.kind if is_present else None)


def former_ids(book: Gradebook) -> dict[str, list[str]]:
    """Return the IDs that learners had before a new address or a merge, by their present ID."""
    aliases, found = book.all(values.ALIAS), defaultdict(list)
    for removed in book.removed(values.LEARNER):
        if present := aliases.get(Key(item=same_id(removed.learner))):
            found[present].append(removed.learner)
    return found


def add_mentions(
    book: Gradebook,
    lists: Sequence[Sequence[Mention]],
    may_join: Callable[[str], bool],
    logins: Iterable[str] | None = None,
) -> Registry:
    """Store what some lists say about people, and whose each row is. New people join if ``may_join`` says so.

    With the ``logins`` of a hub's users, every learner keeps their ID.
    """
    before = people_for(book, lists, logins or ())
    registry, namesakes = Registry(before, keeps_ids=logins is not None), []
    for mentions in lists:
        by_name = defaultdict(list)
        for one, match in zip(mentions, registry.add(mentions), strict=True):
            by_name[name_key(one.name) if one.rank else ""].append(match.id)
        namesakes += [pair for name, some in by_name.items() if name for pair in combinations(some[:10], 2)]
    for old, new in registry.renamed.items():
        if old in before.names:
            absorb(book, old, new)
    after, teachers = registry.people, {key.item for key in book.keys(values.NO_LEARNER)}
    members = {*before.names, *(new for old, new in registry.renamed.items() if old in before.names)} & {*after.names}
    members |= {one for one in after.names if may_join(one) and not (one in teachers and after.person(one).may_teach)}
    for learner in sorted(members):
        # A hub's user who has only logged in needs no entry.
        if (before.names.get(learner), before.persons.get(learner)) != (
            after.names[learner],
            after.persons.get(learner),
        ):
            book.put(values.LEARNER, Key(learner=learner), after.names[learner])
            book.put(values.PERSON, Key(learner=learner), after.persons.get(learner))
            book.put(values.NO_LEARNER, Key(item=learner), None)
    _store_keys(book, before, registry, members, [one for mentions in lists for one in mentions])
    put_proposals(book, (one for one in registry.proposals if one.learner in members and one.other.id not in members))
    # Two rows of one list are two people, even if they have one name.
    for first, second in (map(registry.current, pair) for pair in namesakes):
        if first != second and {first, second} <= members:
            book.put(values.OTHER_PERSON, Key("", first, second), True)
    for mentions in lists:
        _remove_teachers(book, before, after, mentions)
    return registry


def _store_keys(
    book: Gradebook, before: People, registry: Registry, members: Collection[str], mentions: Iterable[Mention]
) -> None:
    """Store whose the rows and participant numbers of some mentions are."""
    mentioned = {each for one in mentions for each in one.identifiers if each.kind in LOCAL_KINDS}
    for learner, keys in before.keys.items():
        present = registry.people.keys.get(registry.current(learner), ())
        for lost in mentioned.intersection(keys).difference(present):
            put_key(book, registry.current(learner), lost, is_present=False)
    for learner in members:
        for identifier in mentioned.intersection(registry.people.keys.get(learner, ())):
            put_key(book, learner, identifier, is_present=True)


def _remove_teachers(book: Gradebook, before: People, after: People, mentions: Sequence[Mention]) -> None:
    """Remove the few people without entries who are in Moodle's list of participants, but not in a new worksheet."""
    known = {each for keys in before.keys.values() for each in keys}
    rows = [one for one in mentions if one.own and any(each.kind is IdKind.PARTICIPANT for each in one.identifiers)]
    if not rows or any(one.identifiers[0] in known for one in rows):
        return
    absent = [one for one in before.names if one in after.names and after.person(one).may_teach]
    has_others = sum(person.may_teach for person in before.persons.values()) > len(absent)
    # A worksheet that lacks many participants has only one group of the class.
    if absent and has_others and len(absent) <= min(len(rows), max(_TEACHERS, len(rows) // 10)):
        for learner in sorted(set(absent) - with_entries(book) - book.learners(values.WITHDRAWN)):
            book.put(values.NO_LEARNER, Key(item=learner), after.names[learner])
            remove_learner(book, learner)


def remove_learner(book: Gradebook, learner: str) -> None:
    """Remove a learner's row. Their entries in assignments stay."""
    book.put(values.LEARNER, Key(learner=learner), None)
    book.put(values.PERSON, Key(learner=learner), None)
    book.put(values.WITHDRAWN, Key(learner=learner), None)
    forget_keys(book, learner)
    for key in book.all(values.PROPOSAL, learner=learner):
        book.put(values.PROPOSAL, key, None)


def forget_keys(book: Gradebook, learner: str) -> None:
    """Remove a learner's rows and participant numbers, so that the lists are matched again."""
    for key in book.all(values.KEY, learner=learner):
        book.put(values.KEY, key, None)


def with_entries(book: Gradebook) -> set[str]:
    """Return the learners who have work, or about whom a person has decided something."""
    kinds: tuple[Kind[Any], ...] = values.RESULT, values.VERSION, values.MERGED, *values.DECISIONS
    # An excuse may come from a list.
    return {learner for kind in kinds if kind is not values.EXCUSED for learner in book.learners(kind)}


def remove_listed(book: Gradebook, learners: Iterable[str]) -> None:
    """Remove those of some learners whom a list has added."""
    for learner in sorted(learners):
        causes = book.changed_with(values.LEARNER, Key(learner=learner))
        if (values.RUN.name, values.PAGE) in causes or any(kind == values.UPLOAD.name for kind, _ in causes):
            remove_learner(book, learner)
            for key in book.all(values.EXCUSED, learner=learner):
                book.put(values.EXCUSED, key, None)


def absorb(book: Gradebook, source: str, target: str) -> None:
    """Move all of a learner's entries to another ID."""
    move(book, source, target, None)
    for kind in (*PERSONAL, values.KEY):
        _move_entries(book, kind, source, target, None)
    for key in book.keys_with_item(values.OTHER_PERSON, source):
        book.put(values.OTHER_PERSON, key, None)
        book.put(values.OTHER_PERSON, key._replace(item=target), True)
    # The instructor's tables may still have the earlier ID.
    for key in (Key(item=same_id(source)), *book.keys_with_value(values.ALIAS, source)):
        book.put(values.ALIAS, key, target)
    remove_learner(book, source)


def move(book: Gradebook, source: str, target: str, subjects: list[str] | None) -> None:
    """Move results and decisions. Of two results the newer counts, or else the better."""
    for key, stored in book.all(values.RESULT, subjects, source).items():
        counted = stored
        if rival := book.get(values.RESULT, key._replace(learner=target)):
            if rival.time and stored.time:
                first, counted = sorted((stored, rival), key=lambda one: one.time.timestamp() if one.time else 0)
                counted = replace(counted, earlier=[*first.earlier, replace(first, earlier=[]), *counted.earlier])
            else:
                counted = max(rival, stored, key=lambda one: one.result.rank)
        book.put(values.RESULT, key, None)
        book.put(values.RESULT, key._replace(learner=target), owned(counted, target))
    for key, terms in book.all(values.EXTENSION, subjects, source).items():
        if other := book.get(values.EXTENSION, key._replace(learner=target)):
            book.put(values.EXTENSION, key._replace(learner=target), merged_terms([other, terms]))
    for kind in values.DECISIONS:
        _move_entries(book, kind, source, target, subjects)


def _move_entries(book: Gradebook, kind: Kind[Any], source: str, target: str, subjects: list[str] | None) -> None:
    for key, value in book.all(kind, subjects, source).items():
        book.put(kind, key, None)
        kept = book.get(kind, moved := key._replace(learner=target))
        # Questions that were only prepared give way to those that have replies.
        if kept is None or (kind is values.QUESTIONS and value.is_begun and not kept.is_begun):
            book.put(kind, moved, value)


def owned(stored: StoredResult, learner: str) -> StoredResult:
    """Return a result as that of a learner. It remembers the ID under which it came."""
    own = stored.own_id or stored.result.student
    return replace(
        stored,
        result=replace(stored.result, student=learner),
        own_id="" if own == learner else own,
        matched_name="" if own == learner else stored.matched_name,
        earlier=[owned(one, learner) for one in stored.earlier],
    )


def possible_duplicates(people: People, names: Mapping[str, str]) -> dict[tuple[str, str], str]:
    """Return the pairs of learners who may be one person, each with what they share. ``names`` has all learners."""
    sharing: dict[str, dict[str, None]] = defaultdict(dict)
    for learner in names:
        for identifier in (as_identifier(learner), *people.person(learner).other_ids(learner)):
            sharing[f"the identifier {identifier}"][learner] = None
    addresses = [(shared.partition("@")[0], some) for shared, some in sharing.items() if "@" in shared]
    for login, some in addresses:
        if login in sharing:
            sharing[login] |= some
    for learner, name in names.items():
        if name_key(name):
            sharing[f"{SAME_NAME} #{name_key(name)}"][learner] = None
    pairs: dict[tuple[str, str], str] = {}
    for shared, some in sharing.items():
        for first, second in combinations(sorted(some)[:10], 2):
            if second not in people.others.get(first, ()):
                pairs.setdefault((first, second), shared.partition(" #")[0])
    return pairs


def ids_in(book: Gradebook, listed: ClassList, *, is_exact: bool = False) -> list[str]:
    """Return the ID of each learner in a list, or "" if the class lacks them. Guesses count unless ``is_exact``."""
    mentions = mentions_of(listed.learners)
    matches = Registry(people_for(book, [mentions])).find_all(mentions)
    return [match.owner if match and (match.is_exact or not is_exact) else "" for match in matches]
