"""Warnings for the built-in kinds that the API server stores, and that nothing in the lab acts on."""

from __future__ import annotations

from msgspec.structs import replace

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api.request import Request, Response

_FAIRNESS = "k8slab: API Priority and Fairness is not simulated, so this object limits no requests"
_CERTIFICATES = "k8slab: trust bundles and certificates for Pods are not simulated, so no Pod gets one"
_DEVICES = "k8slab: the allocation of devices is not simulated, so no Pod gets one"
_TAINT_RULES = "k8slab: DeviceTaintRules are not simulated, so this object taints no device"
_MIGRATION = "k8slab: storage version migration is not simulated, so this object rewrites nothing"
NOTICES = {
    ("certificates.k8s.io", "clustertrustbundles"): _CERTIFICATES,
    ("certificates.k8s.io", "podcertificaterequests"): _CERTIFICATES,
    ("flowcontrol.apiserver.k8s.io", "flowschemas"): _FAIRNESS,
    ("flowcontrol.apiserver.k8s.io", "prioritylevelconfigurations"): _FAIRNESS,
    ("resource.k8s.io", "deviceclasses"): _DEVICES,
    ("resource.k8s.io", "devicetaintrules"): _TAINT_RULES,
    ("storagemigration.k8s.io", "storageversionmigrations"): _MIGRATION,
}


def with_warning(request: Request, response: Response) -> Response:
    """Return the response to a user's write, with a warning if the object has no effect."""
    notice = NOTICES.get((request.group, request.resource))
    if notice is None or not response.is_success or request.verb not in ("create", "update", "patch"):
        return response
    return replace(response, warnings=(*response.warnings, not_simulated(notice, "ignored")))
