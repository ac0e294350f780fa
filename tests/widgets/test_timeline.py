"""The timeline's marks and history, and the comparison of a fork with its original."""

import pytest

from k8slab import K8sLabError, Lab
from k8slab.base.i18n import using
from k8slab.base.sim.clock import SECOND
from k8slab.course.checks.prepared import prepare
from k8slab.engine.cluster.faults.fault_table import VERBS
from k8slab.engine.cluster.faults.wording import fault_label
from k8slab.explain.views.charts.marks import marks_of
from k8slab.widgets.feed import Feed
from k8slab.widgets.marks import Marks
from k8slab.widgets.protocol import POWERED_OFF
from tests.widgets.decode import Replica

SCENARIO = """
from k8slab import Lab

def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.kubectl("create namespace shop", echo=False)
    lab.faults.pause("job-controller")
    return lab
"""


def node_failure():
    """Return a lab whose worker fails at 100 s, and a fork in which it recovers at 220 s."""
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
    lab.kubectl("delete deployment web --dry-run=server", echo=False)
    lab.kubectl("auth can-i get pods", echo=False)
    lab.run(100 - lab.now)
    lab.fail_node("worker-2")
    lab.run("400s")
    fork = lab.fork(at="220s")
    fork.recover_node("worker-2")
    fork.run("380s")
    return lab, fork


@pytest.fixture(scope="module")
def labs():
    return node_failure()


def labels(lab):
    with lab.lock:
        return {mark.label: mark.time / SECOND for mark in Marks(lab).all() if mark.label}


def test_marks_name_the_changes_and_the_reactions(labs):
    original, fork = map(labels, labs)
    shared = ["create web", "power off worker-2", "worker-2 NotReady"]
    assert list(original) == [*shared, "Pod evicted"]
    assert list(fork) == [*shared, "power on worker-2", "worker-2 Ready"]
    # Pods tolerate an unreachable node for 300 seconds by default.
    assert original["Pod evicted"] - original["worker-2 NotReady"] == pytest.approx(300, abs=6)


def test_a_fault_that_the_learner_must_find_is_not_named():
    lab = prepare(SCENARIO, 1)
    assert list(labels(lab)) == ["create shop"]
    lab.faults.resume("job-controller")
    assert list(labels(lab)) == list(labels(lab.fork())) == ["create shop", "resume job-controller"]


def test_commands_and_faults_are_labelled_in_chinese(labs):
    with using("zh"):
        assert list(labels(labs[0]))[:3] == ["创建 web", "切断 worker-2 电源", "worker-2 NotReady"]
        assert marks_of(labs[0].cluster)[0].text == "创建 deployments/web"
        assert [verb for verb in VERBS if fault_label(verb, ["a", "b"]).isascii()] == []


def test_the_history_has_a_power_failure_at_its_own_time(labs):
    replica, powered_off = Replica(), {}
    with labs[1].lock:
        for message in Feed(labs[1].cluster).story():
            replica.take(message)
    for second in (220, 219, 100, 99):
        while replica.frames[-1][0] > second * SECOND:
            replica.back()
        powered_off[second] = [node[0] for node in replica.picture()[0] if node[4] & POWERED_OFF]
    assert powered_off == {220: [], 219: ["worker-2"], 100: ["worker-2"], 99: []}


def test_the_still_picture_compares_the_labs_at_the_same_time(labs):
    shown = labs[0].compare(labs[1], names=("<Down>", "Recovers"))
    original, fork = shown.text.split("Recovers")
    assert [board.time for board in shown.graph] == [500 * SECOND] * 2
    assert "Terminating" in original and "Pod evicted" in original and "power off worker-2" not in original
    assert "Terminating" not in fork and "3m40s: power on worker-2" in fork
    assert "&lt;Down&gt;" in shown._repr_mimebundle_()[0]["text/html"]


def test_a_fork_of_the_present_is_shown_after_its_changes(labs):
    fork = labs[0].fork()
    fork.recover_node("worker-2")
    fork.run("30s")
    assert [board.time / SECOND for board in labs[0].compare(fork).graph] == [500, 530]


@pytest.mark.parametrize("is_enabled", [True, False])
def test_labels_do_not_reveal_the_cause_if_help_is_counted_or_off(labs, is_enabled):
    lab = labs[0].fork()
    lab._help = lab._help.counted().switched(is_enabled)
    assert list(labels(lab)) == ["worker-2 NotReady", "Pod evicted"]
    assert "power off worker-2" not in lab.compare(lab.fork(at="1s")).text


@pytest.mark.parametrize("wrong", [{"fork": "10s"}, {"names": "ab"}, {"theme": "blue"}, {"namespace": 1}])
def test_compare_refuses_invalid_arguments(labs, wrong):
    with pytest.raises(K8sLabError, match=next(iter(wrong))):
        labs[0].compare(**{"fork": labs[1], **wrong})


def test_a_patch_is_named_by_its_command_in_forks_too():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx:1.29", echo=False)
    lab.kubectl("set image deployment/web nginx=nginx:1.28", echo=False)
    lab.kubectl("drain worker-1 --ignore-daemonsets --dry-run=server", echo=False)
    lab.node("control-plane-1").run("kubectl cordon worker-1")
    assert list(labels(lab))[:3] == list(labels(lab.fork()))[:3] == ["create web", "set image web", "cordon worker-1"]
