"""The reason why a Service sends a packet to an IP address that no Pod has.

An address passes from the kubelet to the Pod's status, from there to an EndpointSlice, and then to kube-proxy's rules.
The first of these that still has it is out of date.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.engine.network import failure_reasons
from k8slab.engine.network.failure_reasons import Reason

if TYPE_CHECKING:
    from k8slab.engine.network.proxy.proxy import Proxy
    from k8slab.engine.network.proxy.rules import ServicePort
    from k8slab.engine.network.storeview import StoreView

MANAGED_BY = "endpointslice.kubernetes.io/managed-by"
CONTROLLER, MIRRORING = "endpointslice-controller.k8s.io", "endpointslicemirroring-controller.k8s.io"


def why_stale(view: StoreView, proxy: Proxy, port: ServicePort, address: str) -> tuple[Reason, dict[str, str]]:
    """Return why a proxy's rules for a Service port have an unused address, and the facts that the reason mentions."""
    found = next((each for each in view.slices(port.namespace, port.service) if _serves(each, address)), None)
    if found is None:
        return failure_reasons.RULES_BEHIND if proxy.running and proxy.hears else failure_reasons.OLD_RULES, {}
    facts = {"namespace": port.namespace, "name": str(found.metadata.name), "service": port.service}
    manager = (found.metadata.labels or {}).get(MANAGED_BY)
    if manager != CONTROLLER:
        return failure_reasons.MANUAL_ENDPOINTS if manager == MIRRORING else failure_reasons.MANUAL_SLICE, facts
    pod = next((each for each in view.objects("Pod") if _claims(each, address)), None)
    if pod is None:
        return failure_reasons.STALE_SLICE, facts
    return failure_reasons.STALE_POD, {**facts, "pod": pod.metadata.name}


def _serves(endpoint_slice: Any, address: str) -> bool:
    """Return whether an EndpointSlice lists an address as one that can get traffic."""
    conditions = (each.conditions for each in endpoint_slice.endpoints or () if address in (each.addresses or ()))
    return any(each is None or each.ready is not False or each.serving for each in conditions)


def _claims(pod: Any, address: str) -> bool:
    """Return whether a Pod's status says that it is ready at an address."""
    if pod.status is None or pod.status.podIP != address:
        return False
    return any(each.type == "Ready" and each.status == "True" for each in pod.status.conditions or ())
