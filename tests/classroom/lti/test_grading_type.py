"""Canvas counts any score above 0 as complete in a Complete/Incomplete column, and does not show that type."""

import pytest

pytest.importorskip("pylti1p3")

from k8slab.classroom.gradebook.lti_state import GradingType, Mark
from tests.classroom.lti.mock_fixtures import hub, platform  # noqa: F401
from tests.classroom.lti.mock_platform import CANVAS, member

# ruff: noqa: F811
SENT, WITHHELD = "sent and read back", "needs your answer"


@pytest.fixture
def family():
    return CANVAS


def test_a_partial_mark_waits_for_the_grading_type_and_then_follows_the_pass_mark(hub, platform):
    hub.grading_type, platform.is_pass_fail = None, True
    platform.members.append(member("dee"))
    hub.give(ann=1, bob=0, cem=10, dee=6)
    hub.run()
    hub.restart()
    hub.check_again()
    assert platform.grades() == {"bob": 0, "cem": 100} and "data-follow" not in hub.section()
    assert hub.states() == {"Ann": WITHHELD, "Bob": SENT, "Cem": SENT, "Dee": WITHHELD}
    assert hub.say_grading_type("pass_fail", pass_percent="60%") == ""
    assert hub.run(1).count("scores") == 2
    assert platform.grades() == {"ann": 0, "bob": 0, "cem": 100, "dee": 100} and set(hub.states().values()) == {SENT}
    assert platform.cells["dee"].comment.startswith("6 of 10 points.")


def test_a_mark_that_was_sent_without_an_answer_is_listed_and_then_corrected(hub, platform):
    platform.is_pass_fail = True
    hub.give(ann=1)
    hub.run()
    assert hub.undo() == ""
    hub.grading_type = None
    assert "scores" not in hub.run(1) and "may already have 1 of 10" in hub.rows()["Ann"][2]
    assert hub.say_grading_type("pass_fail", pass_percent=50) == ""
    hub.run(1)
    assert (platform.grades(), hub.states()) == ({"ann": 0}, {"Ann": SENT})


def test_an_answer_is_for_one_column(hub, platform):
    hub.give(ann=1)
    hub.run()
    hub.grading_type, platform.columns = None, {2: platform.columns[1]}
    assert "scores" not in hub.check_again() and hub.states() == {"Ann": WITHHELD}
    assert "another column" in hub.say_grading_type("points", **{"line-item": platform.column_url(1)})


def test_an_invalid_answer_sends_nothing(hub):
    hub.grading_type = None
    hub.give(ann=1)
    assert "no column in Canvas yet" in hub.say_grading_type("points")
    hub.run()
    assert "points or pass_fail" in hub.say_grading_type("")
    for percent in ("", "0", "101", "nan", "half"):
        assert "needs a pass mark" in hub.say_grading_type("pass_fail", pass_percent=percent)
    assert "scores" not in hub.run(1)


@pytest.mark.parametrize(
    ("score", "maximum", "percent", "sent"), [(0.57, 1, 57, 1), (5.99, 10, 60, 0), (12, 10, 100, 10)]
)
def test_the_pass_mark_itself_passes(score, maximum, percent, sent):
    assert GradingType(percent).applied_to(Mark(score, maximum, "")).score == sent
