"""Admission attributes: one write request, viewable in every API version of its resource.

Follows `apiserver/pkg/admission/attributes.go` and `plugin/webhook/request/admissionreview.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.registry.endpoint import storage_prefix

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context
    from k8slab.kube.apiserver.registry.endpoint import Endpoint

OPTIONS = {"CREATE": "CreateOptions", "UPDATE": "UpdateOptions", "DELETE": "DeleteOptions"}
OWN_KINDS = {
    "binding": ("", "v1", "Binding"),
    "eviction": ("policy", "v1", "Eviction"),
    "scale": ("autoscaling", "v1", "Scale"),
    "token": ("authentication.k8s.io", "v1", "TokenRequest"),
}


class Attributes:
    """A request under admission. `obj` is None for a deletion, and `old` is None for a creation or connection."""

    __slots__ = ("_data", "call", "obj", "old", "operation", "subresource")

    def __init__(self, call: Context, obj: Any, old: Any) -> None:
        self.call = call
        self.obj = obj
        self.old = old
        self.operation = call.operation
        self.subresource = call.subresource
        self._data: dict[tuple[str, str], Any] = {}

    @property
    def resource(self) -> Resource:
        """The resource of the request."""
        return self.call.endpoint.resource

    @property
    def name(self) -> str:
        """The object's name; empty while it is not known, and for the deletion of a collection."""
        if self.call.request.verb == "deletecollection":
            return ""
        found = self.obj if self.obj is not None else self.old
        return self.call.name or found.metadata.name or ""

    @property
    def namespace(self) -> str:
        """The request's namespace. For a Namespace object, its own name."""
        is_namespace = self.resource.plural == "namespaces" and not self.resource.group
        return self.name if is_namespace else self.call.namespace or ""

    def equivalents(self) -> list[Resource]:
        """Return all resources that serve the same objects, starting with the requested one."""
        own, prefix = self.resource, self.call.endpoint.prefix
        others = self.call.scheme.all_resources()
        return [own, *(each for each in others if each is not own and storage_prefix(each) == prefix)]

    def endpoint(self, resource: Resource) -> Endpoint:
        """Return the endpoint of an equivalent resource."""
        return self.call.server.endpoint(resource.plural, resource.group, resource.version)

    def data(self, which: str, resource: Resource) -> Any:
        """Return `object` or `oldObject` as plain data in a resource's API version, or None if it is absent."""
        key = (which, resource.api_version)
        if key not in self._data:
            found = self.obj if which == "object" else self.old
            self._data[key] = None if found is None else to_dict(self._converted(found, resource))
        return self._data[key]

    def _converted(self, obj: Any, resource: Resource) -> Any:
        own = self.call.endpoint
        if resource is own.resource or obj.kind != own.kind:
            return obj
        obj = obj if own.to_storage is None else own.to_storage(obj)
        other = self.endpoint(resource)
        return obj if other.from_storage is None else other.from_storage(obj)

    def kind(self, resource: Resource) -> dict[str, str]:
        """Return the group, version and kind of the object."""
        described = resource.subresource(self.subresource) if self.subresource else None
        if self.subresource in OWN_KINDS and described is not None:
            group, version, kind = OWN_KINDS[self.subresource]
        elif self.operation == "CONNECT":
            group, version, kind = "", "v1", self.obj.kind
        else:
            group, version, kind = resource.group, resource.version, resource.kind
        return {"group": group, "version": version, "kind": kind}

    def request(self, resource: Resource) -> dict[str, Any]:
        """Return the AdmissionRequest in a resource's API version, without its uid and objects."""
        call, own = self.call, self.resource
        user = call.user
        info: dict[str, Any] = {"username": user.name, "groups": list(user.groups)}
        info |= {"uid": user.uid} if user.uid else {}
        info |= {"extra": {key: list(values) for key, values in user.extra.items()}} if user.extra else {}
        found = {
            "kind": self.kind(resource),
            "resource": _named(resource),
            "subResource": self.subresource,
            "requestKind": self.kind(own),
            "requestResource": _named(own),
            "requestSubResource": self.subresource,
            "name": self.name,
            "namespace": self.namespace,
            "operation": self.operation,
            "userInfo": info,
            "dryRun": call.options.dry_run,
            "options": self.options(),
        }
        return {key: value for key, value in found.items() if value != ""}

    def options(self) -> dict[str, Any] | None:
        """Return the operation's options, such as CreateOptions. A patch has those of a creation or an update."""
        if self.operation == "CONNECT":
            return None
        options = self.call.options
        found: dict[str, Any] = {"kind": OPTIONS[self.operation], "apiVersion": "meta.k8s.io/v1"}
        found["dryRun"] = ["All"] if options.dry_run else None
        if self.operation == "DELETE":
            found["gracePeriodSeconds"] = options.grace_period_seconds
            found["preconditions"] = options.preconditions and _present(to_dict(options.preconditions))
            found["orphanDependents"] = options.orphan_dependents
            found["propagationPolicy"] = options.propagation_policy
        else:
            found["fieldManager"] = options.field_manager
            found["fieldValidation"] = options.field_validation
        return _present(found)


def _present(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value not in (None, "")}


def _named(resource: Resource) -> dict[str, str]:
    return {"group": resource.group, "version": resource.version, "resource": resource.plural}
