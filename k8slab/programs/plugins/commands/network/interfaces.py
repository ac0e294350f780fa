"""`ip`, `ifconfig`, `route`, `arp` and `ethtool` in a container."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.network_interfaces import (
    ADDRESS,
    CHANGED,
    Card,
    address_of,
    changed_cards,
    changes_of,
    hardware,
    mtu_of,
)
from k8slab.programs.runtime.resolver import gateway_of, peer_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
CHANGES = ("add", "del", "delete", "set", "replace", "change", "flush")
NET_ADMIN = 1 << 12
"""The bit of CAP_NET_ADMIN, the capability to change network interfaces and routes."""
VALID = "valid_lft forever preferred_lft forever"


def may_change(shell: Context) -> bool:
    """Return whether the process may change network interfaces, routes and packet filter rules."""
    return shell.identity.uid == 0 and bool(shell.identity.capabilities & NET_ADMIN)


def shares_machine(shell: Context) -> bool:
    """Return whether the Pod uses the host network, according to the /etc/hosts that the kubelet wrote."""
    return "(host network)" in str(shell.files.get("/etc/hosts", "")).partition("\n")[0]


def is_show(word: str) -> bool:
    """Return whether a word is `show`, `list` or an abbreviation of either."""
    return any(each.startswith(word) for each in ("show", "list")) or word in ("ls", "lst")


def ip(shell: JobContext, argv: Argv) -> int:
    """Run `ip addr|link|route|neigh|rule`, with -4, -6, -o, -br, -d and -s."""
    if shares_machine(shell):
        from k8slab.programs.plugins.nodetools.netfilter import iptables as machine

        return machine.ip(shell, argv)
    flags = {word.lstrip("-") for word in argv[1:] if word.startswith("-")}
    words = [word for word in argv[1:] if not word.startswith("-")]
    words[1:2] = [word for word in words[1:2] if not is_show(word)]
    kind = words[0] if words and (_is_iproute2(shell) or not flags & {"br", "brief"}) else ""
    if words[1:2] and words[1] in CHANGES:
        if not may_change(shell):
            shell.complain("ip: " * (not _is_iproute2(shell)) + "RTNETLINK answers: Operation not permitted")
            return 2
        shell.ask(
            queries.Sysctl(
                CHANGED, "".join(f"{line}\n" for line in (*changes_of(shell), " ".join([kind[0], *words[1:]])))
            )
        )
        return 0
    if kind[:1] == "a" or kind[:1] == "l":
        return _show(shell, kind[0] == "a", flags, words[1:])
    if kind[:2] == "ru":
        shell.write("0:\tfrom all lookup local\n32766:\tfrom all lookup main\n32767:\tfrom all lookup default\n")
    elif kind[:1] == "r":
        return _route(shell, flags, words[1:])
    elif kind[:1] == "n":
        gateway = gateway_of(address_of(shell)[0])
        shell.write(f"{gateway} dev eth0 lladdr {hardware(gateway)} REACHABLE\n")
    else:
        shell.complain("Usage: ip [OPTIONS] address|route|link|neigh|rule [ARGS]")
        return 1
    return 0


def _is_iproute2(shell: Context) -> bool:
    """Return whether `ip` is the iproute2 version, which is always installed together with `ss`."""
    return shell.commands is not None and shell.installed("ss") is not None


def _show(shell: JobContext, addresses: bool, flags: set[str], words: Argv) -> int:
    names = [word for word in words if word not in ("show", "list", "ls", "dev", "up")]
    shown = [card for card in changed_cards(shell) if not names or card.device in names]
    if not shown:
        missing = f'Device "{names[0]}" does not exist.'
        shell.complain(missing if _is_iproute2(shell) else f"ip: can't find device '{names[0]}'")
        return 1
    for card in shown:
        found = [("inet", each) for each in (card.inet, *card.more) if each and "6" not in flags]
        found += [("inet6", card.inet6)] * bool(card.inet6 and "4" not in flags)
        if flags & {"br", "brief"}:
            end = " ".join(text.split()[0] for _, text in found) if addresses else card.link.split()[1]
            more = "" if addresses else f" <{card.flags}>"
            shell.write(f"{card.name:<16} {card.state:<14} {end}{more} \n")
        elif flags & {"o", "oneline"} and addresses:
            lines = (f"{card.number}: {card.device}    {kind} {text}\\       {VALID}\n" for kind, text in found)
            shell.write("".join(lines))
        else:
            text = _in_full(shell, card, found if addresses else [], flags)
            shell.write(text[:-1].replace("\n", "\\") + "\n" if flags & {"o", "oneline"} else text)
    return 0


def _in_full(shell: Context, card: Card, addresses: list[tuple[str, str]], flags: set[str]) -> str:
    whole = _is_iproute2(shell)
    outer = "@" in card.name
    group = " group default qlen 1000" if whole else "" if outer else " qlen 1000"
    mode = " mode DEFAULT" if whole and not addresses else ""
    up = card.flags + ",M-DOWN" * (outer and not whole)
    text = f"{card.number}: {card.name}: <{up}> mtu {card.mtu} qdisc noqueue state {card.state}{mode}{group}\n"
    if not flags & {"4", "6"}:
        text += f"    {card.link}{' link-netnsid 0' * (outer and whole)}"
        text += f" promiscuity 0{' veth' * outer}\n" if flags & {"d", "details"} else "\n"
    for kind, address in addresses:
        text += f"    {kind} {address}\n       {VALID}\n"
    if flags & {"s", "stats", "statistics"}:
        text += "    RX:  bytes packets errors dropped  missed   mcast           \n"
        text += "          1240      12      0       0       0       0 \n"
        text += "    TX:  bytes packets errors dropped carrier collsns           \n"
        text += "           656       8      0       0       0       0 \n"
    return text


def _route(shell: JobContext, flags: set[str], words: Argv) -> int:
    address = address_of(shell)[0]
    network = address.rpartition(".")[0]
    whole = _is_iproute2(shell)
    if words[:1] == ["get"] and len(words) > 1:
        target = words[1]
        if found := re.fullmatch(r"(\d+)((?:\.\d+){0,2})", target):  # `1` is 0.0.0.1, and `10.1` is 10.0.0.1
            first, _, rest = target.rpartition(".")
            parts = first.split(".") if found[2] else []
            target = ".".join([*parts, *["0"] * (3 - len(parts)), rest])
        if not ADDRESS.fullmatch(target):
            shell.complain(f'Error: any valid prefix is expected rather than "{target}".')
            return 1
        via = "" if target.startswith(f"{network}.") else f"via {network}.1 "
        shell.write(f"{target} {via}dev eth0 {'' if whole else ' '}src {address} ")
        shell.write("uid 0 \n    cache \n" if whole else "\n")
        return 0
    if "6" in flags:
        shell.write("fe80::/64 dev eth0 proto kernel metric 256 pref medium\n" if whole else "")
        return 0
    if words[:1] in ([], ["show"], ["list"], ["ls"], ["default"]):
        shell.write(f"default via {network}.1 dev eth0 \n" if whole else f"default via {network}.1 dev eth0\n")
    if "default" not in words:
        added = (line.split()[2:] for line in changes_of(shell) if line.startswith("r add "))
        for each in added:
            shell.write(" ".join(each) + " dev eth0" * ("via" in each and "dev" not in each) + "\n")
        near = f"{network}.0/24 dev eth0 "
        shell.write(near + (f"proto kernel scope link src {address} \n" if whole else f"scope link  src {address}\n"))
    return 0


def interfaces(shell: JobContext, argv: Argv) -> int:
    """Run `ifconfig`, `route` or `arp`."""
    if shares_machine(shell) and not argv[0].endswith("ifconfig"):
        from k8slab.programs.plugins.nodetools.netfilter import conntrack

        return conntrack.arp(shell, argv) if argv[0].endswith("arp") else conntrack.route(shell, argv)
    address = address_of(shell)[0]
    network = address.rpartition(".")[0]
    if argv[0].endswith("route"):
        return _routes(shell, network, "-n" in argv)
    if argv[0].endswith("arp"):
        near = f"{network}.1"
        if shell.gnu and not any(word[:1] == "-" and "a" in word for word in argv[1:]):
            shell.write("Address                  HWtype  HWaddress           Flags Mask            Iface\n")
            shell.write(f"{near:<24} ether   {hardware(near)}   C                     eth0\n")
        else:
            shell.write(f"? ({near}) at {hardware(near)} [ether] {' ' * (not shell.gnu)}on eth0\n")
        return 0
    device = next((word for word in argv[1:] if not word.startswith("-")), "")
    form = _net_tools if shell.gnu else _busybox
    shown = form(address, network)
    if device and device not in shown:
        shell.complain(f"{device}: error fetching interface information: Device not found")
        return 1
    for name in (device,) if device else shown:
        shell.write(re.sub(r"(?i)(?<=mtu[: ])\d+", str(mtu_of(shell, name)), shown[name]))
    return 0


def _routes(shell: Context, network: str, numbers: bool) -> int:
    shell.write(
        "Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n"
        f"{'0.0.0.0' if numbers else 'default':<15} {network + '.1':<15} 0.0.0.0         UG    0      0        0 eth0\n"
        f"{network + '.0':<15} {'0.0.0.0' if numbers else '*':<15} 255.255.255.0   U     0      0        0 eth0\n"
    )
    return 0


def _busybox(address: str, network: str) -> dict[str, str]:
    """Return the output of BusyBox `ifconfig` for each interface."""
    return {
        "eth0": f"eth0      Link encap:Ethernet  HWaddr {hardware(address).upper()}\n"
        f"          inet addr:{address}  Bcast:{network}.255  Mask:255.255.255.0\n"
        "          UP BROADCAST RUNNING MULTICAST  MTU:1500  Metric:1\n"
        "          RX packets:12 errors:0 dropped:0 overruns:0 frame:0\n"
        "          TX packets:8 errors:0 dropped:0 overruns:0 carrier:0\n\n",
        "lo": "lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n"
        "          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n",
    }


def _net_tools(address: str, network: str) -> dict[str, str]:
    """Return the output of net-tools `ifconfig`, as on Debian, for each interface."""
    counts = (
        "        RX packets 12  bytes 1240 (1.2 KiB)\n        RX errors 0  dropped 0  overruns 0  frame 0\n"
        "        TX packets 8  bytes 656 (656.0 B)\n"
        "        TX errors 0  dropped 0 overruns 0  carrier 0  collisions 0\n\n"
    )
    return {
        "eth0": "eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500\n"
        f"        inet {address}  netmask 255.255.255.0  broadcast {network}.255\n"
        f"        ether {hardware(address)}  txqueuelen 1000  (Ethernet)\n{counts}",
        "lo": "lo: flags=73<UP,LOOPBACK,RUNNING>  mtu 65536\n        inet 127.0.0.1  netmask 255.0.0.0\n"
        f"        loop  txqueuelen 1000  (Local Loopback)\n{counts}",
    }


def ethtool(shell: Context, argv: Argv) -> int:
    """Run `ethtool`. A container's interface is one end of a veth pair, and `-S` shows the peer's index."""
    device = next((word for word in argv[1:] if not word.startswith("-")), "")
    if device not in ("eth0", "lo"):
        shell.complain("netlink error: No such device" if device else "ethtool: bad command line argument(s)")
        return 92 if device else 1
    if "-S" in argv or "--statistics" in argv:
        peer = peer_of(address_of(shell)[0])
        shell.write(f"NIC statistics:\n     peer_ifindex: {peer}\n" if device == "eth0" else "no stats available\n")
        return 0
    if "-i" in argv:
        shell.write("driver: veth\nversion: 1.0\nfirmware-version: \nsupports-statistics: yes\n")
        return 0
    speed = "\tSpeed: 10000Mb/s\n\tDuplex: Full\n\tAuto-negotiation: off\n\tPort: Twisted Pair\n"
    shell.write(f"Settings for {device}:\n{speed if device == 'eth0' else ''}\tLink detected: yes\n")
    return 0
