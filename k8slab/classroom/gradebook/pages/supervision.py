"""Supervised work on a hub: an assignment's quiz, who has begun it or its exam, and extra time."""

from __future__ import annotations

from collections import Counter
from datetime import UTC, datetime
from typing import NamedTuple

from k8slab.classroom.gradebook import quiz_schedule
from k8slab.classroom.gradebook.pages.settings import read_time, read_zone, time_zones
from k8slab.classroom.gradebook.rendering import points
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.intake.access import checked_code
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.record import question_sets, values
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.extra_time import extra_time, set_extra_time
from k8slab.classroom.grader.record.manual_points import read_points
from k8slab.classroom.grader.record.quiz_attempts import Quiz, read_quiz
from k8slab.classroom.grader.record.standings import Standing
from k8slab.classroom.grader.record.values import QuestionSet, QuizAttempt, SupervisedQuiz
from k8slab.errors import K8sLabError

PAGE = "supervision"
MAX_MINUTES = 600
#: The states of an attempt.
NOT_BEGUN, RUNNING, FINISHED = "not begun", "running", "finished"
#: What a learner's questions are about.
OWN, PARTLY, REFERENCE, NONE = "own work", "partly the reference solution", "the reference solution", "no questions"


class Row(NamedTuple):
    """A learner's line on the page. ``reason`` says why questions are about the reference solution."""

    standing: Standing
    extra_time: str
    exam_opened: datetime | None
    questions: str = NONE
    reason: str = ""
    has_newer_work: bool = False
    state: str = NOT_BEGUN
    attempt: QuizAttempt | None = None
    end: datetime | None = None


def show(request: Request) -> Response:
    """Show the settings, and each learner's state."""
    _require_hub(request)
    standings, now = request.standings, datetime.now(UTC)
    quiz, restricted = read_quiz(request.book, standings.assignment.name), request.site.course.restricted_exercises()
    rows = [_row(request, quiz, one, now) for one in standings.all()]
    zone = quiz.settings.zone if quiz else standings.late.zone if standings.late else ""
    return request.show(
        "supervision",
        quiz=quiz.settings if quiz else None,
        exam=next((restricted[name] for name in standings.outlines if name in restricted), None),
        rows=rows,
        now=now,
        states=Counter(one.state for one in rows),
        not_ready=sum(one.questions == NONE or one.has_newer_work for one in rows if one.state == NOT_BEGUN),
        clock=Rule(now, zone=zone),
        zones=time_zones(),
    )


def _row(request: Request, quiz: Quiz | None, one: Standing, now: datetime) -> Row:
    book, learner = request.book, one.learner
    opened = book.get(values.EXAM_OPENED, Key(one.parts[0].exercise, learner))
    row = Row(one, extra_time(book, request.standings.definition, learner), opened)
    if quiz is None:
        return row
    sets = quiz.question_sets(learner)
    reason = next((found.fallback for found in sets.values() if found.fallback), "")
    has_newer_work = any(
        part.needs_grading or question_sets.is_outdated(book, sets[part.exercise], part.stored)
        for part in one.parts
        if part.exercise in sets
    )
    row = row._replace(questions=_subject(sets), reason=reason, has_newer_work=has_newer_work)
    if attempt := quiz.attempt(learner):
        state = RUNNING if quiz.is_running(learner, now) else FINISHED
        row = row._replace(state=state, attempt=attempt, end=quiz.end(learner, attempt))
    return row


def _subject(sets: dict[str, QuestionSet]) -> str:
    """Return what a learner's questions are about."""
    if not sets:
        return NONE
    borrowed = sum(len(found.borrowed) for found in sets.values())
    if borrowed == sum(len(found.ideas) for found in sets.values()):
        return REFERENCE
    return PARTLY if borrowed else OWN


