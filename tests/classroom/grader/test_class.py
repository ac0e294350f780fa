"""A class from download to upload: nothing that affects a grade goes wrong in silence."""

import csv
import json
import re
import shutil
import zipfile
from pathlib import Path

import pytest

from k8slab.classroom.grader import intake
from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.export.fill_export import give_back
from k8slab.classroom.grader.intake.assignments import mismatches
from k8slab.classroom.grader.model.late_penalty import rule
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.cli import main
from k8slab.errors import K8sLabError
from tests.classroom.grader.intake.test_systems import collect, pack

CHECKS = """### PUBLIC CHECKS
from k8slab.course import check

@check("It is 3", points=4, answers=("number",))
def three(case):
    case.expect(case.answer("number") == 3, "it is not 3")
"""
WORKSHEET = (
    "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (submission),Feedback comments\n"
    'Participant 1,Twin,a@example.org,,100,"Tuesday, February 10, 2026, 5:30 pm",\n'
    "Participant 2,Twin,b@example.org,,100,2026年02月10日 星期二 09:00,\n"
    "Participant 3,Other,c@example.org,,100,2026-02-10 09:00,\n"
    "Participant 4,Absent,d@example.org,,100,-,\n"
)
LATE = rule("2026-02-10 12:00", "25% a day")


def solved(exercise, *more):
    cells = [{"cell_type": "code", "metadata": {}, "source": source} for source in ("number = 3", *more)]
    return json.dumps({"cells": cells, "metadata": {"k8slab": {"exercise": exercise}}})


@pytest.fixture
def room(tmp_path, warm, monkeypatch):
    """A folder with two exercises, a Moodle download for the first, and its worksheet."""
    folder = tmp_path / "class"
    for name in ("first", "second"):
        (folder / "exercises" / name).mkdir(parents=True)
        (folder / "exercises" / name / "exercise.ipynb").write_text(solved(name, CHECKS))
    handed = {"Twin_1": "first", "Twin_2": "first", "Other_3": "second"}
    pack(folder / "hw.zip", [(f"{who}_assignsubmission_file/a.ipynb", solved(name)) for who, name in handed.items()])
    (folder / "worksheet.csv").write_text(WORKSHEET, encoding="utf-8")
    monkeypatch.chdir(folder)
    return folder


def grade(download="hw.zip", **options):
    options.setdefault("rosters", [Path("worksheet.csv")])
    grade_folder(download, Path("exercises"), None, Path("grades"), **options)
    return {one.student: (one.exercise, one.score) for one in read_all(Path("grades"))}


def returned():
    assert main(["return", "grades", "worksheet.csv", "--out", "back"]) == 0
    with Path("back/worksheet.csv").open(encoding="utf-8") as file:
        return [row["Grade"] for row in csv.DictReader(file)]


def test_late_wrong_exercise_same_name_and_points_without_a_submission(room, capsys):
    grade(late=LATE, exercise="first")
    assert "Other (c@example.org) gets no points: the notebook is for the exercise 'second'" in capsys.readouterr().out
    assert returned() == ["75", "100", "0", ""]
    page = Path("grades/class.html").read_text(encoding="utf-8")
    assert "Twin (a@example.org)" in page and "Twin (b@example.org)" in page and ">Other</a>" in page
    assert "Wrong exercise." in page
    with Path("grades/by-hand.csv").open("a") as file:
        file.write(",D@example.org,three,3,By email\n,c@example.org,,1,\n,typo@example.org,,1,\n")
    assert any("typo@example.org has no submission" in line for line in regrade(Path("grades")))
    assert returned() == ["75", "100", "25", "75"]
    assert "By email" in Path("grades/feedback/d@example.org.html").read_text(encoding="utf-8")


def test_a_folder_of_an_earlier_release_keeps_the_penalty_on_points_by_hand(room):
    grade(late=LATE)
    with Path("grades/by-hand.csv").open("a") as file:
        file.write(",a@example.org,,-2,\n")
    assert next(regrade(Path("grades"), diff=True)) == "Twin (a@example.org)  first  3 -> 1 of 4"
    stored = json.loads(Path("grades/batch.json").read_text())
    del stored["by_hand_after_penalty"]
    Path("grades/batch.json").write_text(json.dumps(stored))
    assert next(regrade(Path("grades"), diff=True)) == "Twin (a@example.org)  first  3 -> 1.5 of 4"


