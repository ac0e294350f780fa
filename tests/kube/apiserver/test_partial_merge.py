"""Patches merged into nothing but the fields that they name give what reading the whole object gives."""

from __future__ import annotations

import pytest

from k8slab.errors import ApiError
from k8slab.kube.api.codec import DecodeError, convert, to_dict
from k8slab.kube.api.core_v1 import Pod, PodCondition, PodStatus
from k8slab.kube.api.gojson import loads
from k8slab.kube.api.request import MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8slab.kube.apiserver.merging import merge
from k8slab.kube.apiserver.pruning import prune
from k8slab.kube.rules.patch import merge_patch, strategic_merge_rest
from tests.kube.apiserver.test_patch_sharing import OBJECTS, PATCHES, POD

SCHEDULED = PodCondition(type="PodScheduled", status="True", lastTransitionTime="2026-01-01T00:00:00Z")
BOUND = POD.replace(status=PodStatus(phase="Pending", conditions=(SCHEDULED,), nominatedNodeName="n"))
STATUS_PATCHES = (
    '{"status": {"conditions": [{"type": "Ready", "status": "False"}]}}',
    '{"status": {"conditions": [{"type": "PodScheduled", "status": "False", "lastTransitionTime": null}]}}',
    '{"status": {"conditions": [{"type": "PodScheduled", "$patch": "delete"}], "nominatedNodeName": null}}',
    '{"status": {"$setElementOrder/conditions": [{"type": "Ready"}], "conditions": [{"type": "Ready"}]}}',
    '{"status": {"conditions": [{"status": "False"}]}}',
    '{"status": {"conditions": {"type": "Ready"}}}',
    '{"status": {"$patch": "replace", "phase": "Running"}}',
    '{"status": {"nominatedNodeName": "m", "message": "", "conditions": [{"type": "Ready", "status": "False"}]}}',
    '{"status": {"nominatedNodeName": "m", "startTime": "yesterday"}}',
    '{"status": {"nominatedNodeName": "m", "phase": 1}}',
    '{"status": {}}',
    '{"status": null}',
    '{"status": {"phase": "Running", "phase": "Failed"}}',
)


@pytest.mark.parametrize("text", [*PATCHES, *STATUS_PATCHES])
@pytest.mark.parametrize("kind", [MERGE_PATCH, STRATEGIC_MERGE_PATCH])
def test_merging_in_part_is_merging_it_all(text: str, kind: str):
    for obj in (*OBJECTS, BOUND):
        found = merge(obj, loads(text), kind)
        assert found is None or found.obj == whole(obj, text, kind)


def whole(obj, text: str, kind: str):
    """The patched object, read anew; what is wrong about the patch where it does not fit."""
    problems: list[str] = []
    try:
        if kind == MERGE_PATCH:
            data = merge_patch(to_dict(obj), loads(text))
        else:
            data, _ = strategic_merge_rest(to_dict(obj), loads(text), type(obj))
        read = convert(prune(type(obj), data), type(obj), False, problems)
    except (ApiError, DecodeError) as error:
        return error
    return problems or read


@pytest.mark.parametrize("kind", [MERGE_PATCH, STRATEGIC_MERGE_PATCH])
def test_what_a_patch_does_not_name_is_shared(kind: str):
    found = merge(BOUND, {"status": {"phase": "Running"}}, kind).obj
    assert isinstance(found, Pod)
    assert found.status == BOUND.status.replace(phase="Running")
    assert found.status.conditions is BOUND.status.conditions
    assert found.spec is BOUND.spec
    assert found.metadata is BOUND.metadata


def test_equal_numbers_of_other_types_are_other_patches():
    assert merge(POD, {"spec": {"hostNetwork": True}}, MERGE_PATCH).obj == POD
    assert merge(POD, {"spec": {"hostNetwork": 1}}, MERGE_PATCH) is None
