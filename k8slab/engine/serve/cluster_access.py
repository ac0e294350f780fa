"""Access to the cluster from HTTP handlers, without blocking the event loop on the cluster's lock.

A notebook cell may hold the lock for seconds (`lab.run("1h")`). If the lock is free, a request is handled immediately
on the event loop's thread. Otherwise it waits on a separate thread.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, TypeVar

from k8slab.engine.cluster.gate import READ_VERBS
from k8slab.engine.serve.exchange import REQUEST_TIMEOUT
from k8slab.errors import ApiError

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.serve.committer import Committer
    from k8slab.kube.api.request import Request, Response

Result = TypeVar("Result")
#: The number of requests that wait for the cluster's lock at a time. Further requests are queued.
WAITING = 32


class Door:
    """An asyncio wrapper that runs API requests and other calls under the cluster's lock.

    With a `committer`, changes are saved before the response is sent.
    """

    def __init__(self, cluster: Cluster, committer: Committer | None = None) -> None:
        self.cluster = cluster
        self.committer = committer
        self.gate = cluster.gate
        self._waiters = ThreadPoolExecutor(WAITING, thread_name_prefix="k8slab-request")

    async def handle(self, request: Request) -> Response:
        """Handle an API request. Raises ApiError: 504 if the cluster stays locked, 500 on a full disk."""
        if self.committer is not None and request.verb not in READ_VERBS:
            self.committer.check_room()
        return await self.enter(self.gate.handle, request)

    async def enter(self, act: Callable[..., Result], *args: object) -> Result:
        """Call `act(*args)` while the cluster is locked, and return its result once its changes are saved."""
        result, mark = await self.read(self._act, act, args)
        if mark:
            await self.committer.kept(mark)
        return result

    async def read(self, act: Callable[..., Result], *args: object) -> Result:
        """Call the read-only `act(*args)` under the cluster's lock, and return its result.

        It does not wait for a disk write.
        """
        if not self.gate.lock.acquire(blocking=False):
            return await asyncio.get_running_loop().run_in_executor(self._waiters, self._wait, act, args)
        try:
            return act(*args)
        finally:
            self.gate.lock.release()

    async def convert(self, accept: str, act: Callable[..., Result], *args: object) -> Result:
        """Return `act(*args)`, which converts objects to the format that an Accept header requests.

        The cluster is locked only for `as=` formats such as Table, which read it.
        """
        return await self.read(act, *args) if "as=" in accept else act(*args)

    async def keep_files(self) -> None:
        """Wait until the files of all containers are in the data directory, if there is one. Raises ApiError (504)."""
        if self.committer is not None:
            await self.enter(self.committer.collect_everything)

    async def seen(self, revision: int) -> None:
        """Wait until a revision of the store is on disk, if the cluster has a data directory."""
        if self.committer is not None:
            await self.committer.seen(revision)

    def _act(self, act: Callable[..., Result], args: tuple[object, ...]) -> tuple[Result, int]:
        result = act(*args)
        return result, 0 if self.committer is None else self.committer.collect()

    def _wait(self, act: Callable[..., Result], args: tuple[object, ...]) -> Result:
        if not self.gate.lock.acquire(timeout=REQUEST_TIMEOUT):
            message = "Timeout: request did not complete within the allotted timeout"
            raise ApiError(504, "Timeout", message, {})
        try:
            return act(*args)
        finally:
            self.gate.lock.release()

    def close(self) -> None:
        """Cancel the queued requests and accept no more."""
        self._waiters.shutdown(wait=False, cancel_futures=True)
