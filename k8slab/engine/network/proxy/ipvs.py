"""kube-proxy's rules as IPVS virtual servers, in the format of `ipvsadm -Ln` (pkg/proxy/ipvs)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from k8slab.engine.network.proxy import iptables
from k8slab.engine.network.proxy.rules import Endpoint, Rules, ServicePort, choice

MASQUERADE = iptables.MASQUERADE
"""The rule for source NAT, which IPVS leaves to iptables."""
HEAD = (
    "IP Virtual Server version 1.2.1 (size=4096)",
    "Prot LocalAddress:Port Scheduler Flags",
    "  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn",
)


def choice_rule(port: ServicePort, among: Sequence[Endpoint], index: int, local: bool = False) -> str:
    """Format the virtual server with the chosen real server."""
    found = among[index]
    return f"{_server(port, port.address, port.port)} -> {found.address}:{found.port} Masq"


def refusal(port: ServicePort, dropped: bool, external: bool) -> str:
    """Format a virtual server that has no real servers."""
    return f"{_server(port, port.address, port.node_port if external else port.port)}, without a real server"


def listing(rules: Rules, node: str, zone: str, address: str) -> list[str]:
    """Return the lines that `ipvsadm -Ln` prints on a node.

    Args:
        rules: the rules of the node's kube-proxy.
        node, zone, address: the node's name, zone and IP address.
    """
    ports = [port for name in sorted(rules.ports) for port in rules.ports[name]]
    return [*HEAD, *(line for port in ports for line in _listed(port, node, zone, address))]


def _listed(port: ServicePort, node: str, zone: str, address: str) -> Iterator[str]:
    places = [(port.address, port.port, port.internal_local)]
    places += [(each, port.port, port.external_local) for each in port.externals]
    places += [(address, port.node_port, port.external_local)] if port.node_port else []
    for where, number, local in places:
        yield _server(port, where, number) + (f" persistent {port.affinity}" if port.affinity else "")
        for each in choice(port, node, zone, local).endpoints:
            yield f"  -> {f'{each.address}:{each.port}':<28} Masq    1      0          0"


def _server(port: ServicePort, address: str, number: int) -> str:
    return f"{port.protocol}  {address}:{number} rr"
