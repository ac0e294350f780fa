"""Opening of exec, attach and port-forward sessions on a node (pkg/kubelet/server/server.go)."""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.engine.kubelet.interfaces import Host, Worker
from k8slab.engine.kubelet.node import KUBELET_PORT
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.server.execs import Exec
from k8slab.engine.kubelet.server.port_forward import Forward
from k8slab.engine.kubelet.server.sessions import Attach
from k8slab.errors import ApiError

UPGRADE = "unable to upgrade connection: "
"""The prefix that clients put before the kubelet's error when it refuses a session."""


class Finder(Host, Protocol):
    """A kubelet that can look up its Pods by name."""

    def find(self, namespace: str, name: str) -> Any:
        """Return the worker of the named Pod, or None."""


def stream(kubelet: Finder, kind: str, namespace: str, pod: str, options: dict[str, Any], sink: Any) -> Any:
    """Open an exec, attach or portforward session.

    Args:
        kubelet: the node's kubelet.
        kind, namespace, pod: the type of session, and the Pod.
        options: the fields of PodExecOptions or PodAttachOptions.
        sink: bound method that gets `(channel, value)`: `stdout` and `stderr` with text, `end` with a Status.

    Raises ApiError with the kubelet's message, prefixed with `UPGRADE`.
    """
    if kind == "portforward":
        return Forward(running_worker(kubelet, namespace, pod))
    if not any(options.get(name) for name in ("stdin", "stdout", "stderr")):
        raise ApiError(400, "BadRequest", UPGRADE + "you must specify at least 1 of stdin, stdout, stderr")
    name = options.get("container") or ""
    missing = f"container {name} not found in pod {pod}_{namespace}" if kind == "attach" else ""
    worker, container = found_container(kubelet, namespace, pod, name, missing)
    return (Exec if kind == "exec" else Attach)(worker, container, options, sink)


def running_worker(kubelet: Finder, namespace: str, pod: str) -> Worker:
    """Return the worker of a Pod that has a sandbox. Raise ApiError otherwise."""
    worker = _worker(kubelet, namespace, pod)
    if not worker.sandbox.ready:
        raise ApiError(500, "InternalError", f'{UPGRADE}pod not found ("{pod}_{namespace}")')
    return worker


def found_container(
    kubelet: Finder, namespace: str, pod: str, name: str, missing: str = ""
) -> tuple[Worker, Container]:
    """Return a running container and its worker. Otherwise raise ApiError, with the message `missing` if given."""
    worker = _worker(kubelet, namespace, pod)
    chosen = next((c for c in worker.containers if not name or c.name == name), None)
    if chosen is None or chosen.process is None or chosen.state != RUNNING:
        raise ApiError(500, "InternalError", UPGRADE + (missing or f'container not found ("{name}")'))
    return worker, chosen


def _worker(kubelet: Finder, namespace: str, pod: str) -> Worker:
    if not kubelet.running:
        why = "connect: connection refused" if kubelet.powered else "connect: no route to host"
        raise ApiError(500, "", f"error dialing backend: dial tcp {kubelet.address}:{KUBELET_PORT}: {why}")
    worker = kubelet.find(namespace, pod)
    if worker is None:
        raise ApiError(404, "NotFound", UPGRADE + "pod does not exist")
    return worker
