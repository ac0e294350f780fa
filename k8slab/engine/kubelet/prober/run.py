"""One run of a probe: its request and its result (pkg/probe)."""

from __future__ import annotations

import hashlib
from collections.abc import Callable
from functools import partial
from typing import Any, Literal, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.pod.container import Container
from k8slab.engine.kubelet.pod.environment import expand
from k8slab.engine.kubelet.pod.etc_files import NODE_SERVER
from k8slab.engine.kubelet.processes.listeners import hears
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.process import PROBE
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, OTHER, REFUSED, Answer, HTTPRequest
from k8slab.programs.runtime.numbers_text import quoted

with lazy_imports(globals()):
    from k8slab.engine.kubelet.prober import redirects
    from k8slab.programs.containers.command_support import lacks_command, names_missing

TLS_PORTS = frozenset((443, 4443, 5443, 6443, 8443, 9443, 10250, 10257, 10258, 10259))
NO_COMMAND = 127
MAX_BODY = 10 * 1024
TIMED_OUT = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
PLAIN = "http: server gave HTTP response to HTTPS client"
MALFORMED = "net/http: HTTP/1.x transport connection broken: malformed HTTP response"
LOOPBACK = ("127.0.0.1", "localhost")
EXEC_FAILED = (
    'rpc error: code = NotFound desc = failed to exec in container: failed to start exec "{}": OCI runtime exec '
    'failed: exec failed: unable to start container process: exec: "{}": executable file not found in $PATH'
)


class Outcome(NamedTuple):
    """One probe run: success, and the output that an event shows."""

    success: bool
    output: str
    unknown: bool = False
    """Whether the probe could not be run, so that its result is ignored."""
    failure: Literal["status", "refused", "timeout", "command", "other"] = "other"
    code: int = 0
    """The HTTP status, or the command's exit code."""
    warning: bool = False
    """Whether the probe succeeded with a warning, because it did not follow a redirect."""
    elsewhere: bool = False
    """Whether a redirect led to another container, or out of the Pod."""


class Fetched(NamedTuple):
    """The last request of a probe or a hook, and its response.

    Attributes:
        error: the message of Go's HTTP client, or "" if it returns the response.
        requests: the number of requests that were sent.
    """

    url: str
    request: HTTPRequest
    answer: Answer
    error: str = ""
    requests: int = 1


def failed(spec: core.Probe) -> Outcome:
    """Return the outcome of probing a program that reports itself as unhealthy."""
    if spec.httpGet is not None:
        return Outcome(False, "HTTP probe failed with statuscode: 503", failure="status", code=503)
    if spec.grpc is not None:
        return Outcome(False, 'service unhealthy (responded with "NOT_SERVING")')
    return Outcome(False, "")


def asked(spec: core.Probe, own: Container, worker: Any, now: int) -> Container | None:
    """Return the container in the Pod that a probe reaches, usually its own, or None if the target is elsewhere."""
    if spec.httpGet is not None:
        return _listener(spec.httpGet.host, port_number(own.spec, spec.httpGet.port), own, worker, now)
    if spec.tcpSocket is not None:
        return _listener(spec.tcpSocket.host, port_number(own.spec, spec.tcpSocket.port), own, worker, now)
    return own if spec.grpc is None else _listener("", int(spec.grpc.port), own, worker, now)


def _listener(host: str | None, port: int, own: Container, worker: Any, now: int) -> Container | None:
    on_machine = worker.pod.spec.hostNetwork
    if host and host != worker.ip and not (on_machine and host in LOOPBACK):
        return None
    found = own if own.process.listens(port, now) else worker.listener(port)
    # With hostNetwork, another program on the node may listen on the port.
    return found or (None if on_machine else own)


def probe(spec: core.Probe, own: Container, worker: Any, now: int, asks: Container | None) -> Outcome:
    """Run a probe of the container ``own`` at ``now``. ``asks`` is the target container from `asked`."""
    action = spec.httpGet or spec.tcpSocket
    if action is not None and not port_number(own.spec, action.port):
        return Outcome(False, f'port "{action.port}" not found', unknown=True)
    if spec.httpGet is not None:
        return _http(spec, own, worker, now)
    if spec.tcpSocket is not None:
        host, port = spec.tcpSocket.host or worker.ip, port_number(own.spec, spec.tcpSocket.port)
        if asks is not None:
            status = int(asks.process.listens(port, now) and hears(asks, port, _client(worker)))
        else:
            status, _ = worker.kubelet.world.ask(None, queries.Connect(host, port, "/"))
        if status > 0:
            return Outcome(True, "")
        if status == NO_ANSWER:
            return Outcome(False, f"dial tcp {host}:{port}: i/o timeout", failure="timeout")
        return Outcome(False, _trouble(status, host, port), failure="refused" if status == REFUSED else "other")
    if spec.grpc is not None:
        return _grpc(spec, asks or own, worker.ip, now)
    return _exec(spec, own, now)


