"""`lab.observe`: a callback gets each change of the selected objects, and changes no history."""

import copy
import gc
import pickle
import time
import weakref
from itertools import pairwise

import pytest

from k8slab import K8sLabError, Lab
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint
from k8slab.widgets.player import player_of


def kubectl(lab, *commands):
    for command in commands:
        assert not lab.kubectl(command, echo=False).exit_code, command


def observed(lab, *selection, **options):
    changes = []
    lab.observe(changes.append, *selection, **options)
    return changes


def brief(changes):
    return [(change.type, change.object.metadata.name) for change in changes]


@pytest.fixture(scope="module")
def started():
    lab = Lab(workers=2)
    kubectl(lab, "create deployment web --image=nginx:1.29 --replicas=2", "expose deployment web --port=80")
    lab.run("20s")
    return lab


@pytest.fixture
def lab(started):
    return started.fork()


def outage(lab):
    load = lab.traffic("svc/web", rps=5)
    kubectl(lab, "run loop --image=busybox:1.36 -- sh -c 'while sleep 2; do wget -q -O- -T1 web; done'")
    lab.run("3s")
    lab.fail_node("worker-1")
    lab.run("1m")
    load.stop()
    kubectl(lab, "delete pod loop --wait=false")
    lab.run_until(lambda lab: lab.get("deployment/web").status.readyReplicas == 2)
    return load


@pytest.mark.parametrize("resource", ["pods", "nodes", "leases"])
def test_a_callback_gets_what_the_history_records(lab, resource):
    start, changes = lab.history.revision, observed(lab, resource)
    lab.fail_node("worker-1")
    lab.run("7m")
    recorded = [one for one in lab.history.changes(since=start) if one.object.kind.lower() + "s" == resource]
    assert len(recorded) > 3
    assert [(one.time, one.old, one.new, one.actor) for one in changes] == [
        (one.write.time / 1e6, one.before, one.after, one.write.actor) for one in recorded
    ]


def test_a_callback_sees_an_outage_within_one_run_and_reads_the_lab_of_that_time(lab):
    seen = []

    def note(change):
        assert lab.now == change.time
        seen.append(lab.get("deployment/web").status.readyReplicas)

    observation = lab.observe(note, "deploy", "default")
    lab.fail_node("worker-1")
    lab.run("10m")
    assert (observation.error, seen[0], seen[-1]) == (None, 1, 2)


def test_objects_enter_and_leave_the_selection_as_in_a_kubernetes_watch(lab):
    changes, named = observed(lab, "cm", "default", "tier=web"), observed(lab, "cm", fields="metadata.name=b")
    kubectl(lab, "create cm a", "create cm b -n kube-public", "label cm b tier=web -n kube-public")
    kubectl(
        lab, "label cm a tier=web", "annotate cm a note=1", "label cm a tier-", "label cm a tier=web", "delete cm a"
    )
    assert [one.type for one in changes] == ["ADDED", "MODIFIED", "DELETED", "ADDED", "DELETED"]
    assert [(one.old is None, one.new is None) for one in changes[:3]] == [(True, False), (False, False), (False, True)]
    assert brief(named) == [("ADDED", "b"), ("MODIFIED", "b")]


def test_a_change_arrives_at_once_and_none_after_cancel(lab):
    changes = []
    with lab.observe(changes.append, "nodes", "ignored-for-nodes") as observation:
        lab.patch("node/worker-1", {"spec": {"unschedulable": True}})
        assert brief(changes) == [("MODIFIED", "worker-1")]
    lab.patch("node/worker-2", {"spec": {"unschedulable": True}})
    assert (len(changes), observation.active, lab._observers.has_callbacks) == (1, False, False)


def test_a_callback_may_cancel_itself(lab):
    changes = []
    observation = lab.observe(lambda change: (changes.append(change), observation.cancel()), "pods")
    kubectl(lab, "scale deployment web --replicas=5")
    assert len(changes) == 1


