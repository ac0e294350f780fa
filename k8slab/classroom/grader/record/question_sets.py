"""The questions about each hand-in, with their replies and verdicts, for oral checks and supervised quizzes.

Only instructors' pages may show a key. Feedback and exports never read these values.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import zip_longest
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from k8slab.classroom.grader.model.quiz import Purpose, Scene
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.result_details import read_details
from k8slab.classroom.grader.record.values import QUESTIONS, QuestionSet
from k8slab.classroom.grader.run.graded_batch import Files, StoredResult
from k8slab.errors import K8sLabError
from k8slab.explain.quiz.model import Item, Reply


class MissedIdea(NamedTuple):
    """An idea, the number of learners who missed a question about it, and the number who were asked one."""

    title: str
    missed: int
    asked: int


def read_set(book: Gradebook, exercise: str, learner: str, purpose: Purpose) -> QuestionSet | None:
    """Return a learner's questions about an exercise, or None."""
    return book.get(QUESTIONS, Key(exercise, learner, purpose))


def read_items(book: Gradebook, found: QuestionSet) -> list[Item]:
    """Return the questions of a set with their keys."""
    return msgspec.json.decode(book.file(found.items), type=list[Item])


def new_set(book: Gradebook, items: Sequence[Item], **fields: Any) -> QuestionSet:
    """Store some questions in a file, and return their set with further ``fields``."""
    return QuestionSet(_add_file(book, items), [item.key.idea for item in items], **fields)


def store(book: Gradebook, key: Key, items: Sequence[Item], **fields: Any) -> None:
    """Store a learner's questions within a change. The key's item is the purpose."""
    book.put(QUESTIONS, key, new_set(book, items, **fields))


def put_replies(book: Gradebook, key: Key, replies: Sequence[Reply | None], *, is_final: bool) -> QuestionSet:
    """Store replies within a change, and with ``is_final`` whether each is right. Raises K8sLabError."""
    if (found := book.get(QUESTIONS, key)) is None:
        raise K8sLabError(f"{key.learner} has no questions about {key.subject}: make them first")
    pairs = list(zip_longest(read_items(book, found), replies[: len(found.ideas)]))
    verdicts: list[bool | None] = [item.key.accepts(reply) for item, reply in pairs] if is_final else []
    found = replace(found, replies=[reply for _, reply in pairs], verdicts=verdicts)
    book.put(QUESTIONS, key, found)
    return found


def work_of(stored: StoredResult | None) -> str:
    """Return what identifies a hand-in."""
    return (stored.files_sha256 or stored.result.submission_sha256) if stored else ""


def is_outdated(book: Gradebook, found: QuestionSet, stored: StoredResult | None) -> bool:
    """Return whether the work that counts is not the one for which a set was made."""
    if found.work != work_of(stored):
        return True
    # A decision can make the same files usable.
    return bool(stored and not found.evidence and read_details(book, stored.details).evidence)


def spare_set(book: Gradebook, exercise: str) -> QuestionSet | None:
    """Return questions about the reference solution, for a learner who comes to a supervised quiz without any."""
    text = book.note(f"spare questions {exercise}")
    return QUESTIONS.decoder.decode(text) if text else None


def put_spare_set(book: Gradebook, exercise: str, found: QuestionSet) -> None:
    """Store what `spare_set` returns."""
    book.set_note(f"spare questions {exercise}", msgspec.json.encode(found).decode())


def has_scenes(book: Gradebook, found: QuestionSet) -> bool:
    """Return whether the scenes of a set have been made."""
    return bool(book.note(f"scenes {found.items}"))


def read_scenes(book: Gradebook, found: QuestionSet) -> list[Scene]:
    """Return a scene for each question, or none if they have not been made. A scene that failed has no steps."""
    digest = book.note(f"scenes {found.items}")
    return msgspec.json.decode(book.file(digest), type=list[Scene]) if digest else []


def put_scenes(book: Gradebook, found: QuestionSet, scenes: Sequence[Scene]) -> None:
    """Store the scenes of a set. They have no history, so they never conflict with a marker's open page."""
    book.set_note(f"scenes {found.items}", _add_file(book, scenes))


def missed_ideas(book: Gradebook, exercises: Iterable[str], learners: Iterable[str]) -> list[MissedIdea]:
    """Return the ideas of all marked questions of some learners, the one that most of them missed first."""
    asked: dict[str, set[str]] = defaultdict(set)
    missed: dict[str, set[str]] = defaultdict(set)
    counted = set(learners)
    for key, found in book.all(QUESTIONS, exercises).items():
        for idea, is_right in zip(found.ideas, found.verdicts, strict=False):
            if key.learner in counted and is_right is not None:
                asked[idea].add(key.learner)
                if not is_right:
                    missed[idea].add(key.learner)
    ideas = [MissedIdea(idea, len(missed[idea]), len(some)) for idea, some in asked.items()]
    return sorted(ideas, key=lambda one: (-one.missed, one.asked, one.title))


def _add_file(book: Gradebook, value: object) -> str:
    files = Files()
    digest = files.add(msgspec.json.encode(value))
    book.add_files(files)
    return digest
