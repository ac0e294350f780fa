"""The built-in variables of nginx, and their expansion in configuration values."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import parse_qsl

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime.admin_protocol import addresses
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.runtime.origin import time_local

_VARIABLE = re.compile(r"\$\{(\w+)\}|\$(\d|\w+)")
KNOWN = frozenset(
    "args body_bytes_sent bytes_sent connection connection_requests content_length content_type document_root "
    "document_uri host hostname https is_args limit_rate msec nginx_version pid pipe proxy_add_x_forwarded_for "
    "proxy_host proxy_port query_string realpath_root remote_addr remote_port remote_user request request_body "
    "request_completion request_filename request_id request_length request_method request_time request_uri scheme "
    "server_addr server_name server_port server_protocol ssl_cipher ssl_protocol status time_iso8601 time_local "
    "upstream_addr upstream_cache_status upstream_connect_time upstream_header_time upstream_response_time "
    "upstream_status uri binary_remote_addr ssl_client_verify ssl_client_s_dn upstream_response_length "
    "invalid_referer slice_range gzip_ratio realip_remote_addr realip_remote_port fastcgi_script_name "
    "fastcgi_path_info connection_time proxy_protocol_addr proxy_protocol_port proxy_protocol_server_addr "
    "proxy_protocol_server_port tcpinfo_rtt tcpinfo_rttvar tcpinfo_snd_cwnd tcpinfo_rcv_space http2 http3 uid_got "
    "uid_set uid_reset secure_link secure_link_expires date_gmt date_local memcached_key limit_req_status "
    "limit_conn_status upstream_bytes_received upstream_bytes_sent upstream_queue_time modern_browser "
    "ancient_browser msie connections_active connections_reading connections_writing connections_waiting".split()
)
_FAMILIES = (
    "http_", "arg_", "cookie_", "sent_http_", "sent_trailer_", "upstream_http_", "upstream_trailer_",
    "upstream_cookie_", "ssl_", "jwt_", "geoip_",
)  # fmt: skip


def unknown(text: str, defined: frozenset[str]) -> str:
    """Return the name of the first undefined nginx variable in a string, or ""."""
    for found in _VARIABLE.finditer(text):
        name = (found[1] or found[2]).lower()
        if not (name in KNOWN or name in defined or name.isdigit() or name.startswith(_FAMILIES)):
            return name
    return ""


def values(request: HTTPRequest, site: Site, uri: str, version: str) -> dict[str, Any]:
    """Return the initial values of nginx's variables for a request. Directives add others later."""
    _, mark, query = request.path.partition("?")
    protocol = "HTTP/1.0" if request.version == "1.0" else "HTTP/1.1"
    forwarded = request.header("X-Forwarded-For")
    return {
        "args": query, "query_string": query, "is_args": "?" if mark and query else "", "uri": uri, "document_uri": uri,
        "host": (request.header("Host").partition(":")[0] or request.host).lower(), "hostname": site.hostname,
        "https": "on" if request.tls else "",
        "msec": f"{site.wall / SECOND:.3f}",
        "nginx_version": version, "pid": "29", "remote_addr": request.client, "remote_port": str(request.client_port),
        "remote_user": request.login.partition(":")[0],
        "proxy_add_x_forwarded_for": f"{forwarded}, {request.client}" if forwarded else request.client,
        "request": f"{request.method} {request.path} {protocol}", "request_body": request.body,
        "request_length": "75", "ssl_protocol": f"TLSv{request.newest_tls}" if request.tls else "",
        "request_method": request.method, "request_time": "0.000", "request_uri": request.path, "connection": "1",
        "scheme": "https" if request.tls else "http", "server_addr": next(iter(sorted(addresses(site))), "127.0.0.1"),
        "server_protocol": protocol,
        "server_port": str(request.port), "time_local": time_local(site.wall),
        "time_iso8601": rfc3339(site.wall)[:19] + "+00:00",
        "content_length": str(len(request.body)) if request.body else "",
        "content_type": request.header("Content-Type"),
        "request_id": f"{site.wall:032x}", "server_name": "",
    }  # fmt: skip


def expand(text: str, known: Mapping[str, Any], request: HTTPRequest, written: Callable[[str], str] = str) -> str:
    """Expand the nginx variables in a string, passing each value through `written`."""

    def value(name: str) -> str:
        name = name if name in known else name.lower()
        if name in known:
            return str(known[name])
        if name.startswith("http_"):
            special = {"http_host": _host(request), "http_user_agent": request.header("User-Agent")}
            return special.get(name) or request.header(name[5:].replace("_", "-"))
        if name.startswith("arg_"):
            return dict(parse_qsl(request.path.partition("?")[2], keep_blank_values=True)).get(name[4:], "")
        if name.startswith("cookie_"):
            found_one = re.search(rf"(?:^|; ){re.escape(name[7:])}=([^;]*)", request.header("Cookie"))
            return found_one[1] if found_one else ""
        return ""

    return _VARIABLE.sub(lambda found: written(value(found[1] or found[2])), text) if "$" in text else text


def _host(request: HTTPRequest) -> str:
    given = request.header("Host")
    usual = 443 if request.tls else 80
    return given or (request.host if request.port == usual else f"{request.host}:{request.port}")
