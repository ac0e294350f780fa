"""What earlier releases stored opens whole: object by object, with its files, logs, causes and learners' code."""

from __future__ import annotations

import gzip
import json
import tarfile
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.base.sim.journal import JournalError
from k8slab.engine.cluster.persistence import savedlab
from k8slab.engine.serve.cluster_loading import find, keep_lab
from k8slab.engine.serve.server import Server
from tests.engine.cluster.persistence.learners import objects, short_names, website

STORED = Path(__file__).parent / "stored"
CODE = {"controllers": [website], "webhooks": {"short.example.com": short_names}}
LABS = sorted(STORED.glob("*/*.k8slab"))


def expected(path):
    return json.loads(gzip.decompress(path.with_suffix(".json.gz").read_bytes()))


def named(obj):
    metadata = obj["metadata"]
    return obj["apiVersion"], obj["kind"], metadata.get("namespace"), metadata["name"]


@pytest.fixture(scope="module", params=LABS, ids=[f"{path.parent.name}/{path.stem}" for path in LABS])
def opened(request):
    return request.param, Lab.load(request.param, **(CODE if request.param.stem == "learners" else {}))


def test_every_object_is_as_it_was(opened):
    path, lab = opened
    wanted = expected(path)
    assert (lab.now, lab.history.revision) == (wanted["now"], wanted["revision"])
    there = {named(obj): obj for obj in objects(lab)}
    for obj in wanted["objects"]:
        assert there[named(obj)] == obj


def output(lab, command):
    return lab.kubectl(command, echo=False).text


def test_files_logs_and_causes_are_there_and_go_on():
    lab = Lab.load(STORED / "13e72d4/volumes.k8slab")
    assert output(lab, "logs writer") == "begun\non\n"
    assert output(lab, "exec writer -- sh -c 'cat /notes/* /scratch/*'") == "first\nsecond\nother\n"
    lab.kubectl("exec writer -- sh -c 'echo mine > /notes/a'", echo=False)
    lab.run("30s")
    assert output(lab, "logs writer") == "begun\non\n"
    assert lab.get("pod/writer").status.containerStatuses[0].restartCount == 0
    assert output(lab, "exec writer -- sh -c 'cat /notes/* /scratch/*'") == "mine\nsecond\nother\n"
    assert "kubernetes-admin" in str(lab.why("pod/writer"))


def test_faults_and_what_learners_brought_are_as_they_were():
    lab = Lab.load(STORED / "13e72d4/faults.k8slab")
    assert output(lab, "get configmap notes -o jsonpath={.data.work}") == "an hour of it"
    assert lab.at("31s").get("configmaps", "default", "notes") is not None
    assert [lab.at("1m").get("nodes", None, "worker-2").status.conditions[-1].status] == ["True"]
    assert "power off worker-2" in str(lab.why("node/worker-2"))
    assert "shop:v2" in lab.images
    assert "queue" in repr(lab.metrics)
    lab.run("1m")
    assert len(lab.at("0s").list("nodes")) == 4
    assert lab.get("node/worker-2").status.conditions[-1].status == "Unknown"
    assert sum(pod.metadata.name.startswith("web") for pod in lab.list("pods")) < 5
    lab.faults.heal()
    lab.run("2m")
    assert [pod.status.phase for pod in lab.list("pods") if pod.metadata.name.startswith("web")] == ["Running"] * 5


def test_learners_controllers_take_part_and_are_asked_for():
    path = STORED / "13e72d4/learners.k8slab"
    with pytest.raises(JournalError, match=r"the learner's controller 'website'.*controllers=\[website\]"):
        Lab.load(path)
    lab = Lab.load(path, **CODE)
    lab.patch("website/home", {"spec": {"text": "changed"}})
    lab.run("10s")
    assert lab.get("configmap/home").data == {"text": "changed"}


def test_a_lab_from_a_state_is_saved_forked_and_loaded_alike(tmp_path):
    lab = Lab.load(STORED / "13e72d4/fork.k8slab")
    lab.run("1m")
    lab.kubectl("create deployment more --image=nginx:1.29", echo=False)
    lab.run("30s")
    lab.save(tmp_path / "again.k8slab")
    again = Lab.load(tmp_path / "again.k8slab")
    assert again.history.digest() == lab.history.digest()
    for each in (lab, again):
        each.run("2m")
    assert again.history.digest() == lab.history.digest()
    assert not any(pod.metadata.name.startswith("more") for pod in lab.fork(at="100s").list("pods"))


