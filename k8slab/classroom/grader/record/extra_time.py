"""A learner's extra time in an assignment's exam or supervised quiz on a hub.

It is stored as an extension with an item of its own, so that it stays when the learner's deadline changes.
"""

from __future__ import annotations

from k8slab.classroom.grader.lms.terms import with_extra_time
from k8slab.classroom.grader.model.origin import Terms
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.values import Definition
from k8slab.errors import K8sLabError

ITEM = "extra time"
_MAX_MINUTES = 24 * 60


def extra_time(book: Gradebook, definition: Definition, learner: str) -> str:
    """Return a learner's extra time, such as "25%" or "30 min", or "". A group does not share it."""
    found = (book.get(values.EXTENSION, Key(subject, learner, ITEM)) for subject in definition.subjects)
    return next((terms.extra_time for terms in found if terms), "")


def set_extra_time(book: Gradebook, definition: Definition, learner: str, extra: str) -> None:
    """Set a learner's extra time within a change, or remove it with "". Raises K8sLabError."""
    if with_extra_time(60, extra) > 60 + _MAX_MINUTES:
        raise K8sLabError(f"the extra time {extra!r} is longer than a day: write it as `25%` or `30 min`")
    for subject in definition.subjects:
        terms = Terms(extra_time=extra) if extra and subject == definition.assignment.name else None
        book.put(values.EXTENSION, Key(subject, learner, ITEM), terms)
