"""The HAProxy server: its own responses, its statistics, and proxying."""

from __future__ import annotations

from dataclasses import dataclass
from html import escape

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.web.haproxy import balancing, rules
from k8slab.programs.plugins.apps.web.haproxy.configuration import Proxy, after, backend_of
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import (
    EMPTY,
    MAX_HOPS,
    NO_ANSWER,
    NO_NAME,
    OTHER,
    REFUSED,
    Answer,
    HTTPRequest,
    Site,
)
from k8slab.programs.runtime.origin import time_local

RETRIES = 3 * SECOND
"""The time in microseconds for which HAProxy retries a server that refuses connections."""
COLUMNS = "pxname,svname,qcur,qmax,scur,smax,slim,stot,bin,bout,dreq,dresp,ereq,econ,eresp,wretr,wredis,status,weight,"
"""The first columns of the CSV statistics. Only sessions are counted."""


@dataclass(frozen=True)
class HAProxy:
    """An HAProxy server, with the configuration and IP addresses that it loaded at startup."""

    proxies: tuple[Proxy, ...]
    addresses: tuple[tuple[str, str], ...]

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request through the frontend that is bound to its port."""
        front = next(each for each in self.proxies if request.port in each.binds)
        if "ssl" in front.binds[request.port]:
            if request.protocol == "tls":
                return Answer(200, site.files.get(after(front.binds[request.port], "crt"), ""))
            if not request.tls:
                return Answer(EMPTY)
        elif front.mode == "http" and (request.protocol != "http" or request.tls):
            return Answer(OTHER)
        if front.mode == "http" and request.route == front.get("monitor-uri"):
            return rules.page(200)
        if front.mode == "http" and not request.header("Host"):
            host = request.host + f":{request.port}" * (request.port not in (80, 443))
            request = request._replace(headers=(("Host", host), *request.headers))
        answer, way = self._found(front, request, site)
        if not request.unheard:
            for name in (f"{front.name}/FRONTEND", way, f"{way.partition('/')[0]}/BACKEND"):
                site.memory[name] = site.memory.get(name, 0) + 1
        return answer._replace(log=self._logged(front, way, request, answer, site), files=(), exits=None)

    def _found(self, front: Proxy, request: HTTPRequest, site: Site) -> tuple[Answer, str]:
        """Return the response, and its origin as `backend/server`."""
        changed = self._ruled(front, request, site)
        if isinstance(changed, Answer):
            return changed, f"{front.name}/<NOSRV>"
        asked = map(rules.split, front.all("use_backend"))
        name = next((rule[0] for rule, condition in asked if rule and rules.holds(front, condition, changed)), "")
        back = backend_of(self.proxies, rules.filled(name, changed) or front.get("default_backend"))
        back = back or (front if front.kind == "listen" else None)
        if back is None:
            return _unserved(front, request), f"{front.name}/<NOSRV>"
        onward = changed if back is front else self._ruled(back, changed, site)
        if isinstance(onward, Answer):
            return onward, f"{back.name}/<NOSRV>"
        servers = balancing.members(back, dict(self.addresses), site)
        member = balancing.chosen(back, servers, onward, site)
        if member is None or request.hops >= MAX_HOPS:
            return _unserved(back, request), f"{back.name}/<NOSRV>"
        if request.unheard:
            used = balancing.sharing(back, servers, member, site)
            onward = onward._replace(upstreams=tuple((one.host, one.port or request.port, one.weight) for one in used))
        return _passed_on(front, back, member, onward, site), f"{back.name}/{member.name}"

    def _ruled(self, proxy: Proxy, request: HTTPRequest, site: Site) -> HTTPRequest | Answer:
        changed = rules.applied(proxy, request) if proxy.mode == "http" else request
        if isinstance(changed, Answer) or proxy.mode != "http" or not proxy.all("stats"):
            return changed
        if not changed.path.startswith(proxy.get("stats", "uri") or "/haproxy?stats"):
            return changed
        if proxy.all("stats", "auth") and (changed.login,) not in proxy.all("stats", "auth"):
            return rules.page(401)
        return self._statistics(changed, site)

    def _statistics(self, request: HTTPRequest, site: Site) -> Answer:
        rows: list[tuple[str, str, str, object]] = []
        for proxy in self.proxies:
            rows += [(proxy.name, "FRONTEND", "OPEN", "")] * (proxy.kind in ("frontend", "listen"))
            if proxy.kind in ("backend", "listen"):
                servers = balancing.members(proxy, dict(self.addresses), site)
                own = [(proxy.name, each.name, balancing.state(proxy, each, site), each.weight) for each in servers]
                up = [weight for _, _, state, weight in own if state in ("UP", "no check")]
                rows += [*own, (proxy.name, "BACKEND", "UP" if up or not own else "DOWN", sum(up))]
        counted = [(*row[:2], site.memory.get(f"{row[0]}/{row[1]}", 0), *row[2:]) for row in rows]
        if ";csv" in request.path:
            lines = "".join("{},{},,,,,,{},,,,,,,,,,{},{},\n".format(*row) for row in counted)
            return Answer(200, f"# {COLUMNS}\n{lines}", (("content-type", "text/plain"),))
        head = ("Proxy", "Server", "Sessions", "Status", "Weight")
        table = "".join(f"<tr>{''.join(f'<td>{escape(str(c))}</td>' for c in row)}</tr>\n" for row in (head, *counted))
        body = f"<html><head><title>Statistics Report for HAProxy</title></head>\n<body><table>\n{table}</table></body>"
        return Answer(200, f"{body}</html>\n", (("content-type", "text/html"),))

    def _logged(self, front: Proxy, way: str, request: HTTPRequest, answer: Answer, site: Site) -> tuple[str, ...]:
        """Return the request's log line if HAProxy logs to stdout or stderr rather than syslog."""
        targets = [words[0] for words in front.all("log") if words]
        targets += [words[0] for words in self.proxies[0].all("log") if words and "global" in targets]
        if not {"stdout", "stderr"} & {*targets}:
            return ()
        if not front.has("httplog") and not front.has("tcplog"):
            return (f"Connect from {request.peer} to port {request.port} ({front.name}/{front.mode.upper()})",)
        stamp, took = f"{time_local(site.wall)[:20]}.{site.wall // 1000 % 1000:03}", answer.took // 1000
        begin = f"{request.peer} [{stamp}] {front.name} {way}"
        end = "SC" if answer.status <= 0 or answer[:2] == rules.page(503)[:2] else "LR" if "<" in way else "--"
        if front.mode == "tcp" or not front.has("httplog"):
            return (f"{begin} 1/0/{took} {len(answer.body)} {end} 1/1/0/0/0 0/0",)
        sent = f"{answer.status} {len(answer.body)} - - {end}--"
        return (f'{begin} 0/0/0/{took}/{took} {sent} 1/1/0/0/0 0/0 "{request.method} {request.path} HTTP/1.1"',)


