"""Validation of service account tokens: expiry, audiences, and existence of the account and bound objects.

Follows `pkg/serviceaccount/claims.go` and `legacy.go` (validators), and `jwt.go` (audiences).
"""

from __future__ import annotations

import base64
from typing import TYPE_CHECKING, Any

from msgspec import Struct

from k8slab.base.sim.clock import SECOND
from k8slab.errors import quote
from k8slab.kube.api.request import UserInfo
from k8slab.kube.api.timestamps import parse
from k8slab.kube.apiserver.tokens.claims import LEGACY
from k8slab.kube.apiserver.tokens.issuer import LEGACY_ISSUER, TokenError
from k8slab.kube.apiserver.tokens.legacy import INVALID_SINCE

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings
    from k8slab.kube.apiserver.tokens.lazy_token import LaterToken

LEEWAY = 60
"""Seconds for which an expired token is still accepted, to allow for clock skew."""
EXTRA = "authentication.kubernetes.io/"
INVALIDATED = "service account token has been invalidated"
MARKED_INVALID = (
    "the token in secret {} for service account {} has been marked invalid. Use tokens from the TokenRequest API or "
    f"manually created secret-based tokens, or remove the '{INVALID_SINCE}' label from the secret to temporarily allow "
    "use of this token"
)
PREFIX = "system:serviceaccount:"


class Authenticated(Struct, frozen=True, kw_only=True):
    """An authenticated token's user and audiences, and the Secret (namespace, name) that stores it, if any."""

    user: UserInfo
    audiences: tuple[str, ...] = ()
    secret: tuple[str, str] | None = None


def authenticated(
    server: Surroundings, token: str | LaterToken, implicit: tuple[str, ...], wanted: tuple[str, ...] = ()
) -> Authenticated:
    """Validate a service account token, and return its user and matching audiences.

    Args:
        server: provides the accounts, Pods, Nodes, Secrets and the time.
        token: the token. A lazy one comes from this server, so it needs no signature.
        implicit: the server's own audiences.
        wanted: the accepted audiences (empty: the server's own).

    Raises TokenError if the token is invalid.
    """
    claims = server.tokens.claims(token) if isinstance(token, str) else token.claims()
    given = tuple(_list(claims.get("aud"))) or implicit
    asked = wanted or implicit
    audiences = tuple(each for each in given if each in asked)
    if not audiences:
        raise TokenError(f"token audiences {_quoted(given)} is invalid for the target audiences {_quoted(asked)}")
    secret = None
    try:
        if claims["iss"] == LEGACY_ISSUER:
            user, secret = _legacy(server, str(token), claims)
        else:
            user = _bound(server, claims)
    except (KeyError, TypeError, AttributeError):
        raise TokenError(
            "service account token claims could not be validated due to unexpected private claim"
        ) from None
    return Authenticated(user=user, audiences=audiences, secret=secret)


def account_groups(namespace: str) -> tuple[str, ...]:
    """Return the groups of a namespace's service accounts."""
    return ("system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated")


def account_user(namespace: str, name: str, uid: str = "", extra: dict[str, tuple[str, ...]] | None = None) -> UserInfo:
    """Return the user identity of a service account."""
    return UserInfo(name=f"{PREFIX}{namespace}:{name}", groups=account_groups(namespace), uid=uid, extra=extra or {})


def _bound(server: Surroundings, claims: dict[str, Any]) -> UserInfo:
    _check_time(server, claims)
    about = claims["kubernetes.io"]
    namespace, account = about["namespace"], about["serviceaccount"]
    _check_account(server, namespace, account)
    extra: dict[str, tuple[str, ...]] = {}
    if claims.get("jti"):
        extra[f"{EXTRA}credential-id"] = (f"JTI={claims['jti']}",)
    if "secret" in about:
        _check_bound(server, "secret", about["secret"], namespace)
    if "pod" in about:
        _check_bound(server, "pod", about["pod"], namespace)
        extra |= _about("pod", about["pod"])
    if "node" in about:
        if "pod" not in about:
            _check_bound(server, "node", about["node"], None)
        extra |= _about("node", about["node"])
    return account_user(namespace, account["name"], account["uid"], extra)


