"""The redirects that the kubelet follows for HTTP probes and hooks (RedirectChecker in pkg/probe/http)."""

from __future__ import annotations

from typing import NamedTuple
from urllib.parse import urljoin, urlsplit

from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.numbers_text import quoted

REDIRECTS = (301, 302, 303, 307, 308)
MAX_REQUESTS = 10
DEFAULT_PORTS = {"http": 80, "https": 443}


class Redirect(NamedTuple):
    """The next URL and request, or the error with which Go's HTTP client stops at that URL."""

    url: str
    request: HTTPRequest
    error: str = ""


def redirect_of(url: str, request: HTTPRequest, answer: Answer, sent: int) -> Redirect | None:
    """Return where a response leads after `sent` requests, or None if it is no redirect to the same host."""
    location = answer.header("Location")
    if answer.status not in REDIRECTS or not location:
        return None
    try:
        next_url = urljoin(url, location)
        target = urlsplit(next_url)
        port = target.port or DEFAULT_PORTS.get(target.scheme, 0)
    except ValueError:
        return Redirect(url, request, f"failed to parse Location header {quoted(location)}")
    is_absolute = bool(urlsplit(location).scheme)
    # urljoin gives the current host to a URL such as `http:///login`, but Go leaves the host empty.
    if urlsplit(location if is_absolute else next_url).hostname != request.host.lower():
        return None
    if sent >= MAX_REQUESTS:
        return Redirect(location, request, f"stopped after {MAX_REQUESTS} redirects")
    if target.scheme not in DEFAULT_PORTS:
        return Redirect(next_url, request, f"unsupported protocol scheme {quoted(target.scheme)}")
    # Go's client keeps a custom Host header only for a relative redirect.
    headers = tuple(each for each in request.headers if not (is_absolute and each[0].lower() == "host"))
    path = (target.path or "/") + (f"?{target.query}" if target.query else "")
    return Redirect(next_url, request._replace(path=path, headers=headers, port=port, tls=target.scheme == "https"))
