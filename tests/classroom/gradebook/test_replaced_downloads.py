"""A download that lacks a learner leaves their earlier work in place, until a person removes it."""

import pytest

from k8slab.classroom.grader.commands import batch
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.grader.run import grade
from k8slab.cli import main
from tests.classroom.gradebook.classes import NAME, Instructor, write_course
from tests.classroom.gradebook.quick_grading import answer, instructor_at, zipped  # noqa: F401

BOTH = {"a": "5 unpublished", "b": "7 unpublished"}


def download(exercise=NAME, **scores):
    return zipped({f"{learner}/a.ipynb": answer(score, exercise) for learner, score in scores.items()})


@pytest.fixture
def you(instructor_at, tmp_path):  # noqa: F811
    return instructor_at(tmp_path)


@pytest.fixture
def marked(you):
    you.drop("work.zip", download(a=4, b=4))
    you.grade()
    you.mark("b", 7, "Nearly", check="right")
    return you


@pytest.mark.parametrize("is_removed_first", [False, True])
def test_the_work_stays_with_its_points_and_comment_until_it_is_removed(marked, is_removed_first):
    you = marked
    if is_removed_first:
        you.do("assignment", "remove-upload", file="work.zip")
    # Another learner's identical notebook is not this work under a new name.
    you.drop("new.zip" if is_removed_first else "work.zip", download(a=5, c=4))
    for _ in range(2):
        you.grade()
        assert you.marks() == BOTH | {"c": "4 unpublished"}
    assert "Nearly" in you.get("preview", learner="b") and "work of b, so their earlier" in you.get("publish")
    assert "has changed since" in you.do("assignment", "remove-work", whom="a")
    assert you.do("assignment", "remove-work", whom="b") == ""
    assert list(you.marks()) == ["a", "c"]
    assert you.undo() == "" and you.marks()["b"] == "7 unpublished"
    you.drop("late.zip", download(b=4))
    you.grade()
    assert "earlier downloads" not in you.get("assignment") and you.marks()["b"] == "7 unpublished"


def test_a_file_that_is_only_removed_takes_its_work_along(you):
    you.drop("one.zip", download(a=5, b=5)), you.drop("two.zip", download(c=5, d=5))
    you.grade()
    you.do("assignment", "remove-upload", file="two.zip")
    you.grade()
    assert list(you.marks()) == ["a", "b"]


def test_the_download_of_another_assignment_gives_no_zero(marked):
    marked.drop("work.zip", download("quota", a=9, b=9))
    marked.grade()
    assert marked.marks() == {"a": "4 unpublished", "b": "7 unpublished"}


def test_kept_work_waits_if_the_checks_change(you, monkeypatch):
    run, checks = grade._run, ["first"]

    def with_digest(*arguments):
        made = run(*arguments)
        made.rubric_sha256 = checks[-1]
        return made

    monkeypatch.setattr(grade, "_run", with_digest)
    for scores in ({"a": 5, "b": 7, "c": 1}, {"a": 5, "c": 1}):
        you.drop("work.zip", download(**scores))
        you.grade()
    assert you.marks()["b"] == "7 unpublished"
    checks.append("second")
    you.grade()
    assert you.marks()["b"] == "undecided" and "the changed checks have not run" in you.get("publish")


def test_the_commands_keep_the_work_too(you, tmp_path, monkeypatch, capsys):
    def run(*words):
        assert main(list(words)) == 0
        return capsys.readouterr().out

    def scores():
        return {one.student: one.score for one in read_all(tmp_path / "grades")}

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(batch, "_running", lambda workers: batch.nullcontext(workers._replace(template="none")))
    grading = "grade", "work.zip", "--exercise", NAME, "--out", "grades", "--trust"
    (tmp_path / "work.zip").write_bytes(download(a=4, b=4, c=1))
    run(*grading)
    you.mark("b", 7, "Nearly", check="right")
    (tmp_path / "work.zip").write_bytes(download(a=5, c=1))
    for words in (grading, ("regrade", "grades"), ("regrade", "grades/earlier/1-self-healing")):
        run(*words)
        assert scores() == {"a": 5, "b": 7, "c": 1} and Instructor.at(tmp_path).marks().items() >= BOTH.items()
    assert "Nearly" in (tmp_path / "grades/feedback/b.html").read_text(encoding="utf-8")
    assert "b  work on self-healing from an earlier download" in run("leftovers", "grades")
    run("leftovers", "grades", "--learner=b", "--remove-work")
    run("regrade", "grades")
    assert scores() == {"a": 5, "c": 1} and list(you.marks()) == ["a", "c"]


def test_no_mark_is_published_while_a_download_is_not_graded(marked):
    marked.drop("work.zip", download(a=9, b=4))
    marked.publish()
    assert set(marked.marks().values()) == {"not graded"}


def test_points_for_a_criterion_wait_when_other_work_arrives(you, tmp_path):
    write_course(tmp_path, "criteria.why = { title = 'Says why', points = 2 }\n")
    you.drop("work.zip", download(a=4, b=4))
    you.grade()
    you.mark("a", 2, check="why"), you.mark("b", 2, check="why")
    you.drop("work.zip", download(a=5, b=4))
    you.grade()
    assert you.marks() == {"a": "undecided", "b": "6 unpublished"} and "the work has changed" in you.get("publish")
