"""Answers of kubectl and the API server to a learner's commands. The expected values are from a real control plane."""

from __future__ import annotations

import json
from typing import Any

import pytest

from k8slab import Lab
from k8slab.kube.api.codec import from_dict
from k8slab.kube.rules.validation import validate_update

KINDS = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet")
HOLD = json.dumps({"metadata": {"finalizers": ["example.com/hold"]}})
BARE = json.dumps({"metadata": {"finalizers": ["hold"]}})
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def manifest(api_version: str, kind: str, **fields: Any) -> str:
    return json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": "w"}, **fields})


def workload(kind: str, **spec: Any) -> str:
    pod: dict[str, Any] = {"containers": [{"name": "c", "image": "nginx:1.29"}]}
    template = {"metadata": {"labels": {"app": "w"}}, "spec": pod}
    if kind == "Job":
        pod["restartPolicy"] = "Never"
        return manifest("batch/v1", kind, spec={"template": template, **spec})
    return manifest("apps/v1", kind, spec={"selector": {"matchLabels": {"app": "w"}}, "template": template, **spec})


def config_map(**data: str) -> str:
    return manifest("v1", "ConfigMap", data=data)


def service(**spec: Any) -> str:
    return manifest("v1", "Service", spec={"ports": [{"port": 80}], **spec})


def quota(**spec: Any) -> str:
    return manifest("v1", "ResourceQuota", spec={"hard": {"pods": "2"}, **spec})


def stored(kubectl, target: str) -> dict[str, Any]:
    return json.loads(kubectl(f"get {target} -o json --show-managed-fields").stdout)


@pytest.mark.parametrize(
    ("flag", "managers", "keeps_annotation"),
    [("", {"kubectl", "kubectl-last-applied"}, True), ("--field-manager=other", {"other"}, False)],
)
def test_the_first_server_side_apply_removes_dropped_fields(kubectl, flag, managers, keeps_annotation):
    kubectl("apply -f -", config_map(A="1", B="2"))
    assert kubectl(f"apply --server-side {flag} -f -", config_map(A="1")).stderr == ""
    obj = stored(kubectl, "configmap/w")
    assert obj["data"] == {"A": "1"}
    assert {entry["manager"] for entry in obj["metadata"]["managedFields"]} == managers
    assert (LAST_APPLIED in obj["metadata"].get("annotations", {})) is keeps_annotation


def test_the_first_server_side_apply_keeps_what_other_commands_set_on_a_components_object(session, kubectl):
    session.client.create(
        from_dict(json.loads(config_map(A="1")) | {"metadata": {"name": "w", "namespace": "default"}})
    )
    kubectl("label configmap/w before=1")
    kubectl("apply -f -", config_map(A="1", B="2"))
    kubectl("label configmap/w after=1")
    kubectl("apply --server-side -f -", config_map(A="1"))
    obj = stored(kubectl, "configmap/w")
    assert (obj["data"], obj["metadata"]["labels"]) == ({"A": "1"}, {"before": "1", "after": "1"})


def test_a_migration_that_cannot_remove_a_field_only_warns(kubectl):
    kubectl("apply -f -", quota(scopes=["BestEffort"]))
    result = kubectl("apply --server-side -f -", quota())
    assert result.exit_code == 0
    assert result.stderr == (
        "Warning: failed to re-apply configuration after performing Server-Side Apply migration. This is non-fatal and "
        'will be retried next time you apply. Error: ResourceQuota "w" is invalid: spec.scopes: Invalid value: null: '
        "field is immutable\n"
    )


def test_replicas_have_no_owner_after_scaling_to_zero(kubectl):
    kubectl("create -f -", workload("Deployment"))
    kubectl("scale deployment/w --replicas=3")
    assert "conflict" in kubectl("apply --server-side -f -", workload("Deployment", replicas=2)).stderr
    kubectl("scale deployment/w --replicas=0")
    assert kubectl("apply --server-side -f -", workload("Deployment", replicas=2)).exit_code == 0


def test_apply_and_create_say_that_an_object_is_being_deleted(kubectl):
    kubectl("apply -f -", config_map(A="1"))
    kubectl(["patch", "configmap/w", "-p", HOLD])
    assert kubectl("apply -f -", config_map(A="1")).stderr == ""
    assert kubectl("create -f -", config_map()).stderr.endswith('"STDIN": configmaps "w" already exists\n')
    kubectl("delete configmap/w --wait=false")
    for command in ("apply", "apply --server-side"):
        warning = kubectl(f"{command} -f -", config_map(A="1")).stderr
        assert warning == "Warning: Detected changes to resource w which is currently being deleted.\n"
    assert ': object is being deleted: configmaps "w" already exists' in kubectl("create -f -", config_map()).stderr


