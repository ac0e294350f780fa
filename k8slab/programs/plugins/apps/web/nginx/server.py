"""The nginx server: handles a request according to its configuration."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Any

from k8slab.programs.plugins.apps.web.nginx import access, cache, content, filters, logs, maps, upstream
from k8slab.programs.plugins.apps.web.nginx.configuration import Entry, placed
from k8slab.programs.plugins.apps.web.nginx.filters import Finished
from k8slab.programs.plugins.apps.web.nginx.listening import Addresses, listens, release, servers, speaks
from k8slab.programs.plugins.apps.web.nginx.matching import by_pattern, by_star, exactly, matched
from k8slab.programs.plugins.apps.web.nginx.variables import expand, values
from k8slab.programs.runtime.exchange import EMPTY, OTHER, OUTDATED, TWO, Answer, HTTPRequest, Site, responses
from k8slab.programs.runtime.numbers_text import encoded_length

MAX_REWRITES = 10
PAGES = frozenset((301, 302, 303, 307, 308, *range(400, 417), 421, 429, *range(500, 506), 507)) - {407}
"""The status codes for which nginx has a built-in response page."""
WORKER = (101, 101)
PLAIN = "The plain HTTP request was sent to HTTPS port"
KEEPALIVE_REQUESTS = 1000
HELLO = "\x16\x03\x01"
"""The first bytes of a TLS handshake."""
PASSING = ("proxy_pass", "fastcgi_pass", "uwsgi_pass", "grpc_pass", "scgi_pass")
REASONS = {
    302: "Found",
    401: "Authorization Required",
    405: "Not Allowed",
    413: "Request Entity Too Large",
    416: "Requested Range Not Satisfiable",
    503: "Service Temporarily Unavailable",
    504: "Gateway Time-out",
}


@dataclass(frozen=True)
class Nginx:
    """A running nginx server with its loaded configuration.

    Args:
        root: its configuration.
        version: the nginx version.
        addresses: the IP addresses of its upstream hosts, or None if it started without resolving them.
        worker: the user ID, then the group IDs, with which it reads files.
    """

    root: Entry
    version: str
    addresses: Addresses | None = None
    worker: tuple[int, ...] = WORKER

    def places(self, port: int) -> list[str]:
        """Return the IP addresses on which nginx listens on a port."""
        blocks = (*servers(self.root), *servers(self.root, "stream"))
        return sorted({one.address for block in blocks for one in listens(block) if one.port == port})

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request, and log it."""
        for block in self.root.all("stream"):
            for server in block.all("server"):
                if any(one.hears(request) for one in listens(server)):
                    return upstream.stream(Exchange(self, request, site, [block, server]))
        if request.protocol == "tls":
            return Exchange(self, request, site).greet()
        if request.protocol == "text" and request.body.strip():
            return Exchange(self, request, site).puzzled()
        if request.protocol != "http":
            return Answer(OTHER)
        return Exchange(self, request, site).run()


