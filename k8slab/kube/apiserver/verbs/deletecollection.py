"""DELETE on a collection: deletes all objects that match the selectors."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from k8slab.errors import NotFound
from k8slab.kube.api.request import ListBody, Response
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.verbs.delete import JOB_ORPHANS, check_options, delete_object
from k8slab.kube.apiserver.verbs.read import list_objects


def delete_collection(call: Call) -> Response:
    """Delete all matching objects one by one, and respond with the list of them."""
    check_options(call.options)
    found = list_objects(call)
    server, endpoint = call.server, call.endpoint
    if endpoint.plural == "jobs" and call.options.propagation_policy is None:
        call.warn(JOB_ORPHANS)
    deleted: list[Any] = []
    for item in found.items:
        kv = server.store.get(endpoint.key(item.metadata.namespace, item.metadata.name))
        if kv is None:
            continue
        try:
            server.admission.check_delete(call, call.answer(kv.value))
            delete_object(call, kv)
        except NotFound:
            continue
        deleted.append(item)
    return Response(200, replace(found, items=tuple(deleted)) if isinstance(found, ListBody) else found)
