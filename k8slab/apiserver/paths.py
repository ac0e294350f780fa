"""Paths that belong to no resource (health, version, discovery): who may read them, and what is there.

The server's authorizer decides. One that allows everybody everything leaves it to the default rules of a cluster
(`plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go`): everybody may read health and version
(`system:public-info-viewer`), those who are known may discover (`system:discovery`), the rest is for `system:masters`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.api.request import Response, UserInfo
from k8slab.apiserver.authorization import Attributes, refusal
from k8slab.apiserver.health import CHECKS
from k8slab.apiserver.impersonation import AUTHENTICATED, MASTERS
from k8slab.apiserver.profiling import is_profile, profile
from k8slab.apiserver.tokens.issuer import CONFIGURATION_PATH, JWKS_PATH
from k8slab.errors import method_not_allowed
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.apiserver import negotiation
    from k8slab.apiserver.discovery import discover
    from k8slab.apiserver.exposition import text
    from k8slab.apiserver.figures import stored

if TYPE_CHECKING:
    from k8slab.api.scheme import Scheme
    from k8slab.apiserver.audit import Note
    from k8slab.apiserver.health import Health
    from k8slab.apiserver.surroundings import Surroundings

PUBLIC = ("/healthz", "/livez", "/readyz", "/version")
DISCOVERY = ("/api", "/apis", "/openapi", *PUBLIC)
AGGREGATED = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"
TEXT = "text/plain; charset=utf-8"
ONLY_READ = ("/api", "/apis", "/version", "/.well-known", "/openid")
"""Pages with a method of their own. The others (health, metrics, OpenAPI) answer whatever they are asked with."""


def authorize_path(authorizer: Any, attributes: Attributes, note: Note | None = None) -> None:
    """Raises ApiError (403) where a user may not ask for a path; `note` takes the decision for the audit log."""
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
    """What is at a path, and its media type.

    Args:
        server: whose document it is.
        health: answers health checks.
        path, query, accept: the request's.
        address: host and port under which the client reaches the server.
    """
    path = path.rstrip("/")
    if not path:
        return Response(200, {"paths": _index(server.scheme)}), negotiation.JSON
    # How others can check tokens of service accounts (`pkg/routes/openidmetadata.go`).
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
    response = discover(server.scheme, path, accept, address)
    return response, _discovery_type(response, accept)


def _index(scheme: Scheme) -> list[str]:
    """All paths, as `kubectl proxy` shows them at its root."""
    groups = {(each.group, each.version) for each in scheme.all_resources() if each.group}
    found = {f"/apis/{group}" for group, _ in groups} | {f"/apis/{group}/{version}" for group, version in groups}
    found.update(f"/{name}/{check}" for name, checks in CHECKS.items() for check in checks)
    found.update(f"/{name}" for name in CHECKS)
    found.update(("/api", "/api/v1", "/apis", "/apis/", "/metrics", "/metrics/slis", "/version"))
    return sorted(found | {"/openapi/v2", "/openapi/v3", "/openapi/v3/", CONFIGURATION_PATH, JWKS_PATH})


def check_method(method: str, path: str, response: Response) -> None:
    """Raises ApiError (405) where something else than reading is asked of a page that is there."""
    top = any(path == each or path.startswith(f"{each}/") for each in ONLY_READ)
    if top and response.is_success and method not in ("GET", "HEAD"):
        raise method_not_allowed()


def is_unknown_group(scheme: Scheme, group: str) -> bool:
    """Whether nothing is served below a group: its paths are not there at all."""
    return bool(group) and all(each.group != group for each in scheme.all_resources())


def _discovery_type(response: Response, accept: str) -> str:
    body = response.body
    if isinstance(body, dict):
        if body.get("kind") == "APIGroupDiscoveryList":
            return AGGREGATED
        return negotiation.choose(accept, "get")[0] if response.is_success else negotiation.JSON
    return TEXT
