"""The change to the user's requests that gives one field of one object its other value."""

from __future__ import annotations

import json
from copy import deepcopy
from typing import TYPE_CHECKING, Any

from k8slab.errors import ApiError, K8sLabError
from k8slab.explain.what_if.origin import Origin, body_of
from k8slab.explain.what_if.paths import Item, has_items, value_at, with_value
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.request import APPLY_PATCH, MERGE_PATCH, Options, Request
from k8slab.kube.apiserver.verbs.patch import apply, read_patch
from k8slab.kube.rules.patch import merge_diff
from k8slab.programs.kubectl import lastapplied

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

LAST_APPLIED = ("metadata", "annotations", lastapplied.ANNOTATION)
_REPLICAS = ("spec", "replicas")


class Override:
    """A field's other value in a cluster that is being replayed, from the lab time ``since`` on."""

    def __init__(self, cluster: Cluster, origin: Origin, since: int) -> None:
        self._cluster, self.origin, self.since = cluster, origin, since

    def stored(self) -> Any:
        """Return the object as the replayed cluster has it now, or None."""
        key, resource = self.origin.key, self.origin.resource
        try:
            return self._cluster.server.peek(
                resource.plural, key.name, key.namespace or None, resource.group, resource.version
            )
        except ApiError:  # The CustomResourceDefinition does not exist yet.
            return None

    def has_items(self) -> bool:
        """Return whether the object has the container or other item to which the field belongs, or is gone."""
        stored = self.stored()
        return stored is None or has_items(to_dict(stored), self.origin.path)

    def is_due(self) -> bool:
        """Return whether the object exists, and should have the value by now."""
        return self._cluster.clock.now >= self.since and self.stored() is not None

    def concerns(self, request: Request) -> bool:
        """Return whether a request writes the object, and can carry the value."""
        key, resource, path = self.origin[:3]
        if (request.resource, request.group) != (resource.plural, resource.group) or request.options.dry_run:
            return False
        if request.verb not in ("create", "update", "patch") or self._cluster.clock.now < self.since:
            return False
        if request.subresource:
            carried = {"scale": path == _REPLICAS, "status": path[0] == "status"}
            if not carried.get(request.subresource, request.verb != "create" and path[0] != "status"):
                return False
        elif path[0] == "status" and resource.subresource("status"):
            return False
        name = request.name or value_at(body_of(request.body), ("metadata", "name"))
        return name == key.name and key.namespace in ("", request.namespace)

    def rewritten(self, request: Request) -> Request:
        """Return a request that leaves the field with its other value. It is the same one if it does so already."""
        stored = self.stored()
        if request.subresource == "scale" and stored is not None:
            # A Scale without replicas means 0, whereas the object without them has its default.
            replicas = value_at(to_dict(stored), _REPLICAS) if self.origin.value is None else self.origin.value
            if value_at(body_of(request.body), _REPLICAS) == replicas:
                return request
            return request.replace(verb="patch", body={"spec": {"replicas": replicas}}, content_type=MERGE_PATCH)
        if request.verb != "patch" or request.content_type.startswith(APPLY_PATCH):
            body = body_of(request.body)
            changed = self._with_value(body) if isinstance(body, dict) else body
            return request if changed == body else request.replace(body=changed)
        if stored is None:
            return request
        try:
            patched = _patched(to_dict(stored), request, type(stored))
            changed = self._with_value(_patched(self._as_original(to_dict(stored)), request, type(stored)))
        except K8sLabError:  # The API server refuses this patch for the same reason.
            return request
        if changed == patched:
            return request
        return request.replace(body=merge_diff(to_dict(stored), changed), content_type=MERGE_PATCH)

    def _as_original(self, manifest: dict[str, Any]) -> dict[str, Any]:
        """Put the original value back into an item, because a patch may find the item by it, as for a port."""
        path = self.origin.path
        original = value_at(self.origin.manifest, path)
        if original is None or len(path) < 2 or not isinstance(path[-2], Item) or value_at(manifest, path) is None:
            return manifest
        restored: dict[str, Any] = with_value(manifest, path, original)
        return restored

    def patch(self) -> Request:
        """Return the request that gives the value to an object which the user does not write at this time."""
        key, resource, path = self.origin[:3]
        empty = Request(
            verb="patch",
            resource=resource.plural,
            group=resource.group,
            version=resource.version,
            namespace=key.namespace or None,
            name=key.name,
            subresource="status" if path[0] == "status" and resource.subresource("status") else "",
            body={},
            content_type=MERGE_PATCH,
            options=Options(field_manager="kubectl-patch"),
        )
        return self.rewritten(empty)

    def _with_value(self, manifest: dict[str, Any]) -> dict[str, Any]:
        """Set the field in a manifest, and in the copy from which `kubectl apply` computes its next patch."""
        path, value = self.origin.path, self.origin.value
        changed: dict[str, Any] = with_value(manifest, path, value)
        text = value_at(manifest, LAST_APPLIED)
        applied = body_of(text)
        if changed == manifest or not isinstance(applied, dict):
            return changed
        applied = with_value(applied, path, value)
        changed = with_value(changed, LAST_APPLIED, json.dumps(applied, separators=(",", ":"), sort_keys=True) + "\n")
        return changed


def _patched(manifest: dict[str, Any], request: Request, cls: type) -> dict[str, Any]:
    kind = request.content_type.partition(";")[0]
    patched: dict[str, Any] = apply(kind, manifest, read_patch(deepcopy(request.body), kind), cls)[0]
    return patched
