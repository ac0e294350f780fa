"""Network faults between nodes: cut links, missing Pod routes and closed ports."""

from __future__ import annotations

from typing import Any


class Links:
    """The network faults between nodes. Without any, all nodes can reach each other.

    Attributes:
        cut: the pairs of nodes that cannot reach each other, each sorted by name.
        routes: `(node, other)` pairs in which the first node has no route to the other's Pods.
        closed: `(node, port)` pairs for which the node's firewall refuses connections from other nodes.
    """

    def __init__(self) -> None:
        self.cut: dict[tuple[str, str], None] = {}
        self.routes: dict[tuple[str, str], None] = {}
        self.closed: dict[tuple[str, int], None] = {}

    def dump(self) -> dict[str, list[tuple[str, str | int]]]:
        """Return the broken links, missing routes and closed ports in the form that `resume` accepts."""
        return {"cut": list(self.cut), "routes": list(self.routes), "closed": list(self.closed)}

    def resume(self, record: dict[str, list[list[Any]]]) -> None:
        """Restore the faults that `dump` returned."""
        self.cut, self.routes, self.closed = (
            dict.fromkeys((one, other) for one, other in record[name]) for name in ("cut", "routes", "closed")
        )

    def joined(self, one: str, other: str) -> bool:
        """Return whether packets can pass between two nodes."""
        return not self.cut or pair(one, other) not in self.cut

    def routed(self, machine: str, other: str) -> bool:
        """Return whether a node has a route to another node's Pods."""
        return (machine, other) not in self.routes

    def open(self, machine: str, port: int) -> bool:
        """Return whether other nodes may connect to a node's port."""
        return (machine, port) not in self.closed


def pair(one: str, other: str) -> tuple[str, str]:
    """Return a link's key: the two node names in sorted order."""
    return (one, other) if one < other else (other, one)