def save(request: Request) -> Response:
    """Add or change the quiz, and have its questions made."""
    _require_hub(request)
    if not request.site.course.has_checks:
        raise K8sLabError("the questions need the hidden checks: run `k8slab hub` again with `--with-checks`")
    assignment, settings, now = request.standings.assignment, _settings(request), datetime.now(UTC)
    if request.site.course.restricted_exercises().keys() & assignment.weights.keys():
        raise K8sLabError("the questions would show this exam to learners who have not opened it: it can have no quiz")
    # Undoing a later change could close the quiz while an attempt is running.
    is_fixed = read_quiz(request.book, assignment.name) is not None
    with request.change(f"Set the supervised quiz of {assignment.title}", is_fixed):
        quiz = read_quiz(request.book, assignment.name)
        old = quiz.settings if quiz else None
        if quiz:
            # A longer limit must not reopen the attempt of a learner who has left the room.
            quiz.finish_expired(now)
        settings.is_closed = bool(old and old.is_closed and settings.last_start <= now)
        request.book.put(values.QUIZ, Key(assignment.name), settings)
    if old is None:
        make_questions(request)
    return request.redirect(PAGE, name=assignment.name)


def _settings(request: Request) -> SupervisedQuiz:
    worth, minutes = read_points(request.text("points"), "the quiz's points") or 0, request.number("minutes")
    if worth <= 0:
        raise K8sLabError("the quiz's points must be above zero")
    if not 1 <= minutes <= MAX_MINUTES:
        raise K8sLabError(f"the time limit must be a whole number of minutes from 1 to {MAX_MINUTES}")
    if not (code := checked_code(request.text("code"))):
        raise K8sLabError("a supervised quiz needs an access code, which you give out in the room")
    zone = read_zone(request.text("zone"))
    opens, last_start = (Rule(read_time(request.text(name)), zone=zone).moment for name in ("opens", "last_start"))
    if last_start <= opens:
        raise K8sLabError("the latest start must be after the opening time")
    return SupervisedQuiz(worth, minutes, opens, last_start, code, zone)


def make_questions(request: Request) -> Response:
    """Have the questions made for the newest hand-ins."""
    quiz, visit = _quiz(request), request.visit
    quiz_schedule.make_questions(request.book, request.site.runner, quiz, visit.enrolled, visit.author)
    return request.redirect(PAGE, name=quiz.name)


def remove(request: Request) -> Response:
    """Take the quiz out of the assignment and its marks. Attempts stay, and count again if the quiz comes back."""
    quiz = _quiz(request)
    with request.change(f"Removed the supervised quiz of {quiz.title}"):
        request.book.put(values.QUIZ, Key(quiz.name), None)
    return request.redirect(PAGE, name=quiz.name)


def give_extra_time(request: Request) -> Response:
    """Set or remove a learner's extra time."""
    _require_hub(request)
    definition, extra = request.standings.definition, request.text("extra")
    learner = request.known_learner(request.text("whom"))
    what = f"Gave {learner} {extra} of extra time" if extra else f"Removed the extra time of {learner}"
    with request.change(f"{what} in {definition.assignment.title}"):
        set_extra_time(request.book, definition, learner, extra)
    return request.redirect(PAGE, name=definition.assignment.name)


def give_points(request: Request) -> Response:
    """Set or remove the manual points that replace the result of a learner's attempt."""
    quiz, learner = _quiz(request), request.known_learner(request.text("whom"))
    given = read_points(request.text("manual"), "the quiz's points")
    if given is not None and not 0 <= given <= quiz.settings.points:
        raise K8sLabError(f"the quiz's points must be from 0 to {points(quiz.settings.points)}")
    what = f"Removed the manual points of {learner}" if given is None else f"Gave {learner} {points(given)} points"
    with request.change(f"{what} for the supervised quiz of {quiz.title}"):
        request.book.put(values.QUIZ_POINTS, Key(quiz.name, learner), given)
    return request.redirect(PAGE, name=quiz.name)


def _quiz(request: Request) -> Quiz:
    _require_hub(request)
    if (quiz := read_quiz(request.book, request.standings.assignment.name)) is None:
        raise K8sLabError("this assignment has no supervised quiz: add one first")
    return quiz


def _require_hub(request: Request) -> None:
    if not (request.site.is_hub or request.standings.quiz):
        raise K8sLabError("opening times and supervised quizzes need a JupyterHub: see hub.md in `k8slab docs`")
