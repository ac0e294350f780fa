"""The attempts at an assignment's supervised quiz: their questions, their replies and their end.

Every function takes the time from its caller, which is the hub's clock. The quiz closes when nobody can begin any more
and no attempt is running, so extra time is never cut short.
"""

from __future__ import annotations

import math
from datetime import datetime, timedelta
from typing import NamedTuple

from msgspec.structs import replace

from k8slab.classroom.grader.lms.terms import with_extra_time
from k8slab.classroom.grader.model.quiz import SUPERVISED
from k8slab.classroom.grader.record import question_sets, values
from k8slab.classroom.grader.record.database import Gradebook, Key
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.extra_time import extra_time
from k8slab.classroom.grader.record.values import Definition, QuestionSet, QuizAttempt, SupervisedQuiz
from k8slab.explain.quiz.model import Item, Reply

#: The author of the changes that the clock causes.
_HUB = "the hub"


class Asked(NamedTuple):
    """A question of an attempt, with its exercise, its position in that exercise's set, and the learner's reply."""

    exercise: str
    position: int
    item: Item
    reply: Reply | None


class Quiz:
    """An assignment's quiz. The methods that write must be called within a change."""

    def __init__(self, book: Gradebook, definition: Definition, settings: SupervisedQuiz) -> None:
        self._book, self.definition, self.settings = book, definition, settings
        self.name, self.title = definition.assignment.name, definition.assignment.title

    def attempt(self, learner: str) -> QuizAttempt | None:
        """Return a learner's attempt, or None."""
        return self._book.get(values.QUIZ_ATTEMPT, Key(self.name, learner))

    def minutes(self, learner: str) -> int:
        """Return a learner's time limit, with their extra time."""
        return math.ceil(with_extra_time(self.settings.minutes, extra_time(self._book, self.definition, learner)))

    def end(self, learner: str, attempt: QuizAttempt) -> datetime:
        """Return when an attempt has ended, or when its time is up."""
        return attempt.ended or attempt.began + timedelta(minutes=self.minutes(learner))

    def is_running(self, learner: str, now: datetime) -> bool:
        """Return whether a learner can reply."""
        attempt = self.attempt(learner)
        return attempt is not None and attempt.ended is None and now < self.end(learner, attempt)

    def is_too_late(self, now: datetime) -> bool:
        """Return whether the time in which learners can begin is over."""
        return self.settings.is_closed or now >= self.settings.last_start

    def question_sets(self, learner: str) -> dict[str, QuestionSet]:
        """Return the questions that a learner would get by exercise, or nothing if an exercise has none made yet."""
        found = {}
        for exercise in self.definition.assignment.weights:
            own = question_sets.read_set(self._book, exercise, learner, SUPERVISED)
            chosen = own if own and own.ideas else question_sets.spare_set(self._book, exercise) or own
            if chosen is None:
                return {}
            if chosen.ideas:
                found[exercise] = chosen
        return found

    def begin(self, learner: str, sets: dict[str, QuestionSet], now: datetime) -> None:
        """Begin a learner's attempt with their `question_sets`, which no later hand-in replaces."""
        for exercise, found in sets.items():
            self._book.put(values.QUESTIONS, key := Key(exercise, learner, SUPERVISED), found)
            question_sets.put_replies(self._book, key, [], is_final=False)
        asked = sum(len(found.ideas) for found in sets.values())
        self._book.put(values.QUIZ_ATTEMPT, Key(self.name, learner), QuizAttempt(now, list(sets), asked))

    def questions(self, learner: str) -> list[Asked]:
        """Return the questions of a learner's attempt with their keys, or none before it has begun."""
        asked, attempt = [], self.attempt(learner)
        for exercise in attempt.exercises if attempt else ():
            if found := question_sets.read_set(self._book, exercise, learner, SUPERVISED):
                pairs = zip(question_sets.read_items(self._book, found), found.replies, strict=False)
                asked += [Asked(exercise, position, *pair) for position, pair in enumerate(pairs)]
        return asked

    def put_reply(self, learner: str, question: Asked, reply: Reply | None) -> None:
        """Replace the reply to one question."""
        replies = [one.reply for one in self.questions(learner) if one.exercise == question.exercise]
        replies[question.position] = reply
        question_sets.put_replies(self._book, Key(question.exercise, learner, SUPERVISED), replies, is_final=False)

    def finish(self, learner: str, now: datetime) -> None:
        """End a learner's attempt, and mark its replies."""
        attempt, asked = self.attempt(learner), self.questions(learner)
        if attempt is None or attempt.ended:
            return
        for exercise in dict.fromkeys(one.exercise for one in asked):
            replies = [one.reply for one in asked if one.exercise == exercise]
            question_sets.put_replies(self._book, Key(exercise, learner, SUPERVISED), replies, is_final=True)
        answered = sum(one.reply is not None for one in asked)
        right = sum(one.item.key.accepts(one.reply) for one in asked)
        ended = replace(attempt, ended=min(now, self.end(learner, attempt)), answered=answered, right=right)
        self._book.put(values.QUIZ_ATTEMPT, Key(self.name, learner), ended)

    def finish_expired(self, now: datetime) -> None:
        """End the attempts whose time is up."""
        for key in self._book.all(values.QUIZ_ATTEMPT, [self.name]):
            if not self.is_running(key.learner, now):
                self.finish(key.learner, now)


def read_quiz(book: Gradebook, name: str) -> Quiz | None:
    """Return the quiz of an assignment, or None."""
    if (settings := book.get(values.QUIZ, Key(name))) is None:
        return None
    definition = next((one for one in read_definitions(book, [name]) if one.assignment.name == name), None)
    return Quiz(book, definition, settings) if definition else None


def open_quizzes(book: Gradebook) -> list[Quiz]:
    """Return the quizzes that have not closed."""
    names = [key.subject for key, settings in book.all(values.QUIZ).items() if not settings.is_closed]
    return [quiz for name in names if (quiz := read_quiz(book, name))]


def close_if_over(book: Gradebook, quiz: Quiz, now: datetime) -> None:
    """Close a quiz whose time is over for all learners. Marks depend on that stored fact, and not on a clock."""
    if quiz.settings.is_closed or not quiz.is_too_late(now):
        return
    with book.change(_HUB, f"Closed the supervised quiz of {quiz.title}", is_fixed=True):
        # An instructor may have changed the times while this change waited for its lock.
        if book.get(values.QUIZ, Key(quiz.name)) != quiz.settings:
            return
        learners = [key.learner for key in book.all(values.QUIZ_ATTEMPT, [quiz.name])]
        if any(quiz.is_running(learner, now) for learner in learners):
            return
        quiz.finish_expired(now)
        quiz.settings = replace(quiz.settings, is_closed=True)
        book.put(values.QUIZ, Key(quiz.name), quiz.settings)
