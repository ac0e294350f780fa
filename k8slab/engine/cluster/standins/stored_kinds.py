"""Warnings for the kinds that the API server stores, and that nothing in the lab acts on."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api.request import Request, Response

with lazy_imports(globals()):
    from k8slab.engine.cluster.standins.custom_kinds import CustomKinds

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

_CUSTOM = "k8slab: nothing will act on objects of the kind {kind}, because the lab does not simulate their operator"
#: A new object of these resources can complete an operator whose custom resources came first in a manifest.
_OPERATOR_PARTS = frozenset(
    "deployments statefulsets daemonsets roles clusterroles rolebindings clusterrolebindings".split()
)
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


class KindWarnings:
    """The source of the warnings for a user's writes. A client prints equal warnings once, so they name only a kind."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    def before(self, request: Request) -> list[str]:
        """Return the warnings that held before a request, and that it must not repeat for other kinds than its own."""
        return self._of_existing_objects() if _may_add_operator(request) else []

    def added_to(self, response: Response, request: Request, known: list[str]) -> Response:
        """Return the response to a write, with a warning for each kind that has no effect."""
        if not response.is_success or request.subresource or request.verb not in ("create", "update", "patch"):
            return response
        resource = self._cluster.server.scheme.served(request.group, request.version, request.resource)
        notices = []
        if notice := NOTICES.get((request.group, request.resource)):
            notices = [notice]
        elif resource is not None and resource.custom:
            notices = [_CUSTOM.format(kind=resource.kind)] if CustomKinds(self._cluster).is_ignored(resource) else []
        elif _may_add_operator(request):
            notices = [one for one in self._of_existing_objects() if one not in known]
        if not notices:
            return response
        return replace(response, warnings=(*response.warnings, *(not_simulated(one, "ignored") for one in notices)))

    def _of_existing_objects(self) -> list[str]:
        if not any(one.custom for one in self._cluster.server.scheme.all_resources()):
            return []
        kinds = CustomKinds(self._cluster)
        return [_CUSTOM.format(kind=one.kind) for one in kinds.with_objects() if kinds.is_ignored(one)]


def _may_add_operator(request: Request) -> bool:
    is_pod = request.resource == "pods" and request.verb == "create"
    is_part = request.resource in _OPERATOR_PARTS and request.verb in ("create", "patch")
    return (is_pod or is_part) and not request.subresource
