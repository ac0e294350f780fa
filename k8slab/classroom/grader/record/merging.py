"""The merging of two rows of one person, and their separation. All writes need a change."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator
from itertools import permutations, product
from typing import Any

import msgspec
from msgspec.structs import replace

from k8slab.classroom.grader.intake.people import Mention, People, Person, Proposal
from k8slab.classroom.grader.lms.identifiers import as_identifier, is_same_name, may_be_same_name
from k8slab.classroom.grader.lms.matcher import Match, Matcher, Query, compare
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, same_id
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key, Kind
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.people import (
    PERSONAL,
    SAME_NAME,
    absorb,
    forget_keys,
    move,
    owned,
    possible_duplicates,
    put_proposals,
    read_people,
    with_entries,
)
from k8slab.classroom.grader.record.values import Merged, MergedEntry
from k8slab.classroom.grader.run.graded_batch import StoredResult
from k8slab.errors import K8sLabError

_KINDS: dict[str, Kind[Any]] = {
    kind.name: kind for kind in (values.RESULT, *values.DECISIONS, *PERSONAL) if kind is not values.MERGED
}


def has_own_login(book: Gradebook, learner: str) -> bool:
    """Return whether a learner has work from a hub under this ID."""
    results = book.all(values.RESULT, learner=learner).values()
    return bool(book.all(values.VERSION, learner=learner)) or any(
        one.result.origin.system == HUB_SYSTEM for one in results
    )


def merge(book: Gradebook, source: str, target: str) -> None:
    """Give all entries of one learner to another, who then has both IDs, and is enrolled if either was.

    Raises K8sLabError.
    """
    for key in book.all(values.MARK, learner=source):
        if book.get(values.MARK, key._replace(learner=target)) not in (None, book.get(values.MARK, key)):
            raise K8sLabError(f"both have manual points or a comment for {key.item or key.subject}: clear one first")
    of_quiz: tuple[Kind[Any], ...] = values.QUIZ_ATTEMPT, values.QUIZ_POINTS
    for kind in of_quiz:
        for key in book.all(kind, learner=source):
            if book.get(kind, key._replace(learner=target)) is not None:
                raise K8sLabError(f"both have taken the supervised quiz of {key.subject}, or have points for it")
    own, kept = (book.get(values.PERSON, Key(learner=one)) or Person() for one in (source, target))
    name, name_of_target = (book.get(values.LEARNER, Key(learner=one)) or "" for one in (source, target))
    for first, second in permutations((source, target)):
        book.put(values.OTHER_PERSON, Key("", first, second), None)
        book.put(values.PROPOSAL, Key("", first, second), None)
    of_source, of_target = _entries(book, source), _entries(book, target)
    are_both_withdrawn = all(book.get(values.WITHDRAWN, Key(learner=one)) is not None for one in (source, target))
    absorb(book, source, target)
    book.put(values.WITHDRAWN, Key(learner=target), are_both_withdrawn or None)
    person = kept.with_identifiers(own.identifiers(source))
    person = replace(person, rank=max(own.rank, kept.rank), former=[*kept.former, *own.former], may_teach=False)
    book.put(values.PERSON, Key(learner=target), person)
    book.put(values.LEARNER, Key(learner=target), name_of_target or name)
    after = _entries(book, target)
    entries = [
        MergedEntry(*key, of_source.get(key, ""), of_target.get(key, ""), after.get(key, ""))
        for key in of_source | of_target
    ]
    book.put(values.MERGED, Key("", target, source), Merged(name, own, entries, name_of_target))


def merge_empty_rows(book: Gradebook) -> None:
    """Merge the rows that `empty_duplicates` finds. If that is a guess, a person is asked to confirm it."""
    people = read_people(book)
    for source, target in empty_duplicates(book, people).items():
        merge(book, source, target)
        if (link := _link(people, source, target)) and not link.is_exact:
            other = Mention(source, people.names[source], people.identifiers(source), people.person(source).rank)
            put_proposals(book, [Proposal(target, other, link.reason)])


def empty_duplicates(book: Gradebook, people: People) -> dict[str, str]:
    """Return the rows without entries that share an identifier with a row from a higher source, each with that row.

    A download and a plain list can give one person two rows, which only the system's own list links.
    """
    pairs = [pair for pair, shared in possible_duplicates(people, people.names).items() if shared != SAME_NAME]
    if not pairs:
        return {}
    often = Counter(learner for pair in pairs for learner in pair)
    used, withdrawn = with_entries(book), book.learners(values.WITHDRAWN)
    found = {}
    for pair in pairs:
        (lower, source), (higher, target) = sorted((people.persons.get(one, Person()).rank, one) for one in pair)
        is_certain = often[source] == often[target] == 1 and _link(people, source, target) is not None
        if (
            is_certain
            and lower < higher
            and source not in used
            and not people.is_hub_user(source)
            and withdrawn.isdisjoint(pair)
        ):
            found[source] = target
    return found


def _link(people: People, source: str, target: str) -> Match[str] | None:
    """Return the match of one row with another. A guess needs equal names, unless a row has none."""
    matcher, name, other = Matcher[str](), people.names[source], people.names[target]
    matcher.add(target, people.identifiers(target), other)
    match = matcher.find(Query(people.identifiers(source), name))
    fits = (
        may_be_same_name(name, other) if match and match.is_exact else not (name and other) or is_same_name(name, other)
    )
    return match if fits else None


def _entries(book: Gradebook, learner: str) -> dict[tuple[str, str, str], str]:
    """Return a learner's values as JSON, by kind, subject and item.

    Of an earlier merge it has only the key, because the records would otherwise grow exponentially.
    """
    merges = {(values.MERGED.name, "", key.item): "true" for key in book.all(values.MERGED, learner=learner)}
    return merges | {
        (name, key.subject, key.item): msgspec.json.encode(value).decode()
        for name, kind in _KINDS.items()
        for key, value in book.all(kind, learner=learner).items()
    }


def _earlier_merges(merged: Merged) -> list[MergedEntry]:
    return [entry for entry in merged.entries if entry.kind == values.MERGED.name]


def separate(book: Gradebook, learner: str, other: str, name: str = "") -> None:
    """Give the ID ``other`` its own row again, and remember that this is another person.

    Both get the entries that they had before the merge, unless those have been removed since. A newer entry goes with
    the work that it is about. Raises K8sLabError.
    """
    merges = {key.item: len(_earlier_merges(one)) for key, one in book.all(values.MERGED, learner=learner).items()}
    if other not in merges or merges[other] == max(merges.values()):
        _split(book, learner, other, Merged(name, Person()))
        return
    # A later merge has recorded the entries of this one as the learner's own, so it is ended first and then repeated.
    last = max(merges, key=merges.__getitem__)
    marks, is_withdrawn = book.all(values.MARK, learner=learner), book.get(values.WITHDRAWN, Key(learner=learner))
    _split(book, learner, last, Merged("", Person()))
    separate(book, learner if book.get(values.MERGED, Key("", learner, other)) else last, other)
    for key, mark in marks.items():
        # Points that were edited since the merges have gone to one row, and the other has the earlier ones back.
        theirs = key._replace(learner=last)
        if book.get(values.MARK, key) and book.get(values.MARK, theirs):
            book.put(values.MARK, key, mark)
            book.put(values.MARK, theirs, mark)
    merge(book, last, learner)
    book.put(values.WITHDRAWN, Key(learner=learner), is_withdrawn)


def give_back(book: Gradebook, learner: str, other: str, name: str, person: Person) -> None:
    """Give its own row to a person whose work and identifiers a wrong guess has given to a learner."""
    _split(book, learner, other, Merged(name, person))
    _forget_gradings(book, [key.subject for key in book.all(values.RESULT, learner=other)])


def _split(book: Gradebook, learner: str, other: str, unmerged: Merged) -> None:
    """End a learner's last merge, or give away the work that a guess has matched to them."""
    was_merged = book.get(values.MERGED, Key("", learner, other))
    merged = was_merged or unmerged
    theirs = {as_identifier(text) for text in (other, *map(str, merged.person.identifiers(other)))}
    subjects, present = _subjects_of(book, learner, theirs), _entries(book, learner)
    entries = [one for one in merged.entries if one.kind in _KINDS and (one[:3] in present or not one.merged)]
    for entry in entries:
        if present.get(entry[:3]) == entry.merged:
            book.put(_KINDS[entry.kind], Key(entry.subject, learner, entry.item), None)
    if was_merged:
        _forget_gradings(book, [key.subject for key in book.all(values.RESULT, learner=learner)])
        book.put(values.LEARNER, Key(learner=learner), merged.name_of_target)
    move(book, learner, other, subjects)
    for kind, key, value in _before_merge(entries, learner, other):
        if book.get(kind, key) is None:
            book.put(kind, key, value)
    for item in (entry.item for entry in _earlier_merges(merged) if entry.of_source):
        book.put(values.MERGED, Key("", other, item), book.get(values.MERGED, Key("", learner, item)))
        book.put(values.MERGED, Key("", learner, item), None)
    for owner in (learner, other):
        for key, stored in book.all(values.RESULT, learner=owner).items():
            earlier = [one for one in stored.earlier if _is_from(one, theirs) == _is_from(stored, theirs)]
            book.put(values.RESULT, key, owned(replace(stored, earlier=earlier), owner))
    if person := book.get(values.PERSON, Key(learner=learner)):
        book.put(values.PERSON, Key(learner=learner), _without(person, theirs - {as_identifier(learner)}))
    forget_keys(book, learner)
    book.put(values.LEARNER, Key(learner=other), merged.name)
    book.put(values.PERSON, Key(learner=other), merged.person)
    book.put(values.MERGED, Key("", learner, other), None)
    for key in book.keys_with_value(values.ALIAS, learner):
        if key.item in map(same_id, theirs):
            book.put(values.ALIAS, key, None if key.item == same_id(other) else other)
    book.put(values.OTHER_PERSON, Key("", learner, other), True)
    for key, proposal in book.all(values.PROPOSAL, learner=learner).items():
        pairs = product(proposal.other.identifiers, merged.person.identifiers(other))
        if key.item == other or (was_merged and any(compare(*pair) for pair in pairs)):
            book.put(values.PROPOSAL, key, None)


