"""Traces of API requests: what each stage of the API server did with them.

Requests are traced in a copy of the cluster that replays its journal. The cluster itself records nothing, so its
requests cost no more, and a request can be traced after it was sent.
"""

from __future__ import annotations

from collections import deque
from contextlib import suppress
from dataclasses import dataclass, field
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.cluster import Cluster, begin, enter
from k8slab.engine.cluster.extensions.components import Library
from k8slab.engine.cluster.gate import Refusal, load_request
from k8slab.errors import ApiError
from k8slab.kube.api.request import Request, Response, UserInfo
from k8slab.kube.apiserver.admission.chain import Chain, Key
from k8slab.kube.apiserver.admission.plugin import Plugin
from k8slab.kube.apiserver.authorization import Decision, attributes_of
from k8slab.kube.apiserver.impersonation import acting_as

if TYPE_CHECKING:
    from k8slab.base.sim.causes import Write

#: The stages of a request, in order.
STAGES = ("authentication", "authorization", "decoding", "mutation", "validation", "admission", "etcd", "watchers")
#: The number of requests that are kept: as many from users, and as many from components.
KEPT = 100


@dataclass(eq=False)
class RequestTrace:
    """One API request, and what happened to it. Objects are None if the request did not get that far."""

    request: Request
    #: The lab time in microseconds.
    time: int
    #: Whether a user sent the request, and not a component or a Pod.
    is_external: bool
    #: The user after impersonation.
    user: UserInfo
    number: int = 0
    #: The resource's name in the singular.
    singular: str = ""
    decision: Decision | None = None
    response: Response = field(default_factory=lambda: Response(0, None))
    #: The stages that ran. If the request was refused, the last one refused it.
    stages: list[str] = field(default_factory=lambda: ["authentication"])
    #: The stored object before the request, and the new one after decoding, after mutation and after validation.
    old: Any = None
    decoded: Any = None
    mutated: Any = None
    validated: Any = None
    #: The admission plugins that ran in each stage: the name, and the object before and after it.
    plugins: dict[str, list[tuple[str, Any, Any]]] = field(default_factory=dict)
    #: The audit annotations, which name the webhooks that were called.
    annotations: dict[str, str] = field(default_factory=dict)
    writes: list[Write] = field(default_factory=list)
    #: The users whose watches got an event.
    watchers: list[str] = field(default_factory=list)

    @property
    def is_refused(self) -> bool:
        """Whether the response is an error."""
        return self.response.code >= 400


class _TracedPlugin(Plugin):
    def __init__(self, plugin: Plugin, trace: RequestTrace) -> None:
        self._plugin, self._trace, self.is_configured = plugin, trace, plugin.is_configured

    def admit(self, call: Any, obj: Any, old: Any) -> Any:
        self._note("mutation", obj)
        changed = self._plugin.admit(call, obj, old)
        self._trace.plugins["mutation"][-1] = self._plugin.name, obj, changed
        return changed

    def validate(self, call: Any, obj: Any, old: Any) -> None:
        self._note("admission", obj)
        self._plugin.validate(call, obj, old)

    def check_delete(self, call: Any, obj: Any) -> None:
        self._note("admission", obj)
        self._plugin.load().check_delete(call, obj)

    def _note(self, stage: str, obj: Any) -> None:
        self._trace.plugins.setdefault(stage, []).append((self._plugin.name, obj, obj))


class _TracedChain(Chain):
    """An admission chain for one request, which notes the stages around it and what each plugin does."""

    def __init__(self, chain: Chain, trace: RequestTrace) -> None:
        self.chain, self.plugins, self._trace = chain, chain.plugins, trace
        self._guards = tuple(_TracedPlugin(one, trace) for one in chain._guards)
        self._admitting, self._validating = {}, {}

    def _interested(self, key: Key, method: str) -> tuple[Plugin, ...]:
        return tuple(_TracedPlugin(one, self._trace) for one in super()._interested(key, method))

    def admit(self, call: Any, obj: Any, old: Any) -> Any:
        trace = self._trace
        trace.old, trace.decoded = old, obj
        trace.stages.append("mutation")
        trace.mutated = super().admit(call, obj, old)
        trace.stages.append("validation")
        return trace.mutated

    def validate(self, call: Any, obj: Any, old: Any) -> None:
        self._trace.validated = obj
        self._trace.stages.append("admission")
        super().validate(call, obj, old)
        self._trace.stages.append("etcd")

    def check_delete(self, call: Any, obj: Any) -> None:
        self._trace.stages.append("admission")
        super().check_delete(call, obj)
        self._trace.stages.append("etcd")


