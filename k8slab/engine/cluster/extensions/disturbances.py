"""Disturbances for `lab.stress`: crashes, failed writes, and late, missed or repeated watch events.

An `Interceptor` stands between a component and the API server. It records the component's writes and watch events, and
injects at most one disturbance. Starting a test is a journalled input, so a disturbed lab replays like any other.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from msgspec import Struct, convert

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.engine.controllers.controller import Context
from k8slab.errors import ApiError, conflict, timeout
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.request import ERROR, Request, Response, WatchEvent
from k8slab.kube.client import Informer, Informers
from k8slab.kube.client.calls import KILLED
from k8slab.kube.client.informer import STEADY
from k8slab.kube.client.monitor import Monitor
from k8slab.kube.client.shared_state import SharedState

CRASH, CONFLICT, TIMEOUT, REPEAT, MISSED, LAG = "crash", "conflict", "timeout", "repeat", "missed", "lag"
DOWNTIME = 1 * SECOND
EVENT_SPACING = 20 * MILLISECOND
"""The shortest time between two late events, so that a reconcile can run between them."""
MAX_WRITES = 1_000
"""The number of writes after which a component counts as never coming to rest, and is paused."""
MAX_RENEWALS = 5
"""The number of updates of one Lease within a second that count as heartbeats. Further ones are a busy loop."""
MAX_LINES = 1_000_000
WRITE_VERBS = ("create", "update", "patch", "delete", "deletecollection")


class Disturbance(Struct, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    """One disturbance of one component. Times are in microseconds, and numbers count from 1.

    Attributes:
        kind: `CRASH`, `CONFLICT`, `TIMEOUT`, `REPEAT`, `MISSED` or `LAG`.
        component: The component's name, such as `controller/website`.
        number: The number of the write, or of the repeated event. 0 repeats all events of the resource and type.
        at: The lab time of a crash that follows no write, or at which a watch becomes silent.
        duration: The lag, or how long the watch is silent.
        resource: The kind of the watched objects.
        type: The type of the repeated events.
    """

    kind: str
    component: str
    number: int = 0
    at: int = 0
    duration: int = 0
    resource: str = ""
    type: str = ""


def load_disturbance(data: Any) -> Disturbance | None:
    """Convert a journal's plain data to a disturbance, or None. Raises ValueError if the data is invalid."""
    return None if data is None else convert(data, Disturbance)


class Written(Struct, frozen=True):
    """A component's write request. For a new object, `siblings` counts those of its kind with the same `owner`."""

    time: int
    verb: str
    kind: str
    name: str
    subresource: str
    code: int
    changed: bool
    owner: str = ""
    siblings: int = 0
    is_renewal: bool = False


class Received(Struct, frozen=True):
    """A watch event that was sent to a component."""

    time: int
    type: str
    kind: str
    name: str
    uid: str


