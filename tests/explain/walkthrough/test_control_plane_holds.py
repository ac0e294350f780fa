"""The waits of the scheduler, the API server and leader election end when their cause does."""

import pytest

from k8slab.base.sim.activity import HOLD
from tests.explain.walkthrough.rules.cases_api_server import finalized, quota, standby
from tests.explain.walkthrough.rules.cases_scheduler import GATES, after, beside, pod, preempting


def holds(lab):
    waits = lab.cluster.trace.log.waits.values()
    keys = (one.decision.rule.key for one in waits if one.what == HOLD)
    return [key for key in keys if key.startswith(("scheduler/", "apiserver/", "leader-election/"))]


@pytest.mark.parametrize(
    ("situation", "rule", "command"),
    [
        (lambda: beside("1"), "scheduler/no-room", "delete pod first --force"),
        (lambda: beside("1"), "scheduler/no-room", "delete pod web"),
        (
            lambda: after(pod(schedulingGates=GATES)),
            "scheduler/gated",
            """patch pod web --type=merge -p '{"spec":{"schedulingGates":[]}}'""",
        ),
        (lambda: after(pod(schedulerName="mine")), "scheduler/other-scheduler", "delete pod web"),
        (
            lambda: finalized(["example.com/keep"]),
            "apiserver/finalizer",
            """patch configmap settings --type=merge -p '{"metadata":{"finalizers":null}}'""",
        ),
    ],
    ids=["room", "deleted", "gate", "other scheduler", "finalizer"],
)
def test_a_hold_ends_with_its_cause(situation, rule, command):
    lab = situation()
    assert holds(lab) == [rule]
    assert holds(after(command, lab=lab)) == []


def test_no_hold_is_left_after_a_preemption_or_a_failover():
    assert holds(preempting(100)) == holds(standby("15s")) == []


def test_the_api_server_charges_a_quota():
    """A real audit log has system:apiserver update resourcequotas/status before it stores a Pod."""
    lab = quota({"pods": "5"})
    before = lab.history.revision
    after("create deployment web --image=nginx", lab=lab)
    writes = [one.write for one in lab.history.changes(since=before) if "/resourcequotas/" in one.write.key]
    assert [one.actor for one in writes] == ["kube-apiserver"]
