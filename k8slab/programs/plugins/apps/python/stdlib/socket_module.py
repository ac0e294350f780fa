"""`socket` for scripts: name resolution, clients, and servers that accept connections in a loop."""

from __future__ import annotations

import operator
import socket
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.plugins.commands.network.netcat_server import Netcat
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.origin import own_address
from k8slab.programs.runtime.raw_tcp import talk

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

KINDS = ((socket.SOCK_STREAM, 6), (socket.SOCK_DGRAM, 17), (socket.SOCK_RAW, 0))
PATIENCE = 127 * SECOND
"""The kernel's connect timeout, in microseconds."""


class Served(Unfollowed):
    """Raised when a server's loop returns to `accept` for the next connection."""


def failure(session: Session, status: int, timeout: float | None) -> OSError:
    """Return the error for a failed connection, after waiting as long as the program would."""
    if status == -1:
        return Gaierror(-2, "Name or service not known")
    if status == 0:
        return ConnectionRefusedError(111, "Connection refused")
    session.shell.sleep(PATIENCE if timeout is None else round(timeout * SECOND))
    return TimeoutError("timed out") if timeout is not None else TimeoutError(110, "Connection timed out")


class Socket:
    """A TCP socket: a client, a listening server, or an accepted connection."""

    ATTRIBUTES = frozenset(
        "connect connect_ex close settimeout setsockopt bind listen accept shutdown send sendall recv "
        "getsockname".split()
    )
    PROTOCOLS = ("http", "text")

    def __init__(self, session: Session, family: int = 2, type: int = 1, **more: Any) -> None:
        self.session, self.timeout, self.is_stream = session, None, type == socket.SOCK_STREAM
        self.address: tuple[str, int] = ("", 0)
        self.peer: tuple[str, int] | None = None
        self.sent, self.received = "", b""
        self._loop: Any = None
        self._waiting: list[tuple[Socket, tuple[str, int]]] = []

    def settimeout(self, seconds: Any) -> None:
        """Set the timeout in seconds."""
        self.timeout = seconds

    def setsockopt(self, *option: Any) -> None:
        """Accept and ignore a socket option."""

    def connect(self, address: tuple[str, int]) -> None:
        """Connect. Raises OSError."""
        self.session.shell.tick()
        self.peer = address[0], operator.index(address[1])
        status = self.session.shell.ask(queries.Connect(*self.peer))[0] if self.is_stream else 1
        if status <= 0:
            raise failure(self.session, status, self.timeout)

    def connect_ex(self, address: tuple[str, int]) -> int:
        """Connect, and return the error number, or 0 on success."""
        try:
            self.connect(address)
        except Gaierror:
            raise
        except OSError as error:
            return error.errno or 11
        return 0

    def bind(self, address: tuple[str, int]) -> None:
        """Set the address and port to listen on."""
        self.address = address[0], operator.index(address[1])

    def getsockname(self) -> tuple[str, int]:
        """Return the socket's local address."""
        return (own_address(self.session.shell.files), 40000) if self.peer else self.address

    def send(self, data: bytes) -> int:
        """Buffer data to send. It is delivered, and answered, at the next `recv`."""
        if not self.is_stream:
            raise Unfollowed("sending datagrams")
        if isinstance(data, str):
            raise TypeError("a bytes-like object is required, not 'str'")
        self.sent = self.session.meter.made(self.sent + data.decode("utf-8", "replace"))
        return len(data)

    sendall = send

    def recv(self, size: int) -> bytes:
        """Return up to `size` bytes from the peer."""
        if self.peer is not None and not self.received and (self.sent or not self.address[1]):
            text, self.sent, self.address = self.sent, "", self.getsockname()
            self.received = talk(self.session.shell, *self.peer, text).encode()
        found, self.received = self.received[:size], self.received[size:]
        return found

    def listen(self, backlog: int = 0) -> None:
        """Start listening for connections."""
        self.session.shell.emit("listen", self.address[1])

    def accept(self) -> Any:
        """Wait for a client. Each request is answered by running one iteration of the enclosing loop."""
        if self._waiting:
            return self._waiting.pop()
        if self._loop is not None:
            raise Served
        walker: Any = self.session.walker
        if not walker.whiles:
            raise Unfollowed("accept() outside of a 'while' loop")
        self._loop = walker.whiles[-1]
        self.session.listen(self.address[1], self, memory=6, host=self.address[0])
        return None

    def answer(self, request: HTTPRequest) -> Answer:
        """Pass a client's request to the script, and return what the script sends back."""
        other, heard = Socket(self.session), request.body
        if request.protocol == "http":
            heard = "\r\n".join(
                (f"{request.method} {request.path} HTTP/1.1", *map(": ".join, request.headers), "", heard)
            )
        other.received = heard.encode()
        self._waiting.append((other, (request.client, 40000)))
        walker: Any = self.session.walker
        with suppress(Served):
            walker.run([self._loop[0]], self._loop[1])
        return Netcat(other.sent, True).page() if request.protocol == "http" else Answer(200, other.sent)

    def close(self) -> None:
        """Close the socket, which needs no action."""

    shutdown = setsockopt

    def __enter__(self) -> Socket:
        return self

    def __exit__(self, *error: object) -> None:
        """Leave the `with` block, which needs no action."""


class Gaierror(OSError):
    """`socket.gaierror`, raised when a name does not resolve."""


Gaierror.__name__ = Gaierror.__qualname__ = "gaierror"
Gaierror.__module__ = "socket"


def module(session: Session) -> Module:
    """Return the `socket` module."""
    shell = session.shell

    def resolve(host: str) -> str:
        shell.tick()
        found = shell.ask(queries.AddressOf(host))
        if not found:
            raise Gaierror(-2, "Name or service not known")
        return str(found)

    def resolve_all(host: str) -> tuple[str, list[str], list[str]]:
        found = shell.ask(queries.Resolve(host))
        if not found.addresses:
            resolve(host)
        return host, [], list(found.addresses)

    def addresses(host: str, port: Any, *kind: Any, **more: Any) -> list[tuple[Any, ...]]:
        wanted = more.get("type", kind[1] if len(kind) > 1 else 0)
        kinds = [each for each in KINDS if wanted in (0, each[0]) and more.get("proto", 0) in (0, each[1])]
        return [(socket.AF_INET, *way, "", (each, int(port or 0))) for each in resolve_all(host)[2] for way in kinds]

    def create_connection(address: tuple[str, int], timeout: Any = None) -> Socket:
        made = Socket(session)
        made.settimeout(timeout)
        made.connect(address)
        return made

    def name() -> str:
        return str(shell.vars.get("HOSTNAME", "localhost"))

    return Module(
        "socket", gethostname=name, gethostbyname=resolve, gethostbyname_ex=resolve_all, getaddrinfo=addresses,
        create_connection=create_connection,
        getfqdn=lambda *_: name(),
        socket=lambda *kind, **more: Socket(session, *kind, **more), AF_INET=socket.AF_INET,
        SOCK_STREAM=socket.SOCK_STREAM, SOCK_DGRAM=socket.SOCK_DGRAM, IPPROTO_TCP=6, SOL_SOCKET=1, SO_REUSEADDR=2,
        error=OSError, timeout=TimeoutError, gaierror=Gaierror,
    )  # fmt: skip