class Interceptor:
    """The connection of one component to the API server during a test.

    Attributes:
        writes: The component's write requests, without those for Events.
        counted_writes: The number of those that do not renew a Lease.
        events: The watch events that were sent to it.
        crashed_at: The lab time of the injected crash, or None.
    """

    def __init__(self, cluster: Any, component: Any, disturbance: Disturbance | None) -> None:
        self.cluster, self.component, self.disturbance = cluster, component, disturbance
        self.writes: list[Written] = []
        self.counted_writes = 0
        self.events: list[Received] = []
        self.crashed_at: int | None = None
        self.shared = SharedState(component.target)
        self._is_dead = False
        self._lease_updates: dict[str, list[int]] = {}
        earlier = getattr(component.client.handle, "__self__", None)
        self._send: Callable[[Request], Response] = (
            earlier._send if isinstance(earlier, Interceptor) else component.client.handle
        )
        component.client.handle = self.handle
        component.monitor = Monitor(MAX_LINES, quiet=True)
        if self.injects(CRASH) and not disturbance.number:
            cluster.clock.call_at(disturbance.at, self._kill)

    def injects(self, kind: str) -> bool:
        """Return whether the disturbance is of this kind."""
        return self.disturbance is not None and self.disturbance.kind == kind

    def handle(self, request: Request) -> Response:
        """Pass a request to the API server, unless the disturbance changes it."""
        if request.verb == "watch":
            return self._send(request.replace(sink=_Watch(self, request.sink).receive))
        if request.verb not in WRITE_VERBS or request.resource == "events":
            return self._send(request)
        return _KILLED if self._is_dead else self._write(request)

    def _write(self, request: Request) -> Response:
        is_due = self.disturbance is not None and self.disturbance.number == len(self.writes) + 1
        resource = f"{request.resource}.{request.group}".rstrip(".")
        before = len(self.cluster.trace.writes)
        if is_due and self.injects(CONFLICT):
            response = _failure(conflict(resource, request.name or ""))
        else:
            response = self._send(request)
        self.writes.append(self._written(request, resource, response, len(self.cluster.trace.writes) > before))
        self.counted_writes += not self.writes[-1].is_renewal
        if self.counted_writes == MAX_WRITES:
            self.component.loop.pause()
        if is_due and self.injects(TIMEOUT):
            return _failure(timeout("request did not complete within the allotted timeout"))
        if is_due and self.injects(CRASH):
            self._kill()
            return _KILLED
        return response

    def _written(self, request: Request, resource: str, response: Response, changed: bool) -> Written:
        name, owner, siblings = request.name or "", "", 0
        verb = "create" if response.code == 201 else request.verb
        if response.code == 201 and not request.subresource:
            name, owner = response.body.metadata.name, _owner(response.body)
            found = self.cluster.snapshot().list(resource, request.namespace)
            siblings = sum(_owner(one) == owner and not one.metadata.deletionTimestamp for one in found)
        kind = self.cluster.server.scheme.resource(resource).kind
        now = self.cluster.clock.now
        is_renewal = kind == "Lease" and verb in ("update", "patch") and self._is_heartbeat(request)
        return Written(now, verb, kind, name, request.subresource, response.code, changed, owner, siblings, is_renewal)

    def _is_heartbeat(self, request: Request) -> bool:
        """Record an update of a Lease, and return whether its updates are rare enough to be heartbeats."""
        now, times = self.cluster.clock.now, self._lease_updates.setdefault(f"{request.namespace}/{request.name}", [])
        times[:] = [time for time in (*times, now) if time > now - SECOND]
        return len(times) <= MAX_RENEWALS

    def _kill(self) -> None:
        """Refuse all further writes, and stop the component as soon as its running call has returned."""
        self._is_dead, self.crashed_at = True, self.cluster.clock.now
        monitor = self.component.monitor
        self.cluster.clock.call_soon(self.component.crash)
        self.cluster.clock.call_after(DOWNTIME, self._restart, monitor.bug, monitor.traceback)

    def _restart(self, bug: str, traceback: str) -> None:
        # A real process runs no code after its crash, so errors since then do not count.
        self.component.monitor.bug, self.component.monitor.traceback = bug, traceback
        self._is_dead = False
        self.shared.restore()
        if self.component in self.cluster.components.values():
            self.component.start()


