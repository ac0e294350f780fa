"""The live clock, which advances a served cluster's virtual time along with real time.

`kubectl get -w`, `wait` and `rollout status` depend on it.

A thread advances the clock in short slices and releases the cluster's lock between them, so that requests are not
delayed.
"""

from __future__ import annotations

import logging
import threading
import time
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.epoch import catch_up
from k8slab.errors import K8sLabError

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.serve.committer import Committer

LOG = logging.getLogger("k8slab.serve")
#: Seconds between two advances of the clock.
TICK = 0.01
#: The maximum seconds for which the cluster's lock is held at a time. One instant of the simulation is never split.
SLICE = 0.02
#: The maximum seconds to catch up in one round. Longer pauses (a busy cell, a suspended laptop) are dropped.
MAX_STEP = 0.25
#: The maximum seconds by which the calendar may lag behind real time.
BEHIND = 60
#: The number of consecutive failures after which the clock stops.
FAILURES = 20


class PaceError(K8sLabError, ValueError):
    """The error for an invalid speed of the live clock."""


class Pace:
    """A thread that advances a cluster's clock by `speed` virtual seconds per real second.

    Args:
        cluster: the cluster whose clock advances.
        speed: virtual seconds per real second.
        committer: saves the changes; the clock pauses while it cannot write.
        present: move the calendar forward if it falls behind real time, for example after a laptop sleeps.
    """

    def __init__(
        self, cluster: Cluster, speed: float = 1.0, committer: Committer | None = None, present: bool = False
    ) -> None:
        if not speed > 0:
            raise PaceError(f"speed must be a positive number (lab seconds per real second), not {speed!r}")
        self._cluster, self._committer, self._present = cluster, committer, present
        self.speed = float(speed)
        self.error: Exception | None = None
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="k8slab-clock", daemon=True)

    def start(self) -> None:
        """Start the thread that advances the clock."""
        self._thread.start()

    def stop(self) -> None:
        """Stop the clock, and wait for the thread to exit."""
        self._stopping.set()
        if self._thread.ident is not None:
            self._thread.join()

    def _run(self) -> None:
        last, owed, failures = time.monotonic(), 0.0, 0
        while failures < FAILURES and not self._stopping.wait(TICK):
            now = time.monotonic()
            owed += min(now - last, MAX_STEP) * self.speed * SECOND
            last = now
            try:
                owed -= self._advance(int(owed))
                failures = 0
            except Exception as error:
                # A failing component must not stop the others, so its pending action is dropped.
                self.error = error
                failures += 1
                LOG.exception("a component failed at lab time %s", self._cluster.clock.rfc3339())
            owed = min(owed, MAX_STEP * self.speed * SECOND)
        if failures:
            LOG.error("the clock has stopped because components keep failing")

    def _advance(self, delay: int) -> int:
        """Advance the clock by up to `delay` microseconds, and return how many have passed.

        The cluster's lock is held for about `SLICE` seconds at most.
        """
        gate, clock, committer = self._cluster.gate, self._cluster.clock, self._committer
        with gate.lock:
            begin = clock.now
            try:
                if committer is None or not committer.alarm:
                    self._let_pass(delay)
            finally:
                if committer is not None:
                    committer.collect()
            return clock.now - begin

    def _let_pass(self, delay: int) -> None:
        gate, clock = self._cluster.gate, self._cluster.clock
        if self._present and time.time() * SECOND - clock.unix_us > BEHIND * SECOND:
            catch_up(self._cluster, int(time.time()))
        target, deadline = clock.now + delay, time.monotonic() + SLICE
        while clock.now < target and time.monotonic() < deadline:
            following = clock.next_time()
            gate.advance(target if following is None or following > target else max(following, clock.now))
