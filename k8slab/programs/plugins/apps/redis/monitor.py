"""`redis-cli --stat` and `redis-cli monitor`: live views of a server's activity."""

from __future__ import annotations

import json
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.redis.client import Session

LOOK = 200 * MILLISECOND
"""The polling interval of `monitor`."""
MOST = 200
"""The number of recent commands that a server remembers."""
HEAD = (
    "------- data ------ --------------------- load -------------------- - child -\n"
    "keys       mem      clients blocked requests            connections          \n"
)
KEPT = "commands"


def note(memory: dict[Any, Any], wall: int, db: str, client: str, argv: list[str]) -> None:
    """Record a command for clients that monitor the server."""
    newest = memory.setdefault(KEPT, [])
    number = newest[-1][0] + 1 if newest else 1
    newest.append([number, wall, db, client, argv])
    del newest[:-MOST]


def since(memory: dict[Any, Any], last: int) -> list[Any]:
    """Return the newest command's sequence number, and the lines for commands after `last` (none if it is negative)."""
    newest, lines = memory.get(KEPT) or [[0]], []
    for number, at, db, client, argv in newest if newest[0][0] and last >= 0 else ():
        if number > last:
            words = " ".join(json.dumps(word, ensure_ascii=False) for word in argv)
            lines.append(f"{at // SECOND}.{at % SECOND:06d} [{db} {client}] {words}\n")
    return [newest[-1][0], "".join(lines)]


class Unreached(str):
    """An error message that takes the place of a reply if the server is unreachable."""

    __slots__ = ()


def monitor(session: Session) -> int:
    """Print each command as the server receives it."""
    shell, last = session.shell, -1
    while True:
        reply = session.ask(["monitor", str(last)])
        if not isinstance(reply, list):
            return session.send(["monitor", str(last)]) or 1
        shell.write(reply[1] if last >= 0 else "OK\n")
        last = int(reply[0])
        shell.sleep(LOOK)


def subscribe(session: Session, words: list[str]) -> int:
    """Print the messages that arrive on the subscribed channels."""
    shell, kind = session.shell, words[0].lower()
    if session.formatted:
        shell.write("Reading messages... (press Ctrl-C to quit)\n")
    for at, channel in enumerate(words[1:], 1):
        session.show([kind, channel, at])
    last = -1
    while True:
        reply = session.ask(["subscribe", str(last), *words[1:]])
        if not isinstance(reply, list):
            return session.send(["ping"]) or 1
        for channel, text in reply[1]:
            session.show(["message", channel, text])
        last = int(reply[0])
        shell.tick()
        shell.sleep(LOOK)


@lru_cache(maxsize=2048)
def _figures(info: str) -> tuple[str, int, str]:
    """Parse INFO into the first columns of `--stat`, and the request and connection counts.

    The result is cached, because each new line replays all earlier ones.
    """
    known = dict(line.split(":", 1) for line in info.splitlines() if ":" in line)
    keys = sum(int(value.split(",")[0][5:]) for value in known.values() if value.startswith("keys="))
    clients = f"{known.get('connected_clients', '1'):<8}{known.get('blocked_clients', '0'):<8}"
    first = f"{keys:<11}{known.get('used_memory_human', '0B'):<8} {clients}"
    return first, int(known.get("total_commands_processed", "0")), known.get("total_connections_received", "1")


def stat(session: Session, pause: int) -> int:
    """Print a line of server statistics at each interval."""
    shell, before, count = session.shell, 0, 0
    while True:
        reply = session.ask(["info"])
        if isinstance(reply, Unreached):
            shell.complain(f"Could not connect to Redis at {session.host}:{session.port}: {reply}")
            return 1
        if "error" in reply:
            shell.complain(f"ERROR: {reply['error']}")
            return 1
        figures, requests, connections = _figures(reply["status"])
        shell.write(HEAD if count % 20 == 0 else "")
        load = f"{requests} (+{requests - before if count else 0})"
        shell.write(f"{figures}{load:<19} {connections:<12}\n")
        before, count = requests, count + 1
        shell.sleep(pause)
