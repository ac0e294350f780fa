"""A node's network state as its commands show it: interfaces, routes and rules."""

from __future__ import annotations

from collections.abc import Callable
from hashlib import sha256
from ipaddress import ip_address, ip_network
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.engine.network.flows import listed
from k8slab.engine.network.plugins import VXLAN
from k8slab.engine.network.proxy import iptables, ipvs, nftables
from k8slab.engine.network.proxy.rules import Rules
from k8slab.engine.network.routes import BRIDGE, CARD, TUNNEL, Route, to_pods
from k8slab.programs.machine.proxy_mode import IPVS, NFTABLES
from k8slab.programs.runtime.resolver import peer_of

if TYPE_CHECKING:
    from k8slab.engine.network.stack import Stack

SERVICES = "10.96.0.0/12"
MTU, WRAPPED = 1500, 1450
"""The MTU in bytes, without and with overlay encapsulation."""

DUMMY, DUMMY_NUMBER = "kube-ipvs0", 260
"""The dummy interface that kube-proxy creates for IPVS, and an index above those of all Pod interfaces."""


class Interface(NamedTuple):
    """A physical or virtual network interface.

    Attributes:
        name: `eth0`, or a name such as `veth1234abcd@if2` for the node's end of a Pod's veth pair.
        address: its IP addresses in CIDR notation, separated by spaces, or "".
        hardware: its MAC address.
        mtu: its MTU in bytes.
        master: the bridge that it belongs to.
        number: its index, if that differs from its position in the list.
    """

    name: str
    address: str
    hardware: str
    mtu: int = MTU
    master: str = ""
    number: int = 0


def routes(stack: Stack) -> list[Route]:
    """Return the routing table: local Pods through the bridge, and other nodes' Pods as the plugin sets up."""
    machines = ip_network(f"{stack.address}/{stack.prefix}", strict=False)
    found = [Route(str(machines), CARD, "", f"proto kernel scope link src {stack.address}")]
    if stack.plugin:
        if stack.pods:
            found.append(Route(stack.pods, BRIDGE, "", f"proto kernel scope link src {gateway(stack.pods)}"))
        for other in stack.others():
            if other.pods:
                found.append(to_pods(other.pods, other.address, stack.plugin == VXLAN))
    found.sort(key=_order)
    return [Route("default", CARD, gateway(str(machines)), "proto static"), *found]


def interfaces(stack: Stack) -> list[Interface]:
    """Return the node's own interface and those that the network plugin created."""
    found = [Interface(CARD, f"{stack.address}/{stack.prefix}", _hardware("02:42", stack.address))]
    if not stack.plugin or not stack.pods:
        return found
    size = WRAPPED if stack.plugin == VXLAN else MTU
    if stack.plugin == VXLAN:
        address = stack.pods.partition("/")[0]
        found.append(Interface(TUNNEL, f"{address}/32", _hardware("0e:1f", address), size))
    bridge = gateway(stack.pods)
    found.append(Interface(BRIDGE, f"{bridge}/24", _hardware("0a:58", bridge), size))
    for uid, address in stack.addresses():
        name = f"veth{sha256(uid.encode()).hexdigest()[:8]}@if2"
        found.append(Interface(name, "", _hardware("5e:0c", address), size, BRIDGE, peer_of(address)))
    # The dummy interface holds the cluster IPs, so the kernel treats their packets as local.
    if stack.proxy.mode == IPVS:
        held = dict.fromkeys(f"{port.address}/32" for ports in stack.proxy.rules.ports.values() for port in ports)
        found.append(Interface(DUMMY, " ".join(held), _hardware("3a:7c", stack.address), number=DUMMY_NUMBER))
    return found


def iptables_save(stack: Stack) -> str:
    """Return the output of `iptables-save`."""
    if stack.proxy.mode == NFTABLES:
        return ""
    rules = Rules() if stack.proxy.mode == IPVS else stack.proxy.rules  # IPVS mode has only the shared rules.
    return iptables.save(rules, stack.name, stack.zone, stack.all_pods)


