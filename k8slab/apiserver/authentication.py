"""Whose a credential is: a bearer token, of an administrator's or a service account's, or a client certificate.

Follows `pkg/kubeapiserver/authenticator` and `apiserver/pkg/authentication/request` (bearertoken, x509).
"""

from __future__ import annotations

import hashlib
from functools import lru_cache
from typing import TYPE_CHECKING

from k8slab.api.request import UserInfo
from k8slab.apiserver.impersonation import AUTHENTICATED
from k8slab.apiserver.tokens import AUDIENCE, TokenError
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    import csv

    from k8slab.apiserver.bootstraptokens import bootstrap_user
    from k8slab.apiserver.tokens import Authenticated, authenticated
    from k8slab.pki.holder import credential_id, holder

if TYPE_CHECKING:
    from k8slab.apiserver.surroundings import Surroundings

AUDIENCES = (AUDIENCE,)
CREDENTIAL_ID = "authentication.kubernetes.io/credential-id"
INVALID = "invalid bearer token"
COLUMNS = 3
"""What a line of a file of tokens has at least."""


class BearerTokens:
    """Knows all bearer tokens that the server believes."""

    def __init__(self, server: Surroundings) -> None:
        self.server = server
        self._known: dict[bytes, UserInfo] = {}
        self.file = ""
        """What the file of `--token-auth-file` says: lines of a token, its user, the user's ID and groups."""

    def add(self, token: str, user: UserInfo) -> None:
        """Accept a token as proof of being a user (`--token-auth-file`)."""
        self._known[_digest(token)] = user

    def remove(self, token: str) -> None:
        """Accept it no more."""
        self._known.pop(_digest(token), None)

    def forget(self) -> None:
        """Accept none of those that were added."""
        self._known.clear()

    def authenticate(self, token: str, audiences: tuple[str, ...] = ()) -> Authenticated:
        """Whose it is.

        Args:
            token: the token.
            audiences: who wants to believe it (empty: this server).

        Raises TokenError with the server's words.
        """
        user = self._known.get(_digest(token)) or holders(self.file).get(token) or bootstrap_user(self.server, token)
        if user is not None:
            # Such tokens say nothing of audiences: they are good for the server's own.
            return Authenticated(user=user, audiences=AUDIENCES)
        try:
            return authenticated(self.server, token, AUDIENCES, audiences)
        except TokenError as error:
            raise TokenError(f"[{INVALID}, {error}]" if str(error) else INVALID) from None


def listed(text: str) -> list[list[str]]:
    """The lines of a file of tokens that say anything, as columns: token, user, the user's ID and groups."""
    return [row for row in csv.reader(text.splitlines()) if row]


@lru_cache(maxsize=8)
def holders(text: str) -> dict[str, UserInfo]:
    """Whose tokens a file lists; of several lines with a token the last one counts.

    >>> holders('s3cret,visitor,7,"admins,qa"')["s3cret"].groups
    ('admins', 'qa', 'system:authenticated')
    """
    found = {}
    for token, name, uid, *rest in (row for row in listed(text) if len(row) >= COLUMNS):
        groups = [each.strip() for each in rest[0].split(",")] if rest else []
        found[token] = UserInfo(name=name.strip(), uid=uid.strip(), groups=(*filter(None, groups), AUTHENTICATED))
    return found


def certified(certificate: bytes) -> UserInfo:
    """The user whom a client certificate (DER) names; who signed it is not looked at. Raises ValueError."""
    name, groups = holder(certificate)
    return UserInfo(name=name, groups=(*groups, AUTHENTICATED), extra=credential(certificate))


def credential(certificate: bytes) -> dict[str, tuple[str, ...]]:
    """What the server notes of a user besides: by which client certificate it knows them."""
    return {CREDENTIAL_ID: (credential_id(certificate),)}


def _digest(token: str) -> bytes:
    return hashlib.sha256(token.encode()).digest()
