"""`requests` for scripts in containers."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from datetime import timedelta
from email.message import Message
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.stdlib import urllib_module
from k8slab.programs.plugins.apps.python.values import Module, Walked
from k8slab.programs.plugins.commands.network.http_client import decoded

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

METHODS = ("get", "post", "put", "delete", "patch", "head", "options")


class Fields(Message):
    """Response headers, printed as `requests` prints them."""

    ATTRIBUTES = ()

    def __repr__(self) -> str:
        return repr(dict(self.items()))

    __str__ = __repr__


class RequestException(OSError):
    """The base class of request errors."""


class HTTPError(RequestException):
    """The error for a response with a status of 400 or higher."""

    ATTRIBUTES = frozenset(("response",))
    response: Any = None


class ConnectionError(RequestException):
    """The error for a failed connection."""


class Timeout(RequestException):
    """The error for a request that timed out."""


class ConnectTimeout(ConnectionError, Timeout):
    """The error for a connection attempt that timed out."""


class ReadTimeout(Timeout):
    """The error for a response that did not arrive in time."""


class MissingSchema(RequestException, ValueError):
    """The error for a URL without a scheme such as `http://`."""


FAILURES = (RequestException, HTTPError, ConnectionError, Timeout, ConnectTimeout, ReadTimeout, MissingSchema)
for kind in FAILURES:
    kind.__module__ = "requests.exceptions"


class Response:
    """An HTTP response, as returned by `requests.get`."""

    STATIC = ()
    ATTRIBUTES = frozenset(
        "status_code text content ok json headers raise_for_status url reason elapsed encoding iter_lines "
        "iter_content close".split()
    )

    def __init__(self, found: urllib_module.Response, took: int) -> None:
        self.url, self.status_code, self.reason, self.ok = found.url, found.status, found.reason, found.status < 400
        self.content = decoded(found.getvalue(), found.headers.get("Content-Encoding", ""))
        self.elapsed, self.encoding = timedelta(microseconds=took), "utf-8"
        self.text, self.headers = self.content.decode("utf-8", "replace"), Fields()
        for name, value in found.getheaders():
            self.headers[name] = value

    def json(self, **options: Any) -> Any:
        """Parse the body as JSON."""
        return json.loads(self.text)

    def iter_lines(self, *size: Any, **options: Any) -> Iterator[bytes]:
        """Iterate over the lines of the body."""
        return iter(self.content.splitlines())

    def iter_content(self, *size: Any, **options: Any) -> Iterator[bytes]:
        """Iterate over the body, which is returned as a single chunk."""
        return iter([self.content])

    def close(self) -> None:
        """Do nothing, because no connection stays open."""

    def raise_for_status(self) -> None:
        """Raise HTTPError if the status is 400 or higher."""
        if not self.ok:
            side = "Client" if self.status_code < 500 else "Server"
            error = HTTPError(f"{self.status_code} {side} Error: {self.reason} for url: {self.url}")
            error.response = self
            raise error

    def __bool__(self) -> bool:
        return self.ok

    def __enter__(self) -> Response:
        return self

    def __exit__(self, *error: object) -> None:
        """Do nothing, because no connection stays open."""

    def __repr__(self) -> str:
        return f"<Response [{self.status_code}]>"


def module(session: Session) -> Module:
    """Create the `requests` module."""
    opened = session.load("urllib.request").names
    major = "2.32.5"

    def request(
        method: str, url: str, data: Any = None, json: Any = None, params: Any = None, headers: Any = None,
        timeout: Any = None, auth: Any = None, **more: Any,
    ) -> Response:  # fmt: skip
        if "://" not in url:
            raise MissingSchema(f"Invalid URL '{url}': No scheme supplied. Perhaps you meant https://{url}?")
        usual = {"User-Agent": f"python-requests/{major}", "Accept-Encoding": "gzip, deflate", "Accept": "*/*",
                 "Connection": "keep-alive"}  # fmt: skip
        body, given = _body(data, json), {**usual, **(headers or {})}
        if json is not None:
            given.setdefault("Content-Type", "application/json")
        elif isinstance(data, dict):
            given.setdefault("Content-Type", "application/x-www-form-urlencoded")
        if auth:
            encode = session.load("base64").names["b64encode"]
            given["Authorization"] = "Basic " + encode(f"{auth[0]}:{auth[1]}".encode()).decode()
        query = session.load("urllib.parse").names["urlencode"](params) if params else ""
        rest = url.partition("://")[2]
        place = f"{url if '/' in rest else url + '/'}" + (f"{'&' if '?' in url else '?'}{query}" if query else "")
        patience = timeout[-1] if isinstance(timeout, tuple) else timeout
        began = session.shell.now
        try:
            follow = 10 * more.get("allow_redirects", method != "head")
            found = opened["urlopen"](opened["Request"](place, body, given, method.upper()), None, patience, follow)
        except urllib_module.HTTPError as error:
            found = error.found
        except OSError as error:
            raise _failed(error, place, patience) from None
        return Response(found, session.shell.now - began)

    def plain(method: str) -> Callable[..., Response]:
        return lambda url, *given, **options: request(method, url, *given, **options)

    methods: dict[str, Any] = {name: plain(name) for name in METHODS}
    methods["get"] = lambda url, params=None, **options: request("get", url, params=params, **options)

    class Client(Walked):
        """The `requests.Session` class."""

        def __init__(self) -> None:
            self.headers: dict[str, Any] = {}
            self.auth, self.verify = None, True

        def request(self, method: str, url: str, **options: Any) -> Response:
            """Send a request with the session's headers and credentials."""
            given = {"auth": self.auth, **options, "headers": {**self.headers, **(options.get("headers") or {})}}
            return request(method, url, **given)

        def mount(self, *adapter: Any) -> None:
            """Ignore the adapter, because transport adapters are not simulated."""

        close = mount

        def __enter__(self) -> Client:
            return self

        def __exit__(self, *error: object) -> None:
            """Do nothing, because no connection stays open."""

    for name in METHODS:
        setattr(Client, name, _method(name))
    failures = {each.__name__: each for each in FAILURES}
    return Module(
        "requests", exceptions=Module("requests.exceptions", **failures), request=request, Session=Client,
        codes=Module("codes", ok=200, created=201, not_found=404),
        session=Client, Response=Response, __version__=major, **failures, **methods,
    )  # fmt: skip


