"""The committer, which makes changes durable on disk before any client sees them.

The holder of the cluster's lock submits new changes (`collect`). A thread writes all pending changes in one commit.
Responses and watch events wait until their data is on disk (`kept`, `seen`). Concurrent requests therefore share one
disk sync, and the lock is never held during it.

When the disk is full, reserved space takes the writes in progress. After that, writes are rejected, as by etcd with a
NOSPACE alarm, and the clock is paused until there is space again.
"""

from __future__ import annotations

import asyncio
import logging
import threading
import time
from typing import TYPE_CHECKING, NamedTuple

from k8slab.engine.cluster.persistence.private_files import DataDirectoryError, DiskFullError
from k8slab.engine.serve.exchange import REQUEST_TIMEOUT
from k8slab.errors import ApiError
from k8slab.kube.apiserver.exposition import Histogram

if TYPE_CHECKING:
    from k8slab.engine.cluster.persistence import Keeper
    from k8slab.engine.cluster.persistence.database import Batch

LOG = logging.getLogger("k8slab.serve")
#: Seconds before changes that no client waits for, such as elapsed time, are written.
LAZY = 1.0
#: Seconds between retries after a failure.
RETRY = 0.5
#: Seconds between saves of the nodes' files, like a page cache flush, and the maximum share of time spent on collecting
#: them.
MACHINES, SHARE = 5.0, 0.02
#: The bucket bounds of etcd's disk sync histogram, in seconds.
FSYNC = tuple(0.001 * 2**power for power in range(14))


class _Waiter(NamedTuple):
    """A request that waits until its changes are on disk. `deadline` is in monotonic seconds."""

    mark: int
    loop: asyncio.AbstractEventLoop
    future: asyncio.Future[bool]
    deadline: float


