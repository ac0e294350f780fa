"""Volumes that are refused, in the words and order of `pkg/apis/core/validation/validation.go`."""

from __future__ import annotations

from typing import Any

import pytest

from k8slab.kube.api.codec import from_dict
from k8slab.kube.rules.defaults import set_defaults
from k8slab.kube.rules.validation import validate_create

POD = "spec.volumes[0]"


def refused(kind: str, spec: dict[str, Any]) -> list[str]:
    metadata = {"name": "x"} | ({"namespace": "n"} if kind == "Pod" else {})
    obj = from_dict({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec})
    return [str(error) for error in validate_create(set_defaults(obj))]


def of_pod(**source: Any) -> list[str]:
    return refused("Pod", {"containers": [{"name": "c", "image": "i"}], "volumes": [{"name": "v", **source}]})


@pytest.mark.parametrize(
    ("source", "errors"),
    [
        (
            {"iscsi": {"iqn": "x", "lun": 300}},
            [
                ".iscsi.targetPortal: Required value",
                '.iscsi.iqn: Invalid value: "x": must be valid format starting with iqn, eui, or naa',
                ".iscsi.lun: Invalid value: 300: must be between 0 and 255, inclusive",
            ],
        ),
        ({"iscsi": {"targetPortal": "a:1", "iqn": "iqn.2026-01.org.example:disk", "lun": 0}}, []),
        (
            {"fc": {}},
            [".fc.targetWWNs: Required value: must specify either targetWWNs or wwids, but not both"],
        ),
        ({"fc": {"targetWWNs": ["a"]}}, [".fc.lun: Required value: lun is required if targetWWNs is specified"]),
        ({"gcePersistentDisk": {"pdName": ""}}, [".persistentDisk.pdName: Required value"]),
        (
            {"nfs": {"server": "s", "path": ""}},
            [".nfs.path: Required value", '.nfs.path: Invalid value: "": must be an absolute path'],
        ),
        (
            {"projected": {"sources": [{"secret": {"name": "a"}, "configMap": {"name": ""}}]}},
            [
                ".projected.sources[0].configMap.name: Required value",
                ".projected.sources[0]: Forbidden: may not specify more than 1 volume type per source",
            ],
        ),
        ({"projected": {"sources": [{}]}}, []),
        ({"csi": {"driver": ""}}, [".csi.driver: Required value"]),
    ],
)
def test_pods(source: dict[str, Any], errors: list[str]) -> None:
    assert of_pod(**source) == [POD + error for error in errors]


def test_persistent_volumes() -> None:
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteMany"]}
    assert refused("PersistentVolume", spec | {"nfs": {"server": "", "path": "a"}}) == [
        "spec.nfs.server: Required value",
        'spec.nfs.path: Invalid value: "a": must be an absolute path',
    ]
    secret = {"name": "s"}
    assert refused("PersistentVolume", spec | {"cinder": {"volumeID": "v", "secretRef": secret}}) == [
        "spec.cinder.secretRef.namespace: Required value"
    ]
