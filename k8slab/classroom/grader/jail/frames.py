"""Messages between supervisor and worker, as length-prefixed JSON. Nothing is ever unpickled."""

from __future__ import annotations

import json
import os
import socket
import struct
import sys
import time
from typing import Any

from k8slab.errors import K8sLabError

#: The maximum size of a message in bytes.
MAX_FRAME = 32 * 2**20
#: The timeout in seconds for sending a message, or for receiving the rest of one.
SENDING = 120


class ChannelClosed(K8sLabError):
    """Raised if the peer has disconnected or sent an invalid message."""


class ChannelTimeout(K8sLabError):
    """Raised if the peer did not respond in time."""


def soon() -> float:
    """Return the time.monotonic() deadline for receiving the rest of a message."""
    return time.monotonic() + SENDING


def send(channel: socket.socket, message: Any) -> None:
    """Send a message of plain data. Raises ChannelClosed."""
    text = json.dumps(message, separators=(",", ":"), ensure_ascii=False)
    body = text.encode("utf-8", "surrogatepass")
    try:
        channel.settimeout(SENDING)
        channel.sendall(struct.pack(">I", len(body)) + body)
    except OSError as error:
        raise ChannelClosed(f"cannot send: {error}") from None


def receive(channel: socket.socket, deadline: float | None = None) -> Any:
    """Receive the next message. ``deadline`` is a time.monotonic() time. Raises ChannelClosed or ChannelTimeout."""
    (length,) = struct.unpack(">I", _exactly(channel, 4, deadline))
    if length > MAX_FRAME:
        raise ChannelClosed(f"a message of {length} bytes is longer than the {MAX_FRAME} allowed")
    try:
        return json.loads(_exactly(channel, length, deadline))
    except (ValueError, RecursionError):
        raise ChannelClosed("the message is not JSON") from None


def send_sockets(channel: socket.socket, *sockets: socket.socket, deadline: float | None = None) -> None:
    """Hand over sockets, after the message that they belong to. Raises ChannelClosed, ChannelTimeout."""
    try:
        if sys.platform == "win32":
            # Windows duplicates a socket for one process, so the receiver sends its PID first.
            pid = receive(channel, deadline)
            if not isinstance(pid, int):
                raise ChannelClosed("the other side sent no process ID")
            send(channel, [one.share(pid).hex() for one in sockets])
        else:
            socket.send_fds(channel, [b"!"], [one.fileno() for one in sockets])
        if sys.platform != "linux":
            # macOS can lose a socket that its sender closes while it is in transit (Python's bpo-14669).
            receive(channel, deadline)
    except OSError as error:
        raise ChannelClosed(f"cannot send: {error}") from None


def receive_sockets(channel: socket.socket, count: int) -> list[socket.socket]:
    """Receive ``count`` sockets from the peer. Raises ChannelClosed if a different number arrives."""
    if sys.platform == "win32":
        send(channel, os.getpid())
        sockets = [socket.fromshare(bytes.fromhex(one)) for one in receive(channel)]
    else:
        sockets = [socket.socket(fileno=fd) for fd in socket.recv_fds(channel, 1, count)[1]]
    if len(sockets) != count:
        raise ChannelClosed("no channel came with the request")
    if sys.platform != "linux":
        send(channel, "received")
    return sockets


def _exactly(channel: socket.socket, count: int, deadline: float | None) -> bytes:
    parts = bytearray()
    while len(parts) < count:
        try:
            channel.settimeout(None if deadline is None else max(deadline - time.monotonic(), 0.001))
            part = channel.recv(min(count - len(parts), 2**16))
        except TimeoutError:
            raise ChannelTimeout("no answer in time") from None
        except OSError as error:
            raise ChannelClosed(str(error)) from None
        if not part:
            raise ChannelClosed("the other side closed the channel")
        parts += part
    return bytes(parts)
