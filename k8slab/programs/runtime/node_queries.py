"""Queries that commands ask of their node: its services, its container runtime, its kernel and its network."""

from __future__ import annotations

from typing import Any

from k8slab.programs.runtime.built_image import BuiltImage
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.queries import Query, T


class NodeQuery(Query[T], frozen=True):
    """A query that the node answers."""


class Download(NodeQuery[tuple[Answer | None, str]], frozen=True):
    """Query for the real response at a URL, and the reason for a failure. The response is None if it is not allowed."""

    url: str
    follows: bool


class RefusedLocalhost(NodeQuery[tuple[bool, str]], frozen=True):
    """Query for whether a desktop cluster publishes a port that refused a connection, and for a notice or ""."""

    host: str
    port: int


class ServiceStatus(NodeQuery[dict[str, Any] | None], frozen=True):
    """Query for the state and journal of a systemd service; None if there is none."""

    name: str


class InstalledUnit(NodeQuery[str], frozen=True):
    """Query for the kubelet's unit file as it was installed."""


class ControlService(NodeQuery[None], frozen=True):
    """Request to start or stop a systemd service on the node."""

    name: str
    action: str


class WriteFile(NodeQuery[None], frozen=True):
    """Write or remove (None) a file of the node, from a Pod that mounts it."""

    path: str
    text: str | None


class RuntimeAlive(NodeQuery[bool], frozen=True):
    """Query for whether containerd is responding."""


class Containers(NodeQuery[list[dict[str, Any]]], frozen=True):
    """Query for all containers, newest first."""


class ContainerSpec(NodeQuery[dict[str, Any]], frozen=True):
    """Query for the OCI runtime spec of a Pod's container."""

    uid: str
    name: str


class NodeProcesses(NodeQuery[list[tuple[int, str]]], frozen=True):
    """Query for the PIDs and command lines of all processes."""


class Cgroup(NodeQuery[str], frozen=True):
    """Query for the cgroup of a process."""

    pid: int


class Parents(NodeQuery[dict[int, int]], frozen=True):
    """Query for the parent PID of each Pod process."""


class Sandboxes(NodeQuery[list[dict[str, Any]]], frozen=True):
    """Query for all Pod sandboxes."""


class Connections(NodeQuery[list[tuple[str, str, str, int]]], frozen=True):
    """Query for the open TCP connections."""


class OomKills(NodeQuery[list[tuple[int, str]]], frozen=True):
    """Query for the kernel's messages about containers that ran out of memory."""


class NodePorts(NodeQuery[list[Any]], frozen=True):
    """Query for the listening sockets."""


class Images(NodeQuery[list[dict[str, Any]]], frozen=True):
    """Query for the images on the disk."""


class ContainerLog(NodeQuery[list[tuple[int, str, str]]], frozen=True):
    """Query for a container's log, as (time, line, stream)."""

    identity: str


class ContainerLoads(NodeQuery[list[dict[str, Any]]], frozen=True):
    """Query for the CPU and memory usage of each running container."""


class Resources(NodeQuery[dict[str, Any]], frozen=True):
    """Query for the node's cores, memory and disk, and their usage."""


class RuntimeAction(NodeQuery[str], frozen=True):
    """Request to stop or remove a container, Pod sandbox or image.

    The answer is the container runtime's error, or "".
    """

    verb: str
    target: str
    force: bool


class PullImage(NodeQuery[str], frozen=True):
    """Pull an image; the answer is the error, or ""."""

    name: str


class PullError(NodeQuery[str], frozen=True):
    """Query for the error that pulling an image would give; empty if the pull would succeed."""

    name: str


class BaseImage(NodeQuery[BuiltImage | str], frozen=True):
    """Query for an image of the registry with its configuration, or the error that pulling it would give."""

    name: str


class ExecInContainer(NodeQuery[tuple[int, str]], frozen=True):
    """Run a command in a container; the answer is its exit code (-1: no such command) and output."""

    identity: str
    argv: tuple[str, ...]


class RunInNetworkOf(NodeQuery[tuple[int, str] | None], frozen=True):
    """Run a command in the network namespace of a process; None if that is the node's own."""

    pid: int
    argv: tuple[str, ...]


class TypedLine(NodeQuery[str], frozen=True):
    """Query for a line of keyboard input."""


class Login(NodeQuery[tuple[int, str, str]], frozen=True):
    """Run a script on another node; the answer is its exit code, output and errors.

    With `streams`, a terminal shows the output as it is written and leaves it out of the answer.
    """

    host: str
    script: str
    typed: str = ""
    streams: bool = False


class SetPort(NodeQuery[None], frozen=True):
    """Request to block or unblock a node's port for traffic from other nodes."""

    verb: str
    port: int


class Reboot(NodeQuery[None], frozen=True):
    """Reboot the node."""


class OpenView(NodeQuery[str], frozen=True):
    """Show the user a URL in the lab's browser, or the board for "". The answer is a text to print."""

    url: str


class InitObjects(NodeQuery[Any], frozen=True):
    """Query for the manifests that `kubeadm init` applies to a new cluster."""


class NetworkInfo(NodeQuery[Any], frozen=True):
    """Query for the node's addresses, routes or rules, or for the route to `address`."""

    what: str
    address: str = ""


class OriginalFile(NodeQuery[str], frozen=True):
    """Query for a file's contents as installed on the node."""

    path: str


class NodeFacts(NodeQuery[str], frozen=True):
    """Query for the node's name, IP address, version, CNI plugin and Pod CIDR, as JSON."""
