"""Cassandra: a ring of servers with the same keyspaces, and its tools `nodetool` and `cqlsh`."""

from __future__ import annotations

import hashlib
import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.nosql.cassandra import copy_command
from k8slab.programs.plugins.apps.sql.engine import identifier
from k8slab.programs.runtime.admin_protocol import AdminCommand, Ensemble, Failed, handed, neighbours
from k8slab.programs.runtime.exchange import Site
from k8slab.programs.runtime.interaction import at_terminal, typed

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
SYSTEM = ("system", "system_auth", "system_distributed", "system_schema", "system_traces", "system_views",
          "system_virtual_schema")  # fmt: skip
HEADS = ("--", "Address", "Load", "Tokens", "Owns (effective)", "Host ID", "Rack")
QUIET = frozenset(
    "cleanup compact decommission disableautocompaction disablegossip drain enablegossip flush join rebuild refresh "
    "removenode repair scrub snapshot clearsnapshot".split()
)
"""The `nodetool` commands that print nothing on success."""
LOG = "/var/log/cassandra/system.log"
STARTED = "508 - Hostname: localhost:7000:7001|530 - Cassandra version: {}|759 - Startup complete"
"""The server's start-up log: the source line number and message of each entry."""
WITHOUT_END = frozenset(
    "capture clear cls consistency copy desc describe exit expand help history login paging quit serial show source "
    "tracing unicode use".split()
)
"""Commands of `cqlsh` that need no semicolon."""


def kept(site: Site) -> str:
    """Return the path of the data file. The Kubernetes tutorial's image uses its own data directory."""
    own = any(path.startswith("/cassandra_data/") for path in site.files) or "CASSANDRA_SEED_PROVIDER" in site.env
    return f"{'/cassandra_data' if own else '/var/lib/cassandra'}/data/keyspaces.json"


def serve(task: AdminCommand) -> int:
    """Handle a request from `nodetool` or `cqlsh`."""
    env = task.site.env
    ring = neighbours(task.site, *(env.get("CASSANDRA_SEEDS") or "").split(","))
    if LOG not in task.files:
        at = f"{rfc3339(task.site.started)[:19].replace('T', ' ')},000"
        lines = (
            f"INFO  [main] {at} CassandraDaemon.java:{line}\n" for line in STARTED.format(release(task.site)).split("|")
        )
        task.write(LOG, "".join(lines))
    if task.argv[0] == "cql":
        from k8slab.programs.plugins.apps.nosql.cassandra.cql import run

        return run(task, Ensemble(task, "cassandra", ring, 7000), task.argv[1])
    words = [word for word in task.argv[1:] if not word.startswith("-")]
    name = words[0] if words else "help"
    action = {"status": _status, "ring": _ring, "info": _info, "describecluster": _cluster, "gossipinfo": _gossip,
              "version": _version, "netstats": _netstats,
              "compactionstats": _compactions, "tpstats": _pools,
              "listsnapshots": _snapshots}.get(name)  # fmt: skip
    if action is None and name not in QUIET:
        raise Failed(
            f"nodetool: Found unexpected parameters: [{name}]\nSee 'nodetool help' or 'nodetool help <command>'."
        )
    if action is not None:
        action(task, ring)
    return 0


# -- nodetool -------------------------------------------------------------------------------------------------------


def _identity(address: str) -> str:
    return identifier(address)


def _share(ring: list[str], address: str) -> float:
    """Return the percentage of the data that a server owns, with a replication factor of 2."""
    weights = {each: 80 + int(_identity(each)[:4], 16) % 40 for each in ring}
    return 100.0 if len(ring) < 3 else 200 * weights[address] / sum(weights.values())


def _version(task: AdminCommand, ring: list[str]) -> None:
    task.say(f"ReleaseVersion: {release(task.site)}")


def release(site: Site) -> str:
    """Return the server's version."""
    return site.env.get("CASSANDRA_VERSION") or "3.11.2"


