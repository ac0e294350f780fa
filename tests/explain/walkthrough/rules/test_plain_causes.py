"""A state that the user asked for is no fault, and a routine conflict is no refusal."""

import pytest

from k8slab.base.sim.activity import REFUSAL
from tests.explain.walkthrough.rules.cases_workloads import GOOD, workload
from tests.explain.walkthrough.rules.harness import cases, told
from tests.explain.walkthrough.situations import played

CASES = {case.rule.key: case for case in cases()}
ASKED_FOR = """
    cronjob/suspended daemonset/on-delete deployment/paused job/suspended statefulset/on-delete statefulset/partition
    volume-binder/retained
""".split()


@pytest.mark.parametrize("key", ASKED_FOR)
def test_a_state_that_the_user_asked_for_is_not_stuck(key):
    case = CASES[key]
    assert told(case.situation(case.value)).outcome.state == "waiting"


def test_a_kubelets_deletion_of_a_replaced_pod_is_no_refusal():
    manifest = workload("StatefulSet", replicas=1)
    manifest["spec"]["template"]["spec"]["nodeName"] = "worker-1"
    move = """patch statefulset web -p '{"spec":{"template":{"spec":{"nodeName":"worker-2"}}}}'"""
    lab = played(manifest, "10s", move, "15s", workers=2)
    assert lab.client.get("pods", "web-0", "default").spec.nodeName == "worker-2"
    assert [one for one in lab.cluster.trace.log.activities if one.kind == REFUSAL] == []


def test_a_released_pod_is_not_called_terminating():
    lab = played(f"create deployment web --image={GOOD}", "10s", "label pods --all app=debug --overwrite", "1s")
    rules = [one.rule for one in told(lab).entries]
    assert "replicaset/too-few" in rules
    assert "replicaset/replace" not in rules