def nft_ruleset(stack: Stack) -> str:
    """Return the output of `nft list ruleset`, including rules written through iptables."""
    if stack.proxy.mode != NFTABLES:
        return nftables.translated(iptables_save(stack))
    ranges = (stack.all_pods, stack.address, SERVICES)
    return nftables.ruleset(stack.proxy.rules, stack.name, stack.zone, *ranges)


def gateway(network: str) -> str:
    """Return a network's first address: the bridge in a Pod network, or the router in the node network."""
    return str(ip_network(network, strict=False).network_address + 1)


def _order(route: Route) -> int:
    return int(ip_network(route.to).network_address)


def _hardware(head: str, address: str) -> str:
    return head + "".join(f":{int(part):02x}" for part in address.split("."))


def route_to(stack: Stack, address: str) -> str:
    """Return the output of `ip route get`, or "" for an invalid IP address."""
    try:
        number = ip_address(address)
    except ValueError:
        return ""
    if address == stack.address:
        return f"local {address} dev lo src {address} uid 0"
    table = routes(stack)
    found = next((each for each in reversed(table[1:]) if number in ip_network(each.to)), table[0])
    source = gateway(stack.pods) if found.device == BRIDGE else stack.address
    return f"{Route(address, found.device, found.via)} src {source} uid 0"


def neighbours(stack: Stack) -> list[tuple[str, str, str, str]]:
    """Return the neighbour table as (interface, IP address, MAC address, state)."""
    found = [(BRIDGE, address, _hardware("5e:0c", address), "REACHABLE") for _, address in stack.addresses()]
    found += [(TUNNEL, address, hardware, "PERMANENT") for address, hardware, _ in _far_ends(stack)]
    others = (each for each in stack.others() if each.powered)
    return found + [(CARD, each.address, _hardware("02:42", each.address), "REACHABLE") for each in others]


def _far_ends(stack: Stack) -> list[tuple[str, str, str]]:
    """Return the remote overlay endpoints as (tunnel IP address, MAC address, node IP address)."""
    ends = [(each.pods.partition("/")[0], each.address) for each in stack.others() if each.pods]
    return [(there, _hardware("0e:1f", there), at) for there, at in ends] if stack.plugin == VXLAN else []


def forwarding(stack: Stack) -> list[str]:
    """Return the lines of `bridge fdb`: the bridge port or remote node for each MAC address."""
    found = [each for each in interfaces(stack) if each.master]
    by_address = zip(found, stack.addresses(), strict=True)
    lines = [
        f"{_hardware('5e:0c', ip)} dev {one.name.partition('@')[0]} master {BRIDGE}" for one, (_, ip) in by_address
    ]
    return lines + [f"{hardware} dev {TUNNEL} dst {at} self permanent" for _, hardware, at in _far_ends(stack)]


def ports(stack: Stack) -> list[str]:
    """Return the lines of `bridge link`: the interfaces attached to the bridge."""
    state = "state forwarding priority 32 cost 2"
    return [
        f"{each.number}: {each.name}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu {each.mtu} master {each.master} {state}"
        for each in interfaces(stack)
        if each.master
    ]


def servers(stack: Stack) -> list[str]:
    """Return the lines of `ipvsadm -Ln`. There are virtual servers only in kube-proxy's IPVS mode."""
    rules = stack.proxy.rules if stack.proxy.mode == IPVS else Rules()
    return ipvs.listing(rules, stack.name, stack.zone, stack.address)


def _flows(stack: Stack) -> list[str]:
    return listed(stack.flows, stack.clock.now)


def _lines(stack: Stack) -> list[str]:
    return [str(each) for each in routes(stack)]


SHOWN: dict[str, Callable[[Stack], Any]] = {
    "routes": _lines, "interfaces": interfaces, "neighbours": neighbours, "iptables": iptables_save,
    "nftables": nft_ruleset, "fdb": forwarding, "link": ports, "servers": servers, "flows": _flows,
}  # fmt: skip
"""The functions that show a node's network state, by topic."""
