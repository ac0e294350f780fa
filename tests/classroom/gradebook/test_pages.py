"""Deadlines, marking, publishing and exports, through the forms of the pages."""

import re
import sqlite3
from contextlib import closing

import pytest

from k8slab.classroom.grader.model.origin import Origin
from k8slab.cli import main
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course

BY_HAND = "assignment,student_id,check,points,comment\n"


@pytest.fixture
def you(tmp_path):
    write_course(tmp_path)
    made = Instructor.at(tmp_path)
    assert made.assign() == ""
    made.store(result("a", 10, "2026-03-11 23:30+00:00"), result("b", 0))
    return made


@pytest.mark.parametrize(
    ("rule", "mark"),
    [
        ({}, "9 unpublished, late"),
        ({"zone": "Asia/Shanghai"}, "8 unpublished, late"),
        ({"share": "60", "most": "25"}, "7.5 unpublished, late"),
        ({"late": "hard"}, "0 unpublished, late"),
        ({"late": "none"}, "10 unpublished, late"),
        ({"due": "2026-03-11T19:30", "zone": "America/New_York"}, "10 unpublished"),
    ],
)
def test_a_new_rule_applies_without_a_regrade(you, rule, mark):
    assert you.assign(name=NAME, **rule) == ""
    assert you.marks()["a"] == mark


@pytest.mark.parametrize(
    ("form", "told"),
    [
        ({"exercise": []}, "at least one exercise"),
        ({"exercise": "../x"}, "no exercise"),
        ({"exercise": NAME}, "already in Week 1"),
        ({"due": ""}, "needs a deadline"),
        ({"due": "0026-03-10T10:00"}, "not a date"),
        ({"zone": "CEST"}, "no time zone"),
        ({"share": "nan"}, "not a number"),
        ({"weight-quota": "0"}, "above zero"),
    ],
)
def test_a_refused_assignment_keeps_what_was_typed(you, form, told):
    assert told in you.assign(**{"title": "Week 2", "exercise": "quota"} | form)
    assert 'value="Week 2"' in you.response.body and "Week 2" not in you.get("")


def test_decisions_survive_when_an_assignment_grows_and_when_the_course_takes_it_over(you, tmp_path):
    you.do("assignment", "extend", whom="a", until="2026-03-12T00:00")
    you.mark("b", 5, check="right")
    you.assign(name=NAME, exercise=[NAME, "quota"], **{f"weight-{NAME}": 30})
    you.store(result("b", 10, "2026-03-20 10:00", exercise="quota"))
    you.do("assignment", "extend", name="week-1", whom="b", waived="on")
    you.do("marking", "mark", **you.form("a", "week-1") | {"points:week-1/": "2"})
    assert you.marks() == {"a": "32 unpublished", "b": "25 unpublished, late"}
    write_course(tmp_path, f"[assignments.hw]\nexercises = ['{NAME}', 'quota']\ndue = '2026-03-10'\nlate = '50% a day'")
    assert you.marks() == {"a": "12 unpublished", "b": "15 unpublished, late"}
    assert "course.toml</code> defines" in you.get("assignment", name="hw")
    assert "change it there" in you.assign(name="hw")


def test_two_markers_notice_each_other(you):
    other, opened = Instructor(you.site, "assistant"), you.form("b")
    assert other.mark("b", 4, "Nearly", "right") == ""
    assert "assistant has changed this" in you.mark("b", 6, "My long comment", "right", opened)
    assert "Stored now: 4, Nearly" in you.response.body and ">My long comment<" in you.response.body
    assert you.mark("b", "1,5", form=opened) == ""
    assert you.marks()["b"] == "5.5 unpublished"


def test_a_form_is_saved_whole_or_not_at_all(you):
    assert "from -10 to 10" in you.mark("b", 11, form=you.form("b") | {f"points:{NAME}/right": "3"})
    assert you.marks()["b"] == "0 unpublished"


