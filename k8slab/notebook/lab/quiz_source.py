"""The source of `Lab.quiz`'s questions, and the validation of its arguments."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, SupportsIndex

from k8slab.notebook.lab.desired_state import Start, declared_on
from k8slab.notebook.lab.naming import CommandError
from k8slab.notebook.lab.quiz.questions import Question, ask

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

#: Each question keeps a copy of the lab.
MAX_COUNT = 50


def checked_numbers(count: object, seed: object) -> tuple[int, int]:
    """Return a quiz's count and seed as plain integers. Raises CommandError."""
    if isinstance(count, bool) or not isinstance(count, SupportsIndex) or not 1 <= int(count) <= MAX_COUNT:
        raise CommandError(f"count must be a whole number from 1 to {MAX_COUNT}, not {count!r}")
    if isinstance(seed, bool) or not isinstance(seed, SupportsIndex):
        raise CommandError(f"seed must be a whole number, such as 7, not {seed!r}")
    return int(count), int(seed)


def questions_about(lab: Lab, count: int, seed: int) -> Iterator[Question]:
    """Return the questions about a lab as it is now. The caller holds its lock."""
    return ask(lab, count, seed) if declared_on(lab, (), Start()) else _refusal()


def _refusal() -> Iterator[Question]:
    """Raise at the first question, so that the quiz is empty and shows the reason."""
    yield from ()
    raise CommandError("You have no objects in this lab to ask about. Create some, such as a Deployment, first.")
