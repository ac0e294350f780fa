"""GET pods/log: a container's log as text, streamed with `follow=true`."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from k8slab.engine.serve.response_stream import PLAIN, log_stream
from k8slab.engine.serve.upgrade import WEBSOCKET, upgrade_of
from k8slab.kube.api.request import Request, Response
from k8slab.kube.apiserver.encoding import encode, headers_of, plain
from k8slab.kube.apiserver.routes import is_true

if TYPE_CHECKING:
    from k8slab.engine.serve.cluster_access import Door
    from k8slab.engine.serve.exchange import Exchange

#: Seconds between polls of a followed log.
INTERVAL = 0.25
#: The maximum number of bytes of a log in one WebSocket message.
MESSAGE_SIZE = 2048
#: The parameters that select a part of the log.
PARTIAL = ("tailLines", "sinceSeconds", "sinceTime", "limitBytes", "follow")


async def serve_log(door: Door, exchange: Exchange, request: Request) -> None:
    """Send a container's log. With `follow`, stream it until the container or the client exits."""
    follow = is_true(exchange.query.get("follow")) and not is_true(exchange.query.get("previous"))
    follower = Follower(door, request)
    response = await door.enter(follower.begin) if follow else await door.handle(request)
    if not response.is_success:
        await exchange.answer(response.code, encode(plain(response.body)), headers=headers_of(response))
    elif follow or upgrade_of(exchange) == WEBSOCKET:
        await _stream(exchange, follower if follow else None, _text(response))
    else:
        await exchange.answer(200, _text(response), PLAIN)


async def _stream(exchange: Exchange, follower: Follower | None, text: bytes) -> None:
    async with log_stream(exchange) as response:
        await response.send([b""])  # A WebSocket client gets an empty message first.
        while not response.gone.done():
            if text:
                await response.send([text[start : start + MESSAGE_SIZE] for start in range(0, len(text), MESSAGE_SIZE)])
            if follower is None or follower.ended:
                return
            await asyncio.wait((response.gone,), timeout=INTERVAL)
            text = await follower.door.enter(follower.more)


class Follower:
    """A reader of a container's log for `kubectl logs -f`. Call it with the cluster's lock held."""

    def __init__(self, door: Door, request: Request) -> None:
        self.door, self.request = door, request
        self.ended = False
        options = request.options
        rest = {name: value for name, value in options.parameters.items() if name not in PARTIAL}
        self._whole = request.replace(options=replace(options, parameters=rest))
        self._seen = 0
        self._run: Any = None

    def begin(self) -> Response:
        """Return the requested part of the log, and start following from its current end."""
        response = self.door.gate.handle(self.request)
        if response.is_success:
            self._run = self._container()
            self._seen = len(_text(self.door.gate.handle(self._whole)))
            self.ended = self._run is None
        return response

    def more(self) -> bytes:
        """Return the output since the last call. Sets `ended` once the container has exited."""
        run = self._container()
        self.ended = run != self._run
        if self.ended and run is not None:
            return b""  # the log now belongs to a restarted container
        response = self.door.gate.handle(self._whole)
        if not response.is_success:
            self.ended = True
            return b""
        text = _text(response)
        new, self._seen = text[self._seen :], len(text)
        return new

    def _container(self) -> Any:
        """Return a value that identifies the container's current run, or None if it is not running."""
        request = self.request
        pod = self.door.cluster.server.peek("pods", request.name or "", request.namespace)
        if pod is None or pod.status is None:
            return None
        wanted = request.options.parameters.get("container")
        status = pod.status
        groups = (status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses)
        for each in (each for group in groups for each in group or ()):
            if wanted in (None, "", each.name) and each.state is not None and each.state.running is not None:
                return pod.metadata.uid, each.restartCount, each.state.running.startedAt
        return None


def _text(response: Response) -> bytes:
    return response.body.encode(errors="surrogateescape") if isinstance(response.body, str) else b""
