"""Nothing doubtful is published unseen, and feedback has one scale of points."""

import html
import re

import pytest

from k8slab.classroom.gradebook import advice
from k8slab.classroom.grader.commands.returning import return_grades
from k8slab.classroom.grader.model.warning import COMMAND_ADVICE, Cause, GradingWarning
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from k8slab.classroom.grader.record.run_warnings import without_advice
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course
from tests.classroom.gradebook.quick_grading import answer, instructor_at, zipped  # noqa: F401


@pytest.fixture
def you(tmp_path):
    write_course(tmp_path)
    you = Instructor.at(tmp_path)
    you.assign()
    return you


def concerns(you):
    found = re.findall(r'name="(concern:[^"]*)" value="([^"]*)"', you.get("publish"))
    return {html.unescape(name): value for name, value in found}


def text_of(page):
    return " ".join(html.unescape(re.sub(r"(?s)<style.*?</style>|<[^>]*>", " ", page)).split())


def by_page(you):
    you.mark("a", 6, check="right")


def by_table(you):
    (you.site.folder / "by-hand.csv").write_text(f"assignment,student_id,check,points,comment\n{NAME},a,It is 350,6,\n")
    you.get("")


def by_earlier_release(you):
    with open_gradebook(you.site.folder) as book, book.change("teacher", "Marked"):
        book.put(values.MARK, Key(NAME, "a", "right"), values.ManualPoints(6, "", "2026-03-10 12:00"))


@pytest.mark.parametrize("give_points", [by_page, by_table, by_earlier_release])
def test_partial_credit_waits_after_the_check_is_fixed_until_it_is_accepted(you, give_points):
    you.store(result("a", 0), result("b", 0))
    give_points(you)
    you.store(result("a", 0, seed=1), result("b", 0))
    assert you.marks()["a"] == "6 unpublished"
    you.store(result("a", 10), result("b", 10))
    assert you.marks() == {"a": "undecided", "b": "10 unpublished"}
    page = text_of(you.get("publish"))
    assert page.index("changed from 0 of 10 to 10 of 10") < page.index("Will change")
    you.publish()
    assert you.marks()["a"] == "undecided"
    assert you.do("publish", "accept", accept="a", **concerns(you)) == ""
    assert you.marks()["a"] == "6 unpublished"
    you.store(result("a", 0, output="another reason"))
    assert "its message has changed" in you.get("publish")


def test_changing_the_points_settles_the_concern_and_full_points_raise_none(you):
    you.store(result("a", 0), result("b", 0))
    you.mark("a", 6, check="right"), you.mark("b", 10, check="right")
    you.store(result("a", 10), result("b", 10))
    assert list(concerns(you)) == ["concern:a"]
    you.mark("a", "", check="right")
    assert you.marks() == {"a": "10 unpublished", "b": "10 unpublished"}


def test_a_regrade_while_a_page_is_open_is_not_taken_as_seen(you):
    you.store(result("a", 0))
    form = you.form("a")
    you.store(result("a", 4))
    you.mark("a", 2, check="right", form=form)
    stale = concerns(you)
    you.store(result("a", 10))
    assert "has changed since" in you.do("publish", "accept", accept="a", **stale)
    assert you.marks() == {"a": "undecided"}


def test_points_for_missing_work_wait_when_the_work_arrives(you):
    you.do("", "add-learner", id="a")
    you.mark("a", 5)
    you.store(result("a", 4))
    assert "from no submission to 4 of 10" in you.get("publish")


@pytest.mark.parametrize("file", ["README.md", "README.adoc", "job"])
def test_only_a_zero_for_unread_work_waits(instructor_at, tmp_path, file):  # noqa: F811
    you = instructor_at(tmp_path)
    readme = "My answer:\n\n    apiVersion: v1\n    kind: Pod\n"
    work = {"wrong/a.ipynb": answer(0), "cut/a.ipynb": answer(10)[:-3], "readme/a.ipynb": answer(0)}
    you.drop(
        "work.zip", zipped(work | {f"readme/{file}": readme, f"right/{file}": readme, "right/a.ipynb": answer(10)})
    )
    you.grade()
    assert you.marks() == {
        "cut": "undecided",
        "readme": "undecided",
        "right": "10 unpublished",
        "wrong": "0 unpublished",
    }
    you.mark("cut", 0)
    assert list(concerns(you)) == ["concern:readme"]


def test_the_command_withholds_such_a_mark_too(you, tmp_path):
    you.store(result("a", 0))
    by_page(you)
    you.store(result("a", 10))
    said = "\n".join(return_grades(you.site.folder, [], tmp_path / "back", "", []))
    assert re.search(r"warning: Needs attention.*\n  a in self-healing: .*10 of 10", said)
    assert you.marks() == {"a": "undecided"} and concerns(you)


@pytest.mark.parametrize("more", [[], ["quota"]])
def test_feedback_has_only_the_assignments_points(tmp_path, more):
    write_course(tmp_path)
    you = Instructor.at(tmp_path)
    you.assign(title="hw", exercise=[NAME, *more], **{f"weight-{NAME}": 20})
    you.store(result("a", 10, "2026-03-11 12:00"))
    you.mark("a", -0.5, form=you.form("a", "hw"))
    page = text_of(you.get("preview", name="hw", learner="a"))
    assert "17 of 20 points" in page and "✓ It is 350 20 / 20" in page
    assert "1 day late: 2 points deducted." in page and "adjusted by hand: -1." in page
    assert "8.5" not in page and page.count("✗") == len(more)


def test_one_point_is_singular(you):
    you.store(result("a", 10, "2026-03-11 12:00"))
    assert "1 day late: 1 point deducted." in you.get("preview", learner="a")


@pytest.mark.parametrize("kind", Cause)
def test_the_pages_advise_no_option_and_no_table(kind):
    assert not re.search(r"--|\.csv|k8slab ", advice.worded(GradingWarning(kind, "Fact.")))


@pytest.mark.parametrize(
    "kind", sorted(COMMAND_ADVICE.keys() - {Cause.UNKNOWN_LEARNER, Cause.COLUMN, Cause.UNKNOWN_EXERCISE})
)
def test_a_stored_text_loses_its_advice_for_the_command_line(kind):
    fact = "`a.zip` was read" + "." * COMMAND_ADVICE[kind].startswith("{text} ") * (kind != Cause.CAPPED)
    shown = without_advice(str(GradingWarning(kind, fact)))
    assert shown.startswith(fact) and not re.search(r"--|\.csv", shown)