def test_observing_and_reading_change_no_history(lab):
    plain, forks = lab.fork(), []

    def read(change):
        lab.list("leases")
        assert all(load.requests >= 0 for load in lab.loads)
        if change.type == "ADDED":
            assert "web" in lab.kubectl("get pods -o wide", echo=False).text
            forks.append(lab.fork())

    observation, heartbeats = lab.observe(read, "pods"), observed(lab, "leases")
    loads = outage(lab), outage(plain)
    assert observation.error is None and heartbeats
    assert lab.history.digest() == plain.history.digest()
    assert lab.cluster.dump_journal() == plain.cluster.dump_journal()
    assert loads[0].seconds == loads[1].seconds
    # A fork from the middle of a run continues like the original.
    forks[-1].run(lab.now - forks[-1].now)
    assert forks[-1].history.digest() == lab.history.digest()


WRITES = {
    "patch": lambda lab: lab.patch("deployment/web", {"spec": {"replicas": 9}}),
    "kubectl": lambda lab: lab.kubectl("scale deployment web --replicas=9", echo=False),
    "shell": lambda lab: lab.node("worker-1").run("echo hello > /tmp/note"),
    "run": lambda lab: lab.run("1s"),
    "run_until": lambda lab: lab.settle(),
    "fault": lambda lab: lab.fail_node("worker-2"),
    "traffic": lambda lab: lab.traffic("svc/web"),
    "become": lambda lab: lab.become(lab.fork()),
}


@pytest.mark.parametrize("name", WRITES)
def test_a_callback_cannot_change_the_lab(lab, name, capsys):
    plain = lab.fork()
    observation = lab.observe(lambda change: WRITES[name](lab), "deployments")
    for each in (lab, plain):
        kubectl(each, "scale deployment web --replicas=3")
        each.run("5s")
    assert isinstance(observation.error, RuntimeError)
    assert "cannot change the lab or advance its time" in capsys.readouterr().err
    assert (lab.history.digest(), lab.cluster.dump_journal()) == (plain.history.digest(), plain.cluster.dump_journal())


def test_an_error_shows_its_traceback_once_and_stops_nothing(lab, capsys):
    calls = []

    def divide(change):
        calls.append(change)
        return 1 / 0

    lab.observe(divide, "pods")
    changes = observed(lab, "pods")
    kubectl(lab, "scale deployment web --replicas=3")
    assert lab.run_until_ready()
    errors = capsys.readouterr().err
    assert errors.count("ZeroDivisionError") == 1 and "in divide\n    return 1 / 0" in errors
    assert calls == changes and len(changes) > 2


def test_a_callback_may_write_files_during_a_command_in_a_nodes_shell(lab, tmp_path):
    observation = lab.observe(lambda change: (tmp_path / change.new.metadata.name).touch(), "configmaps")
    lab.node("control-plane-1").run("kubectl create configmap settings")
    assert observation.error is None and (tmp_path / "settings").exists()


def test_copies_have_no_callbacks(lab, tmp_path):
    changes = []
    lab.observe(lambda change: changes.append(change.type), "pods")
    lab.save(tmp_path / "observed.k8slab")
    copies = lab.fork(), lab.fork(at="5s"), copy.deepcopy(lab), pickle.loads(pickle.dumps(lab))
    for other in (*copies, Lab.load(tmp_path / "observed.k8slab")):
        kubectl(other, "scale deployment web --replicas=3")
    assert changes == []
    kubectl(lab, "scale deployment web --replicas=3")
    assert changes[0] == "ADDED"


