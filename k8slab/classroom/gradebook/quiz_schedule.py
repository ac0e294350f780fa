"""The times at which the questions of a supervised quiz are made, so that no learner waits for them."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from k8slab.classroom.gradebook.jobs import QuestionRequest
from k8slab.classroom.gradebook.runner import Runner
from k8slab.classroom.grader.model.quiz import SUPERVISED
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.record.quiz_attempts import Quiz, open_quizzes
from k8slab.classroom.grader.record.standings import Standings, read_learners

#: The time before a quiz opens at which its questions are made again for the newest hand-ins.
LEAD_TIME = timedelta(hours=1)


def make_questions(book: Gradebook, runner: Runner, quiz: Quiz, enrolled: Iterable[str], author: str) -> None:
    """Queue the grading of new hand-ins, and then the questions of each learner who lacks current ones."""
    standings = Standings(book, quiz.definition, read_learners(book, enrolled))
    everyone = standings.all()
    if any(part.needs_grading for one in everyone for part in one.parts):
        runner.start(book, quiz.name, author)
    request = QuestionRequest(SUPERVISED, learners=tuple(one.learner for one in everyone))
    runner.start(book, quiz.name, author, questions=request)


def make_due_questions(book: Gradebook, runner: Runner, enrolled: Iterable[str], now: datetime) -> None:
    """Have the questions made once for each quiz that opens soon."""
    for quiz in open_quizzes(book):
        note, opens = f"questions for the quiz {quiz.name}", quiz.settings.opens.isoformat()
        if quiz.settings.opens - LEAD_TIME <= now and not quiz.is_too_late(now) and book.note(note) != opens:
            make_questions(book, runner, quiz, enrolled, "the hub")
            book.set_note(note, opens)
