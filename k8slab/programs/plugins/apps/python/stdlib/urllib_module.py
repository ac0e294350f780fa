"""HTTP modules for scripts: `urllib.request`, `http.client` and `http.server`."""

from __future__ import annotations

import io
import urllib.parse
from collections.abc import Callable
from email.message import Message
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.python.stdlib import socket_module
from k8slab.programs.plugins.apps.python.stdlib.http_server import Files, Handler, Server
from k8slab.programs.plugins.apps.python.stdlib.socket_module import failure
from k8slab.programs.plugins.apps.python.values import Module, Walked, private_class
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import EMPTY, Answer, HTTPRequest, responses
from k8slab.programs.runtime.http_wire import headers_of

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

MOVED = (301, 302, 303, 307, 308)


class URLError(OSError):
    """`urllib.error.URLError`, raised when a request fails."""

    @property
    def reason(self) -> Any:
        """The cause of the error."""
        return self.args[0]

    def __str__(self) -> str:
        return f"<urlopen error {self.args[0]}>"


class RemoteDisconnected(ConnectionResetError):
    """`http.client.RemoteDisconnected`, raised when the server closes without a response."""


class Response(io.BytesIO):
    """The HTTP response that `urlopen` returns."""

    ATTRIBUTES = frozenset("status code reason msg headers url getcode getheader getheaders info geturl".split())

    def __init__(self, answer: Answer, url: str, wall: int) -> None:
        super().__init__(answer.body.encode("utf-8", "surrogateescape"))
        self.status = self.code = answer.status
        self.reason, self.url, self.headers = responses.get(answer.status, ""), url, Message()
        self.msg = self.reason
        for name, value in headers_of(answer, wall):
            self.headers[name] = value

    def getcode(self) -> int:
        """Return the HTTP status code."""
        return self.status

    def info(self) -> Message:
        """Return the response headers."""
        return self.headers

    def geturl(self) -> str:
        """Return the URL of the response."""
        return self.url

    def getheader(self, name: str, default: Any = None) -> Any:
        """Return a header's value, or the default."""
        return self.headers.get(name, default)

    def getheaders(self) -> list[tuple[str, str]]:
        """Return all headers as name-value pairs."""
        return self.headers.items()


class HTTPError(URLError):
    """`urllib.error.HTTPError`, raised for an error status code."""

    ATTRIBUTES = frozenset(("code", "reason", "read", "headers", "url", "status"))

    def __init__(self, found: Response) -> None:
        super().__init__(found.reason)
        self.found, self.code, self.status = found, found.status, found.status
        self.headers, self.url = found.headers, found.url

    def getcode(self) -> int:
        """Return the HTTP status code."""
        return self.code

    def read(self, size: int = -1) -> bytes:
        """Read the response body."""
        return self.found.read(size)

    def __str__(self) -> str:
        return f"HTTP Error {self.code}: {self.reason}"


class Asked:
    """`urllib.request.Request`, a request to pass to `urlopen`."""

    STATIC = ()
    ATTRIBUTES = frozenset(("full_url", "data", "headers", "get_method", "add_header"))

    def __init__(
        self, url: str, data: Any = None, headers: dict[str, Any] | None = None, method: str = "", **more: Any
    ) -> None:
        self.full_url, self.data, self.headers, self.method = url, data, dict(headers or {}), method

    def get_method(self) -> str:
        """Return the HTTP method, which defaults to POST if there is a body and otherwise to GET."""
        return self.method or ("POST" if self.data is not None else "GET")

    def add_header(self, name: str, value: Any) -> None:
        """Add a request header."""
        self.headers[name] = value


