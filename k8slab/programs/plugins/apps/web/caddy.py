"""Caddy: Caddyfile sites that serve files, respond with fixed text, redirect, or proxy requests."""

from __future__ import annotations

import posixpath
import re
import shlex
from collections.abc import Mapping
from typing import Any

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import MAX_HOPS, OTHER, Answer, HTTPRequest, Server, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program

PATH = "/etc/caddy/Caddyfile"
USUAL = ":80 {\nroot * /usr/share/caddy\nfile_server\n}\n"
TYPES = {"html": "text/html; charset=utf-8", "css": "text/css; charset=utf-8", "js": "text/javascript; charset=utf-8",
         "json": "application/json", "txt": "text/plain; charset=utf-8"}  # fmt: skip
Block = list[tuple[list[str], Any]]


def parse(text: str) -> Block:
    """Parse a Caddyfile into directives, each with its words and its block or None."""
    stack: list[Block] = [[]]
    for line in text.splitlines():
        words = shlex.split(re.sub(r"(^|\s)#.*", "", line))
        if words == ["}"]:
            stack.pop()
        elif words and words[-1] == "{":
            inner: Block = []
            stack[-1].append((words[:-1], inner))
            stack.append(inner)
        elif words:
            stack[-1].append((words, None))
    return stack[0]


def sites(files: Mapping[str, str]) -> dict[int, Block]:
    """Return the site blocks by port. A site without braces spans the whole file."""
    text = str(files.get(PATH) or USUAL)
    found: dict[int, Block] = {}
    try:
        parts = parse(text)
    except (ValueError, IndexError):
        return {80: parse(USUAL)[0][1]}
    if parts and parts[0][1] is None:
        parts = [(parts[0][0], parts[1:])]
    for words, inner in parts:
        for word in words:
            address = re.fullmatch(r"(?:(https?)://)?([^:,]*)(?::(\d+))?,?", word)
            if inner is not None and address:
                named = 443 if address[2] and address[1] != "http" and address[2] not in ("localhost",) else 80
                found.setdefault(int(address[3] or named), []).extend(inner)
    return found


class Caddy:
    """A Caddy server, configured by the Caddyfile in its container."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer an HTTP request according to the Caddyfile."""
        if request.protocol != "http":
            return Answer(OTHER)
        if request.port == 2019:
            return Answer(200, "null\n") if request.route == "/config/" else Answer(404)
        block = sites(site.files).get(request.port, [])
        found = self._found(block, request, site, "/srv") or Answer(200)
        return found._replace(headers=(("Server", "Caddy"), *found.headers))

    def _found(self, block: Block, request: HTTPRequest, site: Site, root: str) -> Answer | None:
        for words, _ in block:
            if words[0] == "root":
                root = words[-1]
        for words, inner in block:
            name, values = words[0], words[1:]
            if values and values[0].startswith("/") and name not in ("root",):
                if not re.fullmatch(re.escape(values[0]).replace(r"\*", ".*"), request.route):
                    continue
                if name == "handle_path":
                    request = request._replace(path=request.path[len(values[0].rstrip("*").rstrip("/")) :] or "/")
                values = values[1:]
            if name in ("handle", "handle_path", "route") and inner is not None:
                if found := self._found(inner, request, site, root):
                    return found
            elif name == "respond":
                status = next((int(value) for value in values if re.fullmatch(r"\d{3}", value)), 200)
                body = next((value for value in values if not re.fullmatch(r"\d{3}", value)), "")
                return Answer(status, _filled(body, request, site), (("Content-Type", TYPES["txt"]),))
            elif name == "redir":
                return Answer(302, "", (("Location", _filled(values[0], request, site)),))
            elif name == "reverse_proxy":
                return self._passed_on(values, request, site)
            elif name == "file_server":
                return self._file(request, site, root.rstrip("/"), "browse" in values)
        return None

    @staticmethod
    def _passed_on(values: list[str], request: HTTPRequest, site: Site) -> Answer:
        host, _, port = values[0].rpartition("//")[2].partition(":")
        if site.ask is None or request.hops >= MAX_HOPS:
            return Answer(502)
        onward = request._replace(host=host, port=int(port or 80), hops=request.hops + 1)
        if request.unheard:
            onward = onward._replace(upstreams=((host, onward.port, 1),))
        answer = Answer(*site.ask(queries.Exchange(host, onward.port, onward)))
        return Answer(502) if answer.status <= 0 else answer._replace(log=(), files=())

    @staticmethod
    def _file(request: HTTPRequest, site: Site, root: str, browses: bool) -> Answer:
        path = root + posixpath.normpath("/" + request.route.lstrip("/")).rstrip("/")
        path = path if path in site.files and path != root else path + "/index.html"
        if path in site.files:
            kind = TYPES.get(path.rpartition(".")[2], "")
            return Answer(200, str(site.files[path]), (("Content-Type", kind),) if kind else ())
        folder = path.removesuffix("index.html")
        names = sorted({name[len(folder) :].partition("/")[0] for name in site.files if name.startswith(folder)} - {""})
        if not browses or not names:
            return Answer(404)
        return Answer(
            200, "".join(f'<a href="./{name}">{name}</a>\n' for name in names), (("Content-Type", TYPES["html"]),)
        )


def _filled(text: str, request: HTTPRequest, site: Site) -> str:
    """Substitute Caddy's placeholders in a string."""
    known = {"{host}": request.host, "{uri}": request.path, "{path}": request.route, "{method}": request.method,
             "{remote_host}": request.client, "{system.hostname}": site.hostname}  # fmt: skip
    for name, value in known.items():
        text = text.replace(name, value)
    return re.sub(r"\{\$(\w+)\}|\{env\.(\w+)\}", lambda found: site.env.get(found[1] or found[2], ""), text)


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Create the request handler for a Caddy container."""
    return Caddy()


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return the program, set to listen on the Caddyfile's ports and the admin port."""
    if verb := {"file-server", "respond", "reverse-proxy"}.intersection(origin.argv[1:2]):
        said = f"k8slab: `caddy {verb.pop()}` is not simulated: the server runs with its Caddyfile, as for `caddy run`"
        program = program.but(logs=((0, said), *program.logs))
    return program.but(ports=(*sites(files), 2019)) if "/etc/caddy/Caddyfile" in files else program
