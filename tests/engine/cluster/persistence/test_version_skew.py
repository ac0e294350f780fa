"""Stored labs state their version of Kubernetes, and keep it in a release that simulates another."""

import json

import pytest

from k8slab import Lab
from k8slab.base.kubernetes_version import GIT_VERSION, LEGACY_VERSION, MINOR, stored_version
from k8slab.engine.cluster.persistence import dump, formats, keeper, savedlab
from k8slab.engine.cluster.persistence.directory import DataDirectory
from k8slab.engine.cluster.persistence.encoding import encode_record
from k8slab.engine.cluster.persistence.load import load
from k8slab.notebook.sandbox import saved_file, share_link

EARLIER = f"v1.{MINOR - 1}.1"


@pytest.fixture
def lab():
    return Lab(workers=0)


def records(lab):
    with lab.lock:
        return [encode_record(record) for record in dump.dump(lab.cluster)]


def versions(lab):
    shown = json.loads(lab.kubectl("version -o json", echo=False).stdout)
    tools = lab.node("control-plane-1").sh("kubeadm version -o short; kubelet --version", echo=False).stdout.split()
    kubelet = lab.get("node/control-plane-1").status.nodeInfo.kubeletVersion
    return {shown["clientVersion"]["gitVersion"], shown["serverVersion"]["gitVersion"], tools[0], tools[-1], kubelet}


def test_components_keep_their_version_also_after_another_save(lab):
    opened = Lab._of(load(record.replace(GIT_VERSION.encode(), EARLIER.encode()) for record in records(lab)))
    opened.run("15s")
    assert versions(opened) == versions(Lab._of(load(records(opened)))) == {EARLIER}


def test_a_state_without_a_version_has_the_legacy_version(lab, monkeypatch):
    monkeypatch.setattr("k8slab.base.kubernetes_version.LEGACY_VERSION", EARLIER)
    assert load(record for record in records(lab) if b'"kind":"kubernetes"' not in record).server.version == EARLIER


@pytest.mark.parametrize("field", [None, "", 1.5, ["v1.30.0"], "v1.30.0\x1b[2J"])
def test_an_invalid_field_counts_as_missing(field):
    assert stored_version(field) == LEGACY_VERSION


@pytest.mark.parametrize("version", [GIT_VERSION, EARLIER])
def test_a_file_of_another_version_opens_from_its_state_and_says_so(lab, version, monkeypatch, caplog):
    monkeypatch.setattr(formats, "GIT_VERSION", version)
    opened = saved_file.open_file(savedlab.dumps(lab.cluster), is_own=False)
    signs = [version in opened.notice, version in caplog.text, opened.lab.cluster.origin is not None]
    assert signs == [version == EARLIER] * 3


@pytest.mark.parametrize("version", [GIT_VERSION, EARLIER])
def test_a_data_directory_of_another_version_says_so(version, monkeypatch, caplog, tmp_path):
    monkeypatch.setattr(keeper, "GIT_VERSION", version)
    lab = Lab(workers=0, kubernetes=version)
    keeper.keep(lab.cluster, DataDirectory(tmp_path / "data")).directory.close()
    assert keeper.restore(tmp_path / "data").server.version == version
    assert (version in caplog.text) == (version == EARLIER)


def test_a_link_of_another_version_is_replayed_with_it_and_says_so(lab, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(share_link, "GIT_VERSION", EARLIER)
        link = share_link.create_link(lab)
    opened, notice = share_link.open_link(link)
    assert f"made with Kubernetes {EARLIER}" in notice and versions(opened) == {EARLIER}


def test_a_new_cluster_has_the_revisions_of_the_release_for_v1_36():
    lab = Lab(workers=2)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("330s")
    assert lab.cluster.store.revision == 979, "submitted answers such as `etcdctl compact 555` would lose their points"
