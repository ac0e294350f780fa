"""The grader's proxy for a learner's controllers and scheduler plugins, whose code stays in the jail.

Calls and API responses are sent to the jail as plain data. The learner's code may make the requests of an ordinary
controller. Writes reserved for Kubernetes' own components are rejected.
"""

from __future__ import annotations

import contextlib
import socket
import sys
import time
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Any

import msgspec

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.journal import Entry
from k8slab.classroom.grader.checks.replay import is_components
from k8slab.classroom.grader.jail import frames
from k8slab.classroom.grader.jail.extension_host import POINTS
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.course.checks.check import NO_CODE, Failed
from k8slab.engine.cluster.gate import load_request
from k8slab.engine.controllers.custom import ControllerError, Watching
from k8slab.engine.controllers.learnerclient import LearnerClient
from k8slab.engine.scheduler.custom_plugins import make_plugin
from k8slab.engine.scheduler.framework import PluginError
from k8slab.errors import ApiError
from k8slab.kube.api.codec import from_dict, to_dict
from k8slab.kube.api.request import ListBody, Request
from k8slab.kube.client import Result
from k8slab.kube.client.calls import CodeError
from k8slab.kube.client.loop_guard import unguarded
from k8slab.notebook.lab import Lab

#: The maximum number of calls per check or restart of a controller, and of API requests per call.
MAX_CALLS, MAX_REQUESTS = 5_000, 500
#: The timeout of a call in seconds, allowing for a busy host. The jail enforces a shorter CPU time limit.
ANSWERING = 60
READS = frozenset({"get", "list"})
VERBS = READS | frozenset({"create", "update", "patch", "delete", "deletecollection"})
SUBRESOURCES = frozenset({"", "status", "scale", "eviction", "finalize"})


class Brought(msgspec.Struct):
    """A worker's description of a controller or plugin in the learner's lab."""

    kind: str
    name: str
    watch: str = ""
    owns: tuple[str, ...] = ()
    also: tuple[str, ...] = ()
    weight: int = 1
    points: tuple[str, ...] = ()
    methods: tuple[str, ...] = ("reconcile", "requests_for")


