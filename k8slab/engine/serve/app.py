"""The ASGI application, which authenticates and routes requests and turns every failure into a Status.

Follows the handler chain of kube-apiserver (`apiserver/pkg/server/config.go`, DefaultBuildHandlerChain).
"""

from __future__ import annotations

import asyncio
import logging
import uuid
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.engine.serve import faults, images
from k8slab.engine.serve.auditing import Auditing, finish, refused
from k8slab.engine.serve.authentication import Authenticator, unauthorized
from k8slab.engine.serve.authorization import check_path, needs_rules
from k8slab.engine.serve.componentmetrics import (
    KUBELET,
    target_of,
)
from k8slab.engine.serve.exchange import JSON, TEXT, Disconnected, Exchange, Message, Receive, Send
from k8slab.engine.serve.limits import DEFAULT_LIMITS, RETRY_AFTER, TOO_MANY, Gatekeeper, Limits, TooManyRequests
from k8slab.engine.serve.metrics import Metrics
from k8slab.engine.serve.openapi import OpenAPI, digest
from k8slab.engine.serve.resources import Resources, is_resource
from k8slab.errors import ApiError, bad_request, method_not_allowed, not_found
from k8slab.kube.api.request import ANONYMOUS, Request, Response, UserInfo
from k8slab.kube.apiserver.admission.connect import admit_connection
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.encoding import encode, headers_of, wants_pretty, written
from k8slab.kube.apiserver.health import Health
from k8slab.kube.apiserver.impersonation import acting_as
from k8slab.kube.apiserver.paths import check_method, document

if TYPE_CHECKING:
    from k8slab.engine.serve.cluster_access import Door

LOG = logging.getLogger("k8slab.serve")
PROBES = ("/healthz", "/livez", "/readyz")
METRICS = "text/plain; version=0.0.4; charset=utf-8"
READ_METHODS = ("GET", "HEAD")
ELECTION, MOMENT = 7.0, 0.05
"""The longest time that a request waits for an etcd leader, and the polling interval, in seconds."""
LABS_OWN = (faults.PATH, images.PATH)
"""The paths that only k8slab has (`/faults`, `/images`). They respond even if no API server is running."""