def _method(name: str) -> Callable[..., Response]:
    def call(self: Any, url: str, *given: Any, **options: Any) -> Response:
        first = "params" if name == "get" else "data"
        found: Response = self.request(name, url, **dict(zip((first,), given, strict=False)), **options)
        return found

    return call


def _failed(error: OSError, place: str, timeout: Any) -> RequestException:
    """Convert an OSError to the matching `requests` exception."""
    address = place.partition("://")[2]
    host, _, path = address.partition("/")
    name, _, port = host.partition(":")
    port = port or ("443" if place.startswith("https") else "80")
    why = error.reason if isinstance(error, urllib_module.URLError) else error
    if isinstance(why, urllib_module.RemoteDisconnected):
        return ConnectionError(f"('Connection aborted.', {why!r})")
    pool = f"HTTP{'S' * place.startswith('https')}ConnectionPool(host='{name}', port={port})"
    if isinstance(error, TimeoutError):
        return ReadTimeout(f"{pool}: Read timed out. (read timeout={timeout})")
    made = f"HTTP{'S' * place.startswith('https')}Connection(host='{name}', port={port})"
    if isinstance(why, TimeoutError) and timeout is not None:
        said = f"ConnectTimeoutError({made}, 'Connection to {name} timed out. (connect timeout={timeout})')"
        return ConnectTimeout(f"{pool}: Max retries exceeded with url: /{path} (Caused by {said})")
    if getattr(why, "errno", 0) == -2:
        said = f"NameResolutionError(\"{made}: Failed to resolve '{name}' ([Errno -2] Name or service not known)\")"
    else:
        said = f'NewConnectionError("{made}: Failed to establish a new connection: {why}")'
    return ConnectionError(f"{pool}: Max retries exceeded with url: /{path} (Caused by {said})")


def _body(data: Any, value: Any) -> bytes | None:
    if value is not None:
        return json.dumps(value).encode()
    if isinstance(data, dict):
        return "&".join(f"{name}={each}" for name, each in data.items()).encode()
    return data.encode() if isinstance(data, str) else data
