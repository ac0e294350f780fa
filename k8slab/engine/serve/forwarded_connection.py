"""One connection to a forwarded port: an HTTP/1.1 server, with optional TLS, whose responses come from the Pod."""

from __future__ import annotations

import ssl
import tempfile
from collections.abc import Awaitable, Callable
from functools import cache
from typing import Any

import h11

from k8slab.engine.serve.certificates import Authority
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses
from k8slab.programs.runtime.http_wire import reason

Ask = Callable[..., Awaitable[Any]]
"""Calls a method of the Pod's `Forward` while the cluster is locked: `ask("connect", port)`."""
HANDSHAKE = 0x16
"""The first byte of a TLS handshake."""
MOST = 1 << 20
"""The maximum size of a request body in bytes, because the lab stores each request as an input."""
TOO_LARGE = 413
WITHOUT_BODY = (204, 304)
FRAMING = ("content-length", "transfer-encoding", "content-encoding")
"""The headers that control the framing and encoding of a response."""


class Conversation:
    """A port-forward connection that reads HTTP requests and writes the Pod's responses.

    Attributes:
        port: the Pod's port.
        closed: true once the program has closed the connection.
    """

    def __init__(self, ask: Ask, port: int) -> None:
        self._ask, self.port = ask, port
        self._http = h11.Connection(h11.SERVER)
        self._tls: _Tunnel | None = None
        self.closed = False
        self._request: h11.Request | None = None
        self._body = bytearray()

    async def connect(self) -> str:
        """Connect to the port. Return "" on success, or else the node's error message."""
        return str(await self._ask("connect", self.port))

    async def receive(self, data: bytes) -> bytes:
        """Process bytes from the client, and return the bytes to send back.

        Sets `closed` if the program disconnects.
        """
        if self.closed:
            return b""
        if self._tls is None and self._request is None and data[:1] == bytes((HANDSHAKE,)):
            self._tls = _Tunnel()
        if self._tls is None:
            return await self._converse(data)
        try:
            clear = self._tls.read(data)
            return self._tls.write(await self._converse(clear) if clear else b"")
        except ssl.SSLError:
            self.closed = True
            return self._tls.rest()

    async def _converse(self, data: bytes) -> bytes:
        self._http.receive_data(data)
        answer = b""
        try:
            while not self.closed and (part := await self._step()) is not None:
                answer += part
        except h11.RemoteProtocolError:
            answer += self._bad_request()
        except h11.LocalProtocolError:  # the program returned an invalid header
            self.closed = True
        return answer

    async def _step(self) -> bytes | None:
        """Handle one HTTP event. Return None if more data is needed."""
        event = self._http.next_event()
        if event is h11.NEED_DATA:
            waits = self._http.they_are_waiting_for_100_continue
            return self._http.send(h11.InformationalResponse(status_code=100, headers=[])) if waits else None
        if event is h11.PAUSED:
            if self._http.our_state is not h11.DONE or self._http.their_state is not h11.DONE:
                return None
            self._http.start_next_cycle()
        elif isinstance(event, h11.ConnectionClosed):
            self.closed = True
        elif isinstance(event, h11.Request):
            self._request, self._body = event, bytearray()
        elif isinstance(event, h11.Data):
            self._body += event.data[: MOST + 1 - len(self._body)]
        elif isinstance(event, h11.EndOfMessage):
            return await self._answer()
        return b""

    async def _answer(self) -> bytes:
        if len(self._body) > MOST:
            return self._response(Answer(TOO_LARGE, f"{TOO_LARGE} {responses[TOO_LARGE]}\n"))
        answer: Answer = await self._ask("pass_on", self._received())
        if answer.status <= 0:
            # A program that uses another protocol closes the connection on an HTTP request.
            self.closed = True
            return b""
        return self._response(answer)

    def _received(self) -> HTTPRequest:
        """Return the request in the form that simulated programs accept."""
        asked = self._request
        assert asked is not None
        headers = tuple((name.decode("latin-1"), value.decode("latin-1")) for name, value in asked.headers.raw_items())
        host = next((value for name, value in headers if name.lower() == "host"), "localhost")
        return HTTPRequest(
            asked.target.decode("latin-1"), asked.method.decode("latin-1"), headers,
            self._body.decode("utf-8", "surrogateescape"), host=host.partition(":")[0], port=self.port,
            tls=self._tls is not None,
        )  # fmt: skip

    def _response(self, answer: Answer) -> bytes:
        data, is_head = answer.body.encode("utf-8", "surrogateescape"), self._asked_for_head()
        length = answer.header("Content-Length") if is_head else ""
        headers = [(name, value) for name, value in answer.headers if name.lower() not in FRAMING]
        if data and not answer.header("Content-Type"):
            kind = "text/html" if answer.body.lstrip().startswith("<") else "text/plain; charset=utf-8"
            headers.append(("Content-Type", kind))
        silent = answer.status in WITHOUT_BODY
        if not silent:
            headers.append(("Content-Length", length or str(len(data))))
        sent = self._http.send(h11.Response(status_code=answer.status, headers=headers, reason=reason(answer).encode()))
        if not silent and not is_head:
            sent += self._http.send(h11.Data(data=data))
        sent += self._http.send(h11.EndOfMessage()) or b""
        self.closed = self._http.our_state is h11.MUST_CLOSE
        return bytes(sent)

    def _asked_for_head(self) -> bool:
        return self._request is not None and self._request.method == b"HEAD"

    def _bad_request(self) -> bytes:
        self.closed = True
        if self._http.our_state not in (h11.IDLE, h11.SEND_RESPONSE):
            return b""
        return self._response(Answer(400, "400 Bad Request\n"))


class _Tunnel:
    """An in-memory TLS server with an untrusted certificate, because the Pod's own certificate exists only in the
    simulation.
    """

    def __init__(self) -> None:
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self._session = _context().wrap_bio(self._incoming, self._outgoing, server_side=True)
        self._open = False

    def read(self, data: bytes) -> bytes:
        """Decrypt bytes from the client. Raises SSLError."""
        self._incoming.write(data)
        clear = b""
        try:
            if not self._open:
                self._session.do_handshake()
                self._open = True
            while part := self._session.read(1 << 16):
                clear += part
        except ssl.SSLWantReadError:
            pass
        return clear

    def write(self, clear: bytes) -> bytes:
        """Encrypt a response, and return it after any pending handshake bytes."""
        if clear:
            self._session.write(clear)
        return self.rest()

    def rest(self) -> bytes:
        """Return the encrypted bytes that are waiting to be sent to the client."""
        return self._outgoing.read()


@cache
def _context() -> ssl.SSLContext:
    pair = Authority("k8slab").serving(["localhost"])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.NamedTemporaryFile(suffix=".pem") as file:
        file.write(pair.certificate + pair.key)
        file.flush()
        context.load_cert_chain(file.name)
    return context
