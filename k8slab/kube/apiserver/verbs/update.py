"""PUT: replace an object, or its status (`registry/generic/registry/store.go`, Update)."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.errors import FieldError, bad_request, conflict, invalid, not_found, unexpected
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.attribution import attributed
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.decoding import decode_object
from k8slab.kube.apiserver.fieldmanager import accounted, carried_over
from k8slab.kube.apiserver.refusals import POLICY_KINDS, because
from k8slab.kube.apiserver.verbs.create import create_object
from k8slab.kube.apiserver.verbs.delete import note_finalizers
from k8slab.kube.apiserver.versions import is_version
from k8slab.kube.etcd.store import KeyValue
from k8slab.kube.rules.features import without_disabled

with lazy_imports(globals()):
    from k8slab.kube.apiserver import effects, rules

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def update(call: Call) -> Response:
    """Replace the named object with the request's body."""
    obj = decode_object(call)
    if call.endpoint.namespaced and obj.metadata.namespace not in (None, "", call.namespace):
        raise bad_request("the namespace of the provided object does not match the namespace sent on the request")
    check_name(call, obj)
    kv = call.server.store.get(call.endpoint.key(call.namespace, call.name))
    if kv is None:
        return _create_instead(call, obj)
    return Response(200, update_object(call, obj, kv))


def check_name(call: Call, obj: Any) -> None:
    """Raise BadRequest if the object's name or namespace differs from the path (`handlers/rest.go`)."""
    name = obj.metadata.name
    if not name:
        why = f"the name of the object ({call.name} based on URL) was undeterminable: name must be provided"
        raise bad_request(why)
    if name != call.name:
        raise bad_request(f"the name of the object ({name}) does not match the name on the URL ({call.name})")
    namespace = obj.metadata.namespace
    if call.namespace and namespace and namespace != call.namespace:
        wanted = f"does not match the namespace on the request ({call.namespace})"
        raise bad_request(f"the namespace of the object ({namespace}) {wanted}")


def _create_instead(call: Call, obj: Any) -> Response:
    if not call.strategy.create_on_update or call.subresource or obj.metadata.uid:
        raise not_found(call.endpoint.group_resource, call.name)
    metadata = replace(obj.metadata, resourceVersion=None)
    return Response(201, create_object(call, replace(obj, metadata=metadata)))


def update_object(call: Call, obj: Any, kv: KeyValue, must_match: bool = True) -> Any:
    """Admit, validate and store a changed object, and return the stored result.

    Args:
        call: the request.
        obj: the object as the client wants it, in the client's version.
        kv: the stored version.
        must_match: check the UID, and reject a missing resourceVersion if the resource requires one.
    """
    endpoint = call.endpoint
    call.operation = "UPDATE"
    old = kv.value if endpoint.from_storage is None else endpoint.from_storage(kv.value)
    check_version(call, obj, old, must_match)
    obj = carry_over(call, obj, old)
    is_admitted = call.subresource == "scale"  # Admission has seen the Scale instead of the workload.
    if not is_admitted:
        obj = call.server.admission.admit(call, obj, old)
    obj = _prepare(call, obj, old)
    if obj.metadata.managedFields is None and _is_first_client_side_apply(call, obj, old):
        # The history does not name field managers, and a later server-side apply removes what this manager owns.
        entries = attributed(call.server, old, kv.key).entries()
        obj = replace(obj, metadata=replace(obj.metadata, managedFields=entries or ()))
    if obj.metadata.managedFields is not None:
        obj = accounted(call, obj, old)
    if not is_admitted:
        call.server.admission.validate(call, obj, old)
    return commit_update(call, obj, old, kv)


def _is_first_client_side_apply(call: Call, obj: Any, old: Any) -> bool:
    """Return whether a field manager adds the last-applied-configuration annotation to an untracked object."""
    if not call.options.field_manager or old.metadata.managedFields is not None:
        return False
    return LAST_APPLIED in (obj.metadata.annotations or ()) and LAST_APPLIED not in (old.metadata.annotations or ())


