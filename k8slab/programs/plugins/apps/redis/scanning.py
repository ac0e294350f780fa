"""`redis-cli --bigkeys`, `--memkeys` and `--pipe`: bulk operations on keys."""

from __future__ import annotations

import re
import shlex
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.redis.client import Session

KINDS = {"string": ("strlen", "bytes"), "list": ("llen", "items"), "set": ("scard", "members"),
         "hash": ("hlen", "fields"), "zset": ("zcard", "members"), "stream": ("xlen", "entries")}  # fmt: skip
ORDER = ("list", "hash", "string", "stream", "set", "zset")
HEAD = """
# Scanning the entire keyspace to find biggest keys as well as
# average sizes per key type.  You can use -i 0.1 to sleep 0.1 sec
# per 100 SCAN commands (not usually needed).

"""


def biggest(session: Session, memory: bool) -> int:
    """Print the biggest key of each type, by number of elements or by memory usage."""
    write, keys = session.shell.write, session.ask(["keys", "*"])
    if not isinstance(keys, list):
        return session.send(["keys", "*"]) or 1
    sizes: dict[str, list[tuple[int, str]]] = {kind: [] for kind in ORDER}
    write(HEAD)
    for at, key in enumerate(keys):
        kind = session.ask(["type", key])["status"]
        size = int(session.ask(["memory", "usage", key] if memory else [KINDS[kind][0], key]))
        if size > max((held for held, _ in sizes[kind]), default=0):
            write(
                f"[{at * 100 / len(keys):05.2f}%] Biggest {kind:<6} found so far '\"{key}\"' with {size} "
                f"{_unit(kind, memory)}\n"
            )
        sizes[kind].append((size, key))
    total = sum(map(len, keys))
    write(f"\n-------- summary -------\n\nSampled {len(keys)} keys in the keyspace!\n")
    write(f"Total key length in bytes is {total} (avg len {total / max(len(keys), 1):.2f})\n\n")
    for kind in ORDER:
        if sizes[kind]:
            size, key = max(sizes[kind], key=lambda pair: pair[0])
            write(f"Biggest {kind:>6} found '\"{key}\"' has {size} {_unit(kind, memory)}\n")
    write("\n")
    for kind in ORDER:
        held, count = sum(size for size, _ in sizes[kind]), len(sizes[kind])
        share, mean = count * 100 / max(len(keys), 1), held / max(count, 1)
        write(f"{count} {kind}s with {held} {_unit(kind, memory)} ({share:05.2f}% of keys, avg size {mean:.2f})\n")
    return 0


def _unit(kind: str, memory: bool) -> str:
    return "bytes" if memory else KINDS[kind][1]


def pipe(session: Session, text: str) -> int:
    """Send many commands, given one per line or in the Redis protocol (RESP)."""
    failed, orders = 0, _parse_commands(text)
    for argv in orders:
        reply: Any = session.ask(argv)
        failed += isinstance(reply, dict) and "error" in reply
    session.shell.write("All data transferred. Waiting for the last reply...\nLast reply received from server.\n")
    session.shell.write(f"errors: {failed}, replies: {len(orders)}\n")
    return int(failed > 0)


def _parse_commands(text: str) -> list[list[str]]:
    """Parse commands that are given one per line or in RESP.

    >>> _parse_commands("SET a 1\\nGET a\\n"), _parse_commands("*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\na\\r\\n")
    ([['SET', 'a', '1'], ['GET', 'a']], [['GET', 'a']])
    """
    if not text.startswith("*"):
        return [shlex.split(line) for line in text.splitlines() if line.strip()]
    parts = re.split(r"^\*\d+\r?\n", text, flags=re.MULTILINE)
    return [re.findall(r"^\$\d+\r?\n(.*?)\r?$", part, re.MULTILINE) for part in parts if part]
