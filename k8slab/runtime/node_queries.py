"""Queries that commands ask of their node: its services, its container runtime, its kernel and its network."""

from __future__ import annotations

from typing import Any

from k8slab.runtime.queries import Query, T


class NodeQuery(Query[T], frozen=True):
    """A query that the node answers."""


class ServiceStatus(NodeQuery[dict[str, Any] | None], frozen=True):
    """The state and journal of a systemd service; None if there is none."""

    name: str


class InstalledUnit(NodeQuery[str], frozen=True):
    """The kubelet's unit file as it was installed."""


class ControlService(NodeQuery[None], frozen=True):
    """Start or stop a service."""

    name: str
    action: str


class WriteFile(NodeQuery[None], frozen=True):
    """Write or remove (None) a file of the node, from a Pod that mounts it."""

    path: str
    text: str | None


class RuntimeAlive(NodeQuery[bool], frozen=True):
    """Whether containerd answers."""


class Containers(NodeQuery[list[dict[str, Any]]], frozen=True):
    """All containers, the latest first."""


class ContainerSpec(NodeQuery[dict[str, Any]], frozen=True):
    """The OCI specification of a container of a Pod."""

    uid: str
    name: str


class NodeProcesses(NodeQuery[list[tuple[int, str]]], frozen=True):
    """The IDs and command lines of all processes."""


class Cgroup(NodeQuery[str], frozen=True):
    """The control group of a process."""

    pid: int


class Parents(NodeQuery[dict[int, int]], frozen=True):
    """The parent of each process of a Pod."""


class Sandboxes(NodeQuery[list[dict[str, Any]]], frozen=True):
    """All Pod sandboxes."""


class Connections(NodeQuery[list[tuple[str, str, str, int]]], frozen=True):
    """The open TCP connections."""


class OomKills(NodeQuery[list[tuple[int, str]]], frozen=True):
    """The kernel's messages about containers that ran out of memory."""


class NodePorts(NodeQuery[list[Any]], frozen=True):
    """The listening sockets."""


class Images(NodeQuery[list[dict[str, Any]]], frozen=True):
    """The images on the disk."""


class ContainerLog(NodeQuery[list[tuple[int, str, str]]], frozen=True):
    """The log of a container: time, line and stream."""

    identity: str


class ContainerLoads(NodeQuery[list[dict[str, Any]]], frozen=True):
    """The CPU and memory usage of each running container."""


class Resources(NodeQuery[dict[str, Any]], frozen=True):
    """The node's cores, memory and disk, and their usage."""


class RuntimeAction(NodeQuery[str], frozen=True):
    """Tell the runtime to stop or remove something; the answer is its error, or ""."""

    verb: str
    target: str
    force: bool


class PullImage(NodeQuery[str], frozen=True):
    """Pull an image; the answer is the error, or ""."""

    name: str


class PullError(NodeQuery[str], frozen=True):
    """The error that pulling an image would give, or ""."""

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
    """A line from the keyboard."""


class Login(NodeQuery[tuple[int, str, str]], frozen=True):
    """Run a script on another node; the answer is its exit code, output and errors.

    With `streams`, a terminal shows the output as it is written and leaves it out of the answer.
    """

    host: str
    script: str
    typed: str = ""
    streams: bool = False


class SetPort(NodeQuery[None], frozen=True):
    """Close or open a port to other nodes."""

    verb: str
    port: int


class Reboot(NodeQuery[None], frozen=True):
    """Reboot the node."""


class InitObjects(NodeQuery[Any], frozen=True):
    """The manifests that `kubeadm init` applies to a new cluster."""


class NetworkInfo(NodeQuery[Any], frozen=True):
    """The node's addresses, routes or rules; with `address`, the route to it."""

    what: str
    address: str = ""


class OriginalFile(NodeQuery[str], frozen=True):
    """A file as it was when the node was installed."""

    path: str


class NodeFacts(NodeQuery[str], frozen=True):
    """The node's name, address, version, CNI plugin and Pod range, as JSON."""