def test_undo_goes_back_step_by_step_and_can_be_undone(you):
    you.mark("b", 1)
    first = you.latest()
    you.mark("b", 2)
    assert f"change {first + 1} has replaced" in you.undo(first)
    for number, points in ((first + 1, 1), (first, 0), (first + 3, 1)):
        assert (you.undo(number), you.marks()["b"]) == ("", f"{points} unpublished")


def test_the_later_of_a_row_and_a_mark_counts(you):
    table = you.site.folder / "by-hand.csv"
    table.write_text(first := f"{BY_HAND}{NAME},B,It is 350,3,\n{NAME},c,,2,\n")
    assert (you.marks()["b"], you.marks()["c"]) == ("3 unpublished", "2 unpublished")
    you.mark("b", 4, check="right")
    assert you.marks()["b"] == "4 unpublished"
    table.write_text(first.replace(",3,", ",5,"))
    assert you.marks()["b"] == "5 unpublished"
    assert (you.undo(), you.marks()["b"], table.read_text()) == ("", "4 unpublished", first)
    table.write_text(first.replace(",3,", ",many,"))
    assert "by-hand.csv, row 2" in you.do("publish", "publish", plan=you.plan())


def test_a_regrade_keeps_a_mark_also_under_a_new_id(you):
    origin = Origin(system="Moodle", when="2026-03-09 10:00", place="C_7_assignsubmission_file/a.ipynb")
    you.store(result("C_7", 0, origin=origin))
    you.mark("C_7", 3)
    assert "given for other work" not in you.get("publish")
    you.store(result("c@example.org", 0, "2026-03-09 10:00", origin=origin))
    assert you.marks()["c@example.org"] == "3 unpublished" and "C_7" not in you.marks()
    assert "given for other work" in you.get("publish")


def test_a_resubmission_in_a_later_download_does_not_wipe_the_punctual_mark(you):
    def moodle(score, work, when):
        return result("c", score, submission_sha256=work, origin=Origin(system="Moodle", when=when))

    you.store(moodle(7, "first", "2026-03-09 10:00"))
    you.store(moodle(10, "second", "2026-03-09 10:00"))
    assert you.marks()["c"] == "undecided" and "its submission time has not" in you.get("publish")
    # Both downloads get the time of the new worksheet, and a fixed check has changed the first result.
    you.store(moodle(8, "first", "2026-03-14 10:00"), moodle(10, "second", "2026-03-14 10:00"))
    assert you.marks()["c"] == "6 unpublished, late"
    you.assign(name=NAME, late="hard")
    you.store(moodle(10, "second", "2026-03-14 10:00"))
    assert you.marks()["c"] == "8 unpublished" and "too late for any points" in you.get("publish")
    you.do("assignment", "extend", whom="c", until="2026-03-15T00:00")
    assert you.marks()["c"] == "10 unpublished"


def test_an_overruled_check_earns_no_more_than_a_right_answer(you):
    you.store(result("b", 0, "2026-03-11 10:00"))
    you.mark("b", 10, check="right")
    assert you.marks() == {"a": "9 unpublished, late", "b": "9 unpublished, late"}


def test_mistakes_in_the_table_are_named(you):
    (you.site.folder / "by-hand.csv").write_text(f"{BY_HAND}Week 1,a,,1,\n{NAME},bb,,1,\n")
    assert "row 2 was not used" in you.get("") and "Only by-hand.csv names this learner" in you.get("publish")


def test_the_command_returns_one_assignment_at_a_time(you, tmp_path, capsys):
    you.store(result("a", 10, exercise="quota"))
    command = ["return", str(you.site.folder), "--out", str(tmp_path / "back")]
    assert main(command) == 1 and "--assignment" in capsys.readouterr().err
    assert main([*command, "--assignment", "quota"]) == 0
    assert you.marks()["b"] == "0 unpublished" and "Already published: 1" in you.get("publish", name="quota")


def test_a_criterion_waits_for_a_person_and_counts_before_the_penalty(you, tmp_path):
    write_course(tmp_path, 'criteria.why = { title = "Explains why", points = 10 }')
    you.mark("b", 1)
    assert you.marks() == {"a": "undecided, late", "b": "undecided"}
    you.mark("a", 10, check="why")
    you.publish()
    assert you.marks() == {"a": "18 published, late", "b": "undecided"}
    write_course(tmp_path, "criteria.why = 10")
    assert "each criterion needs a title" in you.get("")


