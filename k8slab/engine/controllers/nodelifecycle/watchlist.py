"""The set of nodes that the node monitor must check, which avoids polling thousands of healthy nodes.

A node is calm if it was found ready and untainted, and its Lease is renewed automatically. Checking it again would only
find another renewal, so it is skipped until its Node changes or the renewals end. The heartbeat observations of the
skipped rounds are then reconstructed.

A node is given up once it is Unknown and tainted. It is skipped until its Node changes or its Lease is written, because
further silence has no effect.
"""

from __future__ import annotations

from collections import deque
from typing import Any, NamedTuple

from k8slab.engine.controllers.nodelifecycle.health import Health
from k8slab.kube.api.core_v1 import Node
from k8slab.kube.client import Informer

LEASES = "kube-node-lease"
ROUNDS = 16
"""The number of recent rounds whose times are kept, which is more than fit between two renewals."""


class Calm(NamedTuple):
    """A healthy node that is skipped: its last delivered Node and Lease, and the Lease's automatic renewal."""

    node: Node
    lease: Any
    pace: Any


class Watchlist:
    """Node names in three groups: restless (checked every round), calm (healthy) and given up (Unknown).

    Args:
        nodes, leases: the controller's informers.
        grace: the node monitor grace period, in microseconds.
    """

    def __init__(self, nodes: Informer, leases: Informer, grace: int) -> None:
        self.nodes = nodes
        self.leases = leases
        self.grace = grace
        self.rounds: deque[int] = deque(maxlen=ROUNDS)
        self.joined: dict[str, None] = {}
        self.left: dict[str, None] = {}
        self._restless: dict[str, None] = {}
        self._calm: dict[str, Calm] = {}
        self._given_up: dict[str, Any] = {}
        self._order: dict[str, int] = {}
        self._count = 0

    def clear(self) -> None:
        """Remove all nodes."""
        for each in (self.joined, self.left, self._restless, self._calm, self._given_up, self._order, self.rounds):
            each.clear()

    def added(self, name: str) -> None:
        """Record a new node."""
        self._count += 1
        self._order[name] = self._count
        self.joined[name] = None
        self._restless[name] = None

    def changed(self, name: str) -> None:
        """Record a node change other than a heartbeat."""
        self._restless[name] = None

    def removed(self, name: str) -> None:
        """Record a deleted node."""
        self.left[name] = None
        self._order.pop(name, None)
        self._restless[name] = None

    def due(self, health: dict[str, Health]) -> list[str]:
        """Return the nodes to check now, oldest first, and bring their ``health`` up to the last round."""
        for name, calm in self._calm.items():
            if calm.pace.closed:
                self._restless[name] = None
                if name in health:
                    health[name].has_lapsed = True
        for name, lease in self._given_up.items():
            if self.leases.held(LEASES, name) is not lease:
                self._restless[name] = None
        for name in self._restless:
            self._given_up.pop(name, None)
            stirred = self._calm.pop(name, None)
            if stirred is not None and name in health:
                self._catch_up(health[name], stirred)
        present = [name for name in self._restless if name in self._order]
        self._restless = dict.fromkeys(present)
        return sorted(present, key=self._order.__getitem__)

    def relax(self, name: str, lease: Any) -> None:
        """Mark a healthy node as calm, so that it is skipped while its Lease is renewed."""
        held = self.leases.held(LEASES, name) if lease is not None else None
        pace = self.leases.pace(held) if held is not None else None
        node = self.nodes.held("", name)
        # If the grace period is close to the renewal period, a node can time out between two renewals.
        if pace is not None and node is not None and 2 * pace.period < self.grace:
            self._restless.pop(name, None)
            self._calm[name] = Calm(node, held, pace)

    def give_up(self, name: str) -> None:
        """Skip an unreachable node that is already tainted, until it sends a heartbeat again."""
        lease = self.leases.held(LEASES, name)
        if lease is None or self.leases.pace(lease) is None:
            self._restless.pop(name, None)
            self._given_up[name] = lease

    def _catch_up(self, health: Health, calm: Calm) -> None:
        """Reconstruct the skipped observations: the last renewal received, and the first round that saw it."""
        last = self.rounds[-1]
        node, lease = self.nodes.newest(calm.node, last), self.leases.newest(calm.lease, last)
        health.conditions = node.status.conditions or ()
        if lease.spec.renewTime > health.renewed:
            health.renewed = lease.spec.renewTime
            arrived = self.leases.arrival(calm.lease, last)
            health.probed_at = next(time for time in self.rounds if time >= arrived)
