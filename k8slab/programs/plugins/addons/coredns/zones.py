"""DNS zones: parsing from a Corefile, and matching of query names."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import ip_network

from k8slab.programs.runtime.dns import full

REVERSE = ("in-addr.arpa.", "ip6.arpa.")


def zone(text: str) -> str:
    """Return the fully qualified zone for a name, `dns://NAME:PORT` or a CIDR range.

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
    """Return the port of a server block's zone, which defaults to 53. Raises ValueError."""
    name = text.partition("://")[2] or text
    port = name.rpartition(":")[2] if name.count(":") == 1 else ""
    return int(port) if port else 53


def within(name: str, above: str) -> bool:
    """Return whether a fully qualified name equals a zone or is a subdomain of it."""
    return above == "." or name == above or name.endswith("." + above)


def closest(name: str, zones: Iterable[str]) -> str:
    """Return the longest zone that contains a name, or "" if none does."""
    return max((each for each in zones if within(name, each)), key=len, default="")
