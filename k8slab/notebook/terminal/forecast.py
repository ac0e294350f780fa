"""The forecast, on a fork, of whether a command that waits for objects will see them change.

A cell would otherwise simulate a day for a deletion that cannot finish, which erases the lab's history.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Set
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MINUTE, SECOND
from k8slab.base.sim.not_simulated import NotSimulated, report
from k8slab.engine.cluster.extensions.components import CONTROLLER
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.errors import K8sLabError
from k8slab.kube.api.conditions import is_true
from k8slab.programs.shell.endless import has_while_loop, only_asks

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.kube.apiserver.server import APIServer
    from k8slab.programs.containers.process import Process

#: The fork fires this many timers on time, which lasts some hours in a small cluster. It then runs only in samples.
MAX_TIMERS = 8_000
#: After this time, or this many requests of all scripts, a `while` loop runs only one iteration in each step.
#: A loop whose variables change needs both, because it may end after a number of attempts.
MAX_POLLING, MAX_REQUESTS = 30 * MINUTE, 4_000
#: A script without a checkpoint runs for this many requests, because each of them runs it again from its start.
MAX_REPLAYED = 200
UNDECIDED = NotSimulated("the lab stopped waiting, although a container's loop of requests may still end")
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


@dataclass
class _Loop:
    """What a forecast knows about a script that sends requests.

    Attributes:
        answered: The number of responses that it had before the forecast.
        variables: Its variables at the last step.
        skipped_to: The lab time of its last sampled iteration.
        duration: The time that a sampled iteration gets.
    """

    answered: int
    variables: dict[str, str] | None = None
    skipped_to: int = -1
    duration: int = SECOND


class _Forecast:
    """One run of a fork, without load generators, and with only samples of the loops of requests that merely repeat."""

    def __init__(self, fork: Any, state_of: Callable[[APIServer], Hashable], known: Set[Hashable], end: int) -> None:
        self._cluster: Cluster = fork.cluster
        self._clock, self._end = self._cluster.clock, end
        self._state_of, self._known = state_of, {*known, state_of(self._cluster.server)}
        self._start, self._last_timer = self._clock.now, self._clock.fired + MAX_TIMERS
        self._controllers = [one for one in fork.controllers.values() if one.running and not one.loop.paused]
        self._revision = -1
        #: The states that Pods have had, once a script is suspended that may be waiting for one of them.
        self._pods_before: set[tuple[str, str, bool]] | None = None
        self._loops: dict[Process, _Loop] = {}
        #: Whether the fork has left out iterations that could have ended a loop.
        self._is_undecided = False

    def run(self) -> int | None:
        """Return the result of `time_of_change`."""
        cluster, clock = self._cluster, self._clock
        cluster.usage.stop()
        for load in cluster.senders.running:
            cluster.senders.stop(load)
        for controller in self._controllers:
            controller.pause()
        while clock.now < self._end:
            step = _STEP
            if clock.fired > self._last_timer:
                gap = min((clock.now - self._start) // 4, self._end - clock.now)
                clock.postpone(clock.now + gap)
                step = gap + _SAMPLE
            self._thin_out_scripts(clock.now + step)
            if cluster.run_until(self._has_new_state, step) or self._has_changed_pod():
                return clock.now
            if any(len(one.queue) for one in self._controllers):
                return self._end
        if self._is_undecided:
            report(UNDECIDED)
        return None

    def _has_new_state(self) -> bool:
        checked, self._revision = self._revision, self._cluster.store.revision
        return checked != self._revision and self._state_of(self._cluster.server) not in self._known

    def _thin_out_scripts(self, until: int) -> None:
        """Suspend the scripts that only send requests, and shorten long loops of requests up to a lab time."""
        for worker, container in list(self._polling_containers()):
            process = container.process
            script, since = process.script, max(self._start, process.started)
            # A Pod with its own ServiceAccount may change objects through the API server.
            if script and only_asks(script) and worker.pod.spec.serviceAccountName in (None, "default"):
                self._clock.cancel(container.timer)
                continue
            loop = self._loops.setdefault(process, _Loop(len(process.answers)))
            requests, iteration = len(process.answers) - loop.answered, process.last_iteration()
            if not has_while_loop(script):
                continue
            is_long, is_costly = self._clock.now - since >= MAX_POLLING, self._requests() >= MAX_REQUESTS
            if iteration is None:
                if is_long and requests >= MAX_REPLAYED:
                    self._clock.cancel(container.timer)
                    self._pods_before = self._pods_before or self._pod_states()
                    self._is_undecided = True
                continue
            began, variables = iteration
            is_counting, loop.variables = loop.variables != variables, variables
            if requests and ((is_long and is_costly) if is_counting else (is_long or is_costly)):
                if began == loop.skipped_to:  # The last sample ended before its iteration did.
                    loop.duration *= 4
                loop.skipped_to = until - loop.duration
                process.skip_iterations(loop.skipped_to)
                worker.watch_end(container)
                self._is_undecided = self._is_undecided or is_counting

    def _requests(self) -> int:
        """Return the number of requests that the scripts have sent on the fork."""
        return sum(len(process.answers) - loop.answered for process, loop in self._loops.items())

    def _polling_containers(self) -> Iterator[tuple[Any, Any]]:
        for kubelet in self._cluster.kubelets.values():
            for worker in kubelet.workers.values():
                for container in worker.containers:
                    # A timer without a known exit is that of the script's next request.
                    if container.state == RUNNING and container.timer and container.ending is None:
                        yield worker, container

    def _has_changed_pod(self) -> bool:
        return self._pods_before is not None and not self._pod_states() <= self._pods_before

    def _pod_states(self) -> set[tuple[str, str, bool]]:
        pods = (pod for pod in self._cluster.server.peek_all("pods") if pod.status)
        return {(pod.metadata.uid, pod.status.phase, is_true(pod.status.conditions, "Ready")) for pod in pods}