@pytest.mark.parametrize("way", ["become", "checkpoint"])
def test_a_return_to_an_earlier_state_arrives_as_its_differences(lab, way):
    kubectl(lab, "create cm deleted", "create cm edited", "create cm same", "create cm recreated")
    changes = []
    variables = {"lab": lab, "observation": lab.observe(changes.append, "cm", "default")}
    earlier, checkpoint = lab.fork(), Checkpoint(variables, variables)
    kubectl(lab, "delete cm deleted recreated", "label cm edited a=b", "create cm new", "create cm recreated")
    changes.clear()
    lab.become(earlier) if way == "become" else checkpoint.restore(variables)
    assert {(one.time, one.actor) for one in changes} == {(earlier.now, "")}
    kubectl(lab, "create cm later")
    variables["observation"].cancel()
    kubectl(lab, "create cm unseen")
    assert brief(changes) == [
        *(("ADDED", "deleted"), ("MODIFIED", "edited"), ("DELETED", "new")),
        *(("DELETED", "recreated"), ("ADDED", "recreated"), ("ADDED", "later")),
    ]


def test_compaction_loses_no_change():
    lab = Lab(workers=1, history="1s", network="builtin")
    changes = observed(lab, "leases", "kube-node-lease", fields="metadata.name=worker-1")
    lab.run("2h")
    assert lab.cluster.store.compacted > 100 and len(changes) >= 7200 / 11
    assert all(one.new == following.old for one, following in pairwise(changes))


def test_changes_arrive_while_the_lab_plays(lab):
    player = player_of(lab)
    player._start = lambda: None  # The test plays the frames, without a thread as in a browser.
    lab.fail_node("worker-1")
    lab.observe(lambda change: change.new.spec.taints and lab.pause(), "nodes")
    lab.play(speed=40)
    for frame in range(1, 20):
        player.frame(time.monotonic() + frame)
    assert not lab.playing and 50 < lab.now < 90


def test_a_callback_ends_with_its_lab(started):
    lab = started.fork()
    lab.observe(lambda change, lab=lab: lab.now, "pods")
    reference = weakref.ref(lab)
    del lab
    gc.collect()
    assert reference() is None


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("pods", print), "needs a function and a resource type"),
        ((print, "pdos"), "pdos"),
        ((print, "pods", None, "a in b"), "a in b|expected"),
        ((print, "pods", None, "", "spec.colour=red"), "spec.colour"),
        ((print, "componentstatuses"), "cannot be observed"),
    ],
)
def test_a_mistake_is_reported_at_once(started, arguments, message):
    with pytest.raises(K8sLabError, match=message):
        started.observe(*arguments)


def test_the_initial_state_comes_first_and_only_to_the_new_callback(lab):
    earlier = observed(lab, "pods", selector="app=web")
    changes = observed(lab, "pods", selector="app=web", initial=True)
    pods = lab.list("pods", selector="app=web")
    assert changes == [(lab.now, "ADDED", None, pod, "") for pod in pods] and len(pods) == 2
    kubectl(lab, "scale deployment web --replicas=3")
    lab.run("5s")
    assert changes[2:] == earlier != []


def test_one_object_is_observed_in_the_labs_namespace_even_before_it_exists(lab):
    changes, node = observed(lab, "cm/a"), observed(lab, "node/worker-1", initial=True)
    kubectl(lab, "create configmap a -n kube-public", "create configmap b", "create configmap a", "delete configmap a")
    assert brief(changes) == [("ADDED", "a"), ("DELETED", "a")] and brief(node)[:2] == [("ADDED", "worker-1")]
    assert {change.object.metadata.namespace for change in changes} == {"default"}
    with pytest.raises(K8sLabError, match="use kind/name"):
        lab.observe(print, "deployment/")


def test_a_change_has_items_as_in_ipywidgets_and_is_still_a_tuple(lab):
    changes = observed(lab, "deployment/web")
    kubectl(lab, "scale deployment web --replicas=3")
    change = changes[0]
    assert (change["old"].spec.replicas, change["new"].spec.replicas, change["type"]) == (2, 3, "MODIFIED")
    assert change[2:4] == (change.old, change.new) and change[3] is change["object"]
    with pytest.raises(KeyError):
        change["count"]
