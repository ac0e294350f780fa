"""Authorization of HTTP requests to non-resource paths."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from k8slab.engine.serve.authentication import Authenticator, unauthorized
from k8slab.kube.api.request import ANONYMOUS
from k8slab.kube.apiserver.authorization import Attributes
from k8slab.kube.apiserver.impersonation import impersonated
from k8slab.kube.apiserver.paths import PUBLIC, authorize_path
from k8slab.kube.apiserver.rbac.authorizer import MASTERS

if TYPE_CHECKING:
    from k8slab.engine.serve.exchange import Exchange


def needs_rules(authenticator: Authenticator, exchange: Exchange) -> bool:
    """Return whether `check_path` has to read the cluster's RBAC objects."""
    is_stranger = exchange.user.name == ANONYMOUS.name and not authenticator.anonymous
    return exchange.impersonate is not None or not (is_stranger or MASTERS in exchange.user.groups)


def check_path(authenticator: Authenticator, exchange: Exchange) -> None:
    """Raise ApiError (401 or 403) if the user may not access a non-resource path."""
    authorizer = authenticator.server.authorizer
    user, path = exchange.user, exchange.path
    attributes = Attributes(user=user, verb=exchange.method.lower(), path=path)
    note = exchange.note
    if exchange.impersonate is not None:
        user = impersonated(authorizer, exchange.impersonate, attributes)
        if note is not None:
            note.impersonates(user)
        attributes = replace(attributes, user=user)
    elif user.name == ANONYMOUS.name and not authenticator.anonymous:
        if path.rstrip("/") not in PUBLIC:
            raise unauthorized()
        return
    authorize_path(authorizer, attributes, note)
