"""Authorization: request attributes, decisions, the AlwaysAllow authorizer and the Forbidden error.

An authorizer has `allows_everything`, `knows(request)` (a fast check that can only allow), `authorize(attributes)` and
`rules(user, namespace)`; `AlwaysAllow` is an example. Follows `apiserver/pkg/authorization/authorizer` and
`endpoints/handlers/responsewriters/errors.go`.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from k8slab.errors import ApiError, forbidden
from k8slab.kube.api.request import Request, UserInfo

ALWAYS_ALLOW = "AlwaysAllow"
COLLECTION_VERBS = ("list", "watch", "create", "deletecollection")
"""The verbs whose request path names no object."""


class Attributes(Struct, frozen=True, kw_only=True):
    """The attributes of a request to authorize: the user, the verb, and a resource or non-resource path."""

    user: UserInfo
    verb: str
    group: str = ""
    version: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    path: str = ""
    field_selector: str = ""


class Decision(Struct, frozen=True):
    """An authorization decision, with the authorizer's reason if it gives one."""

    allowed: bool
    reason: str = ""


class Rules(Struct, frozen=True):
    """A user's permissions in a namespace, as plain data for `SelfSubjectRulesReview`."""

    resources: tuple[dict[str, Any], ...] = ()
    paths: tuple[dict[str, Any], ...] = ()
    incomplete: bool = False


class AlwaysAllow:
    """Authorizer that allows every request (`--authorization-mode=AlwaysAllow`)."""

    allows_everything = True

    def knows(self, request: Request) -> bool:
        """Return True: every request is allowed without a full check."""
        return True

    def authorize(self, attributes: Attributes) -> Decision:
        """Allow the request."""
        return Decision(True)

    def rules(self, user: UserInfo, namespace: str) -> Rules:
        """Return one wildcard rule for resources and one for non-resource paths."""
        resources = {"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}
        return Rules((resources,), ({"verbs": ["*"], "nonResourceURLs": ["*"]},))


def attributes_of(request: Request) -> Attributes:
    """Return the authorization attributes of a request."""
    return Attributes(
        user=request.user,
        verb=request.verb,
        group=request.group,
        version=request.version,
        resource=request.resource,
        subresource=request.subresource,
        namespace=request.namespace or _own_namespace(request),
        name=request.name or _selected_name(request),
        field_selector=request.options.field_selector,
    )


def _own_namespace(request: Request) -> str:
    """Return the Namespace object that a request's path names, which counts as its namespace (`RequestInfo`)."""
    is_named = request.subresource or request.verb not in COLLECTION_VERBS
    return request.name or "" if is_named and (request.group, request.resource) == ("", "namespaces") else ""


def _selected_name(request: Request) -> str:
    """Return the name that a list or watch selects with `metadata.name`, or an empty string."""
    for part in request.options.field_selector.split(","):
        key, _, value = part.partition("=")
        if key == "metadata.name":
            return value.removeprefix("=")
    return ""


def refusal(attributes: Attributes, reason: str = "") -> ApiError:
    """Build the 403 Forbidden error, with the API server's message."""
    who, because = f'User "{attributes.user.name}"', f": {reason}" if reason else ""
    if attributes.path:
        return forbidden("", "", f'{who} cannot {attributes.verb} path "{attributes.path}"{because}')
    resource, group = attributes.resource, attributes.group
    shown = f"{resource}/{attributes.subresource}" if attributes.subresource else resource
    where = f'in the namespace "{attributes.namespace}"' if attributes.namespace else "at the cluster scope"
    why = f'{who} cannot {attributes.verb} resource "{shown}" in API group "{group}" {where}{because}'
    return forbidden(f"{resource}.{group}" if group else resource, attributes.name, why)
