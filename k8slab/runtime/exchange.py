"""Requests and responses that programs exchange over the network."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Callable, Mapping
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, runtime_checkable

if TYPE_CHECKING:
    from k8slab.runtime.queries import Ask

from k8slab.runtime.budget import REQUEST_STEPS, Budget

OUT_OF_MEMORY = -9
"""In place of the code with which a request ends a program: the kernel does, for the memory that it took."""
REFUSED, NO_NAME, NO_ANSWER, OTHER, UNTRUSTED, OUTDATED, EMPTY = 0, -1, -2, -3, -4, -5, -6
"""In place of a status: nobody listens, no such name, nobody answers, the program speaks another protocol, the client
does not trust its certificate, or speaks only versions of TLS that are too old for it, the program closes the
connection without a word."""
TWO = ":status"
"""The header that only answers in HTTP/2 have."""
CHANGING = "changing"
"""The key under which a server's memory says that probes may be answered otherwise later, and why: `time`, `others`."""
MAX_HOPS = 8
"""Proxies that pass a request on; more are a circle."""
responses = {status.value: status.phrase for status in HTTPStatus}
"""What each status is called (`http.client.responses`, with which Python's sockets would be loaded)."""
LOOPBACK = ("localhost", "127.0.0.1", "::1")


class HTTPRequest(NamedTuple):
    """What one program sends to another.

    Attributes:
        path: with its query.
        headers: names and values as they were sent.
        client: the address from which it comes.
        host: the name by which the server was asked.
        tls: over TLS.
        protocol: `http`, or that of another client: `redis`, `mysql`, `postgres`; `body` is then what it sends. `tls`
            only shakes hands: the answer's body is the server's certificate (PEM). `dns` and `dns-tcp` ask for the name
            `path` and the type `method` (`runtime/dns.py`).
        trusts: certificates of the authorities that the client trusts, as PEM; None: it trusts everybody.
        shows: the client's own certificate, as PEM.
        newest_tls: the newest version of TLS that the client speaks, such as `1.3`.
        oldest_tls: the oldest one.
        hops: proxies that have passed it on.
        unheard: not 0 for the requests of a loop that are sent only when somebody looks at it, which must change
            nothing: their numbers.
        version: of HTTP; `2` is an offer, which a server takes by the header TWO.
    """

    path: str = "/"
    method: str = "GET"
    headers: tuple[tuple[str, str], ...] = ()
    body: str = ""
    client: str = "127.0.0.1"
    host: str = "localhost"
    port: int = 80
    tls: bool = False
    protocol: str = "http"
    hops: int = 0
    unheard: int = 0
    trusts: str | None = None
    shows: str = ""
    newest_tls: str = "1.3"
    oldest_tls: str = "1.0"
    version: str = "1.1"

    def header(self, name: str, default: str = "") -> str:
        """The value of a header, in whatever case it was sent."""
        return next((value for key, value in self.headers if key.lower() == name.lower()), default)

    @property
    def login(self) -> str:
        """`name:password` of basic authentication; "" where the request has none that one can read."""
        kind, _, encoded = self.header("Authorization").partition(" ")
        try:
            return b64decode(encoded).decode("utf-8", "replace") if kind.lower() == "basic" else ""
        except ValueError:
            return ""

    @property
    def transport(self) -> str:
        """How it travels, as Services and NetworkPolicies name it."""
        return "UDP" if self.protocol == "dns" else "TCP"

    @property
    def route(self) -> str:
        """The path without its query."""
        return self.path.partition("?")[0].partition("#")[0]


class Answer(NamedTuple):
    """What comes back, and what else the request brought about.

    Attributes:
        status: of HTTP (200 for other protocols), or one of the numbers above.
        log: lines that the program writes to its log.
        files: `(path, text or None)`: what it writes to its file system.
        exits: the program ends with this code.
        took: microseconds that it took.
        steps: what the server spent of its budget.
    """

    status: int
    body: str = ""
    headers: tuple[tuple[str, str], ...] = ()
    log: tuple[str, ...] = ()
    files: tuple[tuple[str, str | None], ...] = ()
    exits: int | None = None
    took: int = 0
    steps: int = 0

    def header(self, name: str, default: str = "") -> str:
        """The value of a header."""
        return next((value for key, value in self.headers if key.lower() == name.lower()), default)


class Site(NamedTuple):
    """What a server has around it when it is asked.

    Attributes:
        env: its environment.
        files: the container's file system at this moment.
        wall: Unix time in microseconds.
        started: Unix time in microseconds at which the program began.
        served: how many requests the program has answered so far.
        ask: answers a record of `k8slab.runtime.queries`; None where nobody can be asked.
        memory: what the program keeps in mind between two requests, as plain data.
        versions: the texts that a file has had since the start, with their times (Unix microseconds); None: gone.
        volumes: directories in which volumes lie.
        before: the file system at an earlier time (Unix microseconds).
        read_only: whether a path lies in a file system that takes no writes.
        request_budget: the budget of the request that is being answered.
    """

    env: Mapping[str, str]
    files: Mapping[str, str]
    wall: int = 0
    started: int = 0
    served: int = 0
    ask: Ask | None = None
    memory: dict[Any, Any] = {}
    versions: Callable[[str], list[tuple[int, str | None]]] | None = None
    volumes: tuple[str, ...] = ()
    before: Callable[[int], Mapping[str, str]] | None = None
    read_only: Callable[[str], bool] | None = None
    request_budget: Budget | None = None

    @property
    def budget(self) -> Budget:
        """The request's budget; a new one outside a request."""
        return self.request_budget or Budget(REQUEST_STEPS)

    @property
    def hostname(self) -> str:
        """The Pod's name."""
        return self.env.get("HOSTNAME", "localhost")

    def to_log(self, path: str) -> bool:
        """Whether a log file leads to the container's own log, as images link theirs."""
        if path in self.files:
            return self.files[path].startswith("/dev/std")
        return not path.startswith(self.volumes)  # which hide the links of the image


class Server(Protocol):
    """A program that answers requests: plain data, so that a lab can be copied."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""


@runtime_checkable
class Talker(Protocol):
    """A server that also writes to its log when nobody asks it."""

    def told(self, site: Site) -> list[tuple[int, str]]:
        """The lines since its start, with their times (Unix microseconds)."""
