"""Redis Cluster: the assignment of the 16,384 hash slots to nodes, and the output of `CLUSTER`.

Every node stores the same table in its `nodes.conf`, in the format of `CLUSTER NODES`.
"""

from __future__ import annotations

import binascii
import hashlib
from collections.abc import Iterable
from typing import Any, NamedTuple

SLOTS = 16384
BUS = 10000
"""The offset of the cluster bus port from the client port."""
KEYLESS = frozenset("keys scan randomkey dbsize flushdb".split())
ALL_KEYS = frozenset("del exists mget sinter sunion sdiff".split())
"""The commands whose arguments are all keys."""


class Node(NamedTuple):
    """A cluster node: its ID, its address, its master's ID, and its slot ranges as (first, last)."""

    id: str
    address: str
    master: str = ""
    ranges: tuple[tuple[int, int], ...] = ()

    @property
    def width(self) -> int:
        """The number of slots that the node owns."""
        return sum(last - first + 1 for first, last in self.ranges)

    @property
    def slots(self) -> list[int]:
        """The node's slots as a list."""
        return [slot for first, last in self.ranges for slot in range(first, last + 1)]

    def having(self, slots: Iterable[int]) -> Node:
        """Return a copy of the node with the given slots.

        >>> Node("a", "h:1").having([3, 1, 2, 7]).ranges
        ((1, 3), (7, 7))
        """
        found: list[list[int]] = []
        for slot in sorted(slots):
            if found and found[-1][1] == slot - 1:
                found[-1][1] = slot
            else:
                found.append([slot, slot])
        return self._replace(ranges=tuple((first, last) for first, last in found))


def identity(hostname: str) -> str:
    """Derive a node's ID from its host name."""
    return hashlib.sha1(f"redis {hostname}".encode()).hexdigest()


def slot_of(key: str) -> int:
    """Return the hash slot of a key. If the key has a hash tag in braces, only the tag is hashed.

    >>> slot_of("foo"), slot_of("{user}.name") == slot_of("user")
    (12182, True)
    """
    start, end = key.find("{"), key.find("}", key.find("{") + 1)
    part = key[start + 1 : end] if start >= 0 and end > start + 1 else key
    return binascii.crc_hqx(part.encode(), 0) % SLOTS


def keys_of(name: str, args: list[str]) -> list[str]:
    """Return the keys that a command accesses."""
    if name in KEYLESS:
        return []
    return args if name in ALL_KEYS else args[::2] if name == "mset" else args[:1]


def written(nodes: Iterable[Node], own: str, now: int) -> str:
    """Format the node table like `CLUSTER NODES`.

    Args:
        nodes: all nodes.
        own: the ID of the node that answers.
        now: Unix time in milliseconds.
    """
    lines = []
    for epoch, node in enumerate(nodes, 1):
        flags = "slave" if node.master else "master"
        if node.id == own:
            flags = "myself," + flags
        port = int(node.address.rpartition(":")[2]) + BUS
        range_ = "".join(f" {first}-{last}" if first < last else f" {first}" for first, last in node.ranges)
        lines.append(
            f"{node.id} {node.address}@{port} {flags} {node.master or '-'} 0 {now} {epoch} connected{range_}\n"
        )
    return "".join(lines)


def read(text: str) -> list[Node]:
    """Parse a node table in the format of `CLUSTER NODES`."""
    found = []
    for line in text.splitlines():
        number, address, _, master, _, _, _, _, *slots = line.split()
        edges = [each.partition("-") for each in slots]
        ranges_ = tuple((int(first), int(last or first)) for first, _, last in edges)
        found.append(Node(number, address.partition("@")[0], master.strip("-"), ranges_))
    return found


def about(nodes: list[Node], own: str, failed: int) -> str:
    """Return the reply to `CLUSTER INFO`. `failed` is the number of slots that no server answers for."""
    masters, epoch = [node for node in nodes if node.width], [node.id for node in nodes].index(own) + 1 if nodes else 0
    count = sum(node.width for node in masters)
    values = {
        "cluster_state": "ok" if count - failed == SLOTS else "fail", "cluster_slots_assigned": count,
        "cluster_slots_ok": count - failed, "cluster_slots_pfail": 0, "cluster_slots_fail": failed,
        "cluster_known_nodes": len(nodes) or 1, "cluster_size": len(masters), "cluster_current_epoch": len(nodes),
        "cluster_my_epoch": epoch, "cluster_stats_messages_sent": 40 * len(nodes),
        "cluster_stats_messages_received": 40 * len(nodes), "total_cluster_links_buffer_limit_exceeded": 0,
    }  # fmt: skip
    return "".join(f"{name}:{value}\r\n" for name, value in values.items())


def ranges(nodes: list[Node]) -> list[Any]:
    """Return the reply to `CLUSTER SLOTS`."""
    found: list[Any] = []
    for first, last, master in sorted((*edges, node) for node in nodes for edges in node.ranges):
        members = [master, *(node for node in nodes if node.master == master.id)]
        places = [
            [host, int(port), node.id, []] for node in members for host, _, port in [node.address.rpartition(":")]
        ]
        found.append([first, last, *places])
    return found
