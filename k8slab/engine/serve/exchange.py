"""One HTTP request and its response, on top of ASGI (https://asgi.readthedocs.io/en/latest/specs/www.html)."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable, MutableMapping
from typing import Any
from urllib.parse import parse_qsl

from k8slab.engine.serve.protocol import ABORT, CERTIFICATE, REFUSE, SWITCH
from k8slab.errors import ApiError
from k8slab.kube.api.request import ANONYMOUS, Request, UserInfo
from k8slab.kube.api.size import BODY_LIMIT, TOO_LARGE

Message = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
Header = tuple[bytes, bytes]

#: Seconds until a request times out (`--request-timeout`).
REQUEST_TIMEOUT = 60.0
#: The maximum number of query parameters.
MAX_PARAMETERS = 10_000
JSON = "application/json"
TEXT = "text/plain; charset=utf-8"


class Disconnected(Exception):
    """The client has disconnected, so no response can be sent."""


class Exchange:
    """An HTTP request, with methods to respond to it.

    Attributes: `method`, `path` (decoded), `query` (the first value of each parameter), `is_overlong` (too many
    parameters), `client` (its address), `code` (the response status, 0 before the response) and `meter` (metrics).
    Authentication sets `user`, `impersonate` (the user to impersonate) and `follow_up` (a write caused by using the
    credential). Auditing sets `note` and `is_long` (a long-running request). `abort()` drops the connection, and
    `refuse()` imitates a refused connection.
    """

    def __init__(self, scope: Message, receive: Receive, send: Send) -> None:
        self.method: str = scope["method"]
        self.path: str = scope["path"]
        self.query_string: bytes = scope["query_string"]
        query = _query(self.query_string)
        self.is_overlong = query is None
        self.query: dict[str, str] = query or {}
        self.user: UserInfo = ANONYMOUS
        self.impersonate: UserInfo | None = None
        self.follow_up: Request | None = None
        self.certificate: bytes | None = scope.get("state", {}).get(CERTIFICATE)
        self._headers: list[Header] = scope["headers"]
        self._receive, self._send = receive, send
        self.extra_headers: list[Header] = []
        self._switch = scope.get("state", {}).get(SWITCH)
        self.begun = False
        self.code = 0
        self.note: Any = None
        self.meter: Any = None
        self.abort: Callable[[], None] = scope.get("state", {}).get(ABORT) or _nothing
        self.refuse: Callable[[], None] = scope.get("state", {}).get(REFUSE) or _nothing
        self.is_long = False
        self.client: str = (scope.get("client") or ("",))[0]
        raw: bytes = scope.get("raw_path") or self.path.encode()
        self.uri = (raw + (b"?" + self.query_string if self.query_string else b"")).decode("latin-1")

    def header(self, name: str) -> str:
        """Return a header's value, or "" if it is absent. Repeated headers are joined with commas."""
        wanted = name.lower().encode()
        return ", ".join(value.decode("latin-1") for key, value in self._headers if key == wanted)

    def headers(self, prefix: str) -> Iterable[tuple[str, str]]:
        """Return the headers whose lowercase names start with a prefix, in order."""
        start = prefix.encode()
        return [
            (key.decode("latin-1"), value.decode("latin-1")) for key, value in self._headers if key.startswith(start)
        ]

    async def body(self) -> bytes:
        """Read the request body. Raises ApiError if it is too large or times out, and Disconnected."""
        try:
            return await asyncio.wait_for(self._read(), REQUEST_TIMEOUT)
        except TimeoutError:
            raise ApiError(408, "", "request body was not received in time") from None

    async def _read(self) -> bytes:
        declared = self.header("content-length")
        if declared.isdigit() and int(declared) > BODY_LIMIT:
            raise too_large()
        parts, size = [], 0
        while True:
            message = await self._receive()
            if message["type"] == "http.disconnect":
                raise Disconnected
            part = message.get("body", b"")
            size += len(part)
            if size > BODY_LIMIT:
                raise too_large()
            parts.append(part)
            if not message.get("more_body"):
                return b"".join(parts)

    async def answer(self, code: int, body: bytes, content_type: str = JSON, headers: Iterable[Header] = ()) -> None:
        """Send a complete response. Abort the connection if the client does not read it in time."""
        length = [] if code == 304 else [(b"content-length", str(len(body)).encode())]
        try:
            async with asyncio.timeout(REQUEST_TIMEOUT):
                await self._begin(code, content_type, [*length, *headers])
                await self._send({"type": "http.response.body", "body": body})
        except TimeoutError:
            self.abort()
            raise Disconnected from None

    async def begin(self, content_type: str, headers: Iterable[Header] = ()) -> None:
        """Start a streaming response (chunked in HTTP/1.1)."""
        await self._begin(200, content_type, headers)
        await self._send({"type": "http.response.body", "body": b"", "more_body": True})

    async def write(self, chunk: bytes) -> None:
        """Send a chunk of the response, waiting if the client is slow."""
        await self._send({"type": "http.response.body", "body": chunk, "more_body": True})

    async def end(self) -> None:
        """End a streaming response."""
        await self._send({"type": "http.response.body", "body": b""})

    async def gone(self) -> None:
        """Return when the client has closed the connection."""
        while (await self._receive())["type"] != "http.disconnect":
            pass

    def switch(self, headers: list[Header]) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        """Respond with 101 Switching Protocols, and take over the raw connection."""
        self._answers(101)
        return self._switch([*headers, *self.extra_headers])

    async def _begin(self, code: int, content_type: str, headers: Iterable[Header]) -> None:
        head = [
            (b"content-type", content_type.encode()),
            (b"cache-control", b"no-cache, private"),
            *self.extra_headers,
            *headers,
        ]
        self._answers(code)
        await self._send({"type": "http.response.start", "status": code, "headers": head})

    def _answers(self, code: int) -> None:
        self.begun, self.code = True, code
        if self.is_long and self.note is not None:
            self.note.started()


def _nothing() -> None:
    """Do nothing. This is the default callback for a request that has no connection to abort."""


def too_large() -> ApiError:
    """Return the error 413 for an oversized request body, worded as in `limitedReadBody`."""
    return ApiError(413, "RequestEntityTooLarge", TOO_LARGE)


def _query(text: bytes) -> dict[str, str] | None:
    query: dict[str, str] = {}
    try:
        pairs = parse_qsl(text.decode("latin-1"), keep_blank_values=True, max_num_fields=1000)
    except ValueError:
        return None
    for name, value in pairs:
        query.setdefault(name, value)
    return query


def parameters(text: bytes) -> list[tuple[str, str]]:
    """Parse a URL query into (name, value) pairs.

    As in Go (`urlmaxqueryparams`), return an empty list if there are too many.
    """
    try:
        return parse_qsl(text.decode("latin-1"), keep_blank_values=True, max_num_fields=MAX_PARAMETERS)
    except ValueError:
        return []
