"""The effects of the fields of volumes and claims, as the API reference describes them."""

import base64
import json

import pytest

from tests.fields.manifests import apply, claim, inside, kubectl, manifest, mounting, started, status, volume

SOURCES = (
    manifest("ConfigMap", "files", data={"a": "1", "b": "2", "c": "3"}),
    manifest("Secret", "files", stringData={"a": "1", "b": "2", "c": "3"}),
)
ITEMS = [{"key": "a", "path": "first"}, {"key": "b", "path": "second", "mode": 0o400}]
CHOSEN = {"name": "files", "items": ITEMS}
FACTS = [
    {"path": "first", "fieldRef": {"fieldPath": "metadata.name"}},
    {"path": "second", "fieldRef": {"fieldPath": "metadata.name"}, "mode": 0o400},
]
ABSENT = {"name": "absent", "optional": True}
DISKS = manifest("StorageClass", "disk", "storage.k8s.io/v1", provisioner="ebs.csi.aws.com")
CLAIMED = {"persistentVolumeClaim": {"claimName": "data"}}


@pytest.mark.parametrize(
    "source",
    [
        {"configMap": CHOSEN},
        {"secret": {"secretName": "files", "items": ITEMS}},
        {"downwardAPI": {"items": FACTS}},
        {"projected": {"sources": [{"configMap": CHOSEN}]}},
        {"projected": {"sources": [{"secret": CHOSEN}]}},
    ],
    ids=["configMap", "secret", "downwardAPI", "projected-configMap", "projected-secret"],
)
def test_items_and_modes_choose_the_files_of_a_volume(source):
    ((kind, settings),) = source.items()
    lab = started(*SOURCES, mounting(**{kind: settings | {"defaultMode": 0o640}}))
    assert inside(lab, "cd /data; ls; stat -L -c %a first second").split() == ["first", "second", "640", "400"]


def test_optional_sources_may_be_missing():
    projected = {"sources": [{"configMap": ABSENT}, {"secret": ABSENT}]}
    pods = {"map": {"configMap": ABSENT}, "secret": {"secret": {"secretName": "absent", "optional": True}}}
    lab = started(mounting(projected=projected), *(mounting(name, **source) for name, source in pods.items()))
    assert [each.status.phase for each in lab.list("pods", namespace="default")] == ["Running"] * 3


def test_a_projected_token_has_its_audience_and_lifetime():
    token = {"path": "token", "audience": "vault", "expirationSeconds": 7200}
    lab = started(mounting(projected={"sources": [{"serviceAccountToken": token}]}))
    claims = json.loads(base64.urlsafe_b64decode(inside(lab, "cat /data/token").split(".")[1] + "=="))
    assert (claims["aud"], claims["exp"] - claims["iat"]) == (["vault"], 7200)


def test_pods_share_the_files_of_the_same_nfs_export():
    export = {"server": "files.example.com", "path": "/shop"}
    lab = started(mounting(nfs=export), volume("share", nfs=export), claim(storageClassName=""))
    inside(lab, "echo shared > /data/note")
    readers = {
        "claim": CLAIMED,
        "path": {"nfs": export | {"path": "/blog"}},
        "server": {"nfs": export | {"server": "b"}},
    }
    apply(lab, *(mounting(name, **source) for name, source in readers.items()))
    assert [inside(lab, "ls /data", name) for name in readers] == ["note", "", ""]


def test_a_claim_binds_only_to_a_volume_with_its_labels_and_mode():
    lab = started(
        volume("plain", hostPath={"path": "/a"}),
        volume("block", {"tier": "gold"}, volumeMode="Block", csi={"driver": "ebs.csi.aws.com", "volumeHandle": "a"}),
        volume("gold", {"tier": "gold"}, capacity={"storage": "2Gi"}, hostPath={"path": "/b"}),
        claim(storageClassName="", selector={"matchLabels": {"tier": "gold"}}),
    )
    assert lab.get("pvc/data").spec.volumeName == "gold"


def test_a_block_volume_cannot_be_mounted_as_a_directory():
    lab = started(DISKS, claim(storageClassName="disk", volumeMode="Block"), mounting(**CLAIMED), wait="1m")
    assert status(lab).state.waiting.reason == "ContainerCreating"
    assert "volume data has volumeMode Block, but is specified in volumeMounts" in kubectl(lab, "describe pod web")


@pytest.mark.parametrize(("policy", "group"), [("Always", "2000"), ("OnRootMismatch", "0")])
def test_the_change_policy_skips_a_volume_whose_root_has_the_group(policy, group):
    user = mounting(**CLAIMED)
    user["spec"] |= {"securityContext": {"fsGroup": 2000, "fsGroupChangePolicy": policy}}
    lab = started(DISKS, claim(storageClassName="disk"), user, wait="1m")
    inside(lab, "touch /data/old; chgrp 0 /data/old")
    kubectl(lab, "delete pod web --now")
    apply(lab, user, wait="1m")
    assert inside(lab, "stat -c %g /data/old") == group


def test_a_pod_with_an_image_volume_runs_with_an_empty_directory():
    assert inside(started(mounting(image={"reference": "shop/pages:1"})), "ls /data") == ""