@dataclass
class Exchange:
    """The state of one HTTP request while nginx processes it.

    Attributes:
        chain: the configuration blocks that apply, innermost last.
        uri: the request path after rewrites.
        errors: lines for the error log.
    """

    nginx: Nginx
    request: HTTPRequest
    site: Site
    chain: list[Entry] = field(default_factory=list)
    uri: str = "/"
    errors: list[str] = field(default_factory=list)
    known: dict[str, Any] = field(default_factory=dict)
    inner: bool = False
    """True for an internal request, such as one for an error page."""
    redirects: int = 0
    took: int = 0
    """Microseconds spent waiting for upstream servers."""

    def run(self) -> Answer:
        """Process the request, and return the response."""
        http = next(iter(self.nginx.root.all("http")), Entry("http", (), ""))
        server = self._server(http)
        if server is None:
            return Answer(0)
        if self.request.tls and self._tls() and not speaks(http, server, self.request):
            return Answer(OUTDATED)
        self.uri = content.normal(self.request.route)
        self.known = values(self.request, self.site, self.uri, self.nginx.version)
        names = next((each.args for each in server.all("server_name")), ("",))
        self.known["server_name"] = names[0]
        patterns = [name[1:] for each in server.all("server_name") for name in each.args if name.startswith("~")]
        for found in filter(None, (matched(pattern, self.known["host"], False) for pattern in patterns)):
            self.capture(found)
        self.chain = [http, server]
        if self.request.version == "2" and self._speaks_two(server):
            self.known.update(server_protocol="HTTP/2.0", request=self.known["request"].removesuffix("1.1") + "2.0")
        access.recognize(self)
        maps.work_out(self, http)
        if self.request.tls and not self._tls():
            self.known["request"] = HELLO
            return Answer(OTHER, log=self._answer(400, None, ()).log)
        if self._tls() and not self.request.tls:
            return self._answer(400, self._page(400, PLAIN), ())
        if self.request.tls and (doubt := access.certified(self)):
            return self._answer(400, self._page(400, doubt), ())
        return self._answer(*filters.partial(self, filters.replaced(self, self._finish(server))))

    def puzzled(self) -> Answer:
        """Return the raw 400 Bad Request response for input that is not an HTTP request."""
        http = next(iter(self.nginx.root.all("http")), Entry("http", (), ""))
        self.chain, self.known = [http], values(self.request, self.site, "", self.nginx.version)
        self.known["request"] = self.request.body.strip().partition("\n")[0]
        answer = self._answer(400, None, ())
        head = ("HTTP/1.1 400 Bad Request", *map(": ".join, answer.headers), "", answer.body)
        return answer._replace(status=200, body="\r\n".join(head))

    def within(self) -> tuple[int, tuple[tuple[str, str], ...]]:
        """Process an internal subrequest, and return its status and headers."""
        try:
            self._follow(self.chain[1])
        except Finished as end:
            return end.status, end.headers
        return 404, ()

    def greet(self) -> Answer:
        """Answer a TLS handshake with the matching server's certificate.

        Without TLS on the port, return a protocol mismatch.
        """
        http = next(iter(self.nginx.root.all("http")), Entry("http", (), ""))
        server = self._server(http)
        if server is None or not self._tls():
            return Answer(OTHER)
        if not speaks(http, server, self.request):
            return Answer(OUTDATED)
        path = server.get("ssl_certificate") or http.get("ssl_certificate") or ""
        return Answer(200, str(self.site.files.get(placed(path), "")))

    def _tls(self) -> bool:
        """Return whether the request's port uses TLS, which is so if any server on that port enables it."""
        every = (one for server in self.nginx.root.all("http")[0].all("server") for one in listens(server))
        return any(one.tls for one in every if one.port == self.request.port)

    def _speaks_two(self, server: Entry) -> bool:
        """Return whether a server block has HTTP/2 enabled."""
        return self.value("http2") == "on" or any("http2" in each.args for each in server.all("listen"))

    def _server(self, http: Entry) -> Entry | None:
        there = [server for server in http.all("server") if any(one.hears(self.request) for one in listens(server))]
        host = self.request.header("Host").partition(":")[0] or self.request.host
        for fits in (exactly, by_star, by_pattern):
            for server in there:
                if any(fits(name, host) for entry in server.all("server_name") for name in entry.args):
                    return server
        chosen = (s for s in there if any(one.default and one.port == self.request.port for one in listens(s)))
        return next(chosen, there[0] if there else None)

    def text(self, value: str) -> str:
        """Return a configuration value with its nginx variables expanded for this request."""
        if "$document_root" in value or "$request_filename" in value or "$realpath_root" in value:
            root = content.path_of(self, "")
            self.known.update(document_root=root, realpath_root=root, request_filename=content.path_of(self, self.uri))
        return expand(value, self.known, self.request)

    def setting(self, name: str) -> Entry | None:
        """Return the named directive from the innermost block that has it, or None."""
        for block in reversed(self.chain):
            found = block.all(name)
            if found:
                return found[-1]
        return None

    def settings(self, name: str) -> list[Entry]:
        """Return all directives with this name from the innermost block that has any."""
        return next((found for block in reversed(self.chain) if (found := block.all(name))), [])

    def value(self, name: str, default: str = "") -> str:
        """Return the expanded first argument of the named directive in effect, or `default`."""
        found = self.setting(name)
        return self.text(found.args[0]) if found is not None and found.args else default

    def _finish(self, server: Entry) -> tuple[int, str | None, tuple[tuple[str, str], ...]]:
        """Route the request, apply `error_page`, and return the status, body and headers."""
        try:
            self._follow(server)
            return 404, None, ()
        except Finished as end:
            found = end.status, end.body, end.headers
        for entry in self.settings("error_page") if found[0] >= 300 and found[1] is None else ():
            if str(found[0]) in entry.args[:-1]:
                return self._error_page(entry, *found)
        return found

    def _error_page(
        self, entry: Entry, status: int, body: str | None, headers: tuple[tuple[str, str], ...]
    ) -> tuple[int, str | None, tuple[tuple[str, str], ...]]:
        target = self.text(entry.args[-1])
        changed = next((word[1:] for word in entry.args if word.startswith("=") and word[1:].isdigit()), "")
        if not target.startswith(("/", "@")):
            moved = int(changed) if changed in ("301", "302", "303", "307", "308") else 302
            return moved, None, (("Location", target),)
        self.redirects = 0
        try:
            if self.request.method != "HEAD" and not target.startswith("@"):
                self.request = self.request._replace(method="GET", body="")
            self.redirect(target)
        except Finished as end:
            told = end.status if "=" in entry.args else int(changed or status)
            gone = ("Accept-Ranges", "Last-Modified") if told != 200 else ()
            if end.body is not None or "=" in entry.args:
                return told, end.body, tuple(each for each in end.headers if each[0] not in gone)
        return status, body, headers

    def redirect(self, target: str) -> None:
        """Redirect the request internally to another path or a named location. Raises Finished."""
        self.inner, self.redirects = True, self.redirects + 1
        if self.redirects > MAX_REWRITES:
            self.complain(f'rewrite or internal redirection cycle while internally redirecting to "{target}"')
            raise Finished(500)
        if target.startswith("@"):
            content.named(self, target)
        path, mark, query = target.partition("?")
        self.uri = self.known["uri"] = path
        if mark:
            self.known.update(args=query, query_string=query, is_args="?" if query else "")
        self._follow(self.chain[1])

    def _follow(self, server: Entry) -> None:
        self.chain = self.chain[:2]
        self._rewrite(server)
        self.known.pop("moved", None)
        for _ in range(MAX_REWRITES):
            self.chain = self.chain[:2]
            location = self._location(server)
            access.measure(self)
            if location is None:
                break
            if location.all("internal") and not self.inner:
                raise Finished(404)
            self._rewrite(location)
            if not self.known.pop("moved", False):
                break
            self.inner = True
        else:
            self.complain(f'rewrite or internal redirection cycle while processing "{self.uri}"')
            raise Finished(500)
        cache.limited(self, self.chain[0])
        access.enter(self)
        upstream.pass_on(self)
        content.serve(self)

    def _location(self, owner: Entry) -> Entry | None:
        """Return the best matching `location` inside a server or another location, or None."""
        best, patterns = None, []
        self._completed(owner)
        for entry in owner.all("location"):
            sign, path = entry.args if len(entry.args) == 2 else ("", entry.args[0])
            if sign == "=" and path == self.uri:
                self.chain.append(entry)
                return entry
            if sign in ("~", "~*"):
                patterns.append((entry, path, sign == "~*"))
            elif sign != "=" and self.uri.startswith(path) and (best is None or len(path) > len(best.args[-1])):
                best = entry
        for entry, pattern, folded in patterns if best is None or best.args[0] != "^~" else ():
            found = matched(pattern, self.uri, folded)
            if found:
                self.capture(found)
                best = entry
                break
        if best is None:
            return None
        self.chain.append(best)
        return self._location(best) or best

    def _completed(self, owner: Entry) -> None:
        """Redirect `/api` to `/api/` if that location is proxied, by raising Finished with a 301."""
        paths = {each.args[-1]: each for each in owner.all("location") if each.args[0] not in ("~", "~*")}
        there = paths.get(self.uri + "/")
        if there is not None and self.uri not in paths and any(there.all(name) for name in PASSING):
            query = f"?{self.known['args']}" if self.known["args"] else ""
            raise Finished(301, None, (("Location", self.uri + "/" + query),))

    def capture(self, found: Any) -> None:
        """Store a regex match's groups as nginx variables (`$1`, `$name`)."""
        self.known.update((str(index), value or "") for index, value in enumerate(found.groups(), 1))
        self.known.update((name, value or "") for name, value in found.groupdict().items())

    def _rewrite(self, block: Entry) -> None:
        """Run a block's `set`, `if`, `rewrite` and `return` directives in order."""
        for entry in block.block:
            if entry.name == "return":
                self._return(entry.args)
            elif entry.name == "set":
                self.known[entry.args[0].lstrip("$")] = self.text(entry.args[1])
            elif entry.name == "if" and self._holds(" ".join(entry.args)[1:-1].strip()):
                self.chain.append(entry)
                self._rewrite(entry)
            elif entry.name == "rewrite" and self._replace(entry.args):
                return

    def _return(self, args: tuple[str, ...]) -> None:
        if not args[0].isdigit():
            raise Finished(302, None, (("Location", self.text(args[0])),))
        status, text = int(args[0]), self.text(args[1]) if len(args) > 1 else None
        if status in (301, 302, 303, 307, 308) and text is not None:
            raise Finished(status, None, (("Location", text),))
        if status == 444:
            raise Finished(EMPTY)
        raise Finished(
            status,
            "" if text is None and status < 300 else text,
            (("Content-Type", content.kind_of(self, self.uri)),),
        )

    def _holds(self, condition: str) -> bool:
        found = re.fullmatch(r"(\S+)\s*(!=|=|!~\*|~\*|!~|~)\s*(.*)", condition)
        if not found:
            exists = re.fullmatch(r"(!?)-([fde])\s+(\S+)", condition)
            if exists:
                return content.exists(self.site.files, self.text(exists[3]), exists[2]) != bool(exists[1])
            return self.text(condition) not in ("", "0")
        left, sign, right = self.text(found[1]), found[2], found[3].strip("\"'")
        if "~" not in sign:
            return (left == self.text(right)) == (sign == "=")
        match = matched(right, left, sign.endswith("*"))
        if match:
            self.capture(match)
        return bool(match) != sign.startswith("!")

    def _replace(self, args: tuple[str, ...]) -> bool:
        """Apply a `rewrite` directive. Return True if the block's remaining rules must be skipped."""
        found = matched(args[0], self.uri, False)
        if not found:
            return False
        self.capture(found)
        target, flag = self.text(args[1]), args[2] if len(args) > 2 else ""
        before = "" if target.endswith("?") else self.known["args"]
        path, _, own = target.partition("?")
        query = "&".join(filter(None, (own, before)))
        if flag in ("redirect", "permanent") or target.startswith(("http://", "https://")):
            location = f"{path}?{query}" if query else path
            raise Finished(301 if flag == "permanent" else 302, None, (("Location", location),))
        self.uri = self.known["uri"] = path
        self.known.update(args=query, query_string=query, is_args="?" if query else "")
        self.known["moved"] = flag != "break"
        return flag in ("last", "break")

    def complain(self, text: str, what: str = "", level: str = "error") -> None:
        """Add a message to the error log, if its level is enabled."""
        if logs.is_noted(self, level):
            self.errors.append(logs.complaint(self, text, what, level))

    # -- responses --------------------------------------------------------------------------------------------------

    def _answer(self, status: int, body: str | None, headers: tuple[tuple[str, str], ...]) -> Answer:
        kind = next((value for name, value in headers if name.lower() == "content-type"), "text/html")
        if status < 0:
            self.known.update(status=444, body_bytes_sent=0, bytes_sent=0)
            lines, written = logs.logged(self)
            return Answer(status, log=lines, files=written)
        broken = status in (400, 413, 500) and (body is None or status == 400)
        if body is None:
            body, kind = self._page(status) if status in PAGES else "", "text/html"
        size = next((value for name, value in headers if name.lower() == "content-length"), str(encoded_length(body)))
        own = ("content-type", "content-length")
        headers = tuple(self._absolute(name, value) for name, value in headers if name.lower() not in own)
        kind = filters.lettered(self, kind)
        self.known.update(
            status=status, body_bytes_sent="0" if self.request.method == "HEAD" else size, bytes_sent=size
        )
        added = [
            (entry.args[0], self.text(entry.args[1]))
            for entry in self.settings("add_header")
            if "always" in entry.args or status in (200, 201, 204, 206, 301, 302, 303, 304, 307, 308)
        ]
        ends = self.request.closes_connection
        first = [each for each in headers if each[0] in ("Last-Modified", "Location")]
        later = [each for each in headers if each not in first and each[0] != "Connection"]
        later += filters.aged(self, status)
        later = sorted((*later, *added), key=lambda each: each[0] == "Accept-Ranges")
        filled = () if status in (204, 304) else (("Content-Type", kind), ("Content-Length", size))
        head = (("Server", self._name()), *filled, *first,
                ("Connection", "close" if ends or broken else "keep-alive"), *later)  # fmt: skip
        sent, head = filters.compressed(self, status, body, head)
        if sent is not body and self.request.method != "HEAD":
            body = sent
            self.known.update(body_bytes_sent=encoded_length(body), bytes_sent=encoded_length(body))
        if self.known["server_protocol"] == "HTTP/2.0":
            head = (*(each for each in head if each[0] != "Connection"), (TWO, str(status)))
        log, files = logs.logged(self)
        said = "" if self.request.method == "HEAD" else body
        errors, noted = logs.complained(self)
        return Answer(status, said, head, (*errors, *log), (*files, *noted), took=self.took, max_requests=self._limit())

    def _limit(self) -> int:
        """Return the number of requests that a kept-alive connection may carry, or 0 if the client keeps none."""
        if self.request.connection is None or self.request.hops:
            return 0
        if self.value("keepalive_timeout") in ("0", "0s"):
            return 1
        requests = self.value("keepalive_requests")
        return max(1, int(requests[:18])) if requests.isdecimal() else KEEPALIVE_REQUESTS

    def _absolute(self, name: str, value: str) -> tuple[str, str]:
        if name != "Location" or not value.startswith("/") or self.value("absolute_redirect") == "off":
            return name, value
        usual = 443 if self.request.tls else 80
        port = "" if self.request.port == usual or self.value("port_in_redirect") == "off" else f":{self.request.port}"
        host = self.request.header("Host").partition(":")[0] or self.request.host
        return name, f"{self.known['scheme']}://{host}{port}{value}"

    def _name(self) -> str:
        return "nginx" if self.value("server_tokens") == "off" else f"nginx/{self.nginx.version}"

    def _page(self, status: int, why: str = "") -> str:
        title = f"{status} {REASONS.get(status) or responses.get(status, '')}".strip()
        white = ' bgcolor="white"' if release(self.nginx.version) < [1, 15, 7] else ""
        head, more = (f"{status} {why}", f"<center>{why}</center>\r\n") if why else (title, "")
        return (
            f"<html>\r\n<head><title>{head}</title></head>\r\n<body{white}>\r\n<center><h1>{title}</h1></center>\r\n"
            f"{more}<hr><center>{self._name()}</center>\r\n</body>\r\n</html>\r\n"
        )
