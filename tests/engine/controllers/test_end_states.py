"""End states that a real control plane (v1.34.3) reached after the same commands."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest

from k8slab import Lab
from tests.engine.controllers.lab import workload

IMAGE = "nginx:1.29"
CLAIM = {"storageClassName": "disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
VOLUME = {
    "storageClassName": "disk",
    "accessModes": ["ReadWriteOnce"],
    "capacity": {"storage": "2Gi"},
    "hostPath": {"path": "/data"},
}
TEMPLATES = [{"metadata": {"name": "data"}, "spec": CLAIM}]
HOLD = """-p '{"metadata": {"finalizers": ["example.com/hold"]}}'"""
NO_SELECTOR = """patch service web -p '{"spec": {"selector": null}}'"""
NO_CLAIM_REF = """patch pv disk -p '{"spec": {"claimRef": null}}'"""


@cache
def booted() -> Lab:
    return Lab(workers=2)


def after(*steps: str | dict[str, Any], lab: Lab | None = None, wait: str = "5s") -> Lab:
    """Run kubectl commands and apply manifests, with a wait after each."""
    lab = lab or booted().fork()
    for step in steps:
        if isinstance(step, str):
            assert lab.kubectl(step, echo=False).exit_code == 0, step
        else:
            lab.apply(step)
        lab.run(wait)
    return lab


def manifest(kind: str, name: str, spec: dict[str, Any], api: str = "v1") -> dict[str, Any]:
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name}, "spec": spec}


def app(kind: str, image: str = IMAGE, **spec: Any) -> dict[str, Any]:
    return manifest(kind, "web", workload("web", image) | spec, "apps/v1")


def reasons(lab: Lab, name: str) -> set[str]:
    return {event.reason for event in lab.list("events", "default") if event.involvedObject.name == name}


def slices(lab: Lab, manager: str = "endpointslice-controller.k8s.io") -> list[Any]:
    selector = f"kubernetes.io/service-name=web,endpointslice.kubernetes.io/managed-by={manager}"
    return list(lab.list("endpointslices", "default", selector=selector))


def mirrors(lab: Lab) -> list[Any]:
    return slices(lab, "endpointslicemirroring-controller.k8s.io")


SERVICE = manifest("Service", "web", {"selector": {"app": "web"}, "ports": [{"port": 80}]})
BOUND = manifest("PersistentVolume", "disk", VOLUME), manifest("PersistentVolumeClaim", "data", CLAIM)
STRAY = manifest("Pod", "stray", {"containers": [{"name": "c", "image": IMAGE}]})
STRAY["metadata"]["labels"] = {"app": "web"}


def test_a_daemon_set_whose_pods_are_refused_counts_its_nodes():
    status = after("create quota cap --hard=pods=0", app("DaemonSet")).get("daemonset/web").status
    assert (status.desiredNumberScheduled, status.numberUnavailable, status.observedGeneration) == (2, 2, 1)


def test_a_new_daemon_set_keeps_orphans_of_its_template_generation():
    lab = after(app("DaemonSet"), "delete daemonset web --cascade=orphan", app("DaemonSet", "nginx:1.28"))
    assert [pod.spec.containers[0].image for pod in lab.list("pods", "default")] == [IMAGE, IMAGE]


@pytest.mark.parametrize("kind", ["ReplicaSet", "DaemonSet"])
def test_a_surplus_pod_is_scheduled_before_its_new_owner_deletes_it(kind):
    lab = after(app(kind), STRAY)
    assert reasons(lab, "stray") & {"Scheduled", "FailedScheduling"} == {"Scheduled"}
    assert "SuccessfulDelete" in reasons(lab, "web")


def test_a_pending_stateful_pod_has_generate_name_and_a_claim_that_its_set_owns():
    policy = {"whenDeleted": "Delete"}
    lab = after(app("StatefulSet", volumeClaimTemplates=TEMPLATES, persistentVolumeClaimRetentionPolicy=policy))
    assert (lab.get("pod/web-0").status.phase, lab.get("pod/web-0").metadata.generateName) == ("Pending", "web-")
    assert [owner.kind for owner in lab.get("pvc/data-web-0").metadata.ownerReferences] == ["StatefulSet"]


def test_a_stateful_set_reports_a_claim_that_is_being_deleted():
    lab = after(app("StatefulSet", volumeClaimTemplates=TEMPLATES), f"patch pvc data-web-0 {HOLD}")
    after("delete pvc data-web-0 --wait=false", "delete pod web-0", lab=lab)
    assert "FailedCreate" in reasons(lab, "web")


def test_a_new_claim_first_waits_for_a_consumer_although_its_pod_follows_at_once():
    storage_class = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "disk"}}
    storage_class |= {"provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer"}
    lab = after(storage_class, BOUND[0], app("StatefulSet", volumeClaimTemplates=TEMPLATES))
    assert reasons(lab, "data-web-0") == {"WaitForFirstConsumer"}


def test_a_finished_pod_protects_its_claim_until_it_is_deleted():
    container = {"name": "c", "image": "busybox:1.37", "command": ["true"]}
    volumes = [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]
    pod = manifest("Pod", "once", {"restartPolicy": "Never", "containers": [container], "volumes": volumes})
    lab = after(*BOUND, pod, "delete pvc data --wait=false", wait="10s")
    assert lab.get("pod/once").status.phase == "Succeeded"
    assert lab.get("pvc/data").metadata.deletionTimestamp
    lab.run("2m")
    assert "kubectl delete pod" in str(lab.diagnose("pvc/data", verify=False))
    assert not after("delete pod once", lab=lab).list("pvc", "default")


def test_a_bound_volume_gets_its_claim_ref_back():
    volume = after(*BOUND, NO_CLAIM_REF, wait="16s").get("pv/disk")
    assert (volume.status.phase, volume.spec.claimRef.name) == ("Bound", "data")


def test_a_claim_is_lost_with_a_volume_that_no_longer_names_it():
    lab = after(*BOUND, "delete pv disk --wait=false", NO_CLAIM_REF, wait="16s")
    assert lab.get("pvc/data").status.phase == "Lost"


def test_an_indexed_job_reads_its_index_from_the_label():
    template = workload("web", IMAGE, restartPolicy="Never")["template"]
    lab = after(
        manifest("Job", "web", {"template": template, "completions": 1, "completionMode": "Indexed"}, "batch/v1")
    )
    [variable] = lab.list("pods", "default")[0].spec.containers[0].env
    assert variable.valueFrom.fieldRef.fieldPath == "metadata.labels['batch.kubernetes.io/job-completion-index']"


def test_a_budget_without_a_limit_allows_no_eviction():
    budget = manifest("PodDisruptionBudget", "web", {"selector": {"matchLabels": {"app": "web"}}}, "policy/v1")
    lab = after(app("Deployment"), budget)
    status = lab.get("pdb/web").status
    assert (status.currentHealthy, status.expectedPods, status.disruptionsAllowed) == (1, 0, 0)
    assert "sets neither" in str(lab.diagnose("pdb/web", verify=False))


def test_a_quota_gets_back_the_node_ports_of_a_service_that_changes_its_type():
    lab = after("create quota cap --hard=services.nodeports=2", "create service nodeport web --tcp=80")
    assert lab.get("quota/cap").status.used == {"services.nodeports": "1"}
    after("""patch service web -p '{"spec": {"type": "ClusterIP"}}'""", lab=lab)
    assert lab.get("quota/cap").status.used == {"services.nodeports": "0"}


def test_a_new_service_replaces_orphaned_slices():
    lab = after(app("Deployment"), SERVICE, "delete service web --cascade=orphan", SERVICE)
    [piece] = slices(lab)
    assert [owner.uid for owner in piece.metadata.ownerReferences] == [lab.get("service/web").metadata.uid]


def test_a_pod_without_the_named_port_is_described_without_a_port():
    service = manifest("Service", "web", {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": "http"}]})
    lab = after(STRAY, service)
    lines = [line.split() for line in lab.kubectl("describe service web", echo=False).stdout.splitlines()]
    assert ["Endpoints:", lab.get("pod/stray").status.podIP] in lines


def test_endpoints_without_addresses_have_no_mirror():
    assert not mirrors(after(SERVICE, NO_SELECTOR))


def test_a_deleted_mirror_is_restored():
    lab = after(app("Deployment"), SERVICE, NO_SELECTOR, "delete endpointslices -l kubernetes.io/service-name=web")
    assert (len(slices(lab)), len(mirrors(lab))) == (0, 1)
