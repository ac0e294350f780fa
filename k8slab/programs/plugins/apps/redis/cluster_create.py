"""`redis-cli --cluster`: creates and manages a Redis cluster."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.redis.monitor import Unreached
from k8slab.programs.plugins.apps.redis.slots import SLOTS, Node, read, written
from k8slab.programs.runtime.numbers_text import leading

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.redis.client import Session

VALUED = frozenset(
    f"--cluster-{name}"
    for name in "replicas master-id from to slots threshold weight timeout pipeline from-user from-pass".split()
)
FEWEST = 3
HELP = """\
Cluster Manager Commands:
  create         host1:port1 ... hostN:portN
                 --cluster-replicas <arg>
  check          <host:port> or <host> <port> - separated by either colon or space
  info           <host:port> or <host> <port> - separated by either colon or space
  fix            <host:port> or <host> <port> - separated by either colon or space
  reshard        <host:port> or <host> <port> - separated by either colon or space
                 --cluster-from <arg>
                 --cluster-to <arg>
                 --cluster-slots <arg>
                 --cluster-yes
  rebalance      <host:port> or <host> <port> - separated by either colon or space
                 --cluster-use-empty-masters
  add-node       new_host:new_port existing_host:existing_port
                 --cluster-slave
                 --cluster-master-id <arg>
  del-node       host:port node_id
  call           host:port command arg arg .. arg
