"""Workload controllers adopt matching orphans, and release what no longer matches (controller_ref_manager.go)."""

import pytest

from k8slab.kube.api.codec import to_dict
from tests.engine.controllers.lab import Lab, workload

JOB = {"manualSelector": True, **workload("web", restartPolicy="Never")}
KINDS = {
    "DaemonSet": (workload("web"), "apps/v1"),
    "Job": (JOB, "batch/v1"),
    "ReplicaSet": (workload("web"), "apps/v1"),
    "ReplicationController": (workload("web") | {"selector": {"app": "web"}}, "v1"),
    "StatefulSet": (workload("web"), "apps/v1"),
}


def running(kind):
    lab = Lab(nodes=1)
    lab.apply(kind, "web", *KINDS[kind])
    lab.run(10)
    return lab


def owners_after(lab, resource, obj, **metadata):
    lab.client.patch(resource, obj.metadata.name, {"metadata": metadata}, "default")
    lab.run(10)
    return lab.get(resource, obj.metadata.name).metadata.ownerReferences


@pytest.mark.parametrize("kind", KINDS)
def test_a_pod_is_adopted_released_and_counted_again(kind):
    lab = running(kind)
    (pod,) = lab.pods()
    assert owners_after(lab, "pods", pod, ownerReferences=None) == pod.metadata.ownerReferences
    assert [each.metadata.finalizers for each in lab.pods()] == [pod.metadata.finalizers]
    assert not owners_after(lab, "pods", pod, labels={"app": "other"})
    lab.client.patch("pods", pod.metadata.name, {"metadata": {"labels": {"app": "web"}}}, "default")
    lab.run(60)
    assert [each.metadata.ownerReferences for each in lab.pods()] == [pod.metadata.ownerReferences]


def test_a_daemonset_adopts_and_recreates_its_revision():
    lab, revisions = running("DaemonSet"), "controllerrevisions"
    (revision,) = lab.client.list(revisions, "default").items
    assert owners_after(lab, revisions, revision, ownerReferences=None) == revision.metadata.ownerReferences
    lab.client.delete(revisions, revision.metadata.name, "default")
    lab.run(1)
    assert lab.get(revisions, revision.metadata.name).data == revision.data


def test_a_statefulset_releases_a_pod_with_another_name():
    lab = running("StatefulSet")
    metadata = {key: to_dict(lab.pods()[0].metadata)[key] for key in ("labels", "ownerReferences")}
    lab.apply("Pod", "copy", workload("web")["template"]["spec"], "v1", metadata=metadata)
    lab.run(1)
    assert not lab.get("pods", "copy").metadata.ownerReferences
