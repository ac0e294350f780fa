"""Exercises under nbgrader: their test cells have the points of the hidden checks."""

import json
import re
import shutil
import subprocess

import pytest

from k8slab.classroom.grader.authoring.nbgrader_cells import NotMet, source_version, write_source
from k8slab.classroom.grader.checks.rubric import load_rubrics
from k8slab.course import Exercise
from tests.classroom.grader.submitting import EXERCISES, RUBRICS

NAME = "one-time-task"
RUBRIC = load_rubrics(RUBRICS, EXERCISES)[NAME]


def test_every_exercise_has_a_test_cell_with_points_for_each_check():
    for name, rubric in load_rubrics(RUBRICS, EXERCISES).items():
        notebook = source_version(json.loads((EXERCISES / name / "exercise.ipynb").read_text()), rubric)
        about = [cell["metadata"]["nbgrader"] for cell in notebook["cells"] if "nbgrader" in cell["metadata"]]
        points = {one["grade_id"]: one["points"] for one in about if one["grade"]}
        assert points == {check.name: check.points for check in rubric.checks()}, name
        assert all(one["locked"] for one in about if one["grade"])
        assert len({one["grade_id"] for one in about}) == len(about), name
        for cell in notebook["cells"]:
            is_solution = cell["metadata"].get("nbgrader", {}).get("solution", False)
            assert is_solution == ("### BEGIN SOLUTION" in "".join(cell["source"])), name


def test_test_cells_judge_the_answers_in_the_notebook(monkeypatch):
    notebook = source_version(json.loads((EXERCISES / NAME / "exercise.ipynb").read_text()), RUBRIC)
    cells = {
        cell["metadata"].get("nbgrader", {}).get("grade_id"): "".join(cell["source"]) for cell in notebook["cells"]
    }
    namespace = {"exercise": Exercise(NAME, EXERCISES)}
    namespace["manifest"] = cells["manifest-solution"]
    exec(cells["once"], namespace)
    exec(cells["again"], namespace)
    namespace["manifest"] = namespace["manifest"].replace("  template:", "  backoffLimit: 0\n  template:")
    with pytest.raises(NotMet, match="Hint: A standalone Pod") as caught:
        exec(cells["again"], namespace)
    assert caught.value._render_traceback_()[0] == "the report failed, and it was not retried"


@pytest.mark.skipif(not shutil.which("nbgrader"), reason="nbgrader is not installed")
def test_nbgrader_itself_gives_the_points(tmp_path):
    source = write_source(EXERCISES / NAME, RUBRIC, tmp_path)
    subprocess.run(["nbgrader", "generate_assignment", NAME], cwd=tmp_path, check=True)
    released = (tmp_path / f"release/{NAME}/{NAME}.ipynb").read_text()
    assert "HIDDEN" not in released and "SOLUTION" not in released
    solved = json.loads(source.read_text())
    for cell in solved["cells"]:
        cell["source"] = re.sub(r"### BEGIN HIDDEN.*", "", "".join(cell["source"]), flags=re.DOTALL)
    for learner, text in (("ann", json.dumps(solved)), ("ben", released)):
        folder = tmp_path / "submitted" / learner / NAME
        folder.mkdir(parents=True)
        (folder / f"{NAME}.ipynb").write_text(text)
    for command in ("autograde", "generate_feedback"):
        subprocess.run(["nbgrader", command, NAME], cwd=tmp_path, check=True)
    subprocess.run(["nbgrader", "export"], cwd=tmp_path, check=True)
    assert re.findall(r"(ann|ben),.*,([\d.]+),([\d.]+)$", (tmp_path / "grades.csv").read_text(), re.MULTILINE) == [
        ("ann", "5.0", "5.0"),
        ("ben", "0.0", "5.0"),
    ]
    assert (tmp_path / f"feedback/ann/{NAME}/{NAME}.html").is_file()
