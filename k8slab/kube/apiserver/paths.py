"""Non-resource paths (health, version, discovery): their authorization and content.

The server's authorizer decides on access. With an authorizer that allows everything, a cluster's default rules apply
instead (`plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go`): health and version are public
(`system:public-info-viewer`), discovery needs authentication (`system:discovery`), and the rest needs `system:masters`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import method_not_allowed
from k8slab.kube.api.request import Response, UserInfo
from k8slab.kube.apiserver.authorization import Attributes, refusal
from k8slab.kube.apiserver.health import CHECKS
from k8slab.kube.apiserver.impersonation import AUTHENTICATED, MASTERS
from k8slab.kube.apiserver.pprof import is_profile, profile
from k8slab.kube.apiserver.tokens.issuer import CONFIGURATION_PATH, JWKS_PATH

with lazy_imports(globals()):
    from k8slab.kube.apiserver import negotiation
    from k8slab.kube.apiserver.discovery import discover
    from k8slab.kube.apiserver.exposition import text
    from k8slab.kube.apiserver.storage_metrics import stored

if TYPE_CHECKING:
    from k8slab.kube.api.scheme import Scheme
    from k8slab.kube.apiserver.audit import Note
    from k8slab.kube.apiserver.health import Health
    from k8slab.kube.apiserver.interfaces import Surroundings

PUBLIC = ("/healthz", "/livez", "/readyz", "/version")
DISCOVERY = ("/api", "/apis", "/openapi", *PUBLIC)
AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
TEXT = "text/plain; charset=utf-8"
ONLY_READ = ("/api", "/apis", "/version", "/.well-known", "/openid")
"""Paths that accept only GET and HEAD. The others (health, metrics, OpenAPI) accept any method."""


def authorize_path(authorizer: Any, attributes: Attributes, note: Note | None = None) -> None:
    """Raise ApiError (403) if the user may not access a path. `note` records the decision for the audit log."""
    if authorizer.allows_everything:
        if not _allowed(attributes.user, attributes.path.rstrip("/")):
            raise refusal(attributes)
        return
    decision = authorizer.authorize(attributes)
    if note is not None:
        note.authorized(decision)
    if not decision.allowed:
        raise refusal(attributes, decision.reason)


def _allowed(user: UserInfo, path: str) -> bool:
    if path in PUBLIC or MASTERS in user.groups:
        return True
    return AUTHENTICATED in user.groups and any(path == each or path.startswith(f"{each}/") for each in DISCOVERY)


def document(
    server: Surroundings, health: Health, path: str, query: bytes, accept: str, address: str
) -> tuple[Response, str]:
    """Return the response for a non-resource path, and its media type.

    Args:
        server: the API server.
        health: handles the health endpoints.
        path, query, accept: the request's path, query string and Accept header.
        address: the host and port at which the client reaches the server.
    """
    path = path.rstrip("/")
    if not path:
        return Response(200, {"paths": _index(server.scheme)}), negotiation.JSON
    # These endpoints let other systems verify service account tokens (`pkg/routes/openidmetadata.go`).
    if path == JWKS_PATH:
        return Response(200, server.tokens.jwks()), "application/jwk-set+json"
    if path == CONFIGURATION_PATH:
        return Response(200, server.tokens.configuration(address)), negotiation.JSON
    if path == "/metrics":
        return Response(200, text(stored(server))), TEXT
    if server.profiling and is_profile(path):
        return profile(path)
    found = health.answer(path, query)
    if found is not None:
        return found, TEXT
    root, group, version = (*path.strip("/").split("/"), "", "")[:3]
    if root == "apis" and version and server.aggregator.has_nothing(group, version):
        head = {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": f"{group}/{version}"}
        return Response(200, {**head, "resources": []}), negotiation.JSON
    response = discover(server.scheme, path, accept, address, server.version)
    return response, _discovery_type(response, accept)


def _index(scheme: Scheme) -> list[str]:
    """Return all paths, as listed at the root of `kubectl proxy`."""
    groups = {(each.group, each.version) for each in scheme.all_resources() if each.group}
    found = {f"/apis/{group}" for group, _ in groups} | {f"/apis/{group}/{version}" for group, version in groups}
    found.update(f"/{name}/{check}" for name, checks in CHECKS.items() for check in checks)
    found.update(f"/{name}" for name in CHECKS)
    found.update(("/api", "/api/v1", "/apis", "/apis/", "/metrics", "/metrics/slis", "/version"))
    return sorted(found | {"/openapi/v2", "/openapi/v3", "/openapi/v3/", CONFIGURATION_PATH, JWKS_PATH})


def check_method(method: str, path: str, response: Response) -> None:
    """Raise ApiError (405) if an existing read-only path is requested with a method other than GET or HEAD."""
    top = any(path == each or path.startswith(f"{each}/") for each in ONLY_READ)
    if top and response.is_success and method not in ("GET", "HEAD"):
        raise method_not_allowed()


def is_unknown_group(scheme: Scheme, group: str) -> bool:
    """Return whether the server has no resources in a group, so that its paths do not exist."""
    return bool(group) and all(each.group != group for each in scheme.all_resources())


def _discovery_type(response: Response, accept: str) -> str:
    body = response.body
    if isinstance(body, dict):
        if body.get("kind") == "APIGroupDiscoveryList":
            return AGGREGATED
        return negotiation.choose(accept, "get")[0] if response.is_success else negotiation.JSON
    return TEXT