class Committer:
    """The writer of a served cluster's changes to its data directory.

    Args:
        keeper: the cluster and its directory.
    """

    def __init__(self, keeper: Keeper) -> None:
        self.keeper = keeper
        self.alarm = ""
        self._batches: list[Batch] = []
        self._taken = self._needed = self._written = 0
        self._revision = self._seen = keeper.revision
        self._waiters: list[_Waiter] = []
        self._change = threading.Condition()
        self._stopping = False
        self._looked = self._look_again = time.monotonic()
        self._thread = threading.Thread(target=self._run, name="k8slab-commit", daemon=True)
        about = "Duration of commits to disk, in seconds."
        self.fsyncs = Histogram("etcd_disk_wal_fsync_duration_seconds", about, FSYNC)
        keeper.directory.reserve()

    def start(self) -> None:
        """Start the writer thread."""
        self._thread.start()

    def stop(self) -> None:
        """Write the remaining changes and close the directory."""
        with self._change:
            self._stopping = True
            self._change.notify()
        if self._thread.ident is not None:
            self._thread.join()
            with self.keeper.cluster.gate.lock:
                self.collect_everything()
                self._flush()
        self.keeper.directory.close()

    # -- methods for request handlers and the clock -----------------------------------------------------------

    def collect(self) -> int:
        """Queue the cluster's new changes for writing, and return a sequence number to wait for.

        Pass the number to `kept`. Call this with the cluster's lock held.
        """
        began = time.monotonic()
        is_due = began >= self._look_again and (self.keeper.stale or began >= self._looked + MACHINES)
        self._add(self.keeper.take(everything=is_due))
        if is_due:
            self._looked = began
            self._look_again = began + (time.monotonic() - began) / SHARE
        return self._needed

    def collect_everything(self) -> None:
        """Queue all changes for writing now, including the files of nodes and volumes.

        Call this with the cluster's lock held.
        """
        self._add(self.keeper.take(everything=True))
        self._looked = time.monotonic()

    def _add(self, batch: Batch | None) -> None:
        if batch is None:
            return
        with self._change:
            self._batches.append(batch)
            self._taken += 1
            if batch.history or batch.surroundings is not None:
                self._revision, self._needed = self.keeper.revision, self._taken
            if self._waiters:
                self._change.notify()

    def check_room(self) -> None:
        """Raise ApiError (500) while there is no disk space for more writes."""
        if self.alarm:
            raise ApiError(500, "", self.alarm)

    async def kept(self, mark: int) -> None:
        """Wait until all changes up to sequence number `mark`, from `collect`, are on disk. Raises ApiError (504)."""
        if mark > self._written:
            loop = asyncio.get_running_loop()
            future: asyncio.Future[bool] = loop.create_future()
            with self._change:
                self._waiters.append(_Waiter(mark, loop, future, time.monotonic() + REQUEST_TIMEOUT))
                self._change.notify()
            if not await future:
                raise ApiError(504, "Timeout", "etcdserver: request timed out", {})

    async def seen(self, revision: int) -> None:
        """Wait until a revision of the store is on disk. Raises ApiError (504)."""
        while revision > self._seen:
            with self._change:
                # The revision's changes may not be queued yet, because the clock is advancing right now.
                mark = self._needed if revision <= self._revision else self._taken + 1
            await self.kept(mark)

    # -- the thread --------------------------------------------------------------------------------------------

    def _run(self) -> None:
        while not self._stopping:
            with self._change:
                self._change.wait_for(self._is_wanted, LAZY)
            self._flush()
            self._give_up()

    def _is_wanted(self) -> bool:
        return self._stopping or any(waiter.mark <= self._taken for waiter in self._waiters)

    def _flush(self) -> bool:
        """Write the pending changes to disk, and return whether the cluster can accept more writes."""
        with self._change:
            batches, taken, revision = self._batches, self._taken, self._revision
            self._batches = []
        try:
            if batches:
                self._append(batches)
        except DataDirectoryError as error:
            self._failed(batches, error)
            return False
        self._done(taken, revision)
        if self.alarm and self.keeper.directory.reserve():
            LOG.warning("disk space is available again: writes are accepted")
            self.alarm = ""
        return not self.alarm

    def _append(self, batches: list[Batch]) -> None:
        directory, began = self.keeper.directory, time.perf_counter()
        try:
            directory.append(batches)
            self.fsyncs.observe(time.perf_counter() - began)
        except DiskFullError as error:
            if not directory.release():
                raise
            self._raise_alarm(error)
            directory.append(batches)

    def _failed(self, batches: list[Batch], error: DataDirectoryError) -> None:
        """Requeue the batches of a failed write, and reject further writes."""
        with self._change:
            self._batches = batches + self._batches
        self._raise_alarm(error)
        if not self._stopping:
            time.sleep(RETRY)

    def _raise_alarm(self, error: DataDirectoryError) -> None:
        if not self.alarm:
            LOG.error("%s: writes are refused and the clock is paused", error)
        full = isinstance(error, DiskFullError)
        self.alarm = "etcdserver: mvcc: database space exceeded" if full else "etcdserver: no leader"

    def _done(self, taken: int, revision: int) -> None:
        with self._change:
            self._written, self._seen = taken, revision
            ready = [waiter for waiter in self._waiters if waiter.mark <= taken]
            self._waiters = [waiter for waiter in self._waiters if waiter.mark > taken]
        _tell(ready, True)

    def _give_up(self) -> None:
        """Fail the requests that have waited for a disk write beyond their deadline."""
        now = time.monotonic()
        with self._change:
            late = [waiter for waiter in self._waiters if waiter.deadline < now]
            self._waiters = [waiter for waiter in self._waiters if waiter.deadline >= now]
        _tell(late, False)


def _tell(waiters: list[_Waiter], good: bool) -> None:
    by_loop: dict[asyncio.AbstractEventLoop, list[asyncio.Future[bool]]] = {}
    for waiter in waiters:
        by_loop.setdefault(waiter.loop, []).append(waiter.future)
    for loop, futures in by_loop.items():
        try:
            loop.call_soon_threadsafe(_wake, futures, good)
        except RuntimeError:  # the server has stopped and its loop is closed
            continue


def _wake(futures: list[asyncio.Future[bool]], good: bool) -> None:
    for future in futures:
        if not future.done():
            future.set_result(good)
