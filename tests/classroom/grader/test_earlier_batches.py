"""Grading into a folder that has other marks keeps them."""

import json
import shutil
from pathlib import Path

import pytest

from k8slab.classroom.grader.commands import batch
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.export import grades_folder
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.course.structure.release import with_version
from k8slab.errors import K8sLabError
from tests.base.storage.kinds.grades import BY_HAND, CHECKS
from tests.classroom.grader.submitting import EXERCISES, notebook

GRADES, FIRST = Path("grades"), Path("grades/earlier/1-self-healing")


@pytest.fixture(autouse=True)
def _first_week(tmp_path, monkeypatch, warm):
    monkeypatch.chdir(tmp_path)
    for name in ("self-healing", "sidecar"):
        shutil.copytree(EXERCISES / name, f"exercises/{name}")
        Path("checks", name).mkdir(parents=True)
        Path("checks", name, "checks.py").write_text(CHECKS)
        with open("checks/course.toml", "a") as settings:
            settings.write(f"[exercises.{name}]\nanswers = ['seconds']\n")
    GRADES.mkdir()
    by_hand("self-healing,ben,,1,")
    grade("self-healing", ann=350, ben=0)


def by_hand(*rows):
    (GRADES / "by-hand.csv").write_text(BY_HAND + "\n".join(rows))


def grade(exercise, **answers):
    (folder := Path("-".join([exercise, *answers]))).mkdir(exist_ok=True)
    base = json.loads((EXERCISES / exercise / "exercise.ipynb").read_bytes())
    base["metadata"] = with_version(base["metadata"])
    for name, seconds in answers.items():
        (folder / f"{name}.ipynb").write_text(json.dumps(notebook(f"seconds = {seconds}", base=base)))
    batch.grade_folder(folder, Path("exercises"), Path("checks"), GRADES, trust=True)


def marks(folder):
    return {f"{one.exercise} {one.student}": one.score for one in read_all(folder)}


def test_the_first_exercise_stays_whole_and_can_be_regraded(capsys):
    names = "grades.csv", "class.html", "feedback/ann.html", "feedback/ben.html", "executed/ann.ipynb"
    before = [(GRADES / name).read_bytes() for name in names]
    by_hand("self-healing,ben,,1,", "sidecar,ann,,0.5,")
    grade("sidecar", ann=0)
    said = capsys.readouterr().out
    assert f"are now in {FIRST}" in said and "warning" not in said
    assert [(FIRST / name).read_bytes() for name in names] == before
    assert marks(GRADES) == {"sidecar ann": 0.5}
    assert [path.name for path in GRADES.glob("feedback/*")] == ["ann.html"]

    by_hand("self-healing,ben,,1.5,", ",ann,,-1,", "self-healing,cem,,1,")
    assert f"rows for {FIRST}" in "".join(regrade(GRADES))
    list(regrade(FIRST))
    assert marks(FIRST) == {"self-healing ann": 2, "self-healing ben": 1.5, "self-healing cem": 1}
    assert marks(GRADES) == {"sidecar ann": 0}


def test_a_batch_is_kept_only_if_a_mark_would_vanish():
    grade("self-healing", ann=0, ben=0, cem=350)
    assert not FIRST.parent.exists()
    grade("self-healing", dan=350)
    assert marks(FIRST) == {"self-healing ann": 0, "self-healing ben": 1, "self-healing cem": 2}
    assert marks(GRADES) == {"self-healing dan": 2}


def test_points_by_hand_never_pass_to_another_exercise():
    by_hand(",ben,,1,")
    with pytest.raises(K8sLabError, match=r"row 2 names no assignment.*write self-healing"):
        grade("sidecar", ben=0)
    assert marks(GRADES) == {"self-healing ann": 2, "self-healing ben": 1} and not FIRST.parent.exists()


def test_an_interrupted_run_keeps_the_batch_once(monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(grades_folder, "write_all", interrupt)
        grade("sidecar", ann=0)
    grade("sidecar", ann=0)
    assert list(FIRST.parent.iterdir()) == [FIRST]
    assert "seconds = 350" in (FIRST / "executed/ann.ipynb").read_text()
