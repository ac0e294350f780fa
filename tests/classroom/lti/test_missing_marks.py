"""A mark that the hub has sent and cannot find, as after Canvas has merged two accounts, is a conflict."""

import pytest

pytest.importorskip("pylti1p3")

from tests.classroom.gradebook.classes import NAME
from tests.classroom.lti.mock_fixtures import family, hub, platform  # noqa: F401
from tests.classroom.lti.mock_platform import CANVAS, LOSE_ANSWER, MOODLE, OPEN_EDX, login

# ruff: noqa: F811
SENT = "sent and read back"


@pytest.mark.parametrize("moment", ["before sending", "after reading back", "with a lost answer"])
@pytest.mark.parametrize(
    "family", [CANVAS, *(pytest.param(one, marks=pytest.mark.thorough) for one in (MOODLE, OPEN_EDX))]
)
def test_neither_a_retry_nor_a_correction_replaces_a_grade_that_the_hub_cannot_see(hub, platform, moment):
    hub.run()
    if moment != "after reading back":
        platform.merged["ann"] = "present"
    if moment == "with a lost answer":
        platform.fail("scores", LOSE_ANSWER)
    hub.give(ann=5)
    hub.run()
    platform.merged["ann"] = "present"
    platform.enter("ann", 95)
    hub.restart()
    assert "scores" not in hub.run(900) + hub.check_again() and hub.states() == {"Ann": "conflict"}
    hub.correct("ann", 6)
    assert "scores" not in hub.run(900) and "cannot find the 5 of 10" in hub.rows()["Ann"][2]
    assert (platform.grades(), hub.states()) == ({"ann": 95}, {"Ann": "conflict"})


@pytest.mark.parametrize("family", [CANVAS])
def test_replace_settles_it_for_one_mark_and_keep_for_all_later_ones(hub, platform):
    platform.merged["ann"] = "present"
    platform.enter("ann", 95)
    hub.give(ann=5)
    hub.run(1)
    assert (platform.grades(), hub.states()) == ({"ann": 95}, {"Ann": "conflict"})
    assert hub.decide(replace="ann") == ""
    assert (hub.run(1) + hub.check_again()).count("scores") == 1
    assert (platform.grades(), hub.states()) == ({"ann": 50}, {"Ann": "sent, not read back"})
    hub.correct("ann", 6)
    assert "scores" not in hub.run(1) and hub.decide(keep="ann") == ""
    hub.correct("ann", 7)
    assert "scores" not in hub.run(1) and hub.states() == {"Ann": "kept"}


def test_a_retraction_does_not_make_the_hub_forget_its_mark(hub, platform):
    hub.give(ann=5)
    hub.run()
    platform.merged["ann"] = "present"
    platform.enter("ann", 95)
    for accept in ("yes", "no"):
        assert hub.do("person", "excuse", learner=login("ann"), exercise=NAME, accept=accept) == ""
        hub.publish()
        assert "scores" not in hub.run(5) and hub.states() == {"Ann": "conflict"}
        assert ("Dismiss" in hub.section()) == (accept == "yes")


def test_a_first_mark_that_never_arrived_is_sent_again(hub, platform):
    hub.give(bob=5)
    hub.run()
    del platform.members[1]
    hub.read_again()
    platform.fail("scores", 500)
    hub.give(ann=6)
    hub.run()
    hub.run(15)
    assert (platform.grades()["ann"], hub.states()["Ann"]) == (60, SENT)


def test_a_mark_that_the_platform_shows_late_ends_the_conflict(hub, platform):
    platform.merged["ann"] = "present"
    hub.give(ann=5)
    hub.run()
    platform.merged.clear()
    assert hub.run(15) == ["results"] and hub.states() == {"Ann": SENT}
