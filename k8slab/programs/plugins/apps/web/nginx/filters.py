"""Response filters of nginx: `expires`, `charset`, `sub_filter`, `gzip` and ranges."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.compressors import packed
from k8slab.programs.runtime.numbers_text import size
from k8slab.programs.runtime.origin import web_date

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange

Headers = tuple[tuple[str, str], ...]
Reply = tuple[int, str | None, Headers]
UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800, "M": 2592000, "y": 31536000, "": 1}
GOOD = (200, 201, 204, 206, 301, 302, 303, 304, 307, 308)
LETTERED = frozenset("text/html text/xml text/plain application/javascript application/rss+xml".split())
"""The MIME types to which the `charset` directive appends the character set."""
EXPIRES = re.compile(r"off|epoch|max|@?-?(\d+[smhdwMy]?)+|\$.*")


class Finished(Exception):
    """Raised to end the processing of a request, with the response's status, body and headers."""

    def __init__(self, status: int, body: str | None = None, headers: Headers = ()) -> None:
        super().__init__(status)
        self.status, self.body, self.headers = status, body, headers


def seconds(text: str) -> int:
    """Convert an nginx duration such as `1h30m` to seconds.

    >>> seconds("1h30m"), seconds("-1"), seconds("30d")
    (5400, -1, 2592000)
    """
    total = sum(int(count) * UNITS[unit] for count, unit in re.findall(r"(\d+)(ms|[smhdwMy]?)", text) if unit != "ms")
    return -total if text.startswith("-") else total


def aged(exchange: Exchange, status: int) -> Headers:
    """Return the Expires and Cache-Control headers that the `expires` directive adds."""
    entry = exchange.setting("expires")
    value = exchange.text(entry.args[-1]) if entry is not None else "off"
    if value == "off" or not value or status not in GOOD:
        return ()
    if value == "epoch":
        return ("Expires", "Thu, 01 Jan 1970 00:00:01 GMT"), ("Cache-Control", "no-cache")
    if value == "max":
        return ("Expires", "Thu, 31 Dec 2037 23:55:55 GMT"), ("Cache-Control", "max-age=315360000")
    lasts = seconds(value.lstrip("@"))
    until = web_date(exchange.site.wall + lasts * SECOND)
    return ("Expires", until), ("Cache-Control", "no-cache" if lasts < 0 else f"max-age={lasts}")


def lettered(exchange: Exchange, kind: str) -> str:
    """Return a MIME type with the configured `charset` appended, if it applies to that type."""
    name = exchange.value("charset", "off")
    return f"{kind}; charset={name}" if name != "off" and kind in LETTERED else kind


def replaced(exchange: Exchange, reply: Reply) -> Reply:
    """Return the response with `sub_filter` replacements and `ssi` variables applied to its body."""
    status, body, headers = reply
    if body and exchange.value("ssi") == "on":
        body = re.sub(r'<!--# ?echo var="(\w+)"[^>]*-->', lambda found: exchange.text(f"${found[1]}") or "(none)", body)
        reply = status, body, headers
    rules = [each for each in exchange.settings("sub_filter") if len(each.args) > 1]
    types = exchange.setting("sub_filter_types")
    wanted = {"text/html", *(types.args if types is not None else ())}
    kind = dict(headers).get("Content-Type", "text/html").partition(";")[0]
    if not rules or body is None or not wanted & {kind, "*"}:
        return reply
    count = int(exchange.value("sub_filter_once", "on") == "on")
    for rule in rules:
        old, new = (exchange.text(word) for word in rule.args)
        body = re.sub(re.escape(old), lambda _, new=new: new, body, count=count, flags=re.IGNORECASE)  # type: ignore[misc]
    gone = ("Last-Modified", "ETag", "Accept-Ranges")
    return status, body, tuple(each for each in headers if each[0] not in gone)


def partial(exchange: Exchange, reply: Reply) -> Reply:
    """Apply a Range or conditional request to a file response, and return the resulting response."""
    status, body, headers = reply
    known, request = dict(headers), exchange.request
    if status != 200 or body is None or "Accept-Ranges" not in known:
        return reply
    tags, date = request.header("If-None-Match"), request.header("If-Modified-Since")
    if known.get("ETag", "none") in tags if tags else date == known["Last-Modified"]:
        return 304, "", tuple(each for each in headers if each[0] in ("Last-Modified", "ETag"))
    found = re.fullmatch(r"bytes=(\d*)-(\d*)", request.header("Range"))
    if not found or found[0] == "bytes=-":
        return reply
    data = body.encode()
    first = int(found[1]) if found[1] else max(len(data) - int(found[2]), 0)
    last = min(int(found[2]), len(data) - 1) if found[1] and found[2] else len(data) - 1
    if first > last:
        return 416, None, (("Content-Range", f"bytes */{len(data)}"),)
    rest = tuple(each for each in headers if each[0] != "Accept-Ranges")
    part = data[first : last + 1].decode("utf-8", "replace")
    return 206, part, (*rest, ("Content-Range", f"bytes {first}-{last}/{len(data)}"))


def compressed(exchange: Exchange, status: int, body: str, head: Headers) -> tuple[str, Headers]:
    """Apply `gzip` to a response, and return its body and headers (ngx_http_gzip_filter_module)."""
    known, request = dict(head), exchange.request
    if exchange.value("gzip") != "on" or status not in (200, 403, 404) or "Content-Encoding" in known:
        return body, head
    types = {"text/html", *(kind for entry in exchange.settings("gzip_types") for kind in entry.args)}
    least = exchange.value("gzip_min_length", "20").lower().replace("k", "Ki").replace("m", "Mi")
    if not types & {known["Content-Type"].partition(";")[0], "*"} or int(known["Content-Length"]) < size(least):
        return body, head
    if exchange.value("gzip_vary") == "on":
        place = [name for name, _ in head].index("Connection") + 1
        head = (*head[:place], ("Vary", "Accept-Encoding"), *head[place:])
    proxied = request.header("Via") and exchange.value("gzip_proxied", "off") != "any"
    if proxied or not re.search(r"\bgzip\b(?!; *q=0(\.0*)? *(,|$))", request.header("Accept-Encoding").lower()):
        return body, head
    kept = (each for each in head if each[0] not in ("Content-Length", "Accept-Ranges"))
    weak = tuple((name, "W/" + value.removeprefix("W/") if name == "ETag" else value) for name, value in kept)
    data = packed(body.encode("utf-8", "surrogateescape"), "gz")
    return data.decode("utf-8", "surrogateescape"), (*weak, ("Content-Encoding", "gzip"))
