"""A node's connection tracking table (`conntrack -L`), which shows address translation."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple
from zlib import crc32

from k8slab.base.sim.clock import SECOND

MOST = 256
"""The number of recent connections that are kept."""
LASTS = {"TCP": 120 * SECOND, "UDP": 30 * SECOND}
"""How long a closed connection stays in the table, by protocol."""
NUMBERS = {"TCP": 6, "UDP": 17}
EPHEMERAL = range(32768, 61000)
"""The source ports of Linux (`net.ipv4.ip_local_port_range`)."""


class Flow(NamedTuple):
    """A closed connection.

    Attributes:
        time: lab time.
        protocol: TCP or UDP.
        source, asked, port: the source IP address, and the original destination address and port.
        answering, answering_port: the destination address and port after DNAT.
        client: the source address that the destination saw.
        source_port: the source port, which source NAT keeps.
    """

    time: int
    protocol: str
    source: str
    asked: str
    port: int
    answering: str
    answering_port: int
    client: str
    source_port: int


def hashed_port(source: str, number: int) -> int:
    """Derive a source port from the source address and a number, without consuming random numbers."""
    return EPHEMERAL[crc32(f"{source}/{number}".encode()) % len(EPHEMERAL)]


def new_port(flows: Iterable[Flow], source: str, now: int) -> int:
    """Choose the source port of a new connection: one that no tracked connection from that address has."""
    used, port = {flow.source_port for flow in flows if flow.source == source}, hashed_port(source, now)
    while port in used:
        port = port + 1 if port + 1 in EPHEMERAL else EPHEMERAL.start
    return port


def listed(flows: Iterable[Flow], now: int) -> list[str]:
    """Return the lines of `conntrack -L`."""
    found = []
    for flow in flows:
        left = (flow.time + LASTS[flow.protocol] - now) // SECOND
        if left <= 0:
            continue
        sent = f"src={flow.source} dst={flow.asked} sport={flow.source_port} dport={flow.port}"
        back = f"src={flow.answering} dst={flow.client} sport={flow.answering_port} dport={flow.source_port}"
        state, sure = ("TIME_WAIT ", " [ASSURED]") if flow.protocol == "TCP" else ("", "")
        head = f"{flow.protocol.lower():<8} {NUMBERS[flow.protocol]} {left} {state}"
        found.append(f"{head}{sent} {back}{sure} mark=0 use=1")
    return found