def _unserved(proxy: Proxy, request: HTTPRequest) -> Answer:
    if proxy.mode == "http":
        return rules.page(503)
    return Answer(EMPTY if request.protocol == "http" else REFUSED)


def _passed_on(front: Proxy, back: Proxy, member: balancing.Member, request: HTTPRequest, site: Site) -> Answer:
    tls = "ssl" in member.options or (request.tls and "ssl" not in front.binds[request.port])
    port, headers = member.port or request.port, request.headers
    if back.mode == "http" and (front.has("forwardfor") or back.has("forwardfor")):
        headers = (*headers, ("X-Forwarded-For", request.client))
    onward = request._replace(headers=headers, port=port, tls=tls, hops=request.hops + 1)
    answer = Answer(*site.ask(queries.Exchange(member.host, port, onward))) if site.ask else Answer(REFUSED)
    if answer.status in (REFUSED, NO_NAME, NO_ANSWER):
        return _unserved(back, request)._replace(took=RETRIES)
    if back.mode != "http":
        return answer
    if answer.status < 0:
        return rules.page(502)
    headers = answer.headers
    for proxy in dict.fromkeys((back, front)):
        for rule, condition in map(rules.split, proxy.all("http-response")):
            if rule[:1] and rule[0] in rules.EDITS and rules.holds(proxy, condition, request):
                headers = rules.edited(headers, rule, request)
    cookie = f"{back.get('cookie')}={after(member.options, 'cookie')}"
    if any("insert" in words for words in back.all("cookie")) and cookie not in request.header("Cookie"):
        headers = (*headers, ("set-cookie", f"{cookie}; path=/"))
    return answer._replace(headers=tuple((name.lower(), value) for name, value in headers))