@pytest.mark.parametrize("kind", KINDS)
def test_a_workload_refuses_a_finalizer_without_a_domain(kubectl, kind):
    kubectl("create -f -", workload(kind))
    assert kubectl(["patch", f"{kind}/w", "-p", BARE]).stderr == (
        f'The {kind} "w" is invalid: metadata.finalizers[0]: Invalid value: "hold": '
        "name is neither a standard finalizer name nor is it fully qualified\n"
    )


def test_a_disruption_budget_accepts_a_finalizer_without_a_domain(kubectl):
    kubectl("create pdb w --selector=app=w --min-available=1")
    assert kubectl(["patch", "pdb/w", "-p", BARE]).exit_code == 0


def test_an_object_that_an_earlier_release_stored_with_such_a_finalizer_can_change(kubectl):
    kubectl("create -f -", workload("Deployment"))
    obj = from_dict(stored(kubectl, "deployment/w"))
    old = obj.replace(metadata=obj.metadata.replace(finalizers=("hold", "orphan")))
    assert validate_update(obj.replace(metadata=obj.metadata.replace(finalizers=("hold",))), old) == []


@pytest.mark.parametrize(
    ("obj", "target", "message"),
    [
        (workload("Deployment", paused=True), "deployment/w", 'no rollout history found for deployment "w"'),
        (workload("StatefulSet"), "statefulset/w", "no last revision to roll back to"),
        (workload("DaemonSet"), "daemonset/w", "no last revision to roll back to"),
        (workload("Job"), "job/w", 'no rollbacker has been implemented for "Job.batch"'),
        (
            config_map(),
            "cm/w",
            'error retrieving rollbacker for "ConfigMap", no visitor method exists for { ConfigMap}',
        ),
    ],
    ids=["deployment", "statefulset", "daemonset", "job", "configmap"],
)
def test_undo_says_why_it_cannot(kubectl, obj, target, message):
    kubectl("create -f -", obj)
    assert kubectl(f"rollout undo {target}").stderr == f"error: {message}\n"


def test_replace_creates_only_the_kinds_that_an_update_can_create(kubectl):
    limits = manifest("v1", "LimitRange", spec={"limits": [{"type": "Container", "max": {"cpu": "1"}}]})
    assert kubectl("replace -f -", limits).stdout == "limitrange/w replaced\n"
    assert kubectl("get limitrange/w").exit_code == 0
    assert kubectl("replace -f -", config_map()).stderr.endswith('"STDIN": configmaps "w" not found\n')


def test_delete_warns_that_a_namespace_does_not_limit_it(kubectl):
    for name in "ab":
        kubectl(f"create priorityclass {name} --value=1")
    assert kubectl("delete priorityclass a").stderr == ""
    warning = "Warning: deleting cluster-scoped resources, not scoped to the provided namespace\n"
    assert kubectl("delete priorityclass b -n default").stderr == warning


def test_a_second_deletion_changes_the_cascade_of_a_pod_without_a_grace_period(kubectl):
    kubectl("run w --image=nginx:1.29")
    kubectl("delete pod/w --wait=false --cascade=foreground")
    kubectl("delete pod/w --wait=false --cascade=orphan")
    assert stored(kubectl, "pod/w")["metadata"]["finalizers"] == ["orphan"]


def test_a_taint_without_an_effect_is_read_as_a_key(kubectl):
    assert kubectl("taint node n k=v").stderr.startswith("error: invalid taint spec: k=v, name part must consist of")


def test_a_jobs_own_selector_gets_the_generated_label_too(kubectl):
    error = kubectl("create -f -", workload("Job", selector={"matchLabels": {"app": "other"}})).stderr
    assert 'Invalid value: {"matchLabels":{"app":"other","batch.kubernetes.io/controller-uid":"' in error
    assert '"job-name":"w"}: `selector` does not match template `labels`' in error


def test_a_replaced_job_needs_the_generated_labels(kubectl):
    kubectl("create -f -", workload("Job"))
    error = kubectl("replace -f -", workload("Job", selector={"matchLabels": {"app": "other"}})).stderr
    assert "spec.template.metadata.labels[job-name]: Required value: must be 'w'" in error


def test_server_side_apply_names_the_object_with_a_bad_quantity(kubectl):
    obj = workload("Deployment").replace('"name": "c"', '"name": "c", "resources": {"limits": {"memory": "1GB"}}')
    assert kubectl("apply --server-side -f -", obj).stderr.startswith(
        "Error from server: failed to convert new object (default/w; apps/v1, Kind=Deployment) to proper version: "
        "unable to convert unstructured object to apps/v1, Kind=Deployment: quantities must match"
    )


def test_an_unknown_service_type_is_the_only_error(kubectl):
    kubectl("create -f -", service())
    assert kubectl(["patch", "service/w", "-p", '{"spec": {"type": "nodeport"}}']).stderr == (
        'The Service "w" is invalid: spec.type: Unsupported value: "nodeport": '
        'supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"\n'
    )


