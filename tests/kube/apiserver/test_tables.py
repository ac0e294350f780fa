"""Cells that tell more than a field: judged by `pkg/printers/internalversion/printers.go`."""

from __future__ import annotations

from typing import Any

import pytest

from tests.kube.apiserver.conftest import Lab


def cells(lab: Lab, resource: str, name: str | None = None, **more: Any) -> list[list[Any]]:
    table = lab.ok("get" if name else "list", resource, name, as_table=True, **more)
    return [row["cells"] for row in table["rows"]]


def terminated(code: int, reason: str) -> dict[str, Any]:
    return {"terminated": {"exitCode": code, "reason": reason}}


def statuses(*states: dict[str, Any]) -> list[dict[str, Any]]:
    base = {"image": "app:1", "imageID": "", "restartCount": 0}
    return [
        base | {"name": f"c{index}", "ready": "running" in state, "state": state} for index, state in enumerate(states)
    ]


RUNNING: dict[str, Any] = {"running": {}}


@pytest.mark.parametrize(
    ("states", "ready", "shown"),
    [
        ([terminated(0, "Completed"), terminated(1, "Error"), terminated(137, "OOMKilled")], "False", "Error"),
        ([terminated(0, "Completed"), terminated(1, "Error"), RUNNING], "True", "Running"),
        ([terminated(0, "Completed"), terminated(1, "Error"), RUNNING], "False", "Error"),
        ([terminated(0, "Completed"), RUNNING], "False", "NotReady"),
    ],
)
def test_status_of_a_pod_whose_containers_ended_differently(
    lab: Lab, states: list[dict[str, Any]], ready: str, shown: str
) -> None:
    lab.pod("p", containers=[{"name": f"c{index}", "image": "app:1"} for index in range(len(states))])
    conditions = [{"type": "Ready", "status": ready}]
    status = {"phase": "Running", "containerStatuses": statuses(*states), "conditions": conditions}
    lab.patch("pods", "p", {"status": status}, subresource="status")
    assert cells(lab, "pods", "p")[0][2] == shown


def test_one_default_storage_class_however_many_are_marked(lab: Lab) -> None:
    marked = {"storageclass.kubernetes.io/is-default-class": "true"}
    for name, notes in (("a", marked), ("b", None), ("c", marked)):
        metadata = {"name": name, "annotations": notes}
        lab.create("storageclasses.storage.k8s.io", {"metadata": metadata, "provisioner": "example.com/p"})
        lab.clock.run_for(2_000_000)
    assert [row[0] for row in cells(lab, "storageclasses.storage.k8s.io")] == ["a", "b", "c (default)"]
    assert cells(lab, "storageclasses.storage.k8s.io", "c")[0][0] == "c"


def test_ports_of_a_slice_without_number_or_name(lab: Lab) -> None:
    body = {"metadata": {"name": "s"}, "addressType": "IPv4", "endpoints": [], "ports": [{"protocol": "TCP"}]}
    lab.create("endpointslices.discovery.k8s.io", body)
    assert cells(lab, "endpointslices.discovery.k8s.io", "s")[0][1:4] == ["IPv4", "<unset>", "<unset>"]


def test_parameters_of_a_policy_binding_by_selector(lab: Lab) -> None:
    reference = {"selector": {"matchLabels": {"a": "b"}}, "parameterNotFoundAction": "Deny"}
    spec = {"policyName": "p", "validationActions": ["Deny"], "paramRef": reference}
    kind = "validatingadmissionpolicybindings.admissionregistration.k8s.io"
    lab.create(kind, {"metadata": {"name": "b"}, "spec": spec})
    shown = "&LabelSelector{MatchLabels:map[string]string{a: b,},MatchExpressions:[]LabelSelectorRequirement{},}"
    assert cells(lab, kind)[0][2] == shown
