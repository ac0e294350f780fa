"""Grades on their way back: exports as the learning systems write them, changed in the right cells only."""

import codecs
import csv
import io
import json
import zipfile
from datetime import datetime
from xml.etree import ElementTree

import pytest

from k8slab.classroom.grader.export.fill_export import give_back
from k8slab.classroom.grader.export.formats.nbgrader import write_gradebook, write_table
from k8slab.classroom.grader.export.grade_tables import write_all
from k8slab.classroom.grader.export.return_grades import return_all
from k8slab.classroom.grader.intake.enrol import enrol
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.cli import main
from k8slab.errors import K8sLabError
from tests.classroom.grader.intake.test_systems import collect, pack

PASSED = {"name": "a", "title": "It runs", "status": "passed", "score": 8, "max_score": 8, "output": "", "hint": ""}
FAILED = {
    "name": "b",
    "title": "It stays",
    "status": "failed",
    "score": 0,
    "max_score": 2,
    "output": "no",
    "hint": "Ask",
}
COMMENT = "8 of 10 points. Not passed: It stays. Ask"

MOODLE = (
    'Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Grade can be changed",'
    '"Last modified (grade)","Feedback comments"\r\n'
    '"Participant 1234567","=Ada, Byron",ada@example.org,,,"100.00",Yes,-,\r\n'
    '"Participant 1234568","Bo ""B"" Ek",bo@example.org,,5.00,"100.00",Yes,-,"two\nlines"\r\n'
    '"Participant 1234569",Cy,cy@example.org,,,"100.00",No,-,'
)
GERMAN = (
    "ID;Vollständiger Name;E-Mail-Adresse;Bewertung;Bestwertung;Bewertung kann geändert werden;Feedback als Kommentar\n"
    'Teilnehmer/in1234567;Ada;ada@example.org;;"100,00";Ja;\n'
)
CANVAS = (
    "Student,ID,SIS User ID,SIS Login ID,Section,Other (11),Web server (4711),Current Score\n"
    ",,,,,,Manual Posting,\n"
    "    Points Possible,,,,,5,20,(read only)\n"
    '"Byron, Ada",1234567,s1,ada,S1,1,,\n'
    '"Ek, Bo",102,s2,bo,S1,2,EX,\n'
)
BLACKBOARD = (
    '"Last Name"\t"First Name"\t"Username"\t"web-server [Total Pts: 100 Score] |1344236"\t"Feedback to Learner"\n'
    '"Byron"\t"Ada"\t"1234567"\t""\t""\n'
)
SAKAI = (
    '"web","SCORE_GRADE_TYPE"\n""\n"Display ID","ID","Last Name","First Name","grade","Late submission"\n'
    '"1234567","u-1","Byron","Ada","","No"\n'
)


def result(**more):
    known = {
        "exercise": "web-server",
        "learner": "ada",
        "student": "ada",
        "verdict": "graded",
        "tests": [PASSED, FAILED],
    }
    return Result(**{**known, "score": 8, "max_score": 10, "origin": Origin(name="Ada", key="1234567"), **more})


#: Each export, its encoding, and what is different afterwards.
EXPORTS = {
    "Moodle": (MOODLE, "utf-8", {',,,"100.00",Yes,-,\r\n': f',,80,"100.00",Yes,-,{COMMENT}\r\n'}),
    "Moodle with a mark": (MOODLE, "utf-8-sig", {',,,"100.00",Yes,-,\r\n': f',,80,"100.00",Yes,-,{COMMENT}\r\n'}),
    "Moodle in German": (GERMAN, "cp1252", {';;"100,00";Ja;': f';80;"100,00";Ja;{COMMENT}'}),
    "Blackboard": (BLACKBOARD, "utf-16", {'"1234567"\t""\t""': f'"1234567"\t"80"\t"{COMMENT}"'}),
    "Sakai": (SAKAI, "utf-8", {'"Ada",""': '"Ada","8"'}),
}


@pytest.mark.parametrize("name", EXPORTS)
def test_only_grade_and_feedback_change(tmp_path, name):
    text, encoding, changes = EXPORTS[name]
    path = tmp_path / "export.csv"
    path.write_bytes(text.encode(encoding))
    for old, new in changes.items():
        assert text.count(old) == 1
        text = text.replace(old, new)
    filled = give_back([result()], path)
    assert filled.data == text.encode(encoding)
    assert filled.entered == 1
    assert [note for note in filled.notes if "was read as Windows-1252" not in note] == []


