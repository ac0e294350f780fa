"""The last request of the user that failed, which the diagnosis repeats. A saved lab does not store it."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.engine.network.network import PING
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, REFUSED, HTTPRequest

if TYPE_CHECKING:
    from k8slab.engine.network.network import Network
    from k8slab.kube.api.core_v1 import Pod

#: The statuses of a connection that was not made.
NOT_CONNECTED = (REFUSED, NO_NAME, NO_ANSWER)


class UserRequest(NamedTuple):
    """A request with all that is needed to send it again.

    Attributes:
        host, port: where the client connects. The `Host` header can name another host.
        message: the method, path, headers and body.
        node: the sending node, or "" for a client outside the cluster or in a Pod.
        pod: the sending Pod, which may no longer exist.
        forward: the Pod and its port, if the request goes through `kubectl port-forward`.
        is_http: whether the response counts. Otherwise only the connection does.
        other_forwards: the other local ports of `kubectl port-forward`, each with its Pod and the Pod's port.
        forwarding_node: a node on which `kubectl port-forward` has this port, although not for this request, or "".
        is_latest: whether no request of the user has worked since this one.
    """

    host: str
    port: int
    message: HTTPRequest
    node: str = ""
    pod: Pod | None = None
    forward: tuple[Pod, int] | None = None
    is_http: bool = True
    other_forwards: tuple[tuple[int, Pod, int], ...] = ()
    is_latest: bool = True
    forwarding_node: str = ""

    @property
    def is_ping(self) -> bool:
        """Whether it is an ICMP echo request, which any host answers that refuses its port."""
        return not self.is_http and self.port == PING

    @property
    def url(self) -> str:
        """The URL, without its query, which can hold a token."""
        if self.is_ping:
            return f"ping {self.host}"
        if not self.is_http:
            return f"tcp://{bracketed(self.host)}:{self.port}"
        scheme, usual = ("https", 443) if self.message.tls else ("http", 80)
        port = "" if self.port == usual else f":{self.port}"
        return f"{scheme}://{bracketed(self.host)}{port}{'' if self.message.route == '/' else self.message.route}"

    @property
    def virtual_host(self) -> str:
        """The host that the `Host` header names."""
        return re.sub(r":\d+$", "", self.message.header("Host") or self.message.host).strip("[]").lower()

    def fails_with(self, status: int) -> bool:
        """Return whether a status, or a special code such as REFUSED, means that the request has failed."""
        if self.is_ping:
            return status in (NO_NAME, NO_ANSWER)
        return not 0 < status < 400 if self.is_http else status in NOT_CONNECTED


def bracketed(host: str) -> str:
    """Return a host as a URL has it, with brackets around an IPv6 address."""
    return f"[{host}]" if ":" in host else host


def note(network: Network, query: queries.Query[Any], result: Any, **sender: Any) -> None:
    """Remember a query of the user's command if it is a request that failed. ``sender`` says where it came from."""
    if isinstance(query, queries.WithEtcFiles):
        query = query.query
    if isinstance(query, queries.Connect):
        sent = UserRequest(query.host, query.port, HTTPRequest(), is_http=False, **sender)
    elif isinstance(query, queries.Exchange) and not query.request.unheard and query.request.transport == "TCP":
        is_http = query.request.protocol == "http"
        message = query.request._replace(connection=None, trusts=None) if is_http else HTTPRequest()
        sent = UserRequest(query.host, query.port, message, is_http=is_http, **sender)
    else:
        return
    if sent.fails_with(result[0]):
        network.failed_request = sent
    elif network.failed_request is not None:
        network.failed_request = network.failed_request._replace(is_latest=False)
