"""memcached: a key-value cache with a text protocol, usable from `nc` and `telnet`."""

from __future__ import annotations

import json
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin


def kept(site: Site) -> str:
    """Return the path of the file that simulates memcached's memory."""
    return "/run/memcached/items"


def wire(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Execute the command lines of a request, and return the replies."""
    if request.protocol != "text":
        return Answer(OTHER)
    items: dict[str, Any] = json.loads(site.files.get(kept(site)) or "{}")
    before, said = json.dumps(items), ""
    lines = request.body.replace("\r", "").split("\n")
    while lines:
        words = lines.pop(0).split()
        if words[:1] == ["quit"]:
            break
        if words:
            said += _answered(words, lines, items, site)
    after = json.dumps(items)
    return Answer(200, said, files=((kept(site), after),) if after != before else ())


def _answered(words: list[str], lines: list[str], items: dict[str, Any], site: Site) -> str:
    name, keys = words[0], words[1:]
    if name in ("set", "add", "replace", "append"):
        if lines in ([], [""]) and keys[3:] not in ([], ["0"]):
            return ""  # the value has not arrived yet
        value = lines.pop(0) if lines else ""
        if len(keys) < 4 or len(value.encode()) != int(keys[3]):
            return "CLIENT_ERROR bad data chunk\r\nERROR\r\n" if len(keys) >= 4 else "ERROR\r\n"
        if (name == "add") == (keys[0] in items) and name != "set":
            return "NOT_STORED\r\n"
        items[keys[0]] = [keys[1], (items[keys[0]][1] if name == "append" else "") + value]
        return "STORED\r\n"
    if name in ("get", "gets"):
        found = "".join(f"VALUE {key} {items[key][0]} {len(items[key][1].encode())}\r\n{items[key][1]}\r\n"
                        for key in keys if key in items)  # fmt: skip
        return found + "END\r\n"
    if name == "delete":
        return "DELETED\r\n" if items.pop(keys[0] if keys else "", None) else "NOT_FOUND\r\n"
    if name in ("incr", "decr") and len(keys) > 1:
        if keys[0] not in items:
            return "NOT_FOUND\r\n"
        items[keys[0]][1] = str(max(0, int(items[keys[0]][1]) + int(keys[1]) * (1 if name == "incr" else -1)))
        return items[keys[0]][1] + "\r\n"
    if name == "flush_all":
        items.clear()
        return "OK\r\n"
    release = site.env.get("MEMCACHED_VERSION") or "1.6.39"
    if name == "version":
        return f"VERSION {release}\r\n"
    if name == "stats":
        facts = {"pid": 1, "uptime": (site.wall - site.started) // SECOND, "time": site.wall // SECOND,
        "version": release,
                 "pointer_size": 64, "curr_connections": 2, "total_connections": site.served + 2,
                 "curr_items": len(items), "bytes": sum(len(value[1]) + 50 for value in items.values()),
                 "limit_maxbytes": 67108864, "threads": 4}  # fmt: skip
        return "".join(f"STAT {key} {value}\r\n" for key, value in facts.items()) + "END\r\n"
    return "ERROR\r\n"