def test_what_cannot_be_entered_is_named(tmp_path):
    path = tmp_path / "export.csv"
    path.write_text(MOODLE)
    people = {"Cy": "1234569", "Di": "9"}
    found = give_back([result(student=name, origin=Origin(name=name, key=key)) for name, key in people.items()], path)
    assert found.data == path.read_bytes()
    assert found.notes == ["Cy has a locked grade", "Di is not in the list"]
    path.write_text(MOODLE.replace("100.00", "Satisfactory"))
    assert give_back([result()], path).notes == ["Ada has 'Satisfactory' as maximum, which is not a number of points"]
    path.write_text(CANVAS)
    found = give_back([result(student="bo", origin=Origin())], path)
    assert found.notes == ["bo has 'EX' there, which was kept"]
    assert b"Ek, Bo" not in found.data


def test_the_best_of_several_results_counts(tmp_path):
    path = tmp_path / "export.csv"
    path.write_text(SAKAI)
    found = give_back([result(score=9), result(score=3)], path)
    assert b'"Ada","9"' in found.data
    assert found.notes == ["web-server: some learners have several results; the best counts for Ada"]


def test_a_grade_finds_its_column(tmp_path):
    path = tmp_path / "export.csv"
    path.write_text(CANVAS.replace("S1,1,", "S1,,"))
    with pytest.raises(K8sLabError, match=r"which column is for dns\? Name one of 'Other \(11\)'"):
        give_back([result(exercise="dns")], path)
    assert b"S1,4\n" in give_back([result(exercise="dns")], path, "other").data
    both = give_back([result(), result(exercise="other", score=10)], path)
    assert b"S1,5,16\n" in both.data
    path.write_text("Username,Name\nada,Ada\n")
    with pytest.raises(K8sLabError, match="no column for grades"):
        give_back([result()], path)


def test_broken_tables_are_refused_with_a_reason(tmp_path):
    path = tmp_path / "export.csv"
    for data, why in (
        (b"PK\x03\x04", "export it as CSV"),
        (b"", "no column that names"),
        (b'a,"b\nc', "quote in line 1"),
    ):
        path.write_bytes(data)
        with pytest.raises(K8sLabError, match=why):
            give_back([result()], path)


def test_a_list_joins_exercises_and_tells_who_is_missing(tmp_path):
    lists = []
    for number, key in enumerate(("1234567", "7654321")):
        lists.append(tmp_path / f"{number}.csv")
        lists[-1].write_text(MOODLE.replace("1234567", key))
    files = [
        pack(tmp_path / f"{key}.zip", [f"Ada_{key}_assignsubmission_file/a.ipynb"]) for key in ("1234567", "7654321")
    ]
    found = collect(tmp_path, *files)
    assert list(enrol(found, ClassList(lists)).missing) == ["bo@example.org", "cy@example.org"]
    assert [one.id for one in found] == ["ada@example.org"] * 2


def test_names_that_look_like_formulas_survive_a_spreadsheet(tmp_path):
    write_table([result(student="=ada")], tmp_path)
    path = tmp_path / "nbgrader.csv"
    assert ",'=ada," in path.read_text(encoding="utf-8")
    assert [one.id for one in ClassList([path]).learners] == ["=ada"]


def test_nbgraders_gradebook_has_the_grades(tmp_path):
    api = pytest.importorskip("nbgrader.api")
    for _ in range(2):
        write_gradebook([result()], tmp_path)
    with api.Gradebook(f"sqlite:///{tmp_path}/gradebook.db") as book:
        (one,) = book.assignment_submissions("web-server")
        assert (one.student.id, one.score, one.max_score) == ("ada", 8, 10)


def test_moodles_worksheet_tells_when_something_was_handed_in(tmp_path):
    path = tmp_path / "list.csv"
    for title, text in (
        ("Last modified (submission)", "Tuesday, 10 February 2026, 5:30 PM"),
        ("Zuletzt geändert (Abgabe)", "Dienstag, 10. Februar 2026, 17:30"),
    ):
        path.write_text(
            f'Identifier,Grade,Maximum grade,Email address,{title}\nParticipant 12,,10,ada@x.org,"{text}"\n'
        )
        found = collect(tmp_path, pack(tmp_path / "x.zip", ["Ada_12_assignsubmission_file/a.ipynb"]))
        assert enrol(found, ClassList([path]))[:3] == ({}, [], [])
        assert found[0].when == datetime(2026, 2, 10, 17, 30)


def test_people_are_found_by_hand_written_names_only_if_nobody_shares_them(tmp_path):
    path = tmp_path / "list.csv"
    path.write_text(
        "Username,Name,Email\nab1,Ada Byron,ada@example.org\nbe1,Bo Ek,x@example.org\nbe2,Bo Ek,y@example.org\n"
    )
    found = collect(tmp_path, pack(tmp_path / "x.zip", ["Ada_Byron.ipynb", "bo ek.ipynb"]))
    warning = GradingWarning(Cause.ROSTER, "Not in the roster: bo ek", ("bo ek",))
    assert enrol(found, ClassList([path]))[:3] == ({"be1": "Bo Ek", "be2": "Bo Ek"}, [warning], [])
    assert [one.id for one in found] == ["ab1", "bo ek"]


