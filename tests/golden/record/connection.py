"""A connection that carries the requests of the lab's `Client` to a real API server."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable
from functools import partial
from typing import Any

import httpx2 as httpx

from k8slab.kube.api.codec import encode_json, from_dict
from k8slab.kube.api.request import ListBody, Request, Response, WatchEvent
from k8slab.kube.api.scheme import SCHEME
from tests.golden.record import RecordingError
from tests.golden.record.wall_clock import WallClock

METHODS = {"get": "GET", "list": "GET", "create": "POST", "update": "PUT", "patch": "PATCH"}
METHODS |= {"delete": "DELETE", "deletecollection": "DELETE"}
WATCH_SECONDS = 24 * 3600
Sink = Callable[[dict[str, Any], int], None]
"""A function that receives a watch event as JSON, and the time of its arrival."""


class Connection:
    """The requests and watches of one HTTP client. It passes on only the options that the runners use."""

    def __init__(self, http: httpx.Client, clock: WallClock) -> None:
        self.http, self.clock = http, clock

    def handle(self, request: Request) -> Response:
        """Send a request, and decode the answer into the lab's types."""
        options = request.options
        selectors = {"labelSelector": options.label_selector, "fieldSelector": options.field_selector}
        query = {name: value for name, value in selectors.items() if value}
        if request.verb == "watch":
            # A watch from the newest revision can time out, because an old etcd does not report its progress.
            query["resourceVersion"] = options.resource_version or "0"
            return Response(200, Watch(self, _path(request), query, partial(_deliver, request.sink)))
        method, body = METHODS[request.verb], request.body
        if method == "DELETE":
            body = {
                "gracePeriodSeconds": options.grace_period_seconds,
                "propagationPolicy": options.propagation_policy,
                "preconditions": options.preconditions,
            }
        headers = {"Content-Type": request.content_type, "User-Agent": request.user_agent}
        content = None if body is None else encode_json(body)
        answer = self.http.request(method, _path(request), params=query, content=content, headers=headers)
        if not answer.is_success or method == "DELETE":
            is_json = answer.headers.get("Content-Type") == "application/json"
            return Response(answer.status_code, answer.json() if is_json else answer.text)
        return Response(answer.status_code, _list(answer.json()) if request.verb == "list" else typed(answer.json()))

    def watch_json(self, resource: str, sink: Sink) -> None:
        """Watch a resource without decoding it, because the lab's types would drop the fields of a newer version."""
        found = SCHEME.resource(resource)
        request = Request(verb="watch", resource=found.plural, group=found.group, version=found.version)
        Watch(self, _path(request), {"resourceVersion": "0"}, sink)


class Watch:
    """A watch that lasts as long as the control plane. If it ends earlier, the clock raises RecordingError."""

    def __init__(self, connection: Connection, path: str, query: dict[str, str], sink: Sink) -> None:
        self.path, self.sink, self.clock = path, sink, connection.clock
        query = query | {"watch": "true", "timeoutSeconds": str(WATCH_SECONDS)}
        request = connection.http.build_request("GET", path, params=query, timeout=None)
        answer = connection.http.send(request, stream=True).raise_for_status()
        threading.Thread(target=self._read, args=(answer,), daemon=True).start()

    def newest(self, obj: Any, time: int | None = None) -> Any:
        """Return the object itself: a real API server sends every renewal."""
        return obj

    def _read(self, answer: httpx.Response) -> None:
        reason = "the API server closed it"
        try:
            for line in answer.iter_lines():
                event = json.loads(line)
                if event["type"] == "ERROR":
                    reason = event["object"]["message"]
                    break
                self.clock.post(self.sink, event, self.clock.real())
        except (httpx.HTTPError, ValueError) as error:
            reason = str(error)
        self.clock.post(self._fail, reason)

    def _fail(self, reason: str) -> None:
        raise RecordingError(f"the watch of {self.path} ended: {reason}")


def typed(data: dict[str, Any]) -> Any:
    """Return an object in the lab's types. A Status stays as it is."""
    return data if data["kind"] == "Status" else from_dict(data, strict=False, unstructured=True)


def _list(data: dict[str, Any]) -> ListBody:
    kind = {"apiVersion": data["apiVersion"], "kind": data["kind"].removesuffix("List")}
    items = tuple(typed(kind | item) for item in data["items"])
    return ListBody(items=items, resourceVersion=data["metadata"]["resourceVersion"])


def _deliver(sink: Callable[[WatchEvent], None], event: dict[str, Any], _arrival: int) -> None:
    obj = typed(event["object"])
    sink(WatchEvent(event["type"], obj, int(obj.metadata.resourceVersion)))


def _path(request: Request) -> str:
    root = f"/apis/{request.group}" if request.group else "/api"
    scope = request.namespace and f"namespaces/{request.namespace}"
    name = None if request.verb == "create" and not request.subresource else request.name
    return "/".join(
        part for part in (root, request.version, scope, request.resource, name, request.subresource) if part
    )
