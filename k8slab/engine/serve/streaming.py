"""Handlers for the streaming subresources pods/exec, pods/attach and pods/portforward.

Follows `registry/core/pod/rest/subresources.go`, the API server's proxies to the kubelet
(`apimachinery/pkg/util/proxy/upgradeaware.go`, `apiserver/pkg/util/proxy/streamtranslator.go`, `streamtunnel.go`), and
the kubelet's own responses.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, Any

from k8slab.engine.serve import portforward, remotecommand
from k8slab.engine.serve.exchange import TEXT, parameters
from k8slab.engine.serve.output_buffer import Outlet
from k8slab.engine.serve.upgrade import SPDY, WEBSOCKET, offered, to_spdy, to_websocket, upgrade_of
from k8slab.errors import bad_request
from k8slab.kube.api.request import Request, Response
from k8slab.kube.apiserver.encoding import encode, headers_of, plain
from k8slab.kube.apiserver.routes import is_true

if TYPE_CHECKING:
    from k8slab.engine.serve.cluster_access import Door
    from k8slab.engine.serve.exchange import Exchange

SUBRESOURCES = frozenset({"exec", "attach", "portforward"})
#: The prefix that the API server adds to a kubelet's error when a session cannot start.
KUBELET = "unable to upgrade connection: "
MAX_PORTS = 128
_FLAGS = ("stdin", "stdout", "stderr", "tty")


class Streaming:
    """The handler for exec, attach and port-forward requests."""

    def __init__(self, door: Door) -> None:
        self._door = door

    async def serve(self, exchange: Exchange, request: Request) -> None:
        """Run the requested session, or respond with the reason why it cannot start. Raises ApiError."""
        upgrade = upgrade_of(exchange)
        if not upgrade:
            raise bad_request("Upgrade request required")
        options = options_of(exchange, request.subresource)
        protocol = _agreed(exchange, request.subresource, upgrade)
        if protocol is None:
            await _no_protocol(exchange, request.subresource, upgrade)
            return
        outlet = Outlet(asyncio.get_running_loop(), self._door.keep_files)
        response = await self._door.handle(request.replace(body=options, sink=outlet.push, content_type=""))
        if not response.is_success:
            await self._refuse(exchange, response, protocol)
        elif request.subresource == "portforward":
            await self._forward(exchange, upgrade, protocol, options, response.body)
        else:
            await self._command(exchange, upgrade, protocol, options, response.body, outlet)

    async def _refuse(self, exchange: Exchange, response: Response, protocol: str) -> None:
        status = plain(response.body)
        said = status.get("message", "")
        if not said.startswith(KUBELET):
            await exchange.answer(response.code, encode(status), headers=headers_of(response))
        elif protocol == remotecommand.V5:
            # The API server has upgraded this client's connection before it asks the kubelet.
            socket = await to_websocket(exchange, protocol)
            await remotecommand.WebSocketCommand(socket, protocol, Outlet(), _nowhere).refuse(status)
        else:
            await exchange.answer(response.code, said.removeprefix(KUBELET).encode() + b"\n", TEXT)

    async def _command(
        self, exchange: Exchange, upgrade: str, protocol: str, options: dict[str, Any], session: Any, outlet: Outlet
    ) -> None:
        async def send(action: str, *values: Any) -> None:
            await self._door.enter(lambda: self._door.cluster.sessions.send(session, action, *values))

        runner: Any
        try:
            if upgrade == WEBSOCKET:
                socket = await to_websocket(exchange, protocol)
                runner = remotecommand.WebSocketCommand(socket, protocol, outlet, send)
            else:
                wire = await to_spdy(exchange, protocol)
                runner = remotecommand.SpdyCommand(wire, protocol, outlet, send, _streams(options, protocol))
            await runner.run()
        finally:
            outlet.close()
            # Detach even if the server is stopping, so that the session does not wait for this client forever.
            await asyncio.shield(send("detach"))

    async def _forward(
        self, exchange: Exchange, upgrade: str, protocol: str, options: dict[str, Any], forward: Any
    ) -> None:
        async def ask(method: str, *args: Any) -> Any:
            return await self._door.enter(getattr(forward, method), *args)

        if upgrade == SPDY:
            await portforward.SpdyForward(await to_spdy(exchange, protocol), ask).run()
        elif protocol == portforward.TUNNEL:
            await portforward.SpdyForward(await to_websocket(exchange, protocol), ask).run()
        elif ports := options.get("ports"):
            await portforward.WebSocketForward(await to_websocket(exchange, protocol), protocol, ports, ask).run()
        else:
            raise bad_request('query parameter "port" is required')


async def _nowhere(action: str, *values: Any) -> None:
    """Discard client input, because there is no session."""


def options_of(exchange: Exchange, kind: str) -> dict[str, Any]:
    """Parse the query into PodExecOptions, PodAttachOptions or PodPortForwardOptions."""
    query: dict[str, list[str]] = {}
    for name, value in parameters(exchange.query_string):
        query.setdefault(name, []).append(value)
    if kind == "portforward":
        return {"ports": _ports(query["ports"])} if "ports" in query else {}
    options: dict[str, Any] = {name: True for name in _FLAGS if name in query and is_true(query[name][0])}
    if kind == "attach" and not any(name in query for name in _FLAGS):
        # The API reference says that both default to true, although a real server sets neither.
        options |= {"stdout": True, "stderr": True}
    if "container" in query:
        options["container"] = query["container"][0]
    if kind == "exec":
        options["command"] = query.get("command", [])
    return options


def _ports(values: list[str]) -> list[int]:
    given = [part for value in values for part in value.split(",")]
    for text in given[:MAX_PORTS]:
        if not text.isdecimal() or len(text) > 5 or int(text) > 65535:
            raise bad_request(
                f'unable to parse "{text}" as a port: strconv.ParseUint: parsing "{text}": invalid syntax'
            )
        if int(text) == 0:
            raise bad_request(f'port "{text}" must be > 0')
    return [int(text) for text in given[:MAX_PORTS]]


def _streams(options: dict[str, Any], protocol: str) -> set[str]:
    """Return the SPDY streams that a client must open."""
    wanted = {"error", *(name for name in ("stdin", "stdout", "stderr") if options.get(name))}
    if options.get("tty"):
        wanted.discard("stderr")
        if protocol.startswith(("v3.", "v4.")):
            wanted.add("resize")
    return wanted


def _agreed(exchange: Exchange, kind: str, upgrade: str) -> str | None:
    """Return the first of the client's protocols that the server supports, or None."""
    is_forward = kind == "portforward"
    known: tuple[str, ...]
    if upgrade == SPDY:
        known = (portforward.PROTOCOL,) if is_forward else remotecommand.SPDY_PROTOCOLS
        wanted = offered(exchange, "x-stream-protocol-version")
        default = "" if is_forward else "channel.k8s.io"
    else:
        more = (portforward.TUNNEL, *portforward.WEBSOCKET_PROTOCOLS)
        known = more if is_forward else remotecommand.WEBSOCKET_PROTOCOLS
        wanted, default = offered(exchange, "sec-websocket-protocol"), ""
    if not wanted:
        return default
    return next((protocol for protocol in wanted if protocol in known), None)


async def _no_protocol(exchange: Exchange, kind: str, upgrade: str) -> None:
    """Respond to a client that offers no supported protocol (`httpstream.Handshake`)."""
    if upgrade == WEBSOCKET:
        await exchange.answer(400, b"unable to negotiate protocol\n", TEXT)
        return
    known = (portforward.PROTOCOL,) if kind == "portforward" else remotecommand.SPDY_PROTOCOLS
    wanted = offered(exchange, "x-stream-protocol-version")
    accepted = [(b"X-Accepted-Stream-Protocol-Versions", each.encode()) for each in known]
    text = f"unable to upgrade: unable to negotiate protocol: client supports [{' '.join(wanted)}], server accepts"
    await exchange.answer(403, f"{text} [{' '.join(known)}]\n".encode(), TEXT, accepted)
