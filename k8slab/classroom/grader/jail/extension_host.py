"""The jail side of a learner's controllers and scheduler plugins.

Each hidden check calls them by name over its own socket. Their API requests are forwarded to the check's API server.
Both directions carry plain data.
"""

from __future__ import annotations

import signal
import socket
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import datetime
from functools import partial
from types import SimpleNamespace
from typing import Any

from k8slab.classroom.grader.jail import frames
from k8slab.engine.cluster.extensions.components import CONTROLLER, PLUGIN
from k8slab.engine.cluster.gate import dump_request
from k8slab.engine.controllers.custom import Calls, calls_of, result_of
from k8slab.engine.controllers.learnerclient import LearnerClient
from k8slab.engine.scheduler.cache import Cache
from k8slab.engine.scheduler.custom_plugins import methods_of
from k8slab.engine.scheduler.framework import CycleState, PreFilterResult, Status
from k8slab.errors import ApiError
from k8slab.kube.api.codec import from_dict, to_dict
from k8slab.kube.api.request import ListBody, Request, Response
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.client import Request as Wanted
from k8slab.kube.client.calls import Call, CodeError
from k8slab.kube.client.monitor import Monitor
from k8slab.kube.client.shared_state import SharedState
from k8slab.notebook.lab import Lab

#: The CPU time limit in seconds for all calls of the learner's code in one check.
SECONDS = 6
#: The number of lines after which one call counts as an endless loop. They take less than `SECONDS`.
MAX_LINES = 3_000_000
#: The extension points that a check can call, each with the method that runs it for a learner's plugin.
POINTS = {
    "pre_filter": "answer_pre_filter",
    "filter": "answer_filter_nodes",
    "pre_score": "answer_pre_score",
    "score": "answer_score_nodes",
    "normalize_score": "answer_normalize",
}


def described(lab: Any) -> list[dict[str, Any]]:
    """Describe the learner's controllers and plugins in a lab, as plain data."""
    if not isinstance(lab, Lab):
        return []
    found: dict[tuple[str, str], dict[str, Any]] = {}
    controllers = lab.controllers
    for kind, name, target in lab.cluster.extensions.brought:
        if kind == CONTROLLER and name in controllers:
            watching = controllers[name].watching
            about: dict[str, Any] = {"watch": watching.watch, "owns": list(watching.owns), "also": list(watching.also)}
            about["methods"] = [method for method, call in controllers[name].calls._asdict().items() if call]
        elif kind == PLUGIN:
            target, _, weight, point = getattr(target, "recipe", (target, name, target.weight, ""))
            about = {"weight": weight, "points": methods_of(target, name, point)}
        else:
            continue
        found[(kind, name)] = {"kind": kind, "name": name, **about}
    return list(found.values())


class _TooLong(BaseException):
    """Raised when the CPU time limit is exceeded."""


