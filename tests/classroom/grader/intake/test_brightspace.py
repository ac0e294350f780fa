"""Brightspace's downloads, its grades export, and the way from one to the other."""

from datetime import datetime

import pytest

from k8slab.classroom.grader.export.fill_export import give_back
from k8slab.classroom.grader.intake.enrol import enrol
from k8slab.classroom.grader.intake.systems import brightspace
from k8slab.classroom.grader.lms.class_list import ClassList
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.lms.terms import misspelled_columns
from k8slab.classroom.grader.model.origin import Origin
from tests.classroom.grader.intake.test_gradebook import result
from tests.classroom.grader.intake.test_systems import collect, pack

EXPORT = (
    "OrgDefinedId,Username,Last Name,First Name,Email,"
    "Quiz Points Grade <Numeric MaxPoints:5 Weight:10 Category:web-server CategoryWeight:20>,"
    "web-server Points Grade <Numeric MaxPoints:20>,Calculated Final Grade Numerator,End-of-Line Indicator\r\n"
    "#7001,#ua,A,Learner,a@example.org,3,,3,#\r\n"
    "#,#ub,B,Learner,b@example.org,4,,4,#\r\n"
)


@pytest.mark.parametrize("separator", ["/", " - "])
@pytest.mark.parametrize(
    ("older", "newer"),
    [
        ("Feb 28, 2026 1159 PM", "Mar 2, 2026 105 PM"),
        ("Mar 2, 2026 1205 AM", "Mar 2, 2026 1_05 PM"),
        ("2 March, 2026 926 AM", "02 March, 2026 105 PM"),
        ("28 februari 2026 2359", "2 maart 2026 1305"),
        ("2 mars 2026 9 h 26", "2 mars 2026 13 h 05"),
    ],
)
def test_the_newest_attempt_counts(tmp_path, separator, older, newer):
    files = [
        f"39786-640693 - Learner A - {newer}{separator}new - final.ipynb",
        f"39786-640693 - Learner A - {older}{separator}old.ipynb",
        f"39787-640693 - Learner A - {older}{separator}other.ipynb",
        ("index.html", "<html></html>"),
    ]
    found = collect(tmp_path, pack(tmp_path / "hw Download.zip", files))
    assert [(one.id, one.system, one.attempt, one.notebook.name) for one in found] == [
        ("Learner A_39786", "Brightspace", 2, "new - final.ipynb"),
        ("Learner A_39787", "Brightspace", 1, "other.ipynb"),
    ]
    assert found[0].when == datetime(2026, 3, 2, 13, 5)
    assert (found.warnings, [one.why for one in found.left_out]) == ([], ["metadata from Brightspace"])
    assert brightspace.SYSTEM.back(found[0].place, "hw.html") == files[0].replace("new - final.ipynb", "hw.html")


def test_an_ambiguous_time_is_reported(tmp_path):
    found = collect(tmp_path, pack(tmp_path / "d.zip", ["1-2 - Learner A - 03-02-2026 926 PM/a.ipynb"]))
    assert found[0].when is None
    assert "an older attempt may count" in found.warnings[0].text


@pytest.mark.parametrize("name", ["Learner A", "A, Learner", "A Learner", "ua Learner A"])
def test_a_submission_reaches_its_row_by_name(tmp_path, name):
    path = tmp_path / "export.csv"
    path.write_bytes(EXPORT.encode())
    found = collect(tmp_path, pack(tmp_path / "d.zip", [f"7001-2 - {name} - Mar 2, 2026 105 PM/a.ipynb"]))
    assert enrol(found, ClassList([path])).missing == {"ub": "Learner B"}
    assert (found[0].id, set(found[0].logins)) == ("ua", {"ua", "7001", "a@example.org"})
    marks = [result(student="Learner_A_39786", origin=Origin(name=name, system="Brightspace"))]
    guessed = give_back(marks, path)
    assert guessed.entered == 0 and "only a guess that they are Learner A (ua)" in guessed.withheld[0].text
    filled = give_back(marks, path, accepted=["Learner_A_39786"])
    assert filled.data.decode() == (
        "OrgDefinedId,Username,Last Name,First Name,Email,web-server Points Grade <Numeric MaxPoints:20>,"
        "End-of-Line Indicator\r\n#7001,#ua,A,Learner,a@example.org,16,#\r\n"
    )


def test_an_export_without_names_gets_a_warning(tmp_path):
    path = tmp_path / "export.csv"
    path.write_text("OrgDefinedId,hw Points Grade <Numeric MaxPoints:10>,End-of-Line Indicator\n#7001,,#\n")
    assert Roster(path).person(1) == "7001"
    assert "with Last Name and First Name" in misspelled_columns(Roster(path))[0]


def test_two_users_with_one_name_do_not_share_a_row(tmp_path):
    (path := tmp_path / "export.csv").write_bytes(EXPORT.encode())
    files = [f"{user}-2 - Learner A - Mar 2, 2026 105 PM/a.ipynb" for user in (1, 2)]
    found = collect(tmp_path, pack(tmp_path / "d.zip", files))
    assert set(enrol(found, ClassList([path])).missing) == {"ua", "ub"}
    assert [one.id for one in found] == ["Learner A_1", "Learner A_2"]
