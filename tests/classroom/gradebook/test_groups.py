"""Groups that change after their work has been graded."""

import pytest

from tests.classroom.gradebook.quick_grading import answer, instructor_at, worksheet, zipped  # noqa: F401
from tests.classroom.gradebook.test_term_cache import tables


@pytest.fixture
def you(instructor_at, tmp_path):  # noqa: F811
    """Return an instructor with two graded groups that were three days late, and a learner `e` without work."""
    made, rows = instructor_at(tmp_path), [f"{ord(one)},{one},{one}" for one in "abcde"]
    work = {f"{one}_{ord(one)}_assignsubmission_file/a.ipynb": answer(score) for one, score in (("a", 10), ("c", 5))}
    made.drop("work.zip", zipped(work))
    made.drop("sheet.csv", worksheet("Username", *rows).replace(b"03-09", b"03-13"))
    set_groups(made, "One: a, b\nTwo: c, d")
    made.grade()
    assert scores(made) == [7, 7, 3.5, 3.5, "missing"]
    return made


def set_groups(you, members):
    assert you.do("assignment", "set-groups", members=members) == ""


def scores(you):
    cached, computed = tables(you)
    assert cached == computed
    return [row.cells[0].score or row.cells[0].state for row in cached.rows]


@pytest.mark.parametrize(
    ("members", "before", "after"),
    [
        ("One: c, b\nTwo: a, d", [*["not graded"] * 4, "missing"], [7, 3.5, 3.5, 7, "missing"]),
        ("One: b\nTwo: c, d", ["not graded", "not graded", 3.5, 3.5, "missing"], [7, "missing", 3.5, 3.5, "missing"]),
        ("One: a, b, e\nTwo: c, d", [7, 7, 3.5, 3.5, "not graded"], [7, 7, 3.5, 3.5, 7]),
    ],
)
def test_a_mark_that_may_be_another_groups_is_withheld(you, members, before, after):
    set_groups(you, members)
    assert scores(you) == before
    you.grade()
    assert scores(you) == after


def test_an_extension_does_not_follow_a_teammate_into_another_group(you):
    you.do("assignment", "extend", whom="a", until="2026-03-20T23:59")
    assert scores(you) == [10, 10, 3.5, 3.5, "missing"]
    set_groups(you, "One: a\nTwo: b, c, d")
    you.grade()
    assert scores(you) == [10, 3.5, 3.5, 3.5, "missing"]