class _Watch:
    """One watch of a component, which passes its events on to the informer's `sink`."""

    def __init__(self, interceptor: Interceptor, sink: Any) -> None:
        self._interceptor, self._sink, self._clock = interceptor, sink, interceptor.cluster.clock
        self._is_silent = False
        self._last = 0

    def receive(self, event: WatchEvent) -> None:
        interceptor, now, obj = self._interceptor, self._clock.now, event.object
        if event.type in (ERROR, "BOOKMARK"):
            return self._sink(event) if self._last <= now else self._delay(event, 0)
        interceptor.events.append(Received(now, event.type, obj.kind, obj.metadata.name, obj.metadata.uid))
        chosen = interceptor.disturbance
        if chosen is None or chosen.resource != obj.kind:
            return self._sink(event)
        if chosen.kind == LAG:
            return self._delay(event, chosen.duration)
        if chosen.kind == MISSED and not self._is_silent and chosen.at <= now <= chosen.at + chosen.duration:
            # An informer lists again after an error, and then sees only the latest state of each object.
            self._is_silent = True
            self._clock.call_at(chosen.at + chosen.duration, self._sink, WatchEvent(ERROR, None, 0))
        if self._is_silent:
            return None
        self._sink(event)
        if chosen.kind == REPEAT and chosen.type == event.type and chosen.number in (0, len(interceptor.events)):
            informer = getattr(self._sink, "__self__", None)
            # An informer ignores a version that it already has, so the event goes to its handlers.
            (informer.repeat if isinstance(informer, Informer) else self._sink)(event)
        return None

    def _delay(self, event: WatchEvent, delay: int) -> None:
        self._last = max(self._clock.now + delay, self._last + EVENT_SPACING)
        self._clock.call_at(self._last, self._sink, event)


class BuiltIn:
    """A built-in controller that runs in a process of its own, so that a disturbance affects no other controller."""

    target = None

    def __init__(self, cluster: Any, name: str) -> None:
        self.name, self._cluster = name, cluster
        self.client = cluster.component_client("kube-controller-manager")
        self.monitor = Monitor()
        self._controller: Any = None
        for manager in cluster.managers:
            if name in manager.controllers:
                manager.pause(name)

    @property
    def loop(self) -> Any:
        """The controller's reconcile loop."""
        return self._controller.loop

    def start(self) -> None:
        """Start a new instance with new informers."""
        cluster, manager = self._cluster, self._cluster.manager
        informers = Informers(self.client, cluster.clock, STEADY)
        world = (cluster.clock, cluster.streams, cluster.trace, informers, manager.options, cluster.metrics)
        self._controller = type(manager.controllers[self.name])(Context(self.client, *world))
        self._controller.start()
        informers.start()

    def crash(self) -> None:
        """Stop the controller and its informers."""
        if self._controller is not None:
            self._controller.informers.stop()
            self._controller.stop()

    stop = crash


class StressTest:
    """The test that runs in a cluster.

    Args:
        cluster: The cluster.
        names: The components under test. If there are none, every component of the learner is tested.
        disturbance: The disturbance, or None for the undisturbed run.
    """

    def __init__(self, cluster: Any, names: Sequence[str], disturbance: Disturbance | None) -> None:
        self._cluster, self._names, self._disturbance = cluster, names, disturbance
        self.interceptors: dict[str, Interceptor] = {}

    def start(self) -> None:
        """Restart the components under test behind interceptors."""
        components = self._cluster.components
        for name in self._names:
            if name not in components:
                components[name] = BuiltIn(self._cluster, name.partition("/")[2])
        for name, component in components.items():
            is_running = hasattr(component, "target") and getattr(component, "running", False)
            if name in self._names or (not self._names and is_running and not component.loop.paused):
                component.crash()
                getattr(component, "lines", []).clear()
                self.attach(name, component)
                component.start()

    def attach(self, name: str, component: Any) -> None:
        """Put a component behind an interceptor, if it is under test."""
        if name in self._names or not self._names:
            chosen = self._disturbance
            own = chosen if chosen is not None and chosen.component == name else None
            self.interceptors[name] = Interceptor(self._cluster, component, own)

    def down(self, time: int) -> set[str]:
        """Return the components that are down at a lab time because of the disturbance."""
        crashes = {name: one.crashed_at for name, one in self.interceptors.items() if one.crashed_at is not None}
        return {name for name, at in crashes.items() if at <= time < at + DOWNTIME}


def _owner(obj: Any) -> str:
    reference = controller_of(obj)
    return "" if reference is None else f"{reference.kind} {reference.name}"


def _failure(error: ApiError) -> Response:
    return Response(error.code, error.status())


_KILLED = _failure(ApiError(KILLED, "", "the process has crashed"))
