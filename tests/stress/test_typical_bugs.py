"""lab.stress catches the typical bugs, and passes correct controllers. `check_seeds.py` repeats this on ten seeds."""

from pathlib import Path

import pytest
import yaml

from k8slab import Lab
from k8slab.notebook.lab.stress import plan
from tests.stress import built_in
from tests.stress.controllers import BUGS, CachedReplicaSets, DeletedMirrors, Scheduler, stress


def test_every_listed_bug_has_a_controller():
    assert list(BUGS) == list(yaml.safe_load(Path(__file__).with_name("typical_bugs.yaml").read_text()))


@pytest.mark.thorough(keep_every=4)
@pytest.mark.parametrize("name", BUGS)
def test_a_typical_bug_is_caught(name, monkeypatch):
    controller, kind = BUGS[name]
    monkeypatch.setattr(plan, "KINDS", (kind,))
    assert stress(controller).kind == kind


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("controller", [CachedReplicaSets, DeletedMirrors, Scheduler])
def test_a_correct_controller_passes(controller):
    report = stress(controller, max_runs=12)
    assert (report.passed, report.runs, report.skipped) == (True, 12, 0), report
    assert "raise max_runs" in repr(report)


def test_the_job_controller_waits_until_its_caches_show_its_writes(monkeypatch):
    monkeypatch.setattr(plan, "KINDS", ("lag",))
    report = Lab(workers=2, network="builtin").stress(built_in.job, components="job")
    assert report.passed and report.runs == 6, report
