"""User-built virtual networks on a node: network namespaces, veth pairs, bridges, addresses and routes.

Lessons on container networking start with these. They are separate from the cluster's own network, whose interfaces and
routes do not change. The node's root network namespace has the name "".
"""

from __future__ import annotations

import json
from hashlib import sha256
from ipaddress import ip_address, ip_interface, ip_network
from typing import TYPE_CHECKING, Any, TypedDict

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
STATE = "/run/network/namespaces"
"""The JSON file that stores the user-built networks."""
LOOPBACK = "lo"


class Link(TypedDict):
    """A network interface: its type, its veth peer (namespace and name), and the bridge it is attached to."""

    kind: str
    peer: list[str]
    up: bool
    master: str
    addresses: list[str]


class Space(TypedDict):
    """A network namespace."""

    links: dict[str, Link]
    routes: list[list[str]]


class Networks:
    """All user-built networks on one node.

    Attributes:
        spaces: the namespaces by name.
    """

    def __init__(self, shell: Context) -> None:
        self._shell = shell
        text = str(shell.files.get(STATE, "")) or '{"": {"links": {}, "routes": []}}'
        self.spaces: dict[str, Space] = json.loads(text)

    def save(self) -> int:
        """Write the networks to the state file, and return the exit code 0."""
        self._shell.store(STATE, json.dumps(self.spaces))
        return 0

    def carries(self, space: str, name: str) -> bool:
        """Return whether an interface has a carrier: it is up, and so is its veth peer or a bridge port."""
        link = self.spaces[space]["links"][name]
        if link["kind"] != "veth":
            ports = [each for each in self.spaces[space]["links"].values() if each["master"] == name]
            return link["up"] and (link["kind"] != "bridge" or any(port["up"] for port in ports))
        return link["up"] and self.spaces[link["peer"][0]]["links"][link["peer"][1]]["up"]

    def neighbours(self, space: str, name: str) -> set[tuple[str, str]]:
        """Return the other interfaces on the same layer 2 segment, across veth pairs and bridges."""
        seen, queue = set[tuple[str, str]](), [(space, name)]
        while queue:
            at = queue.pop()
            if at in seen or not self.carries(*at):
                continue
            seen.add(at)
            where, link = at[0], self.spaces[at[0]]["links"][at[1]]
            if link["peer"]:
                queue.append((link["peer"][0], link["peer"][1]))
            if link["master"]:
                queue.append((where, link["master"]))
            queue += [(where, port) for port, each in self.spaces[where]["links"].items() if each["master"] == at[1]]
        return seen - {(space, name)}

    def routes(self, space: str) -> list[str]:
        """Return the routing table in the format of `ip route`."""
        found = [
            f"{network} dev {name} proto kernel scope link src {address}"
            for name, link in self.spaces[space]["links"].items()
            for address, network in map(parts, link["addresses"])
            if link["up"] and name != LOOPBACK and not network.endswith("/32")
        ]
        built = [(to, f"via {via} " if via else "", name) for to, via, name in self.spaces[space]["routes"]]
        return [*(f"{to} {way}dev {name}" for to, way, name in built), *found]

    def reaches(self, space: str, address: str, hops: int = 64) -> bool | None:
        """Return whether an address is reachable from a namespace within `hops` hops, or None if there is no route."""
        table = [(line.split()[0], line) for line in self.routes(space)]
        fitting = [(ip_network("0.0.0.0/0" if to == "default" else to), line) for to, line in table]
        fitting = [(network, line) for network, line in fitting if ip_address(address) in network]
        own = {parts(each)[0] for link in self.spaces[space]["links"].values() for each in link["addresses"]}
        if address in own:
            return True
        if not fitting:
            return None
        words = max(fitting, key=_length)[1].split()
        name, hop = words[words.index("dev") + 1], words[2] if words[1] == "via" else address
        for where, other in self.neighbours(space, name) if name in self.spaces[space]["links"] else ():
            if hop in {parts(each)[0] for each in self.spaces[where]["links"][other]["addresses"]}:
                return hop == address or (hops > 1 and bool(self.reaches(where, address, hops - 1)))
        return False


def _length(entry: tuple[Any, str]) -> int:
    return int(entry[0].prefixlen)


def parts(address: str) -> tuple[str, str]:
    """Split an address such as `192.168.15.1/24` into its IP address and its network."""
    found = ip_interface(address)
    return str(found.ip), str(found.network)


def hardware(space: str, name: str) -> str:
    """Return an interface's MAC address."""
    return "6a:" + ":".join(sha256(f"{space}/{name}".encode()).hexdigest()[at : at + 2] for at in range(0, 10, 2))


def shown(networks: Networks, space: str, addresses: bool, wanted: Argv, first: int = 1) -> str:
    """Format a namespace's interfaces as `ip link` or `ip addr` does. `first` is the first interface's index."""
    text = ""
    for number, (name, link) in enumerate(networks.spaces[space]["links"].items(), first):
        if wanted and name not in wanted:
            continue
        loop, carries = link["kind"] == "loopback", networks.carries(space, name)
        flags = ["LOOPBACK"] if loop else ["BROADCAST", "MULTICAST"]
        if link["up"]:
            flags = [*flags, "UP", "LOWER_UP"] if carries else ["NO-CARRIER", *flags, "UP"]
        state = (
            ("UNKNOWN" if loop else "UP") if carries else "LOWERLAYERDOWN" if link["up"] and link["peer"] else "DOWN"
        )
        end = (f"@{link['peer'][1]}" if link["peer"][0] == space else f"@if{first + 1}") if link["peer"] else ""
        master = f" master {link['master']}" if link["master"] else ""
        mode = "" if addresses else "mode DEFAULT "
        around = "00:00:00:00:00:00" if loop else "ff:ff:ff:ff:ff:ff"
        text += (
            f"{number}: {name}{end}: <{','.join(flags)}> mtu {65536 if loop else 1500} qdisc "
            f"{'noqueue' if link['up'] else 'noop'}{master} state {state} {mode}group default qlen 1000\n"
            f"    link/{'loopback' if loop else 'ether'} {around if loop else hardware(space, name)} brd {around}\n"
        )
        if addresses and (link["up"] or not loop):
            for each in link["addresses"]:
                scope = "host lo" if loop else f"global {name}"
                text += f"    inet {each} scope {scope}\n       valid_lft forever preferred_lft forever\n"
    return text
