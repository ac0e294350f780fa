"""The oral check on the gradebook's pages. A stand-in for the grader's process makes the questions."""

import html
import json
import re
import time

import msgspec
import pytest

from k8slab.classroom.gradebook import runner
from k8slab.classroom.gradebook.jobs import QuestionRequest, Report
from k8slab.classroom.grader.model.quiz import ORAL, SUPERVISED, Scene, Step
from k8slab.classroom.grader.record import merging, question_sets, values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from k8slab.classroom.grader.record.storing import store
from k8slab.classroom.grader.run.graded_batch import Details, Files, GradedBatch, StoredResult
from k8slab.classroom.grader.run.quiz import Quiz, Quizzes
from k8slab.errors import K8sLabError
from k8slab.explain.quiz import model
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.grader.submitting import GOOD, notebook

IDEAS = "Rolling updates", "Probes", "Services"
CRITERION = 'criteria.oral = { title = "Explains the work", points = 3 }\n'
SECRET = "Only the key has this sentence."


def _attempt(_self, job, files):
    quizzes = []
    for one in job.quiz.hand_ins:
        work = files[f"evidence/{one.evidence}"] if one.evidence else "the reference"
        prompt = model.Prompt("predict", "number", (f"How many Pods has {work}?",), (f"<b>seed: {one.seed}",), most=5)
        items = one.items or [model.Item(prompt, model.Key(2, idea, (SECRET,))) for idea in IDEAS]
        scene = Scene([Step("It starts.", "", "<script>x", "<script>x")], 1) if job.quiz.with_scenes else Scene()
        quizzes.append(Quiz(one.kinds, items, [scene] * 3, [] if one.evidence else [0, 1, 2]))
    return Report(quizzes=Quizzes(quizzes))


class Marker(Instructor):
    def hand_in(self, learner, work):
        files = Files()
        details = files.add(msgspec.json.encode(Details(evidence=files.add(work.encode()))))
        stored = StoredResult(result(learner, 10, submission_sha256=work), details)
        batch = GradedBatch(results=[stored], exercises=[NAME], downloads={learner: 0}, files=files)
        with open_gradebook(self.site.folder) as book, book.change(self.author, "Graded"):
            store(book, batch, values.PAGE)

    def questions(self, learner, purpose=ORAL):
        with open_gradebook(self.site.folder) as book:
            return question_sets.read_set(book, NAME, learner, purpose)

    def make_for_class(self):
        return self.do("assignment", "make-questions")

    def ticks(self, learner, *ticks):
        """Return the marking page's form with some radio buttons chosen."""
        digest = re.search(r'name="(digest:[^"]*)" value="(\w+)"', self.get("marking", learner=learner))
        chosen = {f"answer:{NAME}/{number}": tick for number, tick in enumerate(ticks, 1)}
        return self.form(learner) | {digest[1]: digest[2]} | chosen

    def tick(self, learner, *ticks, **more):
        return self.do("marking", "mark", **self.ticks(learner, *ticks) | more)


@pytest.fixture
def you(tmp_path, monkeypatch):
    monkeypatch.setattr(runner.Runner, "_attempt", _attempt)
    monkeypatch.setattr(runner.Runner, "start", lambda self, _, *task: self.make_questions(*task))
    write_course(tmp_path, CRITERION)
    you = Marker.at(tmp_path)
    you.assign()
    you.hand_in("a", "work A")
    you.hand_in("b", "work B")
    return you


def test_the_verdicts_fill_a_criterion_and_no_key_reaches_the_learner(you):
    assert you.do("marking", "make-questions", learner="a", exercise=NAME) == ""
    page = you.get("marking", learner="a")
    assert "How many Pods has work A?" in page and SECRET in page and "<b>seed" not in page
    assert you.questions("b") is None
    assert "mark at least one answer" in you.tick("a", fill=f"{NAME}/oral")
    assert you.tick("a", "right", "wrong", "right") == "" and you.marks()["a"] == "undecided"
    assert you.tick("a", fill=f"{NAME}/oral") == "" and you.marks()["a"] == "12 unpublished"
    assert you.tick("a", "right", "wrong", "open", fill=f"{NAME}/oral") == "" and you.marks()["a"] == "11.5 unpublished"
    assert "no longer has this criterion" in you.tick("a", fill=f"{NAME}/right")

    you.publish()
    with open_gradebook(you.site.folder) as book:
        files = book.get(values.PUBLISHED, Key(NAME, "a")).files.values()
        given = b"".join(map(book.file, files)).decode()
    assert "Explains the work" in given and SECRET not in given and "How many Pods" not in given


def test_a_class_prints_with_a_separate_key_and_the_reference_solution_stands_in(you):
    you.enrolled = ["absent"]
    assert you.make_for_class() == ""
    sheets, key = you.get("sheets"), you.get("sheet-key")
    assert sheets.count('<section class="sheet"') == 3 and SECRET not in sheets and key.count(SECRET) == 9
    assert sheets.count("Question 1, about the reference solution") == 1
    assert "because nothing was handed in" in you.get("marking", learner="absent") and "nothing was handed in" in key
    assert "reference solution" not in you.get("marking", learner="a")

    you.site.runner.make_questions(NAME, "teacher", QuestionRequest(SUPERVISED))
    assert len({you.questions(learner, purpose).seed for learner in "ab" for purpose in (ORAL, SUPERVISED)}) == 4


