"""`conntrack`, `bridge`, `ipvsadm`, `netstat` and other views of a node's kernel tables."""

from __future__ import annotations

import re
from ipaddress import ip_network
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.commands.network.connections import sockets
from k8slab.programs.plugins.commands.network.interfaces import shares_machine
from k8slab.programs.plugins.commands.unix.system_info import booted
from k8slab.programs.plugins.nodetools.netfilter import virtual_networks
from k8slab.programs.plugins.nodetools.netfilter.iptables import MINE, ask
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.date_format import strftime

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
FILTERS = {
    "-p": "^{} ", "--proto": "^{} ", "-s": "^[^=]*src={} ", "--src": "^[^=]*src={} ", "--orig-src": "^[^=]*src={} ",
    "-d": "^[^=]*src=\\S+ dst={} ", "--dst": "^[^=]*src=\\S+ dst={} ", "--orig-dst": "^[^=]*src=\\S+ dst={} ",
    "--dport": "^.*? dport={} ", "--orig-port-dst": "^.*? dport={} ", "-r": "src=\\S+ .* src={} ",
    "--reply-src": "src=\\S+ .* src={} ", "--state": " {} ",
}  # fmt: skip
"""The filter options of `conntrack`, each with the pattern that a line must match."""
WATCHED = 20 * SECOND
"""The time in microseconds for which `conntrack -E` watches. The real command runs until Ctrl-C."""


def conntrack(shell: Context, argv: Argv) -> int:
    """Run `conntrack -L`, filtered by protocol, address and port. -C counts connections, and -E shows new ones."""
    words = argv[1:]
    action = next((word for word in words if word in ("-L", "--dump", "-C", "--count", "-E", "--event")), "")
    if not action:
        known = any(word in ("-D", "-F", "-U", "-I") for word in words)
        why = f"Operation not permitted\n{MINE}" if known else "you need to supply a command: -L lists connections"
        shell.complain(f"conntrack v1.4.7 (conntrack-tools): {why}")
        return 1
    watches = action in ("-E", "--event")
    lines = _new_flows(shell) if watches else [*_long_lived_connections(shell), *ask(shell, "flows")]
    for option, value in zip(words, [*words[1:], ""], strict=True):
        if option in FILTERS:
            pattern = re.compile(FILTERS[option].replace("{}", re.escape(value)))
            lines = [line for line in lines if pattern.search(line)]
    if action in ("-C", "--count"):
        shell.write(f"{len(lines)}\n")
        return 0
    shell.write("".join(f"{'    [NEW] ' * watches}{line}\n" for line in lines))
    what = "events" if watches else "entries"
    shell.complain(f"conntrack v1.4.7 (conntrack-tools): {len(lines)} flow {what} have been shown.")
    return 0


def _long_lived_connections(shell: Context) -> list[str]:
    """Return the long-lived connections of the node's own processes, in `conntrack` format."""
    found: dict[frozenset[str], str] = {}
    for own, peer, *_ in shell.ask(node_queries.Connections()):
        (source, sport), (target, dport) = own.split(":"), peer.split(":")
        ways = f"src={source} dst={target} sport={sport} dport={dport} src={target} dst={source} sport={dport}"
        line = f"tcp      6 86399 ESTABLISHED {ways} dport={sport} [ASSURED] mark=0 use=1"
        found.setdefault(frozenset((own, peer)), line)
    return list(found.values())


def _new_flows(shell: Context) -> list[str]:
    """Wait for `WATCHED`, and return the connections opened in that time."""
    known = {line.partition("src=")[2] for line in ask(shell, "flows")}
    shell.sleep(WATCHED)
    return [line for line in ask(shell, "flows") if line.partition("src=")[2] not in known]


def bridge(shell: Context, argv: Argv) -> int:
    """Run `bridge fdb` or `bridge link`, with `dev NAME` and `br NAME`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    kind = words[0] if words else ""
    if kind not in ("fdb", "link"):
        shell.complain("Usage: bridge [ OPTIONS ] OBJECT { COMMAND | help }\nwhere  OBJECT := { link | fdb }")
        return 255
    lines = ask(shell, kind)
    for name, value in pairwise(words):
        if name in ("dev", "br", "brport", "master"):
            lines = [line for line in lines if re.search(rf"(dev|master|:) {re.escape(value)}\b", line)]
    shell.write("".join(f"{line}\n" for line in lines))
    return 0


def ipvsadm(shell: Context, argv: Argv) -> int:
    """Run `ipvsadm -Ln`."""
    if not any(re.fullmatch(r"-[a-zA-Z]*[lL][a-zA-Z]*|--list", word) for word in argv[1:]) and argv[1:]:
        shell.complain(f"Can't initialize ipvs: Permission denied\n{MINE}")
        return 255
    shell.write("".join(f"{line}\n" for line in ask(shell, "servers")))
    return 0


def arp(shell: Context, argv: Argv) -> int:
    """Run `arp -n` or `arp -a`, optionally for one neighbour's name or IP address."""
    found = [each for each in ask(shell, "neighbours") if each[3] == "REACHABLE"]
    wanted = next((word for word in argv[1:] if not word.startswith("-")), "")
    if wanted:
        addresses = [wanted] if wanted[0].isdigit() else shell.ask(queries.Resolve(wanted)).addresses
        found = [each for each in found if each[1] in addresses]
        if not addresses:
            shell.complain(f"{wanted}: Unknown host")
            return 1
        if not found:
            shell.write(f"{wanted} ({addresses[0]}) -- no entry\n")
            return 1
    if "-a" in argv:
        shell.write("".join(f"? ({address}) at {hardware} [ether] on {name}\n" for name, address, hardware, _ in found))
        return 0
    shell.write("Address                  HWtype  HWaddress           Flags Mask            Iface\n")
    for name, address, hardware, _ in found:
        shell.write(f"{address:<24} ether   {hardware}   C                     {name}\n")
    return 0


