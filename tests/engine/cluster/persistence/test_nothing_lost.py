"""Saved work survives: binary content, running scripts, faults, errors while saving, files of release 0.2.0."""

from __future__ import annotations

import gzip
import shlex
import shutil
import subprocess
import tarfile

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence import dump, machines, savedlab
from k8slab.engine.cluster.persistence.encoding import encode_record
from k8slab.engine.cluster.persistence.load import load
from k8slab.engine.cluster.persistence.processes import RESTARTED
from k8slab.engine.serve import committer
from k8slab.engine.serve.cluster_loading import find, keep_lab
from tests.engine.cluster.persistence.learners import objects
from tests.engine.cluster.persistence.test_stored import STORED, expected, named

EVERY_BYTE = bytes(range(256))


def output(lab, command, **options):
    return lab.kubectl(command, echo=False, **options).stdout


def sh(lab, pod, script, **options):
    return output(lab, f"exec -i {pod} -- sh -c {shlex.quote(script)}", **options)


def as_bytes(text):
    return text.encode(errors="surrogateescape")


def add_pod(lab, script, volume=None, name="p", image="busybox:1.37", **spec):
    """Create a Pod that runs a script with a volume at /data."""
    mounts = [{"name": "data", "mountPath": "/data"}]
    container = {"name": "c", "image": image, "command": ["sh", "-c", script], "volumeMounts": mounts}
    spec |= {"containers": [container], "volumes": [{"name": "data", **(volume or {"emptyDir": {}})}]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}, echo=False)


def from_state(lab, change=lambda record: record):
    """Open a lab from its state, with `change` applied to each record as JSON."""
    return Lab._of(load([change(encode_record(record)) for record in dump.dump(lab.cluster)]))


def numbers(count):
    return "".join(f"{number}\n" for number in range(1, count + 1))


@pytest.fixture
def lab():
    return Lab(workers=1)


# -- binary content ---------------------------------------------------------------------------------------------------


def test_every_byte_survives_in_files_names_logs_and_etcd(lab, tmp_path):
    add_pod(lab, "printf 'a\\377b\\n'; sleep infinity", {"hostPath": {"path": "/srv"}})
    lab.run("10s")
    sh(lab, "p", "tee /data/all > /tmp/$(printf 'n\\376')", stdin=EVERY_BYTE.decode(errors="surrogateescape"))
    lab.node("worker-1").sh("echo node | gzip > /root/a.gz", echo=False)
    keys = "--cacert {0}/ca.crt --cert {0}/server.crt --key {0}/server.key".format("/etc/kubernetes/pki/etcd")
    lab.node("control-plane-1").sh(f"etcdctl {keys} put k $(printf '\\375')", echo=False)
    lab.save(tmp_path / "lab")
    keep_lab(lab.cluster, tmp_path / "data").directory.close()
    digest = lab.history.digest()
    for opened in (Lab.load(tmp_path / "lab"), Lab.restore(tmp_path / "data")):
        assert opened.history.digest() == digest
        assert as_bytes(sh(opened, "p", "cat /data/all /tmp/n*")) == 2 * EVERY_BYTE
        assert as_bytes(sh(opened, "p", "ls /tmp")) == b"n\xfe\n"
        assert as_bytes(output(opened, "logs p")) == b"a\xffb\n"
        assert gzip.decompress(as_bytes(opened.node("worker-1").sh("cat /root/a.gz", echo=False).stdout)) == b"node\n"
        assert as_bytes(opened.node("control-plane-1").sh(f"etcdctl {keys} get k", echo=False).stdout) == b"k\n\xfd\n"


def test_secrets_and_configmaps_are_mounted_as_bytes(lab):
    script = "cd /root; printf '\\377\\200' > x; kubectl create cm a --from-file=x"
    script += "; kubectl create secret generic a --from-file=x"
    lab.node("control-plane-1").sh(script, echo=False)
    assert lab.get("configmap/a").binaryData == lab.get("secret/a").data == {"x": "/4A="}
    add_pod(lab, "sleep infinity", {"configMap": {"name": "a"}})
    add_pod(lab, "sleep infinity", {"secret": {"secretName": "a"}}, "q")
    lab.run("10s")
    opened = from_state(lab)
    assert [as_bytes(sh(opened, pod, "cat /data/x")) for pod in "pq"] == [b"\xff\x80"] * 2


