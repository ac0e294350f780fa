"""Table cells of admission, flow control, and less common storage and device kinds (`pkg/printers/internalversion`)."""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.flowcontrol_v1 import FlowSchemaSpec, PriorityLevelConfigurationSpec
from k8slab.kube.api.selector import as_go_prints
from k8slab.kube.apiserver.printing.cells import NONE, Now

with lazy_imports(globals()):
    from k8slab.kube.api.resource_v1 import ResourceSliceSpec

UNSET = "<unset>"


def webhooks(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a MutatingWebhookConfiguration or ValidatingWebhookConfiguration."""
    return [obj.metadata.name, len(obj.webhooks or ()), now.age(obj)]


def validating_policy(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a ValidatingAdmissionPolicy."""
    return [obj.metadata.name, len(obj.spec.validations or ()), _param_kind(obj), now.age(obj)]


def mutating_policy(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a MutatingAdmissionPolicy."""
    return [obj.metadata.name, len(obj.spec.mutations or ()), _param_kind(obj), now.age(obj)]


def _param_kind(obj: Any) -> str:
    kind = obj.spec.paramKind
    return UNSET if kind is None else f"{kind.apiVersion}/{kind.kind}"


def policy_binding(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of an admission policy binding."""
    reference, shown = obj.spec.paramRef, UNSET
    if reference is not None and reference.name:
        # Without a namespace, the printer cannot tell whether the parameter is namespaced.
        shown = f"{reference.namespace or '*'}/{reference.name}"
    elif reference is not None and reference.selector is not None:
        shown = as_go_prints(reference.selector)
    return [obj.metadata.name, obj.spec.policyName, shown, now.age(obj)]


def flow_schema(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a FlowSchema. Unset fields show Go's zero values."""
    spec = obj.spec or FlowSchemaSpec()
    conditions = (obj.status.conditions if obj.status is not None else None) or ()
    dangling = next((each.status for each in conditions if each.type == "Dangling"), "?")
    method = spec.distinguisherMethod.type if spec.distinguisherMethod is not None else NONE
    level = spec.priorityLevelConfiguration.name if spec.priorityLevelConfiguration is not None else ""
    return [obj.metadata.name, level or "", spec.matchingPrecedence or 0, method, now.age(obj), dangling]


def matching_order(schema: Any) -> tuple[int, str]:
    """Return the sort key that lists FlowSchemas in the order in which requests are matched against them."""
    spec = schema.spec or FlowSchemaSpec()
    return spec.matchingPrecedence or 0, schema.metadata.name


def priority_level(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a PriorityLevelConfiguration."""
    spec = obj.spec or PriorityLevelConfigurationSpec()
    limited = spec.limited
    shares: Any = NONE if limited is None else limited.nominalConcurrencyShares
    response = limited.limitResponse if limited is not None else None
    queuing = response.queuing if response is not None else None
    queues = [NONE] * 3 if queuing is None else [queuing.queues, queuing.handSize, queuing.queueLengthLimit]
    return [obj.metadata.name, spec.type or "", shares, *queues, now.age(obj)]


def attributes_class(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a VolumeAttributesClass."""
    return [obj.metadata.name, obj.driverName, now.age(obj)]


def storage_capacity(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a CSIStorageCapacity."""
    return [obj.metadata.name, obj.storageClassName, obj.capacity or UNSET]


def resource_claim(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a ResourceClaim."""
    status = obj.status
    states = ["deleted"] if obj.metadata.deletionTimestamp else []
    if status is not None and status.allocation is not None:
        states += ["allocated", "reserved"] if status.reservedFor else ["allocated"]
    elif not states:
        states.append("pending")
    return [obj.metadata.name, ",".join(states), now.age(obj)]


def resource_slice(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a ResourceSlice."""
    spec = obj.spec or ResourceSliceSpec()
    pool = spec.pool.name if spec.pool is not None else ""
    return [obj.metadata.name, spec.nodeName or "", spec.driver or "", pool or "", now.age(obj)]


def taint_rule(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a DeviceTaintRule."""
    taint = obj.spec.taint
    return [obj.metadata.name, taint.key, taint.value or "", taint.effect, now.since(taint.timeAdded), now.age(obj)]


def trust_bundle(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a ClusterTrustBundle."""
    return [obj.metadata.name, obj.spec.signerName or NONE]


def certificate_request(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a PodCertificateRequest."""
    spec, conditions = obj.spec, obj.status.conditions if obj.status is not None else None
    state = next((each.type for each in conditions or () if each.type in ("Issued", "Denied", "Failed")), "Pending")
    names = (spec.podName, spec.serviceAccountName, spec.nodeName, spec.signerName)
    return [obj.metadata.name, *(name or "" for name in names), state]


def migration(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a StorageVersionMigration."""
    target = obj.spec.resource
    return [obj.metadata.name, f"{target.resource}.{target.group}" if target.group else target.resource]


def resource_definition(obj: Any, now: Now) -> list[Any]:
    """Return the table cells of a CustomResourceDefinition."""
    spec, conditions = obj.spec, obj.status.conditions if obj.status is not None else None
    versions = sorted(f"{each.name}(storage)" if each.storage else each.name for each in spec.versions if each.served)
    return [
        obj.metadata.name,
        spec.scope,
        ",".join(versions),
        obj.metadata.creationTimestamp,
        spec.group,
        spec.names.kind,
        ",".join(spec.names.shortNames or ()),
        any(each.type == "Established" and each.status == "True" for each in conditions or ()),
    ]
