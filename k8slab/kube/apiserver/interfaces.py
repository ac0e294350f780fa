"""Protocols through which the API server's parts use the server, so each can be read and tested alone.

`Context` is a request as admission plugins and resource strategies see it; `Call` implements it. `Surroundings` is the
server as its helpers see it; `APIServer` implements it.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Protocol

if TYPE_CHECKING:
    from k8slab.base.sim.causes import Trace
    from k8slab.base.sim.clock import Clock
    from k8slab.base.sim.seed import Streams
    from k8slab.errors import ApiError
    from k8slab.kube.api.request import Options, Request, Response, UserInfo
    from k8slab.kube.api.scheme import Resource, Scheme
    from k8slab.kube.apiserver.registry.allocator import ServiceAllocators
    from k8slab.kube.apiserver.registry.endpoint import Endpoint
    from k8slab.kube.apiserver.storage import Storage
    from k8slab.kube.etcd.store import Store


class Surroundings(Protocol):
    """The API server's interface for its own parts: clock, storage, served resources and authorization."""

    running: bool
    profiling: bool
    version: str
    trouble: ApiError | None
    entrance: str
    clock: Clock
    store: Store
    storage: Storage
    trace: Trace
    streams: Streams
    scheme: Scheme
    allocators: ServiceAllocators
    advertise_addresses: tuple[str, ...]
    hostnames: tuple[str, ...]
    watch_latency: int
    watch_floor: int
    is_stale: Callable[[str, int], bool]
    authorizer: Any
    """The authorizer (`rbac`)."""
    node_proxy: Any
    """The proxy to kubelets and Pods; None in a server without nodes."""

    # The server's other parts, named after their packages and modules.
    admission: Any
    aggregator: Any
    bearer_tokens: Any
    broadcasters: dict[str, Any]
    custom: Any
    hooks: Any
    local_services: Any
    renewals: Any
    tokens: Any
    upkeep: Any
    webhooks: dict[str, Any]
    webhook_servers: Any
    image_policy: Any
    """The backend that the ImagePolicyWebhook plugin calls."""
    on_stored: Callable[[Any, Any], None] | None
    """Called with the new and the old object, if any, after each write other than of a status."""

    def endpoint(self, plural: str, group: str = "", version: str = "v1") -> Endpoint:
        """Return the endpoint of a resource. Raise NotFound if the resource is not served."""

    def peek(self, plural: str, name: str, namespace: str | None = None, group: str = "", version: str = "v1") -> Any:
        """Return a stored object, or None if it does not exist."""

    def peek_all(self, plural: str, namespace: str | None = None, group: str = "", version: str = "v1") -> list[Any]:
        """Return all stored objects of a resource."""

    def handle(self, request: Request) -> Response:
        """Handle a request."""

    def process(self, request: Request, note: Any = None) -> Response:
        """Handle a request without starting an audit record; audit details go to `note`, if given."""

    def authorize(self, request: Request) -> None:
        """Raise Forbidden if the request's user lacks permission."""

    def create(self, obj: Any) -> Response:
        """Create an object on the server's own behalf."""

    def broadcaster(self, endpoint: Endpoint) -> Any:
        """Return the broadcaster that sends a resource's changes to its watchers."""

    def forget_endpoint(self, resource: Resource) -> None:
        """Drop the cached endpoint of a resource that was changed or removed."""


class Context(Protocol):
    """The context of one request: its user and target, and the server parts that the stages need."""

    server: Surroundings
    request: Request
    endpoint: Endpoint
    user: UserInfo
    options: Options
    name: str
    namespace: str | None
    subresource: str
    operation: str
    reinvocation: Any
    steps: tuple[Any, ...]

    @property
    def clock(self) -> Clock:
        """The lab's clock."""

    @property
    def now(self) -> str:
        """The current time as a metadata timestamp (RFC 3339)."""

    @property
    def storage(self) -> Storage:
        """The API server's storage layer."""

    @property
    def scheme(self) -> Scheme:
        """The resources that are served."""

    @property
    def streams(self) -> Streams:
        """The random streams for UIDs and generated names."""

    @property
    def authorizer(self) -> Any:
        """The API server's authorizer."""

    @property
    def allocators(self) -> ServiceAllocators:
        """The allocators of cluster IPs and node ports for Services."""

    @property
    def hooks(self) -> Any:
        """Webhooks and admission policies."""

    def peek(self, plural: str, name: str, namespace: str | None = None, group: str = "", version: str = "v1") -> Any:
        """Return a stored object, or None if it does not exist."""

    def peek_all(self, plural: str, namespace: str | None = None, group: str = "", version: str = "v1") -> list[Any]:
        """Return all stored objects of a resource."""

    def warn(self, *texts: str) -> None:
        """Add warnings to the response, skipping duplicates."""

    def annotate(self, key: str, text: str, replace: bool = False) -> None:
        """Add an audit annotation."""