def test_questions_that_were_asked_outlast_other_work_and_a_merge(you):
    you.make_for_class()
    you.tick("a", "right")
    asked, unasked = you.questions("a"), you.questions("b")
    you.make_for_class()
    assert you.questions("b") == unasked
    you.hand_in("a", "later work A")
    you.hand_in("b", "later work B")
    you.make_for_class()
    assert you.questions("a") == asked and "made for other work" in you.get("marking", learner="a")
    assert "has later work B" in (page := you.get("marking", learner="b")) and "made for other work" not in page

    with open_gradebook(you.site.folder) as book, book.change("teacher", "Merged"):
        merging.merge(book, "a", "c")
    assert (you.questions("a"), you.questions("c")) == (None, asked)


def test_verdicts_do_not_land_on_questions_that_were_replaced(you):
    you.make_for_class()
    form = you.ticks("a", "right")
    you.do("marking", "make-questions", learner="a", exercise=NAME, replace="yes")
    assert "were replaced" in you.do("marking", "mark", **form) and not you.questions("a").verdicts


def test_a_scene_is_made_when_it_is_wanted_and_shown_only_as_an_image(you):
    you.make_for_class()
    form, scene = you.ticks("a", "right"), {"learner": "a", "exercise": NAME, "number": 3}
    assert "press Make the scenes" in html.unescape(you.send("scene", **scene).body)
    assert you.do("marking", "make-questions", learner="a", exercise=NAME) == ""
    page = you.get("scene", **scene)
    assert "It starts." in page and "data:image/svg+xml" in page and "<script>x" not in page
    assert you.do("marking", "mark", **form) == "" and you.questions("a").verdicts == [True, None, None]


def test_the_report_counts_the_ideas_of_both_purposes(you):
    assert "Ideas that the class missed" not in you.get("report")
    you.make_for_class()
    you.tick("a", "wrong", "wrong")
    you.site.runner.make_questions(NAME, "teacher", QuestionRequest(SUPERVISED))
    with open_gradebook(you.site.folder) as book, book.change("the hub", "Replied"):
        question_sets.put_replies(book, Key(NAME, "a", SUPERVISED), [0, 0, 0], is_final=False)
        question_sets.put_replies(book, Key(NAME, "b", SUPERVISED), [2, 1], is_final=True)
    rows = re.findall(r'rowheader">([\w ]+)</td>\s*<td class="number">(\d of \d) missed it', you.get("report"))
    assert rows == [("Probes", "2 of 2"), ("Services", "1 of 1"), ("Rolling updates", "1 of 2")]
    assert "1 of 3 right" in you.get("marking", learner="b")


def test_a_stored_result_without_evidence_is_graded_first(you):
    you.store(result("earlier", 10))
    with pytest.raises(K8sLabError, match="the work of earlier must be graded first"):
        you.site.runner.make_questions(NAME, "teacher", QuestionRequest(ORAL))
    assert you.questions("a") and you.questions("earlier") is None


def test_the_queue_of_an_earlier_release_resumes_and_keeps_a_request(tmp_path, monkeypatch):
    monkeypatch.setattr(runner.Runner, "_work", lambda _: None)
    write_course(tmp_path)
    first, request = Instructor.at(tmp_path).site, QuestionRequest(ORAL, learners=("a",))
    with open_gradebook(first.folder) as book:
        book.set_note("grading queue", json.dumps([[NAME, "teacher"]]))
        first.runner.resume()
        first.runner.start(book, "quota", "teacher", request)
    restarted = Instructor.at(tmp_path).site.runner
    restarted.resume()
    assert not restarted.progress(NAME).for_questions and restarted.progress("quota").for_questions


@pytest.mark.thorough
def test_the_graders_process_makes_the_questions_and_later_their_scenes(tmp_path):
    write_course(tmp_path, "journal = true\n")
    you = Marker.at(tmp_path)
    you.assign()
    work = notebook(f"from k8slab import Lab\nlab = Lab()\nlab.apply({GOOD.replace('web', 'own-name')!r})")
    you.do("assignment", "upload", json.dumps(work).encode(), file="a.ipynb")
    you.do("assignment", "grade")
    while you.site.runner.progress(NAME):
        time.sleep(0.05)
    # Another process makes the scenes, and must find the same questions.
    assert you.make_for_class() == ""
    while you.site.runner.progress(NAME):
        time.sleep(0.05)
    assert you.do("marking", "make-questions", learner="a", exercise=NAME) == ""
    assert "Questions are being made" in you.get("marking", learner="a")
    while you.site.runner.progress(NAME):
        time.sleep(0.05)
    assert you.site.runner.question_errors == {} and len(you.questions("a").ideas) == 3
    for number in (1, 2, 3):
        assert "Picture of step 1" in you.get("scene", learner="a", exercise=NAME, number=number)
    assert "own-name" in you.get("sheets")
