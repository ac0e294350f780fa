"""HTTP handlers for resource requests, which pass them to the API server (`apiserver/pkg/endpoints/handlers`)."""

from __future__ import annotations

import asyncio
import json
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from k8slab.engine.serve import charts, protobuf
from k8slab.engine.serve.auditing import with_note
from k8slab.engine.serve.authentication import unauthorized
from k8slab.engine.serve.logs import serve_log
from k8slab.engine.serve.streaming import SUBRESOURCES as SESSIONS
from k8slab.engine.serve.streaming import Streaming
from k8slab.engine.serve.watching import DEFAULT_TIMEOUT, EventCache, Rounds, Stream, serve_watch
from k8slab.errors import bad_request, unsupported_media_type
from k8slab.kube.api import documents
from k8slab.kube.api.request import ANONYMOUS, APPLY_PATCH, ListBody, Request, Response
from k8slab.kube.apiserver.discovery import PAGE_NOT_FOUND
from k8slab.kube.apiserver.encoding import detect_content_type, headers_of, wants_pretty, written
from k8slab.kube.apiserver.negotiation import JSON, YAML, negotiate
from k8slab.kube.apiserver.paths import TEXT, is_unknown_group
from k8slab.kube.apiserver.presentation import present
from k8slab.kube.apiserver.routes import locate, request_for

if TYPE_CHECKING:
    from k8slab.engine.serve.authentication import Authenticator
    from k8slab.engine.serve.cluster_access import Door
    from k8slab.engine.serve.exchange import Exchange

BODY_METHODS = ("POST", "PUT", "PATCH", "DELETE")
#: A list with more items than this is encoded on another thread, so that it does not delay other requests.
MANY = 500
#: Seconds before its timeout at which a watch with bookmarks gets a final bookmark.
LAST_BOOKMARK = 2.0