def place(task: AdminCommand) -> tuple[str, str]:
    """Return a node's data center and rack."""
    env = task.site.env
    return env.get("CASSANDRA_DC") or "datacenter1", env.get("CASSANDRA_RACK") or "rack1"


def _load(address: str) -> str:
    return f"{70 + int(_identity(address)[:6], 16) % 4000 / 100:.2f} KiB"


def _status(task: AdminCommand, ring: list[str]) -> None:
    center, rack = place(task)
    tokens = "32" if "CASSANDRA_AUTO_BOOTSTRAP" in task.site.env or release(task.site)[0] == "3" else "16"
    rows = [HEADS] + [
        ("UN", each, _load(each), tokens, f"{_share(ring, each):.1f}%", _identity(each), rack) for each in ring
    ]
    widths = [max(len(row[at]) for row in rows) for at in range(len(HEADS))]
    title = f"Datacenter: {center}"
    task.say(title, "=" * len(title), "Status=Up/Down", "|/ State=Normal/Leaving/Joining/Moving")
    task.say(*("  ".join(map(str.ljust, row, widths)).rstrip() for row in rows), "")


def _ring(task: AdminCommand, ring: list[str]) -> None:
    center, rack = place(task)
    tokens = sorted(
        (int.from_bytes(hashlib.md5(f"{each} {at}".encode()).digest()[:8], "big", signed=True), each)
        for each in ring for at in range(16)
    )  # fmt: skip
    form = "{:<16}{:<12}{:<7}{:<8}{:<16}{:<20}{}"
    task.say("", f"Datacenter: {center}", "==========",
             form.format("Address", "Rack", "Status", "State", "Load", "Owns", "Token"),
             " " * 79 + str(tokens[-1][0]))  # fmt: skip
    task.say(*(form.format(each, rack, "Up", "Normal", _load(each), f"{_share(ring, each):.2f}%", token)
               for token, each in tokens), "")  # fmt: skip


