"""Limits on concurrent requests (`apiserver/pkg/server/filters/maxinflight.go`).

Short requests are counted as read-only or mutating. Watches and other long-running requests share one count, because
each holds memory and a connection. Excess requests are rejected immediately with 429 and Retry-After, so that clients
retry. As in the real server, short requests from `system:masters` are never rejected, so that an administrator can fix
problems.
"""

from __future__ import annotations

from msgspec import Struct

RETRY_AFTER = "1"
MASTERS = "system:masters"
TOO_MANY = b"Too many requests, please try again later.\n"


class TooManyRequests(Exception):
    """The error 429 for an overloaded server. The response is plain text, as in `filters/maxinflight.go`."""


class Limits(Struct, frozen=True):
    """The maximum numbers of concurrent requests. 0 means no limit.

    Attributes:
        readonly, mutating: requests (`--max-requests-inflight`, `--max-mutating-requests-inflight`).
        long: watches, followed logs and sessions.
    """

    readonly: int = 400
    mutating: int = 200
    long: int = 2_000


DEFAULT_LIMITS = Limits()


class Gatekeeper:
    """A counter of in-flight requests that enforces the limits."""

    def __init__(self, limits: Limits) -> None:
        self.limits = limits
        self.under_way = {"readOnly": 0, "mutating": 0, "long": 0}
        self._most = {"readOnly": limits.readonly, "mutating": limits.mutating, "long": limits.long}

    def enter(self, kind: str, groups: tuple[str, ...]) -> None:
        """Count a request as in flight, or raise TooManyRequests if its kind is at the limit.

        `kind` is "readonly", "mutating" or "long". Call `leave` afterwards.
        """
        most = self._most[kind]
        if most and self.under_way[kind] >= most and (kind == "long" or MASTERS not in groups):
            raise TooManyRequests
        self.under_way[kind] += 1

    def leave(self, kind: str) -> None:
        """Release the slot of a finished request."""
        self.under_way[kind] -= 1
