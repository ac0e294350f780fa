"""Lists of learners as Canvas, Blackboard and Moodle write them, and as people save them."""

import openpyxl
import pytest

from k8slab.classroom.grader.lms.columns import column_for
from k8slab.classroom.grader.lms.roster import Roster

BOTH = [("a@example.org", "Learner A"), ("b@example.org", "Learner B")]
LISTS = {
    "Moodle's participants": "First name,Surname,Email address,Groups\nLearner,A,{a},\nLearner,B,{b},",
    "Moodle's gradebook": "Nombre,Apellido(s),Institución,Dirección de correo,hw\nLearner,A,,{a},-\nLearner,B,,{b},1",
    "capitals": "NAME;E-MAIL ADDRESS\nLearner A;{a}\nLearner B;{b}",
    "Name as the last name": "Name;Vorname;E-Mail\nA;Learner;{a}\nB;Learner;{b}",
    "Name as the first name": "Name,Surname,Mail\nLearner,A,{a}\nLearner,B,{b}",
    "title rows": "Class list\nID,CS101\n\nName,Email\nLearner A,{a}\nLearner B,{b}",
    "an unknown title": "Name,Contact\nLearner A,{a}\nLearner B,{b}",
}


def read(tmp_path, text, encoding="utf-8"):
    path = tmp_path / "list.csv"
    path.write_text(text.format(a="a@example.org", b="b@example.org"), encoding=encoding)
    return Roster(path)


def people(roster):
    return [(roster.person(row), roster.name(row)) for row in roster.rows]


@pytest.mark.parametrize("name", LISTS)
def test_a_list_gives_ids_and_names(tmp_path, name):
    assert people(read(tmp_path, LISTS[name])) == BOTH


def test_a_list_of_addresses_needs_no_title(tmp_path):
    assert people(read(tmp_path, "{a}\n{b}\n")) == [("a@example.org", ""), ("b@example.org", "")]


def test_names_and_usernames_do_not_make_a_list_blackboards(tmp_path):
    roster = read(tmp_path, "First name,Last name,Username,Email address\nLearner,A,ua,{a}")
    assert (roster.is_own_list, roster.person(1), roster.ids(1)) == (True, "ua", ("ua", "a@example.org"))


@pytest.mark.parametrize(
    "row",
    [
        *("Total,,15", "TOTAL (2 learners),,15", ",Class average,7.5", "14003,Total,15", "Mean,,7.5", "合计,,15"),
        *("Points Possible,,10", "(number),(text),(points)", "-,-,%", "ID,Name,Points", "Printed on 2 March,,"),
        "7001.5,Mean,7.5",
    ],
)
def test_a_summary_is_no_person(tmp_path, row):
    roster = read(tmp_path, f"ID,Name,Points\n{row}\n7001,Learner A,7\n7002,Learner B,8\n{row}\n")
    assert people(roster) == [("7001", "Learner A"), ("7002", "Learner B")]


@pytest.mark.parametrize(
    "text", ["login\nua\nmax\nsum\ntotal.b", "id,name\n1,A\n2,Max\n3,Sum\n4,Mean", "login\nmax\nmin\nsum\nmean"]
)
def test_a_person_may_have_the_name_of_a_summary(tmp_path, text):
    assert read(tmp_path, text).rows == [1, 2, 3, 4]


@pytest.mark.parametrize("test_student", ["Student,Test,9,,", f"Prueba,Estudiante,9,,{'0a' * 20}"])
def test_canvas_with_split_names(tmp_path, test_student):
    roster = read(
        tmp_path,
        "LastName,FirstName,ID,SIS User ID,SIS Login ID,Section,hw (501),Current Score (2026)\n"
        ",,,,,,Manual Posting,\n    Points Possible,,,,,,20.00,(read only)\n"
        f"A,Learner,1,s1,ua,S,,\n{test_student},S,,\n",
    )
    assert people(roster) == [("ua", "Learner A")]
    assert roster.layout.grades == ((6, "hw (501)", 20),)


