"""What StatefulSets tell about their Pods, and with whom their claims go."""

from __future__ import annotations

from tests.engine.controllers.lab import Lab, workload

CLAIM = {
    "metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}


def test_a_failed_pod_is_replaced_without_a_word_of_its_own():
    lab = Lab()
    lab.apply("StatefulSet", "db", {"replicas": 1, "serviceName": "db", **workload("db")})
    lab.run(3)
    first = lab.pods()[0]
    lab.client.patch("pods", "db-0", {"status": {"phase": "Failed"}}, "default", "status")
    lab.run(5)
    assert lab.pods()[0].metadata.uid != first.metadata.uid
    assert lab.events("RecreatingFailedPod") == []
    assert lab.events("SuccessfulDelete") == ["Delete Pod db-0 in StatefulSet db successful"]


def test_claims_that_go_with_their_set_are_given_to_it_without_an_event():
    lab = Lab()
    volume = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/x"}}
    lab.apply("PersistentVolume", "a", volume, api="v1")
    lab.run(1)
    policy = {"whenDeleted": "Delete", "whenScaled": "Retain"}
    storage = {"volumeClaimTemplates": [CLAIM], "persistentVolumeClaimRetentionPolicy": policy}
    lab.apply("StatefulSet", "db", {"replicas": 1, "serviceName": "db", **workload("db"), **storage})
    lab.run(5)
    claim = lab.get("persistentvolumeclaims", "data-db-0")
    assert [reference.kind for reference in claim.metadata.ownerReferences] == ["StatefulSet"]
    assert lab.events("SuccessfulUpdate") == []
    retain = {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain"}}}
    lab.client.patch("statefulsets", "db", retain, "default")
    lab.run(1)
    assert lab.events("SuccessfulUpdate") == ["Update Pod db-0 in StatefulSet db successful"]


def test_a_new_pod_waits_until_the_claims_of_the_old_one_are_gone():
    lab = Lab()
    policy = {"whenDeleted": "Retain", "whenScaled": "Delete"}
    storage = {"volumeClaimTemplates": [CLAIM], "persistentVolumeClaimRetentionPolicy": policy}
    parallel = {"podManagementPolicy": "Parallel"}
    lab.apply("StatefulSet", "db", {"replicas": 2, "serviceName": "db", **workload("db"), **storage, **parallel})
    lab.run(3)
    former = lab.get("persistentvolumeclaims", "data-db-1")
    for replicas in (1, 2):
        lab.client.patch("statefulsets", "db", {"spec": {"replicas": replicas}}, "default")
        lab.run(0.5)
    lab.run(5)
    claim = lab.get("persistentvolumeclaims", "data-db-1")
    assert claim.metadata.uid != former.metadata.uid
    assert not claim.metadata.deletionTimestamp and not claim.metadata.ownerReferences
    assert [pod.metadata.name for pod in lab.pods()] == ["db-0", "db-1"]


def test_a_pod_gets_the_label_with_its_name_back():
    lab = Lab()
    lab.apply("StatefulSet", "db", {"replicas": 1, "serviceName": "db", **workload("db")})
    lab.run(3)
    label = "statefulset.kubernetes.io/pod-name"
    lab.client.patch("pods", "db-0", {"metadata": {"labels": {label: None}}}, "default")
    lab.run(1)
    assert lab.pods()[0].metadata.labels[label] == "db-0"
    assert lab.events("SuccessfulUpdate") == ["Update Pod db-0 in StatefulSet db successful"]