def _about(kind: str, reference: dict[str, str]) -> dict[str, tuple[str, ...]]:
    found: dict[str, tuple[str, ...]] = {f"{EXTRA}{kind}-name": (reference["name"],)}
    return found | ({f"{EXTRA}{kind}-uid": (reference["uid"],)} if reference.get("uid") else {})


def _check_time(server: Surroundings, claims: dict[str, Any]) -> None:
    now = server.clock.unix_us // SECOND
    if claims.get("nbf", 0) > now + LEEWAY:
        raise TokenError("service account token is not valid yet")
    if claims["exp"] < now - LEEWAY:
        raise TokenError("service account token has expired")
    if claims.get("iat", 0) > now + LEEWAY:
        raise TokenError("service account token is issued in the future")


def _check_account(server: Surroundings, namespace: str, reference: dict[str, str]) -> None:
    name, uid = reference["name"], reference["uid"]
    account = server.peek("serviceaccounts", name, namespace)
    if account is None:
        raise TokenError(f'serviceaccounts "{name}" not found')
    if account.metadata.uid != uid:
        raise TokenError(f"service account UID ({account.metadata.uid}) does not match claim ({uid})")
    if _ended_before(server, account):
        raise TokenError(f"service account {namespace}/{name} has been deleted")


def _check_bound(server: Surroundings, kind: str, reference: dict[str, str], namespace: str | None) -> None:
    found = server.peek(f"{kind}s", reference["name"], namespace)
    if found is None or _ended_before(server, found):
        raise TokenError(INVALIDATED)
    if found.metadata.uid != reference["uid"]:
        raise TokenError(
            f"{kind} UID ({found.metadata.uid}) does not match service account {kind} ref claim ({reference['uid']})"
        )


def _ended_before(server: Surroundings, obj: Any) -> bool:
    """Return whether the object's deletionTimestamp is further in the past than the leeway."""
    ends = obj.metadata.deletionTimestamp
    return bool(ends) and parse(ends) < server.clock.unix_us - LEEWAY * SECOND


def _legacy(server: Surroundings, token: str, claims: dict[str, Any]) -> tuple[UserInfo, tuple[str, str]]:
    namespace, name = claims[f"{LEGACY}namespace"], claims[f"{LEGACY}service-account.name"]
    uid, kept = claims[f"{LEGACY}service-account.uid"], claims[f"{LEGACY}secret.name"]
    secret = server.peek("secrets", kept, namespace)
    if secret is None or secret.metadata.deletionTimestamp:
        raise TokenError("Token has been invalidated")
    if base64.b64decode((secret.data or {}).get("token", "")) != token.encode():
        raise TokenError("Token does not match server's copy")
    account = server.peek("serviceaccounts", name, namespace)
    if account is None:
        raise TokenError(f'serviceaccounts "{name}" not found')
    if account.metadata.deletionTimestamp:
        raise TokenError(f"ServiceAccount {namespace}/{name} has been deleted")
    if account.metadata.uid != uid:
        raise TokenError(f"ServiceAccount UID ({account.metadata.uid}) does not match claim ({uid})")
    if (secret.metadata.labels or {}).get(INVALID_SINCE):
        raise TokenError(MARKED_INVALID.format(f"{namespace}/{kept}", f"{namespace}/{name}"))
    return account_user(namespace, name, uid), (namespace, kept)


def _list(value: Any) -> list[str]:
    if isinstance(value, str):
        return [value]
    return [each for each in value or () if isinstance(each, str)]


def _quoted(values: tuple[str, ...]) -> str:
    return "[" + " ".join(quote(value) for value in values) + "]"
