"""Every recorded scenario of the real kube-scheduler, where the recordings are at hand."""

from __future__ import annotations

import pytest

from tests.golden.scheduler import Replay, scenarios
from tests.shared_data import MISSING, SHARED

FOLDER = SHARED / "golden" / "scheduler"


@pytest.mark.skipif(not FOLDER.is_dir(), reason=MISSING)
def test_every_recorded_decision_is_made_again():
    different = {scenario["id"]: found for scenario in scenarios(FOLDER, ()) if (found := Replay(scenario).play())}
    assert not different
