"""`Placement`: a test of 20 minutes that marks the lessons of a track that the learner can skip."""

from __future__ import annotations

import math
from collections.abc import Iterator
from html import escape
from time import time  # noqa: TID251 (the test runs on the real clock, which never reaches a lab)
from typing import Any

from k8slab.course.lessons.path import CoursePath
from k8slab.course.lessons.short_tasks import ShortTask
from k8slab.course.records.results import Records
from k8slab.course.review.items import TaskVariant, review_items
from k8slab.course.review.schedule import DueItem
from k8slab.course.review.session import Review, button, html, result_list
from k8slab.course.structure.syllabus import LessonEntry
from k8slab.course.structure.tracks import PLACEMENT_MINUTES
from k8slab.i18n import _, ngettext


class Placement(Review):
    """The placement test. It asks the review items of the track's open lessons until the time is up.

    A lesson can be skipped if the first answer to each of its items is right. A lesson without a short task is left
    out, because a prediction can be guessed. Each result is recorded at once, and earns no points.
    """

    def __init__(self) -> None:
        self._deadline = 0.0
        #: Whether the learner can skip each lesson that this attempt has tested.
        self._results: dict[LessonEntry, bool] = {}
        self._first: list[DueItem] = []
        super().__init__()

    def _open(self) -> None:
        """Stay on the introduction, because the clock must start only when the learner is ready."""

    def _has_items(self) -> bool:
        return bool(self._first)

    def _open_lessons(self) -> Iterator[list[DueItem]]:
        """Yield the items of each open lesson, tasks first. Lessons that no earlier attempt reached come first."""
        overview, tested = CoursePath(self._root, self._root), Records(self._root).read("placement")
        if overview.chosen is None:
            return
        done = overview.chosen.skipped | {one.name for one in overview.finished()}
        for lesson in sorted(overview.chosen.lessons, key=lambda one: one.name in tested):
            items = {} if lesson.name in done else review_items(lesson.support)
            if tasks := {name: item for name, item in items.items() if isinstance(item, ShortTask)}:
                yield [DueItem(f"{lesson.name}/{name}", lesson, item) for name, item in {**tasks, **items}.items()]

    def _show_overview(self) -> None:
        # Lessons are read one at a time, because reading all of them takes long in a browser.
        self._lessons = self._open_lessons()
        self._first, parts = next(self._lessons, []), []
        if self._deadline:
            count = sum(self._results.values())
            text = ngettext("You can skip {count} lesson.", "You can skip {count} lessons.", count).format(count=count)
            labels = {True: _("You can skip this lesson."), False: _("This lesson stays in your track.")}
            rows = [(passed, lesson.title, labels[passed]) for lesson, passed in self._results.items()]
            parts.append(result_list(f"{_('The test has ended.')} {text}", rows))
        if self._first:
            label = _("Test the remaining lessons") if self._deadline else _("Start the test")
            parts.append(button(label, lambda: self._start(self._first), not self._deadline))
        else:
            parts.append(html(escape(_("There are no lessons to test. Choose your goal on the home page."))))
        self.panel.children = parts

    def _start(self, due: list[DueItem]) -> None:
        self._round, self._verdicts, self._results = due, {}, {}
        self._deadline = time() + PLACEMENT_MINUTES * 60
        self._draw = str(self._deadline)
        self._show_item(0)

    def _show_item(self, index: int) -> None:
        if time() >= self._deadline:
            index = len(self._round)
        elif index == len(self._round) or self._round[index].lesson in self._results:
            self._round, index = next(self._lessons, []), 0
        super()._show_item(index)

    def _end(self) -> None:
        super()._show_item(len(self._round))

    def _task(self, due: DueItem, variant: TaskVariant, onward: Any) -> list[Any]:
        # The lab's diagnosis would give the answer away.
        variant.lab.hints_enabled = False
        return super()._task(due, variant, onward)

    def _place(self, index: int) -> str:
        minutes = math.ceil((self._deadline - time()) / 60)
        return _("Lesson {title} · {minutes} min left").format(title=self._round[index].lesson.title, minutes=minutes)

    def _footer(self) -> list[Any]:
        return [button(_("End the test"), self._end)]

    def _note(self, due: DueItem, correct: bool) -> str:
        """Record the first answer to an item, and return a sentence that says what it means for its lesson."""
        if due in self._round and due.name not in self._verdicts:
            if time() > self._deadline:
                return _("The time is up, so this answer does not count.")
            self._verdicts[due.name] = correct, 0
            if not correct or all(one.name in self._verdicts for one in self._round):
                self._results[due.lesson] = correct
                Records(self._root).write(f"placement/{due.lesson.name}", {"passed": correct})
        if due.lesson not in self._results:
            return _("The next item is from the same lesson.")
        return _("You can skip this lesson.") if self._results[due.lesson] else _("This lesson stays in your track.")