def _without(person: Person, texts: Collection[str]) -> Person:
    """Return a person without the identifiers that have one of some texts."""
    return replace(
        person,
        untyped=[one for one in person.untyped if one not in texts],
        typed=[one for one in person.typed if as_identifier(str(one)) not in texts],
        former=[one for one in person.former if one not in texts],
    )


def _forget_gradings(book: Gradebook, exercises: list[str]) -> None:
    """Let the uploads of some exercises count as not graded, because a grading keeps one result for a merged row."""
    uploads = {upload.digest for upload in book.all(values.UPLOAD).values()}
    for key, run in book.all(values.RUN, exercises).items():
        book.put(values.RUN, key, replace(run, inputs=[one for one in run.inputs if one not in uploads]))


def _is_from(stored: StoredResult, identifiers: Collection[str]) -> bool:
    return as_identifier(stored.own_id or stored.result.student) in identifiers


def _subjects_of(book: Gradebook, learner: str, identifiers: Collection[str]) -> list[str]:
    """Return the exercises, and the whole assignments, in which a learner's work came under some identifiers."""
    results = book.all(values.RESULT, learner=learner)
    subjects = {key.subject for key, stored in results.items() if _is_from(stored, identifiers)}
    for one in read_definitions(book):
        graded = {key.subject for key in results}.intersection(one.subjects)
        if graded and graded <= subjects:
            subjects.update(one.subjects)
    return sorted(subjects)