class App:
    """The ASGI application that serves one cluster's Kubernetes API over HTTP.

    Args:
        door: passes requests to the cluster under its lock.
        authenticator: identifies the user of each request.
        address: the host and port at which clients reach the server.
        auditing: writes the audit log.
        limits: the concurrency limits.
    """

    def __init__(
        self,
        door: Door,
        authenticator: Authenticator,
        address: str,
        auditing: Auditing | None = None,
        limits: Limits = DEFAULT_LIMITS,
    ) -> None:
        self.door = door
        self.scheme = door.cluster.server.scheme
        self.authenticator = authenticator
        self.address = address
        self.auditing = auditing
        self.metrics = Metrics(door.cluster, door.committer)
        self.gatekeeper = Gatekeeper(limits)
        self.draining = False
        problems = {"etcd": self._etcd_problem, "etcd-readiness": self._etcd_problem, "shutdown": self._shutdown}
        self.health = Health(problems)
        self._resources = Resources(door, authenticator)
        self._openapi = OpenAPI(door.cluster.server)

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        """Answer one request (ASGI)."""
        if scope["type"] != "http":
            raise RuntimeError(f"unexpected {scope['type']} connection")
        exchange = Exchange(scope, receive, send)
        exchange.meter = self.metrics.begin(exchange)
        audit_id = exchange.header("audit-id") or str(uuid.uuid4())
        exchange.extra_headers.append((b"audit-id", audit_id.encode("latin-1")))
        failure: Exception | None = None
        try:
            await self._serve(exchange, audit_id)
        except Disconnected:
            pass
        except TooManyRequests:
            exchange.meter.terminated(429)
            await exchange.answer(429, TOO_MANY, TEXT, [(b"retry-after", RETRY_AFTER.encode())])
        except ApiError as error:
            if exchange.note is not None:
                refused(exchange.note, error)
            await _refuse(exchange, error)
        except Exception as error:
            failure = error
            LOG.exception("%s %s failed", exchange.method, exchange.path)
            text = "an error on the server has prevented the request from succeeding"
            await _refuse(exchange, ApiError(500, "InternalError", f"Internal error occurred: {text}"))

        finally:
            exchange.meter.end(exchange.code)
            finish(exchange, exchange.code, failure)

    async def _serve(self, exchange: Exchange, audit_id: str) -> None:
        if exchange.path.rstrip("/") not in LABS_OWN:
            await self._reach(exchange)
        if exchange.is_overlong:
            raise bad_request("the request has too many query parameters")
        try:
            exchange.user = await self._authenticate(exchange)
        except ApiError as error:
            if self.auditing is not None:
                self.auditing.rejected(exchange, audit_id, error)
            raise
        if self.auditing is not None:
            self.auditing.begin(exchange, audit_id)
        kind = "long" if exchange.meter.is_long else exchange.meter.kind
        if exchange.path.startswith(PROBES):
            await self._handle(exchange)
            return
        self.gatekeeper.enter(kind, exchange.user.groups)
        try:
            await self._handle(exchange)
        finally:
            self.gatekeeper.leave(kind)

    async def _authenticate(self, exchange: Exchange) -> UserInfo:
        if self.authenticator.reads_cluster(exchange):
            return await self.door.read(self.authenticator.authenticate, exchange)
        return self.authenticator.authenticate(exchange)

    async def _reach(self, exchange: Exchange) -> None:
        """Wait for the API server during an etcd leader election. Raises Disconnected if no server is listening."""
        server, waited = self.authenticator.server, 0.0
        while server.is_passing and waited < ELECTION:
            await asyncio.sleep(MOMENT)
            waited += MOMENT
        if not server.running and server.trouble is None:
            exchange.refuse()
            raise Disconnected

    async def _handle(self, exchange: Exchange) -> None:
        if exchange.follow_up is not None:
            await self.door.handle(exchange.follow_up)
        component = target_of(exchange.path)
        if component is not None and exchange.method in READ_METHODS:
            await self._proxied(exchange, *component)
            return
        if is_resource(exchange.path):
            await self._resources.serve(exchange)
            return
        if needs_rules(self.authenticator, exchange):
            await self.door.read(check_path, self.authenticator, exchange)
        else:
            check_path(self.authenticator, exchange)
        if exchange.path.rstrip("/") == faults.PATH:
            await self._lab(exchange, faults.state, faults.inflict)
            return
        if exchange.path.rstrip("/") == images.PATH:
            await self._lab(exchange, images.listed, images.bring)
            return
        if exchange.path.rstrip("/") == "/metrics":
            # Read the metrics while the cluster cannot change.
            await exchange.answer(200, (await self.door.enter(self.metrics.text)).encode(), METRICS)
            return
        # Health checks read nothing from the cluster, so they are answered while a cell holds its lock.
        is_probe = exchange.path.startswith(PROBES)
        response, content_type = (
            self._document(exchange) if is_probe else await self.door.read(self._document, exchange)
        )
        check_method(exchange.method, exchange.path, response)
        if exchange.path.startswith("/openapi/") and isinstance(response.body, bytes):
            await _send_if_changed(exchange, response.body, content_type)
        else:
            await _send(exchange, response, content_type)

    async def _lab(self, exchange: Exchange, state: Callable[..., Any], change: Callable[..., Any]) -> None:
        """Serve a lab-only endpoint: GET returns its state, and POST changes it."""
        if exchange.method == "POST":
            found = await self.door.enter(change, self.door.cluster, await exchange.body())
        elif exchange.method in READ_METHODS:
            found = await self.door.enter(state, self.door.cluster)
        else:
            raise method_not_allowed()
        await _send(exchange, Response(200, found), JSON)

    def _document(self, exchange: Exchange) -> tuple[Response, str]:
        """Return the response and content type for a non-resource path."""
        path, accept = exchange.path, exchange.header("accept")
        if path.startswith("/openapi/"):
            return self._openapi.document(path.rstrip("/"), accept)
        return document(self.authenticator.server, self.health, path, exchange.query_string, accept, self.address)

    async def _proxied(self, exchange: Exchange, component: str, node: str) -> None:
        """Serve another component's metrics through the API server's proxy."""
        resource, name = ("nodes", node) if component == KUBELET else ("pods", f"{component}-{node}")
        request = Request(verb="get", resource=resource, name=name, subresource="proxy", user=exchange.user)
        request = request.replace(namespace=None if component == KUBELET else "kube-system")
        request = request.replace(impersonate=exchange.impersonate, user_agent=exchange.header("user-agent"))
        if exchange.user.name == ANONYMOUS.name and not self.authenticator.anonymous:
            raise unauthorized()
        page = await self.door.enter(self._component_metrics, request, component, node)
        await exchange.answer(200, page.encode(), METRICS)

    def _component_metrics(self, request: Request, component: str, node: str) -> str:
        cluster = self.door.cluster
        if request.impersonate is not None:
            request = acting_as(cluster.server.authorizer, request)
        cluster.server.authorize(request)
        admit_connection(Call(cluster.server, request, cluster.server.endpoint(request.resource)), {"path": "/metrics"})
        if cluster.server.peek(request.resource, request.name, request.namespace) is None:
            raise not_found(request.resource, request.name)
        return self.metrics.component(component, node)

    def drain(self) -> None:
        """Begin shutdown: fail readiness checks and end all watches. Call this on the event loop's thread."""
        self.draining = True
        self._resources.drain()

    def _shutdown(self) -> str:
        return "process is shutting down" if self.draining else ""

    def _etcd_problem(self) -> str:
        committer = self.door.committer
        return committer.alarm if committer is not None else ""


async def _send(exchange: Exchange, response: Response, content_type: str) -> None:
    body = written(response.body, content_type, wants_pretty(exchange.query, exchange.header("user-agent")))
    await exchange.answer(response.code, body, content_type, headers_of(response))


async def _send_if_changed(exchange: Exchange, body: bytes, content_type: str) -> None:
    """Send a document with its ETag, or 304 Not Modified if the client already has it."""
    etag = f'"{digest(body)}"'
    headers = [(b"etag", etag.encode()), (b"vary", b"Accept")]
    known = [each.strip().removeprefix("W/") for each in exchange.header("if-none-match").split(",")]
    if etag in known or "*" in known:
        await exchange.answer(304, b"", content_type, headers)
    else:
        await exchange.answer(200, body, content_type, headers)


async def _refuse(exchange: Exchange, error: ApiError) -> None:
    """Send an error response, unless a response has already started."""
    if exchange.begun:
        return
    status = error.status()
    await exchange.answer(error.code, encode(status), JSON, headers_of(Response(error.code, status)))
