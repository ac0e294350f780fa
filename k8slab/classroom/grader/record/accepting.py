"""**Accept**: the one step with which a person lets a withheld mark stand, on a page or with a command."""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.classroom.grader.record import proposals, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.standings import Standing


def accept(book: Gradebook, assignment: str, everyone: Iterable[Standing]) -> None:
    """Settle those concerns of some learners that need no other mark, within a change. Raises K8sLabError."""
    guesses = {}
    for one in everyone:
        key = Key(assignment, one.learner)
        accepted = list(book.get(values.ACCEPTED, key) or ())
        for concern in one.concerns:
            if concern.guess:
                guesses[concern.id] = concern.guess
            elif concern.id:
                accepted.append(concern.id)
        book.put(values.ACCEPTED, key, accepted or None)
    for guess in guesses.values():
        proposals.answer(book, guess, is_right=True)
