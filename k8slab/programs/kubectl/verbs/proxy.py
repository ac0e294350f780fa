"""kubectl proxy: a port on a node through which programs reach the API server with the user's credentials."""

from __future__ import annotations

import re
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from msgspec.structs import replace as replaced

from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import boolean, integer, text
from k8slab.programs.kubectl.identity import Identity
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer

USUAL, FREE, LAST = 8001, 36001, 65535
HTTP, FORBIDDEN = 80, 403
FILTERS = {
    "accept-hosts": r"^localhost$,^127\.0\.0\.1$,^\[::1\]$",
    "accept-paths": "^.*",
    "reject-methods": "^$",
    "reject-paths": "^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach",
}
"""The flags that filter requests, with their defaults."""
NOT_HERE = ("www", "unix-socket")
NO_PORTS = (
    "a notebook cannot listen on a port: use lab.traffic(...) to send requests to a Service, or lab.serve() to "
    'serve the API. kubectl proxy works on a node: lab.node("control-plane-1").sh("kubectl proxy & sleep 1; '
    'curl localhost:8001/api")'
)


Patterns = tuple[re.Pattern[str], ...]


class Filter(NamedTuple):
    """The request filter, with fields in the order of `FILTERS`. Follows `FilterServer` of kubectl's proxy."""

    hosts: Patterns
    paths: Patterns
    rejected_methods: Patterns
    rejected_paths: Patterns

    def lets(self, method: str, path: str, host: str) -> bool:
        """Return whether a request is allowed."""
        if _match(self.rejected_paths, path) or _match(self.rejected_methods, method):
            return False
        return _match(self.paths, path) and _match(self.hosts, host)


def _match(patterns: Patterns, text: str) -> bool:
    return any(each.search(text) for each in patterns)


def _patterns(text: str) -> Patterns:
    """Compile a flag's comma-separated regular expressions. Raises CommandError for an invalid one."""
    found = []
    for each in text.split(","):
        try:
            found.append(re.compile(each))
        except re.error as error:
            raise CommandError(f"Error compiling re: error parsing regexp: {error}: `{each}`") from None
    return tuple(found)


class Proxy:
    """A proxy that forwards requests to the API server with the credentials of the user who started it.

    Args:
        shell: the shell that runs the proxy and provides network access.
        address: the API server's URL.
        certificate, token: the user's credentials; one of them is empty.
        prefix: the path prefix that is removed before forwarding.
        filter: the request filter, or None to allow all requests.
    """

    def __init__(
        self, shell: Any, address: str, certificate: str, token: str, prefix: str, filter: Filter | None
    ) -> None:
        self.shell, self.address = shell, urlsplit(address)
        self.certificate, self.token = certificate, token
        self.prefix, self.filter = prefix, filter

    @property
    def worker(self) -> Proxy:
        """The handler of the port, which is the proxy itself. For a forwarded port, it is a Pod's worker."""
        return self

    def ask(self, query: queries.PortQuery[Any]) -> Any:
        """Handle a client's connection or request."""
        host, port = self.address.hostname, self.address.port or 443
        if not isinstance(query, queries.Exchange):
            return self.shell.ask(replaced(query, host=host, port=port))
        request = query.request
        if request.tls or not request.path.startswith(self.prefix):
            return Answer(404, "404 page not found\n")
        path = "/" + request.path[len(self.prefix) :]
        host_here = re.sub(r":\d+$", "", request.header("Host", request.host))
        if self.filter is not None and not self.filter.lets(request.method, path.partition("?")[0], host_here):
            return Answer(FORBIDDEN, "Forbidden\n")
        headers = tuple(pair for pair in request.headers if pair[0].lower() not in ("authorization", "host"))
        if self.token:
            headers += (("Authorization", f"Bearer {self.token}"),)
        asked = request._replace(
            path=path, headers=headers, tls=True, trusts=None, shows=self.certificate, host=host, port=port
        )
        return self.shell.ask(queries.Exchange(host, port, asked))


def run(inv: Any) -> None:
    """Open the port."""
    held = getattr(inv.session, "forwards", None)
    if held is None:
        raise CommandError(NO_PORTS)
    for name in NOT_HERE:
        if inv.flags[name]:
            raise CommandError(f"--{name} is not available in a lab: the proxy serves only the API, on a TCP port")
    port = inv.flags["port"] or FREE
    if not 0 < port <= LAST:
        raise CommandError(f"listen tcp: address {port}: invalid port")
    filters = None if inv.flags["disable-filter"] else Filter(*(_patterns(inv.flags[name]) for name in FILTERS))
    certificate, token = Identity(inv.session, inv.flags, inv.place).shown()
    prefix = "/" + inv.flags["api-prefix"].strip("/")
    proxy = Proxy(inv.session.shell, inv.address, certificate, token, prefix.rstrip("/") + "/", filters)
    inv.print(f"Starting to serve on {inv.flags['address']}:{port}")
    held[port] = (proxy, port)


COMMAND = Command(
    "proxy",
    run,
    (
        integer("port", "p", default=USUAL),
        text("address", default="127.0.0.1"),
        text("api-prefix", default="/"),
        *(text(name, default=usual) for name, usual in FILTERS.items()),
        text("www", "w"),
        text("www-prefix", "P"),
        text("unix-socket", "u"),
        text("keepalive"),
        boolean("disable-filter"),
        boolean("append-server-path"),
    ),
)
