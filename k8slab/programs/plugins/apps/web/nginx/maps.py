"""The nginx directives that derive variables from others: `map`, `geo` and `split_clients`."""

from __future__ import annotations

import hashlib
from ipaddress import ip_address, ip_network
from typing import TYPE_CHECKING

from k8slab.programs.plugins.apps.web.nginx.matching import matched

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.web.nginx.configuration import Entry
    from k8slab.programs.plugins.apps.web.nginx.server import Exchange


def work_out(exchange: Exchange, http: Entry) -> None:
    """Set the `map`, `geo` and `split_clients` variables for a request."""
    for entry in http.block:
        if entry.name == "map":
            _mapped(exchange, entry)
        elif entry.name == "geo":
            _placed(exchange, entry)
        elif entry.name == "split_clients":
            _split(exchange, entry)


def _mapped(exchange: Exchange, entry: Entry) -> None:
    source, lines = exchange.text(entry.args[0]), {each.name: each.args[0] for each in entry.block if each.args}
    found = next((value for name, value in lines.items() if name.lower() == source.lower() and name != "default"), None)
    if found is None:  # names such as *.example.com
        by_star = (
            value for name, value in lines.items() if "." in (name[:1], name[1:2]) and source.endswith(name.lstrip("*"))
        )
        found = next(by_star, None)
    for pattern, value in lines.items():
        if found is None and pattern.startswith("~"):
            hit = matched(pattern.lstrip("~*"), source, pattern.startswith("~*"))
            if hit:
                exchange.capture(hit)
                found = value
    exchange.known[entry.args[1].lstrip("$")] = exchange.text(lines.get("default", "") if found is None else found)


def _placed(exchange: Exchange, entry: Entry) -> None:
    client = exchange.text(entry.args[0]) if len(entry.args) > 1 else exchange.request.client
    best, value = -1, next((each.args[0] for each in entry.block if each.name == "default" and each.args), "")
    for each in entry.block:
        try:
            network = ip_network(each.name, strict=False)
            if each.args and ip_address(client) in network and network.prefixlen > best:
                best, value = network.prefixlen, each.args[0]
        except ValueError:
            continue
    exchange.known[entry.args[-1].lstrip("$")] = value


def _split(exchange: Exchange, entry: Entry) -> None:
    place = int(hashlib.md5(exchange.text(entry.args[0]).encode()).hexdigest()[:8], 16) / 16**8 * 100
    value = ""
    for each in entry.block:
        share = 100.0 if each.name == "*" else float(each.name.rstrip("%"))
        if place < share or each.name == "*":
            value = each.args[0]
            break
        place -= share
    exchange.known[entry.args[1].lstrip("$")] = value
