"""Breaking and mending a served cluster over HTTP."""

from __future__ import annotations

import json
import shutil
import subprocess

import pytest

pytest.importorskip("uvicorn", reason="the extra `serve` is not installed")

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import replay
from k8slab.kube.api.request import UserInfo
from tests.engine.serve.conftest import Caller


@pytest.fixture
def lab():
    return Lab(workers=2)


@pytest.fixture
def server(lab):
    with lab.serve(port=0) as server:
        yield server


def test_a_machine_fails_and_comes_back(lab, server):
    call = Caller(server)
    answer = call("POST", "/faults", {"verb": "fail_node", "targets": ["worker-1"]})
    assert (answer.code, answer.body["failedNodes"]) == (200, ["worker-1"])
    assert not lab.cluster.kubelets["worker-1"].powered
    assert call("POST", "/faults", {"verb": "crash", "targets": ["kube-scheduler"]}).body["crashed"] == [
        "kube-scheduler"
    ]
    healed = call("POST", "/faults", {"verb": "heal"}).body
    assert healed == call("GET", "/faults").body
    assert (healed["failedNodes"], healed["crashed"]) == ([], [])
    server.stop()
    again = replay(Journal.loads(lab.cluster.dump_journal()))
    assert Lab._of(again).history.digest() == lab.history.digest()


@pytest.mark.parametrize(
    ("body", "text"),
    [
        ({"verb": "fail_node", "targets": ["worker-9"]}, "there is no node 'worker-9'"),
        ({"verb": "fail_node"}, "fail_node takes 1 targets (name), not 0"),
        ({"verb": "apply", "targets": ["heal"]}, "there is no fault 'apply'"),
        ({"verb": "stop_machine", "targets": ["worker-1"]}, "this lab has no cloud provider"),
        ({"verb": "crash", "targets": "kube-scheduler"}, "targets must be a list of names"),
        (["heal"], "there is no fault None"),
        ("nonsense", "the body is not valid JSON"),
    ],
)
def test_nonsense_is_refused(server, body, text):
    answer = Caller(server)("POST", "/faults", body)
    assert answer.code == 400
    assert text in answer.message


def test_only_who_may_post_there(lab, server):
    server.add_token("bobs", UserInfo(name="bob", groups=("system:authenticated",)))
    bob = Caller(server, "bob")
    headers = {"Authorization": "Bearer bobs"}
    answer = bob("POST", "/faults", {"verb": "heal"}, headers)
    assert (answer.code, answer.message) == (403, 'forbidden: User "bob" cannot post path "/faults"')
    assert Caller(server)("DELETE", "/faults").code == 405


@pytest.mark.skipif(shutil.which("kubectl") is None, reason="there is no kubectl here")
def test_with_kubectl(lab, server):
    command = ["kubectl", "--kubeconfig", str(server.kubeconfig), "create", "--raw", "/faults", "-f", "-"]
    wish = json.dumps({"verb": "pause", "targets": ["replicaset"]})
    found = subprocess.run(command, input=wish, capture_output=True, text=True, check=False)
    assert json.loads(found.stdout)["paused"] == ["replicaset-controller"], found.stderr


@pytest.mark.skipif(shutil.which("kubectl") is None, reason="there is no kubectl here")
def test_without_an_api_server_the_lab_itself_still_answers(lab, server):
    kubectl = ["kubectl", "--kubeconfig", str(server.kubeconfig)]
    text = lab.node("control-plane-1").manifests["kube-apiserver.yaml"]
    wish = {"verb": "remove_manifest", "targets": ["control-plane-1", "kube-apiserver.yaml"]}
    subprocess.run([*kubectl, "create", "--raw", "/faults", "-f", "-"], input=json.dumps(wish).encode(), check=True)
    lab.run("5s")
    refused = subprocess.run([*kubectl, "get", "pods"], capture_output=True, text=True, check=False)
    words = (
        f"The connection to the server 127.0.0.1:{server.port} was refused - did you specify the right host or port?"
    )
    images = subprocess.run([*kubectl, "get", "--raw", "/images"], capture_output=True, text=True, check=True)
    assert isinstance(json.loads(images.stdout), dict)
    assert refused.returncode == 1 and refused.stderr.splitlines()[-1] == words
    wish = {"verb": "write_manifest", "targets": ["control-plane-1", "kube-apiserver.yaml", text]}
    subprocess.run([*kubectl, "create", "--raw", "/faults", "-f", "-"], input=json.dumps(wish).encode(), check=True)
    lab.run("10s")
    nodes = subprocess.run([*kubectl, "get", "nodes"], capture_output=True, text=True, check=True)
    assert "control-plane-1" in nodes.stdout


def test_clients_wait_for_etcds_new_leader_and_are_told_where_there_is_none():
    lab = Lab(workers=0, control_planes=3)
    with lab.serve(port=0, speed=5) as server:
        call = Caller(server)
        call("POST", "/faults", {"verb": "fail_node", "targets": ["control-plane-1"]})
        assert call("GET", "/api/v1/namespaces/default").code == 200
        assert call("POST", "/faults", {"verb": "partition", "targets": ["control-plane-2", "worker-1"]}).code == 400
        call("POST", "/faults", {"verb": "fail_node", "targets": ["control-plane-2"]})
        refused = call("GET", "/api/v1/namespaces/default")
        assert (refused.code, refused.body["message"]) == (500, "etcdserver: request timed out")
        assert call("GET", "/faults").body["failedNodes"] == ["control-plane-1", "control-plane-2"]
