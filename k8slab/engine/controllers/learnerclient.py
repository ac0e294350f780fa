"""The API client for a learner's controller, with helpers that most controllers need.

Modelled on controller-runtime's client and `controllerutil` (SetControllerReference, and CreateOrUpdate as server-side
apply).
"""

from __future__ import annotations

import copy
from typing import Any

import msgspec

from k8slab.errors import ApiError, NotFound
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import load_documents, to_dict
from k8slab.kube.api.object_types import APIObject
from k8slab.kube.api.ownership import controller_reference, is_controlled_by
from k8slab.kube.api.request import APPLY_PATCH, Request, Response
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.client import Client
from k8slab.kube.client.calls import KILLED, Killed
from k8slab.kube.client.loop_guard import REQUEST_COST, unguarded


class LearnerClient(Client):
    """The API client of your own controller, ``k8slab.Client``. Annotate ``client: Client`` for completion in editors.

    Changing a result in place does not affect the cluster. A controller's ``cache`` is a client too, which can only
    read.
    """

    def get(self, resource: str, name: str, namespace: str | None = None, subresource: str = "") -> APIObject:
        """Return the object with this name. Raises NotFound if it does not exist."""
        found: APIObject = super().get(resource, name, namespace, subresource)
        return found

    def find(self, resource: str, name: str, namespace: str | None = None) -> APIObject | None:
        """Return the named object, or None if it does not exist. Raise ApiError for other failures."""
        try:
            return self.get(resource, name, namespace)
        except NotFound:
            return None

    def owned(self, owner: Any, resource: str) -> list[APIObject]:
        """Return the objects of a resource that `owner` controls in its namespace."""
        found = self.list(resource, owner.metadata.namespace)
        return [obj for obj in found.items if is_controlled_by(obj, owner)]

    def apply(self, obj: Any, owner: Any = None, force: bool = True) -> APIObject:
        """Create or update an object with server-side apply, and return the stored object.

        The object is a dict, a typed object, or YAML text.

        With ``owner``, the object gets a controller reference and is deleted with its owner. Fields that were applied
        before and are now omitted are removed. Without `force`, changing another manager's fields raises ApiError
        (Conflict).
        """
        body = self.controlled(obj, owner) if owner is not None else _plain(obj)
        metadata = body.get("metadata") or {}
        resource = self.scheme.of(body)
        return self.patch(
            f"{resource.plural}.{resource.version}.{resource.group}" if resource.group else resource.plural,
            metadata.get("name"),
            body,
            metadata.get("namespace"),
            patch_type=APPLY_PATCH,
            field_manager=self.user_agent,
            force=force,
        )

    def controlled(self, obj: Any, owner: Any) -> dict[str, Any]:
        """Return the object as plain data, in the owner's namespace and with a controller reference to the owner.

        Raises ApiError if the object already has another controller (SetControllerReference).
        """
        body = _plain(obj)
        metadata = body.setdefault("metadata", {})
        if owner.metadata.namespace:
            metadata.setdefault("namespace", owner.metadata.namespace)
        references = metadata.setdefault("ownerReferences", [])
        for known in references:
            if known.get("controller") and known.get("uid") != owner.metadata.uid:
                text = f"Object {metadata.get('namespace') or ''}/{metadata.get('name')} is already owned by another"
                raise ApiError(409, "Conflict", f"{text} {known.get('kind')} controller {known.get('name')}")
        metadata["ownerReferences"] = [one for one in references if one.get("uid") != owner.metadata.uid]
        metadata["ownerReferences"].append(to_dict(controller_reference(owner)))
        return body

    def set_status(self, obj: Any, **fields: Any) -> Any:
        """Merge fields into an object's status, skipping the write if they already have these values."""
        status = obj.status if isinstance(obj.status, dict) or obj.status is None else to_dict(obj.status)
        known = status or {}
        if all(known.get(name) == value for name, value in fields.items()):
            return obj
        metadata = obj.metadata
        resource = self.scheme.of(obj)
        name = f"{resource.plural}.{resource.version}.{resource.group}" if resource.group else resource.plural
        return self.patch(name, metadata.name, {"status": fields}, metadata.namespace, "status")

    def _write(self, verb: str, obj: Any, subresource: str, namespace: str | None, options: dict[str, Any]) -> Any:
        with unguarded(REQUEST_COST):
            return super()._write(verb, _without_structs(obj), subresource, namespace, options)

    def _send(
        self,
        verb: str,
        resource: str,
        name: str | None,
        namespace: str | None,
        subresource: str = "",
        body: Any = None,
        *more: Any,
        **options: Any,
    ) -> Any:
        with unguarded(REQUEST_COST):
            return super()._send(verb, resource, name, namespace, subresource, _without_structs(body), *more, **options)

    def _checked(self, response: Response) -> Any:
        if response.code == KILLED:
            raise Killed
        return detached_copy(super()._checked(response))

    def request(self, request: Request) -> Response:
        """Send a raw request. Errors are returned in the `Response` instead of being raised."""
        response = super().request(request)
        return msgspec.structs.replace(response, body=detached_copy(response.body))


def detached_copy(body: Any) -> Any:
    """Deep-copy the content of custom objects, so that callers cannot modify the store. Typed objects are frozen."""
    if isinstance(body, Unstructured):
        return body.replace(content=copy.deepcopy(body.content))
    if hasattr(body, "items") and not callable(body.items) and any(isinstance(o, Unstructured) for o in body.items):
        return msgspec.structs.replace(body, items=tuple(detached_copy(obj) for obj in body.items))
    return body


def _plain(obj: Any) -> dict[str, Any]:
    """Convert a dict, typed object or YAML text to plain data."""
    if isinstance(obj, str):
        found = load_documents(obj)
        if len(found) != 1 or not isinstance(found[0], dict):
            raise ApiError(400, "BadRequest", f"one object is expected, this text holds {len(found)}")
        return found[0]
    return copy.deepcopy(obj) if isinstance(obj, dict) else to_dict(obj)


def _without_structs(body: Any) -> Any:
    """Convert the typed parts of a dict or list, such as a Pod template's spec, to plain data."""
    if isinstance(body, dict):
        return {key: _plain_part(value) for key, value in body.items()}
    return [_plain_part(value) for value in body] if isinstance(body, (list, tuple)) else body


def _plain_part(value: Any) -> Any:
    return to_dict(value) if isinstance(value, KubeStruct) else _without_structs(value)
