"""Backups of etcd, as courses and the CKA have them made and restored."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import replay
from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.load import load
from k8slab.kube.api.codec import encode_json
from k8slab.notebook.lab.etcd import BackupError

PKI = "/etc/kubernetes/pki/etcd"
CERTIFICATES = f"--cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key"
ETCDCTL = f"etcdctl --endpoints=https://127.0.0.1:2379 {CERTIFICATES} "
BUMP = "--bump-revision 1000000000 --mark-compacted"
DATA = "sed -i 's#path: /var/lib/etcd$#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml"


def output(lab, command):
    return lab.kubectl(command, echo=False).text


def deployments(lab):
    return [each.metadata.name for each in lab.list("deployments", namespace="default")]


@pytest.fixture(scope="module")
def original():
    lab = Lab(workers=1)
    lab.kubectl("create deployment before --image=nginx", echo=False)
    lab.run("10s")
    return lab


@pytest.fixture
def lab(original):
    return original.fork()


def machine(lab, script, number=1):
    return lab.node(f"control-plane-{number}").sh(script, echo=False)


def test_a_restored_cluster_wants_what_was_wanted_then(lab):
    saved = machine(lab, ETCDCTL + "snapshot save /opt/backup.db")
    assert saved.stdout == "Snapshot saved at /opt/backup.db\n"
    lab.kubectl("create deployment after --image=nginx", echo=False)
    lab.kubectl("delete deployment before", echo=False)
    lab.run("10s")
    assert machine(lab, f"etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored {BUMP}").exit_code == 0
    assert deployments(lab) == ["after"]
    machine(lab, DATA)
    lab.run("1m")
    assert deployments(lab) == ["before"]
    pods = [pod.metadata.name for pod in lab.list("pods", namespace="default") if pod.status.phase == "Running"]
    assert [name.split("-")[0] for name in pods] == ["before"]
    # The containers of what is not wanted any more are gone as well, and nobody doubted the nodes.
    running = [each.pod.metadata.name for each in lab.cluster.kubelets["worker-1"].workers.values()]
    assert not any(name.startswith("after") for name in running)
    assert "NotReady" not in output(lab, "get nodes")
    assert lab.etcd.revision > 1_000_000_000


def running(lab):
    """The Deployments of whose Pods containers run on the worker."""
    names = (each.pod.metadata.name for each in lab.cluster.kubelets["worker-1"].workers.values())
    return {name.partition("-")[0] for name in names} & {"before", "after"}


@pytest.fixture(scope="module")
def gone_back(original):
    """A cluster whose etcd counts on from a backup that is five minutes old."""
    lab = original.fork()
    machine(lab, ETCDCTL + "snapshot save /opt/backup.db")
    lab.kubectl("delete deployment before", echo=False)
    lab.kubectl("create deployment after --image=nginx", echo=False)
    lab.run("5m")
    machine(lab, "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored; " + DATA)
    lab.before = lab.etcd.revision
    lab.run("1m")
    return lab


def test_after_a_plain_restore_revisions_go_back(gone_back):
    lab = gone_back.fork()
    now = lab.etcd.revision
    assert now < gone_back.before - 200
    answer = output(lab, f"get --raw /api/v1/namespaces/default/pods?resourceVersion={gone_back.before}")
    assert f"(Timeout): Timeout: Too large resource version: {gone_back.before}, current: {now}" in answer
    written = output(lab, "get deployment before -o yaml")
    assert int(written.partition('resourceVersion: "')[2].partition('"')[0]) < now
    changed = written.replace("replicas: 1", "replicas: 2", 1)
    assert lab.kubectl("replace -f -", stdin=changed, echo=False).exit_code == 0
    assert lab.kubectl("replace -f -", stdin=changed, echo=False).exit_code == 1
    assert now < int(lab.get("deployment/before").metadata.resourceVersion) <= lab.etcd.revision


def test_who_has_seen_more_than_there_is_has_to_start_anew(gone_back):
    lab = gone_back.fork()
    assert running(lab) == {"after"}
    lab.kubectl("scale deployment before --replicas=2", echo=False)
    lab.run("1m")
    assert lab.get("deployment/before").status.replicas == 1  # as the backup says; no controller has looked
    machine(lab, "crictl stop $(crictl ps -q --name 'kube-controller-manager|kube-scheduler')")
    lab.run("1m")
    assert lab.get("deployment/before").status.replicas == 2
    assert running(lab) == {"after"}
    lab.node("worker-1").sh("systemctl restart kubelet", echo=False)
    lab.run("1m")
    assert running(lab) == {"before"}
    assert lab.get("deployment/before").status.readyReplicas == 2


def test_a_lab_keeps_the_numbers(gone_back):
    lab = gone_back.fork()
    again = Lab._of(load(map(encode_json, dump(lab.cluster))))
    assert deployments(again) == ["before"]
    assert again.etcd.revision == lab.etcd.revision
    for each in (lab, again):
        each.run("30s")
    assert again.etcd.revision < gone_back.before


@pytest.mark.parametrize(
    ("flags", "said"),
    [
        ("--bump-revision 5", "--mark-compacted required if --revision-bump > 0"),
        ("--mark-compacted", "--mark-compacted required if --revision-bump > 0"),
        ("--bump-revision some --mark-compacted", 'invalid argument "some" for "--bump-revision" flag'),
    ],
)
def test_flags_that_do_not_fit_restore_nothing(lab, flags, said):
    machine(lab, ETCDCTL + "snapshot save /opt/backup.db")
    answer = machine(lab, f"etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored {flags}")
    assert answer.exit_code
    assert said in answer.stderr
    assert not machine(lab, "ls /var/lib/restored").stdout


def test_the_old_data_are_still_in_the_old_directory(lab):
    machine(
        lab,
        ETCDCTL + "snapshot save /opt/backup.db; etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored",
    )
    lab.kubectl("create deployment after --image=nginx", echo=False)
    machine(lab, DATA)
    lab.run("1m")
    assert deployments(lab) == ["before"]
    machine(lab, "sed -i 's#path: /var/lib/restored#path: /var/lib/etcd#' /etc/kubernetes/manifests/etcd.yaml")
    lab.run("1m")
    assert deployments(lab) == ["after", "before"]


def test_an_empty_directory_is_a_new_cluster(lab):
    machine(lab, DATA)
    lab.run("1m")
    assert deployments(lab) == []
    assert "default" in output(lab, "get namespaces")


def test_a_data_directory_that_no_volume_covers_is_empty(lab):
    machine(lab, ETCDCTL + "snapshot save /opt/backup.db")
    machine(lab, "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored")
    machine(lab, "sed -i 's#data-dir=/var/lib/etcd#data-dir=/var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml")
    lab.run("1m")
    assert deployments(lab) == []
    machine(lab, "sed -i 's#: /var/lib/etcd$#: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml")
    lab.run("1m")
    assert deployments(lab) == ["before"]


def test_a_backup_is_a_file_of_the_notebook(lab, tmp_path):
    lab.etcd.save(tmp_path / "backup.db")
    lab.kubectl("delete deployment before", echo=False)
    lab.run("10s")
    lab.etcd.restore(tmp_path / "backup.db")
    lab.run("20s")
    assert deployments(lab) == ["before"]
    lab.save(tmp_path / "lab.k8slab")
    assert deployments(Lab.load(tmp_path / "lab.k8slab")) == ["before"]


def test_endpoint_slices_follow_their_pods_after_a_restore(lab, tmp_path):
    lab.kubectl("expose deployment before --port=80", echo=False)
    lab.run("5s")
    lab.etcd.save(tmp_path / "backup.db")
    lab.kubectl("scale deployment before --replicas=5", echo=False)
    lab.run("20s")
    lab.etcd.restore(tmp_path / "backup.db")
    lab.run("20s")
    lab.kubectl("scale deployment before --replicas=4", echo=False)
    lab.run("1m")
    (piece,) = lab.list("endpointslices", selector="kubernetes.io/service-name=before")
    assert len(piece.endpoints) == 4


@pytest.mark.parametrize("content", [None, "", "no backup", "k8slab etcd backup of revision 5\nnothing"])
def test_what_is_no_backup_changes_nothing(lab, tmp_path, content):
    path = tmp_path / "backup.db"
    if content is not None:
        path.write_text(content)
    with pytest.raises(BackupError, match=r"backup\.db"):
        lab.etcd.restore(path)
    assert deployments(lab) == ["before"]


def test_a_majority_has_to_be_restored():
    lab = Lab(workers=1, control_planes=3)
    machine(lab, ETCDCTL + "snapshot save /opt/backup.db")
    backup = lab.node("control-plane-1").files["/opt/backup.db"]
    lab.kubectl("create deployment after --image=nginx", echo=False)
    for number in (1, 2, 3):
        lab.node(f"control-plane-{number}").files["/opt/backup.db"] = backup
        machine(lab, "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored", number)
    machine(lab, DATA, 1)
    lab.run("1m")
    assert deployments(lab) == ["after"]
    machine(lab, DATA, 2)
    lab.run("2m")
    assert deployments(lab) == []
    machine(lab, DATA, 3)
    lab.run("2m")
    assert len(lab.cluster.etcd.serving) == 3


def test_what_etcdctl_changes_on_a_machine_is_an_input(lab):
    assert machine(lab, ETCDCTL + "put mine 1; " + ETCDCTL + "put mine 2").stdout == "OK\nOK\n"
    assert machine(lab, ETCDCTL + "del /registry/deployments/default/before").stdout == "1\n"
    lab.run("10s")
    again = Lab._of(replay(Journal.loads(lab.cluster.dump_journal())))
    assert (again.etcd.get("mine"), deployments(again)) == ("2", [])
    assert again.history.digest() == lab.history.digest()
