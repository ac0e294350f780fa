"""A Pod's total requests and limits, as the scheduler and kubelet compute them, and its QoS class.

Follows component-helpers' `resource/helpers.go` and `pkg/apis/core/v1/helper/qos`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.kube.api.core_v1 import Container, Pod
from k8slab.kube.api.quantity import add, compare, is_zero, milli, value

ResourceList = dict[str, Any]
"""Resource name -> quantity."""
Amounts = dict[str, int]
"""Resource name -> integer amount: millicores for CPU, bytes for memory and storage, otherwise a count."""

GUARANTEED, BURSTABLE, BEST_EFFORT = "Guaranteed", "Burstable", "BestEffort"
NOTHING: Mapping[str, Any] = {}


def amount(resource: str, quantity: str | int | float) -> int:
    """Convert a quantity to an integer, rounded up: millicores for CPU, whole units for other resources."""
    return milli(quantity) if resource == "cpu" else value(quantity)


def amounts(resources: Mapping[str, Any] | None) -> Amounts:
    """Convert the quantities of a resource list to integers."""
    return {name: amount(name, quantity) for name, quantity in (resources or {}).items()}


def pod_requests(
    pod: Pod,
    overhead: bool = True,
    use_status: bool = False,
    pod_level: bool = True,
    missing: Mapping[str, Any] = NOTHING,
) -> ResourceList:
    """Return a Pod's requests: its containers' peak (or the Pod-level request), plus the overhead.

    Use `amounts(pod_requests(pod))` to get integers.

    Args:
        pod: a Pod with defaults set (limits without requests count as requests only through the defaults).
        overhead: add `spec.overhead`.
        use_status: count the containers' allocated resources if they are larger, as the scheduler does during a resize.
        pod_level: let `spec.resources` replace the sum of the containers.
        missing: default requests for containers that do not request these resources.
    """
    held = _held(pod) if use_status else {}
    result = _peak(pod, lambda container: _container_requests(container, held.get(container.name), missing))
    if pod_level and pod.spec.resources is not None:
        _override(result, pod.spec.resources.requests)
    if overhead and pod.spec.overhead:
        _add_all(result, pod.spec.overhead)
    return result


def pod_limits(pod: Pod, overhead: bool = True, pod_level: bool = True) -> ResourceList:
    """Return a Pod's total limits, omitting resources without a limit. The arguments are as in `pod_requests`."""
    result = _peak(pod, lambda container: (container.resources and container.resources.limits) or {})
    if pod_level and pod.spec.resources is not None:
        _override(result, pod.spec.resources.limits)
    if overhead and pod.spec.overhead:
        _add_all(result, {name: more for name, more in pod.spec.overhead.items() if name in result})
    return result


def is_pod_level(resource: str) -> bool:
    """Return whether this resource can be set at Pod level, in `spec.resources`."""
    return resource in ("cpu", "memory") or resource.startswith("hugepages-")


def container_requests(container: Container) -> ResourceList:
    """Return a container's resource requests."""
    return (container.resources and container.resources.requests) or {}


def is_sidecar(container: Container) -> bool:
    """Return whether an init container is a sidecar (`restartPolicy: Always`)."""
    return container.restartPolicy == "Always"


def _peak(pod: Pod, amounts: Any) -> ResourceList:
    """Return the sum over app containers and sidecars, or the init containers' peak if that is larger."""
    running: ResourceList = {}
    for container in pod.spec.containers or ():
        _add_all(running, amounts(container))
    sidecars: ResourceList = {}
    starting: ResourceList = {}
    for container in pod.spec.initContainers or ():
        wanted = dict(amounts(container))
        if is_sidecar(container):
            _add_all(running, wanted)
            _add_all(sidecars, wanted)
            wanted = dict(sidecars)
        else:
            _add_all(wanted, sidecars)
        _raise_to(starting, wanted)
    _raise_to(running, starting)
    return running


def _container_requests(container: Container, held: ResourceList | None, missing: Mapping[str, Any]) -> ResourceList:
    wanted = {**missing, **container_requests(container)}
    if held is not None:
        _raise_to(wanted, held)
    return wanted


def _held(pod: Pod) -> dict[str, ResourceList]:
    """Return each container's allocated resources by name. They differ from its requests during a resize."""
    status = pod.status
    if status is None:
        return {}
    found: dict[str, ResourceList] = {}
    for each in (*(status.containerStatuses or ()), *(status.initContainerStatuses or ())):
        if each.resources is not None or each.allocatedResources:
            held = dict((each.resources and each.resources.requests) or {})
            _raise_to(held, each.allocatedResources or {})
            found[each.name] = held
    return found


def _override(result: ResourceList, pod_level: Mapping[str, Any] | None) -> None:
    for name, quantity in (pod_level or {}).items():
        if is_pod_level(name):
            result[name] = quantity


def _add_all(result: ResourceList, more: Mapping[str, Any]) -> None:
    for name, quantity in more.items():
        result[name] = add(result[name], quantity) if name in result else quantity


def _raise_to(result: ResourceList, others: Mapping[str, Any]) -> None:
    for name, quantity in others.items():
        if name not in result or compare(quantity, result[name]) > 0:
            result[name] = quantity


def qos_class(pod: Pod) -> str:
    """Return a Pod's QoS class: Guaranteed, Burstable or BestEffort.

    Only CPU and memory count, and Pod-level resources take precedence.
    """
    requests: ResourceList = {}
    limits: ResourceList = {}
    is_guaranteed = True
    for owner in _qos_owners(pod):
        resources = owner.resources
        limited = _positive(resources and resources.limits)
        _add_all(requests, _positive(resources and resources.requests))
        _add_all(limits, limited)
        is_guaranteed = is_guaranteed and len(limited) == 2
    if not requests and not limits:
        return BEST_EFFORT
    same = requests.keys() == limits.keys() and all(compare(requests[name], limits[name]) == 0 for name in requests)
    return GUARANTEED if is_guaranteed and same else BURSTABLE


def _qos_owners(pod: Pod) -> tuple[Any, ...]:
    resources = pod.spec.resources
    if resources is not None and (resources.requests or resources.limits):
        return (pod.spec,)
    return (*(pod.spec.containers or ()), *(pod.spec.initContainers or ()))


def _positive(resources: Mapping[str, Any] | None) -> ResourceList:
    return {name: each for name, each in (resources or {}).items() if name in ("cpu", "memory") and not is_zero(each)}