@pytest.mark.parametrize("options", [{"exercise": "first"}, {"any_exercise": True}])
def test_a_regrade_keeps_the_exercise_that_an_earlier_release_chose(room, options):
    grade(**options)
    stored = json.loads(Path("grades/batch.json").read_text())
    Path("grades/batch.json").write_text(json.dumps(stored | {"exercise": None, "any_exercise": False}))
    assert next(regrade(Path("grades"))) == "no grades changed"


def test_a_column_never_gets_the_grade_of_another_exercise(room):
    assert grade(any_exercise=True)["c@example.org"] == ("second", 4)
    assert returned() == ["100", "100", "", ""]
    with pytest.raises(K8sLabError, match="takes one exercise"):
        give_back(read_all(Path("grades"))[1:], Path("worksheet.csv"))


@pytest.mark.parametrize(
    ("download", "handed", "wrong", "is_unclear"),
    [
        ("hw.zip", {"A_1": "a", "B_2": "a", "C_3": "b"}, ["C_3"], True),
        ("K8s-b-77.zip", {"A_1": "a", "B_2": "b"}, ["A_1"], True),
        ("b.zip", {"A_1": "a", "B_2": "b", "C_3": "ab"}, ["A_1"], False),
        ("K8s-Long name-77.zip", {"A_1": "a"}, ["A_1"], False),
        ("K8s-b-77.zip", {"A_1": "a", "B_2": "a"}, [], False),
        ("hw.zip", {"A_1": "a", "B_2": "b"}, [], True),
        ("hw.zip", {"A_1": "ab", "B_2": "ab", "C_3": "a"}, [], False),
        ("all.zip", {"hw1/A_1": "a", "hw1/B_2": "a", "hw2/A_3": "b"}, [], False),
    ],
)
def test_the_assignment_is_told_by_its_name_or_else_by_the_majority(tmp_path, download, handed, wrong, is_unclear):
    files = [
        (f"{who}_assignsubmission_file/{one}.ipynb", solved(one)) for who, names in handed.items() for one in names
    ]
    hand_ins = collect(tmp_path, pack(tmp_path / download, files))
    found = mismatches(hand_ins, [Path(one.notebook.name).stem for one in hand_ins], ["a", "b", "long-name"], None)
    assert ([hand_ins[number].id for number in found.expected], bool(found.warnings)) == (wrong, is_unclear)


def test_a_folder_that_is_named_by_hand_may_mix_exercises_but_gets_a_warning(tmp_path):
    claims = ["a", "a", "b"]
    hand_ins = collect(
        tmp_path, pack(tmp_path / "hw.zip", [(f"{n}.ipynb", solved(one)) for n, one in enumerate(claims)])
    )
    found = mismatches(hand_ins, claims, ["a", "b"], None)
    assert found.expected == {} and "--exercise NAME" in str(found.warnings[0])
    assert mismatches(hand_ins, claims, ["a", "b"], "a").expected == {2: "a"}


def test_a_deadline_is_never_skipped_in_silence(room, capsys):
    Path("worksheet.csv").write_text(WORKSHEET.replace("2026年02月10日 星期二", "11/02/2026"), encoding="utf-8")
    with pytest.raises(K8sLabError, match=r"row 3: '11/02/2026 09:00' is ambiguous"):
        grade(late=LATE)
    assert not Path("grades").exists()
    assert grade(late=LATE, date_order="DMY")["b@example.org"] == ("first", 3)
    # The gradebook still has the times of the earlier worksheet.
    assert grade(late=LATE, rosters=[])["b@example.org"] == ("first", 3)
    assert "No late penalty" not in capsys.readouterr().out
    Path("grades").rename("earlier")
    grade(late=LATE, rosters=[])
    assert re.search(
        r"Twin \(Twin_1\), Twin \(Twin_2\) in first: The late penalty .* cannot be", capsys.readouterr().out
    )


def test_canvas_excuses_a_learner_in_a_command_too(room, capsys):
    pack(room / "canvas.zip", [("a_101_9001_a.ipynb", solved("first"))])
    Path("canvas.csv").write_text("Student,ID,SIS Login ID,Section,first (5)\nA,101,a,S,EX\n")
    assert grade("canvas.zip", rosters=[Path("canvas.csv")]) == {"a": ("first", 4)}
    assert "withdrawn or excused from first, so graded but not returned: A\n" in capsys.readouterr().out
    Path("canvas.csv").write_text("Student,ID,SIS Login ID,Section,first (5)\nA,101,a,S,\n")
    assert main(["return", "grades", "canvas.csv", "--out", "back"]) == 0
    assert Path("back/canvas.csv").read_text().strip().endswith(",4")


