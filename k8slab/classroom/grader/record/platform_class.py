"""The class list of an LTI platform. Its members are found by their subject or their hub login, and by nothing else."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from k8slab.classroom.grader.intake.people import Person
from k8slab.classroom.grader.lms.identifiers import Identifier, IdKind
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.people import merged_ids


class Member(NamedTuple):
    """A row of a platform's class list. It needs an LTI subject and a hub login, and may have further identifiers."""

    identifiers: Sequence[Identifier]
    name: str = ""
    is_learner: bool = True
    is_active: bool = True

    def identifier(self, kind: IdKind) -> Identifier:
        """Return the member's identifier of a kind that every member has."""
        return next(one for one in self.identifiers if one.kind is kind)


def store_members(book: Gradebook, members: Iterable[Member], *, is_complete: bool = True) -> None:
    """Store a platform's members within a change. A new learner's ID is their hub login.

    A learner who is no longer active or no longer a learner is withdrawn, and so is one whom a complete list lacks.
    Only a change in the platform has that effect, so the instructor's own choice stays until the next one.
    """
    before = dict(book.all(values.MEMBER))
    owners = {key.item: key.learner for key in before}
    merged = merged_ids(book)
    after = dict.fromkeys(before, False) if is_complete else dict(before)
    for member in members:
        subject, login = member.identifier(IdKind.LTI_SUBJECT), member.identifier(IdKind.HUB_LOGIN).value
        item, is_enrolled = f"{subject.issuer} {subject.value}", member.is_learner and member.is_active
        learner = owners.get(item) or merged.get(login, login)
        if is_enrolled or book.get(values.LEARNER, Key(learner=learner)) is not None:
            _store_person(book, learner, member)
            after[Key("", learner, item)] = is_enrolled
    for key, is_enrolled in after.items():
        book.put(values.MEMBER, key, is_enrolled)
    # A merged learner has several subjects, and is enrolled if one of them is.
    enrolled = {key.learner for key, is_enrolled in after.items() if is_enrolled}
    known = {key.learner for key in before}
    left = known - {key.learner for key, is_enrolled in before.items() if is_enrolled}
    for learner in sorted({key.learner for key in after}):
        if (learner not in enrolled) != (learner in left):
            book.put(values.WITHDRAWN, Key(learner=learner), learner not in enrolled or None)


def _store_person(book: Gradebook, learner: str, member: Member) -> None:
    key = Key(learner=learner)
    person = book.get(values.PERSON, key) or Person()
    book.put(values.PERSON, key, person.with_identifiers(one for one in member.identifiers if one.value))
    book.put(values.LEARNER, key, clean(member.name) or book.get(values.LEARNER, key) or "")
