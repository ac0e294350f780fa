"""The kinds and values that v1.37 enables. The answers are those of kube-apiserver v1.34.3 with their gates on."""

from __future__ import annotations

import json
from typing import Any

import pytest

from k8slab.errors import CommandError
from k8slab.notebook.lab import Lab

PEM = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"
VERSIONS = {
    "ClusterTrustBundle": "certificates.k8s.io/v1",
    "DeviceTaintRule": "resource.k8s.io/v1",
    "HorizontalPodAutoscaler": "autoscaling/v1",
    "PodCertificateRequest": "certificates.k8s.io/v1",
    "StatefulSet": "apps/v1",
    "StorageVersionMigration": "storagemigration.k8s.io/v1",
}
TARGET = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}


@pytest.fixture(scope="module")
def shared() -> Lab:
    return Lab(workers=1)


def manifest(kind: str, spec: dict[str, Any], name: str = "a") -> dict[str, Any]:
    return {"apiVersion": VERSIONS[kind], "kind": kind, "metadata": {"name": name}, "spec": spec}


@pytest.mark.parametrize(
    ("kind", "spec", "message"),
    [
        ("ClusterTrustBundle", {"trustBundle": "x"}, "at least one trust anchor must be provided"),
        ("ClusterTrustBundle", {"trustBundle": PEM, "signerName": "example.com/s"}, "with prefix example.com:s:"),
        ("PodCertificateRequest", {}, "spec.signerName: Required value"),
        ("DeviceTaintRule", {}, "spec.taint.effect: Required value"),
        ("StorageVersionMigration", {}, "spec.resource.resource: Required value"),
        ("StatefulSet", {"updateStrategy": {"rollingUpdate": {"maxUnavailable": "0%"}}}, '"0%": cannot be 0'),
        ("HorizontalPodAutoscaler", {"scaleTargetRef": TARGET, "minReplicas": 0, "maxReplicas": 2}, "Object or Ext"),
    ],
)
def test_invalid_objects_are_refused(shared: Lab, kind: str, spec: dict[str, Any], message: str) -> None:
    with pytest.raises(CommandError, match=message):
        shared.fork().apply(manifest(kind, spec), echo=False)


def test_objects_are_stored_with_a_warning(shared: Lab) -> None:
    lab = shared.fork()
    for each in (
        manifest("ClusterTrustBundle", {"trustBundle": PEM, "signerName": "example.com/s"}, "example.com:s:a"),
        manifest("DeviceTaintRule", {"taint": {"key": "k", "effect": "NoSchedule"}}),
        manifest("PodCertificateRequest", {"signerName": "example.com/s"}),
        manifest("StorageVersionMigration", {"resource": {"group": "", "resource": "secrets"}}),
    ):
        output = lab.kubectl("create -f -", json.dumps(each), echo=False)
        assert output.stderr == f"Warning: {output.not_simulated[0]}\n"
    assert str(lab.kubectl("get clustertrustbundles --no-headers")).split() == ["example.com:s:a", "example.com/s"]
    assert str(lab.kubectl("get devicetaintrules --no-headers")).split() == ["a", "k", "NoSchedule", "0s", "0s"]
