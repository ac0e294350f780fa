"""The token issuer: its signing key, and the discovery documents for verifying its tokens.

Tokens are JSON Web Tokens (RFC 7519) signed with RS256, like kube-apiserver's. The key is derived from the lab's seed,
so the same lab gives the same tokens in its history and its replays. Pure-Python RSA is fast enough (about 6 ms per
signature, with a key that needs no prime search), so the core needs no cryptography package. Tokens that are never read
are not signed.

Anyone who knows the seed can derive the key. A server that is reachable over the network therefore sets its own key
(`protect`). From then on that key signs, and a token signed with the seed's key is accepted only if this issuer really
issued it.

Follows `pkg/serviceaccount/jwt.go` and `pkg/serviceaccount/openidmetadata.go`.
"""

from __future__ import annotations

import base64
import hashlib
import json
from typing import TYPE_CHECKING, Any

from k8slab.base.pki import keys, rsa

if TYPE_CHECKING:
    from k8slab.base.sim.seed import Streams

ISSUER = AUDIENCE = "https://kubernetes.default.svc.cluster.local"
LEGACY_ISSUER = "kubernetes/serviceaccount"
"""The issuer of legacy tokens, which are stored in Secrets."""
CONFIGURATION_PATH, JWKS_PATH = "/.well-known/openid-configuration", "/openid/v1/jwks"
BAD_SIGNATURE = "go-jose/go-jose: error in cryptographic primitive"


class TokenError(Exception):
    """Raised for an invalid token, with the server's message.

    The message is empty if the token is not a service account token at all.
    """


class Issuer:
    """Issuer that signs and verifies service account tokens."""

    def __init__(self, streams: Streams) -> None:
        self._seed = streams.secret("service-account-key")
        self._own: rsa.PrivateKey | None = None
        self._kept: rsa.PrivateKey | None = None
        self._issued: dict[str, None] = {}

    @property
    def key(self) -> rsa.PrivateKey:
        """The current signing key."""
        return self._own or self.seeds

    @property
    def seeds(self) -> rsa.PrivateKey:
        """The key derived from the seed by the k8slab release that created the cluster."""
        return self._kept or rsa.ready(self._seed)

    def protect(self, key: rsa.PrivateKey) -> None:
        """Switch to a signing key that cannot be derived from the seed."""
        self._own = key

    def resume(self, key: rsa.PrivateKey, issued: list[str]) -> None:
        """Restore a saved cluster's seed key and the digests of the tokens that it signed."""
        self._kept = key
        self._issued |= dict.fromkeys(issued)

    def sign(self, claims: dict[str, Any]) -> str:
        """Sign the claims and return a compact JWT."""
        key = self.key
        head = f"{_encoded({'alg': 'RS256', 'kid': key_id(key.public)})}.{_encoded(claims)}"
        token = f"{head}.{_base64(rsa.sign(key, head.encode()))}"
        if self._own is None:
            self._issued[_digest(token)] = None
        return token

    def claims(self, token: str) -> dict[str, Any]:
        """Verify a token and return its claims. Raise TokenError if this issuer did not sign it."""
        parts = token.split(".")
        if len(parts) != 3:
            raise TokenError("")
        try:
            header, claims, signature = _decoded(parts[0]), _decoded(parts[1]), _bytes(parts[2])
        except (ValueError, RecursionError):
            raise TokenError("") from None
        if not isinstance(claims, dict) or claims.get("iss") not in (ISSUER, LEGACY_ISSUER):
            raise TokenError("")
        if not isinstance(header, dict) or header.get("alg") != "RS256":
            raise TokenError("")
        self._check(token, header.get("kid"), f"{parts[0]}.{parts[1]}".encode(), signature)
        return claims

    def _check(self, token: str, kid: Any, signed: bytes, signature: bytes) -> None:
        for key in self._public_keys():
            if kid not in (None, "", key_id(key)):
                continue
            if not rsa.verify(key, signed, signature):
                raise TokenError(BAD_SIGNATURE)
            is_seeds = self._own is not None and key != self._own.public
            if is_seeds and _digest(token) not in self._issued:
                raise TokenError(BAD_SIGNATURE)
            return
        raise TokenError("invalid signature, no keys found")

    def _public_keys(self) -> list[rsa.PublicKey]:
        own = [] if self._own is None else [self._own.public]
        return [*own, self.seeds.public]

    def jwks(self) -> dict[str, Any]:
        """Return the public keys as `/openid/v1/jwks` publishes them (RFC 7517)."""
        return {"keys": [_jwk(key) for key in self._public_keys()]}

    @staticmethod
    def configuration(address: str) -> dict[str, Any]:
        """Return the OpenID provider metadata for `/.well-known/openid-configuration`.

        Args:
            address: the host and port at which clients reach the server.
        """
        return {
            "issuer": ISSUER,
            "jwks_uri": f"https://{address}{JWKS_PATH}",
            "response_types_supported": ["id_token"],
            "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": ["RS256"],
        }


def key_id(key: rsa.PublicKey) -> str:
    """Return a key's ID (`kid`), which is its digest."""
    return _base64(hashlib.sha256(keys.encode(key)).digest())


def _jwk(key: rsa.PublicKey) -> dict[str, Any]:
    n, e = key.n.to_bytes(key.size, "big"), key.e.to_bytes(3, "big")
    return {"use": "sig", "kty": "RSA", "kid": key_id(key), "alg": "RS256", "n": _base64(n), "e": _base64(e)}


def _digest(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()


def _base64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def _bytes(text: str) -> bytes:
    return base64.b64decode(text + "=" * (-len(text) % 4), altchars=b"-_", validate=True)


def _encoded(data: dict[str, Any]) -> str:
    return _base64(json.dumps(data, separators=(",", ":")).encode())


def _decoded(text: str) -> Any:
    return json.loads(_bytes(text))