@pytest.mark.parametrize("titles", ["Last Name|First Name|Username|Student ID", "Achternaam|Voornaam|Naam|Nummer"])
def test_blackboards_file_with_tabs(tmp_path, titles):
    grades = ["Overall Grade [Total Pts: up to 1,000 Letter] |11", "hw [Total Pts: 1,000 Score] |12"]
    rows = [[*titles.split("|"), *grades], ["A", "Learner", "ua", "7001"], ["T", "T", "ut_previewuser", ""]]
    roster = read(tmp_path, "".join("\t".join(f'"{cell}"' for cell in row) + "\n" for row in rows), "utf-16")
    assert (people(roster), roster.ids(1)) == ([("ua", "Learner A")], ("ua", "7001"))
    assert roster.layout.grades == ((5, grades[1], 1000),)


@pytest.mark.parametrize("last", ["Insgesamt,,2", "合计,2人,", "Number of students,,2", "Total students: 2,,"])
def test_a_row_of_units_and_a_count_are_no_persons(tmp_path, last):
    text = f"name,email,student id\ntext,address,number\nLearner A,{{a}},7001\nLearner B,{{b}},7002\n{last}"
    assert people(read(tmp_path, text)) == BOTH


@pytest.mark.parametrize("placeholder", ["-", "n/a", "tbd", "0", "2.02401E+11", "#REF!"])
def test_a_placeholder_is_no_id(tmp_path, placeholder):
    text = f"ID number,Name,Email\n{placeholder},Learner A,{{a}}\n{placeholder},Learner B,{{b}}"
    assert people(read(tmp_path, text)) == BOTH


def test_one_learner_may_have_several_rows(tmp_path):
    roster = read(tmp_path, "id,name,email,assignment\n7,Learner A,{a},one\n7,A. Learner,{a},two")
    assert [roster.person(row) for row in roster.rows] == ["7", "7"]


@pytest.mark.parametrize(
    "text",
    [
        "Student, ID, Section, hw (5) \nPoints\u00a0Possible,,,20\nA,1,S,",
        "ID,Student,Section,hw (5)\n,Points Possible,,20\n1,A,S,",
        "Last Name,First Name,Username, hw [Total Pts: 20 Score] |5 \nA,Learner,ua,",
    ],
)
def test_an_edited_gradebook_keeps_its_column_and_maximum(tmp_path, text):
    assert [(one.number, one.maximum) for one in read(tmp_path, text).layout.grades] == [(3, 20)]


@pytest.mark.parametrize(
    ("titles", "expected"),
    [
        ("Lab 1 (7),Lab 1 notes (8)", "Lab 1 (7)"),
        ("Lab 1: Pods (7),Lab 10 (8)", "Lab 1: Pods (7)"),
        ("Jobs (7),Lab 1 retake (8)", None),
        ("Pre-Lab 1 Quiz (7),Lab 10 (8)", None),
    ],
)
def test_an_assignment_gets_no_other_assignments_column(tmp_path, titles, expected):
    column = column_for(read(tmp_path, f"Student,ID,Section,{titles}\nA,1,S,,"), ["Lab 1"], ["Lab 1 retake", "Lab"])
    assert (column and column.title) == expected


def test_a_second_worksheet_of_learners_is_reported(tmp_path):
    book = openpyxl.Workbook()
    for sheet, address in ((book.active, "a@example.org"), (book.create_sheet(), "b@example.org")):
        sheet.append(["Email"])
        sheet.append([address])
    book.save(tmp_path / "list.xlsx")
    assert "only the first was read" in Roster(tmp_path / "list.xlsx").layout.warnings[0]


@pytest.mark.parametrize(
    "text",
    [
        "login,github_username\nua,first\nub2,second2",
        "login\nmax\nULearner",
        "login\nsuma\nAB123",
        "id,name\n7001,Median Learner\n7002,Learner B",
        "group,student_id\nUnit 1,7001\nUnit 2,7002",
        "identifier,github_username\nLearner A,\n{b},ub",
        "login,role,extension\nsid,student,\nub,student,3 days",
    ],
)
def test_no_learner_is_taken_for_a_summary_or_for_titles(tmp_path, text):
    assert read(tmp_path, text).rows == [1, 2]


def test_a_middle_name_makes_no_second_person(tmp_path):
    roster = read(tmp_path, "login,name,email\nua,Learner A,{a}\nua,Learner M. A,{b}")
    assert [roster.person(row) for row in roster.rows] == ["ua", "ua"]


def test_a_whole_name_beside_the_last_name_is_not_doubled(tmp_path):
    assert people(read(tmp_path, "name,last name,email\nLearner A,A,{a}\nLearner,B,{b}")) == BOTH
