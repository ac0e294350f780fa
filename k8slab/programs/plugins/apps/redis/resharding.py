"""`redis-cli --cluster` on a running cluster: adding and removing nodes, and moving slots with their keys."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.redis.cluster_create import (
    AGREED,
    Trouble,
    ask,
    check,
    known,
    slots_of,
    status,
    summary,
)
from k8slab.programs.plugins.apps.redis.slots import SLOTS, Node, slot_of, written
from k8slab.programs.runtime.numbers_text import leading

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.redis.client import Session


def _spread(session: Session, nodes: list[Node]) -> None:
    """Send the slot table to all nodes, and move keys to their new owners."""
    text = written(nodes, "", session.shell.wall // MILLISECOND)
    for node in nodes:
        ask(session, node.address, ["cluster", "joined", text])
    for node in (each for each in nodes if not each.master):
        left = json.loads(status(ask(session, node.address, ["cluster", "handed", ""])))
        for other in (each for each in nodes if each.width):
            own = {key: value for key, value in left.items() if slot_of(key) in other.slots}
            if own:
                ask(session, other.address, ["cluster", "handed", json.dumps(own)])


def _add(session: Session, places: list[str], options: dict[str, str]) -> int:
    """Run `add-node NEW EXISTING`, which adds a master or a replica."""
    say, new, old = session.shell.write, places[0], ([*places, ""])[1]
    say(f">>> Adding node {new} to cluster {old}\n")
    nodes = known(session, old)
    check(session, nodes, old)
    if len(known(session, new)) > 1 or ask(session, new, ["dbsize"]):
        raise Trouble(f"[ERR] Node {new} is not empty. Either the node already knows other nodes (check with CLUSTER "
                      f"NODES) "
                      "or contains some key in database 0.")  # fmt: skip
    master = options.get("--cluster-master-id", "")
    if "--cluster-slave" in options and not master:
        chosen = min(
            (node for node in nodes if not node.master), key=lambda node: sum(n.master == node.id for n in nodes)
        )
        say(f"Automatically selected master {chosen.address}\n")
        master = chosen.id
    if "--cluster-slave" not in options:
        say(f">>> Getting functions from cluster\n>>> Send FUNCTION LIST to {new} to verify there is no functions in "
            f"it\n"
            f">>> Send FUNCTION RESTORE to {new}\n")  # fmt: skip
    say(f">>> Send CLUSTER MEET to node {new} to make it join the cluster.\n")
    if master:
        say(f"Waiting for the cluster to join\n\n>>> Configure node as replica of {_address(nodes, master)}.\n")
    _spread(session, [*nodes, Node(status(ask(session, new, ["cluster", "myid"])), new, master)])
    say("[OK] New node added correctly.\n")
    return 0


def _address(nodes: list[Node], number: str) -> str:
    """Return the address of the node with an ID. Raises Trouble."""
    found = next((node.address for node in nodes if node.id == number), "")
    if not found:
        raise Trouble(f"[ERR] No such master ID {number}")
    return found


def _remove(session: Session, places: list[str], options: dict[str, str]) -> int:
    """Run `del-node HOST:PORT ID`."""
    nodes, number = known(session, places[0]), places[-1]
    session.shell.write(f">>> Removing node {number} from cluster {places[0]}\n")
    gone = next((node for node in nodes if node.id == number), None)
    if gone is None:
        raise Trouble(f"[ERR] No such node ID {number}")
    if gone.width:
        raise Trouble(f"[ERR] Node {gone.address} is not empty! Reshard data away and try again.")
    session.shell.write(">>> Sending CLUSTER FORGET messages to the cluster...\n"
                        ">>> Sending CLUSTER RESET SOFT to the deleted node.\n")  # fmt: skip
    _spread(session, [node for node in nodes if node.id != number])
    ask(session, gone.address, ["cluster", "joined", ""])
    return 0


def _reshard(session: Session, places: list[str], options: dict[str, str]) -> int:
    """Run `reshard`, which moves slots from one or all masters to another master."""
    say, place = session.shell.write, ":".join(places[:2])
    nodes = known(session, place)
    check(session, nodes, place)
    count, target = int(leading(options.get("--cluster-slots", "0"))), options.get("--cluster-to", "")
    if not count or not target:
        say("How many slots do you want to move (from 1 to 16384)? "
            "k8slab: there is no terminal input: add --cluster-from, --cluster-to, --cluster-slots and "
            "--cluster-yes\n")  # fmt: skip
        return 1
    _address(nodes, target)
    wanted = options.get("--cluster-from", "all").split(",")
    sources = [node for node in nodes if node.width and node.id != target and (wanted == ["all"] or node.id in wanted)]
    say(f"\nReady to move {count} slots.\n  Source nodes:\n")
    for node in sources:
        say(f"    M: {node.id} {node.address}\n       {slots_of(node)} master\n")
    holder = next(node for node in nodes if node.id == target)
    say(
        f"  Destination node:\n    M: {holder.id} {holder.address}\n       {slots_of(holder)} master\n  Resharding "
        f"plan:\n"
    )
    moved = _share(sources, count)
    for node, slots in moved:
        say("".join(f"    Moving slot {slot} from {node.id}\n" for slot in slots))
    for node, slots in moved:
        say("".join(f"Moving slot {slot} from {node.address} to {holder.address}: \n" for slot in slots))
    _spread(session, _moved(nodes, target, moved))
    return 0


def _share(sources: list[Node], count: int) -> list[tuple[Node, list[int]]]:
    """Choose the slots that each source gives up, in proportion to its size, largest source first."""
    total, found = sum(node.width for node in sources) or 1, []
    for at, node in enumerate(sorted(sources, key=lambda node: -node.width)):
        part = count * node.width / total
        found.append((node, node.slots[: int(part) + (at == 0 and part % 1 > 0)]))
    return found


def _moved(nodes: list[Node], target: str, moved: list[tuple[Node, list[int]]]) -> list[Node]:
    """Return the nodes after the given slots have moved to the target."""
    lost = {slot for _, slots in moved for slot in slots}
    return [
        node.having({*node.slots} | lost)
        if node.id == target
        else node.having({*node.slots} - lost)
        if node.width
        else node
        for node in nodes
    ]


def _balance(session: Session, places: list[str], options: dict[str, str]) -> int:
    """Run `rebalance`, which gives all masters the same number of slots."""
    say, place = session.shell.write, ":".join(places[:2])
    nodes = known(session, place)
    say(f">>> Performing Cluster Check (using node {place})\n{AGREED}[OK] All 16384 slots covered.\n")
    masters = [node for node in nodes if not node.master and (node.width or "--cluster-use-empty-masters" in options)]
    mean = SLOTS / len(masters)
    if all(abs(node.width - mean) <= mean * 0.02 for node in masters):
        say("*** No rebalancing needed! All nodes are within the 2.00% threshold.\n")
        return 0
    say(f">>> Rebalancing across {len(masters)} nodes. Total weight = {len(masters)}.00\n")
    for poor in sorted(masters, key=lambda node: node.width):
        for rich in sorted(masters, key=lambda node: -node.width):
            now = {node.id: node for node in nodes}
            count = min(int(now[rich.id].width - mean), int(mean) - now[poor.id].width)
            if count > 0:
                say(f"Moving {count} slots from {rich.address} to {poor.address}\n{'#' * count}\n")
                nodes = _moved(nodes, poor.id, [(now[rich.id], now[rich.id].slots[:count])])
    _spread(session, nodes)
    return 0


def _fix(session: Session, places: list[str], options: dict[str, str]) -> int:
    """Run `fix`, which only runs `check`, because the simulation leaves nothing to repair."""
    place = ":".join(places[:2])
    nodes = known(session, place)
    summary(session, nodes)
    check(session, nodes, place)
    return 0


CHANGES = {
    "add-node": _add, "del-node": _remove, "reshard": _reshard, "rebalance": _balance, "fix": _fix,
}  # fmt: skip
"""The subcommands that change a cluster."""
