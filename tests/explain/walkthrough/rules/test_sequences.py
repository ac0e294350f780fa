"""Generated sequences of commands and faults have no false reason, and the check notices one."""

import pytest
from msgspec.structs import replace

from k8slab import Lab
from k8slab.base.sim.decisions import Field, Flag, Rule
from k8slab.explain.walkthrough import walkthrough
from k8slab.explain.walkthrough.model import API_SERVER
from tests.explain.walkthrough.rules.harness import false_reasons, steps_without_decision
from tests.explain.walkthrough.rules.sequences import check
from tests.tiers import thorough_except

SERVICE = ("Service", "default", "web")
REPLICAS = Rule("test/replicas", "it has {replicas}", {"replicas": Field("spec.replicas")}, sentence="{actor} acts.")
PERIOD = Flag("kube-controller-manager", "--node-monitor-period")


@pytest.mark.parametrize("seed", thorough_except(range(6), range(500)))
def test_a_sequence_has_no_false_reason(seed):
    sequence, problems, whole = check(seed)
    problems += [f"no decision: {' '.join(step)}" for step in steps_without_decision(whole) if step[0] != API_SERVER]
    assert not problems, "\n".join([*sequence.steps, *problems])


@pytest.fixture(scope="module")
def scaled():
    """Return a lab whose Deployment was scaled from 1 to 2 five seconds ago, and both versions of that."""
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    old = lab.list("deployments", "default")[0]
    lab.kubectl("scale deployment web --replicas=2", echo=False)
    lab.run("5s")
    return lab, old, lab.list("deployments", "default")[0]


def problems_with(lab, decision=None, record="step", causes=(), change=lambda found: found):
    lab = lab.fork()
    with lab.lock, lab.cluster.trace.acting("test-controller", causes):
        if decision:
            getattr(lab.cluster.trace, record)(SERVICE, decision)
        return "\n".join(false_reasons(lab.cluster, change(walkthrough(lab.cluster))))


def test_a_value_must_be_the_current_one(scaled):
    lab, old, new = scaled
    assert problems_with(lab, REPLICAS.on(new)) == ""
    assert "it was replaced" in problems_with(lab, REPLICAS.on(old))
    assert "had not had" in problems_with(lab, REPLICAS.on(new.replace(spec=new.spec.replace(replicas=7))))


def test_a_flag_must_have_the_components_value(scaled):
    rule = replace(REPLICAS, fields={"replicas": PERIOD})
    assert problems_with(scaled[0], rule.on(None, replicas="5s")) == ""
    assert "runs with 5000000" in problems_with(scaled[0], rule.on(None, replicas="6s"))


def test_an_effect_must_follow_its_cause(scaled):
    def backwards(found):
        return found._replace(entries=found.entries[::-1], groups=found.groups[::-1])

    def too_early(found):
        next(group for group in found.groups if group[0].actor == "test-controller")[0].time = 0
        return found

    lab, _old, new = scaled
    causes = (int(new.metadata.resourceVersion),)
    assert "its cause is entry" in problems_with(lab, change=backwards)
    assert "before its cause" in problems_with(lab, REPLICAS.on(new), causes=causes, change=too_early)


def test_a_text_must_be_complete(scaled):
    lab, _old, new = scaled
    assert "unfinished text" in problems_with(lab, replace(REPLICAS, reason="it has {{replicas}}").on(new))


def test_a_hold_needs_an_object(scaled):
    assert "the object is gone" in problems_with(scaled[0], REPLICAS.on(scaled[2]), "hold")


def test_a_step_without_a_decision_is_reported(scaled):
    with scaled[0].lock:
        found = walkthrough(scaled[0].cluster)
    step = ("replicaset-controller", "create", "Pod")
    assert step not in steps_without_decision(found)
    for group in found.groups:
        group[0].decision = None
    assert step in steps_without_decision(found)