"""


AGREED = "[OK] All nodes agree about slots configuration.\n>>> Check for open slots...\n>>> Check slots coverage...\n"


class Trouble(Exception):
    """A cluster could not be created or inspected. The message gives the reason."""


def manage(session: Session, verb: str, words: list[str]) -> int:
    """Run `redis-cli --cluster VERB ...`, and return the exit code."""
    options, places = _parsed(words)
    try:
        if verb == "create":
            return _create(session, places, options)
        if verb in ("check", "info") and places:
            place = ":".join(places[:2])
            nodes = known(session, place)
            summary(session, nodes)
            if verb == "check":
                check(session, nodes, place)
            return 0
        from k8slab.programs.plugins.apps.redis.resharding import CHANGES

        if verb in CHANGES and places:
            return CHANGES[verb](session, places, options)
        if verb == "call" and len(places) > 1:
            session.shell.write(f">>> Calling {' '.join(places[1:])}\n")
            for node in known(session, places[0]):
                reply = ask(session, node.address, places[1:])
                session.shell.write(
                    f"{node.address}: {reply.get('status', '') if isinstance(reply, dict) else reply}\n"
                )
            return 0
    except Trouble as trouble:
        session.shell.write(f"{trouble}\n")
        return 1
    if verb in ("", "help"):
        session.shell.write(HELP)
        return 0
    session.shell.write(not_simulated(f"k8slab: `redis-cli --cluster {verb}` is not simulated\n"))
    return 1


def _parsed(words: list[str]) -> tuple[dict[str, str], list[str]]:
    options: dict[str, str] = {}
    places: list[str] = []
    left = list(words)
    while left:
        word = left.pop(0)
        if word in VALUED and left:
            options[word] = left.pop(0)
        elif word.startswith("--"):
            options[word] = ""
        else:
            places.append(word)
    return options, places


def ask(session: Session, place: str, argv: list[str]) -> Any:
    """Send a command to a server and return its reply. Raises Trouble if there is none."""
    host, _, port = place.rpartition(":")
    if not port.isdecimal() or not host:
        raise Trouble(f"Invalid address format: {place}")
    reply = session.ask(argv, host, int(port))
    if isinstance(reply, Unreached):
        raise Trouble(f"Could not connect to Redis at {place}: {reply}")
    if isinstance(reply, dict) and "error" in reply:
        raise Trouble(f"[ERR] Node {place} replied with error:\n{reply['error']}")
    return reply


def status(reply: Any) -> str:
    """Return the text of a reply."""
    return str(reply["status"] if isinstance(reply, dict) else reply)


def _create(session: Session, places: list[str], options: dict[str, str]) -> int:
    say, copies = session.shell.write, int(leading(options.get("--cluster-replicas", "0")))
    masters = len(places) // (copies + 1)
    if masters < FEWEST:
        raise Trouble(
            "*** ERROR: Invalid configuration for cluster creation.\n*** Redis Cluster requires at least 3 master "
            f"nodes.\n*** This is not possible with {len(places)} nodes and {copies} replicas per node.\n"
            f"*** At least {FEWEST * (copies + 1)} nodes are required."
        )
    for place in places:
        if len(known(session, place)) > 1 or ask(session, place, ["dbsize"]):
            raise Trouble(
                f"[ERR] Node {place} is not empty. Either the node already knows other nodes (check with CLUSTER "
                "NODES) or contains some key in database 0."
            )
    nodes = _planned(session, places, masters)
    if "--cluster-yes" not in options:
        say("Can I set the above configuration? (type 'yes' to accept): ")
        answer = session.shell.readline()
        if answer.strip().lower() != "yes":
            said = "" if answer else "k8slab: there is no terminal input: add --cluster-yes\n"
            say(f"{said}*** Aborting...\n")
            return 1
    text = written(nodes, "", session.shell.wall // MILLISECOND)
    say(">>> Nodes configuration updated\n>>> Assign a different config epoch to each node\n")
    say(">>> Sending CLUSTER MEET messages to join the cluster\nWaiting for the cluster to join\n.\n")
    for place in places:
        ask(session, place, ["cluster", "joined", text])
    session.shell.sleep(2 * SECOND)
    check(session, nodes, places[0])
    return 0


def _planned(session: Session, places: list[str], masters: int) -> list[Node]:
    """Assign roles and hash slots to the servers, print the plan, and return the nodes."""
    say, ids = session.shell.write, [status(ask(session, place, ["cluster", "myid"])) for place in places]
    say(f">>> Performing hash slots allocation on {len(places)} nodes...\n")
    edges = [round(SLOTS / masters * at) for at in range(masters)] + [SLOTS]
    nodes = []
    for at in range(masters):
        say(f"Master[{at}] -> Slots {edges[at]} - {edges[at + 1] - 1}\n")
        nodes.append(Node(ids[at], places[at], "", ((edges[at], edges[at + 1] - 1),)))
    others = list(range(masters, len(places)))
    others = [*others[1:masters], *others[:1], *others[masters:]]
    for turn, at in enumerate(others):
        say(f"Adding replica {places[at]} to {places[turn % masters]}\n")
        nodes.append(Node(ids[at], places[at], ids[turn % masters]))
    nodes.sort(key=lambda node: places.index(node.address))
    for node in nodes:
        say(_shown(node, None))
    return nodes


def _shown(node: Node, nodes: list[Node] | None) -> str:
    """Format a node for the creation plan, or for a cluster check if `nodes` is given."""
    if node.master:
        slots = "   slots: (0 slots) slave\n" if nodes else ""
        return f"S: {node.id} {node.address}\n{slots}   replicates {node.master}\n"
    copies = sum(each.master == node.id for each in nodes or ())
    text = f"M: {node.id} {node.address}\n   {slots_of(node)} master\n"
    return text + (f"   {copies} additional replica(s)\n" if copies else "")


def slots_of(node: Node) -> str:
    """Format a master's hash slots for display."""
    shown = ",".join(f"[{first}-{last}]" if first < last else f"[{first}]" for first, last in node.ranges)
    return f"slots:{shown or ' '}{' ' if shown else ''}({node.width} slots)"


def known(session: Session, place: str) -> list[Node]:
    """Return the cluster nodes that one server knows."""
    return read(status(ask(session, place, ["cluster", "nodes"])))


def summary(session: Session, nodes: list[Node]) -> None:
    """Print the number of keys and slots of each master."""
    total, masters = 0, [node for node in nodes if not node.master]
    for node in masters:
        keys, copies = int(ask(session, node.address, ["dbsize"])), sum(each.master == node.id for each in nodes)
        total += keys
        session.shell.write(
            f"{node.address} ({node.id[:8]}...) -> {keys} keys | {node.width} slots | {copies} slaves.\n"
        )
    session.shell.write(
        f"[OK] {total} keys in {len(masters)} masters.\n{total / SLOTS:.2f} keys per slot on average.\n"
    )


def check(session: Session, nodes: list[Node], place: str) -> None:
    """Print each node's role and slots, and whether all slots are covered."""
    say = session.shell.write
    say(f">>> Performing Cluster Check (using node {place})\n")
    for node in sorted(nodes, key=lambda node: node.address != place):
        say(_shown(node, nodes))
    say(AGREED)
    covered = sum(node.width for node in nodes) == SLOTS
    say("[OK] All 16384 slots covered.\n" if covered else "[ERR] Not all 16384 slots are covered by nodes.\n\n")
