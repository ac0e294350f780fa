"""The lists of learners that were dropped on the pages, and what they change in the class."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import NamedTuple

from k8slab.base import storage
from k8slab.classroom.gradebook.inputs import path_of
from k8slab.classroom.grader.intake.people import Matcher, addresses_of, mentions_of
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.record import excuses, merging, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.people import add_mentions, ids_in, read_people, remove_listed, with_entries
from k8slab.classroom.grader.record.tables import current_ids
from k8slab.errors import K8sLabError


class Update(NamedTuple):
    """What a list would change, each by ID with the name: who joins, who returns, and whom it does not have.

    ``renamed`` has the new IDs by the present ones, and ``addresses`` the new addresses of those who keep their ID.
    """

    joining: dict[str, str]
    returning: dict[str, str]
    absent: dict[str, str]
    renamed: dict[str, str]
    addresses: dict[str, list[str]]


def read_list(name: str, content: bytes) -> ClassList:
    """Return the learners in a file. Raises K8sLabError."""
    with storage.scratch_folder() as folder:
        storage.write(folder / name, content, sync=False)
        try:
            return ClassList([folder / name])
        except K8sLabError as error:
            raise K8sLabError(str(error).replace(str(folder / name), name)) from None


def stored_lists(book: Gradebook, subjects: list[str] | None = None) -> Iterator[tuple[Key, ClassList]]:
    """Yield the lists of some or all subjects that can still be read, oldest first."""
    for key, upload in sorted(book.all(values.UPLOAD, subjects).items(), key=lambda one: one[1].number):
        with suppress(K8sLabError, OSError):
            if upload.is_roster:
                yield key, read_list(key.item, path_of(book, upload).read_bytes())


def require_same_ids(book: Gradebook, listed: ClassList) -> None:
    """Raise K8sLabError if a list gives one learner's ID to another, who would then get their marks."""
    if problem := Matcher(read_people(book)).reassigned(mentions_of(listed.learners)):
        raise K8sLabError(problem)


def update_by(book: Gradebook, listed: ClassList) -> Update:
    """Return what a list would change as the class list."""
    people, withdrawn = read_people(book), book.learners(values.WITHDRAWN)
    matcher, ids = Matcher(people), ids_in(book, listed)
    mentions = mentions_of(listed.learners)
    matcher.add(mentions)
    known, addresses = {*ids, *withdrawn, *merging.empty_duplicates(book, matcher.people)}, {}
    for learner in (one for one in ids if one and one not in matcher.renamed):
        before, after = (addresses_of(each, learner) for each in (people, matcher.people))
        if before and after - before:
            addresses[learner] = sorted(after - before)
    return Update(
        {one.id: one.name for one, learner in zip(mentions, ids, strict=True) if not learner},
        {learner: people.names[learner] for learner in ids if learner in withdrawn},
        {learner: name for learner, name in people.names.items() if learner not in known},
        matcher.renamed,
        addresses,
    )


def enrol(book: Gradebook, listed: ClassList, *, may_join: bool) -> None:
    """Store a list's identifiers within a change. If they ``may_join``, its new people become learners."""
    mentions = mentions_of(listed.learners)
    # The list may have the ID that another release gives to a learner's repository.
    aliases = current_ids(book, None, [one.id for one in mentions])
    add_mentions(book, [mentions], lambda learner: may_join and learner not in aliases)
    merging.merge_empty_rows(book)


def remove_unlisted(book: Gradebook, learners: Iterable[str]) -> None:
    """Remove those of some learners whom only a removed list has added, and who have no entry, within a change."""
    if unused := set(learners) - with_entries(book) - {""}:
        remove_listed(book, unused - {learner for _, other in stored_lists(book) for learner in ids_in(book, other)})


def follow_excuses(book: Gradebook) -> None:
    """Give and end excuses as the stored lists say, within a change."""
    uploads = book.all(values.UPLOAD)
    sources = [excuses.Source(listed, uploads[key].number, key.subject) for key, listed in stored_lists(book)]
    excuses.follow_lists(book, sources)
