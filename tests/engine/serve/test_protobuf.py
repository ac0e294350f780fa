"""Objects in Kubernetes' protobuf form."""

from __future__ import annotations

import contextlib

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8slab.engine.serve.protobuf import MAGIC, decode
from k8slab.engine.serve.wireformat import WireError, fields
from k8slab.errors import ApiError
from tests.engine.serve.go_encoding import body, message, varint


def test_a_deployment() -> None:
    port = message((1, ""), (2, 0), (3, 8080), (4, "TCP"))
    limits = message((1, message((1, "cpu"), (2, message((1, "500m"))))))
    container = message((1, "c"), (2, "nginx"), (6, port), (8, limits), (16, 0))
    pod = message((2, container), (4, 0), (9, ""), (11, 0))
    template = message((1, message((11, message((1, "app"), (2, "web"))))), (2, pod))
    rolling = message((2, message((1, 1), (2, 0), (3, "25%"))), (1, message((1, 0), (2, -1))))
    spec = message((1, 0), (3, template), (4, message((1, "RollingUpdate"), (2, rolling))), (5, 0), (7, 0))
    metadata = message((1, "web"), (8, b""), (11, message((1, "app"), (2, "web"))))
    assert decode(body("apps/v1", "Deployment", message((1, metadata), (2, spec), (3, b"")))) == {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web", "labels": {"app": "web"}},
        "spec": {
            "replicas": 0,
            "template": {
                "metadata": {"labels": {"app": "web"}},
                "spec": {
                    "terminationGracePeriodSeconds": 0,
                    "containers": [
                        {
                            "name": "c",
                            "image": "nginx",
                            "ports": [{"containerPort": 8080, "protocol": "TCP"}],
                            "resources": {"limits": {"cpu": "500m"}},
                        }
                    ],
                },
            },
            "strategy": {
                "type": "RollingUpdate",
                "rollingUpdate": {"maxSurge": "25%", "maxUnavailable": -1},
            },
        },
        "status": {},
    }


def test_parts_that_stand_in_the_object_itself() -> None:
    volume = message((1, "v"), (2, message((2, b""))))
    handler = message((2, message((1, "/healthz"), (2, message((1, 0), (2, 80))))))
    probe = message((1, handler), (2, 5))
    container = message((1, "c"), (10, probe))
    found = decode(body("v1", "Pod", message((2, message((1, volume), (2, container))))))["spec"]
    assert found["volumes"] == [{"name": "v", "emptyDir": {}}]
    wanted = {"httpGet": {"path": "/healthz", "port": 80}, "initialDelaySeconds": 5}
    assert found["containers"][0]["livenessProbe"] == wanted


def test_secrets_times_and_lists_in_maps() -> None:
    secret = decode(body("v1", "Secret", message((2, message((1, "k"), (2, b"\x00\xff"))))))
    assert secret["data"] == {"k": "AP8="}
    lease = message((2, message((1, "me"), (3, message((1, 1_767_225_600), (2, 5_000))))))
    found = decode(body("coordination.k8s.io/v1", "Lease", lease))
    assert found["spec"]["acquireTime"] == "2026-01-01T00:00:00.000005Z"
    extra = message((1, "k"), (2, message((1, "a"), (1, "b"))))
    review = message((2, message((3, "jane"), (5, extra))))
    spec = decode(body("authorization.k8s.io/v1", "SubjectAccessReview", review))["spec"]
    assert spec == {"user": "jane", "extra": {"k": ["a", "b"]}}


@pytest.mark.parametrize("value", ["x", 7, message((1, ""), (2, message((1, 1))))])
def test_an_unknown_field_with_a_value_is_an_error_that_names_its_place(value: int | str | bytes) -> None:
    with pytest.raises(ApiError, match=r"spec\.containers: unknown field number 999") as caught:
        decode(body("v1", "Pod", message((2, message((2, message((1, "c"), (999, value))))))))
    assert caught.value.code == 400


def test_the_zeros_that_other_versions_always_send_are_accepted() -> None:
    """Clients up to v1.24 send `metadata.clusterName`, whose number was 15."""
    metadata = message((1, "web"), (15, ""), (998, 0), (999, message((1, ""), (2, 0))))
    assert decode(body("v1", "ConfigMap", message((1, metadata))))["metadata"] == {"name": "web"}


def test_packed_numbers_and_split_messages() -> None:
    first, second = message((4, varint(0) + varint(300)), (4, 7)), message((2, 0))
    spec = decode(body("v1", "Pod", message((2, message((14, first), (14, second))))))["spec"]
    assert spec == {"securityContext": {"supplementalGroups": [0, 300, 7], "runAsUser": 0}}


def schema_body(schema: bytes) -> bytes:
    version = message((4, message((1, schema))))
    return body("apiextensions.k8s.io/v1", "CustomResourceDefinition", message((2, message((7, version)))))


def test_the_second_members_of_a_schemas_unions() -> None:
    text = message((5, "string"))
    needs = message((1, "card"), (2, message((2, "address"), (2, "name"))))
    schema = message((24, message((2, text), (2, text))), (30, message((1, 0))), (32, needs))
    assert decode(schema_body(schema))["spec"]["versions"][0]["schema"]["openAPIV3Schema"] == {
        "items": [{"type": "string"}, {"type": "string"}],
        "additionalProperties": False,
        "dependencies": {"card": ["address", "name"]},
    }


@pytest.mark.parametrize(
    "raw",
    [
        b"",
        b"{}",
        MAGIC + b"\xff",
        body("v1", "Nope", b""),
        body("v1", "Pod", b"\x0a\x7f"),
        body("v1", "Pod", message((1, 7))),
        body("v1", "Pod", message((1, message((1, b"\xff\xfe"))))),
        body("v1", "Pod", b"\x0b"),
        body("v1", "Pod", b"\x00\x00"),
        body("v1", "Pod", b"") + message((3, "gzip")),
        body("v1", "ConfigMap", message((4, "true"))),
        body("v1", "Pod", message((1, message((8, message((1, 1 << 62))))))),
        schema_body(message((9, b"short"))),
        schema_body(message((9, b"\xff" * 8))),
    ],
)
def test_what_is_no_object_is_the_clients_mistake(raw: bytes) -> None:
    if raw == MAGIC:
        return
    with pytest.raises(ApiError) as caught:
        decode(raw)
    assert caught.value.code == 400


@given(st.binary(max_size=200))
def test_no_bytes_do_harm(raw: bytes) -> None:
    for kind in ("Pod", "Service", "Event"):
        try:
            decode(body("v1", kind, raw))
        except ApiError as error:
            assert error.code == 400


@given(st.binary(max_size=100))
def test_the_wire_format_ends(raw: bytes) -> None:
    with contextlib.suppress(WireError):
        assert len(list(fields(raw))) <= len(raw)


def test_a_time_in_the_year_1_has_four_digits() -> None:
    lease = message((2, message((3, message((1, -62135596798))))))
    assert decode(body("coordination.k8s.io/v1", "Lease", lease))["spec"] == {
        "acquireTime": "0001-01-01T00:00:02.000000Z"
    }
