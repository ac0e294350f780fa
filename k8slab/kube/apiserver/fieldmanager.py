"""Field management: the managedFields of objects (`apiserver/pkg/endpoints/handlers/fieldmanager`).

Objects that were applied, or created by an external client, carry managedFields, and every write to them is tracked.
Objects created by control plane components are not tracked: they are never applied, and tracking thousands of Pods
would be slow.
"""

from __future__ import annotations

from collections.abc import Set
from functools import lru_cache, partial
from typing import Any

import msgspec
from msgspec.structs import replace

from k8slab.errors import FieldError
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.meta_v1 import ManagedFieldsEntry
from k8slab.kube.api.request import LOOPBACK
from k8slab.kube.apiserver.accounting import SERVERS_OWN, UNCHANGED, Alike, Writer, account, entries_after_patch
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.meta import has_field
from k8slab.kube.rules.apply import (
    Managers,
    Structure,
    TypedError,
    changes,
    created,
    custom_structure,
    same_but_times,
    structure_of,
)
from k8slab.kube.rules.apply.fieldset import Path, encode, is_valid
from k8slab.kube.rules.apply.managers import APPLY, UPDATE, Manager, Owned

MAX_NAME = 128
MAX_ALIKE = 8192
"""Maximum size, in bytes of JSON, of an object whose field set is cached. Larger objects rarely repeat."""
_ENCODE = msgspec.json.Encoder().encode
COMPONENT_SUFFIX = "-controller"
SERVER = "kube-apiserver"
MANAGER_OF_CONTROLLERS = "kube-controller-manager"


def manager_of(call: Call, operation: str = UPDATE) -> Manager:
    """Return a request's field manager: its fieldManager parameter, or else the prefix of its user agent."""
    name = call.options.field_manager or component((call.request.user_agent or call.user.name).partition("/")[0])
    if call.user is LOOPBACK:
        name = SERVER
    version = "" if operation == APPLY else call.endpoint.api_version
    return Manager(name[:MAX_NAME], operation, version, call.subresource)


def component(name: str) -> str:
    """Return the component for a client name. All controllers map to kube-controller-manager."""
    return MANAGER_OF_CONTROLLERS if name.endswith(COMPONENT_SUFFIX) else name


def time_of(call: Call) -> str | None:
    """Return the timestamp for a managedFields entry, or None for the scale subresource."""
    return None if call.subresource == "scale" else call.now


def option_errors(call: Call, must_be_given: bool) -> list[FieldError]:
    """Return the validation errors of the fieldManager parameter."""
    name = call.options.field_manager
    if not name and must_be_given:
        return [FieldError.required("fieldManager", "is required for apply patch")]
    if len(name.encode()) > MAX_NAME:
        return [FieldError.too_long("fieldManager", MAX_NAME)]
    if not name.isprintable():
        return [FieldError.invalid("fieldManager", name, "should only contain printable characters")]
    return []


def structure_for(call: Call, cls: type) -> Structure:
    """Return the merge structure of the request's object type."""
    resource = call.endpoint.resource
    version = call.server.custom.versions.get((resource.group, resource.version, resource.plural))
    return structure_of(cls) if version is None else custom_structure(version.schema)


def is_taken(call: Call, field: str, kind: Any) -> bool:
    """Return whether a write to this resource or subresource takes a top-level field from the client."""
    if call.subresource == "status":
        return field in ("status", "metadata")
    has_status = call.endpoint.custom or has_field(kind, "status")
    return field != "status" or not has_status or call.endpoint.resource.subresource("status") is None


def ownable(call: Call, paths: set[Path], kind: Any) -> set[Path]:
    """Return the paths without server-managed fields and fields that this write ignores."""
    kept = paths - SERVERS_OWN
    left = {name for name in {path[0] for path in kept} if not is_taken(call, name.removeprefix("f:"), kind)}
    return {path for path in kept if path[0] not in left} if left else kept


def for_created(call: Call, obj: Any) -> tuple[ManagedFieldsEntry, ...] | None:
    """Return the managedFields of a newly created object."""
    if call.managed is not None:
        return call.managed or None
    if isinstance(call.request.body, KubeStruct) and not call.options.field_manager and call.user is not LOOPBACK:
        return None
    try:
        paths, text = _created_fields(call, obj)
    except TypedError:
        # Validation reports the invalid object later.
        return None
    if not paths:
        return None
    who = Writer(manager_of(call), call.endpoint.api_version, time_of(call))
    if text is None:
        return _owning(paths, text, who)
    entries: tuple[ManagedFieldsEntry, ...] = _CREATED.find((paths, text), who, partial(_owning, paths, text, who))
    return entries


