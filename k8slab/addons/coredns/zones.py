"""Zones, as a Corefile writes them and as questions fall into them."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import ip_network

from k8slab.runtime.dns import full

REVERSE = ("in-addr.arpa.", "ip6.arpa.")


def zone(text: str) -> str:
    """A zone in full: of a name, of `dns://NAME:PORT`, or of a range of addresses.

    >>> zone("Cluster.local"), zone("dns://.:53"), zone("10.96.0.0/16")
    ('cluster.local.', '.', '96.10.in-addr.arpa.')
    """
    name = text.partition("://")[2] or text
    if "/" in name:
        try:
            network = ip_network(name.partition(":")[0] if name.count(":") == 1 else name, strict=False)
        except ValueError:
            return full(name)
        kept = network.prefixlen // (8 if network.version == 4 else 4)
        return ".".join(network.network_address.reverse_pointer.split(".")[-kept - 2 :]) + "."
    return full(name.partition(":")[0]) if name.strip(".") else "."


def port_of(text: str) -> int:
    """The port of a server block's zone; 53 where it names none. Raises ValueError."""
    name = text.partition("://")[2] or text
    port = name.rpartition(":")[2] if name.count(":") == 1 else ""
    return int(port) if port else 53


def within(name: str, above: str) -> bool:
    """Whether a name in full is a zone or lies below it."""
    return above == "." or name == above or name.endswith("." + above)


def closest(name: str, zones: Iterable[str]) -> str:
    """The longest of the zones in which a name lies; "" where it lies in none."""
    return max((each for each in zones if within(name, each)), key=len, default="")
