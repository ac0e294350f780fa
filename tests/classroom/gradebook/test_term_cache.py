"""The cached table of the term equals a table that is computed anew."""

import random
from datetime import UTC, datetime

import pytest

from k8slab.classroom.grader.export.term_table import read_table
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key, open_copy, open_gradebook
from k8slab.classroom.grader.record.standings import Standings, read_learners
from tests.classroom.gradebook.classes import NAME, result
from tests.classroom.gradebook.quick_grading import answer, instructor_at, zipped  # noqa: F401
from tests.classroom.gradebook.serving import served
from tests.classroom.gradebook.test_people import accept_all, act, term


def tables(you):
    """Return the table from the cache, and the one from a copy without a cache."""
    with open_gradebook(you.site.folder) as book, open_copy(you.site.folder) as copy:
        for name in (NAME, "quota"):
            copy.set_note(f"column {name}", "")
        return read_table(book, read_learners(book)), read_table(copy, read_learners(copy))


@pytest.mark.parametrize("seed", range(3))
def test_no_event_leaves_a_stale_cell(instructor_at, tmp_path, seed):  # noqa: F811
    chance, you = random.Random(seed), instructor_at(tmp_path)
    you.store(*(result(one, 5, "2026-03-12 10:00") for one in "abcd"))
    events = [
        lambda one, _: you.store(result(one, chance.randrange(11), exercise=chance.choice((NAME, "quota")))),
        lambda one, _: you.mark(one, chance.randrange(-2, 3)),
        lambda one, other: act(you, "merge", one, other=other),
        lambda one, _: act(you, "excuse", one, exercise=NAME, accept=chance.choice(("yes", "no"))),
        lambda one, _: you.do("assignment", "extend", whom=one, until="2026-03-20T23:59"),
        lambda one, other: you.do("assignment", "set-groups", members=chance.choice((f"Team: {one}, {other}", ""))),
        lambda *_: you.do("publish", "publish", plan=you.plan()),
        lambda *_: you.undo(),
    ]
    for event in chance.choices(events, k=25):
        if len(learners := list(term(you))) > 1:
            event(*chance.sample(learners, 2))
        cached, computed = tables(you)
        assert cached == computed


def test_a_members_hand_in_changes_the_cells_of_the_whole_group(instructor_at, tmp_path):  # noqa: F811
    you = instructor_at(tmp_path)
    for learner in "ab":
        you.do("", "add-learner", name="", id=learner)
    assert you.do("assignment", "set-groups", members="Team: a, b") == ""
    assert term(you)["b"] == "missing missing"
    with open_gradebook(you.site.folder) as book, book.change("a", "Handed in"):
        book.put(values.VERSION, Key(NAME, "a", "1"), values.Version("a", 1, datetime(2026, 3, 1, tzinfo=UTC), "a/1"))
    assert term(you)["b"] == "not graded missing"


def test_a_download_changes_the_cells_of_all_learners(instructor_at, tmp_path):  # noqa: F811
    you = instructor_at(tmp_path)
    you.do("", "add-learner", name="", id="a")
    you.do("assignment", "extend", whom="a", until="2026-03-20T23:59")
    assert term(you) == {"a": "missing missing"}
    you.drop("a.yaml", "kind: Pod")
    assert term(you) == {"a": "not graded missing"}


def test_an_accepted_name_changes_the_cells_of_all_assignments(instructor_at, tmp_path):  # noqa: F811
    you = instructor_at(tmp_path)
    you.drop("class.csv", "Name,Email\nLearner A,a@example.edu\n", name="")
    you.moodle(NAME, "", {"1,Learner A": 4})
    you.moodle("quota", "", {"7,Learner A": 10})
    assert term(you) == {"a@example.edu": "undecided undecided"}
    accept_all(you)
    assert term(you) == {"a@example.edu": "4 10"}


def test_a_merge_or_a_weight_computes_no_other_learners_cells(instructor_at, tmp_path, monkeypatch):  # noqa: F811
    you = instructor_at(tmp_path)
    you.store(result("a", 10), result("a2", 4, exercise="quota"), result("b", 1), result("b", 2, exercise="quota"))
    term(you)
    act(you, "merge", "a", other="a2")
    you.do("", "set-weights", name="", **{f"weight:{NAME}": "3"})
    computed, compute = [], Standings.of
    monkeypatch.setattr(Standings, "of", lambda self, learner: computed.append(learner) or compute(self, learner))
    assert term(you) == {"a": "10 4", "b": "1 2"}
    assert computed == ["a"]


def test_a_change_in_a_group_computes_only_its_members_cells(instructor_at, tmp_path, monkeypatch):  # noqa: F811
    you = instructor_at(tmp_path)
    you.drop("work.zip", zipped({f"{one}/a.ipynb": answer(5) for one in "abcd"}))
    you.grade()
    you.do("assignment", "set-groups", members="One: a, b\nTwo: c, d")
    you.grade()
    term(you)
    you.do("assignment", "extend", whom="a", until="2026-03-20T23:59")
    computed, compute = [], Standings.of
    monkeypatch.setattr(Standings, "of", lambda self, learner: computed.append(learner) or compute(self, learner))
    term(you)
    assert computed == ["a", "b"]


def test_the_server_fills_the_cache_before_it_gives_its_address(instructor_at, tmp_path, monkeypatch):  # noqa: F811
    you = instructor_at(tmp_path)
    you.store(result("a", 10))
    with served(you.site.folder):
        monkeypatch.delattr(Standings, "of")
        assert term(you) == {"a": "10 missing"}
