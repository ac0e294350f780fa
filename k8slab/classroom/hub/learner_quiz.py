"""What a learner may do and see in a supervised quiz.

`LearnerQuiz.sheet` is the only way from the stored questions to a learner. It has no question before their attempt has
begun, and no key before the quiz has closed and their mark is published.
"""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple

from k8slab.base.hub_client.protocol import QuizPhase, Refused
from k8slab.base.i18n import N_
from k8slab.classroom.grader.intake.access import Access
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.people import merged_ids
from k8slab.classroom.grader.record.quiz_attempts import Quiz, read_quiz
from k8slab.classroom.hub.admission import Admission
from k8slab.explain.quiz import model
from k8slab.explain.views.quiz.replies import parse_reply

_NO_QUIZ = N_("This assignment has no supervised quiz.")
_TOO_LATE = N_("The time to begin this quiz is over.")
_NO_QUESTIONS = N_("Your questions are not ready, so your time has not started. Tell your instructor.")
_NOT_RUNNING = N_("This answer was not saved, because your attempt is not running.")
_INVALID = N_("This answer was not saved, because the question has no such answer.")


class Shown(NamedTuple):
    """A question as a learner sees it."""

    prompt: model.Prompt
    reply: model.Reply | None
    key: model.Key | None


class Sheet(NamedTuple):
    """All that a learner's page shows. ``answered`` is None if they have no attempt."""

    title: str
    phase: QuizPhase
    opens: datetime
    zone: str
    minutes: int
    points: float
    seconds_left: float
    answered: int | None
    questions: list[Shown]


def phase_of(book: Gradebook, quiz: Quiz, learner: str, now: datetime) -> QuizPhase:
    """Return how far a quiz is for a learner."""
    if quiz.attempt(learner) is None:
        if quiz.is_too_late(now):
            return "over"
        return "open" if quiz.settings.opens <= now else "upcoming"
    if quiz.is_running(learner, now):
        return "running"
    published = book.get(values.PUBLISHED, Key(quiz.name, learner))
    # A mark from before the quiz does not count, so the instructor can still open the quiz again for absent learners.
    has_mark = published is not None and published.has_quiz
    return "published" if quiz.settings.is_closed and has_mark else "over"


class LearnerQuiz:
    """One learner's request in the quiz of the assignment ``name``, at the hub's time ``now``. Raises Refused."""

    def __init__(self, book: Gradebook, name: str, login: str, now: datetime) -> None:
        if (quiz := read_quiz(book, name)) is None:
            raise Refused(404, _NO_QUIZ)
        self._book, self._quiz, self._login, self._now = book, quiz, login, now
        self._learner = merged_ids(book).get(login, login)

    def begin(self, admission: Admission, code: str) -> None:
        """Begin the learner's attempt, unless they have one. Raises Refused."""
        quiz, learner = self._quiz, self._learner
        with self._book.change(self._login, f"Began the supervised quiz of {quiz.title}", is_fixed=True):
            if quiz.attempt(learner):
                return
            # The quiz may have closed while this change waited for its lock.
            quiz.settings = self._book.get(values.QUIZ, Key(quiz.name)) or quiz.settings
            if quiz.is_too_late(self._now):
                raise Refused(403, _TOO_LATE)
            admission.require(Access(quiz.settings.opens, quiz.settings.code), self._login, code, self._now)
            if not (sets := quiz.question_sets(learner)):
                raise Refused(409, _NO_QUESTIONS)
            quiz.begin(learner, sets, self._now)

    def reply(self, number: str, text: str) -> None:
        """Store the reply to the question with a number from 1, or remove it with "". Raises Refused."""
        quiz, learner = self._quiz, self._learner
        with self._book.change(self._login, f"Answered a question in the quiz of {quiz.title}", is_fixed=True):
            if not quiz.is_running(learner, self._now):
                raise Refused(409, _NOT_RUNNING)
            question = {str(at): one for at, one in enumerate(quiz.questions(learner), 1)}.get(number)
            reply = parse_reply(question.item.prompt, text) if question else None
            if question is None or (text and reply is None):
                raise Refused(400, _INVALID)
            quiz.put_reply(learner, question, reply)

    def finish(self) -> None:
        """End the learner's attempt, if they have one."""
        with self._book.change(self._login, f"Finished the supervised quiz of {self._quiz.title}", is_fixed=True):
            self._quiz.finish(self._learner, self._now)

    def sheet(self) -> Sheet:
        """Return what the learner may see now."""
        quiz, learner = self._quiz, self._learner
        phase, attempt = phase_of(self._book, quiz, learner, self._now), quiz.attempt(learner)
        asked = quiz.questions(learner)
        shown = [Shown(one.item.prompt, one.reply, one.item.key if phase == "published" else None) for one in asked]
        return Sheet(
            title=quiz.title,
            phase=phase,
            opens=quiz.settings.opens,
            zone=quiz.settings.zone,
            minutes=quiz.minutes(learner),
            points=quiz.settings.points,
            seconds_left=(quiz.end(learner, attempt) - self._now).total_seconds() if attempt else 0,
            answered=sum(one.reply is not None for one in asked) if attempt else None,
            # A learner who has left the room must not show the questions to those who begin later.
            questions=shown if phase in ("running", "published") else [],
        )
