"""Routes between nodes' Pod networks, as host routes or a VXLAN overlay, in the format of `ip route`."""

from __future__ import annotations

from typing import NamedTuple

BRIDGE, CARD, TUNNEL = "cni0", "eth0", "flannel.1"
VXLAN_PORT = 8472


class Route(NamedTuple):
    """One line of a routing table.

    Attributes:
        to: the destination: a CIDR, an IP address or `default`.
        device: the outgoing interface.
        via: the next hop; "" if the destination is directly connected.
        more: the rest of the line.
    """

    to: str
    device: str
    via: str = ""
    more: str = ""

    def __str__(self) -> str:
        via = f" via {self.via}" if self.via else ""
        more = f" {self.more}" if self.more else ""
        return f"{self.to}{via} dev {self.device}{more}"


def to_pods(pods: str, address: str, overlay: bool) -> Route:
    """Return the route to another node's Pods.

    Args:
        pods: the node's Pod CIDR.
        address: the node's IP address.
        overlay: true if packets are encapsulated (VXLAN) instead of routed directly.

    >>> print(to_pods("10.244.1.0/24", "192.168.0.11", False))
    10.244.1.0/24 via 192.168.0.11 dev eth0
    >>> print(to_pods("10.244.1.0/24", "192.168.0.11", True))
    10.244.1.0/24 via 10.244.1.0 dev flannel.1 onlink
    """
    if overlay:
        return Route(pods, TUNNEL, pods.partition("/")[0], "onlink")
    return Route(pods, CARD, address)
