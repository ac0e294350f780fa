"""The redirects that the kubelet follows for HTTP probes and hooks (RedirectChecker in pkg/probe/http)."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple
from urllib.parse import urljoin, urlsplit

from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.numbers_text import quoted

REDIRECTS = (301, 302, 303, 307, 308)
MAX_REQUESTS = 10
DEFAULT_PORTS = {"http": 80, "https": 443}


class Fetched(NamedTuple):
    """The last request of a probe or a hook, and its response.

    Attributes:
        error: the message of Go's HTTP client, or "" if it returns the response.
        requests: the number of requests that were sent.
    """

    url: str
    request: HTTPRequest
    answer: Answer
    error: str = ""
    requests: int = 1


def follow(url: str, request: HTTPRequest, send: Callable[[HTTPRequest], tuple[Answer, str]]) -> Fetched:
    """Send a request, and follow redirects to the same host. `send` returns a response and any connection error."""
    count = 0
    while True:
        count += 1
        # Servers build their redirects from the Host header, so it must have the port.
        authority = () if request.header("Host") else (("Host", url.split("/")[2].partition("?")[0]),)
        last = Fetched(url, request, *send(request._replace(headers=(*authority, *request.headers))), count)
        location = last.answer.header("Location")
        if last.error or last.answer.status not in REDIRECTS or not location:
            return last
        try:
            url = urljoin(url, location)
            target = urlsplit(url)
            port = target.port or DEFAULT_PORTS.get(target.scheme, 0)
        except ValueError:
            return last._replace(error=f"failed to parse Location header {quoted(location)}")
        is_absolute = bool(urlsplit(location).scheme)
        # urljoin gives the current host to a URL such as `http:///login`, but Go leaves the host empty.
        if urlsplit(location if is_absolute else url).hostname != request.host.lower():
            return last
        if count >= MAX_REQUESTS:
            return last._replace(url=location, error=f"stopped after {MAX_REQUESTS} redirects")
        if target.scheme not in DEFAULT_PORTS:
            return last._replace(url=url, error=f"unsupported protocol scheme {quoted(target.scheme)}")
        # Go's client keeps a custom Host header only for a relative redirect.
        headers = tuple(each for each in request.headers if not (is_absolute and each[0].lower() == "host"))
        path = (target.path or "/") + (f"?{target.query}" if target.query else "")
        request = request._replace(path=path, headers=headers, port=port, tls=target.scheme == "https")
