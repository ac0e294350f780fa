"""Regrading: after a check is fixed, with points by hand, and after the grades folder has moved."""

import errno
import json

import pytest

from k8slab.base import storage
from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.grader.workers.forks import Template
from k8slab.errors import K8sLabError
from tests.classroom.grader.submitting import EXERCISES, notebook

CHECKS = """
from k8slab.course import check

@check("It takes about 350 s", points=2, answers=("eviction_seconds",))
def about(case):
    seconds = case.answer("eviction_seconds", (int, float))
    case.expect(abs(seconds - 350) <= 5, f"{seconds} s is too far off")
"""


@pytest.fixture
def graded(warm, tmp_path):
    """A folder of grades of three learners, whose check is too strict."""
    (tmp_path / "course.toml").write_text("[exercises.self-healing]\nanswers = ['eviction_seconds']\n")
    (tmp_path / "self-healing").mkdir()
    (tmp_path / "self-healing/checks.py").write_text(CHECKS)
    (tmp_path / "in").mkdir()
    for name, seconds in {"ada": 350, "ben": 341, "cem": 5}.items():
        (tmp_path / f"in/{name}.ipynb").write_text(json.dumps(notebook(f"eviction_seconds = {seconds}")))
    assert grade_folder(tmp_path / "in", EXERCISES, tmp_path, tmp_path / "out") == 0
    return tmp_path / "out"


def scores(grades):
    return {one.learner: one.score for one in read_all(grades)}


def test_whose_points_a_fixed_check_changes(graded):
    assert list(regrade(graded, diff=True)) == ["no grades changed"]
    checks = graded.parent / "self-healing/checks.py"
    checks.write_text(CHECKS.replace("<= 5", "<= 15").replace("too far", "much too far"))
    told = ["ben  self-healing  0 -> 2 of 2", "    0 -> 2  It takes about 350 s", "1 of 3 grades changed"]
    before = (graded / "grades.json").read_bytes()
    assert list(regrade(graded, diff=True)) == told
    assert (graded / "grades.json").read_bytes() == before
    assert list(regrade(graded)) == told
    assert scores(graded) == {"ada": 2, "ben": 2, "cem": 0}


def test_what_a_person_gave_survives(graded):
    table = graded / "by-hand.csv"
    assert table.read_text(encoding="utf-8-sig") == "assignment,student_id,check,points,comment\n"
    rows = "self-healing;cem;about;1,5;Measured from NotReady\n;ada;;-0,5;\n;ben;;;See me <b>\n;ben;nothing;1;\n"
    table.write_text("assignment;student_id;check;points;comment\n" + rows, encoding="utf-16")
    told = list(regrade(graded))
    assert told[0] == "ada  self-healing  2 -> 1.5 of 2"
    assert told[-4:-2] == [
        "2 of 3 grades changed",
        "warning: by-hand.csv, row 5 was not used: ben has no check 'nothing' in any assignment",
    ]
    assert told[-1].startswith("  ben in self-healing: Left over: 1 manual point in by-hand.csv, row 5")
    assert scores(graded) == {"ada": 1.5, "ben": 0, "cem": 1.5}
    assert "See me &lt;b&gt;" in (graded / "feedback/ben.html").read_text()
    assert "by hand: 1.5 / 2" in (graded / "feedback/cem.html").read_text()
    table.write_text("assignment,student_id,check,points,comment\n,ada,,many,\n")
    with pytest.raises(K8sLabError, match=r"row 2: 'many' is not a number"):
        list(regrade(graded))


def test_grades_that_do_not_say_how_they_were_made(graded):
    (graded / "batch.json").unlink()
    with pytest.raises(K8sLabError, match="run `k8slab grade` again"):
        list(regrade(graded))


def test_a_full_disk_ends_a_regrade_and_costs_no_learner_points(graded, monkeypatch):
    write = storage.write

    def without_room_for_notebooks(path, content, **options):
        if path.suffix == ".ipynb":
            raise OSError(errno.ENOSPC, "No space left on device", str(path))
        write(path, content, **options)

    monkeypatch.setattr(storage, "write", without_room_for_notebooks)
    # The template is shared with other tests, and a batch that fails closes it.
    monkeypatch.setattr(Template, "close", lambda _template: None)
    with pytest.raises(K8sLabError, match="No space left on device"):
        list(regrade(graded))
    assert scores(graded) == {"ada": 2, "ben": 0, "cem": 0}
