"""Defaults of ResourceClaims for dynamic resource allocation (pkg/apis/resource/v1/defaults.go)."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.resource_v1 import DeviceRequest, ResourceClaim, ResourceClaimSpec, ResourceClaimTemplate
from k8slab.kube.rules.defaults.fill import change, each, fill, maybe


def claim(obj: ResourceClaim) -> ResourceClaim:
    """Set the defaults of a ResourceClaim."""
    return change(obj, spec=maybe(_spec, obj.spec))


def claim_template(obj: ResourceClaimTemplate) -> ResourceClaimTemplate:
    """Set the defaults of a ResourceClaimTemplate."""
    if obj.spec is None:
        return obj
    return change(obj, spec=change(obj.spec, spec=maybe(_spec, obj.spec.spec)))


def _spec(spec: ResourceClaimSpec) -> ResourceClaimSpec:
    if spec.devices is None:
        return spec
    return change(spec, devices=change(spec.devices, requests=each(_request, spec.devices.requests)))


def _request(request: DeviceRequest) -> DeviceRequest:
    wanted = each(_counted, request.firstAvailable)
    return change(request, exactly=maybe(_counted, request.exactly), firstAvailable=wanted)


def _counted(request: Any) -> Any:
    """Default a device request to exactly one device."""
    request = fill(request, allocationMode="ExactCount")
    return fill(request, count=1) if request.allocationMode == "ExactCount" else request