class Borrowed:
    """A proxy that calls the learner's code over a socket.

    ``trouble`` is the code's last error; errors do not stop the lab. ``allowed`` names the writes of Kubernetes' own
    components that the code may make, such as ``pods/binding``.
    """

    def __init__(self, channel: socket.socket, code: Any, allowed: Sequence[str] = ()) -> None:
        self._channel, self._calls, self._instances = channel, 0, 0
        self._allowed = tuple(allowed)
        self.trouble = ""
        self._is_over = False
        try:
            self._brought = msgspec.convert(code, list[Brought])
        except msgspec.ValidationError as error:
            raise Failed(f"the controllers and plugins of `lab` cannot be used: {error}") from None

    def __deepcopy__(self, memo: Any) -> Borrowed:
        # A copied lab calls the same process.
        return self

    def join(self, lab: Lab) -> None:
        """Add new instances of the learner's controllers and plugins to a lab.

        Fails the check if that is impossible.
        """
        if not self._brought:
            raise Failed(NO_CODE)
        self._call("begin", {"name": self._brought[0].name}, ControllerError)
        for one in self._brought:
            if one.kind == "controller":
                watching = Watching(one.watch, one.owns, one.also)
                lab.cluster.extensions.add_controller(self._controller(one), one.name, watching)
                continue
            refused = sorted(set(one.points) - set(POINTS))
            if refused or not one.points:
                raise Failed(
                    f"the plugin {one.name} cannot be graded: it uses {', '.join(refused) or 'no known point'}"
                )
            lab.cluster.extensions.add_plugin(make_plugin(self._plugin(one), one.name, one.weight))

    # -- Proxy classes for the cluster

    def _controller(self, one: Brought) -> type:
        """Create a proxy class with the same methods as the learner's controller."""
        methods = {name: _PROXY_METHODS[name] for name in one.methods if name in _PROXY_METHODS}
        return type("Controller", (_Controller,), {"ask": (self, one.name), **methods})

    def new_instance(self) -> int:
        """Return the number of a new instance of a controller. The limit on calls starts again."""
        self._instances, self._calls = self._instances + 1, 0
        return self._instances

    def ask_controller(self, what: str, asked: dict[str, Any], now: datetime, **parts: Any) -> Any:
        """Call a method of the learner's controller. ``parts`` are the arguments of `_Cluster`."""
        serve = _Cluster(self._allowed, **parts).answer
        return self._call(what, {**asked, "now": now.isoformat()}, ControllerError, serve)

    def _plugin(self, one: Brought) -> type:
        """Create a proxy class with the same extension points as the learner's plugin."""
        more = {"normalize_score": _normalize}
        return type(
            one.name,
            (_Points,),
            {"ask": (self, one.name)} | {point: more.get(point) or _asking(point) for point in one.points},
        )

    def ask_plugin(
        self, name: str, point: str, pod: Any, nodes: Sequence[Any], state: Any, handle: Any, **more: Any
    ) -> Any:
        """Call an extension point of the learner's plugin with a Pod and nodes, and return its result."""
        cluster = [[to_dict(node.object), [to_dict(each) for each in node.pods]] for node in handle.nodes]
        # The plugin's state for a scheduling attempt stays in the jail, keyed by the number of the attempt's first
        # call.
        attempt = state.setdefault("attempt", self._calls)
        about = {"nodes": cluster, "now": int(handle.now * SECOND), "attempt": attempt, **more}
        asked = {"name": name, "point": point, "pod": to_dict(pod), "nodes": [node.name for node in nodes]}
        return self._call("plugin", {**asked, "about": about}, PluginError)

    # -- Calls over the socket

    def _call(
        self,
        what: str,
        asked: dict[str, Any],
        error: type[CodeError],
        serve: Callable[[dict[str, Any]], dict[str, Any] | None] | None = None,
    ) -> Any:
        """Call the learner's code and return its result.

        ``serve`` handles its requests meanwhile. Raises ``error`` if the call fails.
        """
        if self._is_over:
            raise self._failure(error, {})
        self._calls += 1
        said: dict[str, Any] = {}
        name = asked["name"]
        try:
            if self._calls > MAX_CALLS:
                self._is_over = True
                raise _Wrong(
                    f"{name} was called {MAX_CALLS:,} times: does it make a change even when nothing is wrong?"
                )
            with unguarded():
                return self._exchange_frames({"op": what, "with": asked}, serve)
        except _Wrong as wrong:
            self.trouble, said = str(wrong), wrong.said
        except (frames.ChannelClosed, frames.ChannelTimeout):
            self._break_off()
            self.trouble = f"{name} gave no answer"
        raise self._failure(error, said)

    def _failure(self, error: type[CodeError], said: dict[str, Any]) -> CodeError:
        made = error(self.trouble)
        made.is_api_error, made.is_endless = bool(said.get("api")), self._is_over
        made.detail = clean(str(said.get("detail", "")))[:2_000]
        return made

    def _exchange_frames(
        self, call: dict[str, Any], serve: Callable[[dict[str, Any]], dict[str, Any] | None] | None
    ) -> Any:
        deadline = time.monotonic() + ANSWERING
        frames.send(self._channel, call)
        for _ in range(MAX_REQUESTS):
            said = frames.receive(self._channel, deadline)
            if not isinstance(said, dict) or "error" in said:
                self._is_over = not isinstance(said, dict) or bool(said.get("over"))
                raise _Wrong(clean(str(said["error"] if isinstance(said, dict) else said))[:2_000], said)
            if "printed" in said:
                sys.stdout.write(clean(str(said["printed"]))[:20_000] + "\n")
                continue
            if "answer" in said or serve is None:
                return said.get("answer")
            reply = serve(said)
            if reply is not None:
                frames.send(self._channel, reply)
        self._break_off()
        raise _Wrong(f"it sent more than {MAX_REQUESTS} requests in one call")

    def _break_off(self) -> None:
        """Close the connection, so that later calls fail at once instead of waiting."""
        self._is_over = True
        self._channel.close()


class _Wrong(Exception):
    """An error that the learner's code reported. ``said`` is the jail's message."""

    def __init__(self, text: str, said: object = None) -> None:
        super().__init__(text)
        self.said = said if isinstance(said, dict) else {}


