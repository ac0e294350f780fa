"""`Placement`: a test of 20 minutes that marks the lessons of a track that the learner can skip."""

from __future__ import annotations

import json
import math
from contextlib import suppress
from html import escape
from time import time  # noqa: TID251 (the test runs on the real clock, which never reaches a lab)
from typing import Any

from k8slab.base.i18n import _, ngettext
from k8slab.course.lessons.path import CoursePath
from k8slab.course.lessons.short_tasks import ShortTask
from k8slab.course.records.progress import FOLDER
from k8slab.course.records.results import Records
from k8slab.course.review.items import TaskVariant, review_items
from k8slab.course.review.schedule import DueItem
from k8slab.course.review.session import ResultRow, Review, button, html, result_list
from k8slab.course.review.stored_placement import StoredPlacement
from k8slab.course_files.syllabus import OUTLINE, Entry, LessonEntry
from k8slab.course_files.tracks import PLACEMENT_MINUTES
from k8slab.notebook.lab import Lab


class Placement(Review):
    """The placement test. It asks the review items of the track's lessons until the time is up.

    It covers only the lessons that the learner has neither finished nor skipped.

    A lesson can be skipped if the first answer to each of its items is right. A lesson without a short task is left
    out, because a prediction can be guessed. Each result is recorded at once, and earns no points.
    """

    def __init__(self) -> None:
        self._deadline = 0.0
        #: Whether the learner can skip each lesson that this attempt has tested.
        self._results: dict[Entry, bool] = {}
        #: The lessons that are still to be tested, each with the number of its items.
        self._waiting: list[tuple[LessonEntry, int]] = []
        super().__init__()

    def _open(self) -> None:
        """Continue the stored attempt, or show its result. A new one starts only when the learner is ready."""
        if self._deadline or self._chosen is None:
            return
        if (stored := StoredPlacement.read(self._root, self._chosen.track.name)) is None:
            return
        lessons = {one.name: one for one in self._chosen.lessons}
        self._results = {lessons[name]: passed for name, passed in stored.results.items() if name in lessons}
        self._verdicts = {name: (correct, 0) for name, correct in stored.verdicts.items()}
        self._deadline, self._draw = stored.deadline, str(stored.deadline)
        self._waiting = [one for one in self._waiting if one[0] not in self._results]
        self._round = self._next_round()
        self._show_item(self._first_unanswered())

    def _store_round(self) -> None:
        if self._chosen is not None:
            verdicts = {name: correct for name, (correct, _days) in self._verdicts.items()}
            results = {lesson.name: passed for lesson, passed in self._results.items()}
            StoredPlacement(self._chosen.track.name, self._deadline, verdicts, results).write(self._root)

    def _has_items(self) -> bool:
        return bool(self._waiting)

    def _open_lessons(self) -> list[tuple[LessonEntry, int]]:
        """Return each open lesson with the number of its items. Lessons that no earlier attempt reached come first."""
        overview, tested = CoursePath(self._root, self._root), Records(self._root).read("placement")
        if overview.chosen is None:
            return []
        self._chosen = overview.chosen
        done = overview.chosen.skipped | {one.name for one in overview.finished()}
        outlined, found = self._outlined_items(), []
        for lesson in sorted(overview.chosen.lessons, key=lambda one: one.name in tested):
            names = [] if lesson.name in done else outlined.get(lesson.name) or list(review_items(lesson.support))
            if any(name.startswith("task-") for name in names):
                found.append((lesson, len(names)))
        return found

    def _outlined_items(self) -> dict[str, list[str]]:
        """Return the names of each lesson's items from the outline. Reading all lessons takes long in a browser."""
        with suppress(OSError, ValueError, LookupError, TypeError):
            parts = json.loads((self._root / FOLDER / OUTLINE).read_bytes())["parts"]
            return {lesson["names"][0]: list(lesson["reviews"]) for part in parts for lesson in part["lessons"]}
        return {}

    def _next_round(self) -> list[DueItem]:
        """Return the items of the next waiting lesson, tasks first; none if no lesson is left."""
        while self._waiting:
            lesson, _count = self._waiting.pop(0)
            items = review_items(lesson.support)
            if tasks := {name: item for name, item in items.items() if isinstance(item, ShortTask)}:
                return [DueItem(f"{lesson.name}/{name}", lesson, item) for name, item in {**tasks, **items}.items()]
        return []

    def _items_left(self, in_round: int = 0) -> str:
        """Return the text for the number of items left. It is an upper limit, because a wrong answer ends a lesson."""
        count = in_round + sum(count for _lesson, count in self._waiting)
        return ngettext("{count} item left", "At most {count} items left", count).format(count=count)

    def _show_overview(self) -> None:
        self._waiting, parts = self._open_lessons(), []
        if self._deadline:
            count = sum(self._results.values())
            text = ngettext("You can skip {count} lesson.", "You can skip {count} lessons.", count).format(count=count)
            labels = {True: _("You can skip this lesson."), False: _("This lesson stays in your track.")}
            rows = [ResultRow(passed, self._title(lesson), labels[passed]) for lesson, passed in self._results.items()]
            parts.append(result_list(f"{_('The test has ended.')} {text}", rows))
        if self._waiting:
            label = _("Test the remaining lessons") if self._deadline else _("Start the test")
            parts.append(button(label, lambda: self._start(self._next_round()), not self._deadline))
            parts.append(html(escape(self._items_left())))
        else:
            parts.append(html(escape(_("There are no lessons to test. Choose your goal on the home page."))))
        self.panel.children = parts

    def _start(self, due: list[DueItem]) -> None:
        self._round, self._verdicts, self._results = due, {}, {}
        self._deadline = time() + PLACEMENT_MINUTES * 60
        self._draw = str(self._deadline)
        self._store_round()
        self._show_item(0)

    def _show_item(self, index: int) -> None:
        if time() >= self._deadline:
            index = len(self._round)
        elif index == len(self._round) or self._round[index].lesson in self._results:
            self._round, index = self._next_round(), 0
        super()._show_item(index)

    def _end(self) -> None:
        self._deadline = min(self._deadline, time())
        self._store_round()
        super()._show_item(len(self._round))

    def _task(self, due: DueItem, variant: TaskVariant, onward: Any) -> list[Any]:
        # The lab's diagnosis would give the answer away.
        variant.lab.hints_enabled = False
        return super()._task(due, variant, onward)

    def _what_next(self, due: DueItem, lab: Lab) -> list[Any]:
        # The test has a time limit, and only an item's own answer counts.
        return []

    def _place(self, index: int) -> str:
        minutes = math.ceil((self._deadline - time()) / 60)
        place = _("Lesson {title} · {minutes} min left").format(
            title=self._title(self._round[index].lesson), minutes=minutes
        )
        return f"{place} · {self._items_left(len(self._round) - index)}"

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
            self._store_round()
        if due.lesson not in self._results:
            return _("The next item is from the same lesson.")
        return _("You can skip this lesson.") if self._results[due.lesson] else _("This lesson stays in your track.")
