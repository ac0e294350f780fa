"""Lazy tokens, which are signed when read and rotated on the kubelet's schedule.

A kubelet requests a token for each Pod, and again after 80% of its lifetime or after a day
(`pkg/kubelet/token/token_manager.go`). Few of these tokens are ever read, so the current token is computed on demand.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.kube.api.timestamps import parse

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings

DAY = 24 * 3600


class LaterToken:
    """A lazily signed token. `str(token)` returns the token that its holder has now.

    Args:
        server: the API server that signs the token.
        claims: the claims of the first token.
        lifetime: the lifetime in seconds that was reported to the holder.
    """

    __slots__ = ("_claims", "_credential", "_issued", "_server", "_text", "first", "lifetime")

    def __init__(self, server: Surroundings, claims: dict[str, Any], lifetime: int) -> None:
        self._server = server
        self._claims = claims
        self._credential = claims["jti"]
        self._text = ""
        self.first = self._issued = claims["iat"]
        self.lifetime = lifetime

    def claims(self) -> dict[str, Any]:
        """Return the claims of the token that its holder has now, without signing it."""
        issued = self._due()
        if issued != self._issued and (uid := self._account_at(issued)):
            self._claims = self._renewed(issued, uid)
            self._issued, self._text = issued, ""
        return self._claims

    def __str__(self) -> str:
        claims = self.claims()
        if not self._text:
            self._text = self._server.tokens.sign(claims)
        return self._text

    def __len__(self) -> int:
        return len(str(self))

    def encode(self, *args: str) -> bytes:
        """Return the token as bytes, like `str.encode`."""
        return str(self).encode(*args)

    def _due(self) -> int:
        """Return the Unix time, in seconds, at which the current token was requested."""
        period = min(self.lifetime * 4 // 5, DAY)
        now = self._server.clock.unix_us // SECOND
        return self.first + max(0, now - self.first) // period * period

    def _account_at(self, issued: int) -> str:
        """Return the UID of the token's ServiceAccount, which may be a re-created one, or "" if it had none then."""
        about = self._claims["kubernetes.io"]
        account = self._server.peek("serviceaccounts", about["serviceaccount"]["name"], about["namespace"])
        existed = account is not None and parse(account.metadata.creationTimestamp) <= issued * SECOND
        return str(account.metadata.uid) if existed else ""

    def _renewed(self, issued: int, uid: str) -> dict[str, Any]:
        """Return the claims of the token reissued at time ``issued``."""
        claims, shift = self._claims, issued - self._issued
        about = dict(claims["kubernetes.io"])
        about["serviceaccount"] = {**about["serviceaccount"], "uid": uid}
        if "warnafter" in about:
            about["warnafter"] += shift
        times = {name: claims[name] + shift for name in ("exp", "iat", "nbf")}
        # Reads are not journaled, so they must not advance a random stream.
        credential = self._server.streams.named_uid(f"token/{self._credential}/{issued}")
        return {**claims, **times, "jti": credential, "kubernetes.io": about}