class _Cluster:
    """The cluster API that a jailed controller can use during a call."""

    def __init__(
        self,
        allowed: Sequence[str],
        cache: LearnerClient,
        client: LearnerClient | None = None,
        log: Callable[[str], None] = lambda text: None,
        event: Callable[..., None] = lambda *_: None,
    ) -> None:
        self._allowed, self._cache, self._client, self._log, self._event = allowed, cache, client, log, event

    def answer(self, said: dict[str, Any]) -> dict[str, Any] | None:
        """Handle a message from the controller. Return the reply, or None if the message needs none."""
        if "log" in said:
            self._log(str(said["log"]))
        elif "event" in said:
            with contextlib.suppress(TypeError, ValueError):
                obj, reason, message, kind = said["event"]
                self._event(from_dict(obj, strict=False, unstructured=True), reason, message, kind)
        else:
            return self._respond(said.get("ask"), self._cache if said.get("cache") else self._client or self._cache)
        return None

    def _respond(self, plain: Any, client: LearnerClient) -> dict[str, Any]:
        try:
            request = load_request(plain)
        except (msgspec.ValidationError, TypeError) as error:
            return _refusal(400, "BadRequest", f"this is not a valid request: {error}")
        target = f"{request.resource}/{request.subresource}".rstrip("/")
        is_theirs = request.verb not in READS and is_components(Entry(0, "request", plain))
        is_reserved = (request.subresource not in SUBRESOURCES or is_theirs) and target not in self._allowed
        if request.verb not in VERBS or is_reserved:
            what = f"{request.verb} {target}"
            return _refusal(403, "Forbidden", f"{what}: while grading, only Kubernetes' own components do this")
        # The request is rebuilt because the grader, not the learner's code, decides its user.
        own = Request(
            verb=request.verb,
            resource=request.resource,
            group=request.group,
            version=request.version,
            namespace=request.namespace,
            name=request.name,
            subresource=request.subresource,
            body=request.body,
            content_type=request.content_type,
            options=request.options,
            user=client.user,
            user_agent=client.user_agent,
        )
        response = client.request(own)
        return {"code": response.code, "body": _dumped(response.body)}


def _refusal(code: int, reason: str, message: str) -> dict[str, Any]:
    return {"code": code, "body": ApiError(code, reason, message).status()}


def _dumped(body: Any) -> Any:
    if isinstance(body, ListBody):
        return {"list": [to_dict(one) for one in body.items], "resourceVersion": body.resourceVersion}
    return to_dict(body)


class _Points:
    """The base class of the proxies for learners' scheduler plugins."""

    ask: tuple[Borrowed, str]


def _asking(point: str) -> Callable[..., Any]:
    def ask(self: _Points, pod: Any, nodes: Any, state: Any, handle: Any) -> Any:
        borrowed, name = self.ask
        found = borrowed.ask_plugin(name, point, pod, nodes, state, handle)
        return found["nodes"] if isinstance(found, dict) and "nodes" in found else found

    return ask


def _normalize(self: _Points, pod: Any, nodes: Any, scores: Any, state: Any, handle: Any) -> Any:
    borrowed, name = self.ask
    given = [scores[node.name] for node in nodes]
    return borrowed.ask_plugin(name, "normalize_score", pod, nodes, state, handle, scores=given)


class _Controller:
    """The base class of the proxies for learners' controllers. Each instance has its own instance in the jail."""

    ask: tuple[Borrowed, str]

    def __init__(self) -> None:
        self._instance = self.ask[0].new_instance()

    def call(self, what: str, asked: dict[str, Any], now: datetime, **parts: Any) -> Any:
        borrowed, name = self.ask
        return borrowed.ask_controller(what, {"name": name, "instance": self._instance, **asked}, now, **parts)


def _reconcile(self: _Controller, client: Any, request: Any, log: Any, event: Any, cache: Any, now: datetime) -> Any:
    asked = {"namespace": request.namespace, "wanted": request.name}
    after = self.call("reconcile", asked, now, cache=cache, client=client, log=log, event=event)
    return Result(requeue_after=after) if isinstance(after, int) and after > 0 else None


def _requests_for(self: _Controller, obj: Any, cache: Any, now: datetime) -> Any:
    found = self.call("requests_for", {"obj": to_dict(obj)}, now, cache=cache)
    return [tuple(one) if isinstance(one, list) else one for one in found or ()]


def _on_watch_event(self: _Controller, type: str, obj: Any, old: Any, log: Any, cache: Any, now: datetime) -> None:
    self.call("on_watch_event", {"type": type, "obj": to_dict(obj), "old": to_dict(old)}, now, cache=cache, log=log)


_PROXY_METHODS = {"reconcile": _reconcile, "requests_for": _requests_for, "on_watch_event": _on_watch_event}
