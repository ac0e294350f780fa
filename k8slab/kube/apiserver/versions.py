"""Translation between internal revisions and clients' resourceVersions after etcd is restored from a backup."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.request import ListBody, Request, Response
from k8slab.kube.apiserver.meta import stamp
from k8slab.kube.apiserver.watchcache import Watcher

with lazy_imports(globals()):
    from k8slab.kube.etcd.numbering import Numbering


def inward(request: Request, numbering: Numbering) -> Request:
    """Translate a request's resourceVersion to the internal revision."""
    version = request.options.resource_version or ""
    if not version.isascii() or not version.isdigit() or int(version) == 0:
        return request
    options = replace(request.options, resource_version=str(numbering.meant(int(version))))
    return request.replace(options=options)


def outward(response: Response, numbering: Numbering) -> Response:
    """Translate a response's internal revisions to client-visible resourceVersions."""
    body = response.body
    if isinstance(body, Watcher):
        body.convert = Numbered(numbering, body.convert)
    elif isinstance(body, ListBody):
        items = tuple(with_number(item, numbering) for item in body.items)
        version = body.resourceVersion
        response.body = replace(body, items=items, resourceVersion=version and str(numbering.of(int(version))))
    else:
        response.body = with_number(body, numbering)
    return response


def with_number(obj: Any, numbering: Numbering | None) -> Any:
    """Return the object with its client-visible resourceVersion, or unchanged if it has none."""
    metadata = getattr(obj, "metadata", None)
    if numbering is None or metadata is None or not metadata.resourceVersion:
        return obj
    return stamp(obj, numbering.of_object(int(metadata.resourceVersion)), None)


def is_version(version: str, obj: Any, numbering: Numbering | None) -> bool:
    """Return whether a resourceVersion matches a stored object, in internal or client-visible numbering."""
    return version in (obj.metadata.resourceVersion, with_number(obj, numbering).metadata.resourceVersion)


class Numbered:
    """Converter that gives a watch's objects their client-visible resourceVersions."""

    def __init__(self, numbering: Numbering, convert: Any) -> None:
        self._numbering, self._convert = numbering, convert

    def __call__(self, obj: Any) -> Any:
        """Return the object as the client should see it."""
        return with_number(obj if self._convert is None else self._convert(obj), self._numbering)