class Tracer:
    """The traces of a cluster's latest requests. The caller holds the cluster's lock.

    It has users' writes, the Pods that controllers create, and writes and reads that were refused.
    """

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        origin = cluster.origin
        first = Entry(origin[0], "state", {"records": origin[1]}) if origin else Entry(0, "setup", cluster.setup)
        self._copy = begin(first, Library())
        self._process = self._copy.server.process
        self._copy.server.process = self._trace  # type: ignore[method-assign]
        self._kept: dict[bool, deque[RequestTrace]] = {True: deque(maxlen=KEPT), False: deque(maxlen=KEPT)}
        self._count = self._played = self._refusals = 0
        self._is_external = False

    def traces(self) -> list[RequestTrace]:
        """Replay the cluster's new inputs, and return the traces, oldest first. Raises JournalError."""
        cluster = self.cluster
        self._copy.extensions.library = Library(cluster.extensions.brought)
        for refusal in cluster.gate.refusals:
            if refusal.number > self._refusals:
                self._repeat(refusal)
        self._play(len(cluster.journal), cluster.clock.now)
        return sorted((*self._kept[True], *self._kept[False]), key=lambda trace: trace.number)

    def _repeat(self, refusal: Refusal) -> None:
        self._play(refusal.position, refusal.time)
        self._refusals, self._is_external = refusal.number, True
        self._copy.gate.handle(load_request(refusal.request), waited=True)

    def _play(self, position: int, until: int) -> None:
        for entry in self.cluster.journal.entries[self._played : position]:
            self._is_external = entry.kind == "request"
            enter(self._copy, entry, until)
            # The journal extends its last entry while time passes, so that entry is played again.
            self._played += entry.kind != "advance" or self._played + 1 < position

    def _trace(self, request: Request, note: Any = None) -> Response:
        server = self._copy.server
        # An admission plugin may send a request of its own, which is no part of the trace.
        outer = server.admission
        is_external, self._is_external = self._is_external, False
        trace = RequestTrace(request, self._copy.clock.now, is_external, request.user)
        creates_pod = (request.verb, request.resource, request.subresource) == ("create", "pods", "")
        with suppress(ApiError):
            effective = request if request.impersonate is None else acting_as(server.authorizer, request)
            trace.user, trace.decision = effective.user, server.authorizer.authorize(attributes_of(effective))
        note = note or SimpleNamespace(call=None)
        revision = server.store.revision if is_external or creates_pod else 0
        server.admission = _TracedChain(getattr(outer, "chain", outer), trace)
        try:
            trace.response = self._process(request, note)
        finally:
            server.admission = outer
        if revision or trace.response.code in (400, 403, 422):
            self._keep(trace, note.call, revision)
        return trace.response

    def _keep(self, trace: RequestTrace, call: Any, revision: int) -> None:
        server, stages = self._copy.server, trace.stages
        if trace.decision is not None:
            stages[1:1] = ["authorization", *["decoding"] * trace.decision.allowed]
        is_stored = not trace.is_refused or (call is not None and trace.response.code in (404, 409))
        if stages[-1] == "decoding" and is_stored:
            stages.append("etcd")
        request = trace.request
        resource = server.scheme.served(request.group, request.version, request.resource)
        trace.singular = resource.singular if resource is not None else request.resource
        if call is not None:
            trace.annotations = call.annotations
        if revision and not trace.is_refused:
            written = map(server.trace.writes.get, range(revision + 1, server.store.revision + 1))
            trace.writes = [write for write in written if write is not None]
        if trace.writes:
            stages.append("watchers")
            trace.watchers = _watchers(server, trace.writes[-1])
        kept = self._kept[trace.is_external]
        # A controller repeats a refused request, and would crowd out all others.
        if not trace.is_external and trace.is_refused:
            for earlier in [one for one in kept if _signature(one) == _signature(trace)]:
                kept.remove(earlier)
        trace.number = self._count = self._count + 1
        kept.append(trace)


def _signature(trace: RequestTrace) -> tuple[object, ...]:
    request = trace.request
    prefix = trace.decoded.metadata.generateName if trace.decoded is not None else None
    return trace.user, request.verb, request.resource, request.namespace, request.name, prefix, trace.response.code


def _watchers(server: Any, write: Write) -> list[str]:
    """Return the users of the informers for which an event of this write is waiting."""
    names = []
    for prefix, broadcaster in server.broadcasters.items():
        for bucket in broadcaster.buckets.values() if write.key.startswith(prefix) else ():
            for watcher in bucket:
                client = getattr(getattr(watcher.sink, "__self__", None), "client", None)
                if client is not None and any(event.revision == write.revision for event in watcher.due()):
                    names.append(client.user.name)
    return list(dict.fromkeys(names))