def _info(task: AdminCommand, ring: list[str]) -> None:
    center, rack = place(task)
    own = ring[0]
    pairs = (
        ("ID", _identity(own)), ("Gossip active", "true"), ("Native Transport active", "true"), ("Load", _load(own)),
        ("Generation No", str(task.site.started // SECOND)),
        ("Uptime (seconds)", str((task.site.wall - task.site.started) // SECOND)),
        ("Heap Memory (MB)", "211.43 / 512.00"), ("Data Center", center), ("Rack", rack), ("Exceptions", "0"),
    )  # fmt: skip
    task.say(*(f"{name:<23}: {value}" for name, value in pairs))


def _cluster(task: AdminCommand, ring: list[str]) -> None:
    name = task.site.env.get("CASSANDRA_CLUSTER_NAME") or "Test Cluster"
    task.say("Cluster Information:", f"\tName: {name}", "\tSnitch: org.apache.cassandra.locator.SimpleSnitch",
             "\tDynamicEndPointSnitch: enabled", "\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner",
             "\tSchema versions:", f"\t\t{_identity('schema')}: [{', '.join(ring)}]", "")  # fmt: skip


def _gossip(task: AdminCommand, ring: list[str]) -> None:
    center, rack = place(task)
    for each in ring:
        task.say(f"/{each}", f"  STATUS:14:NORMAL,{int(_identity(each)[:8], 16)}", f"  DC:8:{center}",
        f"  RACK:10:{rack}",
                 f"  RELEASE_VERSION:4:{release(task.site)}", f"  HOST_ID:2:{_identity(each)}")  # fmt: skip


def _compactions(task: AdminCommand, ring: list[str]) -> None:
    task.say("pending tasks: 0")


def _snapshots(task: AdminCommand, ring: list[str]) -> None:
    task.say("Snapshot Details: ", "There are no snapshots")


def _pools(task: AdminCommand, ring: list[str]) -> None:
    form = "{:<30}{:>10}{:>10}{:>15}{:>10}{:>18}"
    names = "ReadStage MutationStage CompactionExecutor MemtableFlushWriter GossipStage Native-Transport-Requests"
    task.say(form.format("Pool Name", "Active", "Pending", "Completed", "Blocked", "All time blocked"))
    task.say(*(form.format(name, 0, 0, 12 * (at + 1), 0, 0) for at, name in enumerate(names.split())), "")
    task.say("Message type           Dropped", *(f"{name:<23}{0:>7}" for name in ("READ", "MUTATION")))


def _netstats(task: AdminCommand, ring: list[str]) -> None:
    task.say("Mode: NORMAL", "Not sending any streams.", "Read Repair Statistics:", "Attempted: 0")


def command(shell: TerminalContext, argv: Argv) -> int:
    """Run `nodetool` or `cqlsh`."""
    name = argv[0].rpartition("/")[2]
    if name != "cqlsh":
        shell.sleep(SECOND)
        code = 0 if name == "ready-probe.sh" and not argv[1:] else None
        code = handed(shell, "cassandra", [name, "info"] if code == 0 else argv, port=7199)
        if code is None:
            shell.complain("nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused'.")
        return 1 if code is None else code
    return _cqlsh(shell, list(argv[1:]))


def _cqlsh(shell: TerminalContext, words: Argv) -> int:
    text, places, keyspace = None, [], ""
    while words:
        word = words.pop(0)
        if word in ("-e", "--execute", "-f", "--file", "-k", "--keyspace", "-u", "-p", "--username", "--password"):
            value = words.pop(0) if words else ""
            text = value if word in ("-e", "--execute") else text
            text = str(shell.files.get(shell.path(value), "")) if word in ("-f", "--file") else text
            keyspace = value if word in ("-k", "--keyspace") else keyspace
        elif word == "--version":
            shell.write("cqlsh 6.2.0\n")
            return 0
        elif not word.startswith("-"):
            places.append(word)
    host, given = (*places, "")[0] or "127.0.0.1", (*places, "", "")[1] or "9042"
    if not given.isdecimal():
        shell.complain(
            f"Usage: cqlsh.py [options] [host [port]]\n\ncqlsh.py: error: '{given}' is not a valid port number."
        )
        return 2
    port = int(given)
    shell.sleep(SECOND // 2)
    if text is None and not at_terminal(shell):
        text = shell.slurp()
    if text is not None and copy_command.wanted(text):
        return copy_command.run(shell, text, keyspace, (host, port))
    if text is not None:
        code = handed(shell, "cassandra", ["cql", text], host, port, keyspace=keyspace)
        return _lost(shell, host, port) if code is None else code
    shell.write(f"Connected to Test Cluster at {host}:{port}\nUse HELP for help.\n")
    while True:
        line = typed(shell, f"cqlsh{':' + keyspace if keyspace else ''}> ", "   ... ", _is_whole)
        if not line or line.strip().rstrip(";").lower() in ("exit", "quit"):
            return 0
        if found := re.fullmatch(r"use\s+(\w+)\s*;?", line.strip(), re.IGNORECASE):
            keyspace = found[1]
        elif copy_command.wanted(line):
            copy_command.run(shell, line, keyspace, (host, port))
        elif line.strip() and handed(shell, "cassandra", ["cql", line], host, port, keyspace=keyspace) is None:
            return _lost(shell, host, port)


def _is_whole(text: str) -> bool:
    """Return whether a statement is complete: it ends in a semicolon, or is a cqlsh command that needs none."""
    return not text.strip() or text.rstrip().endswith(";") or text.split()[0].lower() in WITHOUT_END


def _lost(shell: Context, host: str, port: int) -> int:
    shell.complain(
        f"Connection error: ('Unable to connect to any servers', {{'{host}:{port}': ConnectionRefusedError(111, "
        f"\"Tried connecting to [('{host}', {port})]. Last error: Connection refused\")}})"
    )
    return 1
