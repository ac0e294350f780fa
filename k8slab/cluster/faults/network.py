"""Network faults: routes, CNI plugins and ports."""

from __future__ import annotations

from typing import Any

from k8slab.errors import K8sLabError

MOST_PORT = 65_535


class NoSuchPortError(K8sLabError):
    """A port is a number from 1 to 65535."""


class Outages:
    """Faults of the network; a part of `Faults`, which names and journals them."""

    _cluster: Any

    def _enter(self, verb: str, *targets: str) -> None:
        raise NotImplementedError

    def _node(self, name: str) -> str:
        raise NotImplementedError

    def take_route(self, machine: str, other: str) -> None:
        """Take away a machine's route to the Pods of another, and keep its network plugin from putting it back.

        Requests between the Pods of both get lost, in either direction, as answers need a way, too.
        """
        self._enter("take_route", self._node(machine), self._node(other))

    def restore_route(self, machine: str, other: str) -> None:
        """Put a machine's route to the Pods of another back."""
        self._enter("restore_route", self._node(machine), self._node(other))

    def remove_plugin(self, machine: str) -> None:
        """Remove what the network plugin has set up on a machine.

        Its Pods are cut off, the node becomes NotReady, and no new Pod starts there. The plugin sets all up again when
        its own Pod on that machine starts anew.
        """
        self._enter("remove_plugin", self._node(machine))

    def restore_plugin(self, machine: str) -> None:
        """Have the network plugin set up on a machine as it was."""
        self._enter("restore_plugin", self._node(machine))

    def close_port(self, machine: str, port: int | str) -> None:
        """Let a machine's firewall refuse connections from other machines to a port.

        6443 on the control plane: kubelets and kubectl do not reach the API server; 10250: no logs, exec and metrics of
        that node; a NodePort: not by this node. Programs on the machine itself go on.
        """
        self._enter("close_port", self._node(machine), _port(port))

    def open_port(self, machine: str, port: int | str) -> None:
        """Let connections to a port through again."""
        self._enter("open_port", self._node(machine), _port(port))

    def _take_route(self, machine: str, other: str) -> None:
        self._cluster.cni.links.routes[machine, other] = None

    def _restore_route(self, machine: str, other: str) -> None:
        self._cluster.cni.links.routes.pop((machine, other), None)

    def _remove_plugin(self, machine: str) -> None:
        self._cluster.cni.stacks[machine].unplug()

    def _restore_plugin(self, machine: str) -> None:
        self._cluster.cni.stacks[machine].replug()

    def _close_port(self, machine: str, port: str) -> None:
        self._cluster.cni.links.closed[machine, int(port)] = None
        self._cluster.uplinks.changed()

    def _open_port(self, machine: str, port: str) -> None:
        self._cluster.cni.links.closed.pop((machine, int(port)), None)
        self._cluster.uplinks.changed()

    def _heal_network(self) -> None:
        links = self._cluster.cni.links
        links.routes.clear()
        links.closed.clear()
        for stack in self._cluster.cni.stacks.values():
            stack.replug()
        self._cluster.uplinks.changed()


def _port(port: int | str) -> str:
    """A port's number as text. Raises NoSuchPortError."""
    text = str(port)
    if isinstance(port, bool) or not text.isascii() or not text.isdigit() or not 1 <= int(text) <= MOST_PORT:
        raise NoSuchPortError(f"{port!r} is no port: choose a number from 1 to {MOST_PORT}")
    return str(int(text))
