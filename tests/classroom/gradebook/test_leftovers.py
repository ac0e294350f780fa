"""Manual points and comments whose check has gone wait for a person, who moves or discards them."""

import html
import re

import pytest

from k8slab.cli import main
from tests.classroom.gradebook.classes import CHECKS, NAME, Instructor, result, write_course


def renamed(learner, score, maximum=10):
    made = result(learner, score)
    made.tests[0] |= {"name": "exact", "title": "It is exact", "max_score": maximum, "output": "another message"}
    made.max_score = maximum
    return made


@pytest.fixture
def you(tmp_path):
    write_course(tmp_path)
    you = Instructor.at(tmp_path)
    you.assign()
    you.store(result("a", 0), result("b", 0), result("c", 0))
    return you


def rename(you, *results):
    checks = CHECKS.replace("def right", "def exact").replace("It is 350", "It is exact")
    (you.site.folder.parent / "grading" / NAME / "checks.py").write_text(checks)
    you.site = Instructor.at(you.site.folder.parent).site
    you.store(*(results or (renamed(learner, 0) for learner in "abc")))


def by_page(you, learner="a", points=6):
    assert you.mark(learner, points, "Nearly", check="right") == ""


def by_table(you):
    rows = f"assignment,student_id,check,points,comment\n{NAME},a,right,6,Nearly\n"
    (you.site.folder / "by-hand.csv").write_text(rows)
    you.get("")


def settle(you, learner="a", **form):
    shown = re.search(r'name="leftover" value="([^"]*)"', you.get("marking", learner=learner))[1]
    return you.do("marking", "settle-leftover", learner=learner, leftover=shown, **form)


@pytest.mark.parametrize("give_points", [by_page, by_table])
def test_the_mark_waits_until_the_points_and_the_comment_are_moved(you, give_points):
    give_points(you)
    rename(you)
    assert you.marks() == {"a": "undecided", "b": "0 unpublished", "c": "0 unpublished"}
    page = html.unescape(you.get("publish"))
    assert 'for the check "It is 350"' in page and "concern:a" not in page
    assert settle(you, target=f"{NAME}/exact") == ""
    assert you.marks()["a"] == "6 unpublished" and "Nearly" in you.get("preview", learner="a")
    assert you.undo() == "" and you.marks()["a"] == "undecided"
    assert settle(you, discard="yes") == ""
    assert you.marks()["a"] == "0 unpublished" and "Nearly" not in you.get("preview", learner="a")


def test_a_comment_alone_withholds_a_published_mark_and_joins_another_comment(you):
    by_page(you, points="")
    you.publish()
    rename(you)
    assert you.marks()["a"] == "undecided"
    you.mark("a", -1, "Untidy")
    assert settle(you, target=f"{NAME}/") == ""
    page = you.get("preview", learner="a")
    assert "Nearly" in page and "Untidy" in page and "by hand: -1" in page


def test_points_that_do_not_fit_move_for_nobody(you):
    by_page(you, points=2), by_page(you, "b", 6)
    rename(you, renamed("a", 0, 4), renamed("b", 0, 4))
    assert "b has 6 points left over" in settle(you, target=f"{NAME}/exact", everyone="on")
    you.mark("a", 3, check="exact")
    assert "already has manual points" in settle(you, target=f"{NAME}/exact")
    assert "choose the check" in settle(you, target="")
    assert "changed since" in you.do("marking", "settle-leftover", learner="a", leftover="other", discard="yes")
    assert you.marks()["a"] == you.marks()["b"] == "undecided"


def test_a_move_for_the_class_withholds_those_whose_score_has_changed(you):
    for learner in "abc":
        by_page(you, learner)
    rename(you, renamed("a", 0), renamed("b", 0), renamed("c", 10))
    assert settle(you, target=f"{NAME}/exact", everyone="on") == ""
    assert you.marks() == {"a": "6 unpublished", "b": "6 unpublished", "c": "undecided"}


def test_a_check_that_has_yet_to_run_leaves_nothing_over(you):
    by_page(you)
    waiting = result("a", 0, verdict="error", message="the grader failed")
    waiting.tests = []
    you.store(waiting)
    assert "Left over" not in you.get("marking", learner="a")


def test_a_script_lists_moves_and_discards(you, capsys):
    def run(*options):
        return main(["leftovers", str(you.site.folder), *options]), "".join(capsys.readouterr())

    by_page(you), by_page(you, "b")
    rename(you)
    assert f'{NAME}  a  right  6 manual points and a comment for "It is 350"' in run()[1]
    assert "--check" in run("--discard")[1]
    assert f"choose one of exact, {NAME}" in run("--check=right", "--move-to=nothing")[1]
    assert run("--check=right", "--learner=b", "--discard")[0] == 0
    assert run("--check=right", "--move-to=exact")[1].endswith("Nothing is left over.\n")
    assert you.marks() == {"a": "6 unpublished", "b": "0 unpublished", "c": "0 unpublished"}
    assert run("--check=right", "--discard")[0] == 1
