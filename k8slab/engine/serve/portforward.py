"""Port forwarding (`kubectl port-forward`) to a Pod's program (`cri/streaming/portforward`).

Over SPDY a client opens an error and a data stream for each connection; over a plain WebSocket each port has one data
and one error channel. kubectl since 1.31 sends SPDY through a WebSocket.
"""

from __future__ import annotations

import base64
import struct

from k8slab.engine.serve.forwarded_connection import Ask, Conversation
from k8slab.engine.serve.spdy import (
    REFUSED_STREAM,
    Connection,
    DataReceived,
    Event,
    SpdyError,
    StreamEnded,
    StreamOpened,
    StreamReset,
)
from k8slab.engine.serve.upgrade import WebSocket, Wire

PROTOCOL = "portforward.k8s.io"
TUNNEL = "SPDY/3.1+portforward.k8s.io"
WEBSOCKET_PROTOCOLS = ("v4.channel.k8s.io", "v4.base64.channel.k8s.io")
#: The maximum bytes buffered for a client that does not read, after which it is disconnected.
BACKLOG = 4 << 20


# -- SPDY -------------------------------------------------------------------------------------------------------------


class SpdyForward:
    """A port-forward session over SPDY, with a data and an error stream for each connection."""

    def __init__(self, wire: Wire, ask: Ask) -> None:
        self._wire, self._ask = wire, ask
        self._spdy = Connection()
        self._halves: dict[str, dict[str, tuple[int, str]]] = {}
        self._open: dict[int, tuple[Conversation, int]] = {}

    async def run(self) -> None:
        """Serve connections until the client disconnects."""
        politely = False
        try:
            while data := await self._wire.read():
                for event in self._spdy.receive(data):
                    await self._handle(event)
                await self._wire.write(self._spdy.data_to_send())
                if self._spdy.backlog > BACKLOG:
                    return
            politely = True
        except (SpdyError, ConnectionError):
            pass
        finally:
            await self._wire.close(politely)

    async def _handle(self, event: Event) -> None:
        if isinstance(event, StreamOpened):
            await self._opened(event)
        elif isinstance(event, DataReceived):
            self._spdy.consumed(event.stream, len(event.data))
            await self._received(event)
        elif isinstance(event, (StreamEnded, StreamReset)) and event.stream in self._open:
            self._close(event.stream)
        elif isinstance(event, StreamReset):
            self._give_up(event.stream)

    async def _opened(self, event: StreamOpened) -> None:
        kind, port = event.headers.get("streamtype", ""), event.headers.get("port", "")
        if kind not in ("error", "data") or not (port.isdecimal() and len(port) < 6 and 0 < int(port) < 65536):
            self._spdy.reset(event.stream, REFUSED_STREAM)
            return
        self._spdy.reply(event.stream)
        # Old clients send no request id: their data stream is the one after the error stream.
        default = event.stream if kind == "error" else event.stream - 2
        request = event.headers.get("requestid") or f"stream {default}"
        halves = self._halves.setdefault(request, {})
        halves[kind] = (event.stream, port)
        if len(halves) == 2:
            del self._halves[request]
            await self._connect(halves["data"][0], halves["error"][0], int(halves["data"][1]))

    async def _connect(self, data: int, error: int, port: int) -> None:
        conversation = Conversation(self._ask, port)
        refusal = await conversation.connect()
        if refusal:
            self._spdy.send(error, refusal.encode(), fin=True)
            self._spdy.end(data)
        else:
            self._open[data] = (conversation, error)

    async def _received(self, event: DataReceived) -> None:
        found = self._open.get(event.stream)
        if found is None:
            return
        conversation, _ = found
        self._spdy.send(event.stream, await conversation.receive(event.data))
        if conversation.closed:
            self._close(event.stream)

    def _give_up(self, stream: int) -> None:
        """Drop a stream whose paired stream has not been opened yet."""
        for request, halves in list(self._halves.items()):
            if any(number == stream for number, _ in halves.values()):
                del self._halves[request]

    def _close(self, data: int) -> None:
        _, error = self._open.pop(data)
        self._spdy.end(data)
        self._spdy.end(error)


# -- WebSocket --------------------------------------------------------------------------------------------------------


class WebSocketForward:
    """A port-forward session over a WebSocket, with one connection for each requested port."""

    def __init__(self, socket: WebSocket, protocol: str, ports: list[int], ask: Ask) -> None:
        self._socket, self._base64, self._ask = socket, "base64" in protocol, ask
        self._ports = ports
        self._open: dict[int, Conversation] = {}

    async def run(self) -> None:
        """Serve the connections until all have ended or the client disconnects."""
        try:
            await self._begin()
            while self._open and (message := await self._socket.receive()) is not None:
                if message:
                    await self._take(message)
        except ConnectionError:
            pass
        finally:
            await self._socket.close()

    async def _begin(self) -> None:
        for index, port in enumerate(self._ports):
            # Each channel begins with the number of its port.
            for channel in (2 * index, 2 * index + 1):
                await self._write(channel, struct.pack("<H", port))
        for index, port in enumerate(self._ports):
            conversation = Conversation(self._ask, port)
            refusal = await conversation.connect()
            if refusal:
                await self._write(2 * index + 1, refusal.encode())
            else:
                self._open[2 * index] = conversation

    async def _take(self, message: bytes | str) -> None:
        raw = message.encode() if isinstance(message, str) else message
        channel, data = raw[0], raw[1:]
        if self._base64:
            channel = raw[0] - ord("0")
            try:
                data = base64.b64decode(data)
            except ValueError:
                return
        conversation = self._open.get(channel)
        if conversation is None:
            return
        answer = await conversation.receive(data)
        if answer:
            await self._write(channel, answer)
        if conversation.closed:
            del self._open[channel]

    async def _write(self, channel: int, data: bytes) -> None:
        if self._base64:
            await self._socket.send(f"{channel}{base64.b64encode(data).decode()}")
        else:
            await self._socket.send(bytes((channel,)) + data)