def test_api_objects_hold_a_replacement_for_bytes_that_are_not_utf8(lab):
    add_pod(lab, "printf 'a\\377' > /dev/termination-log", restartPolicy="Never")
    lab.run("10s")
    lab.kubectl("annotate pod p note=b\udcff", echo=False)
    pod = from_state(lab).get("pod/p")
    assert pod.status.containerStatuses[0].state.terminated.message == "a\ufffd"
    assert pod.metadata.annotations["note"] == "b\ufffd"


# -- scripts ----------------------------------------------------------------------------------------------------------

COUNTER = "n=0; while true; do n=$((n+1)); echo $n | tee -a /data/n; sleep 10; done"


def test_a_script_keeps_the_configuration_that_it_started_with(lab):
    lab.kubectl("create configmap a --from-literal=x=old", echo=False)
    add_pod(lab, "x=$(cat /data/x); sleep 200; echo $x $(cat /data/x); sleep infinity", {"configMap": {"name": "a"}})
    lab.run("10s")
    lab.patch("configmap/a", {"data": {"x": "new"}})
    lab.run("2m")
    lab.kubectl("delete configmap a", echo=False)
    opened = from_state(from_state(lab))
    opened.run("2m")
    assert output(opened, "logs p") == "old new\n"


def test_a_script_gets_the_answers_again_that_it_has_had(lab):
    lab.kubectl("run cache --image=redis:7 --port=6379 --expose", echo=False)
    lab.run("20s")
    turn = "getent hosts cache; grep Uid /proc/1/status; redis-cli -h cache incr n"
    add_pod(lab, f"while true; do {{ {turn}; }} >> /data/out; sleep 10; done", image="redis:7")
    lab.run("35s")
    opened = from_state(lab)
    for each in (lab, opened):
        each.run("30s")
    assert sh(opened, "p", "cat /data/out") == sh(lab, "p", "cat /data/out")
    assert sh(opened, "p", "grep -x '[0-9]*' /data/out") == numbers(7)


def test_a_script_continues_from_records_that_are_older_than_the_clock(lab, tmp_path):
    """A killed server leaves such records."""
    add_pod(lab, COUNTER, {"hostPath": {"path": "/srv"}})
    lab.run("30s")
    keeper = keep_lab(lab.cluster, tmp_path / "data")
    lab.run("30s")
    keeper.directory.append([keeper.take()])
    keeper.directory.close()
    opened = Lab.restore(tmp_path / "data")
    opened.run("30s")
    assert output(opened, "logs p") == sh(opened, "p", "cat /data/n") == numbers(9)


def test_saved_files_and_logs_win_over_a_replay_that_differs(lab):
    add_pod(lab, "echo $((6*7))x | tee /data/a; sleep 60; echo on | tee -a /data/a; sleep infinity")
    lab.run("30s")
    opened = from_state(lab, lambda record: record.replace(b"42x", b"43x"))
    opened.run("1m")
    assert output(opened, "logs p") == sh(opened, "p", "cat /data/a") == "43x\non\n"


def test_a_script_that_cannot_continue_says_so(lab, caplog):
    add_pod(lab, "echo begun; sleep 20; echo on; sleep 3600")
    lab.run("30s")
    # The changed script stands for a release that runs the same script differently.
    opened = from_state(lab, lambda record: record.replace(b"sleep 20; echo on; sleep 3600", b"echo other; sleep 20"))
    opened.run("5s")
    assert output(opened, "logs p") == f"begun\non\n{RESTARTED}\nbegun\nother\n"
    assert "container c of Pod default/p: this script could not continue" in caplog.text


def test_a_replay_that_writes_other_files_gives_way_to_the_saved_state(lab, tmp_path, monkeypatch):
    add_pod(lab, "sleep infinity")
    lab.run("10s")
    # A write that is not in the journal stands for a program that the next release simulates differently.
    lab.cluster.kubelets["worker-1"].files["/root/note"] = "mine\n"
    lab.save(tmp_path / "lab")
    monkeypatch.setattr(savedlab, "version", lambda: "99.0.0")
    assert Lab.load(tmp_path / "lab").node("worker-1").sh("cat /root/note", echo=False).stdout == "mine\n"


def test_pods_that_share_a_directory_keep_each_others_files(lab):
    for name in "pq":
        add_pod(lab, COUNTER.replace("/data/n", f"/data/{name}"), {"hostPath": {"path": "/srv"}}, name)
    lab.run("30s")
    opened = from_state(lab)
    opened.run("30s")
    assert sh(opened, "p", "cat /data/p /data/q") == sh(opened, "q", "cat /data/p /data/q") == 2 * numbers(6)


