"""The claims of a service account token: subject, audiences, lifetime and bound objects
(`pkg/serviceaccount/claims.go`).
"""

from __future__ import annotations

from typing import Any

from k8slab.kube.apiserver.tokens.issuer import ISSUER

LEGACY = "kubernetes.io/serviceaccount/"
"""Prefix of the claims in legacy tokens, which are stored in Secrets."""
WARN_ONLY = 3607
"""The lifetime in seconds that is requested for every Pod's automounted token."""
EXTENDED = 365 * 24 * 60 * 60
"""The actual lifetime of such tokens in seconds, so that clients that never reload them cause a warning but keep
working.
"""


def claims_of(
    account: Any,
    now: int,
    lifetime: int,
    audiences: tuple[str, ...],
    token_id: str,
    bound: dict[str, Any],
    warn_after: int = 0,
) -> dict[str, Any]:
    """Build the claims of a token.

    Args:
        account: the ServiceAccount.
        now: Unix seconds.
        lifetime: seconds until it expires.
        audiences: the intended recipients.
        token_id: the token's unique ID (`jti`).
        bound: the bound objects, keyed by claim: `pod`, `node`, `secret`.
        warn_after: seconds after which the server notes that the token is stale; 0 for never.
    """
    private: dict[str, Any] = {"namespace": account.metadata.namespace}
    private |= {kind: _reference(obj) for kind, obj in bound.items()}
    private["serviceaccount"] = _reference(account)
    if warn_after:
        private["warnafter"] = now + warn_after
    return {
        "aud": list(audiences),
        "exp": now + lifetime,
        "iat": now,
        "iss": ISSUER,
        "jti": token_id,
        "kubernetes.io": {key: private[key] for key in sorted(private)},
        "nbf": now,
        "sub": username(account),
    }


def username(account: Any) -> str:
    """Return a service account's user name."""
    return f"system:serviceaccount:{account.metadata.namespace}:{account.metadata.name}"


def _reference(obj: Any) -> dict[str, str]:
    metadata = obj.metadata
    return {"name": metadata.name, "uid": metadata.uid} if metadata.uid else {"name": metadata.name}
