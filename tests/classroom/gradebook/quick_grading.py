"""Grading on the pages with the real intake and record, but with a stand-in for running notebooks."""

import io
import json
import zipfile
from contextlib import nullcontext

import pytest

from k8slab.classroom.gradebook import jobs, runner, worker
from k8slab.classroom.gradebook.jobs import Report
from k8slab.classroom.grader.run import grade
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course

TITLES = "Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Feedback comments"


def answer(score, exercise=NAME):
    """Return a notebook that gets this score."""
    return json.dumps({"cells": [], "metadata": {"k8slab": {"exercise": exercise, "score": score}}})


def zipped(files):
    with zipfile.ZipFile(data := io.BytesIO(), "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return data.getvalue()


def worksheet(columns, *rows, status="Submitted for grading", day=9):
    """Return Moodle's worksheet. Each row has a participant's number, a name, and a cell for each of the columns."""
    lines = [f"Participant {row},{status},,10.00,Yes,2026-03-{day:02} 10:00," for row in rows]
    return "\n".join([",".join(filter(None, ("Identifier,Full name", columns, TITLES))), *lines]).encode()


def _run(task, *_):
    made = result(task.one.learner, task.notebook["metadata"]["k8slab"]["score"], exercise=task.rubric.exercise)
    made.submission, made.submission_sha256, made.executed = task.one.name, task.digest, ""
    return made


def _attempt(self, job, files):
    jobs.send(job, files, stream := io.BytesIO())
    stream.seek(0)
    with worker.storage.scratch_folder() as folder, worker.contextlib.chdir(folder):
        return Report(batch=worker._run(jobs.receive(stream, folder / "in"), folder / "in", lambda *_: None))


class QuickInstructor(Instructor):
    def drop(self, file, content, name=NAME, **form):
        """Drop a file on an assignment's page, or without a name on the term's."""
        content = content.encode() if isinstance(content, str) else content
        assert self.do("assignment" if name else "", "upload", content, file=file, name=name, **form) == ""

    def grade(self, name=NAME):
        assert self.do("assignment", "grade", name=name) == ""

    def moodle(self, name, columns, scores, day=9):
        """Grade a download with its worksheet. ``scores`` has a score, or None, by the start of each row."""
        folders = {"{1}_{0}_assignsubmission_file".format(*row.split(",")): one for row, one in scores.items()}
        work = {f"{folder}/a.ipynb": answer(score, name) for folder, score in folders.items() if score is not None}
        self.drop(f"{name}.zip", zipped(work), name)
        self.drop(f"{name}.csv", worksheet(columns, *scores, day=day), name)
        self.grade(name)


@pytest.fixture
def instructor_at(monkeypatch):
    """Return a function that opens a gradebook with the assignments `NAME` and `quota` in a folder."""
    monkeypatch.setattr(grade, "_run", _run)
    monkeypatch.setattr(worker, "Template", lambda: nullcontext("no template"))
    monkeypatch.setattr(runner.Runner, "_attempt", _attempt)
    monkeypatch.setattr(runner.Runner, "start", lambda self, _, name, author: self.grade(name, author))

    def at(folder):
        write_course(folder)
        you = QuickInstructor.at(folder)
        assert you.assign() == you.assign(title="Week 2", exercise="quota", due="2026-03-17T23:59") == ""
        return you

    return at