def _http(spec: core.Probe, own: Container, worker: Any, now: int) -> Outcome:
    last = fetch(spec.httpGet, own, worker, now)
    status, trouble = last.answer.status, last.error
    asks = _listener(last.request.host, last.request.port, own, worker, now)
    took = 0 if asks is None else last.requests * max(asks.process.program.latency, _under_load(asks))
    if status > 0 and took > _timeout(spec):
        trouble = TIMED_OUT
    if trouble:
        output = f"Get {quoted(last.url)}: {trouble}"
        if trouble == TIMED_OUT:
            return Outcome(False, output, failure="timeout")
        # The explanation of a refused connection names the probe's own port, which did answer before a redirect.
        is_refused = status == REFUSED and trouble != PLAIN and last.requests == 1
        return Outcome(False, output, failure="refused" if is_refused else "other")
    if 200 <= status < 300:
        return Outcome(True, "", elsewhere=asks is not own)
    if 300 <= status < 400:
        return Outcome(True, f"Probe terminated redirects, Response body: {last.answer.body[:MAX_BODY]}", warning=True)
    return Outcome(False, f"HTTP probe failed with statuscode: {status}", failure="status", code=status)


def _timeout(spec: core.Probe) -> int:
    return (spec.timeoutSeconds or 1) * SECOND


def _under_load(container: Container) -> int:
    """Return the microseconds that a probe's request takes if the server has a queue, and otherwise 0."""
    return container.queue.single if container.queue is not None else 0


def fetch(get: core.HTTPGetAction, own: Container, worker: Any, now: int) -> Fetched:
    """Send the kubelet's HTTP request, and follow its redirects."""
    send = partial(_send, own, worker, now)
    return follow(url(get, own, worker.ip), request_of(get, own, worker.ip), send)


def follow(address: str, request: HTTPRequest, send: Callable[[HTTPRequest], tuple[Answer, str]]) -> Fetched:
    """Send a request to a URL, and follow its redirects. `send` returns a response and any connection error."""
    count = 0
    while True:
        count += 1
        # Servers build their redirects from the Host header, so it must have the port.
        host = () if request.header("Host") else (("Host", address.split("/")[2].partition("?")[0]),)
        last = Fetched(address, request, *send(request._replace(headers=(*host, *request.headers))), count)
        if last.error or not 300 <= last.answer.status < 400:
            return last
        redirect = redirects.redirect_of(address, request, last.answer, count)
        if redirect is None:
            return last
        address, request, error = redirect
        if error:
            return last._replace(url=address, error=error)


def _send(own: Container, worker: Any, now: int, request: HTTPRequest) -> tuple[Answer, str]:
    """Send one request, and return the response and any error message of Go's client."""
    host, port, secure = request.host, request.port, request.tls
    asks = _listener(host, port, own, worker, now)
    if asks is None:
        answer = worker.kubelet.world.ask(None, queries.Exchange(host, port, request))
        return answer, PLAIN if secure and answer.status == OTHER else _trouble(answer.status, host, port)
    answer = asks.process.answer(request, now) if hears(asks, port, _client(worker)) else Answer(REFUSED)
    if answer.status > 0 and secure and not speaks_tls(asks, port, now):
        return Answer(REFUSED), PLAIN
    if answer.status > 0 and not secure and asks.process.program.tls:
        return Answer(400), ""
    return answer, _trouble(OTHER if answer.status < 0 else answer.status, host, port)


def request_of(get: core.HTTPGetAction, own: Container, ip: str) -> HTTPRequest:
    """Return the request of an httpGet action. Its headers replace the kubelet's, and an empty value removes one."""
    given = [(header.name, header.value or "") for header in get.httpHeaders or ()]
    names = {name.lower() for name, _ in given}
    headers = [(name, value) for name, value in PROBE if name.lower() not in names]
    headers += [(name, value) for name, value in given if value]
    port, is_secure = port_number(own.spec, get.port), get.scheme == "HTTPS"
    return HTTPRequest(get.path or "/", headers=tuple(headers), host=get.host or ip, port=port, tls=is_secure)


