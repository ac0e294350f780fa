"""The forecast, on a fork, of whether a command that waits for objects will see them change.

A cell would otherwise simulate a day for a deletion that cannot finish, which erases the lab's history.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Set
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MINUTE
from k8slab.engine.cluster.extensions.components import CONTROLLER
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.errors import K8sLabError
from k8slab.kube.api.conditions import is_true
from k8slab.programs.shell.endless import has_while_loop, only_asks

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.kube.apiserver.server import APIServer

#: The fork fires this many timers on time, which lasts some hours in a small cluster. It then runs only in samples.
MAX_TIMERS = 8_000
#: The fork runs a `while` loop of requests for this long, because each request is simulated.
MAX_POLLING = 30 * MINUTE
_STEP, _SAMPLE = 10 * MINUTE, 2 * MINUTE


def time_of_change(lab: Any, state_of: Callable[[APIServer], Hashable], known: Set[Hashable], end: int) -> int | None:
    """Return a lab time up to which a new state is worth waiting for, or None if there is none before `end`.

    A state is new if it is neither the present one nor in `known`. The result is `end` if the user's own code would
    run. That code may depend on the notebook's variables, and a fork must not change those.
    """
    with lab.lock:
        if not _runs_code_only_for_queues(lab):
            return end
        try:
            fork = lab.fork()
        except K8sLabError:
            return end
    with fork.lock:
        return _Forecast(fork, state_of, known, end).run()


def _runs_code_only_for_queues(lab: Any) -> bool:
    """Return whether all code of the user belongs to controllers that call it only for their work queues."""
    if any(one.kind != CONTROLLER for one in lab.cluster.extensions.brought):
        return False
    return not any(one.calls.on_watch_event or one.calls.requests_for for one in lab.controllers.values())


class _Forecast:
    """One run of a fork, without the work that only repeats: load generators and loops of requests."""

    def __init__(self, fork: Any, state_of: Callable[[APIServer], Hashable], known: Set[Hashable], end: int) -> None:
        self._cluster: Cluster = fork.cluster
        self._clock, self._end = self._cluster.clock, end
        self._state_of, self._known = state_of, {*known, state_of(self._cluster.server)}
        self._start, self._last_timer = self._clock.now, self._clock.fired + MAX_TIMERS
        self._controllers = [one for one in fork.controllers.values() if one.running and not one.loop.paused]
        self._revision = -1
        #: The states that Pods have had, once a script is suspended that may be waiting for one of them.
        self._pods_before: set[tuple[str, str, bool]] | None = None

    def run(self) -> int | None:
        """Return the result of `time_of_change`."""
        cluster, clock = self._cluster, self._clock
        cluster.usage.stop()
        for load in cluster.senders.running:
            cluster.senders.stop(load)
        for controller in self._controllers:
            controller.pause()
        while clock.now < self._end:
            self._suspend_scripts()
            step = _STEP
            if clock.fired > self._last_timer:
                gap = min((clock.now - self._start) // 4, self._end - clock.now)
                clock.postpone(clock.now + gap)
                step = gap + _SAMPLE
            if cluster.run_until(self._has_new_state, step) or self._has_changed_pod():
                return clock.now
            if any(len(one.queue) for one in self._controllers):
                return self._end
        return None

    def _has_new_state(self) -> bool:
        checked, self._revision = self._revision, self._cluster.store.revision
        return checked != self._revision and self._state_of(self._cluster.server) not in self._known

    def _suspend_scripts(self) -> None:
        """Suspend the scripts that only send requests, and after `MAX_POLLING` those that may react to a response."""
        for pod, container in self._polling_containers():
            script, since = container.process.script, max(self._start, container.process.started)
            # A Pod with its own ServiceAccount may change objects through the API server.
            if script and only_asks(script) and pod.spec.serviceAccountName in (None, "default"):
                self._clock.cancel(container.timer)
            elif self._clock.now - since >= MAX_POLLING and (not script or has_while_loop(script)):
                self._clock.cancel(container.timer)
                self._pods_before = self._pods_before or self._pod_states()

    def _polling_containers(self) -> Iterator[tuple[Any, Any]]:
        for kubelet in self._cluster.kubelets.values():
            for worker in kubelet.workers.values():
                for container in worker.containers:
                    # A timer without a known exit is that of the script's next request.
                    if container.state == RUNNING and container.timer and container.ending is None:
                        yield worker.pod, container

    def _has_changed_pod(self) -> bool:
        return self._pods_before is not None and not self._pod_states() <= self._pods_before

    def _pod_states(self) -> set[tuple[str, str, bool]]:
        pods = (pod for pod in self._cluster.server.peek_all("pods") if pod.status)
        return {(pod.metadata.uid, pod.status.phase, is_true(pod.status.conditions, "Ready")) for pod in pods}
