"""Repetition of a user's request, without side effects, with the legs that it takes through proxies."""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import urljoin, urlsplit

from k8slab.engine.network import external_client, failure_reasons, localhost, request_trace
from k8slab.engine.network.external_client import CLIENT, Leg, Tracer
from k8slab.engine.network.hops import Source, ended
from k8slab.engine.network.user_requests import UserRequest
from k8slab.explain.analysis.behaviour.requests import worker_of
from k8slab.explain.analysis.graph import key_of
from k8slab.explain.analysis.observer import Observer
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, REFUSED, Answer, HTTPRequest, is_loopback

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import Pod

MAX_REDIRECTS, MAX_FILES = 10, 4
#: A request is sent at least and at most this often, so that each replica gets one.
MIN_TURNS, MAX_TURNS = 3, 24
_REDIRECTS = (301, 302, 303, 307, 308)
#: The usual ports of databases and message brokers. Without a scheme, only the connection to them is tested.
_OTHER_PROTOCOLS = (1433, 3306, 5432, 5672, 6379, 9092, 11211, 27017)
_LOADED_FILE = re.compile(r"""<(?:script|link)\b[^<>]{0,300}?\b(?:src|href)=["']([^"'<>\s]+\.(?:js|css))["']""")


class Attempt(NamedTuple):
    """One repetition of a request.

    Attributes:
        request: The last request that was sent. After a redirect, it differs from the user's.
        legs: The client's leg, then that of each proxy or application which the response depends on.
        is_loop: Whether the redirects never end.
        is_file: Whether the request is for a script or a style sheet of the page.
    """

    request: UserRequest
    legs: tuple[Leg, ...]
    is_loop: bool = False
    is_file: bool = False

    @property
    def status(self) -> int:
        """The status that the client gets, or a special code such as REFUSED."""
        return self.legs[0].answer.status

    @property
    def has_failed(self) -> bool:
        """Whether the client gets no response, or an error."""
        return self.is_loop or self.request.fails_with(self.status)

    @property
    def servers(self) -> list[Pod]:
        """The Pods that the request reached, in order."""
        return [leg.server for leg in self.legs if leg.server is not None]


def parse(url: str, **sender: Any) -> UserRequest:
    """Return the GET request for a URL. Raises AddressError."""
    place = request_trace.parse(url)
    is_http = place.scheme.startswith("http") and ("://" in url or place.port not in _OTHER_PROTOCOLS)
    host, port = place.hostname or "", place.port or request_trace.PORTS[place.scheme]
    path = (place.path or "/") + (f"?{place.query}" if place.query else "")
    headers = (("Host", place.netloc.rpartition("@")[2]), ("User-Agent", "k8slab"), ("Accept", "*/*"))
    message = HTTPRequest(path, headers=headers, host=host, port=port, tls=place.scheme == "https")
    return UserRequest(host, port, message, is_http=is_http, **sender)


def with_host_header(request: UserRequest, host: str) -> UserRequest:
    """Return a request that connects to the same address, but names another host."""
    headers = (("Host", host), *(one for one in request.message.headers if one[0].lower() != "host"))
    return request._replace(message=request.message._replace(headers=headers, host=host.partition(":")[0]))


def with_url(request: UserRequest, url: str) -> UserRequest:
    """Return a request for another URL. A `Host` header that the user has chosen stays if the host does."""
    other = parse(url)
    message = request.message._replace(path=other.message.path, tls=other.message.tls, port=other.port)
    moved = request._replace(host=other.host, port=other.port, message=message)
    if (other.host, other.port) != (request.host, request.port):
        moved = moved._replace(forward=None)
    is_chosen = other.host == request.host != request.virtual_host
    return moved if is_chosen else with_host_header(moved, other.message.header("Host"))


