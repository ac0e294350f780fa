"""POST to a resource: default, admit, validate, commit (`registry/generic/registry/store.go`, Create)."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.errors import AlreadyExists, bad_request, generate_name_conflict, invalid, unexpected
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.decoding import decode_object
from k8slab.kube.apiserver.fieldmanager import for_created
from k8slab.kube.apiserver.refusals import POLICY_KINDS, because
from k8slab.kube.rules.features import without_disabled

with lazy_imports(globals()):
    from k8slab.kube.apiserver import effects, rules

GENERATED_BASE = 58
ATTEMPTS = 8


def create(call: Call) -> Response:
    """Create the object in the request's body."""
    return Response(201, create_object(call, decode_object(call)))


def create_object(call: Call, obj: Any) -> Any:
    """Admit, validate and store a decoded object that already has its defaults."""
    server, strategy = call.server, call.strategy
    call.operation = "CREATE"
    obj = _named(call, obj)
    managed = for_created(call, obj)
    obj = server.admission.admit(call, obj, None)
    generates = not obj.metadata.name and bool(obj.metadata.generateName)
    for _ in range(ATTEMPTS if generates else 1):
        ready = strategy.allocate(_prepare(call, obj, managed), None, call)
        errors = strategy.validate_create(ready, call)
        if errors:
            raise because(
                invalid(call.endpoint.group_kind, ready.metadata.name or "", errors), rules.not_valid(errors, ready)
            )
        if not ready.metadata.name:
            raise bad_request("Name parameter required.")
        call.warn(*strategy.warnings(ready, None, call))
        try:
            return _commit(call, ready)
        except AlreadyExists:
            if not generates:
                raise
            taken = ready.metadata.name
    raise generate_name_conflict(call.endpoint.group_resource, taken)


def _named(call: Call, obj: Any) -> Any:
    """Set the object's namespace from the request. Reject an object that names a different namespace."""
    metadata = obj.metadata
    if not call.endpoint.namespaced:
        return obj if metadata.namespace is None else replace(obj, metadata=replace(metadata, namespace=None))
    wanted = call.namespace
    if metadata.namespace == wanted:
        return obj
    if metadata.namespace:
        raise bad_request("the namespace of the provided object does not match the namespace sent on the request")
    return replace(obj, metadata=replace(metadata, namespace=wanted))


def _prepare(call: Call, obj: Any, managed: Any) -> Any:
    server, metadata = call.server, obj.metadata
    name = metadata.name
    if not name and metadata.generateName:
        name = metadata.generateName[:GENERATED_BASE] + server.streams.suffix(call.endpoint.plural)
    filled = replace(
        metadata,
        name=name,
        uid=server.streams.uid(call.endpoint.plural),
        creationTimestamp=call.now,
        deletionTimestamp=None,
        deletionGracePeriodSeconds=None,
        selfLink=None,
        managedFields=managed,
        generation=1 if call.strategy.counts_generations else None,
    )
    return call.strategy.prepare_create(replace(without_disabled(obj), metadata=filled), call)


def _commit(call: Call, obj: Any) -> Any:
    server, endpoint = call.server, call.endpoint
    server.admission.validate(call, obj, None)
    if obj.metadata.resourceVersion not in (None, "", "0"):
        raise unexpected("resourceVersion should not be set on objects to be created")
    stored = obj if endpoint.to_storage is None else endpoint.to_storage(obj)
    if call.options.dry_run:
        if server.storage.find(endpoint, obj.metadata.namespace, obj.metadata.name) is not None:
            raise server.storage.name_taken(endpoint, obj.metadata)
        return obj
    stored = server.storage.create(endpoint, stored)
    if call.steps or (stored.kind in POLICY_KINDS and server.trace.actor == call.user.name):
        effects.note_stored(call, stored, None)
    if server.on_stored is not None:
        server.on_stored(stored, None)
    return call.answer(stored)
