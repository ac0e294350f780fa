"""The counts of a lecture's live view: the step of each learner, and their answers to predictions.

Reports are kept in memory only. A learner has one step, and one answer for each question of the course, so reports
cannot make the service grow without limit.
"""

from __future__ import annotations

import time
from base64 import b64encode
from collections import Counter
from collections.abc import Callable, Collection
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from k8slab.base import storage
from k8slab.base.hub_client.protocol import AnswerReport, StepReport
from k8slab.widgets.frontend_bundles import bundle

#: The seconds for which a report counts. An open lesson repeats its step every minute.
STEP_SECONDS, ANSWER_SECONDS = 15 * 60, 3 * 3600


class _Step(NamedTuple):
    report: StepReport
    time: float


class _Answer(NamedTuple):
    report: AnswerReport
    time: float


class Counts(NamedTuple):
    """The live view of one lesson. It has no logins.

    ``steps`` has the number of learners at each step, and ``answers`` the number for each choice of each question.
    The question that the class has reached last comes last.
    """

    steps: list[int]
    answers: dict[str, Counter[int]]


class Section(NamedTuple):
    """Consecutive steps that have the same title. ``counts`` has the number of learners by the step's number."""

    title: str
    counts: dict[int, int]


def sections(titles: list[str], counts: list[int]) -> list[Section]:
    """Group the numbers of learners at each step by the steps' titles."""
    if not counts:
        counts = [0] * len(titles)
    elif len(counts) != len(titles):
        # Most learners have another version of the lesson than the hub, so its titles would be at the wrong steps.
        titles = [""] * len(counts)
    found: list[Section] = []
    for number, (title, count) in enumerate(zip(titles, counts, strict=True), 1):
        if not found or found[-1].title != title:
            found.append(Section(title, {}))
        found[-1].counts[number] = count
    return found


@cache
def page_script(name: str) -> tuple[str, str]:
    """Return the script of a page, and the Content Security Policy directives that allow it."""
    script = bundle(name)
    digest = b64encode(sha256(script.encode()).digest()).decode()
    return script, f"script-src 'sha256-{digest}'; connect-src 'self'"


class LiveReports:
    """The latest reports of all learners. ``switch`` is the file that remembers whether the live view is on."""

    def __init__(self, switch: Path, clock: Callable[[], float] = time.monotonic) -> None:
        self._switch, self._clock = switch, clock
        self.is_on = not switch.exists() or switch.read_bytes().strip() == b"on"
        self._steps: dict[str, _Step] = {}
        self._answers: dict[tuple[str, str, str], _Answer] = {}

    def turn(self, is_on: bool) -> None:
        """Turn the live view on or off, and forget all reports. Raises OSError."""
        storage.write(self._switch, "on\n" if is_on else "off\n")
        self.is_on = is_on
        self._steps.clear()
        self._answers.clear()

    def note_step(self, login: str, report: StepReport) -> None:
        """Replace a learner's step."""
        if self.is_on:
            self._steps[login] = _Step(report, self._clock())

    def note_answer(self, login: str, report: AnswerReport) -> None:
        """Replace a learner's answer to a question, unless they have already seen the right one."""
        key, now = (login, report.lesson, report.question), self._clock()
        earlier = self._answers.get(key)
        if self.is_on and not (earlier and earlier.report.is_final and now - earlier.time < ANSWER_SECONDS):
            self._answers[key] = _Answer(report, now)

    def lessons(self, ignored: Collection[str] = ()) -> dict[str, int]:
        """Return the lessons that have reports, with their numbers of learners, the largest first."""
        steps, answers = self._current(ignored)
        present = Counter(one.lesson for one in steps)
        return dict(present.most_common()) | {one.lesson: 0 for one in answers if one.lesson not in present}

    def counts(self, lesson: str, ignored: Collection[str] = ()) -> Counts:
        """Return the counts of a lesson, without the reports of the ``ignored`` logins."""
        steps, answers = self._current(ignored)
        steps = [one for one in steps if one.lesson == lesson]
        # A learner who has added cells has more steps, so the most common number of steps is shown.
        total = Counter(one.steps for one in steps).most_common(1)[0][0] if steps else 0
        reached = Counter(min(max(one.step, 1), total) for one in steps)
        choices: dict[str, Counter[int]] = {}
        for one in answers:
            if one.lesson == lesson:
                choices.setdefault(one.question, Counter())[one.choice] += 1
        return Counts([reached[number] for number in range(1, total + 1)], choices)

    def _current(self, ignored: Collection[str]) -> tuple[list[StepReport], list[AnswerReport]]:
        """Forget the reports that have expired, and return the others in the order of their first arrival."""
        now = self._clock()
        self._steps = {key: one for key, one in self._steps.items() if now - one.time < STEP_SECONDS}
        self._answers = {key: one for key, one in self._answers.items() if now - one.time < ANSWER_SECONDS}
        steps = [one.report for login, one in self._steps.items() if login not in ignored]
        return steps, [one.report for key, one in self._answers.items() if key[0] not in ignored]
