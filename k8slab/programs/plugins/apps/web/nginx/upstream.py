"""Proxying to upstream servers in nginx: `proxy_pass`, `fastcgi_pass` and similar directives."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.web.nginx import balancing, cache, content
from k8slab.programs.plugins.apps.web.nginx.filters import Finished, seconds
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import EMPTY, MAX_HOPS, NO_ANSWER, REFUSED, Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.configuration import Entry
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange

GATEWAYS = ("fastcgi_pass", "uwsgi_pass", "scgi_pass", "grpc_pass")
CONNECTING, READING = "while connecting to upstream", "while reading response header from upstream"
SOCKET = ("127.0.0.1", ":", "9000")
"""The address used in place of a Unix socket in a volume, which another container of the Pod serves."""


def pass_on(exchange: Exchange) -> None:
    """Proxy a request if its location has `proxy_pass` or a similar directive. Raises Finished."""
    _to_gateway(exchange)
    found = next(
        (block for block in reversed(exchange.chain) if block.all("proxy_pass") or block.name == "location"), None
    )
    if found is None or not found.all("proxy_pass"):
        return  # nested locations do not inherit proxy_pass
    target = exchange.text(found.get("proxy_pass"))
    parts = re.match(r"(https?)://([^/:]+)(?::(\d+))?(/.*)?$", target)
    if not parts:
        exchange.complain(f'invalid URL prefix in "{target}"')
        raise Finished(500)
    path = _path(exchange, found.args[-1], parts[4], "$" in found.get("proxy_pass"))
    port = int(parts[3] or (443 if parts[1] == "https" else 80))
    if kept := cache.remembered(exchange, target):
        raise Finished(kept[0], kept[1], tuple(kept[2]))
    named = f"{parts[2]}:{port}" if parts[3] and port != 80 else parts[2]
    exchange.known.update(proxy_host=named, proxy_port=port)
    request = exchange.request
    method, version = exchange.value("proxy_method", request.method), exchange.value("proxy_http_version", "1.0")
    onward = HTTPRequest(
        path, method, _headers(exchange, named), request.body, tls=parts[1] == "https", version=version
    )
    answer = _ask(exchange, parts[2], port, onward, f"{parts[1]}://{{}}")
    pages = {word for entry in exchange.settings("error_page") for word in entry.args[:-1]}
    if str(answer.status) in pages and exchange.value("proxy_intercept_errors") == "on":
        raise Finished(answer.status)
    headers = _passed(exchange, answer, found, target)
    cache.remember(exchange, target, answer.status, answer.body, headers)
    raise Finished(answer.status, answer.body, tuple(headers))


def stream(exchange: Exchange) -> Answer:
    """Proxy a connection in a `stream` block to an upstream server, and return the response."""
    host, _, port = exchange.value("proxy_pass").partition(":")
    request, answer = exchange.request, Answer(EMPTY)
    for peer in balancing.in_turn(
        exchange, host, balancing.peers(exchange, host, int(port) if port.isdecimal() else 0)
    ):
        answer = _sent(exchange, peer, request)
        if answer.status not in (REFUSED, NO_ANSWER):
            return answer._replace(log=(), files=(), exits=None)
    return Answer(EMPTY if answer.status == REFUSED else answer.status)


def _to_gateway(exchange: Exchange) -> None:
    """Proxy a request over FastCGI, uWSGI, SCGI or gRPC, if its location says to. Raises Finished."""
    block = exchange.chain[-1]
    kind = next((name for name in GATEWAYS if block.all(name)), "")
    if not kind:
        return
    target = exchange.text(block.get(kind)).rpartition("://")[2]
    host, _, port = SOCKET if target.startswith("unix:") else target.partition(":")
    known = exchange.known
    known["document_root"] = exchange.value("root", "/etc/nginx/html")
    known["fastcgi_script_name"] = exchange.uri + (exchange.value("fastcgi_index") if exchange.uri[-1:] == "/" else "")
    content.tried(exchange)
    given = [("HTTP_HOST", exchange.request.header("Host") or exchange.request.host)]
    given += [(each.args[0], exchange.text(each.args[1])) for each in exchange.settings("fastcgi_param")]
    path = exchange.request.path if kind != "grpc_pass" else exchange.uri
    onward = HTTPRequest(path, exchange.request.method, (*_headers(exchange, host), *given), exchange.request.body)
    answer = _ask(exchange, host, int(port) if port.isdecimal() else 80, onward, kind.replace("_pass", "://{}"))
    raise Finished(answer.status, answer.body, tuple(_passed(exchange, answer, block, target)))


def _path(exchange: Exchange, location: str, given: str | None, variable: bool) -> str:
    """Return the upstream request's path. A path in `proxy_pass` replaces the location's prefix."""
    query = f"?{exchange.known['args']}" if exchange.known["args"] else ""
    if given is None:
        changed = exchange.uri != exchange.known["document_uri"]
        return exchange.uri + query if changed else exchange.request.path
    if variable:
        return given
    return given + exchange.uri[len(location) :] + query


def _ask(exchange: Exchange, host: str, port: int, request: HTTPRequest, place: str) -> Answer:
    """Try the upstream servers in order, and return the first response.

    `place` is the template for a server's URL. Raises Finished.
    """
    known, status = balancing.peers(exchange, host, port), 502
    ready, path = balancing.in_turn(exchange, host, known), request.path * place.startswith("http")
    if not known and exchange.setting("resolver") is None:
        exchange.complain(f"no resolver defined to resolve {host}")
    elif not known:
        exchange.complain(f"{host} could not be resolved (3: Host not found)")
    elif not ready:
        exchange.complain(f"no live upstreams {CONNECTING}", f'upstream: "{place.format(host)}{path}", ')
    if exchange.request.unheard:
        request = request._replace(upstreams=balancing.shares(exchange, host, ready))
    for peer in ready:
        answer, tried = _sent(exchange, peer, request._replace(host=peer.name)), f"{peer.address}:{peer.port}"
        status, why = _awaited(exchange, answer, request.tls)
        for name, value in (("upstream_addr", tried), ("upstream_status", status)):
            exchange.known[name] = ", ".join(filter(None, (exchange.known.get(name), str(value))))
        exchange.known["upstream_response_time"] = exchange.known["request_time"] = f"{exchange.took / SECOND:.3f}"
        again = any(f"http_{status}" in entry.args for entry in exchange.settings("proxy_next_upstream"))
        if not why and again and peer is not ready[-1]:
            continue
        if not why:
            return answer
        where = f'upstream: "{place.format(tried)}{path}", '
        exchange.complain(why, where)
        if len(known) > 1:
            exchange.complain(f"upstream server temporarily disabled {why[why.index('while ') :]}", where, "warn")
            balancing.failed(exchange, peer)
    raise Finished(status)


def _sent(exchange: Exchange, peer: balancing.Peer, request: HTTPRequest) -> Answer:
    ask, hops = exchange.site.ask, exchange.request.hops
    if ask is None or hops >= MAX_HOPS:
        return Answer(NO_ANSWER)
    return Answer(*ask(queries.Exchange(peer.address, peer.port, request._replace(port=peer.port, hops=hops + 1))))


def _awaited(exchange: Exchange, answer: Answer, tls: bool) -> tuple[int, str]:
    """Wait for an upstream response, and return (status, error message).

    On a timeout or failure, the status is nginx's own.
    """
    silent = answer.status == NO_ANSWER
    patience = seconds(exchange.value("proxy_connect_timeout" if silent else "proxy_read_timeout", "60")) * SECOND
    if silent or answer.took > patience:
        exchange.took += patience
        return 504, f"upstream timed out (110: Connection timed out) {CONNECTING if silent else READING}"
    exchange.took += answer.took
    if answer.status > 0:
        return answer.status, ""
    if answer.status == REFUSED and answer.exits is None:
        return 502, f"connect() failed (111: Connection refused) {CONNECTING}"
    if tls:
        reason = "error:0A00010B:SSL routines::wrong version number"
        return 502, f"SSL_do_handshake() failed (SSL: {reason}) while SSL handshaking to upstream"
    return 502, f"upstream prematurely closed connection {READING}"


def _headers(exchange: Exchange, host: str) -> tuple[tuple[str, str], ...]:
    sent = {"Host": host, "Connection": "close"}
    own = ("host", "connection", "upgrade", *(each.args[0].lower() for each in exchange.settings("proxy_set_header")))
    underscores = exchange.value("underscores_in_headers") == "on"
    kept = {name: value for name, value in exchange.request.headers if name.lower() not in own}
    kept = {name: value for name, value in kept.items() if underscores or "_" not in name}
    sent.update((entry.args[0], exchange.text(entry.args[1])) for entry in exchange.settings("proxy_set_header"))
    return tuple((name, value) for name, value in {**kept, **sent}.items() if value)


def _passed(exchange: Exchange, answer: Answer, block: Entry, target: str) -> list[tuple[str, str]]:
    """Return the upstream response's headers that nginx forwards to the client."""
    hidden = {entry.args[0].lower() for entry in exchange.settings("proxy_hide_header")}
    hidden |= {"server", "date"}
    if exchange.request.method != "HEAD":  # a HEAD response has no body from which to recompute the length
        hidden.add("content-length")
    kept = [(name, value) for name, value in answer.headers if name.lower() not in hidden]
    return [(name, _led(exchange, value, block, target) if name == "Location" else value) for name, value in kept]


def _led(exchange: Exchange, value: str, block: Entry, target: str) -> str:
    """Return an upstream's Location header, rewritten according to `proxy_redirect`."""
    rules = exchange.settings("proxy_redirect")
    for args in [entry.args for entry in rules] or [("default",)]:
        if args[0] == "off":
            break
        own = re.fullmatch(r"https?://[^/]+(/.*)?", target)
        plain = block.name == "location" and block.args[0] not in ("~", "~*")
        usual = (target, block.args[-1]) if own and own[1] and plain else (target.rstrip("/") + "/", "/")
        old, new = (exchange.text(word) for word in (args if len(args) > 1 else usual))
        if value.startswith(old):
            return new + value[len(old) :]
    return value
