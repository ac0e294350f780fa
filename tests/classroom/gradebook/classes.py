"""A gradebook with stored results, and an instructor who sends its forms. No notebook runs."""

import csv
import html
import io
import re

from k8slab.classroom.gradebook import routes
from k8slab.classroom.gradebook.local import open_site
from k8slab.classroom.gradebook.runner import Options
from k8slab.classroom.gradebook.web import Visit
from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import open_gradebook
from k8slab.classroom.grader.record.storing import store
from k8slab.classroom.grader.run.graded_batch import GradedBatch, StoredResult

NAME, DUE = "self-healing", "2026-03-10T23:59"
CHECKS = """
from k8slab.course import check

@check("It is 350", points=10, answers=("seconds",))
def right(case):
    case.expect(case.answer("seconds", int) == 350, "it is not")
"""


def write_course(folder, more=""):
    """Write hidden checks for two exercises, and return their folder. ``more`` continues the table of `NAME`."""
    for name in (NAME, "quota"):
        (folder / "grading" / name).mkdir(parents=True, exist_ok=True)
        (folder / "grading" / name / "checks.py").write_text(CHECKS)
    tables = "".join(f"[exercises.{name}]\nanswers = ['seconds']\n" for name in ("quota", NAME))
    (folder / "grading/course.toml").write_text(tables + more)
    return folder / "grading"


def result(learner, score, when="2026-03-10 12:00", output="it is not", exercise=NAME, **fields):
    test = {"name": "right", "title": "It is 350", "score": score, "max_score": 10, "output": output, "hint": ""}
    test["status"] = "passed" if score == 10 else "failed"
    fields = {"verdict": "graded", "origin": Origin(when=when), "submission_sha256": when, "executed": "a"} | fields
    return Result(
        exercise=exercise, learner=learner, student=learner, score=score, max_score=10, tests=[test], **fields
    )


class Instructor:
    def __init__(self, site, author="teacher", enrolled=()):
        self.site, self.author, self.enrolled = site, author, enrolled

    @classmethod
    def at(cls, folder, author="teacher"):
        return cls(open_site(folder / "grades", Options(1, trust=True), (None, None, folder / "grading")), author)

    def latest(self):
        with open_gradebook(self.site.folder) as book:
            return book.latest()

    def send(self, page, body=b"", **form):
        arguments = {
            name: one if isinstance(one, list) else [str(one)] for name, one in ({"name": NAME} | form).items()
        }
        return routes.respond(self.site, page, Visit(self.author, arguments, body, "", self.enrolled), "action" in form)

    def get(self, page, **query):
        response = self.send(page, **query)
        assert response.status == 200, response.body
        return response.body

    def do(self, page, action, body=b"", **form):
        """Send a form, and return the reason for its refusal, or ""."""
        self.response = response = self.send(page, body, **{"action": action, "seen": self.latest() + 9} | form)
        alert = re.search(r'class="notice bad"[^>]*>(.*?)</p>', response.body, re.S)
        return "" if response.status < 400 else html.unescape(alert[1] if alert else response.body)

    def assign(self, **form):
        usual = {
            "name": "",
            "title": "Week 1",
            "exercise": NAME,
            "due": DUE,
            "zone": "UTC",
            "late": "daily",
            "share": 10,
        }
        return self.do("settings", "save-settings", **usual | form)

    def store(self, *results, inputs=()):
        batch = GradedBatch(results=list(map(StoredResult, results)))
        batch.exercises = sorted({one.exercise for one in results})
        batch.downloads = {one.learner: number for number, one in enumerate(results)}
        with open_gradebook(self.site.folder) as book, book.change(self.author, "Graded"):
            store(book, batch, values.PAGE, inputs=inputs)

    def form(self, learner, name=NAME):
        """Open a learner's page, and return its form as a browser would send it unchanged."""
        page = self.get("marking", learner=learner, name=name)
        hidden = re.findall(r'name="((?:shown-|submission:)[^"]*)" value="([^"]*)"', page)
        form = {key: html.unescape(value) for key, value in hidden}
        typed = {key.removeprefix("shown-"): value for key, value in form.items()}
        return form | typed | {"name": name, "learner": learner, "seen": re.search(r"seen=(\d+)", page)[1]}

    def mark(self, learner, points, comment="", check="", form=None):
        typed = {f"points:{NAME}/{check}": points, f"comment:{NAME}/{check}": comment}
        return self.do("marking", "mark", **(form or self.form(learner)) | typed)

    def plan(self, name=NAME):
        return re.search(r'name="plan" value="(\w+)"', self.get("publish", name=name))[1]

    def publish(self, name=NAME):
        assert self.do("publish", "publish", name=name, plan=self.plan(name)) == ""

    def undo(self, number=0):
        return self.do("history", "undo", change=number or self.latest())

    def marks(self):
        """Return the points and the state in the first assignment, by learner."""
        rows = list(csv.reader(io.StringIO(self.get("export").decode("utf-8-sig"))))
        return {row[0]: " ".join(row[2:4]).strip() for row in rows[1:]}
