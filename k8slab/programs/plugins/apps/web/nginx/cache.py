"""The cache (`proxy_cache`) and the rate limits (`limit_req`) of nginx."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.web.nginx.filters import Finished, seconds

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.configuration import Entry
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange

MOST = 200
"""The maximum number of cached responses, and of clients tracked for rate limits."""
LARGEST = 65_536
"""The maximum body length of a cached response."""
STATUSES = ("200", "301", "302")
"""The status codes that `proxy_cache_valid` caches if it lists none."""


def _place(exchange: Exchange, target: str) -> str:
    given = exchange.setting("proxy_cache_key")
    return exchange.text(given.args[0]) if given is not None else target + exchange.request.path


def _says(exchange: Exchange, name: str) -> bool:
    """Return whether any value of a directive is neither empty nor 0."""
    return any(exchange.text(word) not in ("", "0") for entry in exchange.settings(name) for word in entry.args)


def remembered(exchange: Exchange, target: str) -> tuple[int, str, list[tuple[str, str]]] | None:
    """Return the cached response for a request, or None. Also set `$upstream_cache_status`."""
    zone = exchange.value("proxy_cache", "off")
    if zone == "off" or exchange.request.method not in ("GET", "HEAD"):
        return None
    kept = exchange.site.memory.setdefault("cache", {}).get(f"{zone} {_place(exchange, target)}")
    status = "MISS" if kept is None else "EXPIRED" if kept["until"] < exchange.site.wall else "HIT"
    status = "BYPASS" if _says(exchange, "proxy_cache_bypass") else status
    exchange.known["upstream_cache_status"] = status
    return (
        (kept["status"], kept["body"], [(name, value) for name, value in kept["headers"]]) if status == "HIT" else None
    )


def remember(exchange: Exchange, target: str, status: int, body: str, headers: list[tuple[str, str]]) -> None:
    """Cache a response if the configuration or the upstream server gives it a lifetime."""
    zone = exchange.value("proxy_cache", "off")
    if zone == "off" or exchange.request.method not in ("GET", "HEAD") or _says(exchange, "proxy_no_cache"):
        return
    said = " ".join(value for name, value in headers if name.lower() == "cache-control")
    found = re.search(r"(?:s-maxage|max-age)=(\d+)", said)
    lasts = int(found[1]) if found else 0
    for entry in exchange.settings("proxy_cache_valid") if not found else ():
        *wanted, time = entry.args
        if not lasts and {str(status), "any"} & {*(wanted or STATUSES)}:
            lasts = seconds(time)
    if lasts <= 0 or len(body) > LARGEST or re.search(r"no-cache|no-store|private", said):
        return
    kept = exchange.site.memory.setdefault("cache", {})
    while len(kept) >= MOST:
        del kept[next(iter(kept))]
    until = exchange.site.wall + lasts * SECOND
    kept[f"{zone} {_place(exchange, target)}"] = {"status": status, "body": body, "headers": headers, "until": until}


def limited(exchange: Exchange, http: Entry) -> None:
    """Apply `limit_req`: raise Finished if the client exceeds its zone's request rate."""
    zones = {word[5:].partition(":")[0]: each.args for each in http.all("limit_req_zone") for word in each.args
             if word.startswith("zone=")}  # fmt: skip
    for entry in () if exchange.known.get("limit_req_status") else exchange.settings("limit_req"):
        given = dict(word.partition("=")[::2] for word in entry.args)
        key, *rest = zones.get(given.get("zone", ""), ("",))
        client = exchange.text(key).replace("$binary_remote_addr", "") or exchange.request.client
        rate = next((word[5:] for word in rest if word.startswith("rate=")), "1r/s")
        each = SECOND * (60 if rate.endswith("m") else 1) // max(int(rate.partition("r")[0]), 1)
        if (over := _counted(exchange, f"{given['zone']} {client}", each, int(given.get("burst") or 0))) is not None:
            exchange.complain(f'limiting requests, excess: {over:.3f} by zone "{given["zone"]}"')
            exchange.known["limit_req_status"] = "REJECTED"
            raise Finished(int(exchange.value("limit_req_status", "503")))
    if exchange.settings("limit_req"):  # a request counts once, even after internal redirects
        exchange.known.setdefault("limit_req_status", "PASSED")


def _counted(exchange: Exchange, name: str, each: int, burst: int) -> float | None:
    """Count a request against a rate limit. Return the excess if it is over the limit, or None."""
    seen: dict[str, Any] = exchange.site.memory.setdefault("asked", {})
    now = exchange.site.wall
    excess, last = seen.get(name, (-1.0, now))
    excess = max(excess - (now - last) / each, -1.0) + 1
    if excess > burst:
        return float(excess)
    while len(seen) >= MOST:
        del seen[next(iter(seen))]
    seen[name] = (excess, now)
    return None
