"""The buffer between the output of an exec or attach session and its client.

A session writes when its timers fire, on whichever thread advances the clock, and the client reads on the event loop.
The buffer is bounded: a client that does not read loses its session.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Any

from k8slab.errors import ApiError

#: The maximum number of characters buffered for a client.
LIMIT = 8 << 20


class Outlet:
    """The output buffer of one exec or attach client.

    A copy of a lab has no client, so its outlets are closed and discard output.

    Args:
        loop: the event loop of the client.
        commit: awaited before the client is told that the session has ended. Its ApiError replaces the exit status.
    """

    def __init__(
        self, loop: asyncio.AbstractEventLoop | None = None, commit: Callable[[], Awaitable[None]] | None = None
    ) -> None:
        self._commit = commit
        self.closed = loop is None
        self.overflowed = False
        self._loop = loop
        self._items: deque[tuple[str, Any]] = deque()
        self._size = 0
        self._wake = asyncio.Event()

    def __reduce__(self) -> tuple[Any, ...]:
        return (Outlet, ())

    def push(self, item: tuple[str, Any]) -> None:
        """Buffer `(channel, value)`. May be called on any thread, with the cluster's lock held."""
        if self.closed:
            return
        if isinstance(item[1], str):
            self._size += len(item[1])
        if self._size > LIMIT:
            self.closed = self.overflowed = True
            self._items.clear()
        else:
            self._items.append(item)
        try:
            self._loop.call_soon_threadsafe(self._wake.set)
        except RuntimeError:  # the server has stopped and its loop is closed
            self.closed = True

    async def take(self) -> list[tuple[str, Any]]:
        """Wait for output and return it. Return an empty list once the buffer is closed."""
        while not self._items and not self.closed:
            await self._wake.wait()
            self._wake.clear()
        items = [self._items.popleft() for _ in range(len(self._items))]
        self._size -= sum(len(value) for _, value in items if isinstance(value, str))
        if self._commit is not None and items and items[-1][0] == "end":
            try:
                await self._commit()
            except ApiError as error:
                items[-1] = ("end", error.status())
        return items

    def close(self) -> None:
        """Stop accepting output and wake the reader. Call this on the event loop's thread."""
        self.closed = True
        self._wake.set()