def check_version(call: Call, obj: Any, old: Any, must_match: bool) -> None:
    """Raise Conflict or Invalid if the object's UID or resourceVersion does not match the stored object."""
    metadata, endpoint = obj.metadata, call.endpoint
    if must_match and metadata.uid and metadata.uid != old.metadata.uid:
        raise uid_conflict(call, metadata.uid, old)
    version = metadata.resourceVersion
    if version in (None, "", "0"):
        if must_match and not call.strategy.unconditional_update:
            error = FieldError.invalid("metadata.resourceVersion", 0, "must be specified for an update")
            raise invalid(endpoint.group_resource, old.metadata.name, [error])
    elif not is_version(version, old, call.server.store.numbering):
        if not version.isdigit():
            raise unexpected(f'strconv.ParseUint: parsing "{version}": invalid syntax')
        raise conflict(endpoint.group_resource, old.metadata.name)


def uid_conflict(call: Call, uid: str, old: Any) -> Any:
    """Build the 409 error for an object whose UID differs from the stored object's."""
    key = call.endpoint.key(call.namespace, old.metadata.name)
    why = (
        f"StorageError: invalid object, Code: 4, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: "
        f"Precondition failed: UID in precondition: {uid}, UID in object meta: {old.metadata.uid}"
    )
    return conflict(call.endpoint.group_resource, old.metadata.name, why)


def carry_over(call: Call, obj: Any, old: Any) -> Any:
    """Copy the metadata that clients cannot change from the stored object."""
    new, before = obj.metadata, old.metadata
    if new is before and call.managed is None:
        return obj
    grace = new.deletionGracePeriodSeconds
    filled = replace(
        new,
        namespace=new.namespace or before.namespace,
        uid=new.uid or before.uid,
        resourceVersion=before.resourceVersion,
        generation=before.generation,
        creationTimestamp=before.creationTimestamp,
        deletionTimestamp=before.deletionTimestamp,
        deletionGracePeriodSeconds=grace
        if grace is not None and before.deletionTimestamp
        else before.deletionGracePeriodSeconds,
        selfLink=None,
        managedFields=carried_over(call, new.managedFields, before.managedFields),
    )
    return replace(obj, metadata=filled)


def _prepare(call: Call, obj: Any, old: Any) -> Any:
    strategy = call.strategy
    if call.subresource == "status":
        obj = strategy.prepare_status(obj, old, call)
        errors = strategy.validate_status(obj, old, call)
    else:
        obj = without_disabled(obj, old)
        obj = strategy.allocate(strategy.prepare_update(obj, old, call), old, call)
        if strategy.counts_generations and strategy.wanted_changed(obj, old):
            obj = replace(obj, metadata=replace(obj.metadata, generation=(old.metadata.generation or 0) + 1))
        errors = strategy.validate_update(obj, old, call)
    if errors:
        raise because(invalid(call.endpoint.group_kind, old.metadata.name, errors), rules.not_valid(errors, obj))
    if call.subresource != "status":
        call.warn(*strategy.warnings(obj, old, call))
    return obj


def commit_update(call: Call, obj: Any, old: Any, kv: KeyValue) -> Any:
    """Store the object if it changed, or delete it if it is terminating and lost its last finalizer."""
    server, endpoint = call.server, call.endpoint
    if _was_last_finalizer(obj, old) and not call.options.dry_run:
        server.storage.delete(endpoint, kv)
        note_finalizers(call, obj, old)
        return obj
    if call.options.dry_run or (obj == old and not server.is_stale(kv.key, kv.mod_revision)):
        return old if obj == old else obj
    stored = obj if endpoint.to_storage is None else endpoint.to_storage(obj)
    verb = f"{call.request.verb} {call.subresource}" if call.subresource else call.request.verb
    stored = server.storage.update(endpoint, stored, kv, verb)
    if call.steps or (stored.kind in POLICY_KINDS and server.trace.actor == call.user.name):
        effects.note_stored(call, stored, kv.value)
    if old.metadata.deletionTimestamp and old.metadata.finalizers:
        note_finalizers(call, stored, old)
    if server.on_stored is not None and call.subresource != "status":
        server.on_stored(stored, kv.value)
    return call.answer(stored)


def _was_last_finalizer(obj: Any, old: Any) -> bool:
    """Return whether the update removes a terminating object's last finalizer.

    A namespace's spec.finalizers count too.
    """
    metadata = obj.metadata
    if not metadata.deletionTimestamp or metadata.finalizers or metadata.deletionGracePeriodSeconds:
        return False
    has_content = obj.kind == "Namespace" and obj.spec is not None and obj.spec.finalizers
    return bool(old.metadata.finalizers) and not has_content