def _before_merge(entries: list[MergedEntry], learner: str, other: str) -> Iterator[tuple[Kind[Any], Key, Any]]:
    """Yield the values that the two learners had before their merge."""
    for entry in entries:
        kind = _KINDS[entry.kind]
        for owner, text in ((other, entry.of_source), (learner, entry.of_target)):
            if text:
                yield kind, Key(entry.subject, owner, entry.item), kind.decoder.decode(text)


def require_no_later_marks(book: Gradebook, number: int) -> None:
    """Raise K8sLabError if a change gave a learner another ID, and work or points have come under that ID since.

    An undo of that change would leave those with the wrong row.
    """
    if not any(value is None for value in book.written_by(number, values.LEARNER).values()):
        return
    kinds: tuple[Kind[Any], ...] = values.RESULT, values.MARK
    written = {kind: book.written_by(number, kind) for kind in kinds}
    for learner in sorted(set(filter(None, book.written_by(number, values.ALIAS).values()))):
        for kind in kinds:
            keys = [key for key in book.all(kind, learner=learner) if key not in written[kind]]
            if max((book.versions(kind, key)[-1][0] for key in keys), default=0) > number:
                raise K8sLabError(
                    f"{learner} has got work or points since change {number}, so it cannot be undone. To end a merge, "
                    "press Separate on the learner's page"
                )
