"""The response to a log or watch request, as HTTP chunks or as WebSocket messages.

Follows `apimachinery/pkg/util/httpstream/wsstream/stream.go` and `apiserver/pkg/endpoints/handlers/watch.go`.
"""

from __future__ import annotations

import asyncio
import base64
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from typing import NamedTuple

from k8slab.engine.serve.exchange import JSON, Exchange
from k8slab.engine.serve.upgrade import WEBSOCKET, WebSocket, offered, stopped, to_websocket, upgrade_of
from k8slab.errors import bad_request

PLAIN = "text/plain"
LOG_PROTOCOLS: dict[str, Callable[[bytes], bytes | str]] = {
    "": bytes,
    "binary.k8s.io": bytes,
    "base64.binary.k8s.io": lambda data: base64.b64encode(data).decode(),
}
"""The WebSocket subprotocols of logs, each with its encoding of a message."""


class ResponseStream(NamedTuple):
    """An open response. `send` takes a list of messages, and `gone` is done once the client has disconnected."""

    send: Callable[[list[bytes]], Awaitable[None]]
    gone: asyncio.Task[None]


def log_stream(exchange: Exchange) -> AbstractAsyncContextManager[ResponseStream]:
    """Open the response to a log request. Raises ApiError if the client offers no supported subprotocol."""
    if upgrade_of(exchange) != WEBSOCKET:
        return _chunks(exchange, PLAIN)
    for protocol in offered(exchange, "sec-websocket-protocol") or [""]:
        if protocol in LOG_PROTOCOLS:
            return _messages(exchange, protocol, LOG_PROTOCOLS[protocol])
    raise bad_request("unable to negotiate protocol")


def watch_stream(exchange: Exchange) -> AbstractAsyncContextManager[ResponseStream]:
    """Open the response to a watch request. A WebSocket carries each event as a text message, with any subprotocol."""
    if upgrade_of(exchange) != WEBSOCKET:
        return _chunks(exchange, JSON)
    return _messages(exchange, next(iter(offered(exchange, "sec-websocket-protocol")), ""), bytes.decode)


@asynccontextmanager
async def _chunks(exchange: Exchange, content_type: str) -> AsyncIterator[ResponseStream]:
    gone = asyncio.create_task(exchange.gone())
    try:
        await exchange.begin(content_type)
        yield ResponseStream(lambda parts: exchange.write(b"".join(parts)), gone)
        await exchange.end()
    finally:
        gone.cancel()


@asynccontextmanager
async def _messages(
    exchange: Exchange, protocol: str, encode: Callable[[bytes], bytes | str]
) -> AsyncIterator[ResponseStream]:
    async def send(parts: list[bytes]) -> None:
        for part in parts:
            await socket.send(encode(part))

    socket = await to_websocket(exchange, protocol)
    gone = asyncio.create_task(_discard_input(socket))
    try:
        with suppress(ConnectionError):
            yield ResponseStream(send, gone)
    finally:
        await stopped(gone)
        await socket.close()


async def _discard_input(socket: WebSocket) -> None:
    while await socket.receive() is not None:
        pass
