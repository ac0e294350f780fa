"""Authentication of HTTP requests: client certificates, bearer tokens, impersonation and anonymous access.

Follows `apiserver/pkg/authentication`. The cluster's keys derive from its seed, so anyone could forge ServiceAccount
tokens and certificates. The server therefore gives the cluster a separate key for tokens, and accepts only certificates
that the cluster actually issued.
"""

from __future__ import annotations

import datetime
import hashlib
import secrets
from typing import TYPE_CHECKING

from cryptography.hazmat.primitives.asymmetric import rsa

from k8slab.base.pki.rsa import PrivateKey
from k8slab.base.sim.clock import SECOND
from k8slab.engine.serve.certificates import certificate, identity, is_authority, is_for_clients, is_signed_by
from k8slab.errors import ApiError
from k8slab.kube.api.request import ADMIN, ANONYMOUS, UserInfo
from k8slab.kube.apiserver.authentication import credential
from k8slab.kube.apiserver.impersonation import AUTHENTICATED, IMPERSONATE, claimed
from k8slab.kube.apiserver.tokens import TokenError
from k8slab.kube.apiserver.tokens.legacy import note_use

if TYPE_CHECKING:
    from cryptography.x509 import Certificate

    from k8slab.base.pki.x509 import Authority
    from k8slab.engine.serve.exchange import Exchange
    from k8slab.kube.apiserver import APIServer

KEY_BITS = 2048


class Authenticator:
    """The authenticator that identifies the user of a request.

    Args:
        server: the API server, which provides ServiceAccounts, the time and impersonation permissions.
        anonymous: treat requests without credentials as `system:anonymous`, subject to authorization
            (`--anonymous-auth`). If this is off, or if the authorizer allows everything, such requests can read only
            health and version.
        authority: the cluster's CA; only certificates that it has issued are accepted.
        serving: the server's own CA (PEM), whose certificates are accepted.
        key: the key that signs ServiceAccount tokens.
        token: the administrator's bearer token. The key and the token are generated for each server unless given.
    """

    def __init__(
        self,
        server: APIServer,
        anonymous: bool = False,
        authority: Authority | None = None,
        key: PrivateKey | None = None,
        token: str = "",
        serving: str = "",
    ) -> None:
        self.server = server
        self._authority, self._serving = authority, serving
        self._anonymous = anonymous
        self.token = token or secrets.token_urlsafe(32)
        self._added = [self.token]
        server.bearer_tokens.add(self.token, ADMIN)
        server.tokens.protect(key or new_key())

    @property
    def anonymous(self) -> bool:
        """True if requests without credentials reach the authorizer."""
        return self._anonymous and not self.server.authorizer.allows_everything

    def add_token(self, token: str, user: UserInfo) -> None:
        """Register a bearer token for a user."""
        self._added.append(token)
        self.server.bearer_tokens.add(token, user)

    def close(self) -> None:
        """Revoke the server's tokens at shutdown."""
        for token in self._added:
            self.server.bearer_tokens.remove(token)

    def reads_cluster(self, exchange: Exchange) -> bool:
        """Return whether verifying the request's bearer token needs to read objects from the cluster.

        ServiceAccount tokens and bootstrap tokens do.
        """
        token = exchange.header("authorization").partition(" ")[2].strip().encode(errors="replace")
        return bool(token) and not any(secrets.compare_digest(token, known.encode()) for known in self._added)

    def authenticate(self, exchange: Exchange) -> UserInfo:
        """Return the request's user, or ANONYMOUS without credentials. Raises ApiError (401) for invalid credentials.

        The user to impersonate is stored in `exchange.impersonate`. Any write that the use of the credential requires
        is stored in `exchange.follow_up`.
        """
        user = self._credential(exchange)
        exchange.impersonate = claimed(exchange.headers(IMPERSONATE))
        if exchange.impersonate is not None and user.name == ANONYMOUS.name and not self.anonymous:
            raise unauthorized()
        return user

    def _credential(self, exchange: Exchange) -> UserInfo:
        if exchange.certificate:
            return self._of_certificate(exchange.certificate)
        scheme, _, token = exchange.header("authorization").partition(" ")
        if scheme.lower() != "bearer" or not token.strip():
            return ANONYMOUS
        try:
            found = self.server.bearer_tokens.authenticate(token.strip())
        except TokenError:
            raise unauthorized() from None
        exchange.follow_up = note_use(self.server, found.secret)
        return found.user

    def _of_certificate(self, der: bytes) -> UserInfo:
        """Return the user of a certificate whose chain TLS has verified. Raises ApiError (401)."""
        digest = hashlib.sha256(der).hexdigest()
        try:
            found = certificate(der)
            now = self._now(found, digest)
            is_valid = now is not None and found.not_valid_before_utc <= now <= found.not_valid_after_utc
            name, groups = identity(found) if is_valid and is_for_clients(found) else ("", ())
        except ValueError:  # TLS accepts some certificates that cannot be fully parsed
            raise unauthorized() from None
        if not name:
            raise unauthorized()
        return UserInfo(name=name, groups=(*groups, AUTHENTICATED), extra=credential(der))

    def _now(self, found: Certificate, digest: str) -> datetime.datetime | None:
        """Return the current time by which to check a certificate's validity period.

        The time comes from the clock of the CA that issued it directly. Return None if no trusted CA did.

        TLS trusts the cluster's CA, whose key derives from the seed, so a valid chain to that CA proves nothing.
        """
        if self._serving and is_signed_by(found, self._serving):
            return datetime.datetime.now(datetime.UTC)
        authority = self._authority
        if authority is None or digest not in authority.issued or is_authority(found):
            return None
        if not is_signed_by(found, authority.certificate):
            return None
        return datetime.datetime.fromtimestamp(self.server.clock.unix_us // SECOND, datetime.UTC)


def unauthorized() -> ApiError:
    """Return the error 401 Unauthorized."""
    return ApiError(401, "Unauthorized", "Unauthorized")


def new_key() -> PrivateKey:
    """Generate a random signing key for tokens, independent of any seed."""
    numbers = rsa.generate_private_key(public_exponent=65537, key_size=KEY_BITS).private_numbers()
    return PrivateKey(numbers.p, numbers.q)