class Resources:
    """The handler for all paths under `/api/<version>/` and `/apis/<group>/<version>/`."""

    def __init__(self, door: Door, authenticator: Authenticator) -> None:
        self.door = door
        self.server = door.cluster.server
        self._authenticator = authenticator
        self._events = EventCache(self.server)
        self._rounds = Rounds()
        self._streams: set[Stream] = set()
        self._streaming = Streaming(door)

    def drain(self) -> None:
        """End all watches as if they had timed out, so that clients reconnect."""
        for stream in self._streams:
            stream.close()

    async def serve(self, exchange: Exchange) -> None:
        """Respond to a request. Raises ApiError for HTTP-level errors."""
        if exchange.user.name == ANONYMOUS.name and not self._authenticator.anonymous:
            raise unauthorized()
        request = await self._request(exchange)
        if request.subresource in SESSIONS and request.resource == "pods":
            await self._streaming.serve(exchange, request)
            return
        media_type, accept = negotiate(exchange.header("accept"), request)
        if request.verb == "watch":
            await self._watch(exchange, request, accept)
        elif request.subresource == "log" and request.verb == "get":
            await serve_log(self.door, exchange, request)
        else:
            if request.resource in charts.BROUGHT and request.user_agent.startswith(charts.HELM):
                await self.door.enter(charts.make_room, self.server, request)
            response = await self.door.handle(request)
            await self._answer(exchange, request, response, media_type, accept)

    async def _request(self, exchange: Exchange) -> Request:
        body = await exchange.body() if exchange.method in BODY_METHODS else b""
        content_type = exchange.header("content-type")
        content: Any = body
        is_object = exchange.method in ("POST", "PUT") or (body and exchange.method == "DELETE")
        if is_object and _media_type(content_type) == protobuf.MEDIA_TYPE:
            content, content_type = protobuf.decode(body), JSON
        elif exchange.method == "DELETE":
            content = _delete_options(body, content_type)
        elif body:
            content = _text(body, _media_type(content_type))
        request = request_for(
            exchange.method,
            exchange.path,
            exchange.query,
            content if exchange.method in BODY_METHODS else None,
            content_type,
            exchange.user,
            exchange.header("user-agent"),
        )
        request = with_note(request, exchange)
        return request if exchange.impersonate is None else request.replace(impersonate=exchange.impersonate)

    async def _answer(
        self, exchange: Exchange, request: Request, response: Response, media_type: str, accept: str
    ) -> None:
        if response.code == 404 and is_unknown_group(self.server.scheme, request.group):
            await exchange.answer(404, PAGE_NOT_FOUND.encode(), TEXT)
            return
        if request.subresource == "proxy" and isinstance(response.body, str):
            kind = response.content_type or detect_content_type(response.body)
            await exchange.answer(response.code, written(response.body, kind, False), kind, headers_of(response))
            return
        pretty = wants_pretty(exchange.query, exchange.header("user-agent"))
        shown = await self.door.convert(accept, present, self.server, request, response, accept, media_type != YAML)
        if isinstance(response.body, ListBody) and len(response.body.items) > MANY:
            body = await asyncio.to_thread(written, shown.body, media_type, pretty)
        else:
            body = written(shown.body, media_type, pretty)
        content_type = media_type if shown.code == response.code else JSON
        await exchange.answer(shown.code, body, content_type, headers_of(response))

    async def _watch(self, exchange: Exchange, request: Request, accept: str) -> None:
        options = request.options
        timeout = float(options.timeout_seconds or DEFAULT_TIMEOUT)
        stream = Stream(asyncio.get_running_loop(), self.door.seen, self._rounds, exchange.abort)
        self._streams.add(stream)
        # The client's timeout is in real time, but the API server's own timer would count virtual seconds.
        asked = request.replace(sink=stream.push, options=replace(options, timeout_seconds=0))
        response = await self.door.handle(asked)
        if not response.is_success:
            self._streams.discard(stream)
            await self._answer(exchange, request, response, JSON, "")
            return
        last = asyncio.create_task(self._bookmark(response.body, timeout, options.allow_watch_bookmarks))
        try:
            await serve_watch(self.door, exchange, stream, request, accept, self._events, timeout)
        finally:
            last.cancel()
            stream.close()
            self._streams.discard(stream)
            await self.door.enter(response.body.stop)

    async def _bookmark(self, watch: Any, timeout: float, wanted: bool) -> None:
        if wanted and timeout > LAST_BOOKMARK:
            await asyncio.sleep(timeout - LAST_BOOKMARK)
            await self.door.enter(watch.bookmark)


def is_resource(path: str) -> bool:
    """Return whether a path refers to a resource. Raises ApiError if it has too many segments."""
    return locate(path) is not None


def _delete_options(body: bytes, content_type: str) -> Any:
    """Parse a DeleteOptions body into plain data, or return None if it is empty. Raises ApiError."""
    if not body.strip():
        return None
    kind = _media_type(content_type) or JSON
    try:
        if kind == JSON:
            data = json.loads(body)
        elif kind == YAML:
            data = documents.load(body.decode())
        else:
            raise unsupported_media_type((JSON, YAML, protobuf.MEDIA_TYPE))
    except (ValueError, RecursionError, documents.DocumentError) as error:
        raise bad_request(f"couldn't get version/kind; json parse error: {error}") from None
    if data is not None and not isinstance(data, dict):
        raise bad_request("couldn't get version/kind; json parse error: expected an object")
    return data


def _text(body: bytes, media_type: str) -> str:
    """Decode a body. As in Go, invalid UTF-8 is replaced in JSON and rejected in YAML."""
    try:
        return body.decode()
    except UnicodeDecodeError:
        if media_type in (YAML, APPLY_PATCH):
            raise bad_request("error converting YAML to JSON: yaml: invalid leading UTF-8 octet") from None
        return body.decode(errors="replace")


def _media_type(content_type: str) -> str:
    return content_type.partition(";")[0].strip()
