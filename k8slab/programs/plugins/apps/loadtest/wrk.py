"""`wrk`, which keeps many connections to a web server busy."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.loadtest.common import SPREAD, run
from k8slab.programs.plugins.commands.network.http_client import parse, url_of
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.numbers_text import duration

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

USAGE = """Usage: wrk <options> <url>
  Options:
    -c, --connections <N>  Connections to keep open
    -d, --duration    <T>  Duration of test
    -t, --threads     <N>  Number of threads to use

    -s, --script      <S>  Load Lua script file
    -H, --header      <H>  Add header to request
        --latency          Print latency statistics
        --timeout     <T>  Socket/request timeout
    -v, --version          Print version details

  Numeric arguments may include a SI unit (1k, 1M, 1G)
  Time arguments may include a time unit (2s, 2m, 2h)"""
LONG = frozenset(("connections", "duration", "threads", "script", "header", "timeout"))
UNITS = {"k": 1_000, "M": 1_000_000, "G": 1_000_000_000}
HEAD = 200
"""The assumed size of a response's headers, in bytes."""


def _count(text: str) -> int:
    """Parse a number such as `10k`. Raises ValueError."""
    return int(text[:-1]) * UNITS[text[-1]] if text[-1:] in UNITS else int(text)


def wrk(shell: Context, argv: list[str]) -> int:
    """Run `wrk`, with -c, -d, -t, -H and --latency."""
    options = parse(argv[1:], "cdtsH", LONG)
    if options.has("v", "version"):
        shell.write("wrk 4.2.0 [epoll] Copyright (C) 2012 Will Glozer\n")
    try:
        clients = _count(options.value("c", "connections") or "10")
        threads = _count(options.value("t", "threads") or "2")
        period = duration(options.value("d", "duration") or "10s")
    except ValueError:
        clients = threads = period = 0
    if len(options.words) != 1 or not period or not threads:
        shell.complain(USAGE)
        return 1
    if clients < threads:
        shell.complain("number of connections must be >= threads")
        return 1
    url = url_of(options.words[0])
    pairs = (each.partition(":") for each in options.all("H", "header"))
    headers = tuple((name.strip(), value.strip()) for name, _, value in pairs)
    found = run(shell, url, HTTPRequest(headers=headers), 0, clients, period)
    if isinstance(found, str):
        why = f"unable to resolve {url.host}:http Name or service not known"
        shell.complain(why if found == "no such host" else f"unable to connect to {url.shown} Connection refused")
        return 1
    mean, rate = found.mean, found.total / found.seconds
    size = found.total * (found.size + HEAD)
    length = f"{period // SECOND}s" if period < 60 * SECOND else f"{period // SECOND // 60}m"
    shell.write(
        f"Running {length} test @ {options.words[0]}\n  {threads} threads and {clients} connections\n"
        "  Thread Stats   Avg      Stdev     Max   +/- Stdev\n"
        f"    Latency {_time(mean):>8}  {_time(mean * 0.4):>8} {_time(mean * 2.8):>8}   72.31%\n"
        f"    Req/Sec {_metric(rate / threads):>8}  {_metric(rate / threads * 0.1):>8} "
        f"{_metric(rate / threads * 1.2):>8}   68.50%\n"
    )
    if options.has("latency"):
        shares = dict(SPREAD)
        rows = "".join(f"     {percent}% {_time(mean * shares[percent]):>8}\n" for percent in (50, 75, 90, 99))
        shell.write(f"  Latency Distribution\n{rows}")
    failed = sum(each.status >= 400 for each in found.answers) * found.total // len(found.answers)
    shell.write(f"  {found.total} requests in {found.seconds:.2f}s, {_bytes(size)} read\n")
    shell.write(f"  Non-2xx or 3xx responses: {failed}\n" if failed else "")
    shell.write(f"Requests/sec: {rate:>9.2f}\nTransfer/sec: {_bytes(size / found.seconds):>11}\n")
    return 0


def _time(seconds: float) -> str:
    for unit, factor in (("us", 1e6), ("ms", 1e3)):
        if seconds * factor < 1000:
            return f"{seconds * factor:.2f}{unit}"
    return f"{seconds:.2f}s"


def _metric(number: float) -> str:
    return f"{number:.2f}" if number < 1000 else f"{number / 1000:.2f}k"


def _bytes(amount: float) -> str:
    for unit in ("B", "KB", "MB"):
        if amount < 1024:
            return f"{amount:.2f}{unit}"
        amount /= 1024
    return f"{amount:.2f}GB"