def test_a_renumbered_roster_is_reported(room, capsys):
    pack(room / "work.zip", [("a/a.ipynb", solved("first")), ("b/a.ipynb", solved("first"))])
    for rows in ("1,One,a@example.org\n2,Two,b@example.org", "1,Two,b@example.org\n2,One,a@example.org"):
        Path("list.csv").write_text(f"id,name,email\n{rows}")
        grade("work.zip", rosters=[Path("list.csv")])
    assert capsys.readouterr().out.count("the list gives the ID 1 to Two") == 1


def test_late_anonymous_files_from_canvas(room):
    names = "LATE_anon_Xy9zQ_9002_a.ipynb", "anon_Ab3dE_9003_a.ipynb", "LATE_101_9004_a.ipynb"
    pack(room / "canvas.zip", [*((name, solved("first")) for name in names), "LATE_anon_Xy9zQ_text.html"])
    grade("canvas.zip", rosters=[])
    assert {one.origin.key: one.origin.late for one in read_all(Path("grades"))} == {
        "Xy9zQ": True,
        "Ab3dE": False,
        "101": True,
    }
    assert main(["return", "grades", "--out", "back"]) == 0
    with zipfile.ZipFile("back/feedback-canvas.zip") as archive:
        assert sorted(archive.namelist()) == sorted(name.replace("a.ipynb", "first.html") for name in names)


def test_nbgrader_gets_the_files_that_release_feedback_needs(room, capsys):
    """nbgrader 0.9 finds a page by the notebook's name and the secret, and stops at the first missing file."""
    receipt = {"timestamp.txt": "2026-01-31 15:00:00.123456 UTC", "submission_secret.txt": "0f" * 64}
    for learner, files in {"a": receipt, "b": {}}.items():
        (room / f"submitted/{learner}/hw1").mkdir(parents=True)
        for name, text in {"problem1.ipynb": solved("first"), **files}.items():
            (room / f"submitted/{learner}/hw1/{name}").write_text(text)
    grade("submitted", rosters=[])
    assert main(["return", "grades", "--out", "back"]) == 0
    assert "b has no submission_secret.txt" in capsys.readouterr().out
    with zipfile.ZipFile("back/feedback-nbgrader.zip") as archive:
        assert set(archive.namelist()) == {f"feedback/{a}/hw1/{b}" for a in "ab" for b in ("problem1.html", *receipt)}
        assert {name: archive.read(f"feedback/a/hw1/{name}").decode() for name in receipt} == receipt


def test_regrade_works_after_a_move(room, tmp_path, monkeypatch):
    grade()
    assert str(tmp_path) not in Path("grades/batch.json").read_text()
    monkeypatch.chdir(tmp_path)
    moved = room.rename(tmp_path / "moved")
    assert next(regrade(moved / "grades")) == "no grades changed"
    (tmp_path / "far/away").mkdir(parents=True)
    alone = (moved / "grades").rename(tmp_path / "far/away/grades")
    assert next(regrade(alone)) == "no grades changed"
    (moved / "hw.zip").rename("renamed.zip")
    with pytest.raises(K8sLabError, match="give its new path with --submissions"):
        next(regrade(alone))
    assert main(["regrade", str(alone), "--submissions", "renamed.zip"]) == 0
    assert next(regrade(alone, diff=True)) == "no grades changed"


def test_regrade_finds_the_absolute_paths_of_earlier_releases(room):
    grade()
    stored = {"submissions": ["/gone/class/hw.zip"], "rosters": [r"C:\gone\worksheet.csv"]}
    stored |= {"exercises": "/gone/class/exercises", "rubrics": "/gone/k8slab/grading"}
    Path("grades/batch.json").write_text(json.dumps(stored))
    lines = list(regrade(Path("grades"), diff=True))
    assert f"/gone/class/hw.zip no longer exists; using {room / 'hw.zip'}" in lines
    assert "no grades changed" in lines
    shutil.rmtree("exercises")
    with pytest.raises(K8sLabError, match="there is no rubric for 'first'"):
        list(regrade(Path("grades")))


def test_the_lesson_in_a_submitted_handout_is_not_graded(tmp_path):
    files = [("a/first/exercise.ipynb", solved("first")), ("a/first/lesson/pods.ipynb", '{"cells": []}')]
    (one,) = intake.submissions(collect(tmp_path, pack(tmp_path / "hw.zip", files)))
    assert one.name == "first/exercise.ipynb"
