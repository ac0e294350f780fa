"""A component that runs a learner's controller on the same informers and work queues as built-in controllers.

    def website(client, request):
        site = client.find("websites", request.name, request.namespace)
        if site is not None:
            client.apply(deployment_of(site), owner=site)

It is level-based, like controller-runtime: `reconcile(client, request)` receives the object to check, not the change. A
change to the watched resource queues the object itself, and a change to an owned resource queues its controlling owner.
Errors are logged, reported in an event and retried with backoff (5 ms, doubling up to 1000 s). They never crash the
lab.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

from msgspec import Struct

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.duration import DurationError, format_duration, parse_duration
from k8slab.engine.controllers.learner_cache import CacheReader
from k8slab.engine.controllers.learnerclient import LearnerClient, detached_copy
from k8slab.errors import ApiError
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.request import ADDED, DELETED, MODIFIED
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.client import Informers, Loop, RateLimiter, Recorder, Request, Result, WorkQueue
from k8slab.kube.client.calls import Call, CodeError, shown
from k8slab.kube.client.loop_guard import LoopGuard
from k8slab.kube.client.monitor import MAX_LINES, Monitor
from k8slab.kube.client.throttle import Throttle

ARGUMENTS = ("client", "request", "log", "event")
EVENT_ARGUMENTS = ("type", "obj", "old", "log")
OPTIONAL_ARGUMENTS = ("cache", "now")
UNIX_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
REMEMBERED_LINES = 500
REQUEST_TIME = 5 * MILLISECOND
"""The duration of each write, so that time still advances if a controller keeps changing its own object."""
QPS, BURST = 20, 30
"""client-go's limits, as controller-runtime sets them."""


class ControllerError(CodeError):
    """A learner's controller is invalid, or its reconcile failed."""


class Watching(Struct, frozen=True):
    """What a controller watches: its own resource, those it owns, and others that it maps to requests itself."""

    watch: str
    owns: tuple[str, ...] = ()
    also: tuple[str, ...] = ()


class Calls(NamedTuple):
    """The methods of one instance of a learner's controller. A method that it does not have is None."""

    reconcile: Call | None
    requests_for: Call | None = None
    on_watch_event: Call | None = None


class LogLine(Struct, frozen=True):
    """A line of a controller's log: lab time in microseconds, and the text."""

    time: int
    text: str

    def __str__(self) -> str:
        return f"{format_duration(self.time):>9}  {self.text}"


