"""The rules of a supervised quiz, with stored questions and given times. No notebook runs."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

pytest.importorskip("jupyterhub")

from k8slab.base.hub_client.protocol import Refused
from k8slab.classroom.gradebook import quiz_schedule
from k8slab.classroom.gradebook.question_jobs import QuestionJob
from k8slab.classroom.grader.model.quiz import SUPERVISED
from k8slab.classroom.grader.record import question_sets, values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from k8slab.classroom.grader.record.definitions import find_definition
from k8slab.classroom.grader.record.merging import merge
from k8slab.classroom.grader.record.quiz_attempts import close_if_over, open_quizzes
from k8slab.classroom.grader.record.standings import Standings
from k8slab.classroom.hub.classroom import Classroom
from k8slab.classroom.hub.learner_quiz import LearnerQuiz
from k8slab.errors import K8sLabError
from k8slab.explain.quiz import model
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.hub.real_hub import COURSE

#: The quiz is in the future, so that only a test's own times close it.
OPENS, CODE = datetime(2100, 3, 11, 9, tzinfo=UTC), "maple-4711"
SETTINGS = {"opens": "2100-03-11T09:00", "last_start": "2100-03-11T09:05", "zone": "UTC", "code": CODE}
SETTINGS |= {"minutes": 10, "points": 6}


def items(first):
    """Return three questions whose answers are ``first`` and the next two numbers."""
    return [
        model.Item(model.Prompt(kind, "number", ("How many?",), ("a: b",)), model.Key(answer, "Counting", ("So.",)))
        for answer, kind in enumerate(model.WRITTEN_KINDS, first)
    ]


class Sitting:
    """A class in which `a`, `b` and `c` have a result and questions, and `d` has neither."""

    def __init__(self, folder, monkeypatch, **assignment):
        (folder / "course.yaml").write_text(COURSE)
        write_course(folder / "data/checks")
        self.room, self.jobs = Classroom(folder, folder / "data", None, "/"), []
        monkeypatch.setattr(self.room.site.runner, "start", lambda *_, questions=None: self.jobs.append(questions))
        self.you = Instructor(self.room.site, enrolled=list("abcd"))
        assert self.you.assign(**assignment) == ""
        self.name = "week-1" if assignment else NAME
        self.you.store(result("a", 10), result("b", 10, when="2026-03-11 12:00"), result("c", 10))
        assert self.do("save-quiz", **SETTINGS) == ""
        with open_gradebook(folder / "data") as book, book.change("", ""):
            for first, learner in enumerate("abc", 1):
                question_sets.store(book, Key(NAME, learner, SUPERVISED), items(10 * first))

    def do(self, action, **form):
        return self.you.do("supervision", action, name=self.name, **form)

    def at(self, minute, login, act=LearnerQuiz.sheet, *arguments):
        now = OPENS + timedelta(minutes=minute)
        return asyncio.run(self.room.supervised(lambda book: act(LearnerQuiz(book, self.name, login, now), *arguments)))

    def begin(self, minute, login, *replies, code=CODE):
        self.at(minute, login, LearnerQuiz.begin, self.room.admission, code)
        for number, reply in enumerate(replies, 1):
            self.at(minute, login, LearnerQuiz.reply, str(number), str(reply))

    def is_closed_at(self, minute):
        with open_gradebook(self.room.site.folder) as book:
            for quiz in open_quizzes(book):
                close_if_over(book, quiz, OPENS + timedelta(minutes=minute))
            return not open_quizzes(book)

    def feedback(self, login):
        return asyncio.run(
            self.room.for_learner(login, lambda view: view.feedback(self.name, "feedback.html"))
        ).decode()


@pytest.fixture
def sitting(tmp_path, monkeypatch):
    return Sitting(tmp_path, monkeypatch)


def test_an_attempt_needs_the_time_the_code_and_questions(sitting):
    refusals = [(-1, "a", CODE, "not opened"), (0, "a", "", "Enter"), (0, "a", "maple-4712", "wrong")]
    for minute, login, code, message in (*refusals, (5, "a", CODE, "is over"), (0, "d", CODE, "not ready")):
        with pytest.raises(Refused, match=message):
            sitting.begin(minute, login, code=code)
        with pytest.raises(Refused, match="not running"):
            sitting.at(minute, login, LearnerQuiz.reply, "1", "10")
        assert sitting.at(minute, login).questions == []


def test_the_one_attempt_survives_a_restart_and_ends_by_the_clock(sitting, tmp_path):
    sitting.begin(1, "a", 10, 3)
    sitting.room = Classroom(tmp_path, tmp_path / "data", None, "/")
    sitting.begin(4, "a")
    sheet = sitting.at(4, "a")
    assert (sheet.seconds_left, [one.reply for one in sheet.questions]) == (7 * 60, [10, 3, None])
    for number, text in (("0", "1"), ("4", "1"), ("1", "ten")):
        with pytest.raises(Refused, match="no such answer"):
            sitting.at(4, "a", LearnerQuiz.reply, number, text)
    with pytest.raises(Refused, match="not running"):
        sitting.at(11, "a", LearnerQuiz.reply, "3", "12")


def test_no_answer_comes_before_the_last_extra_time_has_ended(sitting):
    you = sitting.you
    you.do("assignment", "set-groups", members="One: a, b")
    assert sitting.do("give-extra-time", whom="b", extra="50%") == ""
    you.do("assignment", "extend", whom="b", until="2026-03-12T23:59")
    you.do("assignment", "revoke", whom="b")
    assert [sitting.at(0, login).minutes for login in "ab"] == [10, 15]
    you.do("assignment", "set-groups", members="")
    sitting.begin(0, "a", 10, 11, 0)
    sitting.begin(4, "b", 20)
    assert [one.key for one in sitting.at(0, "a").questions] == [None] * 3
    sitting.at(1, "a", LearnerQuiz.finish)

    assert not sitting.is_closed_at(18.9)
    you.publish()
    assert you.marks()["a"] == "undecided" and sitting.at(18.9, "a").questions == []
    with pytest.raises(Refused, match="no such feedback"):
        sitting.feedback("a")
    assert sitting.is_closed_at(19) and sitting.at(19, "a").questions == []
    you.publish()
    assert [one.key.answer for one in sitting.at(19, "a").questions] == [10, 11, 12]


@pytest.mark.parametrize("assignment", [{}, {f"weight-{NAME}": 10}], ids=["exercise", "total"])
def test_the_points_enter_the_mark_and_absence_waits_for_a_person(tmp_path, monkeypatch, assignment):
    sitting = Sitting(tmp_path, monkeypatch, **assignment)
    with open_gradebook(tmp_path / "data") as book:
        spare = question_sets.new_set(book, items(40), borrowed=[0, 1, 2], fallback="nothing was handed in")
        question_sets.put_spare_set(book, NAME, spare)
    sitting.begin(0, "a", 10, 11, 0)
    sitting.begin(0, "b", 20, 21, 22)
    sitting.begin(0, "d", 40)
    assert sitting.is_closed_at(10)
    sitting.you.publish(sitting.name)
    # The late penalty of `b` is 10% of the exercise alone.
    assert sitting.you.marks() == {"a": "14 published", "b": "15 published, late", "c": "undecided", "d": "2 published"}
    assert "14 of 16 points" in sitting.feedback("a") and "2 of 3 questions" in sitting.feedback("a")
    assert "Nothing was handed in" in sitting.you.get("supervision", name=sitting.name)
    with open_gradebook(tmp_path / "data") as book:
        published = book.all(values.PUBLISHED)
        assert {key.learner: one.max_score for key, one in published.items()} == dict.fromkeys("abd", 16)

    assert "from 0 to 6" in sitting.do("give-quiz-points", whom="c", manual="7")
    sitting.do("give-quiz-points", whom="c", manual="0")
    assert sitting.you.marks()["c"] == "10 unpublished"


def test_a_second_sitting_is_only_for_learners_without_an_attempt(sitting):
    sitting.begin(0, "a", 10)
    sitting.begin(0, "b")
    assert sitting.is_closed_at(10) and sitting.you.marks()["b"] == "undecided, late"
    sitting.do("save-quiz", **SETTINGS | {"last_start": "2100-03-11T10:00", "minutes": 60})
    for login in "ac":
        sitting.begin(20, login)
    assert [sitting.at(20, login).phase for login in "ac"] == ["over", "running"]


def test_the_quiz_follows_its_assignment_to_another_name(sitting):
    sitting.begin(0, "a", 10, 11, 12)
    sitting.you.assign(name=NAME, **{f"weight-{NAME}": 20})
    assert sitting.is_closed_at(10) and sitting.you.marks()["a"] == "26 unpublished"


def test_questions_are_made_when_the_quiz_is_added_and_once_before_it_opens(sitting):
    site = sitting.room.site
    with open_gradebook(site.folder) as book:
        for minute, count in ((-61, 1), (-60, 2), (-59, 2)):
            quiz_schedule.make_due_questions(book, site.runner, ["d"], OPENS + timedelta(minutes=minute))
            assert [job.learners for job in sitting.jobs] == [tuple("abcd")] * count


def test_later_jobs_take_the_kinds_from_the_same_reference_questions(sitting):
    with open_gradebook(sitting.room.site.folder) as book:
        question_sets.put_spare_set(book, NAME, question_sets.new_set(book, items(40), seed=7))
        standings = Standings(book, find_definition(book, NAME), {})
        assert QuestionJob(book, standings, sitting.jobs[0]).batch.seed == 7


def test_wrong_settings_are_refused(sitting):
    mistakes = {"code": ("123", "at least 6"), "minutes": ("0", "whole number"), "points": ("-1", "above zero")}
    mistakes |= {"last_start": ("2100-03-11T09:00", "after the opening"), "zone": ("Nowhere", "no time zone")}
    for name, (value, message) in mistakes.items():
        assert message in sitting.do("save-quiz", **SETTINGS | {name: value})
    assert "`25%`" in sitting.do("give-extra-time", whom="a", extra="some").replace("<code>", "`").replace(
        "</code>", "`"
    )


def test_the_quiz_of_an_exercise_goes_into_a_new_assignment_with_it(sitting):
    sitting.begin(0, "a", 10, 11, 12)
    with open_gradebook(sitting.room.site.folder) as book, book.change("", ""):
        book.put(values.ASSIGNMENT, Key(NAME), None)
    assert sitting.you.assign(**{f"weight-{NAME}": 20}) == ""
    assert sitting.is_closed_at(10) and sitting.you.marks()["a"] == "26 unpublished"


def test_a_merge_keeps_the_replies_of_an_attempt_and_refuses_two_attempts(sitting):
    sitting.begin(0, "a", 10, 11)
    sitting.begin(0, "c", 30)
    with open_gradebook(sitting.room.site.folder) as book:
        with pytest.raises(K8sLabError, match="both have taken"), book.change("", ""):
            merge(book, "a", "c")
        with book.change("", ""):
            merge(book, "a", "b")
    assert [one.reply for one in sitting.at(1, "b").questions] == [10, 11, None]


def test_a_longer_time_limit_does_not_reopen_an_attempt_and_cannot_be_undone(sitting):
    with open_gradebook(sitting.room.site.folder) as book, book.change("", ""):
        (quiz,) = open_quizzes(book)
        quiz.begin("a", quiz.question_sets("a"), datetime.now(UTC) - timedelta(minutes=11))
    assert sitting.do("save-quiz", **SETTINGS | {"minutes": 30}) == ""
    with open_gradebook(sitting.room.site.folder) as book:
        assert not open_quizzes(book)[0].is_running("a", datetime.now(UTC))
        with pytest.raises(K8sLabError), book.undoing(book.latest(), ""):
            pass