def test_a_lab_can_be_forked_before_it_was_opened():
    lab = Lab.load(STORED / "13e72d4/faults.k8slab")
    other = lab.fork(at="25s")
    assert other.now == 25
    assert [each.metadata.name for each in other.list("pods")] == [
        each.metadata.name for each in lab.at("25s").list("pods")
    ]
    assert not other.faults.failed_nodes and not other.faults.crashed
    other.run("3m")
    assert other.get("node/worker-2").status.conditions[-1].status == "True"
    assert {pod.status.phase for pod in other.list("pods")} == {"Running"}


def test_masters_that_were_cut_off_return_with_their_disks():
    lab = Lab.load(STORED / "23e413c/masters.k8slab")
    assert lab.get("node/control-plane-3").status.conditions[-1].status == "True"
    lab.run("1m")
    assert lab.get("node/control-plane-3").status.conditions[-1].status == "Unknown"
    lab.faults.heal()
    lab.run("1m")
    assert lab.get("node/control-plane-3").status.conditions[-1].status == "True"
    assert len({(member.term, member.index) for member in lab.etcd.members}) == 1


def test_a_broken_network_stays_broken_until_it_is_healed():
    lab = Lab.load(STORED / "23e413c/network.k8slab")
    (pod,) = [pod for pod in lab.list("pods", "default") if pod.spec.nodeName == "worker-1"]
    assert "connection refused" in output(lab, f"logs {pod.metadata.name}")
    lab.faults.heal()
    assert "start worker processes" in output(lab, f"logs {pod.metadata.name}")


@pytest.fixture
def killed(tmp_path):
    """A data directory whose server was killed."""
    with tarfile.open(STORED / "13e72d4/killed.tar.gz") as archive:
        archive.extractall(tmp_path, filter="tar")
    return tmp_path / "killed"


def test_a_data_directory_is_restored_and_left_alone(killed):
    before = {path: path.read_bytes() for path in killed.rglob("*") if path.is_file()}
    lab = Lab.restore(killed)
    wanted = expected(STORED / "13e72d4/killed")
    there = {named(obj): obj for obj in objects(lab)}
    assert [there[named(obj)] for obj in wanted["objects"]] == wanted["objects"]
    assert {path: path.read_bytes() for path in killed.rglob("*") if path.is_file()} == before


def test_a_data_directory_is_served_on(killed, caplog):
    token = (killed / "pki/admin.token").read_text()
    found = find(killed)
    assert "was written by an earlier release (format 1) and has been upgraded" in caplog.text
    with Server(found.cluster, port=0, keeper=found.keeper, present=found.present) as server:
        assert server.token == token.strip()
    wanted = expected(STORED / "13e72d4/killed")
    lab = Lab.restore(killed)
    assert lab.history.revision >= wanted["revision"]
    assert lab.at(revision=wanted["revision"]).get("configmaps", "default", "notes").data == {"work": "kept"}
    assert (killed / "cluster.db.format-1").exists()


def test_a_pod_that_no_machine_told_of_yet_runs_on(tmp_path):
    """Killed before what is on machines was taken again."""
    lab = Lab(workers=1)
    keeper = keep_lab(lab.cluster, tmp_path / "data")
    lab.kubectl("create deployment web --image=nginx:1.29", echo=False)
    lab.run("30s")
    keeper.directory.append([keeper.take()])
    keeper.directory.close()
    again = Lab.restore(tmp_path / "data")
    (pod,) = again.list("pods", "default")
    assert output(again, f"exec {pod.metadata.name} -- ls /etc/nginx")
    again.run("1m")
    (same,) = again.list("pods", "default")
    assert (same.metadata.uid, same.status.phase) == (pod.metadata.uid, "Running")
    assert same.status.containerStatuses == pod.status.containerStatuses


@pytest.mark.parametrize("simulation", [savedlab.SIMULATION, 0], ids=["as it comes", "from the state"])
def test_the_commands_keep_their_names(simulation, monkeypatch):
    monkeypatch.setattr(savedlab, "SIMULATION", simulation)
    lab = Lab.load(STORED / "18e6014" / "commands.k8slab")
    actions = list(lab.cluster.gate.actions)
    assert [(one.name, one.is_refused) for one in actions] == [
        ("kubectl create deployment", False),
        ("kubectl create deployment", True),
        ("fail_node", False),
        ("recover_node", False),
        ("kubectl drain", False),
    ]
    assert actions[-1].command.text == "kubectl drain worker-1 --ignore-daemonsets"
    assert "Your command (kubectl drain) evicts" in lab.walkthrough().text