def current_pod(view: Observer, pod: Any) -> Any:
    """Return a Pod if it can send requests, or else another of its workload, or None."""
    graph = view.graph
    same = graph.objects.get(key_of(pod))
    owners = (graph.get(one.kind, pod.metadata.namespace, one.name) for one in pod.metadata.ownerReferences or ())
    siblings = [one for owner in owners if owner is not None for one in graph.pods(graph.workload(owner))]
    for one in [same, *siblings] if same is not None else siblings:
        worker = worker_of(view.cluster, one)
        if worker is not None and worker.sandbox.ready and not one.metadata.deletionTimestamp:
            return one
    return None


def repeat(view: Observer, request: UserRequest) -> list[Attempt]:
    """Send a request often enough to reach each replica of a Service, and each node behind a load balancer."""
    replicas = (len(view.graph.pods(one)) for one in view.graph.all("Service"))
    turns = min(max(MIN_TURNS, len(view.cluster.kubelets), *replicas), MAX_TURNS)
    found = [load(view, request, turn) for turn in range(1, turns + 1)]
    # A proxy that splits requests by weight reports each backend's status, and a canary may get one in a hundred.
    is_partly_broken = any(share and request.fails_with(status) for share, status in found[0].legs[0].answer.statuses)
    while is_partly_broken and len(found) < 100 and not any(one.has_failed for one in found):
        found.append(load(view, request, len(found) + 1))
    return found


def load(view: Observer, request: UserRequest, turn: int = 1) -> Attempt:
    """Send a request as a browser does: follow its redirects, and load the page's scripts and style sheets."""
    found = send(view, request, turn)
    for _count in range(MAX_REDIRECTS):
        place = found.legs[0].answer.header("Location") if found.status in _REDIRECTS and request.is_http else ""
        if not place or (moved := _linked(found.request, place)) is None:
            break
        if found.status < 307:
            moved = moved._replace(message=moved.message._replace(method="GET", body=""))
        following = send(view, moved, turn)
        # A page on the internet, such as one for logging in, cannot be tested.
        if _leaves_cluster(following, request):
            break
        found = following
    else:
        return found._replace(is_loop=True)
    page = found.legs[0].answer.body[:100_000] if found.status == 200 and request.is_http else ""
    files = (_linked(found.request, one) for one in _LOADED_FILE.findall(page)[:MAX_FILES])
    loaded = (send(view, one, turn) for one in files if one is not None and one.host == found.request.host)
    # A simulated application may lack a file of the real one, so only a file that does not reach it counts.
    lost = (one for one in loaded if one.has_failed and len(one.servers) < len(found.servers))
    return next((one._replace(is_file=True) for one in lost), found)


def _linked(request: UserRequest, reference: str) -> UserRequest | None:
    """Return the request for a link or a redirect, or None if that is no HTTP URL."""
    try:
        url = urlsplit(urljoin(request.url, reference))
        # A client that chose its `Host` header reaches that host at the same address.
        if url.hostname == request.virtual_host:
            url = url._replace(netloc=request.host + (f":{url.port}" if url.port else ""))
        return with_url(request, url.geturl()) if url.scheme in ("http", "https") else None
    except (ValueError, request_trace.AddressError):
        return None


def _leaves_cluster(attempt: Attempt, first: UserRequest) -> bool:
    cause = attempt.legs[0].hop.cause
    is_unknown = cause is not None and cause.name in (failure_reasons.NO_HOST.cause, failure_reasons.INTERNET.cause)
    return is_unknown and attempt.request.host != first.host


