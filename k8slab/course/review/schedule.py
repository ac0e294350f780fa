"""The schedule of the review: the items that are due, and the date on which each comes back (FSRS)."""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from k8slab.base.i18n import _
from k8slab.course.lessons.path import CoursePath
from k8slab.course.lessons.questions import Question
from k8slab.course.lessons.short_tasks import ShortTask
from k8slab.course.records.missed_questions import MissedQuestions, card_name
from k8slab.course.records.results import Records
from k8slab.course.review.items import review_items
from k8slab.course.review.own_solution import MissedIdea
from k8slab.course_files.syllabus import Entry
from k8slab.errors import K8sLabError


class DueItem(NamedTuple):
    """A review item: its card's name, its lesson or exercise, and its definition."""

    name: str
    lesson: Entry
    item: Question | ShortTask | MissedIdea


class Schedule:
    """The review cards in a learner's copy of the course, as of the time `now`."""

    def __init__(self, root: Path, now: datetime) -> None:
        self._root, self._records, self.now = root, Records(root), now

    def items(self) -> list[DueItem]:
        """Return the items of the track's or the course's finished lessons, and the missed ideas of own solutions."""
        return [*self._lesson_items, *self._missed_ideas()]

    @cached_property
    def _path(self) -> CoursePath:
        return CoursePath(self._root, self._root)

    def _missed_ideas(self) -> list[DueItem]:
        items = []
        for step, solution in MissedQuestions(self._root).read().items():
            if entry := self._path.course.entry(step):
                items += [
                    DueItem(card_name(step, one), entry, MissedIdea(step, one, solution)) for one in solution.missed
                ]
        return items

    @cached_property
    def _lesson_items(self) -> list[DueItem]:
        return [
            DueItem(f"{lesson.name}/{name}", lesson, item)
            for lesson in self._path.finished()
            for name, item in review_items(lesson.support).items()
        ]

    def due(self) -> list[DueItem]:
        """Return the due items: first those last answered wrongly, then the longest overdue, then new ones."""
        cards, results = self._records.cards(), self._records.read("result")

        def order(one: DueItem) -> tuple[bool, bool, datetime]:
            if card := cards.get(one.name):
                return card.correct is not False, False, card.due
            return results.get(one.name, {}).get("first") is not False, True, self.now

        return sorted((one for one in self.items() if order(one)[2] <= self.now), key=order)

    def days_to_next(self) -> int | None:
        """Return the number of days until the next item is due, or None if no item is scheduled."""
        cards = self._records.cards()
        dates = [cards[one.name].due.astimezone(self.now.tzinfo).date() for one in self.items() if one.name in cards]
        return (min(dates) - self.now.date()).days if dates else None

    def note(self, name: str, correct: bool) -> int:
        """Record an answer, and return the number of days until the item comes back."""
        try:
            import fsrs
        except ImportError:
            raise K8sLabError(_("the review needs the package fsrs: pip install fsrs")) from None

        now, rating = self.now.astimezone(UTC), fsrs.Rating.Good if correct else fsrs.Rating.Again
        # Without learning steps, every interval is a whole number of days.
        scheduler = fsrs.Scheduler(learning_steps=(), relearning_steps=(), enable_fuzzing=False)
        try:
            stored = fsrs.Card.from_dict(self._records.cards()[name].state)  # type: ignore[arg-type]
            if stored.last_review is not None:
                # FSRS counts whole periods of 24 hours, but the interval must depend only on the dates.
                days = (self.now.date() - stored.last_review.astimezone(self.now.tzinfo).date()).days
                stored.last_review = now - timedelta(days=days)
            card, _log = scheduler.review_card(stored, rating, now)
            json.dumps(card.to_dict(), allow_nan=False)  # The home page cannot read a file with NaN in it.
        except Exception:
            # A missing or damaged card starts again as a new one. fsrs raises errors of many types for such a card.
            card, _log = scheduler.review_card(fsrs.Card(card_id=0), rating, now)
        # An item is due from midnight, so that the time of day of a review does not matter.
        due = card.due.astimezone(self.now.tzinfo).replace(hour=0, minute=0, second=0, microsecond=0)
        self._records.note_card(name, dict(card.to_dict()), due, correct)
        return (due.date() - self.now.date()).days
