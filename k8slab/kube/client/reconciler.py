"""The reconcile loop of all controllers: level-based `reconcile(Request) -> Result`, as in controller-runtime."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable
from itertools import islice
from typing import Any, NamedTuple

from msgspec import Struct

from k8slab.errors import ApiError
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.client.throttle import Throttle
from k8slab.kube.client.workqueue import WorkQueue

REMEMBERED_ERRORS = 50
EVENTS = "/registry/events/"


class Request(NamedTuple):
    """The object to reconcile: its namespace ("" if cluster-scoped) and name."""

    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}" if self.namespace else self.name


Step = tuple[Callable[..., "Result | None"], tuple[Any, ...]]
"""One step of a reconcile: a bound method and its arguments."""


class Result(Struct, frozen=True):
    """The result of a reconcile: done, requeue after `requeue_after` microseconds, or retry with backoff.

    Alternatively, `then` continues the reconcile. It is a bound method with its arguments, which is called once the
    preceding writes have completed and also returns a Result. As in a real cluster, each write takes time, so other
    components can see a partly finished reconcile.
    """

    requeue_after: int = 0
    requeue: bool = False
    then: Step | None = None


class Failure(Struct, frozen=True):
    """A failed reconcile: its lab time in microseconds, its key and the error message."""

    time: int
    key: Any
    message: str


class Loop:
    """A worker that reconciles keys from a queue, one per clock callback. API errors are retried with backoff.

    Args:
        name: the actor recorded for this loop's writes, such as `replicaset-controller`.
        queue: the work queue.
        reconcile: bound method, called with a key (usually a `Request`); returns a `Result` or None.
        clock: the lab's clock.
        trace: names the actor and the causes of writes.
        max_retries: the number of consecutive failures after which a key is dropped. None retries forever.
        catch: errors that are retried; anything else is a bug and is raised.

    `write_cost` is the time for which each write keeps its key busy, in microseconds. As in a real cluster, changes
    during that time are handled together by the next sync. Events are written in the background and cost nothing. A
    reconcile may set `discount`, the number of its writes that ran in parallel with others, and `effort`, its computing
    time in microseconds.
    """

    def __init__(
        self,
        name: str,
        queue: WorkQueue,
        reconcile: Callable[[Any], Result | None],
        clock: Any,
        trace: Any,
        max_retries: int | None = None,
        catch: tuple[type[Exception], ...] = (ApiError, NoMatch),
    ) -> None:
        self.name = name
        self.queue = queue
        self.reconcile = reconcile
        self.clock = clock
        self.trace = trace
        self.max_retries = max_retries
        self.catch = catch
        self.write_cost = 0
        self.throttle: Throttle | None = None
        self.discount = 0
        self.effort = 0
        self.running = False
        self.paused = False
        self.syncs = 0
        self.errors: deque[Failure] = deque(maxlen=REMEMBERED_ERRORS)
        self._incarnation = 0
        self._scheduled = False
        queue.on_ready = self._wake

    def start(self) -> None:
        """Start processing the queue."""
        if not self.running:
            self.running = True
            self._wake()

    def stop(self) -> None:
        """Stop processing and clear the queue."""
        self.running = False
        self._incarnation += 1
        self._scheduled = False
        self.queue.clear()

    def pause(self) -> None:
        """Stop processing until `resume`. Keys stay in the queue."""
        self.paused = True

    def resume(self) -> None:
        """Resume processing after `pause`."""
        self.paused = False
        self._wake()

    def _wake(self) -> None:
        if self.running and not self.paused and not self._scheduled and len(self.queue):
            self._scheduled = True
            self.clock.call_soon(self._process, self._incarnation)

    def _process(self, incarnation: int) -> None:
        if incarnation != self._incarnation:
            return
        self._scheduled = False
        if self.paused:
            return
        item = self.queue.get()
        if item is None:
            return
        key, causes = item
        self.syncs += 1
        self._step(key, causes, self.reconcile, (key,), incarnation)
        self._wake()

    def _step(
        self,
        key: Hashable,
        causes: tuple[int, ...],
        method: Callable[..., Result | None],
        args: tuple[Any, ...],
        incarnation: int,
    ) -> None:
        """Run one step of a sync. The next step, or the end of the sync, waits for this step's writes."""
        if incarnation != self._incarnation:
            return
        before = len(self.trace.writes)
        self.discount = self.effort = 0
        result = None
        try:
            result = self._called(key, causes, method, args)
        finally:
            busy = self._busy(len(self.trace.writes) - before)
            following = result.then if result is not None else None
            if following is not None and busy:
                self.clock.call_after(busy, self._step, key, causes, *following, incarnation)
            elif following is not None:
                self._step(key, causes, *following, incarnation)
            elif busy:
                self.clock.call_after(busy, self._done, key, incarnation)
            else:
                self.queue.done(key)

    def _busy(self, count: int) -> int:
        """Return how long a sync with `count` writes keeps its worker busy, including throttling."""
        if not count:
            return self.effort
        # Events are sent asynchronously (client-go's broadcaster), so a sync does not wait for them.
        latest = islice(reversed(self.trace.writes.values()), count)
        writes = sum(not write.key.startswith(EVENTS) for write in latest)
        taken = max(0, writes - self.discount) * self.write_cost
        held_up = self.throttle.spend(writes) if self.throttle is not None else 0
        return max(taken, held_up) + self.effort

    def _done(self, key: Hashable, incarnation: int) -> None:
        if incarnation == self._incarnation:
            self.queue.done(key)
            self._wake()

    def _called(
        self, key: Hashable, causes: tuple[int, ...], method: Callable[..., Result | None], args: tuple[Any, ...]
    ) -> Result | None:
        # Every reconcile runs through here, so `with trace.acting(...)` is inlined for speed.
        trace = self.trace
        before = (trace.actor, trace.causes, trace.note, trace.decision)
        trace.actor, trace.causes, trace.note, trace.decision = self.name, causes, "", None
        try:
            try:
                result = method(*args)
            except self.catch as error:
                self._failed(key, error)
                return None
            if result is not None and result.then is not None:
                return result
            if result is None or not result.requeue:
                self.queue.forget(key)
                if result is not None and result.requeue_after > 0:
                    self.queue.add_after(key, result.requeue_after)
            else:
                self.queue.add_rate_limited(key)
            return None
        finally:
            trace.actor, trace.causes, trace.note, trace.decision = before

    def _failed(self, key: Hashable, error: Exception) -> None:
        self.errors.append(Failure(self.clock.now, key, str(error)))
        if self.max_retries is not None and self.queue.failures(key) >= self.max_retries:
            self.queue.forget(key)
        else:
            self.queue.add_rate_limited(key)
