"""A result that needs a decision, from the class report to the returned grade."""

import csv
import json
import zipfile
from pathlib import Path

import pytest

from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.lms.roster import read_sheets
from k8slab.classroom.grader.model.result import UNDECIDED, Result, best
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.grader.record.table_files import path_rows
from k8slab.cli import main
from k8slab.errors import K8sLabError
from tests.classroom.grader.repository.samples import below, write

CHECK = """### %s CHECKS
from k8slab.course import check

@check("It says so", points=4, answers=("manifest",))
def says(case):
    case.expect("%s" in case.answer("manifest") and "spoilt" not in case.answer("manifest"), "it does not")
"""


def settings(value, name="a"):
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {{a: {value}}}\n"


def column(file, title):
    return [row[title] for row in csv.DictReader(Path(file).read_text("utf-8-sig").splitlines())]


def returned():
    assert main(["return", "grades", "sheet.csv", "--out", "back", "--include-doubtful"]) == 0
    with zipfile.ZipFile("back/feedback-moodle.zip") as archive:
        return column("back/sheet.csv", "Grade"), sorted({name[0] for name in archive.namelist()})


def test_an_undecided_result_waits_for_the_instructor(tmp_path, monkeypatch, warm):
    sources = CHECK % ("PUBLIC", "public"), CHECK % ("HIDDEN", "hidden")
    cells = [{"cell_type": "code", "metadata": {}, "source": one} for one in sources]
    files = {
        "exercises/own/exercise.ipynb": json.dumps({"cells": cells}),
        "sheet.csv": "Identifier,Full name,Grade,Maximum grade\n" + "".join(f"Participant {n},{n},,4\n" for n in "123"),
        **below("in/A_1_assignsubmission_file", {"01/a.yaml": settings("hidden"), "02/a.yaml": settings("public")}),
        **below("in/B_2_assignsubmission_file", {"a.yaml": settings("hidden")}),
        **below("in/C_3_assignsubmission_file", {"a/a.yaml": settings("spoilt"), "b/a.yaml": settings("public", "b")}),
    }
    monkeypatch.chdir(write(tmp_path, files))
    grade_folder("in", Path("exercises"), None, grades := Path("grades"), trust=True)
    assert column("grades/grades.csv", "score") == ["", "4", ""]
    assert column("grades/decisions.csv", "path") == ["./02", "./01", "b", "**", "a"]
    page = Path("grades/class.html").read_text("utf-8")
    assert page.partition("<h2>")[2].startswith("Needs a decision") and "4.0 of 4 points" in page
    assert returned() == (["", "4", ""], ["B"])

    table = Path("grades/decisions.csv")
    table.write_bytes(table.read_bytes().replace(b",,./01", b",Yes,./01") + b"own,typo,yes,a,\n")
    with Path("grades/by-hand.csv").open("a") as file:
        file.write("own,C_3,,3,\n")
    lines = list(regrade(grades))
    assert "A (A_1)  own  undecided -> 4 of 4" in lines and any("typo has no submission" in one for one in lines)
    assert "no grades changed" in regrade(grades)
    assert read_all(grades)[0].files == ["01/a.yaml"] and returned() == (["4", "4", "3"], ["A", "B", "C"])


@pytest.mark.parametrize(("row", "told"), [("a,b,x,c,", "yes or no"), ("a,b,,c,", "yes or no"), (",b,yes,c,", "fill")])
def test_a_mistake_in_the_table_names_its_row(tmp_path, row, told):
    write(tmp_path, {"decisions.csv": f"assignment,student_id,accept,path,reason\n{row}\n"})
    with pytest.raises(K8sLabError, match=f"row 2: .*{told}"):
        path_rows(read_sheets(tmp_path / "decisions.csv")[0])


@pytest.mark.parametrize(("score", "verdict"), [(3, UNDECIDED), (4, "graded")])
def test_the_best_attempt_is_unknown_while_one_is_undecided(score, verdict):
    common = {"exercise": "a", "learner": "b", "max_score": 4}
    results = [Result(verdict=UNDECIDED, **common), Result(verdict="graded", score=score, **common)]
    assert best(results)[0].verdict == verdict