def test_a_container_that_restarts_beside_a_sidecar_keeps_appending(lab):
    mounts = [{"name": "data", "mountPath": "/data"}]
    scripts = {"c": "echo run >> /data/runs; sleep 20; exit 1", "sidecar": "sleep 3600"}
    containers = [
        {"name": name, "image": "busybox:1.37", "command": ["sh", "-c", script], "volumeMounts": mounts}
        for name, script in scripts.items()
    ]
    spec = {"containers": containers, "volumes": [{"name": "data", "emptyDir": {}}]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec}, echo=False)
    lab.run("35s")
    opened = from_state(lab)
    opened.run("4m")
    restarts = opened.get("pod/p").status.containerStatuses[0].restartCount
    assert restarts > 3 and sh(opened, "p -c sidecar", "cat /data/runs") == "run\n" * (restarts + 1)


def test_a_server_keeps_its_log_over_several_restores(lab):
    lab.kubectl("run web --image=nginx:1.29", echo=False)
    lab.run("20s")
    sh(lab, "web", "curl -s localhost/first")
    assert "GET /first" in output(from_state(from_state(lab)), "logs web")


def test_a_pod_that_mounts_the_root_directory_leaves_the_node_its_files(lab):
    add_pod(lab, "sleep infinity", {"hostPath": {"path": "/"}})
    lab.run("10s")
    sh(lab, "p", "echo mine > /data/root/note")
    assert from_state(lab).node("worker-1").sh("cat /etc/hostname /root/note", echo=False).stdout == "worker-1\nmine\n"


def test_an_active_deadline_still_ends_a_pod(lab):
    add_pod(lab, "sleep infinity", activeDeadlineSeconds=60, terminationGracePeriodSeconds=1)
    lab.run("30s")
    opened = from_state(lab)
    opened.run("1m")
    assert opened.get("pod/p").status.reason == "DeadlineExceeded"


# -- faults -----------------------------------------------------------------------------------------------------------


def is_ready(lab, node):
    return lab.get(f"node/{node}").status.conditions[-1].status == "True"


@pytest.mark.parametrize(
    "fault",
    [
        ("partition", "worker-1"),
        ("cut_link", "control-plane-1", "worker-1"),
        ("remove_plugin", "worker-1"),
        ("shutdown_node", "worker-1"),
        ("stop", "containerd/worker-1"),
    ],
    ids=lambda fault: fault[0],
)
def test_a_fault_stays_in_place_until_it_is_healed(lab, fault):
    lab.faults.apply(*fault)
    opened = from_state(lab)
    opened.run("100s")
    assert not is_ready(opened, "worker-1")
    opened.faults.heal()
    opened.run("1m")
    assert is_ready(opened, "worker-1")


def test_a_node_that_is_cut_off_runs_a_deleted_pod_until_it_reconnects(lab):
    add_pod(lab, COUNTER, {"hostPath": {"path": "/srv"}})
    lab.run("30s")
    lab.faults.partition("worker-1")
    lab.kubectl("delete pod p --force --grace-period=0", echo=False)
    opened = from_state(lab)
    opened.run("30s")
    assert opened.node("worker-1").sh("cat /srv/n", echo=False).stdout == numbers(6)
    assert not opened.fork(at="45s").cluster.cni.links.joined("worker-1", "control-plane-1")
    opened.faults.heal()
    opened.run("1m")
    assert opened.cluster.kubelets["worker-1"].find("default", "p") is None


def test_a_fork_from_before_the_saved_state_keeps_a_partition(lab):
    lab.faults.partition("worker-1")
    lab.run("20s")
    fork = from_state(lab).fork(at="10s")
    fork.run("100s")
    assert not is_ready(fork, "worker-1")


def test_a_kubelet_does_not_read_a_configuration_that_it_was_not_restarted_with(lab):
    lab.node("worker-1").sh("echo broken >> /var/lib/kubelet/config.yaml", echo=False)
    opened = from_state(lab)
    opened.run("100s")
    assert is_ready(opened, "worker-1")
    opened.node("worker-1").sh("systemctl restart kubelet", echo=False)
    opened.run("100s")
    assert not is_ready(opened, "worker-1")


# -- data directories -------------------------------------------------------------------------------------------------


def fail(*_):
    raise RuntimeError("a mistake in k8slab")


