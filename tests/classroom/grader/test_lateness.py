"""Late days: what they cost, and what is said where nobody knows."""

import pytest

from k8slab.classroom.grader.model.late_penalty import rule
from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.result import Result, best
from k8slab.classroom.grader.record.lateness import charge
from k8slab.errors import K8sLabError

RULE = rule("2026-02-10 12:00", "10% a day, at most 25%")


@pytest.mark.parametrize(
    ("when", "days", "score"),
    [
        ("2026-02-10 12:00", 0, 8),
        ("2026-02-10 12:01", 1, 7.2),
        ("2026-02-11 12:00", 1, 7.2),
        ("2026-02-12 11:00", 2, 6.4),
        ("2026-03-12 11:00", 30, 6),
    ],
)
def test_each_begun_day_costs_its_share(when, days, score):
    one = Result(exercise="web", learner="ada", verdict="graded", score=8, max_score=10, origin=Origin(when=when))
    charge(one, RULE)
    assert (one.origin.days_late, one.score, round(one.score + one.penalty, 2)) == (days, score, 8)


def test_late_by_an_unknown_time_costs_nothing_and_is_said():
    one = Result(exercise="web", learner="ada", verdict="graded", score=8, origin=Origin(late=True))
    charge(one, RULE)
    assert one.score == 8
    assert "not known" in one.flags[0]


def test_a_day_ends_at_midnight_and_odd_rules_are_refused():
    assert rule("2026-02-10").due.hour == 23
    assert rule("") is None
    for due, costs in (("soon", ""), ("2026-02-10", "a lot"), ("", "10% a day")):
        with pytest.raises(K8sLabError):
            rule(due, costs)


def test_the_best_attempt_counts():
    made = [
        Result(
            exercise="web", learner=f"ada-{n}", student="ada", verdict="graded", score=score, origin=Origin(attempt=n)
        )
        for n, score in enumerate((3, 9, 4), 1)
    ]
    (top,) = best(made)
    assert (top.score, top.flags) == (9, ["The best of 3 attempts counts (attempt 1: 3, attempt 3: 4)."])