_CREATED = Alike(1024)


def _owning(paths: Set[Path], text: dict[str, Any] | None, who: Writer) -> tuple[ManagedFieldsEntry, ...] | None:
    """Return managedFields with a single owner."""
    managers = Managers()
    managers[who.manager] = Owned(paths, who.api_version, who.time, text)
    return managers.entries()


def _created_fields(call: Call, obj: Any) -> tuple[Set[Path], dict[str, Any] | None]:
    """Return the fields that a new object's creator owns, and their fieldsV1 form if it is cached.

    The result is cached, so thousands of Pods that differ only in name share one field set.
    """
    if call.subresource or call.endpoint.custom or obj.metadata.managedFields is not None:
        return ownable(call, created(obj, structure_for(call, type(obj))), obj), None
    metadata = obj.metadata
    # Names are server-managed (SERVERS_OWN), and the value of generateName is not part of any path.
    bare = metadata.replace(
        name="-", namespace="-" if metadata.namespace else None, generateName="-" if metadata.generateName else None
    )
    alike = obj.replace(metadata=bare)
    text = _ENCODE(alike)
    if len(text) > MAX_ALIKE:
        return ownable(call, created(obj, structure_of(type(obj))), obj), None
    drops_status = call.endpoint.resource.subresource("status") is not None
    cls: Any = type(obj)
    return _fields_of(cls, text, drops_status)


@lru_cache(maxsize=512)
def _fields_of(cls: Any, text: bytes, drops_status: bool) -> tuple[frozenset[Path], dict[str, Any]]:
    obj = msgspec.json.decode(text, type=cls)
    paths = created(obj, structure_of(cls)) - SERVERS_OWN
    if drops_status and has_field(obj, "status"):
        paths = {path for path in paths if path[0] != "f:status"}
    return frozenset(paths), encode(paths)


def carried_over(call: Call, sent: tuple[ManagedFieldsEntry, ...] | None, before: Any) -> Any:
    """Return the managedFields to start from: the stored ones, unless the client sends valid new ones.

    An empty list clears them.
    """
    if call.managed is not None:
        return call.managed or None
    if sent is None or sent is before:
        return before
    if not sent or sent == (ManagedFieldsEntry(),):
        return None
    is_sane = all(entry.operation in (APPLY, UPDATE) and is_valid(entry.fieldsV1) for entry in sent)
    return sent if is_sane else before


def accounted(call: Call, obj: Any, old: Any) -> Any:
    """Return a changed object with this write recorded in its managedFields."""
    metadata = obj.metadata
    before = old.metadata.managedFields
    if call.managed is None and metadata.managedFields is not None:
        who = Writer(manager_of(call), call.endpoint.api_version, time_of(call))
        try:
            if call.subresource == "scale" and not call.endpoint.custom and not obj.spec.replicas:
                # A Scale omits zero replicas, so the write counts as a removal and the field has no owner afterwards.
                managers = Managers.read(metadata.managedFields)
                entries = account(managers, (set(), set().union(*changes(old, obj)), set()), who)
            elif metadata.managedFields is before and not call.endpoint.custom:
                entries = entries_after_patch(old, obj, who, call.patched)
            else:
                structure = structure_for(call, type(obj))
                managers = Managers.read(metadata.managedFields, stored=metadata.managedFields is before)
                entries = account(managers, changes(old, obj, structure), who)
        except TypedError:
            # List items without keys cannot be identified, so the write is not tracked, as in a real API server.
            return obj
        if entries is UNCHANGED:
            return obj
        metadata = replace(metadata, managedFields=entries)
        if obj.metadata.managedFields is before:
            return replace(obj, metadata=metadata)
    if metadata.managedFields is not before and same_but_times(metadata.managedFields, before):
        unchanged = replace(obj, metadata=replace(metadata, managedFields=before))
        if unchanged == old:
            return unchanged
    return obj if metadata is obj.metadata else replace(obj, metadata=metadata)
