"""Usage is sampled only in the labs that a user can open, and not in the forks of experiments and trials."""

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.metrics.usage_history import UsageHistory
from k8slab.explain.analysis.forks import internal_fork


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx --port=80", echo=False)
    lab.kubectl("expose deployment web", echo=False)
    lab.run("30s")
    return lab


@pytest.fixture
def samples(monkeypatch):
    """The times at which any lab has sampled its usage."""
    found, record = [], UsageHistory._record_nodes
    monkeypatch.setattr(
        UsageHistory, "_record_nodes", lambda self, at, rest: found.append(at) or record(self, at, rest)
    )
    return found


def recent_usage(lab):
    return lab.cluster.usage.at(lab.cluster.clock.now - SECOND)


def test_experiments_sample_nothing_but_an_opened_run_has_its_usage(lab, samples):
    report = lab.chaos(experiments=["delete-pod"], fixes=False)
    assert report.rows
    assert samples == []
    assert "worker-1" in recent_usage(report.lab(0)).nodes


def test_a_users_check_gets_a_fork_with_usage(lab):
    seen = []
    objectives = {"delete-pod": {"lost": 10**6, "downtime": "1h"}}
    lab.chaos(experiments=["delete-pod"], fixes=False, objectives=objectives, check=seen.append)
    assert "worker-1" in recent_usage(seen[0]).nodes


def test_the_trials_of_a_diagnosis_sample_nothing(lab, samples):
    lab.kubectl("set image deployment/web nginx=ngnix", echo=False)
    lab.kubectl("set selector service web app=wbe", echo=False)
    lab.run("30s")
    samples.clear()
    assert any(fix.tried for finding in lab.diagnose().findings for fix in finding.fixes)
    assert samples == []


def test_an_internal_fork_has_no_past_usage_and_leaves_other_labs_alone(lab):
    internal, own = internal_fork(lab), lab.fork()
    for each in (lab, internal, own):
        each.kubectl("scale deployment web --replicas=2", echo=False)
        each.run("1m")
    assert recent_usage(internal).nodes == {}
    assert len(recent_usage(own).pods) == len(recent_usage(lab).pods) >= 2
    assert internal.cluster.usage.at(internal.cluster.clock.now) == own.cluster.usage.at(own.cluster.clock.now)
