"""What the parts of a kubelet ask of it, and of the workers that run its Pods.

Each part names the little that it needs: so it can be read, and tried out, without the whole kubelet. Where one needs
more than is here, it says so in its own file.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Protocol

from k8slab.api import core_v1 as core
from k8slab.client import Client
from k8slab.containers.images import ImageStore
from k8slab.kubelet.node import NodeSpec
from k8slab.kubelet.pod.container import Container
from k8slab.runtime.exchange import Answer, HTTPRequest
from k8slab.runtime.queries import Query
from k8slab.sim.clock import Clock


class Host(Protocol):
    """The node's agent: who it is, what time it is, whom it talks to, and the Pods that it runs."""

    node: NodeSpec
    address: str
    client: Client
    clock: Clock
    trace: Any
    rng: Any
    running: bool
    powered: bool
    images: ImageStore
    heartbeat: Any
    disk: Any
    eviction: Any
    files: Any
    workers: Any
    """By the UIDs of their Pods: a `Worker` each."""

    @property
    def actor(self) -> str:
        """Who acts, as the trace shows it."""

    @property
    def configuration(self) -> str:
        """The text of the file with which it has started; "" where that is as it was installed."""

    def acting(self, note: str = "") -> Any:
        """A `with` block in which the kubelet acts for the node itself."""

    def log(self, message: str, details: str = "", problem: bool = False, source: str = "kubelet.go:1") -> None:
        """Write a line into the kubelet's own log."""

    def node_event(self, type_: str, reason: str, message: str) -> None:
        """Record an event about the node."""

    def time_text(self, when: int) -> str:
        """A lab time as the API writes it."""


class Worker(Protocol):
    """Who runs one Pod."""

    kubelet: Any
    clock: Clock
    pod: core.Pod
    uid: Any
    stage: str
    containers: list[Container]
    sandbox: Any
    stopper: Any
    reporter: Any
    static: bool
    initialised: bool
    start_time: str
    cause: tuple[int, ...]

    @property
    def policy(self) -> str:
        """The Pod's restartPolicy."""

    @property
    def deaf(self) -> bool:
        """The kubelet is down: containers go on, nobody looks."""

    @property
    def ip(self) -> str:
        """The Pod's address."""

    def event(self, type_: str, reason: str, message: str, container: Container | None = None) -> None:
        """Record an event about the Pod, or about one of its containers."""

    def later(self, delay: int, method: Callable[..., Any], *args: Any) -> Any:
        """Call a bound method after `delay`, in the Pod's name."""

    def at(self, when: int, method: Callable[..., Any], *args: Any) -> Any:
        """Call a bound method at a lab time, in the Pod's name."""

    def grace(self) -> int:
        """How long its containers may take to stop, in microseconds."""

    def request_sync(self, delay: int | None = None) -> None:
        """Look at the Pod after `delay`; None: when the runtime next reports."""

    def publish(self) -> str:
        """Write the status if it differs from what was written last; returns the phase."""

    def terminate(self, grace: int) -> None:
        """Stop all containers; then the Pod's last status, and if it was deleted its removal."""

    def disrupt(self, reason: str, message: str) -> None:
        """The next status says that the Pod is ended by a disruption."""

    def fail(self, reason: str, message: str, grace: int) -> None:
        """End the Pod as Failed."""

    def answer(self, port: int, path: str) -> tuple[int, str]:
        """A request from the network: status and body."""

    def exchange(self, request: HTTPRequest) -> Answer:
        """A request of another program."""

    def ask(self, query: Query[Any]) -> Any:
        """A question of one of its programs to the world outside."""

    def watch_end(self, container: Container) -> None:
        """Be there when the container's process ends."""
