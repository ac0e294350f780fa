"""uvicorn's HTTP/1.1 connection, extended for a Kubernetes API server.

It passes the client certificate to the application. It closes a connection that does not send its request in time, so
that slow or idle clients cannot hold sockets forever. If there are too many connections, the longest idle one is closed
to make room.
"""

from __future__ import annotations

import asyncio
import socket
import sys
from typing import Any

import h11
from uvicorn.protocols.http.h11_impl import STATUS_PHRASES, H11Protocol

from k8slab.engine.serve.file_limit import most_files

#: Key of the verified client certificate (DER) in the state of each request.
CERTIFICATE = "k8slab.client_certificate"
#: Seconds for a client to send the request headers (Go's ReadHeaderTimeout in kube-apiserver is 32 s).
HEAD_TIMEOUT = 32.0
#: Key of the function that aborts the connection, in the state of each request.
ABORT = "k8slab.abort"
#: The maximum number of concurrent connections, if the limit on open files allows it.
MAX_CONNECTIONS = 12_000
#: The number of bytes read from a connection at a time, which is the largest TLS record.
RECORD = 16 * 1024
#: The number of file descriptors reserved for other uses.
OTHER_FILES = 128
#: Seconds that a client has to close its connection when the server stops.
FAREWELL = 0.2
#: Key of the function that refuses the connection, in the state of each request.
REFUSE = "k8slab.refuse"
#: The response sent while no API server runs. The port must stay open for the lab's own paths, so the operating system
#: cannot refuse connections. Go quotes the malformed second line in its error, where kubectl finds the words
#: `connection refused`. Other clients see a 503.
REFUSAL = b"HTTP/1.1 503 Service Unavailable\r\nconnection refused\r\nconnection: close\r\ncontent-length: 0\r\n\r\n"
#: Key of the method that upgrades the connection to another protocol, in each request's state.
SWITCH = "k8slab.switch"
#: The size in bytes of the read and write buffers of an upgraded connection.
BUFFER = 256 * 1024


class Gathering:
    """A transport that coalesces writes, so that a response's headers and body share one TLS record."""

    def __init__(self, transport: asyncio.Transport, loop: asyncio.AbstractEventLoop) -> None:
        self._transport, self._loop = transport, loop
        self._parts: list[bytes] = []

    def __getattr__(self, name: str) -> Any:
        return getattr(self._transport, name)

    def write(self, data: bytes) -> None:
        """Queue data to be sent at the end of this event loop iteration."""
        if not self._parts:
            self._loop.call_soon(self._flush)
        self._parts.append(data)

    def close(self) -> None:
        """Flush the queued data and close the transport."""
        self._flush()
        self._transport.close()

    @property
    def bare(self) -> asyncio.Transport:
        """The underlying transport. Accessing it flushes the queued data."""
        self._flush()
        return self._transport

    def _flush(self) -> None:
        if self._parts:
            data, self._parts = b"".join(self._parts), []
            self._transport.write(data)


class Waiting:
    """The idle connections, ordered from the longest idle."""

    def __init__(self) -> None:
        self._connections: dict[Connection, None] = {}

    def add(self, connection: Connection) -> None:
        """Mark a connection as idle."""
        self._connections[connection] = None

    def remove(self, connection: Connection) -> None:
        """Mark a connection as no longer idle."""
        self._connections.pop(connection, None)

    def make_room(self) -> None:
        """Abort the connection that has been idle the longest."""
        connection = next(iter(self._connections), None)
        if connection is not None:
            self.remove(connection)
            connection.transport.abort()


def _shrink_tls_buffer(transport: asyncio.Transport) -> None:
    """Shrink a TLS connection's buffer from asyncio's 256 KiB to one record, to save memory with thousands of
    connections.
    """
    tls: Any = getattr(transport, "_ssl_protocol", None)
    if tls is not None and hasattr(tls, "_ssl_buffer_view"):
        tls.max_size = RECORD
        tls._ssl_buffer = bytearray(RECORD)
        tls._ssl_buffer_view = memoryview(tls._ssl_buffer)


def most_connections() -> int:
    """Return the maximum number of concurrent connections, each of which is an open file."""
    return max(1, min(MAX_CONNECTIONS, most_files() - OTHER_FILES))


