"""`Lab.from_cluster` with dumps as people save them, with objects that only some clusters have, and with bad input."""

import copy
import json
import re

import pytest
import yaml

from k8slab import Lab
from k8slab.notebook.lab.real_cluster.inventory import RealClusterError

DISK = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: ebs.csi.aws.com
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


@pytest.fixture(scope="module")
def original():
    """The objects of a kubeadm cluster, with mirror Pods, a CNI plugin and CoreDNS."""
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.kubectl("autoscale deployment web --min=1 --max=5 --cpu=50%", echo=False)
    lab.kubectl("run typo --image=nginx:1.299", echo=False)
    lab.kubectl("create job backup --image=busybox:1.37 -- sleep 3600", echo=False)
    lab.run("40s")
    return json.loads(lab.kubectl("get nodes,sa,cm,all,controllerrevisions -A -o json", echo=False).text)


@pytest.fixture
def dump(original):
    return copy.deepcopy(original)


def find(dump, kind, prefix=""):
    return next(obj for obj in dump["items"] if obj["kind"] == kind and obj["metadata"]["name"].startswith(prefix))


def notes(capsys):
    return " ".join(capsys.readouterr().out.split())


def pods(lab):
    return {(pod.metadata.uid, pod.spec.nodeName, pod.status.phase) for pod in lab.list("pods")}


def pods_in(dump):
    listed = (obj for obj in dump["items"] if obj["kind"] == "Pod")
    return {(pod["metadata"]["uid"], pod["spec"].get("nodeName"), pod["status"]["phase"]) for pod in listed}


def test_a_twin_that_is_left_alone_stays_as_it_was(dump):
    lab = Lab.from_cluster(json.dumps(dump))
    lab.run("20m")
    assert pods(lab) == pods_in(dump)
    unready = [pod.metadata.name for pod in lab.list("pods") if not pod.status.containerStatuses[0].ready]
    assert unready == ["typo"]
    assert {pod.status.containerStatuses[0].restartCount for pod in lab.list("pods")} == {0}
    fetch = "run client --image=busybox:1.37 -i --rm --restart=Never -- wget -qO- web"
    assert "Pod: web-" in lab.kubectl(fetch, echo=False).text
    assert "kube-apiserver" not in lab.kubectl("drain control-plane-1 --ignore-daemonsets", echo=False).text


def test_what_was_broken_stays_broken(dump, capsys):
    find(dump, "Node", "worker-2")["status"]["conditions"][-1]["status"] = "Unknown"
    pod = next(obj for obj in dump["items"] if obj["metadata"]["name"].startswith("coredns-") and obj["kind"] == "Pod")
    pod["status"]["containerStatuses"][0]["ready"] = False
    lab = Lab.from_cluster(json.dumps(dump))
    lab.run("2m")
    assert "powered off in the twin: worker-2" in notes(capsys)
    assert "NotReady" in lab.kubectl("get node worker-2", echo=False).text
    assert lab.get("deployment/coredns", namespace="kube-system").status.readyReplicas == 1


def test_a_terminating_pod_finishes_terminating(dump):
    metadata = find(dump, "Pod", "web")["metadata"]
    metadata |= {"deletionTimestamp": metadata["creationTimestamp"], "deletionGracePeriodSeconds": 30}
    lab = Lab.from_cluster(json.dumps(dump))
    lab.run("1m")
    left = [pod.metadata.name for pod in lab.list("pods", selector="app=web")]
    assert len(left) == 2
    assert metadata["name"] not in left


@pytest.mark.parametrize("driver", ["ebs.csi.aws.com", "driver.example.com"])
def test_a_csi_volume_follows_its_pod_to_another_node(driver):
    original = Lab(workers=2)
    original.apply(DISK, echo=False)
    original.run("1m")
    dump = original.kubectl("get nodes,all,pv,pvc -A -o json", echo=False).text
    lab = Lab.from_cluster(dump.replace("ebs.csi.aws.com", driver))
    before = lab.get("pod/db-0")
    lab.kubectl(f"drain {before.spec.nodeName} --ignore-daemonsets", echo=False)
    assert lab.run_until_ready("3m")
    assert lab.get("pod/db-0").spec.nodeName != before.spec.nodeName


def two_lists(dump, write):
    return write(dump | {"items": dump["items"][:5]}) + write(dump | {"items": dump["items"][5:]})


@pytest.mark.thorough(keep_every=4)
@pytest.mark.parametrize(
    "save",
    [
        lambda dump: yaml.safe_dump(dump).replace("\n", "\r\n").encode("utf-16"),  # `>` in Windows PowerShell
        lambda dump: json.dumps(dump, indent=4).encode("utf-8-sig"),
        lambda dump: json.dumps(dump["items"]).encode(),  # jq .items
        lambda dump: "\n".join(map(json.dumps, dump["items"])).encode(),  # jq -c '.items[]'
        lambda dump: yaml.safe_dump_all(dump["items"]).encode(),
        lambda dump: "".join(map(yaml.safe_dump, dump["items"])).encode(),  # many commands with `>>`
        lambda dump: two_lists(dump, yaml.safe_dump).encode(),  # two commands with `>>`
        lambda dump: two_lists(dump, lambda part: json.dumps(part, indent=4) + "\n").encode(),
    ],
)
def test_every_way_to_save_a_dump_gives_the_same_twin(dump, save, tmp_path):
    (tmp_path / "cluster.txt").write_bytes(save(dump))
    lab = Lab.from_cluster(str(tmp_path / "cluster.txt"))
    assert pods(lab) == pods_in(dump)
    assert lab.get("node/worker-1").metadata.uid == find(dump, "Node", "worker-1")["metadata"]["uid"]


