"""Network faults: routes, CNI plugins and ports."""

# i18n: engine-errors

from __future__ import annotations

import sys
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import K8sLabError

with lazy_imports(globals()):
    from k8slab.engine.cluster.faults.port_warnings import port_warning

MOST_PORT = 65_535


class NoSuchPortError(K8sLabError):
    """A port is not a number from 1 to 65535."""


class Outages:
    """The route, CNI plugin and firewall faults of ``Faults``."""

    _cluster: Any

    def _enter(self, verb: str, *targets: str) -> None:
        raise NotImplementedError

    def _node(self, name: str) -> str:
        raise NotImplementedError

    def remove_route(self, machine: str, other: str) -> None:
        """Remove a node's route to another node's Pods, and keep the CNI plugin from restoring it.

        Requests between the two nodes' Pods fail in both directions, because responses need the route too.
        ``take_route`` is another name for it.

        Args:
            machine: The node that loses the route.
            other: The node that the route leads to.
        """
        self._enter("take_route", self._node(machine), self._node(other))

    take_route = remove_route

    def restore_route(self, machine: str, other: str) -> None:
        """Restore a route that ``remove_route`` removed."""
        self._enter("restore_route", self._node(machine), self._node(other))

    def remove_plugin(self, machine: str) -> None:
        """Remove the CNI plugin's configuration from a node.

        The node becomes NotReady, and no new Pod starts there. Running Pods keep their network. The plugin restores
        the configuration when its own Pod on that node restarts.
        """
        self._enter("remove_plugin", self._node(machine))

    def restore_plugin(self, machine: str) -> None:
        """Restore the CNI plugin's configuration on a node."""
        self._enter("restore_plugin", self._node(machine))

    def close_port(self, machine: str, port: int | str) -> None:
        """Make a node's firewall refuse connections from other nodes to a port. Local connections still work.

        If a well-known port does not have its usual effect on this cluster or node, a warning says why.

        Args:
            machine: The node's name.
            port: The port. 6443 on a control plane node cuts kubelets and kubectl off from the API server. 10250 breaks
                logs, exec and metrics for the node. 8472 breaks the overlay of ``network="vxlan"``. A NodePort stops
                working on this node only.

        Raises:
            NoSuchPortError: The port is not a number from 1 to 65535.
        """
        self._close_port_quietly(machine, port)
        if warning := port_warning(self._cluster, machine, int(port)):
            print(warning, file=sys.stderr)

    def _close_port_quietly(self, machine: str, port: int | str) -> None:
        self._enter("close_port", self._node(machine), _port(port))

    def open_port(self, machine: str, port: int | str) -> None:
        """Open a port that ``close_port`` closed."""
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
    """Validate a port and return it as a string. Raises NoSuchPortError."""
    text = str(port)
    if isinstance(port, bool) or not text.isascii() or not text.isdigit() or not 1 <= int(text) <= MOST_PORT:
        raise NoSuchPortError(f"{port!r} is not a valid port: choose a number from 1 to {MOST_PORT}")
    return str(int(text))