def send(view: Observer, request: UserRequest, turn: int = 1) -> Attempt:
    """Send a request once. ``turn`` chooses the replica."""
    network = view.cluster.cni
    message = request.message._replace(port=request.port, unheard=turn)
    pod = request.pod and current_pod(view, request.pod)
    worker = pod and worker_of(view.cluster, pod)
    stack = network.stacks.get(pod.spec.nodeName if pod else request.node)
    source = stack.source(worker) if stack else CLIENT
    with external_client.tracing(network) as tracer:
        if request.forward:
            _through_forward(view, request, message, tracer)
        elif worker and source.pod and (is_loopback(request.host) or request.host == source.address):
            _to_itself(view, source, request.host, message, tracer)
        elif stack:
            files = worker.edited_etc() if worker else stack.etc()
            network.send(source, files, request.host, request.port, message._replace(client=source.address))
        else:
            _from_outside(view, request, message, tracer)
    # A kubelet's own version of a Pod may have an older status than the API server's.
    stored = (one.server and view.graph.objects.get(key_of(one.server), one.server) for one in tracer.legs)
    *others, first = (one._replace(server=server) for one, server in zip(tracer.legs, stored, strict=True))
    if not pod and not request.forward and is_loopback(request.host) and first.hop.cause and first.server is None:
        is_published = stack is not None and localhost.is_published(network, stack.name, request.port)
        hop = None if is_published or not stack else localhost.refusal(network, source.place, *request[:2])
        first = first._replace(hop=hop or first.hop)
    return Attempt(request._replace(pod=pod), _dependent(first, others, request))


def _dependent(first: Leg, others: list[Leg], request: UserRequest) -> tuple[Leg, ...]:
    """Return a leg, the last request that its server sent for it, and so on. Behind an error, only errors count."""
    legs = [first]
    for leg in reversed(others if request.is_http else []):
        server, has_failed = legs[-1].server, request.fails_with(legs[-1].answer.status)
        is_sender = server is not None and server.status is not None and leg.source.address == server.status.podIP
        if is_sender and request.fails_with(leg.answer.status) == has_failed:
            legs.append(leg)
    return tuple(legs)


def _from_outside(view: Observer, request: UserRequest, message: HTTPRequest, tracer: Tracer) -> None:
    network = view.cluster.cni
    address = external_client.resolve(network, request.host, request.port, tracer.hops)
    if not address:
        answer = Answer(NO_NAME)
    elif external_client.is_own_computer(address):
        answer = external_client.send_to_localhost(network, message, tracer, partial(external_client.send, network))
    else:
        answer = external_client.send(network, address, message)
    if not tracer.legs or (answer.status == REFUSED and tracer.legs[-1].hop is not tracer.hops[-1]):
        tracer.completed(CLIENT, address or request.host, request.port, message, answer)


def _through_forward(view: Observer, request: UserRequest, message: HTTPRequest, tracer: Tracer) -> None:
    forwarded, port = request.forward or (None, 0)
    # After a fix has replaced the Pod, the user starts `kubectl port-forward` again.
    pod = forwarded and current_pod(view, forwarded)
    if pod is None:
        name = forwarded.metadata.name if forwarded else ""
        tracer.hops.append(ended(CLIENT.place, failure_reasons.FORWARD_LOST, name=name, port=request.port))
        tracer.completed(CLIENT, request.host, request.port, message, Answer(REFUSED))
        return
    worker, message = worker_of(view.cluster, pod), message._replace(port=port, client="127.0.0.1")
    answer = worker.exchange(message)
    tracer.delivered(worker.ip, port, answer)
    tracer.completed(CLIENT, request.host, request.port, message, answer, pod, port)


def _to_itself(view: Observer, source: Source, host: str, message: HTTPRequest, tracer: Tracer) -> None:
    client = source.address if host == source.address else "127.0.0.1"
    answer = worker_of(view.cluster, source.pod).exchange(message._replace(client=client))
    tracer.delivered(source.address, message.port, answer)
    if answer.status == REFUSED:
        alone = failure_reasons.ALONE
        tracer.hops[-1] = ended(source.place, alone, port=message.port, host=host, whom="the Pod", instead="")
    tracer.completed(source, host, message.port, message, answer, source.pod, message.port)


def ask_server(view: Observer, leg: Leg, **changes: Any) -> Answer:
    """Send a leg's request straight to its server, with other values for some of its fields."""
    message = leg.request._replace(port=leg.server_port, unheard=1)._replace(**changes)
    # A static Pod, such as the API server, has no worker under the UID of its mirror Pod.
    worker = worker_of(view.cluster, leg.server)
    answer: Answer = worker.exchange(message) if worker else Answer(NO_ANSWER)
    return answer
