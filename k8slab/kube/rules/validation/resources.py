"""Validation of requests and limits (`ValidateContainerResourceRequirements` in `pkg/apis/core/validation`)."""

from __future__ import annotations

from k8slab.errors import FieldError
from k8slab.kube.api.base import Quantity
from k8slab.kube.api.core_v1 import ResourceRequirements
from k8slab.kube.api.quantity import canonical, compare, nano
from k8slab.kube.rules.validation import names
from k8slab.kube.rules.validation.metadata import NEGATIVE, Errors

STANDARD = ("cpu", "memory", "ephemeral-storage")
STANDARD_POD = ("cpu", "memory")
STANDARD_RESOURCES = frozenset(
    [
        "cpu",
        "memory",
        "ephemeral-storage",
        "requests.cpu",
        "requests.memory",
        "requests.ephemeral-storage",
        "limits.cpu",
        "limits.memory",
        "limits.ephemeral-storage",
        "pods",
        "resourcequotas",
        "services",
        "replicationcontrollers",
        "secrets",
        "configmaps",
        "persistentvolumeclaims",
        "storage",
        "requests.storage",
        "services.nodeports",
        "services.loadbalancers",
    ]
)
INTEGER = frozenset(
    [
        "pods",
        "resourcequotas",
        "services",
        "replicationcontrollers",
        "secrets",
        "configmaps",
        "persistentvolumeclaims",
        "services.nodeports",
        "services.loadbalancers",
    ]
)
NOT_INTEGER = "must be an integer"


def is_extended(name: str) -> bool:
    """Return whether a resource is an extended resource, such as `example.com/gpu`."""
    return not is_native(name) and not name.startswith("requests.")


def is_native(name: str) -> bool:
    """Return whether a resource name has no domain or is in `kubernetes.io`."""
    return "/" not in name or "kubernetes.io/" in name


def is_huge_page(name: str) -> bool:
    """Return whether a resource is a huge page size, such as `hugepages-2Mi`."""
    return name.startswith("hugepages-")


def overcommit_allowed(name: str) -> bool:
    """Return whether a resource's limit may exceed its request."""
    return is_native(name) and not is_huge_page(name)


def requirements(item: ResourceRequirements | None, path: str, errors: Errors, pod_level: bool = False) -> None:
    """Validate a container's or Pod's resources: names, quantities, and requests not above limits."""
    if item is None or not (item.limits or item.requests or item.claims):
        return
    limits, requests = item.limits or {}, item.requests or {}
    huge = standard = False
    for name, amount in limits.items():
        _amount(name, amount, f"{path}.limits", errors, pod_level)
        huge, standard = huge or is_huge_page(name), standard or name in ("cpu", "memory")
    for name, amount in requests.items():
        _amount(name, amount, f"{path}.requests", errors, pod_level)
        _request_within_limit(name, amount, limits, path, errors)
        huge, standard = huge or is_huge_page(name), standard or name in ("cpu", "memory")
    if huge and not standard:
        errors.append(FieldError.forbidden(path, "HugePages require cpu or memory"))


def _request_within_limit(name: str, amount: Quantity, limits: dict[str, Quantity], path: str, errors: Errors) -> None:
    limit = limits.get(name)
    if limit is not None:
        if compare(amount, limit) != 0 and not overcommit_allowed(name):
            text = f"must be equal to {name} limit of {canonical(limit)}"
            errors.append(FieldError.invalid(f"{path}.requests", canonical(amount), text))
        elif compare(amount, limit) > 0:
            text = f"must be less than or equal to {name} limit of {canonical(limit)}"
            errors.append(FieldError.invalid(f"{path}.requests", canonical(amount), text))
    elif not overcommit_allowed(name):
        errors.append(FieldError.required(f"{path}.limits", "Limit must be set for non overcommitable resources"))


def _amount(name: str, amount: Quantity, path: str, errors: Errors, pod_level: bool) -> None:
    path = f"{path}[{name}]"
    if name not in STANDARD:
        _name(name, path, errors, pod_level)
    elif pod_level and name not in STANDARD_POD:
        errors.append(FieldError.not_supported(path, name, ("cpu", "hugepages-", "memory")))
    quantity_value(name, amount, path, errors)
    if is_huge_page(name):
        _whole_pages(name, amount, path, errors)


def _whole_pages(name: str, amount: Quantity, path: str, errors: Errors) -> None:
    try:
        page = nano(name.removeprefix("hugepages-"))
    except ValueError:
        return
    if page > 0 and nano(amount) % page:
        text = f"{canonical(amount)} is not positive integer multiple of {name}"
        errors.append(FieldError.invalid(path, canonical(amount), text))


def resource_name(name: str, path: str, errors: Errors) -> bool:
    """Validate a resource name, and return whether it is well formed. A name without a domain must be standard."""
    wrong = names.qualified_name(name)
    for message in wrong:
        errors.append(FieldError.invalid(path, name, message))
    if not wrong and "/" not in name and name not in STANDARD_RESOURCES and not is_huge_page(name):
        errors.append(FieldError.invalid(path, name, "must be a standard resource type or fully qualified"))
    return not wrong


def container_resource_name(name: str, path: str, errors: Errors) -> None:
    """Check that a container can request a resource of this name."""
    resource_name(name, path, errors)
    if "/" not in name:
        if name not in STANDARD and not is_huge_page(name):
            errors.append(FieldError.invalid(path, name, "must be a standard resource for containers"))
    elif not is_native(name) and not is_extended(name):
        errors.append(FieldError.invalid(path, name, "doesn't follow extended resource name standard"))


def _name(name: str, path: str, errors: Errors, pod_level: bool) -> None:
    container_resource_name(name, path, errors)
    if is_native(name) and "/" in name and not name.startswith("attachable-volumes-"):
        errors.append(FieldError.invalid(path, name, "must be a standard resource for containers"))
    elif "/" in name and pod_level:
        errors.append(FieldError.not_supported(path, name, ("cpu", "hugepages-", "memory")))


def quantity_value(name: str, amount: Quantity, path: str, errors: Errors) -> None:
    """Check that a quantity is not negative, and is an integer for countable resources."""
    nonnegative_quantity(amount, path, errors)
    if (name in INTEGER or is_extended(name)) and nano(amount) % 10**9:
        errors.append(FieldError.invalid(path, canonical(amount), NOT_INTEGER))


def nonnegative_quantity(amount: Quantity, path: str, errors: Errors) -> None:
    """Check that a quantity is not negative."""
    if nano(amount) < 0:
        errors.append(FieldError.invalid(path, canonical(amount), NEGATIVE))


def positive_quantity(amount: Quantity, path: str, errors: Errors) -> None:
    """Check that a quantity is greater than zero."""
    if nano(amount) <= 0:
        errors.append(FieldError.invalid(path, canonical(amount), "must be greater than zero"))
