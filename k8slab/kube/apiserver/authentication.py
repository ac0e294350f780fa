"""Authentication of bearer tokens (static, bootstrap and service account) and client certificates.

Follows `pkg/kubeapiserver/authenticator` and `apiserver/pkg/authentication/request` (bearertoken, x509).
"""

from __future__ import annotations

import hashlib
from functools import lru_cache
from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.request import UserInfo
from k8slab.kube.apiserver.impersonation import AUTHENTICATED
from k8slab.kube.apiserver.tokens import AUDIENCE, TokenError

with lazy_imports(globals()):
    import csv

    from k8slab.base.pki.certificate_checks import credential_id, holder
    from k8slab.kube.apiserver.bootstraptokens import bootstrap_user
    from k8slab.kube.apiserver.tokens import Authenticated, authenticated

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings
    from k8slab.kube.apiserver.tokens.lazy_token import LaterToken

AUDIENCES = (AUDIENCE,)
CREDENTIAL_ID = "authentication.kubernetes.io/credential-id"
INVALID = "invalid bearer token"
COLUMNS = 3
"""Minimum number of columns in a line of the static token file."""


class BearerTokens:
    """Authenticator for all the bearer tokens that the API server accepts."""

    def __init__(self, server: Surroundings) -> None:
        self.server = server
        self._known: dict[bytes, UserInfo] = {}
        self.file = ""
        """The contents of `--token-auth-file`: CSV lines of token, user, UID and groups."""

    def add(self, token: str, user: UserInfo) -> None:
        """Add a static token for a user (`--token-auth-file`)."""
        self._known[_digest(token)] = user

    def remove(self, token: str) -> None:
        """Remove a static token."""
        self._known.pop(_digest(token), None)

    def forget(self) -> None:
        """Remove all tokens that were added with `add`."""
        self._known.clear()

    def authenticate(self, token: str, audiences: tuple[str, ...] = ()) -> Authenticated:
        """Authenticate a bearer token, and return its user and audiences.

        Args:
            token: the bearer token.
            audiences: the accepted audiences (empty: this API server).

        Raises TokenError with the API server's message.
        """
        user = self._known.get(_digest(token)) or holders(self.file).get(token) or bootstrap_user(self.server, token)
        if user is not None:
            # Static and bootstrap tokens have no audiences, so they are valid for the API server's own.
            return Authenticated(user=user, audiences=AUDIENCES)
        try:
            return authenticated(self.server, token, AUDIENCES, audiences)
        except TokenError as error:
            raise TokenError(f"[{INVALID}, {error}]" if str(error) else INVALID) from None

    def holder(self, token: str | LaterToken) -> UserInfo:
        """Return the user of the token in a Pod's file. Raises TokenError."""
        if isinstance(token, str):
            return self.authenticate(token.strip()).user
        return authenticated(self.server, token, AUDIENCES).user


def listed(text: str) -> list[list[str]]:
    """Parse the non-empty lines of a static token file into columns: token, user, UID and groups."""
    return [row for row in csv.reader(text.splitlines()) if row]


@lru_cache(maxsize=8)
def holders(text: str) -> dict[str, UserInfo]:
    """Map each token in a static token file to its user. For a repeated token, the last line wins.

    >>> holders('s3cret,visitor,7,"admins,qa"')["s3cret"].groups
    ('admins', 'qa', 'system:authenticated')
    """
    found = {}
    for token, name, uid, *rest in (row for row in listed(text) if len(row) >= COLUMNS):
        groups = [each.strip() for each in rest[0].split(",")] if rest else []
        found[token] = UserInfo(name=name.strip(), uid=uid.strip(), groups=(*filter(None, groups), AUTHENTICATED))
    return found


def certified(certificate: bytes) -> UserInfo:
    """Return the user of a client certificate (DER), without verifying the signature.

    Raise ValueError if it is malformed.
    """
    name, groups = holder(certificate)
    return UserInfo(name=name, groups=(*groups, AUTHENTICATED), extra=credential(certificate))


def credential(certificate: bytes) -> dict[str, tuple[str, ...]]:
    """Return the user's `extra` field, which holds the credential ID of the client certificate."""
    return {CREDENTIAL_ID: (credential_id(certificate),)}


def _digest(token: str) -> bytes:
    return hashlib.sha256(token.encode()).digest()
