"""Watches over HTTP. Events come from clock callbacks, on whichever thread advances time, and go to the client.

Each watch has a bounded queue. As with the real server, a slow client is disconnected and must relist. Each event is
encoded only once, however many clients watch it.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections import OrderedDict, deque
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Any

from k8slab.engine.serve.response_stream import watch_stream
from k8slab.errors import ConnectionRefused
from k8slab.kube.api.request import ERROR, Request, Response, WatchEvent
from k8slab.kube.apiserver.encoding import encode_event
from k8slab.kube.apiserver.presentation import present

if TYPE_CHECKING:
    from k8slab.engine.serve.cluster_access import Door
    from k8slab.engine.serve.exchange import Exchange
    from k8slab.kube.apiserver import APIServer

#: The maximum number of events queued for a client.
QUEUE_LIMIT = 10_000
#: The number of encoded events cached for other watchers.
CACHED = 4_096
#: Seconds that a client has to read the remaining data after its watch ends.
PATIENCE = 60.0
#: The timeout in seconds of a watch whose client specified none (`--min-request-timeout`).
DEFAULT_TIMEOUT = 1800.0


#: The approximate time in seconds to send one watch its queued events.
TURN = 0.0001

Seen = Callable[[int], Awaitable[None]]
"""A callback that waits until an etcd revision may be shown to clients (`Door.seen`)."""


class Rounds:
    """A scheduler that batches the wake-ups of watch streams that have pending events.

    Sending one event to each of a thousand watches takes as long as sending ten to each. So each round is followed by a
    pause about as long as the round. With few watches the pause is imperceptible, and with many, the events of that
    period are sent together.
    """

    def __init__(self) -> None:
        self._asking: deque[Stream] = deque()
        self._planned = False
        self._rest_until = 0.0

    def ask(self, stream: Stream, loop: asyncio.AbstractEventLoop) -> None:
        """Schedule a watch stream's wake-up for the next batch.

        May be called on any thread. Raises RuntimeError if the loop is closed.
        """
        self._asking.append(stream)
        if not self._planned:
            self._planned = True
            loop.call_soon_threadsafe(self._plan, loop)

    def _plan(self, loop: asyncio.AbstractEventLoop) -> None:
        rest = self._rest_until - loop.time()
        if rest > 0:
            loop.call_later(rest, self._run, loop)
        else:
            self._run(loop)

    def _run(self, loop: asyncio.AbstractEventLoop) -> None:
        # Clear the flag first, so that a concurrent request schedules its own round.
        self._planned = False
        count = len(self._asking)
        for _ in range(count):
            self._asking.popleft().wake()
        self._rest_until = loop.time() + 2 * count * TURN


class Stream:
    """The event queue of one watch client.

    A copied or saved lab has no client, so its streams are closed and discard events.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop | None = None,
        seen: Seen | None = None,
        rounds: Rounds | None = None,
        abort: Callable[[], None] | None = None,
    ) -> None:
        self.closed = loop is None
        self._loop, self._seen, self._abort = loop, seen, abort
        self._rounds = rounds or Rounds()
        self._events: deque[WatchEvent] = deque()
        self._wake = asyncio.Event()
        self._waking = False

    def __reduce__(self) -> tuple[Any, ...]:
        return (Stream, ())

    def push(self, event: WatchEvent) -> None:
        """Queue a watch event. May be called on any thread, with the cluster's lock held."""
        if self.closed:
            return
        if len(self._events) >= QUEUE_LIMIT or _is_outage(event):
            self.closed = True
            self._events.clear()
            self._break_off()
        else:
            self._events.append(event)
        if not self._waking:
            self._waking = True
            try:
                self._rounds.ask(self, self._loop)
            except RuntimeError:  # the server has stopped and its loop is closed
                self.closed = True

    def wake(self) -> None:
        """Wake the reader. Call this on the event loop's thread."""
        self._wake.set()

    def _break_off(self) -> None:
        """Abort the connection, because a response that the client does not read would hold it forever."""
        if self._abort is not None:
            with contextlib.suppress(RuntimeError):  # the server has stopped and its loop is closed
                self._loop.call_soon_threadsafe(self._abort)

    async def take(self) -> list[WatchEvent]:
        """Wait for events and return them. Return an empty list once the stream is closed."""
        while not self._events and not self.closed:
            await self._wake.wait()
            # With this order, a concurrent event causes at most one spurious wakeup.
            self._wake.clear()
            self._waking = False
        events = [self._events.popleft() for _ in range(len(self._events))]
        if events and self._seen is not None:
            await self._seen(max(event.revision for event in events))
        return events

    def close(self, *_: Any) -> None:
        """Stop accepting events and wake the reader. Call this on the event loop's thread."""
        self.closed = True
        self._events.clear()
        self._wake.set()


def _is_outage(event: WatchEvent) -> bool:
    """Return whether an event means that the API server is down, in which case connections close without a message."""
    return event.type == ERROR and event.object.get("reason") == ConnectionRefused.__name__


class EventCache:
    """A cache of encoded events, shared by all watches that use the same format."""

    def __init__(self, server: APIServer) -> None:
        self._server = server
        self._kept: OrderedDict[int, tuple[WatchEvent, bytes]] = OrderedDict()

    def encoded(self, event: WatchEvent, request: Request, accept: str, is_first: bool) -> bytes:
        """Encode an event in the client's format. Only the first event of a Table includes the column definitions."""
        if accept:
            return encode_event(event, self._shown(event, request, accept, is_first))
        # The cache holds a reference to the event, so that its id is not reused.
        found = self._kept.get(id(event))
        if found is None:
            found = self._kept[id(event)] = (event, encode_event(event, event.object))
            if len(self._kept) > CACHED:
                self._kept.popitem(last=False)
        return found[1]

    def _shown(self, event: WatchEvent, request: Request, accept: str, is_first: bool) -> Any:
        if event.type == ERROR:
            return event.object
        shown = present(self._server, request, Response(200, event.object), accept, as_text=True).body
        if not is_first and isinstance(shown, dict) and shown.get("kind") == "Table":
            return shown | {"columnDefinitions": None}
        return shown


async def serve_watch(
    door: Door, exchange: Exchange, stream: Stream, request: Request, accept: str, cache: EventCache, timeout: float
) -> None:
    """Send events until the client disconnects, falls behind, or `timeout` seconds have passed."""
    loop = asyncio.get_running_loop()
    endings = [loop.call_later(timeout, stream.close), loop.call_later(timeout + PATIENCE, exchange.abort)]
    try:
        async with watch_stream(exchange) as response:
            response.gone.add_done_callback(stream.close)
            is_first = True
            while events := await stream.take():
                parts = []
                for event in events:
                    parts.append(await door.convert(accept, cache.encoded, event, request, accept, is_first))
                    is_first = False
                await response.send(parts)
                exchange.meter.told(len(events))
    finally:
        for ending in endings:
            ending.cancel()
