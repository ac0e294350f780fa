"""`hey`, which sends load to a web server."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.loadtest.common import SPREAD, run
from k8slab.programs.plugins.commands.network.http_client import basic, url_of
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.numbers_text import duration

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
USAGE = "Usage: hey [options...] <url>"
VALUED = frozenset("n c q z o m t A T H d D a x host cpus U".split())
FLAGS = frozenset("h2 disable-compression disable-keepalive disable-redirects more".split())
NUMBERS = frozenset("ncqzt")


def _read(words: Argv) -> tuple[dict[str, list[str]], Argv]:
    """Parse options as Go's flag package does, up to the first non-option. Raises ValueError."""
    given: dict[str, list[str]] = {}
    left = list(words)
    while left and left[0].startswith("-") and len(left[0]) > 1:
        name, equals, value = left.pop(0).lstrip("-").partition("=")
        if name not in VALUED and name not in FLAGS:
            raise ValueError(f"flag provided but not defined: -{name}")
        if name in VALUED and not equals:
            if not left:
                raise ValueError(f"flag needs an argument: -{name}")
            value = left.pop(0)
        try:
            _ = (duration if name == "z" else float)(value) if name in NUMBERS else 0
        except ValueError:
            raise ValueError(f'invalid value "{value}" for flag -{name}: parse error') from None
        given.setdefault(name, []).append(value)
    return given, left


def _last(given: dict[str, list[str]], name: str, usual: str = "") -> str:
    return given.get(name, [usual])[-1]


def _request(shell: Context, given: dict[str, list[str]]) -> HTTPRequest:
    """Build the request from the options. Raises ValueError."""
    body = _last(given, "d")
    if path := _last(given, "D"):
        if shell.path(path) not in shell.files:
            raise ValueError(f"open {path}: no such file or directory")
        body = str(shell.files[shell.path(path)])
    headers = {"User-Agent": "hey/0.0.1", "Content-Type": _last(given, "T") or "text/html"}
    headers |= {"Accept": _last(given, "A")} if "A" in given else {}
    headers |= {"Host": _last(given, "host")} if "host" in given else {}
    headers |= dict([basic(_last(given, "a"))]) if "a" in given else {}
    for each in given.get("H", ()):
        name, colon, value = each.partition(":")
        if not colon:
            raise ValueError(f"could not parse the provided input; input = {each}")
        headers[name.strip()] = value.strip()
    return HTTPRequest(method=_last(given, "m", "GET").upper(), headers=tuple(headers.items()), body=body)


def _refusal(count: int, clients: int, period: int) -> str:
    """Return `hey`'s error for an invalid request count or concurrency, or "" if both are valid."""
    if period:
        return "" if clients > 0 else "-c cannot be smaller than 1."
    if min(count, clients) < 1:
        return "-n and -c cannot be smaller than 1."
    return "" if clients <= count else "-n cannot be less than -c."


def hey(shell: Context, argv: Argv) -> int:
    """Run `hey`, with -n, -c, -z, -q, -m, -H, -d, -D, -T, -A, -a and -host."""
    try:
        given, words = _read(argv[1:])
        clients, most = int(_last(given, "c", "50")), float(_last(given, "q", "0"))
        period = duration(_last(given, "z", "0"))
        count = 0 if period else int(_last(given, "n", "200"))
        request = _request(shell, given)
    except ValueError as error:
        shell.complain(f"{error}\n{USAGE}")
        return 2
    if not words:
        shell.complain(USAGE)
        return 1
    if wrong := _refusal(count, clients, period):
        shell.complain(f"{wrong}\n\n{USAGE}")
        return 1
    url = url_of(words[0])
    found = run(shell, url, request, count, clients, period, most * clients)
    if isinstance(found, str):
        total = count or 1
        shell.write(f'\nSummary:\n  Total:\t0.0100 secs\n\nError distribution:\n  [{total}]\tGet "{words[0]}": ')
        shell.write(
            f"dial tcp: lookup {url.host}: {found}\n\n" if found == "no such host" else f"dial tcp: {found}\n\n"
        )
        return 0
    fast, slow = found.mean * 0.5, found.mean * 2.8
    codes = Counter(each.status for each in found.answers)
    shell.write(
        f"\nSummary:\n  Total:\t{found.seconds:.4f} secs\n  Slowest:\t{slow:.4f} secs\n  Fastest:\t{fast:.4f} secs\n"
        f"  Average:\t{found.mean:.4f} secs\n  Requests/sec:\t{found.total / found.seconds:.4f}\n  \n"
        f"  Total data:\t{found.total * found.size} bytes\n  Size/request:\t{found.size} bytes\n\n\n"
        "Latency distribution:\n"
        + "".join(f"  {percent}% in {found.mean * share:.4f} secs\n" for percent, share in SPREAD)
        + "\nStatus code distribution:\n"
        + "".join(
            f"  [{code}]\t{round(found.total * each / len(found.answers))} responses\n" for code, each in codes.items()
        )
        + "\n\n"
    )
    return 0