class CustomController:
    """A running custom controller, as listed in ``lab.controllers``.

    Args:
        client: The API client, with the identity that the controller acts as.
        clock: The lab's clock.
        streams: The lab's random streams.
        trace: The lab's record of causes.
        name: The actor and field manager of its writes.
        target: The function or class, as ``Lab.controller`` describes it. It may also return a ``Result``.
        watching: The resources to watch.

    Raises:
        ControllerError: ``target`` is not a valid controller.
    """

    def __init__(
        self, client: LearnerClient, clock: Any, streams: Any, trace: Any, name: str, target: Any, watching: Watching
    ) -> None:
        self.client, self.clock, self.trace = client, clock, trace
        self.name, self.target, self.watching = name, target, watching
        self.running = False
        self.lines: deque[LogLine] = deque(maxlen=REMEMBERED_LINES)
        self.queue = WorkQueue(clock, trace, name, RateLimiter(clock))
        self.loop = Loop(name, self.queue, self._reconcile, clock, trace, catch=(ApiError, NoMatch, CodeError))
        self.loop.write_cost = REQUEST_TIME
        self.loop.throttle = Throttle(clock, QPS, BURST)
        self.monitor = Monitor()
        self._make()
        self._reset()

    def _make(self) -> None:
        self.calls = calls_of(self.name, self.target, self.watching)
        self.monitor.endless = ""

    def _reset(self) -> None:
        self.informers = Informers(self.client, self.clock)
        watching = self.watching
        self._watched = tuple(dict.fromkeys((watching.watch, *watching.owns, *watching.also)))
        reader = CacheReader(self.informers, self._watched)
        self._cache = LearnerClient(reader.handle, self.clock, self.trace, scheme=self.client.scheme)
        self.recorder = Recorder(self.client, self.clock, self.trace, self.name)

    def __repr__(self) -> str:
        state = "paused" if self.loop.paused else "running" if self.running else "stopped"
        return f"<controller {self.name}: {state}, {self.loop.syncs} reconciles, {len(self.queue)} queued>"

    @property
    def logs(self) -> str:
        """The last 500 lines of the controller's log, with lab times."""
        return "".join(f"{line}\n" for line in self.lines)

    # -- life

    def start(self) -> None:
        """Create a new instance of the user's class, list and watch the resources, and reconcile every object."""
        if self.running:
            return
        self._make()
        self._reset()
        self.running = True
        watching = self.watching
        if self.calls.on_watch_event or (self.calls.requests_for and "cache" in self.calls.requests_for.names):
            # These methods may read the cache, so all informers must have listed before the first call.
            for resource in self._watched:
                self.informers.of(resource)
            self.informers.start()
        for resource in self._watched if self.calls.on_watch_event else ():
            self.informers.of(resource).add_handler(self._added, self._modified, self._deleted)
        self._handle(watching.watch, self._queue_itself)
        for resource in watching.owns:
            self._handle(resource, self._queue_controller)
        for resource in watching.also if self.calls.requests_for else ():
            self._handle(resource, self._queue_answered)
        self.loop.start()
        self.informers.start()

    def _handle(self, resource: str, handler: Any) -> None:
        try:
            self.client.list(resource, limit=1)
        except (ApiError, NoMatch) as error:
            self.log(f"cannot watch {resource} yet: {error}")
        self.informers.of(resource).add_handler(handler, _New(handler), handler)

    def stop(self) -> None:
        """Stop the controller."""
        self.crash()

    def crash(self) -> None:
        """Stop the controller immediately."""
        self.running = False
        self.loop.stop()
        self.informers.stop()

    def pause(self) -> None:
        """Stop reconciling until ``resume``. Changes are queued in the meantime."""
        self.loop.pause()

    def resume(self) -> None:
        """Process the queued changes and continue."""
        self.loop.resume()

    # -- what happens in the cluster

    def _added(self, obj: Any) -> None:
        self._notify(ADDED, obj, None)

    def _modified(self, old: Any, obj: Any) -> None:
        self._notify(MODIFIED, obj, old)

    def _deleted(self, obj: Any) -> None:
        self._notify(DELETED, obj, None)

    def _notify(self, type: str, obj: Any, old: Any) -> None:
        try:
            self._run(self.calls.on_watch_event, type=type, obj=detached_copy(obj), old=detached_copy(old))
        except CodeError as error:
            self.log(str(error))

    def _queue_itself(self, obj: Any) -> None:
        self.queue.add(Request(obj.metadata.namespace or "", obj.metadata.name))

    def _queue_controller(self, obj: Any) -> None:
        reference = controller_of(obj)
        if reference is None:
            return
        try:
            resource = self.client.scheme.resource(self.watching.watch)
        except NoMatch:
            return
        if reference.kind == resource.kind and reference.apiVersion.rpartition("/")[0] == resource.group:
            namespace = (obj.metadata.namespace or "") if resource.namespaced else ""
            self.queue.add(Request(namespace, reference.name))

    def _queue_answered(self, obj: Any) -> None:
        try:
            answered = self._run(self.calls.requests_for, obj=obj) or ()
            for request in [_request(one, self.calls.requests_for.where) for one in answered]:
                self.queue.add(request)
        except CodeError as error:
            self.monitor.note(error)
            self.log(str(error))

    # -- reconciling

    def _reconcile(self, request: Any) -> Result | None:
        call = self.calls.reconcile
        if call is None:
            return None
        try:
            return result_of(self._run(call, client=self.client, request=request, event=self.event), call.where)
        except (ApiError, NoMatch, CodeError) as error:
            if isinstance(error, CodeError):
                self.monitor.note(error)
            self.log(f"{request}: {error}")
            obj = self.informers.of(self.watching.watch).get(request.namespace, request.name)
            if obj is not None:
                self.recorder.event(obj, "Warning", "ReconcileError", str(error))
            raise

    def _run(self, call: Call, **values: Any) -> Any:
        now = UNIX_EPOCH + timedelta(microseconds=self.clock.unix_us)
        return self.monitor.run(call, self.printed, log=self.log, cache=self._cache, now=now, **values)

    def printed(self, line: str) -> None:
        """Add a line that the controller printed to its log."""
        self.lines.append(LogLine(self.clock.now, line))

    def log(self, text: object) -> None:
        """Write a line to the controller's log. ``lab.why`` shows it as the reason for the next writes."""
        line = " ".join(str(text).split())
        self.lines.append(LogLine(self.clock.now, line))
        self.trace.note = line

    def event(self, obj: Any, reason: str, message: str, type: str = "Normal") -> None:
        """Record an Event about an object."""
        self.recorder.event(obj, type, reason, message)


