"""Claims of devices: one device unless they say more, and never changed."""

from __future__ import annotations

from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.resource_v1 import DeviceClaim, DeviceRequest, ExactDeviceRequest, ResourceClaim, ResourceClaimSpec
from k8slab.kube.rules.defaults import set_defaults
from k8slab.kube.rules.validation import validate_update

METADATA = ObjectMeta(name="gpu", namespace="default", resourceVersion="1")


def claim(**wanted):
    request = DeviceRequest(name="a", exactly=ExactDeviceRequest(deviceClassName="gpu", **wanted))
    return ResourceClaim(metadata=METADATA, spec=ResourceClaimSpec(devices=DeviceClaim(requests=(request,))))


def test_how_many():
    assert set_defaults(claim()) == claim(allocationMode="ExactCount", count=1)
    assert set_defaults(claim(count=3)) == claim(allocationMode="ExactCount", count=3)
    assert set_defaults(claim(allocationMode="All")) == claim(allocationMode="All")


def test_a_claim_is_not_changed():
    (error,) = validate_update(claim(count=2), claim(count=1))
    assert str(error).startswith('spec: Invalid value: {"Devices":{"Requests":[{"Name":"a","Exactly":{')
    assert str(error).endswith(": field is immutable")
    assert validate_update(claim(count=2), claim(count=2)) == []