def test_a_service_keeps_its_external_name_with_another_type(kubectl):
    kubectl("create -f -", service(type="ExternalName", externalName="example.com"))
    warning = kubectl(["patch", "service/w", "-p", '{"spec": {"type": "NodePort"}}']).stderr
    assert warning == 'Warning: spec.externalName is ignored when spec.type is not "ExternalName"\n'
    assert stored(kubectl, "service/w")["spec"]["externalName"] == "example.com"


@pytest.mark.parametrize(
    ("before", "change", "policy", "has_node_port"),
    [
        ({"externalIPs": ["192.0.2.7"]}, {"type": "ExternalName", "externalName": "example.com"}, None, False),
        ({"type": "NodePort", "externalIPs": ["192.0.2.7"]}, {"type": "ClusterIP"}, "Cluster", False),
        ({"type": "LoadBalancer"}, {"allocateLoadBalancerNodePorts": False}, "Cluster", True),
    ],
)
def test_a_changed_service_drops_only_what_it_no_longer_uses(kubectl, before, change, policy, has_node_port):
    kubectl("create -f -", service(**before))
    assert kubectl(["patch", "service/w", "-p", json.dumps({"spec": change})]).exit_code == 0
    spec = stored(kubectl, "service/w")["spec"]
    assert (spec.get("externalTrafficPolicy"), "nodePort" in spec["ports"][0]) == (policy, has_node_port)


def test_another_cluster_ip_is_refused_before_its_range_is_checked(kubectl):
    kubectl("create -f -", service())
    error = kubectl(["patch", "service/w", "-p", '{"spec": {"clusterIP": "192.0.2.1"}}']).stderr
    assert error.endswith('spec.clusterIPs[0]: Invalid value: ["192.0.2.1"]: may not change once set\n')


def test_an_error_shows_an_empty_list_as_it_was_sent(kubectl):
    rule = {"action": "FailJob", "onExitCodes": {"operator": "In", "values": []}}
    error = kubectl("create -f -", workload("Job", podFailurePolicy={"rules": [rule]})).stderr
    assert error.endswith("values: Invalid value: []: at least one value is required\n")
    kubectl("create -f -", workload("Job"))
    empty = workload("Job", template={"spec": {"restartPolicy": "Never", "containers": []}})
    assert '"InitContainers":null,"Containers":[],' in kubectl("replace -f -", empty).stderr


def test_set_serviceaccount_reports_an_unchanged_object(kubectl):
    kubectl("create -f -", workload("Deployment"))
    for _ in range(2):
        assert kubectl("set serviceaccount deployment/w robot").stdout == "deployment.apps/w serviceaccount updated\n"


def test_get_names_the_kind_only_if_it_finds_several(kubectl):
    kubectl("create -f -", config_map())
    assert kubectl("get configmap/w service/w --no-headers").stdout.startswith("w ")
    assert kubectl("get configmaps,secrets --no-headers").stdout.startswith("configmap/w ")


@pytest.mark.parametrize(
    ("obj", "line"),
    [
        (service(), "Endpoints: <none>"),
        (
            quota(scopes=["BestEffort"]),
            "* Matches all pods that do not have resource requirements set. "
            "These pods have a best effort quality of service.",
        ),
        (manifest("policy/v1", "PodDisruptionBudget", spec={"minAvailable": 1, "selector": {}}), "Selector: <none>"),
    ],
    ids=["service", "quota", "budget"],
)
def test_describe(kubectl, obj, line):
    kubectl("create -f -", obj)
    assert line in [" ".join(each.split()) for each in kubectl("describe -f -", obj).stdout.splitlines()]


def test_describe_shows_bare_addresses_for_a_slice_without_ports(kubectl):
    kubectl("create -f -", service())
    endpoints = [{"addresses": ["10.244.0.98"]}]
    kubectl("create -f -", manifest("discovery.k8s.io/v1", "EndpointSlice", addressType="IPv4", endpoints=endpoints))
    kubectl("label endpointslice/w kubernetes.io/service-name=w")
    assert "Endpoints: 10.244.0.98 Session" in " ".join(kubectl("describe service/w").stdout.split())


def test_describe_lists_replica_sets_only_if_there_are_some(kubectl):
    kubectl("create -f -", workload("Deployment"))
    assert "ReplicaSet" not in kubectl("describe deployment/w").stdout


def test_describe_shows_that_a_claim_is_terminating(kubectl):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    kubectl("create -f -", manifest("v1", "PersistentVolumeClaim", spec=spec))
    kubectl("delete pvc/w --wait=false")
    assert "Terminating (lasts 0s)" in kubectl("describe pvc/w").stdout


def test_a_missing_role_is_named_once():
    kubectl = Lab(workers=1).kubectl
    kubectl("create rolebinding grant --role=missing --user=learner --group=team")
    answer = kubectl("auth can-i get pods --as=learner --as-group=team").stdout
    assert answer == 'no - RBAC: role.rbac.authorization.k8s.io "missing" not found\n'