def calls_of(name: str, target: Any, watching: Watching) -> Calls:
    """Return the calls of a learner's function, or of a new instance of their class.

    Raises ControllerError if `target` lacks a required method.
    """
    where = f'controller "{name}"'
    if not isinstance(target, type):
        if not callable(target):
            raise ControllerError(f"{where} must be a function, or a class with a reconcile method")
        if watching.also:
            raise ControllerError(f"{where}: also= needs a class with a method requests_for(self, obj)")
        return Calls(Call(target, where, ARGUMENTS, ControllerError, OPTIONAL_ARGUMENTS))
    only_watches = callable(getattr(target, "on_watch_event", None)) and not hasattr(target, "reconcile")
    for method in () if only_watches else ("reconcile", *(["requests_for"] if watching.also else [])):
        if not callable(getattr(target, method, None)):
            arguments = "client, request" if method == "reconcile" else "obj"
            raise ControllerError(f"{where}: the class {target.__name__} has no method {method}(self, {arguments})")
    with LoopGuard(MAX_LINES):
        made = Call(target, f"initializing {where}", (), ControllerError)()

    def call(method: str, prefix: str, arguments: Sequence[str]) -> Call | None:
        function = getattr(made, method, None)
        return Call(function, prefix, arguments, ControllerError, OPTIONAL_ARGUMENTS) if callable(function) else None

    return Calls(
        call("reconcile", where, ARGUMENTS),
        call("requests_for", f"{where}: requests_for", ("obj",)) if watching.also else None,
        call("on_watch_event", f"{where}: on_watch_event", EVENT_ARGUMENTS),
    )


class _New:
    """An update handler that passes only the new object to another handler."""

    def __init__(self, handler: Any) -> None:
        self.handler = handler

    def __call__(self, old: Any, new: Any) -> None:
        self.handler(new)


def _request(answer: Any, where: str) -> Request:
    if isinstance(answer, (tuple, list)) and len(answer) == 2 and all(isinstance(one, str) for one in answer):
        return Request(*answer)
    raise ControllerError(f"{where}: answer (namespace, name) pairs, not {shown(answer)}")


def result_of(answer: Any, where: str) -> Result | None:
    """Convert a reconcile's return value to a `Result`. Raises ControllerError if it is invalid."""
    if answer is None or isinstance(answer, Result):
        return answer
    if isinstance(answer, (int, float, str)) and not isinstance(answer, bool):
        with suppress(DurationError):
            return Result(requeue_after=parse_duration(answer))
    raise ControllerError(f'{where}: answer None, or after how long to look again ("30s"), not {shown(answer)}')


def watching(target: Any, watch: Any, owns: Any, also: Any) -> Watching:
    """Return the resources to watch, from the decorator's arguments or else the class attributes of the same names.

    Raises ControllerError if a value is not a resource name.
    """
    name = getattr(target, "__name__", "controller")
    watch = watch or getattr(target, "watch", "")
    if not isinstance(watch, str) or not watch:
        raise ControllerError(
            f'controller "{name}": name the resource to watch, as in @lab.controller(watch="deployments")'
        )
    return Watching(watch, *(_resources(name, what, target) for what in (("owns", owns), ("also", also))))


def _resources(name: str, what: tuple[str, Any], target: Any) -> tuple[str, ...]:
    attribute, given = what
    found: Sequence[Any] = given or getattr(target, attribute, ()) or ()
    listed = [found] if isinstance(found, str) else list(found) if isinstance(found, (list, tuple)) else [found]
    wrong = [one for one in listed if not isinstance(one, str) or not one]
    if wrong:
        raise ControllerError(
            f'controller "{name}": {attribute} must name resources, such as "deployments", not {wrong[0]!r}'
        )
    return tuple(listed)
