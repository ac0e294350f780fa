"""Charts that bring what every lab has: Helm installs nothing over objects that belong to no release.

Some addons run beside a lab's control plane, and all that is seen of them is what others ask for. For Helm these
objects are not there as long as nobody has changed them, and go when a release brings its own.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.api.request import LOOPBACK, Request
from k8slab.cluster.metrics.server import READER, SERVICE
from k8slab.errors import not_found

if TYPE_CHECKING:
    from k8slab.apiserver import APIServer

HELM = "Helm/"
"""How the User-Agent of Helm begins."""
BROUGHT = {"apiservices": SERVICE, "clusterroles": READER}
"""What addons without Pods have put into the API, by the plural of its kind."""


def make_room(server: APIServer, request: Request) -> None:
    """Let a release have an object that the lab has brought. Raises ApiError: NotFound where Helm looks for it."""
    brought: Any = BROUGHT[request.resource]
    name, group = brought.metadata.name, brought.apiVersion.partition("/")[0]
    if request.group != group or request.impersonate or name not in (request.name or str(request.body)):
        return
    stored = server.peek(request.resource, name, None, group)
    if stored is None or stored.metadata.labels != brought.metadata.labels or stored.metadata.annotations:
        return
    server.authorize(request)
    if request.verb == "get":
        raise not_found(f"{request.resource}.{group}", name)
    if request.verb in ("create", "patch") and not request.options.dry_run:
        server.handle(Request(verb="delete", resource=request.resource, group=group, name=name, user=LOOPBACK))