class Connection(H11Protocol):
    """One client's connection. `waiting` holds the same server's idle connections."""

    _head: asyncio.TimerHandle | None = None
    _bare: asyncio.Transport | None = None

    def __init__(self, waiting: Waiting, **options: Any) -> None:
        super().__init__(**options)
        self._waiting = waiting

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        """Store a new connection's client certificate, and start its header timeout."""
        super().connection_made(Gathering(transport, self.loop))  # type: ignore[arg-type]
        tls = transport.get_extra_info("ssl_object")
        certificate = tls.getpeercert(binary_form=True) if tls is not None else None
        self.app_state: dict[str, Any] = {**self.app_state, CERTIFICATE: certificate, SWITCH: self.switch}
        self.app_state |= {ABORT: transport.abort, REFUSE: self.refuse}
        _shrink_tls_buffer(transport)
        self._waiting.add(self)
        if len(self.connections) > most_connections():
            self._waiting.make_room()
        self._expect_head()

    def connection_lost(self, exc: Exception | None) -> None:
        """Cancel the header timeout of a closed connection."""
        self._waiting.remove(self)
        self._stop_clock()
        super().connection_lost(exc)

    def data_received(self, data: bytes) -> None:
        """Process received data. Sending a request slowly does not extend the header timeout."""
        super().data_received(data)
        if self._is_busy():
            self._waiting.remove(self)
            self._stop_clock()
        elif self._bare is None:
            self._expect_head()

    def on_response_complete(self) -> None:
        """Wait for the next request after a response. Its first bytes may have arrived already."""
        super().on_response_complete()
        if not self._is_busy() and not self.transport.is_closing():
            self._waiting.add(self)
            if self.conn.trailing_data[0]:
                self._expect_head()

    def send_400_response(self, msg: str) -> None:
        """Reject invalid HTTP with a suitable status code, or abort a response that is in progress."""
        if self._is_busy():
            self.cycle.disconnected = True
            self.cycle.message_event.set()
        error = sys.exc_info()[1]
        code = getattr(error, "error_status_hint", 400)
        try:
            head = [(b"content-type", b"text/plain; charset=utf-8"), (b"connection", b"close")]
            reason = STATUS_PHRASES[code]
            parts = (
                h11.Response(status_code=code, headers=head, reason=reason),
                h11.Data(data=b"%d %s: %s" % (code, reason, msg.encode())),
                h11.EndOfMessage(),
            )
            for part in parts:
                self.transport.write(self.conn.send(part) or b"")
            self.transport.close()
        except h11.LocalProtocolError:
            self.transport.abort()

    def refuse(self) -> None:
        """Imitate a refused connection."""
        self.cycle.disconnected = True
        self.transport.write(REFUSAL)
        self.transport.close()

    def _is_busy(self) -> bool:
        return self.cycle is not None and not self.cycle.response_complete

    def _expect_head(self) -> None:
        if self._head is None:
            self._head = self.loop.call_later(HEAD_TIMEOUT, self._give_up)

    def _stop_clock(self) -> None:
        if self._head is not None:
            self._head.cancel()
            self._head = None

    def switch(self, headers: list[tuple[bytes, bytes]]) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        """Respond with 101 Switching Protocols, and hand the connection and any buffered data to the caller."""
        event = h11.InformationalResponse(status_code=101, headers=headers, reason=b"Switching Protocols")
        self.transport.write(self.conn.send(event))
        self._bare = self.transport.bare  # type: ignore[attr-defined]
        self.cycle.disconnected = self.cycle.response_complete = True
        connection = self._bare.get_extra_info("socket")
        if connection is not None:
            # A session may be idle for hours, so TCP keepalive is needed to detect a client that has disappeared.
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        reader = asyncio.StreamReader(limit=BUFFER, loop=self.loop)
        protocol = Switched(reader, self)
        self._bare.set_protocol(protocol)
        protocol.connection_made(self._bare)
        self._bare.set_write_buffer_limits(high=BUFFER)
        self.flow.resume_reading()
        if read := self.conn.trailing_data[0]:
            reader.feed_data(read)
        return reader, asyncio.StreamWriter(self._bare, protocol, reader, self.loop)

    def shutdown(self) -> None:
        """Close the connection because the server is stopping."""
        if self.conn.our_state is h11.ERROR:
            self.transport.abort()
        elif self._bare is not None:
            self._bare.close()
            # A client that does not complete the TLS shutdown must not delay the server.
            self.loop.call_later(FAREWELL, self._bare.abort)
        else:
            super().shutdown()
            if self.transport.is_closing():
                self.loop.call_later(FAREWELL, self.transport.abort)

    def _give_up(self) -> None:
        if not self._is_busy() and not self.transport.is_closing():
            self.transport.close()


class Switched(asyncio.StreamReaderProtocol):
    """A connection that was upgraded from HTTP. The server still tracks it under its former Connection."""

    def __init__(self, reader: asyncio.StreamReader, former: Connection) -> None:
        super().__init__(reader, loop=former.loop)
        self._former = former

    def connection_lost(self, exc: Exception | None) -> None:
        """Remove the closed connection from the server's list."""
        self._former.connections.discard(self._former)
        super().connection_lost(exc)