def _client(worker: Any) -> str:
    """Return the kubelet's source address. With hostNetwork it can also reach loopback-only listeners."""
    return "127.0.0.1" if worker.pod.spec.hostNetwork else ""


def _trouble(status: int, host: str, port: int) -> str:
    """Return the connection error message for a status, or "" if there was a response."""
    if status == NO_NAME:
        return f"dial tcp: lookup {host} on {NODE_SERVER}:53: no such host"
    refused = f"dial tcp {host}:{port}: connect: connection refused"
    return {REFUSED: refused, NO_ANSWER: TIMED_OUT, OTHER: MALFORMED}.get(status, "")


def url(get: core.HTTPGetAction, own: Container, ip: str) -> str:
    """Return the URL of an httpGet action. ``ip`` is the Pod's IP address."""
    port, path = port_number(own.spec, get.port), get.path or "/"
    return f"{(get.scheme or 'HTTP').lower()}://{get.host or ip}:{port}{path if path.startswith('/') else '/' + path}"


def _grpc(spec: core.Probe, container: Container, ip: str, now: int) -> Outcome:
    port = int(spec.grpc.port)
    where = f"{ip}:{port}"
    timeout = f"{spec.timeoutSeconds or 1}s"
    if not container.process.listens(port, now):
        refused = (
            f'connection error: desc = "transport: Error while dialing: dial tcp {where}: connect: connection refused"'
        )
        return Outcome(
            False, f'timeout: failed to connect service "{where}" within {timeout}: {refused}', failure="refused"
        )
    program = container.process.program
    if not program.grpc and program.ports is not None:
        return Outcome(False, "error: this server does not implement the grpc health protocol (grpc.health.v1.Health)")
    if _under_load(container) > _timeout(spec):
        return Outcome(False, f"timeout: health rpc did not complete within {timeout}", failure="timeout")
    if not container.process.ready(now):
        return Outcome(False, 'service unhealthy (responded with "NOT_SERVING")')
    return Outcome(True, "")


def _exec(spec: core.Probe, container: Container, now: int) -> Outcome:
    # The prober knows only the values that are written in `env`, so a variable with `valueFrom` is empty.
    written = {each.name: each.value or "" for each in container.spec.env or ()}
    argv = [expand(word, written) for word in spec.exec.command or ()]
    is_missing = lacks_command(container.image, container.process, argv, container.process.files_at(now))
    code, output, took = (NO_COMMAND, "", 0) if is_missing else container.process.execute(argv, now)
    if code and not is_missing and _awaits(container.process, argv, now):
        return Outcome(container.process.ready(now), "")
    is_direct = argv and argv[0].rsplit("/", 1)[-1] not in SHELLS
    if is_missing or (code == NO_COMMAND and is_direct and "not found" in output):
        identity = hashlib.sha256(f"{container.id}/{now}".encode()).hexdigest()
        return Outcome(False, EXEC_FAILED.format(identity, argv[0]), True)
    limit = spec.timeoutSeconds or 1
    if took > limit * SECOND:
        command = " ".join(spec.exec.command or ())
        return Outcome(False, f"command timed out: {quoted(command)} timed out after {limit}s", failure="timeout")
    return Outcome(code == 0, output.rstrip("\n"), failure="command", code=code)


def _awaits(process: Any, argv: list[str], now: int) -> bool:
    """Return whether a probe expects a file, such as `/tmp/healthy`, that a placeholder program does not write."""
    return process.program.stand_in and process.script is None and names_missing(argv, process.files_at(now))


def speaks_tls(container: Container, port: int, now: int) -> bool:
    """Return whether a port serves HTTPS: the program uses TLS or is a placeholder, or it is a usual TLS port."""
    program = container.process.program
    return program.tls or program.stand_in or port in TLS_PORTS or container.process.has_certificate(port, now)


def port_number(container: core.Container, port: int | str) -> int:
    """Resolve a probe's port, which is a number or the name of a container port."""
    if isinstance(port, int):
        return port
    for declared in container.ports or ():
        if declared.name == port:
            return declared.containerPort
    return int(port) if port.isdigit() else 0
