"""HAProxy load balancing: health checks, and the choice of a backend server."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import chain
from typing import NamedTuple
from zlib import crc32

from k8slab.programs.plugins.apps.web.haproxy.configuration import Proxy, Words, after
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import HTTPRequest, Site

HEAVIEST = 256


class Member(NamedTuple):
    """A server of a backend. A `port` of 0 means the port on which the request arrived."""

    name: str
    host: str
    port: int
    options: Words

    @property
    def weight(self) -> int:
        """The server's load balancing weight."""
        given = after(self.options, "weight")
        return min(int(given), HEAVIEST) if given.isdecimal() else 1


def written(proxy: Proxy, word: str = "server") -> list[Member]:
    """Return a backend's servers as written in haproxy.cfg, before DNS resolution.

    For a server template, the count is the first option.
    """
    usual, found = tuple(chain(*proxy.all("default-server"))), []
    for name, *rest in proxy.all(word):
        host, _, port = rest.pop(word != "server").partition(":")
        found.append(Member(name, host, int(port) if port.isdecimal() else 0, (*rest, *usual)))
    return found


def members(proxy: Proxy, addresses: Mapping[str, str], site: Site) -> list[Member]:
    """Return the servers with their IP addresses, as resolved at start-up unless `resolvers` is set."""
    found = [
        each if "resolvers" in each.options else each._replace(host=addresses.get(each.host, ""))
        for each in written(proxy)
    ]
    for template in written(proxy, "server-template"):
        most = template.options[0].rpartition("-")[2]
        known = sorted(site.ask(queries.Resolve(template.host)).addresses) if site.ask and most.isdecimal() else []
        numbered = enumerate(known[: int(most)] if known else (), 1)
        found += [template._replace(name=f"{template.name}{number}", host=host) for number, host in numbered]
    return found


def state(proxy: Proxy, member: Member, site: Site) -> str:
    """Return a backend server's health: `UP`, `DOWN`, `MAINT` or `no check`.

    The health check runs on demand, not every two seconds.
    """
    if "disabled" in member.options or not member.host or site.ask is None:
        return "MAINT"
    if "check" not in member.options:
        return "no check"
    given = after(member.options, "port")
    port = int(given) if given.isdecimal() else member.port
    if not proxy.has("httpchk"):
        return "UP" if site.ask(queries.Connect(member.host, port))[0] > 0 else "DOWN"
    words, sent = proxy.all("option", "httpchk")[-1], tuple(chain(*proxy.all("http-check", "send")))
    method, path = words[:2] if len(words) > 1 else ("OPTIONS", "".join(words) or "/")
    request = HTTPRequest(
        after(sent, "uri", path), after(sent, "meth", method), host=member.host, port=port, tls="ssl" in member.options
    )
    status, wanted = (
        site.ask(queries.Exchange(member.host, port, request))[0],
        proxy.get("http-check", "expect", "status"),
    )
    return "UP" if (status == int(wanted) if wanted.isdecimal() else 200 <= status < 400) else "DOWN"


def chosen(proxy: Proxy, servers: list[Member], request: HTTPRequest, site: Site) -> Member | None:
    """Return the server for a request, or None if no server is up."""
    down: set[str] = set()
    for member in _in_turn(proxy, servers, request, site):
        if member.name not in down and state(proxy, member, site) in ("UP", "no check"):
            return member
        down.add(member.name)
    return None


def sharing(proxy: Proxy, servers: list[Member], member: Member, site: Site) -> list[Member]:
    """Return the servers that share one client's requests, given the one that was `chosen` for one of them."""
    if "backup" in member.options or proxy.get("balance") in ("first", "source", "uri"):
        return [member]
    return [one for one in servers if "backup" not in one.options and state(proxy, one, site) in ("UP", "no check")]


def _in_turn(proxy: Proxy, servers: list[Member], request: HTTPRequest, site: Site) -> Iterator[Member]:
    """Yield the candidates in order: the cookie's server, the active ones as `balance` orders them, then backups."""
    cookies = request.header("Cookie").replace(" ", "").split(";")
    yield from (each for each in servers if f"{proxy.get('cookie')}={after(each.options, 'cookie', ';')}" in cookies)
    active = [each for each in servers if "backup" not in each.options]
    turns = sorted(((turn + 1) / each.weight, at) for at, each in enumerate(active) for turn in range(each.weight))
    fixed = {"first": 0, "source": crc32(request.client.encode()), "uri": crc32(request.route.encode())}
    key = f"turn of {proxy.name}"
    first = fixed.get(proxy.get("balance"), request.unheard or site.memory.get(key, 0))
    for step in range(first, first + len(turns)):
        if not request.unheard:
            site.memory[key] = step + 1
        yield active[turns[step % len(turns)][1]]
    yield from (each for each in servers if "backup" in each.options)
