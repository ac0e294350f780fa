"""Fields of features that are off are dropped, but stay on objects that use them already (`pkg/api/pod/util.go`)."""

from __future__ import annotations

from typing import Any

import pytest

from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import convert, from_dict
from k8slab.kube.api.scheme import SCHEME
from k8slab.kube.rules.features import DISABLED, without_disabled
from tests.engine.serve.go_encoding import sample

MODE = {"name": "a", "emptyDir": {"mode": 0o700}}
OWNER = {"name": "b", "secret": {"secretName": "s", "defaultUser": 1}}


def with_volumes(kind: str, *volumes: dict[str, Any]) -> Any:
    pod = {"containers": [{"name": "c", "image": "app:1"}], "volumes": volumes}
    api, spec = ("v1", pod) if kind == "Pod" else ("apps/v1", {"template": {"spec": pod}})
    return from_dict({"apiVersion": api, "kind": kind, "metadata": {"name": "w"}, "spec": spec})


@pytest.mark.parametrize("kind", ["Pod", "Deployment"])
def test_a_feature_in_use_stays(kind: str) -> None:
    updated = without_disabled(with_volumes(kind, MODE, OWNER), with_volumes(kind, MODE))
    assert updated == with_volumes(kind, MODE, {"name": "b", "secret": {"secretName": "s"}})


def disabled_fields(part: Any) -> set[str]:
    """Return the disabled fields that are set anywhere in an object."""
    if isinstance(part, tuple):
        return set().union(*map(disabled_fields, part))
    if not isinstance(part, KubeStruct):
        return set()
    name = type(part).__name__
    own = {f"{name}.{field}" for field in DISABLED.get(name, ()) if getattr(part, field) is not None}
    return own | disabled_fields(tuple(getattr(part, field) for field in part.__struct_fields__))


def test_no_kind_keeps_a_disabled_field() -> None:
    seen = set()
    for resource in SCHEME.all_resources():
        full = convert(sample(resource.cls, zero=False)[0], resource.cls)
        seen |= disabled_fields(full)
        assert disabled_fields(without_disabled(full)) == set(), resource.kind
    assert seen == {f"{name}.{field}" for name, fields in DISABLED.items() for field in fields}