def test_unknown_fields_and_kinds_are_listed_once(dump, capsys):
    for obj in dump["items"]:
        if obj["kind"] == "Pod":
            obj["spec"]["containers"][0]["gravity"] = 1
    widget = {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "a", "uid": "1"}}
    owner = {"apiVersion": "example.com/v1", "kind": "Widget", "name": "a", "uid": "1"}
    find(dump, "Deployment", "web")["metadata"]["ownerReferences"] = [owner]
    dump["items"] += [widget, widget]
    lab = Lab.from_cluster(json.dumps(dump))
    printed = notes(capsys)
    assert (printed.count("Pod.spec.containers[].gravity"), printed.count("Widget")) == (1, 1)
    lab.run("5m")
    assert pods(lab) == pods_in(dump)
    assert lab.get("deployment/web").metadata.ownerReferences[0].uid == "1"


def test_pods_outlive_owners_that_the_dump_does_not_have(dump, capsys):
    dump["items"] = [obj for obj in dump["items"] if obj["kind"] == "Pod"]
    lab = Lab.from_cluster(json.dumps(dump))
    lab.run("5m")
    assert pods(lab) == pods_in(dump)
    assert "not replaced: DaemonSet, Job, ReplicaSet." in notes(capsys)


def test_deployments_keep_their_pods_if_the_dump_has_no_replica_sets(dump):
    dump["items"] = [obj for obj in dump["items"] if obj["kind"] != "ReplicaSet"]
    lab = Lab.from_cluster(json.dumps(dump))
    lab.run("1m")
    assert pods(lab) == pods_in(dump)
    lab.kubectl("delete pods -l app=web", echo=False)
    lab.run("20s")
    assert lab.get("deployment/web").status.readyReplicas == 2


def test_missing_nodes_are_named(dump, capsys):
    dump["items"].remove(find(dump, "Node", "worker-2"))
    Lab.from_cluster(json.dumps(dump))
    assert "the twin deletes their Pods: worker-2." in notes(capsys)


def test_the_nodes_of_an_anonymized_dump_have_a_shell(dump):
    lab = Lab.from_cluster(re.sub(r"containerd://\w+", "containerd://REDACTED", json.dumps(dump)))
    assert lab.node("worker-1").sh("hostname").stdout == "worker-1\n"


def test_helm_releases_are_dropped(dump):
    metadata = {"name": "sh.helm.release.v1.a.v1", "namespace": "default", "labels": {"owner": "helm"}}
    release = {"apiVersion": "v1", "data": {"release": "c2VjcmV0"}}
    dump["items"] += [
        release | {"kind": kind, "metadata": metadata | {"uid": kind}} for kind in ("Secret", "ConfigMap")
    ]
    stored = Lab.from_cluster(json.dumps(dump)).kubectl("get secrets,cm -l owner=helm -o yaml", echo=False).text
    assert (stored.count(" release: "), stored.count("c2VjcmV0")) == (2, 0)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("NAME READY\nweb 1/1\n", "neither a kubeconfig nor a complete dump"),
        ("apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Node\n", "neither a kubeconfig nor a complete dump"),
        ("apiVersion: v1\nitems: []\nkind: List\n", "no Nodes and no Pods"),
        ("a: [\nb: ]]\n", "not YAML or JSON"),
        ("apiVersion: v1\nkind: Node\nmetadata: {name: a}\n", r"use lab\.apply"),
        ("apiVersion: v1\nkind: Node\nmetadata: {name: a, uid: b}\nspec: 3\n", "Node a cannot be read"),
        ("no-such-file.yaml", "no-such-file.yaml cannot be read"),
        ("clusters: []\ncontexts: 3\n", "cannot be used"),
        ("clusters: null\ncontexts: null\n", "has no contexts"),
        ("clusters: []\ncontexts: [{name: a, context: {cluster: b}}]\ncurrent-context: a\n", "refers to b.*`clusters`"),
    ],
)
def test_bad_input_is_refused_with_a_reason(text, message):
    with pytest.raises(RealClusterError, match=message):
        Lab.from_cluster(text)


def test_an_invalid_object_is_left_out_and_named(dump, capsys):
    del find(dump, "DaemonSet", "kube-proxy")["spec"]["selector"]
    find(dump, "Service", "web")["metadata"]["name"] = "../../pods/\x1b[2J"
    Lab.from_cluster(json.dumps(dump)).run("1m")
    printed = notes(capsys)
    assert "DaemonSet kube-proxy (spec." in printed
    assert "\x1b" not in printed
