"""The network interfaces and the IP address of a container."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, NamedTuple

from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.resolver import peer_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

ADDRESS = re.compile(r"\d+\.\d+\.\d+\.\d+")
CHANGED = "/proc/sys/net/changes"
"""The Pod setting that records changes made with `ip`, one per line. They affect only what `ip` lists."""


def address_of(shell: Context) -> tuple[str, str]:
    """Return the container's IP address and full hostname, from /etc/hosts."""
    name = shell.hostname
    for line in shell.files.get("/etc/hosts", "").splitlines():
        words = line.partition("#")[0].split()
        if name in words[1:] or shell.env.get("HOSTNAME") in words[1:]:
            return words[0], words[1]
    if "(host network)" in shell.files.get("/etc/hosts", "").partition("\n")[0]:
        return json.loads(shell.ask(node_queries.NodeFacts()))["address"], name
    return shell.env.get("POD_IP", "127.0.0.1"), name


class Card(NamedTuple):
    """A network interface. `inet` and `inet6` are its address lines as `ip` prints them; `more` has added ones."""

    number: int
    name: str
    flags: str
    mtu: int
    state: str
    link: str
    inet: str
    inet6: str
    more: tuple[str, ...] = ()

    @property
    def device(self) -> str:
        """The interface name without its `@peer` suffix."""
        return self.name.partition("@")[0]


def hardware(address: str) -> str:
    """Derive an interface's MAC address from its IP address, as kindnet does."""
    if not ADDRESS.fullmatch(address):
        return "00:00:00:00:00:00"
    return "0a:58:" + ":".join(f"{int(part):02x}" for part in address.split("."))


def _local(address: str) -> str:
    """Return an interface's link-local IPv6 address.

    >>> _local("10.244.2.3")
    'fe80::858:aff:fef4:203'
    """
    parts = [int(part, 16) for part in hardware(address).split(":")]
    groups = (parts[0] ^ 2) << 8 | parts[1], parts[2] << 8 | 0xFF, 0xFE00 | parts[3], parts[4] << 8 | parts[5]
    return "fe80::" + ":".join(f"{group:x}" for group in groups)


def cards_of(address: str) -> tuple[Card, Card]:
    """Return a container's interfaces: the loopback, and its end of the veth pair to the node."""
    none = "00:00:00:00:00:00"
    inet = f"{address}/24 brd {address.rpartition('.')[0]}.255 scope global eth0"
    flags = "BROADCAST,MULTICAST,UP,LOWER_UP"
    return (
        Card(1, "lo", "LOOPBACK,UP,LOWER_UP", 65536, "UNKNOWN", f"link/loopback {none} brd {none}",
             "127.0.0.1/8 scope host lo", "::1/128 scope host"),
        Card(2, f"eth0@if{peer_of(address)}", flags, 1500, "UP",
             f"link/ether {hardware(address)} brd ff:ff:ff:ff:ff:ff", inet, f"{_local(address)}/64 scope link"),
    )  # fmt: skip


def changes_of(shell: JobContext) -> list[str]:
    """Return the network configuration changes that the `ip` command has made in this Pod."""
    found = shell.ask(queries.Sysctl(CHANGED)) if shell.ask_outside else ""
    return found.splitlines() if isinstance(found, str) else []


def changed_cards(shell: JobContext) -> list[Card]:
    """Return the container's interfaces with the changes made by `ip` applied."""
    cards = {card.device: card for card in cards_of(address_of(shell)[0])}
    for line in changes_of(shell):
        kind, verb, *words = line.split()
        rest = [word for word in words if word not in ("dev", "name")] or [""]
        card = next((cards[word] for word in rest if word in cards), None)
        if kind == "l" and verb == "add":
            link = f"link/ether 6e:1d:4b:07:c2:{len(cards):02x} brd ff:ff:ff:ff:ff:ff"
            cards.setdefault(rest[0], Card(len(cards) + 1, rest[0], "BROADCAST,NOARP", 1500, "DOWN", link, "", ""))
        elif card is not None and kind == "a":
            more = tuple(each for each in card.more if each.split()[0] != rest[0])
            cards[card.device] = card._replace(more=more + (f"{rest[0]} scope global {card.device}",) * (verb == "add"))
        elif card is not None and kind == "l" and verb.startswith("del"):
            del cards[card.device]
        elif card is not None and kind == "l" and (size := re.search(r"\bmtu (\d{2,5})\b", line)):
            cards[card.device] = card._replace(mtu=int(size[1]))
        elif card is not None and kind == "l" and {"up", "down"} & set(rest):
            flags, state = card.flags.removesuffix(",UP,LOWER_UP"), "UP" if "@" in card.name else "UNKNOWN"
            up = "up" in rest
            cards[card.device] = card._replace(flags=flags + ",UP,LOWER_UP" * up, state=state if up else "DOWN")
    return list(cards.values())


def mtu_of(shell: JobContext, device: str) -> int:
    """Return an interface's MTU in bytes, or 0 if it does not exist."""
    return next((card.mtu for card in changed_cards(shell) if card.device == device), 0)
