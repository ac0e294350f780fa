"""Saved labs: whole after any history, found out where they are damaged, and never lost on a full disk."""

from __future__ import annotations

import errno
import os

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from k8slab import Lab
from k8slab.engine.cluster.controlplane import kubeadm_objects
from k8slab.engine.cluster.controlplane.configmaps import _config_map
from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.formats import FormatError
from k8slab.engine.cluster.persistence.load import load
from k8slab.kube.api.codec import encode_json
from k8slab.notebook.lab.naming import CommandError

POD = """
apiVersion: v1
kind: Pod
metadata: {name: files-%d}
spec:
  volumes: [{name: here, hostPath: {path: /srv/%d}}, {name: scratch, emptyDir: {}}]
  containers:
  - name: c
    image: busybox:1.37
    command: [sh, -c, "n=0; while true; do n=$((n+1)); echo $n; echo $n >> /here/log; sleep 7; done"]
    volumeMounts: [{name: here, mountPath: /here}, {name: scratch, mountPath: /scratch}]
"""
#: Without shrinking: each example is a lab.
PHASES = (Phase.explicit, Phase.generate)
ACTIONS = {
    "deploy": lambda lab, n: lab.kubectl(f"create deployment d{n} --image=nginx:1.29 --replicas={n}", echo=False),
    "scale": lambda lab, n: lab.kubectl(f"scale deployment --all --replicas={n}", echo=False),
    "delete": lambda lab, n: lab.kubectl(f"delete deployment d{n} --ignore-not-found", echo=False),
    "files": lambda lab, n: lab.kubectl("apply -f -", stdin=POD % (n, n), echo=False) if n else None,
    "write": lambda lab, n: lab.kubectl(f"exec files-{n} -- sh -c 'echo x > /scratch/x'", echo=False),
    "fail": lambda lab, n: lab.fail_node(f"worker-{n % 2 + 1}"),
    "mend": lambda lab, n: lab.faults.heal(),
    "job": lambda lab, n: lab.kubectl(f"create job j{n} --image=busybox:1.37 -- sh -c 'exit {n % 2}'", echo=False),
    "wait": lambda lab, n: lab.run(f"{n * 37}s"),
}


def objects_and_disks(lab):
    """All records but those of machines: what was under way there begins anew."""
    return [encode_json(record) for record in dump(lab.cluster) if record["kind"] != "machine"]


@given(st.lists(st.tuples(st.sampled_from(sorted(ACTIONS)), st.integers(0, 3)), min_size=3, max_size=12))
@settings(max_examples=8, derandomize=True, deadline=None, phases=PHASES, suppress_health_check=list(HealthCheck))
def test_any_lab_comes_back_whole(steps):
    lab = Lab(workers=2)
    for action, number in steps:
        ACTIONS[action](lab, number)
        lab.run("3s")
    records = [encode_json(record) for record in dump(lab.cluster)]
    again = Lab._of(load(records))
    assert again.history.digest() == lab.history.digest()
    assert objects_and_disks(again) == objects_and_disks(lab)
    again.faults.heal()
    again.run("8m")
    waiting = [pod for pod in again.list("pods") if pod.status.phase == "Pending"]
    assert not waiting
    assert all(node.status.conditions[-1].status == "True" for node in again.list("nodes"))


def test_another_default_object_changes_no_older_file(tmp_path, monkeypatch, caplog):
    lab = Lab(workers=1, seed=80)  # no other test's: what this process has made twice is copied, with its objects
    lab.kubectl("create configmap notes --from-literal=work=kept", echo=False)
    lab.run("10s")
    lab.save(tmp_path / "lab")
    usual = kubeadm_objects.objects
    monkeypatch.setattr(
        kubeadm_objects, "objects", lambda *given: [*usual(*given), _config_map("new", "a", {"a": "1"})]
    )
    again = Lab.load(tmp_path / "lab")
    assert again.cluster.store.range("/") == lab.cluster.store.range("/")
    assert caplog.text.count("its saved state is restored") == 1


def test_a_probe_that_was_made_to_fail_goes_on_failing(tmp_path):
    lab = Lab(workers=1)
    probe = "{httpGet: {port: 80}, periodSeconds: 2, failureThreshold: 1}"
    container = f"{{name: c, image: nginx, readinessProbe: {probe}}}"
    lab.apply(f"apiVersion: v1\nkind: Pod\nmetadata: {{name: web}}\nspec: {{containers: [{container}]}}", echo=False)
    lab.run("20s")
    lab.faults.fail_probe("web")
    lab.save(tmp_path / "lab")
    again = Lab.load(tmp_path / "lab")
    again.run("30s")
    assert not again.get("pod/web").status.containerStatuses[0].ready
    again.faults.pass_probe("web")
    again.run("5s")
    assert again.get("pod/web").status.containerStatuses[0].ready


@pytest.fixture(scope="module")
def saved(tmp_path_factory):
    path = tmp_path_factory.mktemp("saved") / "lab.k8slab"
    Lab(workers=1).save(path)
    return path


def test_damage_is_found_out(saved, tmp_path):
    content, path = saved.read_bytes(), tmp_path / "lab.k8slab"
    for spoilt, words in (
        (b"\n".join(content.split(b"\n")[:2]), "truncated after 1 of 2 lines"),
        (content[:-500], "its contents do not match its checksum"),
        (content[:2000] + b"x" + content[2001:], "its contents do not match its checksum"),
    ):
        path.write_bytes(spoilt)
        with pytest.raises(FormatError, match=words) as error:
            Lab.load(path)
        assert "\n" not in str(error.value)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_that_an_editor_saved_again_is_read(saved, tmp_path, encoding):
    path = tmp_path / "lab.k8slab"
    path.write_bytes(saved.read_text().replace("\n", "\r\n").encode(encoding))
    assert len(Lab.load(path).list("nodes")) == 2


def test_a_full_disk_leaves_the_older_file(saved, tmp_path, monkeypatch):
    path = tmp_path / "lab.k8slab"
    path.write_bytes(saved.read_bytes())

    def full(_):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(os, "fsync", full)
    with pytest.raises(CommandError, match="cannot be written: No space left on device"):
        Lab(workers=2).save(path)
    monkeypatch.undo()
    assert [each.name for each in tmp_path.iterdir()] == ["lab.k8slab"]
    assert len(Lab.load(path).list("nodes")) == 2
