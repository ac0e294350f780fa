"""`redis-benchmark`: sends each test command once, and reports the throughput of a typical machine."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.redis.client import reply_of
from k8slab.programs.plugins.apps.redis.monitor import Unreached
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
RATE = 88_000
"""The requests per second of the fastest commands. Commands that touch more data are slower."""
TESTS = {
    "PING_INLINE": ("ping", 1), "PING_MBULK": ("ping", 1), "SET": ("set key:__rand_int__ xxx", 1),
    "GET": ("get key:__rand_int__", 1), "INCR": ("incr counter:__rand_int__", 1), "LPUSH": ("lpush mylist xxx", 1),
    "RPUSH": ("rpush mylist xxx", 1), "LPOP": ("lpop mylist", 1), "RPOP": ("rpop mylist", 1),
    "SADD": ("sadd myset element:__rand_int__", 1), "HSET": ("hset myhash element:__rand_int__ xxx", 1),
    "SPOP": ("spop myset", 1), "ZADD": ("zadd myzset 0 element:__rand_int__", 1), "ZPOPMIN": ("zpopmin myzset", 1),
    "LPUSH (needed to benchmark LRANGE)": ("lpush mylist xxx", 1),
    "LRANGE_100 (first 100 elements)": ("lrange mylist 0 99", 2),
    "LRANGE_300 (first 300 elements)": ("lrange mylist 0 299", 4),
    "LRANGE_500 (first 500 elements)": ("lrange mylist 0 499", 6),
    "LRANGE_600 (first 600 elements)": ("lrange mylist 0 599", 7),
    "MSET (10 keys)": ("mset key:__rand_int__ xxx", 2),
}  # fmt: skip
"""For each test title, the command that it sends and its slowdown relative to the fastest."""


def benchmark(shell: Context, argv: Argv) -> int:
    """Run `redis-benchmark`, with -h, -p, -a, -n, -c, -d, -t and -q."""
    options = parse(shell, argv, "h:p:a:n:c:d:t:P:r:k:qle", {"csv": "q"})
    count, clients = options.number("n", 100_000), options.number("c", 50)
    wanted = options.get("t").lower().split(",") if "t" in options else []
    for title, (command, slower) in TESTS.items():
        name = title.split()[0].lower()
        if wanted and name not in wanted and name.partition("_")[0] not in wanted:
            continue
        host, port = options.get("h", "127.0.0.1"), options.number("p", 6379)
        reply = reply_of(shell, host, port, command.split(), password=options.get("a"))
        if isinstance(reply, Unreached):
            shell.complain(f"Could not connect to Redis at {host}:{port}: {reply}")
            return 1
        seconds = count * slower / RATE
        shell.sleep(int(seconds * SECOND))
        rate, middle = count / max(seconds, 0.001), clients * slower / RATE * 500
        if "q" in options:
            shell.write(f"{title}: {rate:.2f} requests per second, p50={middle:.3f} msec\n")
            continue
        rows = (middle * 1.02, middle * 0.3, middle, middle * 1.4, middle * 1.9, middle * 5.5)
        shell.write(
            f"====== {title} ======\n  {count} requests completed in {seconds:.2f} seconds\n"
            f"  {clients} parallel clients\n  {options.number('d', 3)} bytes payload\n  keep alive: 1\n\nSummary:\n"
            f"  throughput summary: {rate:.2f} requests per second\n  latency summary (msec):\n"
            f"          avg       min       p50       p95       p99       max\n"
            f"    {''.join(f'{each:>9.3f} ' for each in rows).rstrip()}\n\n"
        )
    return 0