def _request(session: Session) -> Module:
    def urlopen(url: Any, data: Any = None, timeout: float | None = None, follow: int = 10, **more: Any) -> Response:
        given = url if isinstance(url, Asked) else Asked(url)
        given.data = given.data if data is None else data
        url, body = given.full_url, given.data or b""
        parts = urllib.parse.urlsplit(url)
        if not parts.scheme:
            raise ValueError(f"unknown url type: {url!r}")
        port = parts.port or (443 if parts.scheme == "https" else 80)
        path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
        if parts.scheme not in ("http", "https"):
            raise URLError(f"unknown url type: {parts.scheme}")
        session.shell.tick()
        host, own = parts.hostname or "", str(session.shell.vars.get("PYTHON_VERSION") or "3.14").split(".")
        agent = f"Python-urllib/{'.'.join(own[:2])}"
        sent = {"content-length": len(body), "content-type": "application/x-www-form-urlencoded"} if body else {}
        headers = {"Accept-Encoding": "identity", "User-Agent": agent, "Connection": "close", **given.headers}
        named = {name.lower() for name in headers}
        headers |= {name.title(): value for name, value in sent.items() if name not in named}
        request = HTTPRequest(
            path, given.get_method(), tuple((name, str(value)) for name, value in headers.items()),
            bytes(body).decode("utf-8", "replace"), host=host, port=port, tls=parts.scheme == "https",
        )  # fmt: skip
        answer = Answer(*session.shell.ask(queries.Exchange(host, port, request)))
        if timeout is not None and answer.took > timeout * SECOND:
            session.shell.sleep(round(timeout * SECOND))
            raise TimeoutError("timed out")
        session.spend(2 * MILLISECOND + answer.took)
        if answer.status == EMPTY:
            raise RemoteDisconnected("Remote end closed connection without response")
        if answer.status <= 0:
            raise URLError(failure(session, answer.status, timeout))
        found = Response(answer, url, session.wall)
        if answer.status in MOVED and answer.header("Location") and follow:
            same = (given.data, given.headers, given.method) if answer.status > 303 else (None, given.headers)
            return urlopen(
                Asked(urllib.parse.urljoin(url, answer.header("Location")), *same), None, timeout, follow - 1
            )
        if answer.status >= 400:
            raise HTTPError(found)
        return found

    return Module("urllib.request", urlopen=urlopen, Request=Asked, URLError=URLError, HTTPError=HTTPError)


def _error(session: Session) -> Module:
    return Module("urllib.error", URLError=URLError, HTTPError=HTTPError)


def _urllib(session: Session) -> Module:
    return Module("urllib", request=_request(session), error=_error(session), parse=session.load("urllib.parse"))


def _server(session: Session) -> Module:
    kind = private_class("HTTPServer", Server, session=session)
    handler = private_class("BaseHTTPRequestHandler", Handler, responses=dict(Handler.responses))
    files = private_class("SimpleHTTPRequestHandler", Files, handler)
    return Module(
        "http.server", BaseHTTPRequestHandler=handler, SimpleHTTPRequestHandler=files, HTTPStatus=HTTPStatus,
        **dict.fromkeys(("HTTPServer", "ThreadingHTTPServer", "TCPServer", "ThreadingTCPServer"), kind),
        ThreadingMixIn=private_class("ThreadingMixIn", Walked),
    )  # fmt: skip


def _http(session: Session) -> Module:
    return Module("http", server=session.load("http.server"), client=session.load("http.client"), HTTPStatus=HTTPStatus)


class Connection:
    """`http.client.HTTPConnection`, a client connection to one server."""

    ATTRIBUTES = frozenset("request getresponse close".split())

    def __init__(self, session: Session, scheme: str, host: str, port: int | None = None, **options: Any) -> None:
        self.session, self.timeout = session, options.get("timeout")
        self.place = f"{scheme}://{host}{f':{port}' if port else ''}"
        self.answer: Any = None

    def request(self, method: str, path: str, body: Any = None, headers: Any = None) -> None:
        """Send a request."""
        opened = self.session.load("urllib.request").names["urlopen"]
        data = body.encode() if isinstance(body, str) else body
        try:
            self.answer = opened(Asked(self.place + path, data, headers, method), timeout=self.timeout, follow=0)
        except HTTPError as error:
            self.answer = error.found
        except URLError as error:
            raise error.reason from None

    def getresponse(self) -> Any:
        """Return the response to the last request."""
        return self.answer

    def close(self) -> None:
        """Close the connection, which needs no action."""


def _client(session: Session) -> Module:
    def made(scheme: str) -> Callable[..., Connection]:
        return lambda *given, **options: Connection(session, scheme, *given, **options)

    return Module(
        "http.client", HTTPConnection=made("http"), HTTPSConnection=made("https"), responses=dict(responses),
        RemoteDisconnected=RemoteDisconnected, HTTPException=RemoteDisconnected,
    )  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {
    "urllib": _urllib, "urllib.request": _request, "urllib.error": _error,
    "socket": socket_module.module,
    "http": _http, "http.client": _client, "http.server": _server, "socketserver": _server,
}  # fmt: skip
