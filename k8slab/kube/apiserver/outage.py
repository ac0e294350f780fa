"""API server outages as clients see them: open connections close, and new ones are refused."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.errors import ApiError, connection_refused
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.bootstrap import SECURE_PORT

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings


def refusal(server: Surroundings) -> ApiError:
    """Return the error that a client gets while the server is down."""
    if server.trouble is not None:
        return server.trouble
    return connection_refused(f"{server.entrance}:{SECURE_PORT}")


def refused(server: Surroundings) -> Response:
    """Return the response to a request while the server is down: connection refused."""
    error = refusal(server)
    return Response(error.code, error.status())


def hang_up(server: Surroundings) -> None:
    """Close all watches and stop all lazy renewals, as when the server process exits."""
    status = refusal(server).status()
    for broadcaster in server.broadcasters.values():
        broadcaster.hang_up(status)
    interrupt(server)


def interrupt(server: Surroundings) -> None:
    """Stop all lazy renewals, because their next write would fail."""
    for renewal in server.store.renewals():
        server.store.rest(renewal)
        if renewal.on_break is not None:
            renewal.on_break()
