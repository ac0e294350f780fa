"""The context of one request in the API server's pipeline."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.request import Options, Request, UserInfo

if TYPE_CHECKING:
    from k8slab.base.sim.clock import Clock
    from k8slab.base.sim.decisions import Decision
    from k8slab.base.sim.seed import Streams
    from k8slab.kube.api.scheme import Scheme
    from k8slab.kube.apiserver.interfaces import Surroundings
    from k8slab.kube.apiserver.registry.allocator import ServiceAllocators
    from k8slab.kube.apiserver.registry.endpoint import Endpoint
    from k8slab.kube.apiserver.registry.strategy import Strategy
    from k8slab.kube.apiserver.storage import Storage


class Call:
    """A request together with the context that the pipeline's stages need."""

    __slots__ = (
        "annotations",
        "endpoint",
        "managed",
        "name",
        "namespace",
        "operation",
        "options",
        "patched",
        "reinvocation",
        "request",
        "server",
        "steps",
        "strategy",
        "subresource",
        "user",
        "warnings",
    )

    def __init__(self, server: Surroundings, request: Request, endpoint: Endpoint) -> None:
        self.server = server
        self.request = request
        self.endpoint = endpoint
        self.strategy: Strategy = endpoint.strategy
        self.namespace = (request.namespace or None) if endpoint.namespaced else None
        self.name = request.name or ""
        self.subresource = request.subresource
        self.options: Options = request.options
        self.user: UserInfo = request.user
        self.operation = ""
        self.warnings: list[str] = []
        self.managed: tuple[Any, ...] | None = None
        self.patched: Any = None
        """The result of a patch that was merged into only the fields that it names (`merging.Patched`)."""
        self.reinvocation: Any = None
        """Tracks which mutating webhooks and policies must be reinvoked (`admission.dynamic.changes.Reinvocation`)."""
        self.annotations: dict[str, str] = {}
        """The audit annotations that admission adds."""
        self.steps: tuple[Decision, ...] = ()
        """What admission has changed by a rule that the user wrote. It is recorded if the object is stored."""

    @property
    def now(self) -> str:
        """The current time as a metadata timestamp (RFC 3339)."""
        return self.server.clock.rfc3339()

    # The parts of the server that the stages need (`surroundings.Context`).

    @property
    def clock(self) -> Clock:
        """The lab's clock."""
        return self.server.clock

    @property
    def storage(self) -> Storage:
        """The API server's storage layer."""
        return self.server.storage

    @property
    def scheme(self) -> Scheme:
        """The resources that are served."""
        return self.server.scheme

    @property
    def streams(self) -> Streams:
        """The random streams for UIDs and generated names."""
        return self.server.streams

    @property
    def authorizer(self) -> Any:
        """The API server's authorizer."""
        return self.server.authorizer

    @property
    def allocators(self) -> ServiceAllocators:
        """The allocators of cluster IPs and node ports for Services."""
        return self.server.allocators

    @property
    def hooks(self) -> Any:
        """Webhooks and admission policies."""
        return self.server.hooks

    def peek(self, plural: str, name: str, namespace: str | None = None, group: str = "", version: str = "v1") -> Any:
        """Return a stored object, or None if it does not exist."""
        return self.server.peek(plural, name, namespace, group, version)

    def peek_all(self, plural: str, namespace: str | None = None, group: str = "", version: str = "v1") -> list[Any]:
        """Return all stored objects of a resource."""
        return self.server.peek_all(plural, namespace, group, version)

    def warn(self, *texts: str) -> None:
        """Add warnings to the response, skipping duplicates."""
        if texts:
            self.warnings.extend(text for text in dict.fromkeys(texts) if text not in self.warnings)

    def annotate(self, key: str, text: str, replace: bool = False) -> None:
        """Add an audit annotation. Different values for one key are joined, unless `replace` is set."""
        known = self.annotations.get(key)
        if known is None or replace:
            self.annotations[key] = text
        elif text not in known.split(", "):
            self.annotations[key] = f"{known}, {text}"

    def answer(self, obj: Any) -> Any:
        """Convert a stored object to the API version of the request."""
        convert = self.endpoint.from_storage
        return obj if convert is None else convert(obj)
