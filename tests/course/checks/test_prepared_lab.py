"""Only what was done on the lab that an exercise prepares counts as its solution."""

import pytest

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.classroom.grader.checks.replay import relive
from k8slab.course import Exercise
from k8slab.course.checks.prepared import FOREIGN, prepare, since
from k8slab.course.checks.shortcuts import replay_prepared

SCENARIO = """
from k8slab import Lab

def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.kubectl("create deployment shop --image=nginx:1.92", echo=False)
    lab.run("30s")
    return lab
"""
CHECKS = """
from k8slab.course import check, observe

@check("A copy runs", answers=("journal",))
def runs(case):
    case.expect(observe.deployed(case.replay(), "shop"), "no copy runs")
"""


@pytest.fixture
def exercise(tmp_path):
    (tmp_path / "shop").mkdir()
    (tmp_path / "shop/scenario.py").write_text(SCENARIO)
    (tmp_path / "shop/checks.py").write_text(CHECKS)
    return Exercise("shop", tmp_path)


def mend(lab):
    lab.kubectl("set image deployment/shop nginx=nginx:1.29", echo=False)
    lab.run("30s")
    return lab


@pytest.mark.parametrize("seed", [1, 7])
def test_what_was_done_on_the_prepared_lab_counts(exercise, seed):
    lab = exercise.lab(seed)
    assert "no copy runs" in str(exercise.check(lab=lab))
    assert exercise.check(lab=mend(lab)).passed


def test_a_lab_of_ones_own_does_not(exercise):
    own = Lab(workers=1, seed=1)
    own.kubectl("create deployment shop --image=nginx:1.29", echo=False)
    own.run("30s")
    assert FOREIGN in str(exercise.check(lab=own))


def test_what_came_since():
    lab = prepare(SCENARIO, 3)
    begun = lab.cluster.dump_journal()
    assert [entry.kind for entry in since(SCENARIO, Journal.loads(begun))] == ["advance"]
    lab.run("10s")
    lab.kubectl("create configmap later", echo=False)
    done = since(SCENARIO, Journal.loads(lab.cluster.dump_journal()))
    assert [entry.data["body"]["metadata"]["name"] for entry in done if entry.kind == "request"] == ["later"]
    earlier = Journal.loads(begun)
    earlier.entries.pop()
    for journal in (earlier, Journal(), Journal.loads('{"time":0,"kind":"setup","seed":"x"}')):
        assert since(SCENARIO, journal) is None


def test_the_last_input_of_a_scenario_is_not_replayed_twice():
    scenario = """
from k8slab import Lab

def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    metadata = {"generateName": "once-", "namespace": "default"}
    lab.client.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})
    return lab
"""
    journal = Journal.loads(prepare(scenario, 1).cluster.dump_journal())
    for lab in (relive(journal, scenario), replay_prepared(scenario, journal)):
        assert sum(one.metadata.name.startswith("once-") for one in lab.list("configmaps")) == 1
