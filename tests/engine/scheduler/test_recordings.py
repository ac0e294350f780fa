"""Every recorded scenario of the real kube-scheduler."""

from __future__ import annotations

from tests.golden.files import RECORDINGS
from tests.golden.scheduler import Replay, scenarios

FOLDER = RECORDINGS / "scheduler"


def test_every_recorded_decision_is_made_again():
    different = {scenario["id"]: found for scenario in scenarios(FOLDER, ()) if (found := Replay(scenario).play())}
    assert not different
