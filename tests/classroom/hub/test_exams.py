"""Exams that have an opening time and an access code: the hub's files, and who gets them."""

import asyncio
import json
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

pytest.importorskip("jupyterhub")

from k8slab.base.hub_client.protocol import Refused
from k8slab.classroom.grader.intake.assignment_rules import read_assignments
from k8slab.classroom.grader.model.result import ExamTime
from k8slab.classroom.grader.run.activity import OVERTIME, time_notes
from k8slab.classroom.hub import exam_files
from k8slab.classroom.hub.admission import GUESSES_PER_MINUTE
from k8slab.classroom.hub.classroom import Classroom
from k8slab.classroom.hub.exams import open_exam
from k8slab.cli import main
from k8slab.course.exercises.assessment import assessment_of
from k8slab.course.publishing.folder import prepare
from k8slab.errors import K8sLabError
from k8slab.kernel.hub import write_hub
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.hub.real_hub import COURSE

OPENS, CODE = datetime(2026, 3, 10, 9, tzinfo=UTC), "Maple-4711"
ACCESS = f'opens = "{OPENS}"\ncode = "{CODE}"\n'


def write_exam(source, access=ACCESS, seed="(random.randrange(1_000_000) + 471100) % 1_000_000"):
    """Write a course with the exam `midterm`."""
    source.mkdir(mode=0o700, exist_ok=True)
    (source / "course.yaml").write_text("title: Test\nlessons:\n- name: pods\n  exercises: [midterm]\n")
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(source)
        assert main(["exercise", "new", "midterm", "--exam", "cka"]) == 0
    own = source / "exercises/midterm/own.py"
    own.write_text(own.read_text().replace("random.randrange(1_000_000)", seed))
    with (source / "grading/course.toml").open("a") as file:
        file.write(f"\n[assignments.midterm]\n{access}")


def fetch(room, login, code=CODE, now=OPENS, name=NAME):
    request = {"name": name, "login": login, "code": code, "now": now}
    return asyncio.run(
        room.supervised(partial(open_exam, course=room.site.course, admission=room.admission, **request))
    )


@pytest.fixture
def room(tmp_path):
    (tmp_path / "course.yaml").write_text(COURSE)
    write_course(tmp_path / "data/checks")
    (tmp_path / "data/checks/course.toml").write_text(f"[assignments.{NAME}]\n{ACCESS}")
    return Classroom(tmp_path, tmp_path / "data", None, "/")


def test_an_exam_whose_tasks_a_learner_could_generate_is_not_published(tmp_path):
    write_exam(source := tmp_path / "source", seed="random.randrange(1_000_000)")
    with pytest.raises(K8sLabError, match="secret number"):
        write_hub(tmp_path / "hub", source)
    assert not (tmp_path / "hub/course").exists()


def test_the_files_reach_a_learner_only_through_the_service(tmp_path):
    write_exam(source := tmp_path / "source")
    (source / "zh.po").write_text('msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n')
    write_hub(tmp_path / "hub", source)
    public, copy = tmp_path / "hub/course", tmp_path / "copy"
    prepare(copy, public)
    for root in (public, copy):
        assert [path.name for path in root.glob("**/exercises/midterm/*")] == ["exercise.ipynb"] * 2
        text = b"".join(path.read_bytes() for path in root.rglob("*") if path.is_file())
        assert not any(secret in text for secret in (CODE.encode(), b"import Ex", b"exam_checks"))
        assert (
            json.loads((root / ".k8slab/outline.json").read_text())["parts"][0]["lessons"][0]["exercises"][0]["checks"]
            == {}
        )

    room = Classroom(public, tmp_path / "hub/class-data", None, "/")
    you = Instructor(room.site, enrolled=["a", "b"])
    assert you.do("supervision", "give-extra-time", name="midterm", whom="a", extra="25%") == ""
    files, exam = fetch(room, "a", name="midterm"), copy / "exercises/midterm"
    assert not any(CODE.encode() in data for data in files.values())
    exam_files.install(files, copy)
    assert "import Ex" in (copy / "zh/exercises/midterm/exercise.ipynb").read_text()
    assert [assessment_of(exam).values_for(login)["minutes"] for login in "ab"] == [150, 120]
    assert b'"extra_minutes":{}' in fetch(room, "b", name="midterm")["exercises/midterm/assessment.json"]

    work = (exam / "exercise.ipynb").read_text().replace("import Ex", "import my_work, Ex")
    (exam / "exercise.ipynb").write_text(work)
    exam_files.install(fetch(room, "a", code="", name="midterm"), copy)
    prepare(copy, public)
    assert {path.name: path.read_text() for path in exam.glob("*.ipynb")} == {"exercise.ipynb": work}


def test_the_time_and_the_code_are_both_needed(room):
    with pytest.raises(Refused, match="not opened yet"):
        fetch(room, "a", now=OPENS - timedelta(seconds=1))
    with pytest.raises(Refused, match="Enter the access code"):
        fetch(room, "a", code=" ")
    for _ in range(GUESSES_PER_MINUTE):
        with pytest.raises(Refused, match="is wrong"):
            fetch(room, "a", code=CODE[:-1])
    with pytest.raises(Refused, match="too many codes"):
        fetch(room, "a")
    fetch(room, "b", code=" ｍａｐｌｅ-4711")
    with pytest.raises(Refused, match="no such exam"):
        fetch(room, "b", name="../grading")
    assert "1 of 2 have opened it" in Instructor(room.site, enrolled=["a", "b"]).get("supervision")


def test_feedback_needs_the_code_too(room):
    you, late = Instructor(room.site), result("a", 4, exam_time=ExamTime("09:00", 70, 60))
    late.flags = time_notes(late)
    you.store(late)
    you.do("supervision", "give-extra-time", whom="a", extra="15 min")
    you.publish()

    def feedback():
        return asyncio.run(room.for_learner("a", lambda view: view.feedback(NAME, "feedback.html"))).decode()

    with pytest.raises(Refused, match="have not opened"):
        feedback()
    fetch(room, "a")
    assert OVERTIME in late.flags and OVERTIME not in feedback() and "75" in feedback()


@pytest.mark.parametrize(("line", "message"), [('code = "1234"', "at least 6"), ('opens = "soon"', "not a time")])
def test_a_mistake_in_the_settings_names_its_table(tmp_path, line, message):
    (tmp_path / "course.toml").write_text(f"[assignments.{NAME}]\n{line}\n")
    with pytest.raises(K8sLabError, match=rf"\[assignments.{NAME}\]: .*{message}"):
        read_assignments(tmp_path, [NAME])