def route(shell: Context, argv: Argv) -> int:
    """Run `route` or `netstat -r`, with -n."""
    shell.write(routing_table([*ask(shell, "routes"), *virtual_networks.Networks(shell).routes("")], argv))
    return 0


def routing_table(routes: list[str], argv: Argv) -> str:
    """Convert lines of `ip route` to the table that `route` or `netstat` prints."""
    numeric = any(re.fullmatch(r"-[a-z]*n[a-z]*|--numeric", word) for word in argv[1:])
    heads, counts = ("Metric Ref    Use", "0      0        0")
    if argv[0].endswith("netstat"):
        heads, counts = "  MSS Window  irtt", "    0 0          0"
    text = "Kernel IP routing table\n"
    text += f"Destination     Gateway         Genmask         Flags {heads} Iface\n"
    for line in routes:
        to, *words = line.split()
        network = ip_network("0.0.0.0/0" if to == "default" else to)
        via = words[1] if words[0] == "via" else "0.0.0.0"
        device = words[words.index("dev") + 1]
        flags = "UG" if words[0] == "via" else "U"
        shown = to if to == "default" and not numeric else str(network.network_address)
        head = f"{shown:<15} {via:<15} {network.netmask!s:<15} {flags:<5}"
        text += f"{head} {counts} {device}\n"
    return text


def netstat(shell: JobContext, argv: Argv) -> int:
    """Run `netstat` or `ss`: list listening sockets and the components' connections, or routes with `netstat -r`."""
    flags, is_old = "".join(word.lstrip("-") for word in argv[1:] if word.startswith("-")), argv[0].endswith("netstat")
    if "r" in flags and is_old:
        return route(shell, argv)
    code = sockets(shell, argv)
    if (
        not (shell.is_machine or shares_machine(shell))
        or set(flags) & set("is")
        or ("l" in flags and "a" not in flags)
        or ("u" in flags and "t" not in flags)
    ):
        return code
    for own, peer, program, pid in shell.ask(node_queries.Connections()):
        if is_old:
            line = f"{'tcp':<11}0      0 {own:<23} {peer:<23} ESTABLISHED " + f"{pid}/{program}"[:19] * ("p" in flags)
        else:
            line = f"{'tcp   ' * ('t' not in flags or 'u' in flags)}{'ESTAB':<9}{0:<9}{0:<9}{own:>20} {peer:>20}  "
            line += f'users:(("{program}",pid={pid},fd=7))' * ("p" in flags)
        shell.write(line.rstrip() + "\n")
    return code


def said(shell: Context) -> list[tuple[int, str]]:
    """Return the kernel's messages since boot, each with its Unix time in microseconds."""
    version, begun = shell.files.get("/proc/version", "").strip(), booted(shell)
    lines = (
        version, "Command line: BOOT_IMAGE=/boot/vmlinuz root=/dev/sda1 ro quiet", "Hypervisor detected: KVM",
        "AppArmor: AppArmor initialized", "EXT4-fs (sda1): mounted filesystem with ordered data mode.",
        "systemd[1]: Detected virtualization kvm.", "br_netfilter: bridge firewalling registered",
        "IPv6: ADDRCONF(NETDEV_CHANGE): eth0: link becomes ready",
    )  # fmt: skip
    kills = shell.ask(node_queries.OomKills()) if shell.is_machine else ()
    return [*((begun + place * 731_000, line) for place, line in enumerate(lines)), *kills]


def messages(shell: Context, argv: Argv) -> int:
    """Run `dmesg`. -T prints dates, and -l filters by log level."""
    is_dated, begun = any(re.fullmatch(r"-\w*T\w*|--ctime", word) for word in argv), booted(shell)
    levels = re.search(r"(?:-l|--level)[= ]?(\S+)", " ".join(argv))
    for at, line in said(shell):
        if levels and ("err" if "out of memory" in line else "warn" if "oom-" in line else "info") not in levels[1]:
            continue
        shell.write(f"[{strftime('%c', at) if is_dated else f'{(at - begun) / SECOND:>12.6f}'}] {line}\n")
    return 0


def fuser(shell: Context, argv: Argv) -> int:
    """Run `fuser PORT/tcp`, which lists the processes that have a port open. -k kills them."""
    ports = [word.removesuffix("/tcp") for word in argv[1:] if re.fullmatch(r"\d+(/tcp)?", word)]
    if not ports:
        shell.complain(not_simulated("k8slab: fuser supports only ports here, as in fuser 6443/tcp"))
        return 1
    found = {pid: port for _, port, _, pid in shell.ask(queries.Ports()) if str(port) in ports}
    for pid, port in found.items():
        shell.write(f"{f'{port}/tcp:':<20}", 2)
        shell.write(f" {pid:>5}")
        shell.write("\n", 2)
        if "-k" in argv:
            shell.command(["kill", "-9", str(pid)])
    return int(not found)