def test_a_node_that_cannot_be_saved_takes_nothing_else_with_it(lab, tmp_path, monkeypatch, caplog):
    lab.node("worker-1").sh("echo early > /root/note", echo=False)
    keeper = keep_lab(lab.cluster, tmp_path / "data")
    monkeypatch.setattr(
        dump,
        "dump_machine",
        lambda kubelet: fail() if kubelet.node.name == "worker-1" else machines.dump_machine(kubelet),
    )
    lab.node("control-plane-1").sh("echo late > /root/note", echo=False)
    for name in "ab":
        lab.kubectl(f"create configmap {name}", echo=False)
        keeper.directory.append([keeper.take(everything=True)])
    keeper.directory.close()
    assert len(caplog.messages) == 1 and "node worker-1 cannot be saved" in caplog.text
    opened = Lab.restore(tmp_path / "data")
    assert opened.history.digest() == lab.history.digest()
    notes = [opened.node(name).sh("cat /root/note", echo=False).stdout for name in ("worker-1", "control-plane-1")]
    assert notes == ["early\n", "late\n"]


def test_a_container_that_cannot_be_saved_takes_nothing_else_with_it(lab, monkeypatch, caplog):
    add_pod(lab, "echo kept >> /data/a; sleep infinity")
    lab.run("10s")
    monkeypatch.setattr(machines, "dump_process", fail)
    assert sh(from_state(lab), "p", "head -n 1 /data/a") == "kept\n"
    assert "container c of Pod default/p are not saved completely" in caplog.text


@pytest.mark.skipif(not shutil.which("kubectl"), reason="needs kubectl")
def test_the_files_of_an_exec_are_on_disk_when_it_returns(lab, tmp_path, monkeypatch):
    add_pod(lab, "printf '\\377\\n'; sleep infinity")
    lab.run("10s")
    monkeypatch.setattr(committer, "SHARE", 1e-9)  # the periodic save does not come a second time
    with lab.serve(port=0, data_dir=tmp_path / "data") as server:
        kubectl = ["kubectl", "--kubeconfig", str(server.kubeconfig)]
        for name in "ab":
            subprocess.run(
                [*kubectl, "exec", "-i", "p", "--", "sh", "-c", f"cat > /root/{name}"], input=EVERY_BYTE, check=True
            )
        with lab.lock:
            shutil.copytree(tmp_path / "data", tmp_path / "killed")
        assert subprocess.run([*kubectl, "logs", "p"], capture_output=True, check=True).stdout == b"\xff\n"
    assert as_bytes(sh(Lab.restore(tmp_path / "killed"), "p", "cat /root/a /root/b")) == 2 * EVERY_BYTE


# -- files of release 0.2.0 -------------------------------------------------------------------------------------------


def test_a_directory_with_gaps_opens_with_all_acknowledged_writes(tmp_path, caplog):
    with tarfile.open(STORED / "8d1c7b5/damaged.tar.gz") as archive:
        archive.extractall(tmp_path, filter="tar")
    folder, wanted = tmp_path / "damaged", expected(STORED / "8d1c7b5/damaged")
    opened = Lab.restore(folder)
    assert "revisions that release 0.2.0 failed to write" in caplog.text
    assert opened.history.revision == wanted["revision"]
    maps = [
        {named(obj): obj for obj in each if obj["kind"] == "ConfigMap"} for each in (objects(opened), wanted["objects"])
    ]
    assert maps[0] == maps[1]
    assert opened.get("configmap/after").data == {"work": "acknowledged"}
    assert opened.at("20s").get("configmaps", "default", "before").data == {"work": "first"}
    opened.run("1m")
    assert opened.get("pod/box").status.phase == "Running" and is_ready(opened, "worker-1")
    assert from_state(opened).history.digest() == opened.history.digest()

    # A server repairs the directory itself, since it then marks it as written by this release.
    find(folder).keeper.directory.close()
    caplog.clear()
    assert Lab.restore(folder).get("configmap/after") and not caplog.messages


@pytest.mark.parametrize("simulation", [savedlab.SIMULATION, 0], ids=["replay", "state"])
def test_scripts_and_a_partition_of_release_0_2_0_go_on(simulation, monkeypatch):
    monkeypatch.setattr(savedlab, "SIMULATION", simulation)
    opened = Lab.load(STORED / "8d1c7b5/scripts.k8slab")
    count = len(output(opened, "exec notes -c notes -- cat /data/n").split())
    opened.run("100s")
    assert output(opened, "exec notes -c notes -- cat /data/notes") == "initial\nby hand\n"
    assert output(opened, "logs notes -c reader") == "initial\nby hand\n"
    found = output(opened, "exec notes -c notes -- cat /data/n")
    assert found in (numbers(count + 9), numbers(count + 10))
    assert not is_ready(opened, "worker-2")