def test_only_the_plan_that_was_shown_is_published(you):
    you.store(result("c", 0, doubt="Whose login?"), result("d", 0, verdict="error"))
    shown = you.plan()
    you.mark("b", "", "See me")
    assert "marks have changed" in you.do("publish", "publish", plan=shown)
    you.publish()
    assert you.marks() == {"a": "9 published, late", "b": "0 published", "c": "undecided", "d": "undecided"}
    you.undo()
    assert you.marks()["b"] == "0 unpublished"


def test_one_comment_serves_the_same_failure(you):
    you.store(result("c", 0, output="web-7c5dd-x2x9z is Pending"), result("d", 0, output="web-9f6bb-k4p7q is Pending"))
    failure = you.get("failures").partition('name="failure" value="')[2][:12]
    form = {f"comment:{failure}": "Lower the requests"}
    assert "changed this group" in you.do("failures", "mark-failure", **form | {f"member:{failure}": ["b", "c"]})
    assert you.do("failures", "mark-failure", **form | {f"member:{failure}": ["c", "d"]}) == ""
    assert [one for one in "abcd" if "Lower the requests" in you.get("preview", learner=one)] == ["c", "d"]


def test_text_stays_text(you):
    text = '="><u>x'
    you.assign(name=NAME, title=text)
    you.store(result(text, 0, output=text, origin=Origin(name=text), flags=[text], doubt=text, login=text))
    you.mark(text, 1, text)
    for page in ("", "settings", "assignment", "marking", "failures", "publish", "history", "preview"):
        shown = you.get(page, learner=text)
        assert "&lt;u&gt;x" in shown and "<u>" not in shown
    assert f"'{text}" in you.marks()


def test_a_canvas_gradebook_gets_each_assignment_in_its_own_column(you):
    you.store(result("a", 9, origin=Origin(system="Moodle", key="2", when="2026-03-09 10:00")))
    head = "Student,ID,SIS User ID,SIS Login ID,Section,Week 10 (12),Week 1 (11)\n    Points Possible,,,,,10,100\n"
    assert you.do("", "upload", f"{head}A,1,,a,One,7,\n".encode(), file="canvas.csv") == ""
    assert you.get("filled", file="canvas.csv", download=1).endswith(
        b"Week 1 (11)\n    Points Possible,,,,,100\nA,1,,a,One,90\n"
    )
    assert "b is not in the list" in you.get("filled", file="canvas.csv")


@pytest.mark.parametrize(("name", "content"), [("a.csv", b"x,y\n1,2"), ("a.zip", b""), ("a.pdf", b"x")])
def test_a_useless_file_is_refused_by_name(you, name, content):
    assert you.do("assignment", "upload", content, file=name).startswith(name)


def test_two_learners_can_hand_in_the_same_content(you):
    for name in ("c.yaml", "d.yaml", "D.yaml"):
        you.do("assignment", "upload", b"kind: Job", file=name)
    assert re.findall(r'aria-label="Remove (.*?)"', you.get("assignment")) == ["c.yaml", "D.yaml"]


def test_the_cached_term_follows_new_learners_and_the_clock(you, monkeypatch):
    you.assign(name=NAME, due="2150-01-01T00:00")
    assert "c" not in you.marks()
    you.do("", "add-learner", id="c")
    assert you.marks()["c"] == "not due"
    monkeypatch.setattr("time.time", lambda: 6e9)  # This is in the year 2160.
    assert you.marks()["c"] == "missing"


def test_a_newer_or_damaged_gradebook_is_left_alone(you):
    path = you.site.folder / "gradebook.sqlite"
    with closing(sqlite3.connect(path)) as connection:
        connection.execute("PRAGMA user_version = 2")
    assert "newer release" in you.send("").body
    path.write_bytes(b"damaged" * 100)
    assert "restore it from a backup" in you.send("").body and path.read_bytes() == b"damaged" * 100
