"""BusyBox `httpd`, a minimal web server that tutorials often use."""

from __future__ import annotations

import posixpath
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
USAGE = "Usage: httpd [-ifv[v]] [-c CONFFILE] [-p [IP:]PORT] [-u USER[:GRP]] [-r REALM] [-h HOME]"
STARTS = 20 * MILLISECOND
TYPES = {".html": "text/html", ".txt": "text/plain", ".css": "text/css", ".js": "application/javascript",
         ".json": "application/json"}  # fmt: skip


@dataclass(frozen=True)
class Home:
    """A static file server for `root`, without directory listings."""

    root: str
    verbose: bool = False

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Return a file, a directory's index.html, or 404."""
        if request.tls or request.protocol != "http":
            return Answer(OTHER)
        answer = self._page(request, site)
        line = f"[::ffff:{request.client}]:{request.client_port}: response:{answer.status}"
        return answer._replace(log=(line,) * self.verbose)

    def _page(self, request: HTTPRequest, site: Site) -> Answer:
        path = self.root.rstrip("/") + posixpath.normpath("/" + request.route.lstrip("/"))
        there = path[-1] != "/" and path in site.files  # directories are stored with a trailing slash
        found = path if there else path.rstrip("/") + "/index.html"
        if found in site.files:
            kind = TYPES.get(posixpath.splitext(found)[1], "application/octet-stream")
            return Answer(200, str(site.files[found]), (("Content-type", kind), ("Connection", "close")))
        page = (
            "<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD>\n<BODY><H1>404 Not Found</H1>\n"
            "The requested URL was not found\n</BODY></HTML>\n"
        )
        return Answer(404, page, (("Content-type", "text/html"), ("Connection", "close")))


def httpd(shell: Context, argv: Argv) -> int:
    """Run `httpd -f -p 8080 -h /www`. Without `-f` it runs in the background."""
    port, home, flags = "80", shell.cwd, ""
    words = argv[1:]
    while words:
        word = words.pop(0)
        if word[:1] != "-" or word[1:2] not in "ifvcpurh":
            shell.complain(USAGE)
            return 1
        letters = word[1:].lstrip("ifv")
        flags += word[1 : len(word) - len(letters)]
        if letters:
            value = letters[1:] or (words.pop(0) if words else "")
            port, home = (value if letters[0] == "p" else port), (value if letters[0] == "h" else home)
    number = port.rpartition(":")[2]
    if not number.isdigit():
        shell.complain(f"httpd: bad port '{number}'")
        return 1
    if not shell.files.is_directory(shell.path(home)):
        shell.complain(f"httpd: can't change directory to '{home}': No such file or directory")
        return 1
    server = Home(shell.path(home).rstrip("/"), "v" in flags and "f" in flags)
    program = Program(ready_after=0, ports=(int(number),), memory="1Mi", cpu=0, stop_code=143, server=server)
    shell.emit("serve", program, argv)
    if "f" in flags:
        shell.block()
    shell.sleep(STARTS)  # httpd is listening before it returns to the caller
    return 0