PLACES = {
    "Moodle": ("x/Ada_12_assignsubmission_file/sub/a.ipynb", "Ada_12_assignsubmission_file_/web-server.html"),
    "Canvas": ("ada_LATE_101_9001_a.ipynb", "ada_LATE_101_9001_web-server.html"),
    "Sakai": (
        "hw1/Byron, Ada(ada)/Submission attachment(s)/a.ipynb",
        "hw1/Byron, Ada(ada)/Feedback Attachment(s)/web-server.html",
    ),
    "ILIAS": ("HW/Byron_Ada_ada_2345678/a.ipynb", "Byron_Ada_ada_2345678/web-server.html"),
    "OpenOLAT": ("Ada_Byron_ada/2_submissions/a.ipynb", "ada/web-server.html"),
    "nbgrader": ("submitted/ada/hw1/a.ipynb", "feedback/ada/hw1/web-server.html"),
}


@pytest.fixture
def grades(tmp_path):
    """A folder as `k8slab grade` leaves it, with a submission from each system."""
    folder = tmp_path / "grades"
    (folder / "feedback").mkdir(parents=True)
    results = []
    for system, (place, _) in PLACES.items():
        page = f"feedback/{system}.html"
        (folder / page).write_text(system)
        results.append(result(learner=system, feedback=page, origin=Origin(key="1234567", system=system, place=place)))
    write_all(results, folder)
    return folder


def test_feedback_goes_back_under_the_names_that_systems_look_for(tmp_path, grades):
    list(return_all(read_all(grades), grades, [], tmp_path / "out", "", []))
    for system, (_, name) in PLACES.items():
        with zipfile.ZipFile(tmp_path / "out" / f"feedback-{system.lower()}.zip") as archive:
            assert [one for one in archive.namelist() if not one.endswith(".txt")] == [name]
            assert archive.read(name) == system.encode()


def test_clusters_of_failed_checks_go_back_beside_the_page(tmp_path):
    folder = tmp_path / "grades"
    (folder / "feedback").mkdir(parents=True)
    for name in ("ada.html", "ada-copies.k8slab"):
        (folder / "feedback" / name).write_text(name)
    origin = Origin(key="1", system="Moodle", place=PLACES["Moodle"][0])
    tests = [{"name": "copies", "score": 0, "max_score": 1}]
    write_all([result(learner="ada", feedback="feedback/ada.html", origin=origin, tests=tests)], folder)
    list(return_all(read_all(folder), folder, [], tmp_path / "out", "", []))
    with zipfile.ZipFile(tmp_path / "out" / "feedback-moodle.zip") as archive:
        there = "Ada_12_assignsubmission_file_"
        assert archive.namelist() == [f"{there}/web-server.html", f"{there}/ada-copies.k8slab"]


def test_sakai_gets_grades_and_feedback_in_one_zip(tmp_path, grades):
    (tmp_path / "grades.csv").write_text(SAKAI)
    list(return_all(read_all(grades), grades, [tmp_path / "grades.csv"], tmp_path / "out", "", []))
    with zipfile.ZipFile(tmp_path / "out" / "feedback-sakai.zip") as archive:
        assert '"Ada","8"' in archive.read("hw1/grades.csv").decode()


def test_other_programs_formats(tmp_path, grades):
    out = tmp_path / "out"
    list(return_all(read_all(grades), grades, [], out, "", ["gradescope", "junit", "nbgrader"]))
    record = json.loads((out / "gradescope" / "Canvas.json").read_text(encoding="utf-8"))
    assert (record["score"], [test["status"] for test in record["tests"]]) == (8, ["passed", "failed"])
    suite = ElementTree.parse(out / "junit.xml").getroot()[0]
    assert (suite.get("tests"), suite.get("failures"), suite.get("errors")) == ("2", "1", "0")
    rows = list(csv.DictReader(io.StringIO((out / "nbgrader.csv").read_text(encoding="utf-8"))))
    assert (rows[0]["assignment"], rows[0]["student_id"], rows[0]["score"]) == ("web-server", "ada", "8")


def test_the_command_fills_an_export(tmp_path, grades, capsys):
    (tmp_path / "export.csv").write_text(SAKAI)
    assert main(["return", str(grades), str(tmp_path / "export.csv"), "--out", str(tmp_path / "out")]) == 0
    assert "export.csv with 1 grades" in capsys.readouterr().out
    assert main(["return", str(tmp_path), "--out", str(tmp_path / "out")]) != 0
    assert "give the folder that" in capsys.readouterr().err


def test_an_export_is_never_overwritten(tmp_path, grades):
    (tmp_path / "export.csv").write_bytes(codecs.BOM_UTF8 + MOODLE.encode())
    with pytest.raises(K8sLabError, match="choose another folder"):
        list(return_all(read_all(grades), grades, [tmp_path / "export.csv"], tmp_path, "", []))
