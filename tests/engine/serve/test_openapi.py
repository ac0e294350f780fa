"""The OpenAPI documents."""

from __future__ import annotations

from typing import Any

import pytest

from k8slab.engine.serve.wireformat import fields
from k8slab.kube.api.custom_schemas import PRESERVES, published
from tests.engine.serve.conftest import Caller, until


def references(value: Any) -> set[str]:
    if isinstance(value, dict):
        own = {value["$ref"]} if isinstance(value.get("$ref"), str) else set()
        return own.union(*(references(item) for item in value.values()))
    return set().union(*(references(item) for item in value)) if isinstance(value, list) else set()


@pytest.fixture(scope="module")
def index(call: Caller) -> dict[str, Any]:
    return call("GET", "/openapi/v3").body["paths"]


def test_every_document_is_whole(call: Caller, index: dict[str, Any]) -> None:
    for name, entry in index.items():
        document = call("GET", entry["serverRelativeURL"]).body
        schemas = document["components"]["schemas"]
        missing = {each.rpartition("/")[2] for each in references(document)} - set(schemas)
        assert not missing, name


def test_swagger_is_whole(call: Caller) -> None:
    document = call("GET", "/openapi/v2").body
    missing = {each.rpartition("/")[2] for each in references(document)} - set(document["definitions"])
    assert not missing
    assert "/api/v1/namespaces/{namespace}/pods/{name}/log" in document["paths"]


def test_what_kubectl_looks_for(call: Caller) -> None:
    document = call("GET", "/openapi/v3/apis/apps/v1").body
    patch = document["paths"]["/apis/apps/v1/namespaces/{namespace}/deployments/{name}"]["patch"]
    assert {"name": "fieldValidation", "in": "query", "schema": {"type": "string", "uniqueItems": True}} in patch[
        "parameters"
    ]
    kind = {"group": "apps", "kind": "Deployment", "version": "v1"}
    assert patch["x-kubernetes-group-version-kind"] == kind
    deployment = document["components"]["schemas"]["io.k8s.api.apps.v1.Deployment"]
    assert deployment["x-kubernetes-group-version-kind"] == [kind]
    containers = document["components"]["schemas"]["io.k8s.api.core.v1.PodSpec"]["properties"]["containers"]
    assert (containers["x-kubernetes-patch-strategy"], containers["x-kubernetes-patch-merge-key"]) == ("merge", "name")
    assert containers["x-kubernetes-list-map-keys"] == ["name"]


def test_the_hash_changes_only_with_the_document(call: Caller, index: dict[str, Any]) -> None:
    again = call("GET", "/openapi/v3").body["paths"]
    assert again == index
    assert index["apis/apps/v1"] != index["apis/batch/v1"]


def test_the_swagger_document_in_protobuf(call: Caller) -> None:
    name = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf"
    answer = call("GET", "/openapi/v2", headers={"Accept": name})
    assert answer.headers["content-type"] == "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
    parts = dict(fields(answer.text))
    assert parts[1] == b"2.0"
    # Field 9 holds the definitions, each with its name and its schema.
    merged = b"".join(part for number, part in fields(answer.text) if number == 9)
    names = {bytes(dict(fields(each))[1]).decode() for _, each in fields(merged)}
    assert names == set(call("GET", "/openapi/v2").body["definitions"])


def test_a_document_is_sent_again_only_after_a_crd_has_changed_it(call: Caller) -> None:
    known = {"If-None-Match": call("GET", "/openapi/v2").headers["etag"]}
    assert call("GET", "/openapi/v2", headers=known).code == 304
    schema = {"openAPIV3Schema": {"type": "object", PRESERVES: True}}
    spec = {"group": "example.org", "scope": "Cluster", "names": {"plural": "bags", "kind": "Bag"}}
    spec["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
    path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    assert call("POST", path, {"metadata": {"name": "bags.example.org"}, "spec": spec}).code == 201
    until(lambda: call("GET", "/apis/example.org/v1/bags").code == 200)
    definitions = call("GET", "/openapi/v2", headers=known).body["definitions"]
    assert set(definitions["org.example.v1.Bag"]) == {"type", "x-kubernetes-group-version-kind"}


@pytest.mark.parametrize(
    ("field", "in_v2"),
    [
        ({"type": "object", "properties": {"a": {"type": "string"}}, PRESERVES: True}, {PRESERVES: True}),
        ({"type": "array", "items": {"type": "object"}, PRESERVES: True}, {PRESERVES: True}),
        ({"type": "string", "default": "a", "anyOf": [{"minLength": 1}]}, {"type": "string"}),
        ({"required": ["a"], "properties": {"a": {"type": "string", "nullable": True}}}, {"properties": {"a": {}}}),
    ],
)
def test_v2_omits_what_it_cannot_express(field: dict[str, Any], in_v2: dict[str, Any]) -> None:
    schema = {"type": "object", "properties": {"spec": field}}
    assert published(schema, {}, is_v3=False)["properties"]["spec"] == in_v2
    assert published(schema, {}, is_v3=True) == schema
