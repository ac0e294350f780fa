"""The `cache` argument of a learner's controller: read requests answered from its informers.

Follows controller-runtime's cache reader (pkg/cache/internal/cache_reader.go).
"""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from k8slab.errors import ApiError, not_found, service_unavailable
from k8slab.kube.api.request import ListBody, Request, Response
from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.kube.apiserver.selection import Selection
from k8slab.kube.client import Informer, Informers
from k8slab.kube.client.informer import key_of


class CacheReader:
    """A request handler that reads informers. `watched` are the names under which the controller watches resources."""

    def __init__(self, informers: Informers, watched: Sequence[str]) -> None:
        self._informers, self._watched = informers, watched

    def handle(self, request: Request) -> Response:
        """Answer a get or list request, and refuse every other."""
        try:
            return Response(200, self._read(request))
        except ApiError as error:
            return Response(error.code, error.status())

    def _read(self, request: Request) -> Any:
        if request.verb not in ("get", "list") or request.subresource:
            raise ApiError(405, "MethodNotAllowed", "the cache can only get and list objects: use client for this")
        name = f"{request.resource}.{request.group}".rstrip(".")
        resource = self._informers.client.scheme.resource(name)
        informer = self._informer(resource, name)
        if not informer.synced:
            raise service_unavailable(f"the cache could not list {name}: check the controller's permissions")
        if request.verb == "get":
            found = informer.get(request.namespace, request.name)
            if found is None:
                raise not_found(name, request.name)
            return found
        options = request.options
        selection = Selection(resource, options.label_selector, options.field_selector, request.namespace or "")
        items = sorted(filter(selection.matches, informer.items()), key=key_of)
        return ListBody(items=tuple(items), resourceVersion=str(informer.revision))

    def _informer(self, resource: Resource, name: str) -> Informer:
        """Return the informer of a watched resource, or start one for another resource."""
        for watched in self._watched:
            with suppress(NoMatch):
                found = self._informers.client.scheme.resource(watched)
                if (found.group, found.plural) == (resource.group, resource.plural):
                    return self._informers.of(watched)
        return self._informers.of(name)