class Lent:
    """A server that handles calls to a lab's controllers and plugins over a socket."""

    def __init__(self, channel: socket.socket, lab: Lab) -> None:
        self._channel, self._lab = channel, lab
        self._controllers: dict[int, Calls] = {}
        self._shared: dict[str, SharedState] = {}
        self._plugins: dict[str, Any] = {}
        self._scheduler = SimpleNamespace(clock=SimpleNamespace(now=0), cache=Cache(journalled=False))
        self._attempt: tuple[Any, dict[str, Any]] = (None, {})
        self._left: float = SECONDS

    def serve(self) -> None:
        """Handle calls until the socket closes."""
        with suppress(frames.ChannelClosed):
            while True:
                call = frames.receive(self._channel)
                frames.send(self._channel, self._answer(call))

    def _answer(self, call: dict[str, Any]) -> dict[str, Any]:
        begun = time.process_time()
        try:
            with _limited(self._left):
                return {"answer": getattr(self, f"_{call['op']}")(**call["with"])}
        except _TooLong:
            return {"error": f"{call['with']['name']} used more than {SECONDS} s of CPU time", "over": True}
        except frames.ChannelClosed:
            raise
        except CodeError as error:
            return {"error": str(error), "detail": error.detail, "api": error.is_api_error, "over": error.is_endless}
        except (ApiError, NoMatch) as error:
            return {"error": str(error)}
        finally:
            self._left = max(self._left - time.process_time() + begun, 0.01)

    def _begin(self, name: str) -> None:
        """Reset the controllers, plugins and time limit for the next check."""
        self._controllers, self._plugins, self._left = {}, {}, SECONDS

    # -- controllers

    def _reconcile(self, name: str, instance: int, now: str, namespace: str, wanted: str) -> int:
        """Run a controller's reconcile function. Return the requeue delay in microseconds, or 0 for no requeue."""
        call = self._controller(name, instance).reconcile
        client = LearnerClient(self._ask, None, None, user_agent=name, scheme=self._lab.cluster.server.scheme)
        answer = self._run(call, now, client=client, request=Wanted(namespace, wanted), event=self._event)
        result = result_of(answer, call.where)
        return result.requeue_after if result is not None else 0

    def _requests_for(self, name: str, instance: int, now: str, obj: dict[str, Any]) -> list[list[str]]:
        found = self._run(self._controller(name, instance).requests_for, now, obj=self._object(obj))
        return [list(map(str, pair)) for pair in found or ()]

    def _on_watch_event(self, name: str, instance: int, now: str, type: str, obj: Any, old: Any) -> None:
        call = self._controller(name, instance).on_watch_event
        self._run(call, now, type=type, obj=self._object(obj), old=self._object(old))

    def _run(self, call: Call, now: str, **values: Any) -> Any:
        cache = LearnerClient(partial(self._ask, cache=True), None, None, scheme=self._lab.cluster.server.scheme)
        values |= {"log": self._log, "cache": cache, "now": datetime.fromisoformat(now)}
        printed: list[str] = []
        try:
            return Monitor(MAX_LINES, quiet=True).run(call, printed.append, **values)
        finally:
            if printed:
                frames.send(self._channel, {"printed": "\n".join(printed)})

    def _controller(self, name: str, instance: int) -> Calls:
        """Return an instance of the learner's controller. On first use it is created, with its globals reset."""
        if instance not in self._controllers:
            known = self._lab.controllers[name]
            self._shared.setdefault(name, SharedState(known.target)).restore()
            self._controllers[instance] = calls_of(name, known.target, known.watching)
        return self._controllers[instance]

    def _ask(self, request: Request, cache: bool = False) -> Response:
        """Forward an API request to the check's cluster or to the controller's cache, and return the response."""
        frames.send(self._channel, {"ask": dump_request(request), "cache": cache})
        said = frames.receive(self._channel)
        return Response(said["code"], self._object(said["body"]) if said["code"] < 400 else said["body"])

    def _log(self, text: object) -> None:
        frames.send(self._channel, {"log": str(text)[:2_000]})

    def _event(self, obj: Any, reason: str, message: str, type: str = "Normal") -> None:
        frames.send(self._channel, {"event": [to_dict(obj), str(reason), str(message), str(type)]})

    def _object(self, data: Any) -> Any:
        if isinstance(data, dict) and "list" in data:
            items = tuple(map(self._object, data["list"]))
            return ListBody(items=items, resourceVersion=data["resourceVersion"])
        if not isinstance(data, dict) or data.get("kind") == "Status":
            return data
        return from_dict(data, strict=False, scheme=self._lab.cluster.server.scheme, unstructured=True)

    # -- plugins

    def _plugin(self, name: str, point: str, pod: dict[str, Any], nodes: list[str], about: dict[str, Any]) -> Any:
        """Run a plugin's extension point for a Pod and some nodes.

        ``about`` has the cluster's state and the attempt's ID.
        """
        cache = self._scheduler.cache = Cache(journalled=False)
        for node, pods in about["nodes"]:
            cache.set_node(self._object(node))
            for one in pods:
                cache.assume(cache.interner.info(self._object(one)), node["metadata"]["name"])
        cache.refresh()
        self._scheduler.clock.now = about["now"]
        if self._attempt[0] != about["attempt"]:
            self._attempt = about["attempt"], {}
        state = CycleState(cache.interner.info(self._object(pod)), cache)
        state.data = self._attempt[1]
        more = [about["scores"]] if "scores" in about else []
        ask = getattr(self._made(name), POINTS[point])
        found = ask(state, state.pod, [cache.by_name[one] for one in nodes], *more)
        return [_plain(one) for one in found] if isinstance(found, list) else _plain(found)

    def _made(self, name: str) -> Any:
        if name not in self._plugins:
            brought = reversed(self._lab.cluster.extensions.brought)
            plugin = next(one.target for one in brought if (one.kind, one.name) == (PLUGIN, name))()
            plugin.setup({}, self._scheduler)
            self._plugins[name] = plugin
        return self._plugins[name]


def _plain(answer: Any) -> Any:
    """Convert a plugin's result to JSON data: True, a rejection reason, a score, or the names of the eligible nodes."""
    if isinstance(answer, Status):
        return answer.message or "no"
    if isinstance(answer, PreFilterResult):
        return {"nodes": list(answer.node_names)}
    return True if answer is None else answer


@contextmanager
def _limited(seconds: float) -> Iterator[None]:
    """Raise `_TooLong` if the block uses more than ``seconds`` of CPU time."""
    if not hasattr(signal, "setitimer"):
        yield  # on Windows only the caller's deadline applies (`extension_proxy.ANSWERING`)
        return

    def stop(*_: object) -> None:
        raise _TooLong

    before = signal.signal(signal.SIGPROF, stop)
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
        signal.signal(signal.SIGPROF, before)
