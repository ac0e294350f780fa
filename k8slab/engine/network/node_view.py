"""A node's view of the cluster: the current state, or the state when it lost its connection."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.engine.network.view import View

if TYPE_CHECKING:
    from k8slab.engine.network.network import Network


class Knowledge:
    """The store revisions at which a node's components stopped receiving updates.

    Args:
        network: the cluster's network.

    Attributes:
        lost: the revision at which the node lost the API server, or 0 while it is connected.
        left: the revision at which the network plugin's process exited, or 0 while it runs. Its setup remains.
    """

    def __init__(self, network: Network) -> None:
        self._network = network
        self.lost = self.left = 0

    @property
    def programs(self) -> View:
        """The view of the node's programs that watch the API server."""
        return self._network.view_at(self.lost)

    @property
    def plugin(self) -> View:
        """The view on which the network plugin's routes and rules are based."""
        return self._network.view_at(self.oldest)

    @property
    def oldest(self) -> int:
        """The older of the two revisions, or 0 if both views are current."""
        return min(filter(None, (self.lost, self.left)), default=0)

    def hear(self, hears: bool) -> None:
        """Record whether the node can reach the API server."""
        self.lost = 0 if hears else self.lost or self._network.view.revision

    def work(self, works: bool) -> None:
        """Record whether the network plugin's process is running."""
        self.left = 0 if works else self._network.view.revision
